package io.revtree.cli.confirm;

import io.revtree.cli.command.StoreAddress;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.DeadlineLines;
import io.revtree.cli.format.JsonLine;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Style;
import io.revtree.cli.terminal.Table;
import io.revtree.service.json.TreeJson;
import io.revtree.service.text.Text;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import io.revtree.store.StoreException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code unconfirmed} command, which lists the waiting commits, or waits for the outcome of one. */
@Command(
        name = "unconfirmed",
        description = {
            "List the commits that wait for a confirmation, the earliest deadline first.",
            "Each line has the id, the time that is left, the branch, the author and the message. Afterwards, commits"
                    + " that are overdue are rolled back."
        },
        footer = {"", "Examples:", "  revtree unconfirmed", "  revtree unconfirmed --wait 3f9a0c"})
public final class UnconfirmedCommand extends DeadlineCommand {

    private static final int POLL_MILLIS = 500;

    /** The time by which a wait outlasts its deadline if the tree cannot be reached. The commit may have cut the line until it is rolled back. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Parameters(
            arity = "0..1",
            paramLabel = "COMMIT",
            description = "The id of one commit, which may also be confirmed or rolled back already.")
    private @Nullable String commit;

    @Option(
            names = "--wait",
            description =
                    "Wait until COMMIT is decided, as in --wait 3f9a0c. The exit code is 0 if it is confirmed, and 1 if it"
                            + " is rolled back.")
    private boolean waits;

    @Option(names = "--json", description = "Print a JSON object for each commit.")
    private boolean isJson;

    @Override
    protected void run(Output out) {
        if (waits && commit == null) {
            throw usage("--wait needs the id of a commit");
        }
        // The tree is only read, since a RocksDB store is locked by the command that waits on it.
        try (TreeConnection tree = openToRead()) {
            try {
                Confirmations confirmations = tree.service().confirmations();
                if (waits) {
                    DeadlineStatus decided = await(tree, named(confirmations, commit));
                    if (isJson) {
                        printJson(decided, out);
                        out.flush();
                    }
                    notes(tree).conclude(decided);
                } else {
                    list(confirmations, out);
                }
            } finally {
                settleUnlessLocked();
            }
        }
    }

    private void list(Confirmations confirmations, Output out) {
        List<DeadlineStatus> selected = commit == null
                ? confirmations.unconfirmed().stream().filter(this::isSelected).toList()
                : List.of(named(confirmations, commit));
        if (selected.isEmpty()) {
            note("no commit waits for a confirmation");
        }
        if (isJson) {
            selected.forEach(status -> printJson(status, out));
        } else {
            try (Table table = new Table(out, "COMMIT", "STATE", "BRANCH", "AUTHOR", "MESSAGE")) {
                selected.forEach(status -> print(status, out.style(), table));
            }
        }
        out.flush();
    }

    private static void printJson(DeadlineStatus status, Output out) {
        out.line(JsonLine.whole(line -> TreeJson.PLAIN.value(line, status)));
    }

    private static void print(DeadlineStatus status, Style style, Table table) {
        table.line(DeadlineLines.line(status, style));
        if (status.reason() != null) {
            table.line("  " + Text.plain(status.reason()));
        } else if (status.reconciler() != null) {
            table.line("  confirmed once " + Text.plain(status.reconciler()) + " has applied it");
        }
        if (status.problem() != null) {
            table.line("  the last attempt failed: " + Text.plain(status.problem()));
        }
    }

    /** Returns the state of a commit once it has ended, or its decision cannot be carried out. */
    private DeadlineStatus await(TreeConnection tree, DeadlineStatus first) {
        DeadlineStatus status = first;
        long answered = System.nanoTime();
        boolean isCutOff = false;
        while (!status.hasEnded() && (status.state() == DeadlineStatus.State.WAITING || status.problem() == null)) {
            if (status.isOverdue() || status.state() == DeadlineStatus.State.CONFIRMING) {
                settleUnlessLocked();
            }
            pause();
            try {
                status = tree.service().confirmations().status(first.commit().toString());
                answered = System.nanoTime();
                isCutOff = false;
            } catch (StoreException e) {
                if (System.nanoTime() - answered > status.left().plus(PATIENCE).toNanos()) {
                    throw e;
                }
                if (!isCutOff) {
                    notes(tree).tell(Notes.reason(e) + "; the wait goes on");
                }
                isCutOff = true;
            }
        }
        return status;
    }

    private static void pause() {
        try {
            Thread.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFault("the wait was interrupted", e);
        }
    }

    private void settleUnlessLocked() {
        if (address() instanceof StoreAddress) {
            try (TreeConnection tree = openToWrite()) {
                settle(tree);
            } catch (StoreException e) {
                // Another process has the store, or this one may only read it. The list shows what is overdue.
            }
        }
    }
}
