package io.revtree.service.folder;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.InvalidPathException;
import io.revtree.Schema;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.text.InputException;
import io.revtree.service.text.InputFaults;
import io.revtree.service.text.InputListener;
import io.revtree.service.text.Text;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The JSON Schemas by which editors complete and check the files of nodes. Immutable. */
public final class FileSchemas {

    /** The directory of the schemas in a folder. Its dot hides it from plans. */
    private static final String DIRECTORY = ".schemas";

    private final Schema schema;
    private final JsonCodec codec;

    /** The files at one level of a folder, by a glob without an ending, and the fields that lead there. */
    private record Kind(Level level, String glob, List<String> fields) {}

    public FileSchemas(Schema schema) {
        this.schema = schema;
        this.codec = new JsonCodec(schema.root(), schema.anyTypes());
    }

    /**
     * Returns the text of the schema for a file with one node and all below it.
     *
     * @param pattern the path of the node, or a pattern for nodes of one type
     * @return the text
     */
    public String of(String pattern) {
        List<Descriptor> types = schema.typesOf(pattern);
        if (types.size() != 1) {
            throw new InputException(pattern + " matches nodes of " + types.size() + " types"
                    + types.stream().map(Descriptor::getFullName).collect(Collectors.joining(", ", " (", ")"))
                    + "; give a pattern for nodes of one type");
        }
        return JsonCodec.pretty(JsonSchema.of(codec, schema.secretFields(), types.get(0), List.of()));
    }

    /**
     * Writes a schema for each kind of file into a folder.
     *
     * @param folder a folder with a manifest
     * @param listener gets the errors of the manifest
     * @return the settings of VS Code that assign the schemas to the files, for a workspace in the working directory
     */
    public String write(Path folder, InputListener listener) {
        List<Kind> kinds = new ArrayList<>();
        Layout layout = layout(folder, listener);
        collect(new Kind(layout.root, "", List.of()), layout.top, kinds);
        String prefix = Path.of("")
                .toAbsolutePath()
                .relativize(folder.toAbsolutePath().normalize())
                .toString()
                .replace(File.separatorChar, '/');
        String top = prefix.isEmpty() ? "/" : "/" + prefix + "/";
        JsonObject forYaml = new JsonObject();
        JsonArray forJson = new JsonArray();
        Set<String> taken = new HashSet<>();
        for (Kind kind : kinds) {
            String name = name(kind, taken);
            write(
                    folder.resolve(DIRECTORY),
                    name,
                    JsonSchema.of(codec, schema.secretFields(), kind.level.declared.type(), elsewhere(kind.level)));
            String url = "." + top + DIRECTORY + "/" + name;
            String glob = top + (kind.glob.isEmpty() ? FileNames.ROOT : kind.glob.substring(1));
            forYaml.add(url, list(glob + ".yaml", glob + ".yml"));
            JsonObject match = new JsonObject();
            match.addProperty("url", url);
            match.add("fileMatch", list(glob + ".json"));
            forJson.add(match);
        }
        JsonObject settings = new JsonObject();
        settings.add("yaml.schemas", forYaml);
        settings.add("json.schemas", forJson);
        return JsonCodec.pretty(settings);
    }

    /** Reads the manifest alone: the errors of other files are what an editor is wanted for. */
    private Layout layout(Path folder, InputListener listener) {
        FolderTexts texts = FolderTexts.read(folder, listener);
        String file = texts.shown(Manifest.FILE);
        String text = texts.texts().get(Manifest.FILE);
        InputFaults faults = text == null ? texts.faults() : new InputFaults();
        Manifest manifest = text == null ? null : Manifest.parse(text, file, faults);
        faults.refuse(texts.folder(), listener, "");
        try {
            return new Layout(schema, Objects.requireNonNull(manifest).patterns(), List.of());
        } catch (InvalidPathException e) {
            throw new InputException(file + ": " + e.getMessage(), e);
        }
    }

    private static void collect(Kind at, TopNames top, List<Kind> kinds) {
        if (at.level.isFile) {
            kinds.add(at);
        }
        if (at.level.others != null) {
            collect(new Kind(at.level.others, at.glob + "/*", at.fields), top, kinds);
        }
        at.level.named.forEach((segment, level) -> {
            List<String> fields = at.level.isContainer ? at.fields : joined(at.fields, List.of(segment));
            String name = FileNames.of(at.glob.isEmpty() ? top.name(segment) : segment)
                    .get(0);
            collect(new Kind(level, at.glob + "/" + name, fields), top, kinds);
        });
    }

    /** Returns the fields below a node whose nodes all have files of their own. */
    private static List<List<String>> elsewhere(Level node) {
        List<List<String>> fields = new ArrayList<>();
        node.named.forEach((name, level) -> {
            Level child = level.isContainer ? level.others : level;
            if (child != null && child.isFile) {
                fields.add(List.of(name));
            } else if (child != null) {
                elsewhere(child).forEach(below -> fields.add(joined(List.of(name), below)));
            }
        });
        return fields;
    }

    private static String name(Kind kind, Set<String> taken) {
        String stem = kind.fields.isEmpty() ? FileNames.ROOT : String.join("-", kind.fields);
        String name = stem;
        for (int number = 2; !taken.add(FileNames.folded(name)); number++) {
            name = stem + "-" + number;
        }
        return name + ".json";
    }

    /** Writes a file without following a link, which could have come with a checkout. */
    private static void write(Path directory, String name, JsonObject content) {
        Path file = directory.resolve(name);
        try {
            if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectory(directory);
            }
            Files.deleteIfExists(file);
            Files.writeString(file, JsonCodec.pretty(content) + "\n", StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            throw new InputException(file + " cannot be written: " + Text.reason(e), e);
        }
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static JsonArray list(String... texts) {
        JsonArray list = new JsonArray();
        List.of(texts).forEach(list::add);
        return list;
    }
}
