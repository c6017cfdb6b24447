package io.revtree.cli.load;

import io.revtree.ConfigException;
import io.revtree.NodeNotFoundException;
import io.revtree.Schema;
import io.revtree.SecretException;
import io.revtree.Violation;
import io.revtree.cli.command.TableOptions;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.FormatConverter;
import io.revtree.cli.infer.ExtendedSchema;
import io.revtree.cli.infer.NextCommands;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.write.CommitCommand;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.service.Outcome;
import io.revtree.service.TreeHead;
import io.revtree.service.TypedPath;
import io.revtree.service.folder.DocumentFiles;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.Choices;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.table.CsvTable;
import io.revtree.service.text.Format;
import io.revtree.service.text.InputException;
import io.revtree.service.text.InputFindings;
import io.revtree.service.text.TextInput;
import io.revtree.service.value.SourceLocation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The {@code import} command, which replaces a subtree with the content of a file, or sets fields from a table. */
@Command(
        name = "import",
        description = {
            "Replace nodes with JSON or YAML files, or set their fields from a table.",
            "The command prints the id of the commit.",
            "Fields and children that are not in the file are removed. Equal ones stay unchanged. The limit is 64 MiB;"
                    + " import a larger tree in parts.",
            "Each YAML or JSON file of a directory replaces or adds the child with its name as the key. Other children stay,"
                    + " unless --prune is given."
                    + " Without a PATH, each subdirectory is imported into the container with its name, in one commit."
                    + " The directory must then have no YAML or JSON file of its own.",
            "A table changes only its rows and columns, and adds missing nodes; an empty cell changes nothing."
        },
        footer = {
            "",
            "Examples:",
            "  revtree import network.yaml -m 'first inventory'",
            "  revtree import olt.json /devices/olt-01",
            "  revtree import devices/ /devices",
            "  revtree import devices/ /devices --extend --dry-run",
            "  revtree import devices/ /devices --prune",
            "  revtree import devices.csv /devices"
        })
public final class ImportCommand extends CommitCommand {

    /** An extension is inferred again only after another writer has changed the schema, so this many writers can run at once. */
    private static final int TRIES_MAX = 16;

    @Parameters(
            index = "0",
            paramLabel = "FILE",
            description = "The JSON, YAML or CSV file, a directory, or - for stdin.")
    private String file = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PATH",
            description = "The node to replace or to add, or a container whose children FILE lists; by default /.")
    private @Nullable String path;

    @Option(names = "--at-path", paramLabel = "PATH", description = "The same as PATH.")
    private @Nullable String atPath;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description =
                    "json, yaml or csv; by default that of the ending .yaml, .yml, .csv or .tsv, and json for others.")
    private @Nullable String format;

    @Option(names = "--append", description = "Append the rows of a table to a container that has no keys.")
    private boolean appends;

    @Mixin
    private TableOptions tables = new TableOptions();

    @Mixin
    private ExtendOptions extension = new ExtendOptions();

    @Mixin
    private PruneOptions pruning = new PruneOptions();

    private final InputFindings findings = new InputFindings();
    private final ImportProgress progress = new ImportProgress();
    private final Set<String> withMarkup = new LinkedHashSet<>();
    private @Nullable ImportInput input;

    @Override
    protected void run(Output out) {
        if (path != null && atPath != null) {
            throw usage("give the path once, after FILE or with --at-path");
        }
        String place = place();
        extension.check();
        if (extension.isGiven()) {
            findings.ignoreAlterations(); // the inference lists them
        }
        ImportInput given = read();
        input = given;
        try (TreeConnection tree = open()) {
            commit(tree, out, () -> extension.isGiven() ? extend(given, place, tree) : putAsStored(given, place, tree));
        }
    }

    private String place() {
        return path != null ? path : atPath != null ? atPath : "/";
    }

    private WriteOptions options() {
        return options(typed(), Choices.NONE, false);
    }

    /** Returns the options with the findings of the readers. */
    private WriteOptions afterReading(Schema schema) {
        // In a schema that was not made for files, !!binary is the ordinary spelling of bytes.
        if (!withMarkup.isEmpty() && FileForm.hasPlainSpelling(schema.root().getFile())) {
            String first = withMarkup.iterator().next();
            findings.add(AdviceCode.ALTERS_VALUE.at(
                    first,
                    "a first line such as #cloud-config, or the tag !!binary, is not kept: " + first
                            + (withMarkup.size() > 1 ? " and others" : "") + "; add it again after an export"));
        }
        return options().readFrom(findings.ofFiles(Objects.requireNonNull(input).sources(), schema));
    }

    private ImportTarget asStored(TreeConnection tree, TreeHead head) {
        return ImportTarget.of(
                head, head.commit().id().toString(), tree.service().codec(), () -> afterReading(head.schema()));
    }

    private Outcome putAsStored(ImportInput given, String place, TreeConnection tree) {
        try {
            TypedPath _ = tree.head().place(place);
        } catch (NodeNotFoundException e) {
            throw new NodeNotFoundException(
                    place,
                    RequestException.problemIn(String.valueOf(e.getMessage()), e.path()) + " ("
                            + ImportInput.EXTEND_ADVICE + ")");
        }
        try {
            return put(given, place, asStored(tree, tree.head()));
        } catch (InputException e) {
            throw e.getCause() instanceof InvalidJsonException fault && fault.lacksField()
                    ? new InputException(e.getMessage() + " (" + ImportInput.EXTEND_ADVICE + ")", e)
                    : e;
        }
    }

    private Outcome extend(ImportInput given, String place, TreeConnection tree) {
        TreeHead head = tree.head();
        for (int tries = 1; ; tries++) {
            Schema newer =
                    extension.schemaFor(given, tables, place, head, terminal(), schema -> printMigration(schema, tree));
            if (newer == null) {
                return put(given, place, asStored(tree, head));
            }
            if (options().deadline() != null) {
                throw new CommandFault(
                        "a change of the schema cannot be rolled back; store it first, with revtree infer --extend and revtree schema, or leave out the deadline");
            }
            try {
                return put(given, place, ImportTarget.extending(head, newer, () -> afterReading(newer)));
            } catch (ConfigException e) {
                TreeHead newest = tree.service().head(tree.branch());
                if (tries == TRIES_MAX
                        || newest.schema().files().equals(head.schema().files())) {
                    throw e;
                }
                note("the schema has changed meanwhile, and is extended again");
                head = newest;
            }
        }
    }

    private void printMigration(ExtendedSchema schema, TreeConnection tree) {
        NextCommands next = new NextCommands(terminal(), spec(), address(), this::nextCommand, this::onBranch);
        if (file.equals("-") || format != null) {
            next.given("with the input saved as a .yaml, .json or .csv file, and that file as the argument of infer");
        }
        next.printMigration(schema, tree);
    }

    /** Writes the input, and names the places of the secrets that cannot be sealed. */
    private Outcome put(ImportInput given, String place, ImportTarget target) {
        Schema schema = target.state().schema();
        return progress.put(
                terminal(),
                given,
                place,
                new ImportTarget(
                        target.state(), findings.watching(target.codec(), file.equals("-") ? "stdin" : file), edits -> {
                            try {
                                return target.write(edits);
                            } catch (ConfigException e) {
                                // A server reports such a refusal as one of unfit input.
                                if (e instanceof SecretException
                                        || (e instanceof RequestException refusal
                                                && refusal.reason() == RequestException.Reason.UNFIT)) {
                                    UnsealableValues.refuseAny(edits, schema, given, terminal());
                                }
                                throw e;
                            }
                        }));
    }

    private ImportInput read() {
        boolean isDirectory = !file.isEmpty() && !file.equals("-") && Files.isDirectory(Path.of(file));
        pruning.check(isDirectory);
        if (isDirectory && format != null) {
            throw usage("the files of a directory are read by their endings; leave out --format");
        }
        if (!isDirectory && (format == null ? CsvTable.isTable(file) : format.equalsIgnoreCase("csv"))) {
            return new TableInput(tables.read(file, terminal().in()), appends, findings, terminal());
        }
        if (tables.isGiven() || appends) {
            throw usage("--append, --encoding and --skip are only for tables");
        }
        if (isDirectory) {
            return new DirectoryInput(
                    Path.of(file),
                    withMarkup::addAll,
                    findings,
                    pruning,
                    options().isDryRun(),
                    terminal());
        }
        if (format == null && file.matches("(?is).*\\.(xlsx?|ods)")) {
            throw new CommandFault(file + " is a workbook; save its sheet as CSV, and import that");
        }
        Format syntax = syntax();
        String name = file.equals("-") ? "stdin" : file;
        String text = TextInput.read(file, terminal().in());
        if (DocumentFiles.hasMarkup(text)) {
            withMarkup.add(name);
        }
        return new SubtreeText(syntax.source(text), name);
    }

    private Format syntax() {
        try {
            return format == null ? Format.ofFile(file) : new FormatConverter().convert(format);
        } catch (TypeConversionException e) {
            throw usage("--format is json, yaml or csv, not '" + format + "'");
        }
    }

    @Override
    protected @Nullable SourceLocation locate(Violation violation) {
        return input == null ? null : input.locate(violation);
    }
}
