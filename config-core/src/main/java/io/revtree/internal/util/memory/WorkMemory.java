package io.revtree.internal.util.memory;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The heap that the work of one thread may use. A server gives one to each request, and code whose memory grows with a tree or a
 * change announces that growth, so that the request fails and not the process. A thread without one has no limit.
 *
 * <p>Work pays for its largest structure, not for the sum of all. Retries and streams therefore cost nothing more, and nothing has to
 * be given back; the estimates are generous instead.
 */
public abstract class WorkMemory {

    /** The size up to which a structure needs no reservation. */
    public static final int FREE_BYTES = 1 << 20;

    private static final ThreadLocal<@Nullable WorkMemory> CURRENT = new ThreadLocal<>();

    protected WorkMemory() {}

    /** Raises the reservation to a size, or throws. It does not wait, as its thread may hold up a branch. */
    protected abstract void reserve(long bytes);

    /** Returns whether this memory also bounds the events of the listeners that are registered within it. */
    public boolean isForListeners() {
        return false;
    }

    /** Returns the memory of this thread; null if it has no limit. */
    public static @Nullable WorkMemory current() {
        return CURRENT.get();
    }

    /** Returns the result of work within a memory, or without a limit for null. */
    public static <T extends @Nullable Object> T call(@Nullable WorkMemory memory, Supplier<T> work) {
        WorkMemory outer = CURRENT.get();
        CURRENT.set(memory);
        try {
            return work.get();
        } finally {
            CURRENT.set(outer);
        }
    }

    /** Runs work as {@link #call} does. */
    public static void run(@Nullable WorkMemory memory, Runnable work) {
        boolean _ = call(memory, () -> {
            work.run();
            return true;
        });
    }

    /** Announces a structure of a size. Throws if this thread may not hold it. */
    public static void need(long bytes) {
        WorkMemory memory = bytes > FREE_BYTES ? CURRENT.get() : null;
        if (memory != null) {
            memory.reserve(bytes);
        }
    }

    /** Estimates the heap of a parsed message. Small values grow most, and a large message mostly has long texts. */
    public static long ofMessage(int encodedBytes) {
        return 300 + 2L * encodedBytes + 12L * Math.min(encodedBytes, 1 << 16);
    }

    /** The size of one growing structure. Not thread-safe. */
    public static final class Tally {

        private long sum;

        public Tally() {}

        /** Announces a further part. Throws if this thread may not hold the whole. */
        public void add(long bytes) {
            sum += bytes;
            need(sum);
        }
    }
}
