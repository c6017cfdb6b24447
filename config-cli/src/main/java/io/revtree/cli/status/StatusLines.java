package io.revtree.cli.status;

import io.revtree.cli.command.TargetPages;
import io.revtree.cli.format.JsonLine;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Style;
import io.revtree.service.json.TreeJson;
import io.revtree.service.text.Text;
import io.revtree.status.Arrival;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.Rollouts;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Printer of a reconciler as a short block, or as JSON. Errors are the words of devices, so none of their control characters is printed.
 *
 * @param reconcilers gives the targets
 * @param out takes the lines
 * @param isPending whether all targets that are not applied are listed, instead of the first ones
 * @param isJson whether the lines are JSON
 * @param nextCommand spells a command for the same tree
 */
record StatusLines(
        Reconcilers reconcilers, Output out, boolean isPending, boolean isJson, UnaryOperator<String> nextCommand) {

    private static final int SHOWN_MAX = 5;
    private static final int ERROR_LINES_MAX = 4;

    /** The greatest number of due targets among which a block looks for failing ones. */
    private static final int SEARCHED_MAX = 20_000;

    /** Prints a reconciler, and the arrival of a commit that was waited for. */
    void print(ReconcilerStatus status, @Nullable Arrival arrival) {
        if (isJson) {
            printJson(status, arrival);
            return;
        }
        printHead(status);
        if (isPending) {
            pending(status).forEach(target -> printTarget(target, Integer.MAX_VALUE));
        } else {
            printFirst(status, arrival != null && arrival.waiting() > 0);
        }
        printAbsent(status, isPending || (arrival != null && arrival.waiting() > 0));
        out.flush();
    }

    /** Prints the absent targets that are not listed above. */
    private void printAbsent(ReconcilerStatus status, boolean hasListedDue) {
        TargetPages.all(reconcilers, status.name(), status.notFetched() == null ? TargetQuery.PENDING : TargetQuery.ALL)
                .limit(status.absent() == 0 ? 0 : isPending ? Long.MAX_VALUE : SEARCHED_MAX)
                .filter(target -> target.isAbsent()
                        && target.error() == null
                        && (!hasListedDue || target.state() == TargetStatus.State.APPLIED))
                .limit(isPending ? status.absent() : Math.min(status.absent(), SHOWN_MAX))
                .forEach(target -> printTarget(target, 0));
    }

    private void printJson(ReconcilerStatus status, @Nullable Arrival arrival) {
        if (isPending) {
            pending(status)
                    .forEach(target -> out.line(JsonLine.of(json -> {
                        json.name("reconciler").value(status.name());
                        TreeJson.PLAIN.members(json, target);
                    })));
            return;
        }
        out.line(JsonLine.of(json -> {
            TreeJson.PLAIN.members(json, status);
            if (arrival != null) {
                TreeJson.PLAIN.members(json.name("arrival").beginObject(), arrival);
                json.endObject();
            }
        }));
    }

    private void printHead(ReconcilerStatus status) {
        Style style = out.style();
        Rollouts rollouts = status.rollouts();
        long notFetched = Objects.requireNonNullElse(status.notFetched(), 0L);
        out.line(style.heading(status.name()) + ": " + status.applied() + " of " + status.targets() + " applied"
                + (status.due() == 0 ? "" : ", " + status.due() + " due")
                + (status.failing() == 0 ? "" : " (" + style.removed(status.failing() + " failing") + ")")
                + (rollouts == null || rollouts.held() == 0 ? "" : ", " + rollouts.held() + " of them held")
                + (notFetched == 0 ? "" : ", " + notFetched + " not fetched")
                + (status.drifted() == 0 ? "" : ", " + style.removed(status.drifted() + " drifted"))
                + (status.absent() == 0 ? "" : ", " + status.absent() + " absent")
                + (status.oldestDue() == null ? "" : "; the oldest became due " + style.moment(status.oldestDue())));
        if (!status.pattern().isEmpty()) { // damaged records have none
            out.line("  follows " + status.pattern() + " on " + status.branch()
                    + (status.notFetched() == null ? "" : ", for agents"));
        }
        if (status.targets() == 0 && status.problem() == null) {
            out.line("  NO TARGETS: no node that you can read matches this pattern");
        }
        if (status.options() != null) {
            out.line("  stored options: " + Text.plain(status.options()));
        }
        if (status.instance() != null) {
            out.line("  runs in " + Text.plain(status.instance()));
        } else {
            out.line("  " + style.conflict(status.notFetched() == null ? "NO INSTANCE IS RUNNING" : "NO SERVER RUNS IT")
                    + (status.lastSeen() == null ? "" : "; the last one was seen " + style.moment(status.lastSeen())));
        }
        if (status.paused() != null) {
            out.line("  " + style.conflict(withFirstWordInCapitals(Text.plain(status.paused()))));
        }
        if (status.problem() != null) {
            out.line("  " + style.conflict("PROBLEM") + ": " + Text.plain(status.problem()));
        }
        if (rollouts != null) {
            new RolloutLines(rollouts, out, nextCommand).printSummary();
        }
    }

    private static String withFirstWordInCapitals(String text) {
        int end = (text + " ").indexOf(' ');
        return text.substring(0, end).toUpperCase(Locale.ROOT) + text.substring(end);
    }

    /** Prints the first targets with errors, and after a wait that has run out also others that are not applied. */
    private void printFirst(ReconcilerStatus status, boolean isOverdue) {
        long withError = status.failing() + status.drifted();
        List<TargetStatus> first = new ArrayList<>();
        pending(status)
                .limit(SEARCHED_MAX)
                .filter(target -> target.error() != null)
                .limit(Math.min(withError, SHOWN_MAX))
                .forEach(first::add);
        long all = isOverdue ? status.targets() - status.applied() : withError;
        pending(status)
                .limit(SEARCHED_MAX)
                .filter(target -> target.error() == null)
                .limit(Math.min(all - withError, SHOWN_MAX))
                .forEach(first::add);
        first.forEach(target -> printTarget(target, isInHalt(status, target) ? 0 : ERROR_LINES_MAX));
        if (all > first.size()) {
            out.line("  and " + (all - first.size()) + " more; --pending lists all");
        }
    }

    /** Returns whether the lines of a halt have shown the error of a target. */
    private static boolean isInHalt(ReconcilerStatus status, TargetStatus target) {
        return Stream.ofNullable(status.rollouts())
                .flatMap(rollouts -> rollouts.halts().stream())
                .anyMatch(
                        halt -> halt.causes().contains(target.path()) && Objects.equals(halt.error(), target.error()));
    }

    private void printTarget(TargetStatus target, int errorLinesMax) {
        Style style = out.style();
        out.line("  " + style.place(target.path()) + ": "
                + target.state().name().toLowerCase(Locale.ROOT)
                + (target.isRemoved() ? ", removed from the tree" : "")
                + (target.held() == null ? "" : ", " + Text.plain(target.held()))
                + (Boolean.TRUE.equals(target.notFetched()) ? ", not fetched" : "")
                + (target.isAbsent() ? ", absent" : "")
                + (target.lastSeen() != null
                        ? ", last seen " + style.moment(target.lastSeen())
                        : target.isAbsent() && target.notFetched() != null ? ", never seen" : "")
                + (target.attempts() == 0 ? "" : ", " + Text.count(target.attempts(), "attempt", "attempts"))
                + (target.nextTry() == null ? "" : ", next try " + style.moment(target.nextTry())));
        List<String> lines = linesOf(target.error());
        lines.stream().limit(errorLinesMax).forEach(line -> out.line("    | " + line));
        if (lines.size() > errorLinesMax && errorLinesMax > 0) {
            out.line("    and " + Text.count(lines.size() - errorLinesMax, "more line", "more lines")
                    + "; --pending shows all");
        }
    }

    static List<String> linesOf(@Nullable String error) {
        if (error == null) {
            return List.of();
        }
        return error.lines()
                .map(line -> Text.plain(line).stripTrailing())
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** Returns the targets that are not applied. */
    private Stream<TargetStatus> pending(ReconcilerStatus status) {
        return TargetPages.all(reconcilers, status.name(), TargetQuery.PENDING);
    }
}
