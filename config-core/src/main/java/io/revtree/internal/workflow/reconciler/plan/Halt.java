package io.revtree.internal.workflow.reconciler.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A hold on the carriers of some changes and places. It outlasts its targets, so that the rescue of a canary frees no bad value. Immutable.
 *
 * @param wave the number of the last wave when it began
 * @param reason the words for operators, without values
 * @param error the output of the check; empty for another cause
 * @param changes by their ids
 * @param targets those that have failed; after a stop, those that have the changes
 */
public record Halt(
        long number,
        long wave,
        Failure.Cause cause,
        String reason,
        String error,
        Map<Long, Change> changes,
        Set<String> places,
        Set<String> targets) {

    /** Returns whether an admin has caused the halt. */
    public boolean isStop() {
        return cause == Failure.Cause.INTERRUPTED;
    }

    public boolean holds(RolloutTarget carrier) {
        boolean hasChange = false;
        for (Change change : carrier.changes()) {
            hasChange |= changes.containsKey(change.id());
        }
        if (cause == Failure.Cause.LOST) {
            return !targets.contains(carrier.path()) && (hasChange || sharesOrigin(carrier));
        }
        if (targets.contains(carrier.path())) {
            boolean isCorrected = !hasChange || (!isStop() && carrier.weighs(Failure.Weight.CORRECTED));
            return !isCorrected;
        }
        return hasChange || Change.own(carrier.changes()).stream().anyMatch(change -> places.contains(change.place()));
    }

    private boolean sharesOrigin(RolloutTarget carrier) {
        return Change.own(carrier.changes()).stream()
                .filter(change -> places.contains(change.place()))
                .anyMatch(change -> changes.values().stream()
                        .anyMatch(lost ->
                                lost.author() == change.author() && lost.place().equals(change.place())));
    }

    /** Returns the numbers of the roll-outs that are halted by it, in ascending order. */
    public List<Long> batches() {
        return changes.values().stream().map(Change::batch).distinct().sorted().toList();
    }
}
