package io.revtree.internal.commit.branch;

import io.revtree.internal.util.thread.SystemCalls;
import java.util.concurrent.TimeUnit;

/**
 * Decides how long a leader lingers before a publish, so that threads whose commits just landed can commit again and
 * join the batch. Otherwise the committing threads fall into two halves that take turns, and each half pays for a publish
 * of its own. A leader lingers for at most a quarter of the time that the last publish took. Guarded by the lock of its
 * {@link GroupCommit}.
 */
final class PublishPacing {

    /** A leader lingers for one part in so many of the time of the last publish. */
    private static final long LINGER_PART = 4;

    /** Longest time to wait for threads that just committed to commit again. */
    private static final long LINGER_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(50);

    /** After a shorter publish nobody lingers: falling asleep and waking up would take longer. */
    private static final long SHORT_NANOS = 50_000;

    private long startedNanos;

    /** Time at which a leader stops lingering; 0 when it does not linger. */
    private long lingerUntilNanos;

    /** The number of drafts at which a leader stops lingering. */
    private int lingerFor;

    /** The longest time that a leader may linger, by the last publish. */
    private long lingerNanosMax;

    /** Notes that a publish starts. */
    void publishStarted() {
        lingerUntilNanos = 0;
        startedNanos = SystemCalls.nanoTime();
    }

    /**
     * Notes that a publish has ended.
     *
     * @param published the number of its commits
     * @param ready the number of drafts for the next publish
     */
    void publishEnded(int published, int ready) {
        lingerNanosMax = Math.min((SystemCalls.nanoTime() - startedNanos) / LINGER_PART, LINGER_NANOS_MAX);
        expect(published + ready);
    }

    /** Lets the next leader linger until so many drafts are ready. */
    void expect(int drafts) {
        if (lingerNanosMax >= SHORT_NANOS) {
            lingerUntilNanos = SystemCalls.nanoTime() + lingerNanosMax;
            lingerFor = drafts;
        }
    }

    /** Returns whether a leader may have to linger. */
    boolean isLingering() {
        return lingerUntilNanos != 0;
    }

    /** Returns how much longer a leader lingers when so many drafts are ready; 0 or less for not at all. */
    long lingerNanos(int ready) {
        return lingerUntilNanos == 0 || ready >= lingerFor ? 0 : lingerUntilNanos - SystemCalls.nanoTime();
    }
}
