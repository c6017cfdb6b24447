package io.revtree.cli.infer;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.Schema;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.TableOptions;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.layers.InheritOptions;
import io.revtree.cli.proto.InferenceStamp;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.service.folder.Manifest;
import io.revtree.service.shape.ValueTrait;
import io.revtree.service.text.Text;
import io.revtree.service.value.Arguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code infer} command, which prints a schema for existing files. It needs a tree only to extend its schema. */
@Command(
        name = "infer",
        description = {
            "Print a .proto schema that fits existing YAML, JSON and CSV files.",
            "Each directory or table becomes a container of the root config.Root, and the name of a file is its key.",
            "Likely secrets are marked. The command lists them on stderr, with other findings and the next commands to run.",
            "The output has names but no values. The first full row of a table is taken for its names, so give each table headings."
        },
        footer = {
            "",
            "Examples:",
            "  revtree infer devices links.csv > net.proto",
            "  revtree infer hosts groups --inherits Host=/groups/all,groups > net.proto",
            "  revtree infer --extend devices > extended.proto"
        })
public final class InferCommand extends ServiceCommand {
    @Parameters(
            paramLabel = "DIR",
            arity = "1..*",
            description = "A directory, which is read with its subdirectories, or a single file.")
    private List<Path> sources = new ArrayList<>();

    @Option(names = "--extend", description = "Print the schema of the tree, extended by what the files need.")
    private boolean isExtension;

    @Option(
            names = "--at-path",
            paramLabel = "PATH",
            description = "The path for one directory or file, as for import; by default its name below /.")
    private @Nullable String path;

    @Option(
            names = "--descriptor-set",
            paramLabel = "FILE",
            description = "With --extend: write all files of the schema as a FileDescriptorSet instead.")
    private @Nullable Path descriptorSet;

    @Mixin
    private TableOptions tables = new TableOptions();

    @Mixin
    private GuessOptions guesses = new GuessOptions();

    @Mixin
    private InheritOptions layers = new InheritOptions();

    @Override
    protected void run(Output out) {
        if (path != null && sources.size() > 1) {
            throw usage("--at-path is for one directory or file; give each in a command of its own");
        }
        if (descriptorSet != null && !isExtension) {
            throw usage("--descriptor-set needs --extend");
        }
        try (TreeConnection tree = isExtension ? openToRead() : null) {
            ExtendedSchema schema = new SchemaExtender(
                            tree == null ? null : tree.head(), guesses, layers, tables, terminal())
                    .sources(sources, path);
            print(schema, out);
            printNextCommands(schema, tree);
        }
    }

    private void print(ExtendedSchema schema, Output out) {
        if (isExtension) {
            Schema _ = schema.schema(); // refuses a mark on a field that cannot be sealed
        } else {
            out.line("// Inferred by revtree infer. Check the types, keys and secrets before the first import.");
            out.line(InferenceStamp.of(schema.text()));
        }
        if (descriptorSet == null) {
            schema.text().lines().forEach(out::line);
        } else {
            write(descriptorSet, schema.files());
        }
        out.flush();
        schema.printNotes(terminal());
    }

    private static void write(Path file, FileDescriptorSet files) {
        try {
            Files.write(file, files.toByteArray());
        } catch (IOException e) {
            throw new CommandFault(file + " cannot be written: " + Text.reason(e), e);
        }
    }

    private void printNextCommands(ExtendedSchema schema, @Nullable TreeConnection tree) {
        NextCommands next = new NextCommands(
                terminal(), spec(), tree == null ? null : address(), this::nextCommand, this::onBranch);
        if (tree == null) {
            next.given("with the schema saved as net.proto and REVTREE_STORE set to a new store");
            next.addInit(schema);
        } else if (!schema.isChanged()) {
            next.given("since the stored schema fits");
        } else if (descriptorSet != null) {
            next.addChange(schema, descriptorSet.toString(), tree);
        } else if (schema.isOneFile()) {
            next.given("with the schema saved as extended.proto");
            next.addChange(schema, "extended.proto", tree);
        } else {
            next.given("since the schema has several files");
            next.addChange(schema, null, tree);
        }
        if (schema.renames()) {
            next.add("schema --schema " + next.addInference(schema));
        }
        schema.importConditions().forEach(next::given);
        addImports(schema, next);
        next.print();
    }

    private void addImports(ExtendedSchema schema, NextCommands next) {
        Set<String> folders = new LinkedHashSet<>();
        for (InferredChild child : schema.children()) {
            for (String key : schema.absentLayers(child)) {
                next.addWrite("add /" + child.name() + " "
                        + Arguments.quoted(child.key().get(0) + "=" + key));
            }
            Path folder = child.source().resolve("..").normalize();
            if (isExtension && Manifest.isIn(folder)) { // an import would overwrite the hotfixes that apply keeps
                folders.add(folder.toString().isEmpty() ? "." : folder.toString());
                continue;
            }
            List<String> words = new ArrayList<>(List.of(path == null ? "/" + child.name() : path));
            if (child.shape().has(ValueTrait.COLUMNS)) {
                words.addAll(tables.arguments());
            }
            next.addWrite("import " + NextCommands.path(child.source()) + " "
                    + words.stream().map(Arguments::quoted).collect(Collectors.joining(" ")));
        }
        boolean sealsFiles = schema.has(InferenceNote.SECRET) || schema.has(InferenceNote.RESEALED);
        if (!folders.isEmpty() && sealsFiles) {
            next.given(
                    "once the files have the output of revtree seal for every value of the secret fields listed above");
        }
        folders.forEach(folder -> next.addApply(folder, sealsFiles));
    }
}
