package io.revtree.cli.infer;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.cli.terminal.Terminal;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.folder.DocumentFiles;
import io.revtree.service.table.CsvTable;
import io.revtree.service.text.InputException;
import io.revtree.service.text.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** The pass through directories and files that finds the children of the root, and their shapes. It holds one file at a time. */
final class InputScan {
    private static final String KEY = "name";

    private final DocumentFiles reader;
    private final BiConsumer<InferenceNote, String> notes;
    private final List<InferredChild> children = new ArrayList<>();
    private final Set<String> takenNames = new HashSet<>();
    private final Set<Path> visited = new HashSet<>();

    InputScan(Terminal terminal, BiConsumer<InferenceNote, String> notes) {
        this.reader = new DocumentFiles(ProgressPrinter.ofFolders(terminal));
        this.notes = notes;
    }

    /** Reads the arguments of the command, and reports the errors of all documents together. */
    List<InferredChild> read(List<Path> arguments) {
        for (Path argument : arguments) {
            if (!scan(argument)) {
                throw new CommandFault(
                        argument + (Files.exists(argument) ? " is of an unknown format" : " does not exist")
                                + "; give a directory, or a .yaml, .yml, .json or .csv file");
            }
        }
        reader.refuseErrors("the input", "no schema was printed");
        if (children.isEmpty()) {
            throw new CommandFault("no .yaml, .yml, .json or .csv file was found; give the directory that has them");
        }
        return children;
    }

    /** Reads a path unless it was read before, as through a link, and returns whether its format is known. */
    private boolean scan(Path path) {
        try {
            if (!visited.add(path.toRealPath())) {
                return true;
            }
        } catch (IOException e) {
            return false;
        }
        if (Files.isDirectory(path)) {
            directory(path);
        } else if (DocumentFiles.isDocument(path)) {
            reader.read(path, text -> document(path, text));
        } else if (CsvTable.isTable(path.toString()) && Files.isRegularFile(path)) {
            table(path);
        } else {
            return false;
        }
        return true;
    }

    private void directory(Path directory) {
        List<Path> files = new ArrayList<>();
        List<Path> others = new ArrayList<>();
        DocumentFiles.entries(directory)
                .forEach(entry -> (DocumentFiles.isDocument(entry) ? files : others).add(entry));
        if (!files.isEmpty()) {
            container(directory, files);
        }
        for (Path other : others) {
            if (!scan(other)) {
                notes.accept(InferenceNote.SKIPPED, other.toString());
            }
        }
    }

    private void container(Path directory, List<Path> files) {
        DataShape shape = new DataShape();
        AtomicBoolean hasOtherName = new AtomicBoolean();
        reader.readChildren(files, file -> {
            boolean wasRefused = shape.entries != null;
            shape.add(file.members(), file.text());
            if (!wasRefused) {
                shape.requireFields();
            }
            JsonElement name = file.members().get(KEY);
            if (name != null && !(name.isJsonPrimitive() && file.key(1).contains(name.getAsString()))) {
                hasOtherName.set(true);
            }
        });
        Map<String, DataShape> members = new LinkedHashMap<>(shape.members);
        DataShape named = members.get(KEY);
        Set<String> folded =
                members.keySet().stream().map(InferredNames::folded).collect(Collectors.toSet());
        boolean isNameKey =
                named == null ? !folded.contains(KEY) : named.isOnly(ValueTrait.TEXT) && !hasOtherName.get();
        String key = isNameKey
                ? KEY
                : InferredNames.numbered("file_name", "_", name -> !folded.contains(InferredNames.folded(name)));
        // The key is the first field.
        shape.members.clear();
        shape.member(key).traits.add(ValueTrait.TEXT);
        shape.members.putAll(members);
        String field = fieldFor(directory);
        if (shape.member(key).count < shape.count) {
            notes.accept(
                    InferenceNote.ADDED_KEY,
                    DataPlace.ofNodes(field, true).member(key).path());
        }
        children.add(new InferredChild(directory, field, shape, true, List.of(key)));
    }

    /** Adds a file by itself: one node, or a list of nodes, which keep their order only without a key. */
    private void document(Path file, JsonSource text) {
        JsonElement value = text.parse();
        DataShape shape = new DataShape();
        for (JsonElement node : value instanceof JsonArray list ? list : List.of(value)) {
            if (!node.isJsonObject()) {
                throw new InputException(
                        "it is neither a node nor a list of nodes; put the content below a name such as items");
            }
            shape.add(node, text);
        }
        shape.requireFields();
        children.add(new InferredChild(file, fieldFor(file), shape, value.isJsonArray(), List.of()));
    }

    private void table(Path file) {
        String name = file.toString();
        CsvTable table =
                CsvTable.read(TextInput.bytes(name, InputStream.nullInputStream()), name, null, heading -> false);
        table.notes().forEach(note -> notes.accept(InferenceNote.TABLE, note));
        try {
            children.add(new TableShape(table).child(file, fieldFor(file)));
        } catch (InputException e) {
            throw new CommandFault(name + ": " + e.getMessage(), e);
        }
    }

    /** Returns a new name for a field of the root. If the name of the path is taken, that of its directory goes in front. */
    private String fieldFor(Path source) {
        Path path = source.toAbsolutePath().normalize();
        String last = Objects.toString(path.getFileName(), "");
        String name = InferredNames.snake(Files.isDirectory(path) ? last : last.substring(0, last.lastIndexOf('.')));
        if (takenNames.contains(InferredNames.folded(name)) && path.getNameCount() > 1) {
            name = InferredNames.snake(path.getName(path.getNameCount() - 2) + "_" + name);
        }
        return InferredNames.numbered(name, "_", each -> takenNames.add(InferredNames.folded(each)));
    }
}
