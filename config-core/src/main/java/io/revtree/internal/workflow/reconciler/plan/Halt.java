package io.revtree.internal.workflow.reconciler.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A hold on some changes, and on all other changes in their places. Immutable.
 *
 * <p>It ends when one of its values is no longer pending anywhere, when a target that had timed out returns, or at an operator's request. It
 * does not end if a commit mends only the failed canary, since the other targets would then get the bad value. The halt of a new target has
 * only its addition, so it holds only additions, and outlasts changes of that target's values.
 *
 * @param wave the number of the last wave when it began
 * @param reason the words for operators, without values
 * @param error the output of the check; empty for another cause
 * @param changes the halted changes by their ids
 * @param targets those that have failed; after a stop, those that have received the changes
 */
public record Halt(
        long number,
        long wave,
        Cause cause,
        String reason,
        String error,
        Map<Long, Change> changes,
        Set<String> places,
        Set<String> targets) {

    /** The reason for a halt. */
    public enum Cause {
        /** An admin has stopped the roll-out. */
        STOPPED,
        REFUSED,
        TIMED_OUT,
        CHECK_FAILED,
        /** See {@link RecoveryHolds}. Such a halt holds its places only for the authors of its changes. */
        UNRECOVERED
    }

    public boolean isStop() {
        return cause == Cause.STOPPED;
    }

    public boolean holds(RolloutTarget target) {
        boolean hasChange = false;
        for (Change change : target.changes()) {
            hasChange |= changes.containsKey(change.id());
        }
        if (cause == Cause.UNRECOVERED) {
            return !targets.contains(target.path()) && (hasChange || sharesAuthorAndPlace(target));
        }
        if (targets.contains(target.path())) {
            // Every change of an inherited value corrects a new target. If it has timed out, it is only retried, or
            // each such change would cost
            // all targets another time-out.
            boolean isOnlyRetried = target.isNew() && target.hasFailed(Failure.Cause.TIMED_OUT);
            boolean isCorrected =
                    !hasChange || (!isStop() && !isOnlyRetried && target.isHandledAs(Failure.Handling.CORRECTED));
            return !isCorrected;
        }
        return hasChange
                || Change.primary(target.changes()).stream().anyMatch(change -> places.contains(change.place()));
    }

    private boolean sharesAuthorAndPlace(RolloutTarget target) {
        return Change.primary(target.changes()).stream()
                .filter(change -> places.contains(change.place()))
                .anyMatch(change -> changes.values().stream()
                        .anyMatch(halted -> halted.author() == change.author()
                                && halted.place().equals(change.place())));
    }

    /** Returns the numbers of the roll-outs that it halts, in ascending order. */
    public List<Long> rollouts() {
        return changes.values().stream()
                .map(Change::rollout)
                .distinct()
                .sorted()
                .toList();
    }

    Halt withError(String other) {
        return new Halt(number, wave, cause, reason, other, changes, places, targets);
    }
}
