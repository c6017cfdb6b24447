package io.revtree.cli.plan;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.stream.JsonWriter;
import io.revtree.ChangeId;
import io.revtree.ConfigException;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.internal.proto.json.JsonPart;
import io.revtree.service.folder.FolderTexts;
import io.revtree.service.json.FolderJson;
import io.revtree.service.json.TreeJson;
import io.revtree.service.text.Text;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The file of a plan, as "Saved plans" in docs/format.md defines it: the whole folder, the options, and the id of the change. */
final class SavedPlan {

    private static final String MARK = "revtree plan ";
    private static final String VERSION = "1";
    private static final Pattern HEADER = Pattern.compile(MARK + "(\\d+) ([0-9a-f]{64})\r?\n");
    private static final int BYTES_MAX = 256 << 20;

    private final Path file;
    private final JsonPart content;

    private SavedPlan(Path file, JsonPart content) {
        this.file = file;
        this.content = content;
    }

    /** Saves a plan that was made for the head of a connection. */
    static void write(
            Path file, TreeConnection tree, Folder folder, ApplyOptions how, List<String> take, ChangeId change) {
        try {
            StringWriter text = new StringWriter();
            JsonWriter out = new JsonWriter(text).beginObject();
            out.name("store_id").value(tree.service().storeId());
            out.name("branch").value(tree.branch());
            out.name("planned_at").value(tree.head().commit().sequence());
            out.name("change_id").value(change.toString());
            out.name("prune").value(how.prunes());
            out.name("exact").value(how.isExact());
            out.name("allow_empty").value(how.allowsEmpty());
            TreeJson.texts(out, "take", take);
            FolderJson.folderMembers(out, folder, tree.service().codec());
            out.endObject().close();
            String json = text.toString();
            byte[] bytes = (MARK + VERSION + " " + checksum(json) + "\n" + json + "\n").getBytes(UTF_8);
            if (bytes.length > BYTES_MAX) {
                throw new CommandFault("the plan would be over " + (BYTES_MAX >> 20)
                        + " MiB; apply the folder itself, with --expect " + change);
            }
            Files.write(file, bytes);
        } catch (IOException e) {
            throw new CommandFault(file + " cannot be written: " + Text.reason(e), e);
        }
    }

    /** Reads a plan, and refuses a file that is not one, or that was changed. */
    static SavedPlan read(Path file) {
        String text = text(file);
        Matcher header = HEADER.matcher(text);
        boolean hasHeader = header.lookingAt();
        if (hasHeader && !header.group(1).equals(VERSION)) {
            throw new CommandFault(file + " is a plan of a newer Revtree; apply it with that one, or plan again");
        }
        String json = hasHeader ? text.substring(header.end()).stripTrailing() : "";
        if (!hasHeader || !checksum(json).equals(header.group(2))) {
            throw new CommandFault(file + " is damaged: it was changed or cut short; plan again");
        }
        return new SavedPlan(file, JsonPart.parse(file.toString(), json, Map.of(), () -> true));
    }

    private static String text(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            if (!new String(in.readNBytes(MARK.length()), UTF_8).equals(MARK)) {
                FolderTexts.refusePart(file);
                throw new CommandFault(file + " is neither a folder nor a saved plan; give the folder that has"
                        + " revtree.yaml, or a file from revtree plan --out");
            }
            return MARK + new String(in.readNBytes(BYTES_MAX), UTF_8);
        } catch (IOException e) {
            throw new CommandFault(file + " cannot be read: " + Text.reason(e), e);
        }
    }

    private static String checksum(String json) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(json.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    ChangeId change() {
        return ChangeId.parse(content.required("change_id").text());
    }

    ApplyOptions how() {
        return new ApplyOptions(
                flag("prune"),
                flag("exact"),
                flag("allow_empty"),
                Long.parseLong(content.required("planned_at").scalar()));
    }

    private boolean flag(String name) {
        return content.required(name).scalar().equals("true");
    }

    List<String> take() {
        return content.required("take").items().stream().map(JsonPart::text).toList();
    }

    /** Returns the folder, unless the plan was made for another tree or branch than that of the connection. */
    Folder folderFor(TreeConnection tree) {
        if (!content.required("store_id").text().equals(tree.service().storeId())) {
            throw new CommandFault(
                    file + " is a plan for another tree; name the store or the server of that tree, or plan again");
        }
        String branch = content.required("branch").text();
        if (!branch.equals(tree.branch())) {
            throw new CommandFault(file + " is a plan for the branch " + branch + ", not for " + tree.branch()
                    + "; give --branch " + branch + ", or plan again");
        }
        try {
            return FolderJson.read(content, tree.service().codecFor(tree.head()), tree.head());
        } catch (ConfigException e) {
            throw new CommandFault(
                    file + " does not fit the schema that the tree has now (" + e.getMessage() + "); plan again", e);
        }
    }
}
