package io.revtree.service.folder;

import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.folder.Folder;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.service.TreeState;
import io.revtree.service.folder.Layout.NodeFile;
import io.revtree.service.request.WriteInput;
import io.revtree.service.text.InputException;
import io.revtree.service.text.InputFaults;
import io.revtree.service.text.InputListener;
import io.revtree.service.value.SourceLocation;
import io.revtree.service.value.SourceMap;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The nodes in the files of a folder, with the way back from a value to its line. Not thread-safe. */
public final class FolderFiles {

    private final FolderTexts folder;
    private final Manifest manifest;
    private final Layout layout;
    private final NodeParser parser;
    private final Map<String, NodeFile> files;
    private final Map<String, Message> nodes = new LinkedHashMap<>();
    private final Map<String, SourceMap> maps = new HashMap<>();

    /**
     * Parses the files on all processors. Those with errors are left out.
     *
     * @param older the second try for a file that cannot be read; null for none
     */
    FolderFiles(
            FolderTexts folder,
            Manifest manifest,
            Layout layout,
            Map<String, NodeFile> files,
            InputFaults faults,
            @Nullable OlderFiles older,
            InputListener listener) {
        this.folder = folder;
        this.manifest = manifest;
        this.layout = layout;
        this.parser = new NodeParser(layout, folder);
        this.files = files;
        List<NodeFile> all = List.copyOf(files.values());
        @Nullable Message[] parsed = new Message[all.size()];
        Runnable counter = listener.counter("of " + all.size() + " checked");
        IntStream.range(0, parsed.length).parallel().forEach(i -> {
            parsed[i] = older == null ? parser.parse(all.get(i), faults) : parse(all.get(i), older, faults);
            counter.run();
        });
        for (int i = 0; i < parsed.length; i++) {
            Message node = parsed[i];
            if (node != null) {
                nodes.put(all.get(i).path().toString(), node);
            }
        }
    }

    private @Nullable Message parse(NodeFile file, OlderFiles older, InputFaults faults) {
        InputFaults own = new InputFaults();
        Message node = parser.parse(file, own);
        Message converted = node == null || older.areAllOlder() ? older.read(file) : null;
        if (converted != null) {
            return converted;
        }
        faults.addAll(own);
        return node;
    }

    /**
     * Reads a folder for a merge into a state. It also refuses a file such as {@code b.txt} in place of the file of an existing node, and
     * an empty file for a node with values, since a failed generator leaves one.
     */
    public static FolderFiles read(Path folder, TreeState head, InputListener listener) {
        FolderFiles read = read(folder, head.schema(), listener);
        InputFaults faults = new InputFaults();
        for (String name : read.folder.otherFiles(true)) {
            String path = read.layout.nodeOf(name.replaceFirst("\\.\\w+$", ".yaml"));
            if (path != null && !read.files.containsKey(path) && head.exists(path)) {
                faults.add(read.folder.shown(name), Layout.WRONG_ENDING);
            }
        }
        read.files.forEach((path, file) -> {
            if (read.parser.isEmpty(file)
                    && head.exists(path)
                    && !FileForm.hasAtMost(head.get(path, file.level().named.isEmpty() ? 1 : 0), null)) {
                faults.add(
                        read.folder.shown(file.name()),
                        "it has no document, but " + path + " has values; write {} to remove them, or export again");
            }
        });
        faults.refuse(read.folder.folder(), listener, "");
        return read;
    }

    /** Reads a folder from the disk, as {@link #of} reads its texts. */
    public static FolderFiles read(Path folder, Schema schema, InputListener listener) {
        return of(FolderTexts.read(folder, listener), schema, listener);
    }

    /**
     * Reads the nodes in the texts of a folder. Progress goes to the listener.
     *
     * @throws InputException after all errors of all files have been reported
     */
    public static FolderFiles of(FolderTexts folder, Schema schema, InputListener listener) {
        return of(folder, schema, null, listener, "");
    }

    /** @param remedy the end of the line that counts the errors */
    static FolderFiles of(
            FolderTexts folder, Schema schema, @Nullable OlderFiles older, InputListener listener, String remedy) {
        InputFaults faults = folder.faults();
        String text = folder.texts().get(Manifest.FILE);
        Manifest manifest = text == null ? null : Manifest.parse(text, folder.shown(Manifest.FILE), faults);
        FolderFiles files = null;
        if (manifest != null && older == null && manifest.isOutdatedFor(schema)) {
            throw new InputException("a migration has converted or moved values in either " + folder.folder()
                    + " or the branch, but not in both; export the folder again, with revtree export --dir DIR");
        }
        if (manifest != null) {
            try {
                Layout layout = new Layout(schema, manifest.patterns(), manifest.longKeys());
                files = new FolderFiles(
                        folder,
                        manifest,
                        layout,
                        layout.filesOf(folder.texts().keySet(), folder, faults),
                        faults,
                        older,
                        listener);
            } catch (ConfigException e) {
                faults.add(folder.shown(Manifest.FILE), String.valueOf(e.getMessage()));
            }
        }
        faults.refuse(
                folder.folder(),
                listener,
                remedy
                        + (faults.lacksFields()
                                ? "; for new fields, revtree infer --extend DIR prints the schema"
                                : ""));
        if (files == null) {
            throw new InputException(folder.folder() + " has no " + Manifest.FILE);
        }
        return files;
    }

    /** Returns the facts about the files that their nodes do not show. */
    public WriteInput input(Schema schema) {
        return parser.findings.ofFiles(sources(), schema);
    }

    /** Returns the maps of all files, each of which is made when the stream reaches it. */
    public Stream<SourceMap> sources() {
        return nodes.entrySet().stream()
                .map(node -> parser.map(Objects.requireNonNull(files.get(node.getKey())), node.getValue()));
    }

    /** Returns the content of {@code revtree.yaml}. */
    public Manifest manifest() {
        return manifest;
    }

    /** Returns the folder as the service takes it. */
    public Folder folder() {
        String commit = manifest.commit();
        return new Folder(
                manifest.name(),
                TopNames.canonical(layout.schema, manifest.patterns()),
                commit == null ? null : CommitId.parse(commit),
                nodes,
                TopNames.canonical(layout.schema, manifest.exportedPatterns()));
    }

    /** Returns the message of each file, with its key, by the canonical path of its node, in the order of the files' names. */
    public Map<String, Message> nodes() {
        return Collections.unmodifiableMap(nodes);
    }

    /** Returns the file of a node, or else that of its nearest ancestor, as the user would type it; null if there is neither. */
    public @Nullable String fileOf(String path) {
        NodeFile file = around(path);
        return file == null ? null : folder.shown(file.name());
    }

    /** Returns the place of a node's field, or of the node if the field is empty; null if no file has the node. */
    public @Nullable SourceLocation locate(String path, String field) {
        return locate(new Violation(path, field, "", ""), false);
    }

    /** Returns the place of a violation in the merge of the files with the tree; null if no file has it. */
    public @Nullable SourceLocation locate(Violation violation) {
        return locate(violation, true);
    }

    private @Nullable SourceLocation locate(Violation violation, boolean isMerged) {
        NodeFile file = around(violation.path());
        return file == null
                ? null
                : maps.computeIfAbsent(
                                file.path().toString(),
                                path -> parser.map(file, Objects.requireNonNull(nodes.get(path))))
                        .locate(violation, isMerged);
    }

    private @Nullable NodeFile around(String path) {
        try {
            for (ConfigPath at = ConfigPath.parse(path); ; at = at.above()) {
                NodeFile file = files.get(at.toString());
                if (file != null || at.isRoot()) {
                    return file;
                }
            }
        } catch (InvalidPathException e) {
            return null; // a program's check can name anything
        }
    }
}
