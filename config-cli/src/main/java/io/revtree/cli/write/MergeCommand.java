package io.revtree.cli.write;

import io.revtree.cli.command.KeepViolationsOption;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.CommitLines;
import io.revtree.service.Outcome;
import io.revtree.service.TreeService;
import io.revtree.service.request.Write;
import io.revtree.service.text.Text;
import io.revtree.status.DeadlineStatus;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code merge} command, which merges another branch or commit into the branch. */
@Command(
        name = "merge",
        description = {
            "Merge another branch or commit.",
            "The command prints the id of the newest commit.",
            "If both sides changed the same field or node differently, this is a conflict: nothing is committed, and"
                    + " the exit code is 1. Each conflict is printed with the value in the common ancestor (base), in"
                    + " the branch (ours) and in REV (theirs). --take decides them."
        },
        footer = {
            "",
            "Examples:",
            "  revtree merge rollout --dry-run",
            "  revtree merge rollout --take theirs:/devices/olt-01",
            "  revtree merge main --branch rollout"
        })
public final class MergeCommand extends MergingCommand {
    private static final int WAITING_MAX = 10;

    @Parameters(index = "0", paramLabel = "REV", description = "The branch, tag or commit to merge.")
    private String rev = "";

    @Mixin
    private KeepViolationsOption keepViolations = new KeepViolationsOption();

    @Override
    boolean keepsViolations() {
        return keepViolations.isGiven();
    }

    @Override
    Request prepare() {
        return tree -> new Write.Merge(rev);
    }

    /** The rollback of a waiting commit changes only its own branch. */
    @Override
    protected List<String> warnings(Outcome outcome, TreeConnection tree) {
        TreeService service = tree.service();
        String before = tree.head().commit().id().toString();
        try {
            return service.confirmations().unconfirmed().stream()
                    .filter(waiting -> waiting.state() != DeadlineStatus.State.CONFIRMING
                            && !waiting.branch().equals(tree.branch()))
                    .limit(WAITING_MAX)
                    .filter(waiting ->
                            service.divergence(waiting.commit().toString(), rev).isMerged()
                                    && !service.divergence(waiting.commit().toString(), before)
                                            .isMerged())
                    .map(waiting -> Text.plain("this merge brings commit " + CommitLines.shortId(waiting.commit())
                            + ", which waits for a confirmation on " + waiting.branch() + "; after a rollback, "
                            + tree.branch() + " keeps its changes, but no merge brings them back to "
                            + waiting.branch()))
                    .toList();
        } catch (RuntimeException e) {
            return List.of(); // damaged records of deadlines stop no merge
        }
    }
}
