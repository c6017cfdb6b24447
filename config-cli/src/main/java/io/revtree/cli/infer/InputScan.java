package io.revtree.cli.infer;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.revtree.ConfigPath;
import io.revtree.cli.draft.ChildPaths;
import io.revtree.cli.draft.StoredFields;
import io.revtree.cli.layers.LayerReferences;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.cli.terminal.Terminal;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.folder.DocumentFiles;
import io.revtree.service.folder.Manifest;
import io.revtree.service.shape.DataPlace;
import io.revtree.service.shape.DataShape;
import io.revtree.service.shape.InferredNames;
import io.revtree.service.shape.ValueOrigin;
import io.revtree.service.shape.ValueTrait;
import io.revtree.service.table.Cells;
import io.revtree.service.table.CsvTable;
import io.revtree.service.table.CsvTable.Row;
import io.revtree.service.table.TableFile;
import io.revtree.service.text.InputException;
import io.revtree.service.value.FileText;
import java.io.IOException;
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
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The pass through directories and files that finds the children of the root, and their shapes. It holds one file at a time. */
final class InputScan {
    private static final String KEY = "name";

    private final ChildPaths stored;
    private final GuessOptions guesses;
    private final LayerReferences references;
    private final DocumentFiles reader;
    private final BiConsumer<InferenceNote, String> notes;
    private final List<InferredChild> children = new ArrayList<>();
    private final Set<String> takenNames = new HashSet<>();
    private final Set<Path> visited = new HashSet<>();

    InputScan(
            ChildPaths stored,
            GuessOptions guesses,
            LayerReferences references,
            Terminal terminal,
            BiConsumer<InferenceNote, String> notes) {
        this.stored = stored;
        this.guesses = guesses;
        this.references = references;
        this.reader = new DocumentFiles(ProgressPrinter.ofFolders(terminal));
        this.notes = notes;
    }

    /**
     * Adds the content of directories and files to the {@link #children}, and reports the errors of all documents together.
     *
     * @param target the path in the tree for the only argument, whose subdirectories are then skipped; null to name each after itself
     */
    void read(List<Path> arguments, @Nullable String target, Function<String, TableFile> tables) {
        for (Path argument : arguments) {
            if (!scan(argument, target, tables)) {
                throw new CommandFault(
                        argument + (Files.exists(argument) ? " is of an unknown format" : " does not exist")
                                + "; give a directory, or a .yaml, .yml, .json or .csv file");
            }
        }
        reader.refuseErrors("the input", "no schema was inferred");
        reader.withMarkup().forEach(file -> notes.accept(InferenceNote.MARKUP, file));
        if (children.isEmpty()) {
            throw new CommandFault("no .yaml, .yml, .json or .csv file was found; give the directory that has them");
        }
    }

    /** Returns the children that all calls of {@link #read} have found. */
    List<InferredChild> children() {
        return children;
    }

    /** Reads a path unless it was read before, as through a link, and returns whether its format is known. */
    private boolean scan(Path path, @Nullable String target, Function<String, TableFile> tables) {
        try {
            if (!visited.add(path.toRealPath())) {
                return true;
            }
        } catch (IOException e) {
            return false;
        }
        if (target == null && Manifest.isIn(path)) {
            appliedFolder(path, tables);
        } else if (Files.isDirectory(path)) {
            directory(path, target, tables);
        } else if (DocumentFiles.isDocument(path)) {
            reader.read(
                    path,
                    text -> children.add(
                            target == null
                                    ? document(path, text, nameFor(path, null), false)
                                    : document(path, text, target)));
        } else if (CsvTable.isTable(path.toString()) && Files.isRegularFile(path)) {
            children.add(table(tables.apply(path.toString()), nameFor(path, target)));
        } else {
            return false;
        }
        return true;
    }

    /** Reads the containers of the root from a folder of {@code apply}. Its other files would become new containers of the root. */
    private void appliedFolder(Path folder, Function<String, TableFile> tables) {
        List<Path> others = new ArrayList<>();
        for (Path entry : DocumentFiles.entries(folder)) {
            if (Files.isDirectory(entry)) {
                directory(entry, "/" + nameFor(entry, null), tables);
                DocumentFiles.entries(entry).stream().filter(Files::isDirectory).forEach(others::add);
            } else if (DocumentFiles.isDocument(entry) && !entry.endsWith(Manifest.FILE)) {
                others.add(entry);
            }
        }
        others.forEach(other -> notes.accept(InferenceNote.BESIDE_CONTAINERS, other.toString()));
    }

    private void directory(Path directory, @Nullable String target, Function<String, TableFile> tables) {
        List<Path> files = new ArrayList<>();
        List<Path> others = new ArrayList<>();
        DocumentFiles.entries(directory)
                .forEach(entry -> (DocumentFiles.isDocument(entry) ? files : others).add(entry));
        if (!files.isEmpty()) {
            children.add(container(directory, files, nameFor(directory, target)));
        }
        for (Path other : others) {
            if (target == null && !scan(other, null, tables)) {
                notes.accept(InferenceNote.SKIPPED, other.toString());
            }
        }
    }

    private InferredChild container(Path directory, List<Path> files, String name) {
        PathDeclaration declared = stored.find(name);
        if (declared != null && declared.keyFields().isEmpty()) {
            throw new CommandFault(
                    "/" + name + " is not a container with keys; give " + directory + " another path with --at-path");
        }
        String key = declared == null ? KEY : declared.keyFields().get(0);
        FileShapes shapes = new FileShapes(declared == null ? null : declared.type());
        AtomicBoolean hasOtherName = new AtomicBoolean();
        reader.readChildren(files, file -> {
            for (JsonObject members : shapes.addFile(file.file(), file.text())) {
                references.add(name, file.key(1), members);
                JsonElement own = members.get(key);
                if (own != null && !(own.isJsonPrimitive() && file.key(1).contains(own.getAsString()))) {
                    hasOtherName.set(true);
                }
            }
        });
        DataShape shape = shapes.nodes(guesses, DataPlace.ofNodes(name, true));
        if (declared == null) {
            return withKey(directory, name, shape, hasOtherName.get());
        }
        if (!hasOtherName.get()) {
            shape.member(key).traits().add(ValueTrait.FILE_NAME);
        }
        return new InferredChild(directory, name, shape, true, declared.keyFields());
    }

    /** Returns a new container, whose key is {@code name} if all files or none repeat their name there. */
    private static InferredChild withKey(Path directory, String name, DataShape shape, boolean hasOtherName) {
        Map<String, DataShape> members = new LinkedHashMap<>(shape.members());
        DataShape named = members.get(KEY);
        Set<String> folded =
                members.keySet().stream().map(InferredNames::folded).collect(Collectors.toSet());
        boolean isNameKey = named == null
                ? !folded.contains(KEY) && !shape.hasWithin(ValueTrait.FILE_CONTENT)
                : named.isOnly(ValueTrait.TEXT) && named.count() == shape.count() && !hasOtherName;
        String key = isNameKey ? KEY : InferredNames.fileName(folded);
        // The key is the first field.
        shape.members().clear();
        shape.member(key).traits().add(ValueTrait.TEXT);
        shape.members().putAll(members);
        shape.member(key).traits().add(ValueTrait.FILE_NAME);
        return new InferredChild(directory, name, shape, true, List.of(key));
    }

    /** Reads a file by itself for a path of the tree. */
    InferredChild document(Path file, JsonSource text, String path) {
        String name = stored.nameOf(path);
        return document(file, text, name, ConfigPath.parse(path).segments().size() > name.split("/", -1).length);
    }

    /**
     * Reads a file by itself: one node, or a list of nodes, which keep their order only without a key.
     *
     * @param isChild whether the file is for one child of the container with that name
     */
    private InferredChild document(Path file, JsonSource text, String name, boolean isChild) {
        PathDeclaration declared = stored.find(name);
        FileShapes shapes = new FileShapes(declared == null ? null : declared.type());
        List<? extends JsonSource> documents = FileText.documents(text);
        boolean isContainer = declared == null ? isListOfNodes(documents) : declared.isContainer();
        List<JsonObject> nodes;
        if ((isContainer && !isChild) || name.isEmpty()) {
            JsonSource only = documents.size() == 1 ? documents.get(0) : text;
            nodes = nodesIn(only.parse());
            ValueOrigin origin = new ValueOrigin(file.toString(), only);
            boolean isList = only.parse().isJsonArray();
            for (int i = 0; i < nodes.size(); i++) {
                shapes.add(nodes.get(i), isList ? origin.element(i) : origin);
            }
        } else {
            nodes = shapes.addFile(file, text);
        }
        if (declared == null && isContainer && shapes.areMaps()) {
            throw new InputException(
                    "the names in its elements cannot be fields; put the list below a name such as items");
        }
        InferredChild child = new InferredChild(
                file,
                name,
                isContainer && !isChild
                        ? shapes.mappings()
                        : shapes.nodes(guesses, DataPlace.ofNodes(name, isContainer)),
                isContainer,
                declared == null ? List.of() : declared.keyFields());
        if (references.isNeeded()) {
            nodes.forEach(node -> addReferences(child, node));
        }
        return child;
    }

    private static boolean isListOfNodes(List<? extends JsonSource> documents) {
        return documents.size() == 1
                && documents.get(0).parse() instanceof JsonArray list
                && list.asList().stream().allMatch(JsonElement::isJsonObject);
    }

    private static List<JsonObject> nodesIn(JsonElement value) {
        List<JsonElement> nodes = value instanceof JsonArray list ? list.asList() : List.of(value);
        if (!nodes.stream().allMatch(JsonElement::isJsonObject)) {
            throw new InputException(
                    "it is neither a node nor a list of nodes; put the content below a name such as items");
        }
        return nodes.stream().map(JsonElement::getAsJsonObject).toList();
    }

    private void addReferences(InferredChild child, JsonObject node) {
        references.add(
                child.name(),
                guesses.keyed(child).key().stream()
                        .map(node::get)
                        .filter(JsonPrimitive.class::isInstance)
                        .map(JsonElement::getAsString)
                        .toList(),
                node);
    }

    private static JsonObject cells(CsvTable table, Row row) {
        JsonObject cells = new JsonObject();
        for (int i = 0; i < table.header().cells().size(); i++) {
            cells.addProperty(Cells.unguarded(table.header().cell(i)), Cells.unguarded(row.cell(i)));
        }
        return cells;
    }

    InferredChild table(TableFile file, String name) {
        PathDeclaration declared = stored.find(name);
        Predicate<String> isHeading =
                cell -> declared != null && StoredFields.named(declared.type(), cell, true) != null;
        CsvTable table = CsvTable.read(file.bytes().toByteArray(), file.name(), file.charset(), isHeading)
                .without(file.skipped());
        table.advice().forEach(each -> notes.accept(InferenceNote.TABLE, each.text()));
        if (table.isTrimmed()) {
            notes.accept(
                    InferenceNote.TABLE,
                    file.name() + ": cells lose their leading and trailing spaces, unless they are quoted");
        }
        if (table.rows().stream()
                .anyMatch(row -> row.cells().size() < table.header().cells().size())) {
            notes.accept(InferenceNote.TABLE, file.name() + ": short rows get empty cells in an export");
        }
        if (declared != null && table.header().cells().stream().noneMatch(isHeading.or("_path"::equalsIgnoreCase))) {
            // The row may have secrets, which must not become the names of fields.
            throw new CommandFault(file.name() + " has no heading that is a field of "
                    + declared.type().getFullName() + "; put names above the columns");
        }
        if (declared != null
                && !declared.children().isEmpty()
                && table.header().cells().stream().anyMatch("_path"::equalsIgnoreCase)) {
            throw new CommandFault(
                    file.name()
                            + " has the column _path, so its rows can be of several types; give the path of their container, and leave that column out with --skip _path");
        }
        try {
            TableShape shape = new TableShape(table);
            InferredChild child = shape.child(Path.of(file.name()), name);
            if (declared == null) {
                shape.doubt(child.key())
                        .ifPresent(text -> notes.accept(InferenceNote.TABLE, file.name() + ": " + text));
            }
            if (references.isNeeded()) {
                table.rows().forEach(row -> addReferences(child, cells(table, row)));
            }
            if (declared != null) {
                WiderTypes.ignoreReadableColumns(table, declared.type(), child.shape());
            }
            return declared == null
                    ? child
                    : new InferredChild(
                            child.source(), name, child.shape(), declared.isContainer(), declared.keyFields());
        } catch (InputException e) {
            throw new CommandFault(file.name() + ": " + e.getMessage(), e);
        }
    }

    /** Returns the name of the target, or else a field of the root. If another source has the name of the path, that of its directory goes in front. */
    private String nameFor(Path source, @Nullable String target) {
        if (target != null) {
            return stored.nameOf(target);
        }
        Path path = source.toAbsolutePath().normalize();
        String last = Objects.toString(path.getFileName(), "");
        String name = InferredNames.snake(Files.isDirectory(path) ? last : last.substring(0, last.lastIndexOf('.')));
        if (path.getNameCount() > 1) {
            String longer = InferredNames.snake(path.getName(path.getNameCount() - 2) + "_" + name);
            name = takenNames.contains(InferredNames.folded(name)) || stored.find(longer) != null ? longer : name;
        }
        return stored.rootField(InferredNames.numbered(name, "_", each -> takenNames.add(InferredNames.folded(each))));
    }
}
