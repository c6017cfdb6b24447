package io.revtree.cli.status;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.Divergence;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.service.TreeService;
import io.revtree.service.request.RefKind;
import io.revtree.service.request.TimeText;
import io.revtree.service.text.Text;
import io.revtree.status.Arrival;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.Rollouts;
import io.revtree.store.StoreUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code status} command, which tells whether the tree has arrived at the targets of its reconcilers, or waits for that. */
@Command(
        name = "status",
        description = {
            "Print whether the tree is applied to the devices.",
            "Each reconciler is shown with its numbers, its running instance and its first failing targets. The exit code"
                    + " is 0 if all targets are applied, or with --wait if REV is applied, and otherwise 1."
        },
        footer = {
            "",
            "Examples:",
            "  revtree status",
            "  revtree status push --pending",
            "  revtree status --wait main --timeout 10m"
        })
public final class StatusCommand extends ReconcilerCommand {

    private static final String TIMEOUT = "5m";
    private static final Duration TIMEOUT_MAX = Duration.ofDays(365);
    private static final long OUTAGE_PAUSE_MILLIS = 500;

    @Parameters(arity = "0..1", paramLabel = "RECONCILER", description = "The name of one reconciler; by default all.")
    private @Nullable String name;

    @Option(names = "--pending", description = "List all targets that are not applied, with their whole errors.")
    private boolean isPending;

    @Option(
            names = "--wait",
            paramLabel = "REV",
            description = "Wait until every target has been applied from this commit or a later one, or needs no call"
                    + " for it. A check of the waves has to pass too. The wait also ends if the commit is rolled back or halted. Without a name,"
                    + " wait for all reconcilers whose branch has the commit.")
    private @Nullable String revision;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "The longest wait for all reconcilers together, such as 30s; by default " + TIMEOUT
                    + ", and longer while soaks bring progress.")
    private @Nullable String timeout;

    @Option(
            names = "--json",
            description = "Print a JSON object for each reconciler, or with --pending for each target.")
    private boolean isJson;

    // Kept when a wait begins again after an outage:
    private final Set<String> printed = new HashSet<>();
    private @Nullable Commit awaited;

    @Override
    protected boolean isPaged() {
        return isPending && revision == null;
    }

    @Override
    protected void run(Output out) {
        Duration longest = longestWait();
        try {
            reportDespiteOutages(out, System.nanoTime() + longest.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFault("the wait was interrupted", e);
        }
    }

    /** A wait begins again if the store or the server is away, until its time is over. */
    private void reportDespiteOutages(Output out, long endNanos) throws InterruptedException {
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                report(out, endNanos);
                return;
            } catch (StoreUnavailableException e) {
                if (revision == null || endNanos - System.nanoTime() <= 0) {
                    throw e;
                } else if (isFirst) {
                    note("trying again for up to " + timeoutText() + ": " + e.getMessage());
                }
                Thread.sleep(OUTAGE_PAUSE_MILLIS);
            }
        }
    }

    private void report(Output out, long endNanos) throws InterruptedException {
        try (TreeConnection tree = openToRead()) {
            if (revision != null && awaited == null) {
                awaited = tree.at(revision).commit();
            }
            Reconcilers reconcilers = tree.service().reconcilers();
            List<ReconcilerStatus> selected = name == null
                    ? reconcilers.list().stream().filter(this::isSelected).toList()
                    : List.of(named(reconcilers, name));
            StatusLines lines = new StatusLines(reconcilers, out, isPending, isJson, this::nextCommand);
            List<String> missing =
                    awaited == null ? show(selected, lines) : await(tree.service(), selected, awaited, endNanos, lines);
            if (!missing.isEmpty()) {
                out.flush();
                throw new CommandFault(String.join("; ", missing));
            }
        }
    }

    /** Prints the reconcilers, and returns a phrase for each one that has not arrived. */
    private List<String> show(List<ReconcilerStatus> selected, StatusLines lines) {
        if (selected.isEmpty()) {
            note("this " + (namedBranch() == null ? "tree" : "branch")
                    + " has no reconcilers, so nothing is sent to devices; revtree reconcile starts one");
        }
        selected.forEach(status -> lines.print(status, null));
        return selected.stream()
                .filter(status -> !status.hasArrived())
                .map(status -> status.name() + ": "
                        + (status.problem() != null
                                ? "the targets cannot be compared"
                                : status.applied() == status.targets()
                                        ? "the waves have not passed"
                                        : Text.count(status.targets() - status.applied(), "target is", "targets are")
                                                + " not applied"))
                .toList();
    }

    /** Waits for a commit, prints the reconcilers that have it, and returns a phrase for each one that it has not reached. */
    private List<String> await(
            TreeService service, List<ReconcilerStatus> selected, Commit commit, long endNanos, StatusLines lines)
            throws InterruptedException {
        Reconcilers reconcilers = service.reconcilers();
        String id = commit.id().toString();
        List<String> names = new ArrayList<>();
        for (ReconcilerStatus status : selected) {
            if (name == null && status.problem() != null && isElsewhere(service, status.branch(), id)) {
                continue;
            }
            Arrival arrival = reconcilers.arrivals(status.name(), List.of(id)).get(0);
            if (arrival.isOnBranch()) {
                names.add(status.name());
                if (arrival.waiting() > 0 && arrival.takenBackBy() == null) {
                    noteIfStopped(status);
                }
            }
        }
        String shortId = CommitLines.shortId(commit);
        if (names.isEmpty()) {
            throw new CommandFault(
                    name == null
                            ? "no reconciler follows a branch that has " + shortId + "; revtree status lists them"
                            : "'" + name + "' follows the branch "
                                    + selected.get(0).branch() + ", which does not have " + shortId);
        }
        List<String> missing = new ArrayList<>();
        for (String each : names) {
            Arrival arrival = awaitSoaks(
                    reconcilers, each, reconcilers.await(each, id, Duration.ofNanos(endNanos - System.nanoTime())));
            ReconcilerStatus status = reconcilers.status(each);
            if (!printed.contains(each)) {
                lines.print(status, arrival);
                printed.add(each);
            }
            if (!arrival.excused().isEmpty()) {
                note(each + ": absent targets are left out, such as "
                        + Text.plain(String.join(", ", arrival.excused())));
            }
            CommitId rollback = arrival.takenBackBy();
            if (rollback != null) {
                missing.add(each + ": " + shortId + " was rolled back by commit " + CommitLines.shortId(rollback) + "; "
                        + nextCommand("show " + CommitLines.shortId(rollback)) + " tells why");
            } else if (!arrival.isComplete() && arrival.halted() > 0) {
                missing.add(
                        each + ": " + shortId + " is halted at " + Text.count(arrival.halted(), "target", "targets"));
            } else if (!arrival.isComplete()) {
                missing.add(each + ": " + shortId
                        + (arrival.isOnBranch()
                                ? " was not applied to " + Text.count(arrival.waiting(), "target", "targets")
                                        + " within " + timeoutText()
                                        + (timeout == null && status.rollouts() != null ? " and the soaks" : "")
                                        + (arrival.targets() > status.targets()
                                                ? ", counting those that you cannot see"
                                                : "")
                                : " is not on its branch any more"));
            }
        }
        return missing;
    }

    /** Extends the default time-out by three soaks at a time, for as long as each extension brings progress. */
    private Arrival awaitSoaks(Reconcilers reconcilers, String reconciler, Arrival first) throws InterruptedException {
        Arrival arrival = first;
        for (long before = Long.MAX_VALUE; timeout == null && arrival.waiting() > 0 && arrival.waiting() < before; ) {
            Rollouts rollouts = reconcilers.status(reconciler).rollouts();
            if (rollouts == null
                    || rollouts.soakSeconds() == 0
                    || rollouts.open().isEmpty()) {
                break;
            }
            before = arrival.waiting();
            arrival = reconcilers.await(
                    reconciler, arrival.commit().toString(), longestWait().plusSeconds(3 * rollouts.soakSeconds()));
        }
        return arrival;
    }

    /** Returns whether a branch is known not to have a commit. A reconciler with a problem cannot tell, and its branch may be unknown. */
    private static boolean isElsewhere(TreeService service, String branch, String commit) {
        if (branch.isEmpty()) {
            return false;
        }
        if (service.ref(RefKind.BRANCH, branch) == null) {
            return true;
        }
        Divergence divergence = service.divergence(commit, branch);
        return divergence.isAheadExact() && divergence.ahead() > 0;
    }

    private String timeoutText() {
        return timeout == null ? TIMEOUT : timeout;
    }

    private Duration longestWait() {
        if (timeout != null && revision == null) {
            throw usage("--timeout limits a wait; add --wait REV");
        }
        String problem =
                "--timeout must be a number followed by s, m, h or d, such as 5m, from 0s to 365d, not " + timeout;
        try {
            Duration longest = TimeText.duration(timeoutText());
            if (longest.isNegative() || longest.compareTo(TIMEOUT_MAX) > 0) {
                throw usage(problem);
            }
            return longest;
        } catch (NumberFormatException e) {
            throw usage(problem);
        }
    }
}
