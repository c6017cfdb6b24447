package io.revtree.internal.util.thread;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Thread for tests whose parks return at once and are recorded. Its clock moves only by the parked time, and the test
 * provides its random numbers.
 */
public final class RecordingThread extends SimulationThread {

    private final LongSupplier draws;
    private final List<Long> pauses = new ArrayList<>();
    private @Nullable Throwable fault;
    private long now;

    private RecordingThread(Runnable work, LongSupplier draws) {
        super(work, "recording");
        this.draws = draws;
    }

    /**
     * Runs something in such a thread, and returns the nanoseconds of each park. If it throws, this throws an
     * {@link AssertionError}.
     */
    public static List<Long> pauses(LongSupplier draws, Runnable work) throws InterruptedException {
        RecordingThread thread = new RecordingThread(work, draws);
        thread.setUncaughtExceptionHandler((which, fault) -> thread.fault = fault);
        thread.start();
        thread.join();
        if (thread.fault != null) {
            throw new AssertionError("in the recording thread: " + thread.fault, thread.fault);
        }
        return thread.pauses;
    }

    @Override
    protected long now() {
        return now;
    }

    @Override
    protected void rest(long nanos) {
        pauses.add(nanos);
        now += nanos;
    }

    @Override
    protected void wake() {}

    @Override
    protected void await(Thread other, long nanos) {
        throw new IllegalStateException("nobody else is here");
    }

    @Override
    protected long draw() {
        return draws.getAsLong();
    }

    @Override
    protected Thread newThread(Runnable work, String name) {
        return new RecordingThread(work, draws);
    }
}
