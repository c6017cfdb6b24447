package io.revtree.cli.load;

import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.cli.draft.ChildPaths;
import io.revtree.cli.infer.ExtendedSchema;
import io.revtree.cli.infer.SchemaExtender;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.cli.terminal.Terminal;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.Outcome;
import io.revtree.service.TypedPath;
import io.revtree.service.folder.DocumentFiles;
import io.revtree.service.folder.DocumentFiles.ChildFile;
import io.revtree.service.folder.Manifest;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Write;
import io.revtree.service.text.ChildKeys;
import io.revtree.service.text.InputException;
import io.revtree.service.text.InputFindings;
import io.revtree.service.text.Text;
import io.revtree.service.value.SourceLocation;
import io.revtree.service.value.SourceMap;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A directory whose YAML and JSON files each replace or add one child of a container. The name of a file is the child's key. For the root,
 * the directory has one such subdirectory for each container, so that layers and their heirs change in one commit.
 */
final class DirectoryInput implements ImportInput {
    private final Path directory;
    private final Consumer<List<String>> withMarkup;
    private final InputFindings findings;
    private final PruneOptions pruning;
    private final boolean isDryRun;
    private final Terminal terminal;

    /** The source of each child. */
    private final Map<ConfigPath, SourceMap> maps = new HashMap<>();

    /**
     * The content of one file.
     *
     * @param clearsNode true if the file is empty, and its node would lose stored values
     */
    private record Child(Path file, Edit edit, boolean clearsNode) {}

    /** @param withMarkup hears of the files of {@link DocumentFiles#withMarkup} */
    DirectoryInput(
            Path directory,
            Consumer<List<String>> withMarkup,
            InputFindings findings,
            PruneOptions pruning,
            boolean isDryRun,
            Terminal terminal) {
        this.findings = findings;
        this.pruning = pruning;
        this.isDryRun = isDryRun;
        this.withMarkup = withMarkup;
        this.directory = directory;
        this.terminal = terminal;
    }

    @Override
    public ExtendedSchema schema(SchemaExtender extender, String path) {
        List<Path> parts = subdirectories(path, false);
        return parts.isEmpty() ? extender.directory(directory, path) : extender.directories(parts);
    }

    /** Returns the directories for the containers of the root; none if the directory itself is for a container. */
    private List<Path> subdirectories(String path, boolean withEmpty) {
        if (ConfigPath.parse(path).isRoot() && Manifest.isIn(directory)) {
            throw new CommandFault(
                    directory
                            + " is a folder, whose hotfixes an import would overwrite; use revtree apply, after revtree infer --extend for new fields");
        }
        List<Path> entries = ConfigPath.parse(path).isRoot() ? DocumentFiles.entries(directory) : List.of();
        if (entries.stream().anyMatch(DocumentFiles::isDocument)) {
            return List.of();
        }
        List<Path> all = entries.stream().filter(Files::isDirectory).toList();
        List<Path> filled = all.stream()
                .filter(each -> withEmpty || !DocumentFiles.entries(each).isEmpty())
                .toList();
        return filled.isEmpty() ? all : filled; // an import without any file is refused at the first of them
    }

    @Override
    public Outcome put(String path, ImportTarget tree) {
        maps.clear();
        DocumentFiles reader = new DocumentFiles(ProgressPrinter.ofFolders(terminal));
        List<Child> children = new ArrayList<>();
        NodesWithoutFile others = new NodesWithoutFile(tree.state(), findings);
        containers(path, tree.state().schema()).forEach((source, container) -> {
            TypedPath place = tree.state().place(container);
            PathDeclaration declared = PathDeclaration.of(tree.state().schema(), place.path());
            if (!place.isContainer() || declared.keyFields().isEmpty()) {
                throw notKeyed(place, declared);
            }
            List<Path> files = files(source, skipped -> others.addContainer(place.path(), skipped));
            if (children.size() + files.size() > tree.state().editsMax()) {
                throw Write.tooManyEdits(children.size() + files.size());
            }
            reader.readChildren(files, file -> children.add(read(file, place, declared, tree)));
        });
        reader.refuseErrors(
                directory.toString(), "nothing was committed" + (reader.lacksFields() ? "; " + EXTEND_ADVICE : ""));
        withMarkup.accept(reader.withMarkup());
        List<Path> clearing =
                children.stream().filter(Child::clearsNode).map(Child::file).toList();
        if (!clearing.isEmpty() && !isDryRun && terminal.canAsk()) {
            confirm(clearing);
        }
        return tree.write(others.edits(children.stream().map(Child::edit).toList(), maps.keySet(), pruning.isGiven()));
    }

    /** Returns the path of the container for each directory that is imported. */
    private Map<Path, String> containers(String path, Schema schema) {
        List<Path> subdirectories = subdirectories(path, pruning.allowsEmpty());
        if (subdirectories.isEmpty()) {
            return Map.of(directory, path);
        }
        noteSkippedBeside(subdirectories);
        ChildPaths fields = new ChildPaths(schema);
        Map<Path, String> containers = new LinkedHashMap<>();
        subdirectories.forEach(
                each -> containers.put(each, "/" + fields.rootField(String.valueOf(each.getFileName()))));
        return Collections.unmodifiableMap(containers);
    }

    /** Reads a file as a child of a container, and keeps its source for {@link #locate}. */
    private Child read(ChildFile file, TypedPath container, PathDeclaration declared, ImportTarget tree) {
        JsonSource text = file.asNode(container.type());
        JsonObject members = text.parse().getAsJsonObject();
        boolean isEmpty = members.isEmpty(); // before the key fields are added
        String key = complete(file, members, declared);
        Message node = findings.watching(tree.codec(), file.file().toString()).readWhole(text, container.type());
        if (!declared.keyOf(node, 0, container.path().toString()).equals(key)) {
            throw new InvalidJsonException(
                    text.positionOf("$." + declared.keyFields().get(0)),
                    "the key (" + String.join(", ", declared.keyFields())
                            + ") differs from the name of the file; leave it out, or rename the file");
        }
        ConfigPath child = container.path().with(key);
        new ChildKeys(tree.json(), declared, child, text).checkNode(node);
        SourceMap map =
                new SourceMap.Source(file.file().toString(), text, tree.state().schema()).ofNode(child, node);
        if (maps.putIfAbsent(child, map) != null) {
            throw new InputException("another file is " + child + " too; rename or remove one of them");
        }
        boolean clearsNode = isEmpty
                && tree.state().exists(child.toString())
                && tree.state().get(child.toString(), 1).getSerializedSize() > node.getSerializedSize();
        return new Child(file.file(), new Edit.Put(child.toString(), node, true), clearsNode);
    }

    /** A failed generator leaves an empty file, and a driver would pass that on to the device. */
    private void confirm(List<Path> clearing) {
        if (!terminal.askOrWarn(
                Text.plain(clearing.get(0).toString()) + " is empty, so its node loses all its values"
                        + (clearing.size() > 1 ? "; likewise " + (clearing.size() - 1) + " more" : ""),
                "Import?")) {
            throw new CommandFault("nothing was committed");
        }
    }

    @Override
    public @Nullable SourceLocation locate(Violation violation) {
        try {
            for (ConfigPath path = ConfigPath.parse(violation.path()); !path.isRoot(); path = path.above()) {
                SourceMap map = maps.get(path);
                if (map != null) {
                    return map.locate(violation);
                }
            }
            return null;
        } catch (InvalidPathException e) {
            return null; // a program's check can name anything
        }
    }

    private List<Path> files(Path source, Consumer<List<Path>> onSkipped) {
        Map<Boolean, List<Path>> entries =
                DocumentFiles.entries(source).stream().collect(Collectors.partitioningBy(DocumentFiles::isDocument));
        List<Path> files = entries.getOrDefault(true, List.of());
        if (files.isEmpty() && !pruning.allowsEmpty()) {
            throw new CommandFault(source + " has no .yaml, .yml or .json file; "
                    + (pruning.isGiven()
                            ? "to remove all children of its container, add --allow-empty"
                            : "import each subdirectory and table by itself"));
        }
        onSkipped.accept(entries.getOrDefault(false, List.of()));
        noteSkipped(
                entries.getOrDefault(false, List.of()),
                "only the YAML and JSON files directly in the directory are imported");
        return files;
    }

    private void noteSkippedBeside(List<Path> subdirectories) {
        List<Path> others = DocumentFiles.entries(directory).stream()
                .filter(entry -> !subdirectories.contains(entry))
                .toList();
        noteSkipped(
                others.stream().filter(entry -> !Files.isDirectory(entry)).toList(),
                "only the subdirectories are imported");
        noteSkipped(
                others.stream().filter(Files::isDirectory).toList(),
                "an empty directory changes nothing" + (pruning.isGiven() ? " without --allow-empty" : ""));
    }

    private void noteSkipped(List<Path> skipped, String reason) {
        if (!skipped.isEmpty()) {
            findings.add(AdviceCode.IGNORES_INPUT.at(
                    skipped.get(0).toString(),
                    "skipped " + skipped.get(0) + (skipped.size() > 1 ? " and " + (skipped.size() - 1) + " more" : "")
                            + "; " + reason));
        }
    }

    private static CommandFault notKeyed(TypedPath place, PathDeclaration declared) {
        String example = declared.children().stream()
                .filter(child -> !place.isContainer() && !child.keyFields().isEmpty())
                .map(child -> ", such as " + place.path().field(child.name()))
                .findFirst()
                .orElse("");
        return new CommandFault(place.path() + " is not a container with keys; name one after the directory" + example);
    }

    /** Adds the key fields that only the name of a file has, and returns the key as a path has it. */
    private static String complete(ChildFile file, JsonObject members, PathDeclaration declared) {
        List<String> fields = declared.keyFields();
        List<String> parts = file.key(fields.size());
        String key =
                declared.canonicalKey(parts.stream().map(ConfigPath::encode).collect(Collectors.joining(",")));
        if (key == null) {
            throw new InputException("its name is not a key, which is " + declared.expectedKey() + "; rename the file");
        }
        for (int i = 0; i < fields.size(); i++) {
            FieldDescriptor field = declared.type().findFieldByName(fields.get(i));
            if (!members.has(field.getName()) && !members.has(field.getJsonName())) {
                members.addProperty(field.getName(), parts.get(i));
            }
        }
        return key;
    }

    @Override
    public Stream<SourceMap> sources() {
        return maps.values().stream();
    }
}
