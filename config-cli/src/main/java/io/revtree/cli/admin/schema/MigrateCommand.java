package io.revtree.cli.admin.schema;

import io.revtree.CommitOptions;
import io.revtree.CommitOutcome;
import io.revtree.ConfigObserver;
import io.revtree.ConfigRoot;
import io.revtree.Migration;
import io.revtree.PreparedMigration;
import io.revtree.Schema;
import io.revtree.cli.command.OpenTree;
import io.revtree.cli.command.StoreCommand;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.folder.FolderStatus;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.text.Text;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code migrate} command, which stores a schema without some fields, and removes their values. */
@Command(
        name = "migrate",
        description = {
            "Give the branch a schema without some fields, and remove their values.",
            "History stays: old commits read as before, and older branches still merge. Each change is printed as a line, then"
                    + " the number of values in each removed field, and then the commit's id."
        },
        footer = {
            "",
            "Examples:",
            "  revtree migrate --schema network.proto --dry-run",
            "  revtree migrate --schema network.proto --drop Device.legacy"
        })
public final class MigrateCommand extends StoreCommand {

    @Option(
            names = "--schema",
            required = true,
            arity = "1..*",
            paramLabel = "FILE",
            description = "Files of the newer version, as for init. They can import stored files.")
    private List<Path> files = List.of();

    @Option(
            names = "--drop",
            paramLabel = "FIELD",
            description =
                    "Give up the values of a removed field: Message.field, as the stored schema names it. Can be repeated.")
    private List<String> drops = List.of();

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "The message of the commit; by default it names the removed fields.")
    private @Nullable String message;

    @Mixin
    private SchemaChangeOptions change = new SchemaChangeOptions();

    @Override
    protected void run(Output out) {
        change.check();
        try (OpenTree tree = OpenTree.load(
                change.isDryRun ? store().urlToRead() : store().urlToWrite(),
                branch(),
                change.author.name(terminal()),
                change.keyFile.readForCommit(terminal()),
                new ConfigObserver() {})) {
            migrate(tree.root(), out);
        }
    }

    private void migrate(ConfigRoot root, Output out) {
        Schema stored = root.head().schema();
        Schema newer = change.compile(stored, files, terminal());
        Schema result = Bridge.CORE.migrated(stored, newer, drops);
        change.secrets.checkKeyOf(result);
        Bridge.changes(stored, result).forEach(line -> out.line(line.toString()));
        out.flush();
        change.noteIdle(stored, newer, this::note);
        change.secrets.noteSensitiveFields(result, this::note);

        Migration migration = Migration.to(newer);
        for (String field : drops) {
            migration = migration.drop(field);
        }
        CommitOptions options = change.commitOptions();
        PreparedMigration prepared = root.with(message == null ? options : options.message(message))
                .prepareMigration(
                        migration,
                        new ProgressPrinter<Long>(terminal(), count -> Text.count(count, "node", "nodes") + " read")
                                ::accept);
        Map<String, Long> lost = prepared.lostValues();
        lost.forEach((field, count) -> out.line(field + ": " + Text.count(count, "value", "values")));
        if (!lost.isEmpty() && !Bridge.hasMigrations(stored)) {
            out.flush();
            note(
                    "programs of release 0.3 and earlier cannot read a schema with migrations; any that still runs fails on this"
                            + " branch from this commit on, and commits nothing");
        }

        CommitOutcome outcome = change.end(
                prepared,
                violations -> "Mend the data first, or give --keep-violations",
                this::landed,
                terminal(),
                out);
        out.flush();
        if (outcome != null && outcome.kind() != CommitOutcome.Kind.UNCHANGED) {
            noteFolders(root, Bridge.renames(stored, result), !lost.isEmpty());
        }
    }

    private void noteFolders(ConfigRoot root, boolean renames, boolean removes) {
        List<String> names = root.folders().list().stream()
                .map(FolderStatus::name)
                .distinct()
                .toList();
        if (!names.isEmpty() && (renames || removes)) {
            note("the files of these folders may have " + (removes ? "removed fields" : "the old names") + ": "
                    + String.join(", ", names) + "; export each again, with revtree export --dir DIR"
                    + (renames ? " --force" : ""));
        }
    }
}
