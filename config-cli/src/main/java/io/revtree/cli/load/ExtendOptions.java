package io.revtree.cli.load;

import io.revtree.Schema;
import io.revtree.cli.command.TableOptions;
import io.revtree.cli.infer.ExtendedSchema;
import io.revtree.cli.infer.GuessOptions;
import io.revtree.cli.infer.SchemaExtender;
import io.revtree.cli.proto.SealWithFile;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.StepProgress;
import io.revtree.cli.terminal.Terminal;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.service.TreeHead;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code import --extend}, which stores the schema that an input needs in the same commit. */
final class ExtendOptions {
    @Option(
            names = "--extend",
            description =
                    "Add to the schema what the input needs, in the same commit. Through a server, that needs the right extend.")
    private boolean isGiven;

    @Option(
            names = "--seal-with",
            paramLabel = "FILE",
            description = "With --extend: the key for the first secret of the tree, from revtree keygen.")
    private @Nullable Path sealWith;

    @Mixin
    private GuessOptions guesses = new GuessOptions();

    private @Nullable String publicKey;

    boolean isGiven() {
        return isGiven;
    }

    /** Refuses options that need {@code --extend}, and reads the key. */
    void check() {
        if (!isGiven && (guesses.isGiven() || sealWith != null)) {
            throw new UsageFault("--map-at, --key, --secret, --no-secret and --seal-with need --extend");
        }
        publicKey = sealWith == null ? null : SealWithFile.read(sealWith).publicKey();
    }

    /**
     * Returns the schema that an input needs; null if the stored one fits.
     *
     * @param migration prints the commands that store a schema with wider types
     */
    @Nullable
    Schema schemaFor(
            ImportInput input,
            TableOptions tables,
            String path,
            TreeHead head,
            Terminal terminal,
            Consumer<ExtendedSchema> migration) {
        ExtendedSchema extended;
        try (StepProgress progress = new StepProgress(terminal)) {
            progress.begin("inferring the schema");
            extended = input.schema(new SchemaExtender(head, guesses, tables, terminal), path);
        }
        extended.printNotes(terminal);
        if (extended.needsMigration()) {
            migration.accept(extended);
            String conditions = String.join(", and ", extended.importConditions());
            throw new CommandFault(
                    "a stored field must change first, and nothing was committed; run the commands above, and repeat the import"
                            + (conditions.isEmpty() ? "" : " " + conditions));
        }
        if (!extended.isChanged()) {
            return null;
        }
        return withKey(extended.schema(), head.schema());
    }

    private Schema withKey(Schema newer, Schema stored) {
        String present = stored.sealingKey();
        if (present != null && publicKey != null && !present.equals(publicKey)) {
            throw new CommandFault(
                    "the tree has another key already; leave out --seal-with, or change the key with revtree rekey");
        }
        if (present != null || newer.secretFields().isEmpty()) {
            return newer;
        }
        if (publicKey == null) {
            throw new CommandFault(
                    "the input has secrets, and the tree has no key; make one with revtree keygen FILE, and give --seal-with FILE, or leave them plain with --no-secret");
        }
        return newer.toBuilder().defaultSealingKey(publicKey).build();
    }
}
