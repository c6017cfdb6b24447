package io.revtree.cli.write;

import io.revtree.cli.command.KeepViolationsOption;
import io.revtree.service.request.Write;
import org.eclipse.jetty.server.Request;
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
}
