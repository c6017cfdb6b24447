package io.revtree.reconciler;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The calls that one round is to begin.
 *
 * @param fresh targets whose last call did not fail
 * @param retries the others
 * @param observations the number of targets to observe
 */
record Selection(List<String> fresh, List<String> retries, int observations) {

    static final Selection NONE = new Selection(List.of(), List.of(), 0);

    private static final int KINDS = 3;

    /**
     * Fills the free slots. The three kinds take turns at choosing first, so that none starves the others.
     *
     * @param turn a number that grows with each round that begins a call
     */
    static Selection of(
            DueQueue.@Nullable Lane lane,
            OpenCalls.Slots slots,
            boolean observes,
            Predicate<String> isBusy,
            long turn) {
        if (lane == null) {
            return NONE;
        }
        List<String> fresh = List.of();
        List<String> retries = List.of();
        int observations = 0;
        for (int i = 0; i < KINDS; i++) {
            int slowTaken = retries.size() + observations;
            int free = Math.max(0, slots.free() - fresh.size() - slowTaken);
            int slow = Math.max(0, Math.min(free, slots.slow() - slowTaken));
            switch (Math.floorMod(turn + i, KINDS)) {
                case 0 -> fresh = lane.fresh(free, isBusy);
                case 1 -> retries = lane.retries(slow, isBusy);
                default -> observations = observes ? slow : 0;
            }
        }
        return new Selection(fresh, retries, observations);
    }

    /** Returns the slots that these calls leave, but no more than a limit. */
    OpenCalls.Slots leaves(OpenCalls.Slots slots, int limit) {
        int slow = retries.size() + observations;
        return new OpenCalls.Slots(Math.min(limit, slots.free() - fresh.size() - slow), slots.slow() - slow);
    }

    boolean isEmpty() {
        return fresh.isEmpty() && retries.isEmpty() && observations == 0;
    }
}
