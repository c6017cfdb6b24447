package io.revtree.cli.admin.schema;

import com.google.protobuf.Descriptors.FileDescriptor;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.cli.advice.AdviceLines;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.StoreAddress;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.proto.Protoc;
import io.revtree.cli.proto.SchemaFolder;
import io.revtree.cli.proto.SchemaSources;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.service.advice.SchemaRisks;
import io.revtree.service.folder.FileSchemas;
import io.revtree.service.proto.SchemaText;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.text.Text;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code schema} command, which prints the tree's schema or stores a newer version. */
@Command(
        name = "schema",
        description = {
            "Print the schema of the tree as .proto text, or give the branch a newer version.",
            "A newer version must keep everything of the older one, though it may rename it;"
                    + " use migrate to remove or convert fields. Each change is printed as a line, and then the commit's id."
        },
        footer = {
            "",
            "Examples:",
            "  revtree schema > network.proto",
            "  revtree schema --dir protos --with-service",
            "  revtree schema --json-schema --dir config",
            "  revtree schema --schema network.proto --dry-run",
            "  revtree schema --schema network.proto -m 'add the serial number'",
            "  revtree schema --deep-merge --merge-key a.Host.routes=name",
            "  revtree schema --rules --unique a.Port.address --dry-run",
            "  revtree schema --secret a.User.password --seal-with lab.key"
        })
public final class SchemaCommand extends ServiceCommand {

    @Parameters(
            arity = "0..*",
            paramLabel = "NAME",
            description = "Stored files to print, as imports name them; by default the root's.")
    private List<String> names = List.of();

    @Option(names = "--all", description = "Print all stored files.")
    private boolean all;

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "Write to a file: .proto text if its name ends so, otherwise a FileDescriptorSet.")
    private @Nullable Path output;

    @Option(
            names = "--descriptor-set",
            paramLabel = "FILE",
            description = "Write all stored files to a file, as a FileDescriptorSet.")
    private @Nullable Path descriptorSet;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Write all .proto files that a compiler needs to a folder, and print their names.")
    private @Nullable Path folder;

    @Option(names = "--with-service", description = "With --dir: add the file of the server's gRPC service.")
    private boolean withService;

    @Option(
            names = "--json-schema",
            arity = "0..1",
            fallbackValue = "",
            paramLabel = "PATTERN",
            description = {
                "Print a JSON Schema for editors: of the root, or of the nodes that match.",
                "With --dir: write those of an exported folder into it, and print the settings for VS Code."
            })
    private @Nullable String jsonSchema;

    @Option(
            names = "--schema",
            arity = "1..*",
            paramLabel = "FILE",
            description = "Files of the newer version, as for init. They can import stored files.")
    private List<Path> files = List.of();

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "The message of the commit.")
    private String message = "schema";

    @Mixin
    private SchemaChangeOptions change = new SchemaChangeOptions();

    @Override
    protected boolean isPaged() {
        return !changes();
    }

    private boolean changes() {
        return !files.isEmpty() || change.declares();
    }

    @Override
    protected void run(Output out) {
        boolean printsProtos = all || !names.isEmpty() || descriptorSet != null;
        boolean prints = printsProtos || output != null || folder != null || jsonSchema != null;
        if ((files.isEmpty() && change.needsFiles()) || (changes() ? prints : change.needsCommit())) {
            throw usage(
                    "these options do not go together. To change the schema, give"
                            + " --schema or the options for merges, rules and secrets, and as needed --child, --include, --expect"
                            + " and --dry-run. To print it, use only NAME, --all, --output, --dir, --descriptor-set and --json-schema");
        }
        if (jsonSchema != null
                && (printsProtos || withService || (folder != null && (output != null || !jsonSchema.isEmpty())))) {
            throw usage("--json-schema takes a PATTERN and --output FILE, or else --dir with an exported folder");
        }
        if (folder == null ? withService : !names.isEmpty() || output != null) {
            throw usage("--dir DIR writes all files, with or without --with-service; it takes no NAME and no --output");
        }
        change.check();
        if (changes()) {
            upgrade(out);
        } else if (jsonSchema != null) {
            printJsonSchema(new FileSchemas(stored()), jsonSchema.isEmpty() ? "/" : jsonSchema, out);
        } else {
            print(stored(), out);
        }
    }

    private void printJsonSchema(FileSchemas schemas, String pattern, Output out) {
        String text =
                folder == null ? schemas.of(pattern) : schemas.write(folder, ProgressPrinter.ofFolders(terminal()));
        if (output == null) {
            text.lines().forEach(out::line);
        } else {
            write(output, (text + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private Schema stored() {
        try (TreeConnection tree = openToRead()) {
            return tree.head().schema();
        }
    }

    private void print(Schema schema, Output out) {
        if (descriptorSet != null) {
            write(descriptorSet, schema.files().toByteArray());
        }
        if (folder != null) {
            SchemaFolder.write(folder, texts(schema), withService).forEach(out::line);
        } else if (output != null && !output.toString().endsWith(".proto")) {
            write(output, schema.files().toByteArray());
        } else if (output != null) {
            write(output, SchemaText.joined(texts(schema)).getBytes(StandardCharsets.UTF_8));
        } else if (descriptorSet == null) {
            SchemaText.joined(texts(schema)).lines().forEach(out::line);
            if (!all && names.isEmpty()) {
                printOtherFiles("Merge keys", schema.mergeKeys(), schema, out);
                printOtherFiles("References", schema.references(), schema, out);
                printOtherFiles("Unique fields", withoutValues(schema.uniqueFields()), schema, out);
                printOtherFiles("Secrets", withoutValues(schema.secretFields()), schema, out);
                new AdviceLines(terminal(), this::onBranch).print(SchemaRisks.idleRules(null, schema));
            }
        }
    }

    private static Map<String, String> withoutValues(Set<String> fields) {
        Map<String, String> byField = new TreeMap<>();
        fields.forEach(field -> byField.put(field, ""));
        return byField;
    }

    /** Adds comments for the options of fields that the root's file does not show. */
    private static void printOtherFiles(String title, Map<String, String> byField, Schema schema, Output out) {
        FileDescriptor file = schema.root().getFile();
        List<String> others = byField.entrySet().stream()
                .filter(key -> file.getMessageTypes().stream()
                        .noneMatch(type -> key.getKey().startsWith(type.getFullName() + ".")))
                .map(key -> "//   " + key.getKey() + (key.getValue().isEmpty() ? "" : "=" + key.getValue()))
                .toList();
        if (!others.isEmpty()) {
            out.line("");
            out.line("// " + title + " in other files:");
            others.forEach(out::line);
        }
    }

    private Map<String, String> texts(Schema schema) {
        List<String> wanted = names.isEmpty() ? List.of(schema.root().getFile().getName()) : names;

        try {
            SchemaText text = new SchemaSources(new Protoc(terminal().environment())).textOf(schema);
            return all || folder != null ? text.all() : text.of(wanted);
        } catch (InvalidSchemaException e) {
            throw new CommandFault(e.getMessage() + "; --descriptor-set FILE writes all files", e);
        }
    }

    private static void write(Path file, byte[] content) {
        try {
            Files.write(file, content);
        } catch (IOException e) {
            throw new CommandFault(file + " cannot be written: " + Text.reason(e), e);
        }
    }

    private void upgrade(Output out) {
        Schema stored = stored();
        Schema newer = change.compile(stored, files, null, terminal(), this::note);
        AccidentalRenames.refuse(stored, newer, files, null);
        Schema result = stored.upgradedTo(newer);
        change.secrets.checkKeyOf(result);
        try (TreeConnection tree = open(stored)) {
            stored.changesTo(newer).forEach(out::line);
            change.end(
                    tree.service(),
                    () -> tree.head()
                            .changeSchema(
                                    new SchemaWrite(newer, null),
                                    change.writeOptions(message, terminal()),
                                    nodes -> {}),
                    violations -> remedy(violations, stored, result),
                    this::landed,
                    this::nextCommand,
                    terminal(),
                    out);
        }
    }

    /** Opens the tree with the keys of --seal-with if they open the stored secrets, else with those of --key-file. */
    private TreeConnection open(Schema stored) {
        Keyring sealing = change.secrets.keyringWith(stored.sealingKey());
        return sealing == null
                ? openToCommit(change.author, change.keyFile, change.isDryRun)
                : openToCommit(change.author, change.keyFile, change.isDryRun, sealing);
    }

    /** Returns what to do about the violations that refuse an upgrade. */
    private String remedy(List<Violation> violations, Schema stored, Schema result) {
        String oldKey = stored.sealingKey();
        return oldKey != null
                        && !oldKey.equals(result.sealingKey())
                        && violations.stream()
                                .anyMatch(violation -> violation.rule().equals("secret"))
                ? "Sealing anew needs the key " + Keyring.idOf(oldKey)
                        + (address() instanceof StoreAddress ? ": give its file" : ": start the server")
                        + " with --key-file. If that key is lost, give --keep-violations, and set the secrets again"
                : "Fix the data first, or give --keep-violations";
    }
}
