package io.revtree.internal.commit.graph;

import io.revtree.ContentionException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.util.thread.Retries;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Retries a read that failed because a concurrent prune and garbage collection deleted its objects. An object that a
 * reader misses is either damage, or it belonged to a state that refs named a moment ago. In the second case the refs
 * have changed, and reading again from their present state succeeds.
 */
public final class PruneRetry {

    private static final int TRIES_MAX = 20;

    private PruneRetry() {}

    /**
     * Reads from a state, and again from the current one as long as an object is missing and the state has changed.
     *
     * @param what the state in words, for the message when it never settles
     * @param known the state to begin with
     * @param current returns the state as it is now; compared by {@link Objects#deepEquals}
     * @param reading the read
     * @throws CorruptObjectException if an object is missing although the state has not changed
     * @throws ContentionException if the state changed during every try
     */
    public static <S extends @Nullable Object, R extends @Nullable Object> R read(
            String what, S known, Supplier<S> current, Function<S, R> reading) {
        S state = known;
        Retries tries = new Retries(TRIES_MAX);
        while (tries.next()) {
            try {
                return reading.apply(state);
            } catch (CorruptObjectException e) {
                S now = current.get();
                if (Objects.deepEquals(state, now)) {
                    throw e;
                }
                state = now;
            }
        }
        throw new ContentionException(
                what + " changed " + TRIES_MAX + " times in a row while it was read; try again at a quieter time");
    }
}
