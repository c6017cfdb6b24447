package io.revtree.cli.admin.schema;

import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.SchemaLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.service.Outcome;
import io.revtree.service.SchemaOutcome;
import io.revtree.service.TreeHead;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.SchemaWrite.FieldMove;
import io.revtree.service.request.SchemaWrite.MigrationSteps;
import io.revtree.service.request.SchemaWrite.ValueMapping;
import io.revtree.service.text.Text;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code migrate} command, which changes the schema and converts the data in one commit. */
@Command(
        name = "migrate",
        description = {
            "Give the branch a schema that removes, converts or moves fields.",
            "History stays: old commits read as before, and older branches still merge. Each change is printed as a line, then"
                    + " the numbers of converted and dropped values, and then the commit's id. Options name fields as the stored"
                    + " schema does."
        },
        footer = {
            "",
            "Examples:",
            "  revtree migrate --schema network.proto --dry-run",
            "  revtree migrate --schema network.proto --drop Device.legacy --name v2",
            "  revtree migrate --schema network.proto --move Device.asn=bgp.asn --map Device.mode:trunk=MODE_TRUNK",
            "  revtree migrate --schema network.proto --root access.v2.Network --propose"
        })
public final class MigrateCommand extends ServiceCommand {

    @Option(
            names = "--schema",
            required = true,
            arity = "1..*",
            paramLabel = "FILE",
            description = "Files of the newer version, as for init. They can import stored files.")
    private List<Path> files = List.of();

    @Option(
            names = "--root",
            paramLabel = "MESSAGE",
            description = "The root's message with its package, if that has another name.")
    private @Nullable String root;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description =
                    "Run once: record this name, and do nothing on a branch that has it. Each removed field then needs --drop.")
    private @Nullable String name;

    @Option(
            names = "--drop",
            paramLabel = "FIELD",
            description = "Give up the values of a removed field: Message.field. Can be repeated.")
    private List<String> drops = List.of();

    @Option(
            names = "--move",
            paramLabel = "FIELD=PLACE",
            description = "Move the values of a field within their node: Device.asn=bgp.asn. Can be repeated.")
    private List<String> moves = List.of();

    @Option(
            names = "--map",
            paramLabel = "FIELD:OLD=NEW",
            description =
                    "Replace one value of a field: Device.mode:trunk=MODE_TRUNK. Both texts become a public part of the schema. Can be repeated.")
    private List<String> maps = List.of();

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "The message of the commit; by default it names the steps.")
    private @Nullable String message;

    @Mixin
    private SchemaChangeOptions change = new SchemaChangeOptions();

    @Override
    protected void run(Output out) {
        change.check();
        MigrationSteps steps = new MigrationSteps(
                drops,
                moves.stream().map(this::move).toList(),
                maps.stream().map(this::mapping).toList(),
                name);
        try (TreeConnection tree = openToCommit(change.author, change.keyFile, change.isDryRun)) {
            Schema stored = tree.head().schema();
            Schema newer = change.compile(stored, files, root, terminal(), warning -> {
                throw new CommandFault(warning);
            });
            AccidentalRenames.refuse(stored, newer, files, steps);
            if (stored.sealingKey() == null) {
                change.secrets.checkKeyOf(newer);
            }
            change.end(
                    tree.service(),
                    () -> request(tree.head(), new SchemaWrite(newer, steps), out),
                    MigrateCommand::remedy,
                    this::landed,
                    this::nextCommand,
                    terminal(),
                    out);
        }
    }

    private FieldMove move(String argument) {
        int equals = argument.indexOf('=');
        if (equals < 1 || equals == argument.length() - 1) {
            throw usage("--move " + argument + " does not have the form Message.field=place");
        }
        return new FieldMove(argument.substring(0, equals), argument.substring(equals + 1));
    }

    private ValueMapping mapping(String argument) {
        int colon = argument.indexOf(':');
        int equals = argument.lastIndexOf('=');
        if (colon < 1 || equals < colon) {
            throw usage("--map " + argument + " does not have the form Message.field:old=new");
        }
        return new ValueMapping(
                argument.substring(0, colon), argument.substring(colon + 1, equals), argument.substring(equals + 1));
    }

    /** Makes the request, and prints its steps and counts. */
    private SchemaOutcome request(TreeHead head, SchemaWrite write, Output out) {
        SchemaOutcome changed = head.changeSchema(
                write,
                change.writeOptions(message, terminal()),
                new ProgressPrinter<Long>(terminal(), count -> Text.count(count, "node", "nodes") + " read")::accept);
        SchemaLines.print(changed.outcome().changes().schema(), out);
        changed.report().converted().forEach((field, count) -> out.line(counted(field, count) + " converted"));
        changed.report().dropped().forEach((field, count) -> out.line(counted(field, count) + " dropped"));
        out.flush();
        if (name != null
                && changed.outcome().kind() == Outcome.Kind.UNCHANGED
                && changed.outcome().proposal() == null) {
            note("the branch has the migration " + name + " already");
        }
        return changed;
    }

    private static String counted(String field, long count) {
        return field + ": " + Text.count(count, "value", "values");
    }

    private static String remedy(List<Violation> violations) {
        if (violations.stream().allMatch(violation -> violation.rule().equals("workflow"))) {
            return "Nothing else stops the migration, and --propose works already";
        }
        return violations.stream().anyMatch(violation -> violation.rule().equals("migration"))
                ? "Fix the data first, or give the new values with --map FIELD:OLD=NEW"
                : "Fix the data first, or give --keep-violations";
    }
}
