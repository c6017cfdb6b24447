package io.revtree.internal.workflow.reconciler.plan;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A roll-out that release 0.4 has left open. It begins anew with a first wave, but keeps its number and its halts.
 *
 * @param lastCommit the sequence of the newest commit that belongs to it
 * @param failed null unless failures have halted it
 * @param stopReason null unless an admin has stopped it
 */
public record AdoptedRollout(
        long number,
        RolloutRecord.Start start,
        long lastCommit,
        List<String> targets,
        @Nullable Failed failed,
        @Nullable String stopReason) {

    /** A halt, with the targets that have caused it. The state has their failures already. */
    public record Failed(List<String> targets, Halt.Cause cause, String reason, String error) {}

    /**
     * Adds roll-outs to a state that has the pending changes of their targets, and no roll-out yet.
     *
     * @param lastNumber the number of the last roll-out that release 0.4 has begun
     */
    public static void addAll(List<AdoptedRollout> rollouts, long lastNumber, RolloutState state, WaveRules rules) {
        state.numberRolloutsAfter(0);
        rollouts.forEach(rollout -> rollout.addTo(state, rules));
        state.numberRolloutsAfter(Math.max(state.counters().lastRollout(), lastNumber));
    }

    private void addTo(RolloutState state, WaveRules rules) {
        RolloutGrouping grouping = new RolloutGrouping(state, start);
        Halts halts = new Halts(state, rules, grouping, lastCommit);
        state.numberRolloutsAfter(Math.max(state.counters().lastRollout(), number - 1));
        grouping.begin(changes(state).filter(change -> change.commit() <= lastCommit));
        if (failed != null) {
            List<RolloutTarget> halting = grouping.tallyFailures(failed.targets).stream()
                    .filter(target -> !target.failedWith().isEmpty())
                    .toList();
            if (!halting.isEmpty()) {
                halts.begin(halting, failed.cause, failed.reason, failed.error);
            }
        }
        if (stopReason != null) {
            changes(state)
                    .map(Change::rollout)
                    .filter(rollout -> rollout > 0)
                    .distinct()
                    .toList()
                    .forEach(rollout -> halts.stop(rollout, stopReason));
        }
    }

    private Stream<Change> changes(RolloutState state) {
        return targets.stream()
                .flatMap(path -> Stream.ofNullable(state.target(path)))
                .flatMap(target -> target.changes().stream());
    }
}
