package io.revtree.cli.infer;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.Schema;
import io.revtree.cli.command.TableOptions;
import io.revtree.cli.draft.ChildPaths;
import io.revtree.cli.draft.LongNumbers;
import io.revtree.cli.layers.InheritOptions;
import io.revtree.cli.layers.LayerReferences;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Terminal;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.NodeLookup;
import io.revtree.service.table.TableFile;
import io.revtree.service.text.InputException;
import io.revtree.service.value.Arguments;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The inference of the schema that some input needs, as an extension of a stored one. A first inference extends an empty root. Used once. */
public final class SchemaExtender {
    /** The root of an inferred schema. */
    static final String ROOT = "config.Root";

    private final Schema stored;
    private final LongNumbers numbers;
    private final GuessOptions guesses;
    private final InheritOptions layers;
    private final LayerReferences references;
    private final TableOptions tables;
    private final ChildPaths paths;
    private final InputScan scan;
    private final Terminal terminal;
    private final Map<InferenceNote, Set<String>> notes = new EnumMap<>(InferenceNote.class);

    public SchemaExtender(NodeLookup tree, GuessOptions guesses, TableOptions tables, Terminal terminal) {
        this(tree, guesses, new InheritOptions(), tables, terminal);
    }

    /** @param tree null for a first inference */
    SchemaExtender(
            @Nullable NodeLookup tree,
            GuessOptions guesses,
            InheritOptions layers,
            TableOptions tables,
            Terminal terminal) {
        this.layers = layers;
        this.references = new LayerReferences(layers);
        this.stored = tree == null ? emptySchema() : tree.schema();
        this.numbers = new LongNumbers(tree);
        this.terminal = terminal;
        this.guesses = guesses;
        this.tables = tables;
        this.paths = new ChildPaths(stored);
        this.scan = new InputScan(paths, guesses, references, terminal, this::keep);
    }

    private static Schema emptySchema() {
        FileDescriptorSet.Builder files = FileDescriptorSet.newBuilder();
        files.addFileBuilder()
                .setName("net.proto")
                .setSyntax("proto3")
                .setPackage("config")
                .addMessageTypeBuilder()
                .setName("Root");
        return Schema.builder(files.build(), ROOT).deepMerge().build();
    }

    /** Returns the schema for the files of a directory in the container at a path, which may be new. */
    public ExtendedSchema directory(Path directory, String path) {
        return sources(List.of(directory), path);
    }

    /** Returns the schema for the files of directories, each in the container of the root that has its name. */
    public ExtendedSchema directories(List<Path> directories) {
        for (Path each : directories) {
            String container = "/" + paths.rootField(String.valueOf(each.getFileName()));
            scan.read(List.of(each), container, name -> tables.read(name, terminal.in()));
        }
        return extended(
                scan.children(), directories.stream().map(Path::toString).toList(), null);
    }

    /** Returns the schema for a document at a path, whose last field may be new. */
    public ExtendedSchema document(String name, JsonSource text, String path) {
        try {
            return extended(List.of(scan.document(Path.of(name), text, path)), List.of(name), path);
        } catch (InvalidJsonException e) {
            throw new CommandFault(name + ": " + e.unquoted().getMessage()); // the text can have unmarked secrets
        } catch (InputException e) {
            throw new CommandFault(name + ": " + e.getMessage(), e);
        }
    }

    /** Returns the schema for the rows of a table in the container at a path, which may be new. */
    public ExtendedSchema table(TableFile file, String path) {
        return extended(List.of(scan.table(file, paths.nameOf(path))), List.of(file.name()), path);
    }

    /** Returns the schema for directories and files, each under its own name unless a path is given. */
    ExtendedSchema sources(List<Path> sources, @Nullable String path) {
        scan.read(sources, path, name -> tables.read(name, terminal.in()));
        return extended(scan.children(), sources.stream().map(Path::toString).toList(), path);
    }

    private ExtendedSchema extended(List<InferredChild> children, List<String> input, @Nullable String path) {
        Stream<String> options = Stream.of(
                        tables.arguments(),
                        path == null ? List.<String>of() : List.of("--at-path", path),
                        guesses.arguments(),
                        layers.arguments())
                .flatMap(List::stream);
        String arguments = Stream.concat(input.stream().map(NextCommands::path), options.map(Arguments::quoted))
                .collect(Collectors.joining(" "));
        LayeredInference.Result inferred =
                LayeredInference.infer(stored, numbers, children, guesses, layers, references, this::keep);
        return new ExtendedSchema(
                stored, inferred.files(), inferred.children(), inferred.absentLayers(), notes, arguments);
    }

    private void keep(InferenceNote note, String place) {
        notes.computeIfAbsent(note, _ -> new LinkedHashSet<>()).add(place);
    }
}
