package io.revtree.cli.confirm;

import io.revtree.CommitId;
import io.revtree.cli.command.Author;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.DeadlineLines;
import io.revtree.cli.terminal.Output;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A command that decides about one waiting commit, and prints the id of the commit that this makes, if any. */
abstract class DecidingCommand extends DeadlineCommand {

    @Parameters(
            arity = "0..1",
            paramLabel = "COMMIT",
            description = "The id of the commit, or its first digits; by default your only waiting commit.")
    private @Nullable String commit;

    @Mixin
    private final Author author = new Author();

    @Override
    protected final void run(Output out) {
        try (TreeConnection tree = openToWrite(author)) {
            try {
                Confirmations confirmations = tree.service().confirmations();
                DeadlineStatus status = decide(
                        confirmations,
                        namedBranch() == null
                                ? commit
                                : named(confirmations, commit).commit().toString());
                landed(DeadlineLines.sentence(status));
                notes(tree).tell(status);
                CommitId result = status.result();
                if (result != null) {
                    out.line(result.toString());
                }
            } finally {
                settle(tree);
            }
        }
    }

    /** Makes the request for a commit, or with null for the caller's only one, and returns its new state. */
    abstract DeadlineStatus decide(Confirmations confirmations, @Nullable String revision);
}
