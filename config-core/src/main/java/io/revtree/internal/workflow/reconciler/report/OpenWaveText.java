package io.revtree.internal.workflow.reconciler.report;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.WaveClock;
import io.revtree.status.Rollout;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The words for the open wave. One wave is open at a time, so the targets of all other roll-outs wait for it too. Not thread-safe.
 *
 * @param timeline null if no commit is to be named
 */
record OpenWaveText(
        LedgerRecords records, WaveClock clock, @Nullable Timeline timeline) {

    /** Returns a text such as {@code wave 1 of roll-out 7, which soaks until …}, given the open roll-outs. */
    String of(List<Rollout> open) {
        // A failing member holds the wave longest.
        RolloutTarget slowest = records.rollouts().needingWave().stream()
                .filter(RolloutTarget::isInWave)
                .min(Comparator.comparing(
                                (RolloutTarget member) -> member.stage().isApplied())
                        .thenComparing(member -> !isFailing(member))
                        .thenComparing(RolloutTarget::path))
                .orElseThrow();
        List<Long> numbers = slowest.tried().stream().map(Change::rollout).toList();
        return open.stream()
                        .filter(rollout -> numbers.contains(rollout.number()))
                        .findFirst()
                        .map(rollout -> "wave " + position(rollout) + " of roll-out " + rollout.number())
                        .orElse("the open wave")
                + ", which " + awaited(slowest);
    }

    private static int position(Rollout rollout) {
        return rollout.steps().stream()
                .filter(Rollout.Step::isPresent)
                .mapToInt(Rollout.Step::wave)
                .sum();
    }

    private boolean isFailing(RolloutTarget member) {
        return records.state(member.path()).hasError();
    }

    private String awaited(RolloutTarget slowest) {
        if (records.pause().isPaused() && !slowest.stage().isApplied()) {
            return "waits for the end of the pause";
        } else if (!slowest.stage().isApplied()) {
            return "waits for " + slowest.path() + until(clock.timeout())
                    + (isFailing(slowest) ? failure(slowest) : "");
        } else if (!clock.hasSoaked()) {
            return "soaks" + until(clock.soakEnd());
        }
        return records.hasAgents()
                ? "waits for its agents to ask again" + until(clock.timeout())
                : "waits for its check";
    }

    /** Returns the words for a failing member. It names the commit, since the halt that explains more only comes with the time-out. */
    private String failure(RolloutTarget member) {
        long newest = member.tried().stream().mapToLong(Change::commit).max().orElse(0);
        CommitState state = timeline == null || newest <= 0 ? null : timeline.at(newest);
        return "; that target is failing"
                + (state == null
                        ? ""
                        : " with commit " + CommitObject.shortId(state.commit().id()))
                + ", and a correction ends the wave at once";
    }

    private static String until(@Nullable Instant end) {
        return end == null ? "" : " until " + time(end);
    }

    static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
