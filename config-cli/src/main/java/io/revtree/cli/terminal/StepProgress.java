package io.revtree.cli.terminal;

import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The progress of work that counts nothing, such as a parse or a commit: the present step, and the time that it has taken. It is printed
 * only if stderr is a terminal, by a thread of its own. Thread-safe.
 */
public final class StepProgress implements AutoCloseable {

    private static final long TICK_MILLIS = 100;

    private final ProgressPrinter<String> printer;
    private final @Nullable ScheduledExecutorService timer;
    private @Nullable String step;
    private long stepNanos;

    /** Creates the progress, which prints nothing before the first step. */
    public StepProgress(Terminal terminal) {
        printer = new ProgressPrinter<>(terminal, line -> line);
        timer = terminal.showsErrors() ? Executors.newSingleThreadScheduledExecutor() : null;
        if (timer != null) {
            Future<?> _ = timer.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Begins a step, which has a name such as {@code committing}. */
    public synchronized void begin(String next) {
        if (timer != null) {
            step = next;
            stepNanos = System.nanoTime();
            tick();
        }
    }

    private synchronized void tick() {
        if (step != null) {
            printer.accept(step + ", " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - stepNanos) + " s so far");
        }
    }

    /** Ends the work. No line follows. */
    @Override
    public synchronized void close() {
        step = null;
        if (timer != null) {
            timer.shutdown();
        }
    }
}
