package io.revtree.internal.commit.branch;

import io.revtree.ContentionException;
import io.revtree.internal.commit.refs.WriterQueueRef;
import io.revtree.internal.commit.refs.WriterQueueRef.Writer;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.UnknownOutcomeException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The place of this process in the queue of the writers of one branch, which is a ref in the store. The first writer has
 * the turn. For one thread.
 *
 * <p>Each writer states a time limit for its turn. A writer that sees one turn last longer, by its own monotonic clock,
 * replaces the whole queue by itself. The others join again if they are alive, so any number of dead writers costs one
 * limit.
 */
final class WriterQueue {

    /** Time in which all writers should have had a turn. */
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(720);

    private static final long SLICE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

    /** Two writers wait no longer with this slice than three with the usual one, and hand over half as often. */
    private static final long PAIR_SLICE_NANOS = 2 * SLICE_NANOS_MAX;

    /** The limit of a quick writer: its slice, and time for pauses of its process. */
    private static final long LIMIT_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(350);

    private static final long LIMIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(20);

    /** A turn has time for so many tries: the first may lose to a writer that does not know of the queue. */
    private static final int TRIES_IN_TURN = 3;

    /** Calls of the store that a turn makes in addition to its tries. */
    private static final int CALLS_IN_TURN = 8;

    private static final long POLL_NANOS_MIN = TimeUnit.MICROSECONDS.toNanos(250);
    private static final long POLL_NANOS_PER_POSITION = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long POLL_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(150);
    private static final int TRIES_MAX = 30;

    private final KvStore store;
    private final String ref;
    private final long patienceNanos;

    /** The value that was last read or written, and its meaning. */
    private byte @Nullable [] value;

    private WriterQueueRef queue = WriterQueueRef.EMPTY;
    private Writer self = new Writer(0, 0);
    private long callNanos;

    /** The turn that was last seen, and since when. */
    private long turn;

    private long turnSeenNanos;

    /** @param patienceNanos the longest wait for the end of one turn, whatever its limit is */
    WriterQueue(KvStore store, String ref, long patienceNanos) {
        this.store = store;
        this.ref = ref;
        this.patienceNanos = Math.min(patienceNanos, LIMIT_NANOS_MAX);
    }

    /**
     * Takes the last place.
     *
     * @param tryNanos how long this process takes to draft and publish a commit
     */
    void join(long tryNanos) {
        read();
        self = newWriter(tryNanos);
        change(now -> now.with(self));
    }

    /** Reads the queue, joins it again if this writer was removed, and ends a turn that is overdue. */
    void poll() {
        long before = SystemCalls.nanoTime();
        read();
        if (position() > 0 && before - turnSeenNanos >= Math.min(limitNanos(), patienceNanos)) {
            long overdue = turn;
            change(now -> (now.positionOf(overdue) == 0 ? WriterQueueRef.EMPTY : now).with(self));
        } else {
            change(now -> now.with(self));
        }
    }

    /**
     * Ends the turn, and takes the last place if others wait.
     *
     * @param written the objects that the turn added to the branch
     * @return false if nobody waits; the queue is deleted then
     */
    boolean pass(long tryNanos, List<BlobId> written) {
        long ended = self.id();
        self = newWriter(tryNanos);
        change(now -> {
            WriterQueueRef others = now.without(ended, written);
            return others.writers().isEmpty() ? others : others.with(self);
        });
        return position() >= 0;
    }

    /** Gives up the place, or the turn. */
    void leave(List<BlobId> written) {
        change(now -> now.without(self.id(), written));
    }

    /** Returns the number of writers before this one; -1 if it is not in the queue. */
    int position() {
        return queue.positionOf(self.id());
    }

    /** Returns the objects that the last turn added to the branch. */
    List<BlobId> written() {
        return queue.written();
    }

    /** Returns how long the last call of the store took. */
    long callNanos() {
        return callNanos;
    }

    /** Returns the time at which the present turn should end, once a commit has landed in it. */
    long sliceEndNanos() {
        int writers = queue.writers().size();
        return turnSeenNanos + (writers == 2 ? PAIR_SLICE_NANOS : Math.min(SLICE_NANOS_MAX, ROUND_NANOS / writers));
    }

    /** Returns the time at which the present turn ends in any case. */
    long limitEndNanos() {
        return turnSeenNanos + limitNanos();
    }

    private long limitNanos() {
        return TimeUnit.MILLISECONDS.toNanos(queue.writers().get(0).limitMillis());
    }

    /**
     * Returns how long to wait before the next {@link #poll}. The next writer reads most often around the end of the
     * slice, because the branch is idle from the end of a turn until that writer notices. The others read about once
     * or twice in a turn.
     */
    long pollNanos() {
        if (position() == 1) {
            long distance = Math.abs(sliceEndNanos() - SystemCalls.nanoTime());
            // The longer a turn has lasted, the less likely it is to end early.
            long lasted = Math.min(SystemCalls.nanoTime() - turnSeenNanos, PAIR_SLICE_NANOS);
            long longest = Math.max(POLL_NANOS_PER_POSITION, lasted / 8) + distance / 32;
            return Math.max(POLL_NANOS_MIN, Math.min(distance / 2, Math.min(longest, POLL_NANOS_MAX)));
        }
        int positions = Math.min(position() - 1, Math.max(3, queue.writers().size() / 5));
        return Math.min(positions * POLL_NANOS_PER_POSITION, POLL_NANOS_MAX);
    }

    private Writer newWriter(long tryNanos) {
        return new Writer(SystemCalls.random(), (int) TimeUnit.NANOSECONDS.toMillis(limitFor(tryNanos, callNanos)));
    }

    /** Returns the limit of a turn, given the time of one try to commit and that of one call of the store. */
    static long limitFor(long tryNanos, long callNanos) {
        return Math.min(LIMIT_NANOS_MIN + TRIES_IN_TURN * tryNanos + CALLS_IN_TURN * callNanos, LIMIT_NANOS_MAX);
    }

    /** Changes the queue, beginning with the value that was last seen. The change must do nothing the second time. */
    private void change(UnaryOperator<WriterQueueRef> change) {
        Retries tries = new Retries(TRIES_MAX);
        while (tries.next()) {
            if (tries.made() > 1) {
                read();
            }
            WriterQueueRef next = change.apply(queue);
            if (next.equals(queue) || write(next)) {
                return;
            }
        }
        throw new ContentionException("the ref " + ref + " was moved by others " + TRIES_MAX + " times in a row");
    }

    private boolean write(WriterQueueRef next) {
        byte[] encoded = next.value();
        try {
            if (store.compareAndSetRef(ref, value, encoded)) {
                saw(encoded, next);
                return true;
            }
        } catch (UnknownOutcomeException e) {
            // The next read shows whether it landed.
        }
        return false;
    }

    private void read() {
        long before = SystemCalls.nanoTime();
        byte[] read = store.readRef(ref);
        callNanos = SystemCalls.nanoTime() - before;
        WriterQueueRef parsed = WriterQueueRef.parse(read);
        if (parsed == null) {
            throw new IllegalStateException("the ref " + ref + " does not hold a queue of writers");
        }
        saw(read, parsed);
    }

    private void saw(byte @Nullable [] newValue, WriterQueueRef newQueue) {
        value = newValue;
        queue = newQueue;
        long first = queue.writers().isEmpty() ? 0 : queue.writers().get(0).id();
        if (first != turn) {
            turn = first;
            turnSeenNanos = SystemCalls.nanoTime();
        }
    }
}
