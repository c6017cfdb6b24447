package io.revtree.reconciler.differential;

import io.revtree.internal.util.thread.SimulationThread;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.SplittableRandom;

/**
 * The only thread of a history, which gives the library its time and its random numbers. Background threads never run; the script does the
 * work of the deadline keeper and the collector itself.
 */
final class SeededThread extends SimulationThread {

    /** A Monday. */
    private static final Instant START = Instant.parse("2030-01-07T00:00:00Z");

    private long nanos;

    /** The waits of the library, which the stored times do not show. */
    private long restedNanos;

    private SplittableRandom ids = new SplittableRandom(0);

    SeededThread(Runnable work) {
        super(work, "history");
    }

    static SeededThread current() {
        return (SeededThread) Thread.currentThread();
    }

    /** Begins a new series of random numbers, so that one more draw in a step does not change the ids of all later commits. */
    void reseed(long seed) {
        ids = new SplittableRandom(seed);
    }

    void pass(Duration time) {
        nanos += time.toNanos();
    }

    Instant instant() {
        return START.plusNanos(nanos);
    }

    Clock clock() {
        InstantSource source = this::instant;
        return source.withZone(ZoneOffset.UTC);
    }

    @Override
    protected long now() {
        return nanos + restedNanos;
    }

    @Override
    protected void rest(long time) {
        restedNanos += Math.max(0, time);
    }

    @Override
    protected void wake() {}

    @Override
    protected void await(Thread other, long time) {}

    @Override
    protected long draw() {
        return ids.nextLong();
    }

    @Override
    protected Thread newThread(Runnable work, String name) {
        return new Thread(name) {
            @Override
            public synchronized void start() {}
        };
    }
}
