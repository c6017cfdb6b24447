package io.revtree.cli.terminal;

import io.revtree.Registration;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Signal that ends a long-running command: Ctrl-C, its last result, or an exception. The process waits a few seconds
 * for the command to close what it has open.
 */
public final class CommandEnd implements AutoCloseable {

    private final int secondsMax;
    private final CountDownLatch over = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread hook = new Thread(this::endWithProcess, "revtree-end");
    private volatile @Nullable RuntimeException fault;

    /**
     * Creates the end of a command that is running.
     *
     * @param secondsMax how long the process waits for the command to close what it has open
     */
    public CommandEnd(int secondsMax) {
        this.secondsMax = secondsMax;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Lets the command close its store before the process ends. */
    private void endWithProcess() {
        end();
        try {
            boolean _ = closed.await(secondsMax, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public void end() {
        over.countDown();
    }

    /** Runs an action unless the command has ended. An exception of the action ends the command. */
    public void unlessFails(Runnable print) {
        if (over.getCount() == 0) {
            return;
        }
        try {
            print.run();
        } catch (RuntimeException e) {
            fault = e;
            end();
        }
    }

    /** Waits some time for the end, and returns whether it has come. An interrupt is such an end, and is cleared. */
    public boolean isOverWithin(Duration time) {
        try {
            return over.await(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            end();
            return true;
        }
    }

    /** Waits for the end, closes what the command had open, and throws the exception that ended it, if any. */
    public void await(Registration open) {
        boolean isInterrupted = false;
        try {
            over.await();
        } catch (InterruptedException e) {
            isInterrupted = true; // set again below, since a server waits while it stops
        }
        open.close();
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        RuntimeException because = fault;
        if (because != null) {
            throw because;
        }
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            boolean _ = Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The process is ending, and the hook is running.
        }
    }
}
