package io.revtree.histories;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Search for an order of overlapping operations in which each one, run alone, has the result that it had. An operation
 * comes after all operations that ended before it began. A history without such an order is not linearizable (Herlihy
 * and Wing 1990).
 *
 * <p>The search is that of Wing and Gong (1993): the next operation is any that began before the first open one ended.
 * As Lowe (2017) adds, the same set of operations is never tried twice for the same state.
 *
 * <p>Lincheck does not replace it: most of its thread switches fall into code that shares no data, so it misses bugs that this
 * finds.
 *
 * @param <S> the state, immutable, with a useful {@code equals}
 */
final class Linearization<S> {

    /**
     * Operation as its caller saw it.
     *
     * @param called time of the call
     * @param returned time of the return, or {@link #NEVER} if the result is unknown
     * @param what its name
     * @param effect its effect on a state
     */
    record Operation<S>(long called, long returned, String what, Effect<S> effect) {

        /** Return time of an operation of unknown result. It may have happened at any time since its call, or never. */
        static final long NEVER = Long.MAX_VALUE;

        @Override
        public String toString() {
            return "[%d, %s] %s".formatted(called, returned == NEVER ? "never" : returned, what);
        }
    }

    /** Returns the state after an operation, or null if the operation cannot have had its result there. */
    interface Effect<S> {
        @Nullable
        S on(S state);
    }

    private record Tried<S>(BitSet done, S state) {}

    private record Choice<S>(int operation, S before) {}

    private final List<Operation<S>> operations;
    private final BitSet done = new BitSet();
    private final Set<Tried<S>> tried = new HashSet<>();

    private Linearization(List<Operation<S>> operations) {
        // In the order of their calls, only the few operations that overlap need to be examined at each step.
        this.operations = operations.stream()
                .sorted(Comparator.comparingLong(Operation::called))
                .toList();
    }

    /** Returns whether such an order exists. */
    static <S> boolean exists(S initial, List<Operation<S>> operations) {
        return new Linearization<>(operations).search(initial);
    }

    private boolean search(S initial) {
        Deque<Choice<S>> made = new ArrayDeque<>();
        S state = initial;
        int next = 0;
        while (true) {
            long firstReturn = firstReturn();
            if (firstReturn == Operation.NEVER) {
                return true; // the operations that are left may never have happened
            }
            S after = null;
            int at = done.nextClearBit(next);
            for (; after == null && isCalledBy(at, firstReturn); at++) {
                if (!done.get(at)) {
                    after = tried(at, state);
                }
            }
            if (after != null) {
                made.push(new Choice<>(at - 1, state));
                done.set(at - 1);
                state = after;
                next = 0;
            } else if (made.isEmpty()) {
                return false;
            } else {
                Choice<S> last = made.pop();
                done.clear(last.operation);
                state = last.before;
                next = last.operation + 1;
            }
        }
    }

    private boolean isCalledBy(int operation, long time) {
        return operation < operations.size() && operations.get(operation).called <= time;
    }

    /** Returns the earliest return of the operations that are left. */
    private long firstReturn() {
        long first = Operation.NEVER;
        for (int i = done.nextClearBit(0); isCalledBy(i, first); i = done.nextClearBit(i + 1)) {
            first = Math.min(first, operations.get(i).returned);
        }
        return first;
    }

    /** Returns the state after an operation, if the operation fits and this combination was not tried before. */
    private @Nullable S tried(int operation, S state) {
        S after = operations.get(operation).effect.on(state);
        if (after == null) {
            return null;
        }
        BitSet with = (BitSet) done.clone();
        with.set(operation);
        return tried.add(new Tried<>(with, after)) ? after : null;
    }
}
