package io.revtree.cli.admin;

import io.revtree.Maintenance;
import io.revtree.Maintenance.CollectOptions;
import io.revtree.Maintenance.CollectProgress;
import io.revtree.Maintenance.Collected;
import io.revtree.cli.command.OpenTree;
import io.revtree.cli.command.StoreCommand;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.service.text.Text;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code gc} command, which deletes unreachable objects. */
@Command(
        name = "gc",
        description = {
            "Delete unreachable objects, and print their number.",
            "Everything that a branch, a tag or a pin leads to is kept, and so are pruned and deleted commits until"
                    + " their grace period ends. Other programs can write meanwhile. It is safe to interrupt the"
                    + " command; the next run deletes the rest."
        },
        footer = {"", "Examples:", "  revtree gc --dry-run", "  revtree gc --rate 5000"})
public final class GcCommand extends StoreCommand {

    @Option(names = "--dry-run", description = "Count the unreachable objects without deleting them.")
    private boolean dryRun;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Process at most N objects per second, to leave the store time for other programs.")
    private @Nullable Long rate;

    @Override
    protected void run(Output out) {
        if (rate != null && rate < 1) {
            throw usage("--rate must be at least 1, not " + rate);
        }
        try (OpenTree tree = open(dryRun)) {
            Collected collected = Maintenance.collectGarbage(
                    tree.root(),
                    CollectOptions.standard()
                            .withDryRun(dryRun)
                            .withObjectsPerSecondMax(rate == null ? 0 : rate)
                            .withProgress(new ProgressPrinter<>(terminal(), GcCommand::text)));
            String dead = Text.count(collected.dead(), "object", "objects");
            if (!dryRun) {
                landed("the objects were deleted");
            }
            out.line((dryRun
                            ? "would delete " + dead + " of " + Text.count(collected.deadBytes(), "byte", "bytes")
                            : "deleted " + dead)
                    + (dryRun ? ", and keep " : ", kept ")
                    + collected.live());
        }
    }

    private static String text(CollectProgress progress) {
        return progress.scanned() == 0
                ? progress.marked() + " reachable objects found"
                : progress.scanned() + " objects checked, " + progress.dead() + " unreachable";
    }
}
