package io.revtree.upgrade;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/** A thread that commits one number after the other. It never repeats a commit, and ends at the first failure. */
final class CountingWriter {

    /** Without a pause, the writers would take the processors from the JVMs that start. */
    private static final long PAUSE_MILLIS = 500;

    private final CompletableFuture<Boolean> stop = new CompletableFuture<>();
    private final CompletableFuture<Void> end;
    private volatile int acknowledged;

    /** Starts with the number after {@code last}. */
    CountingWriter(int last, IntConsumer commit) {
        acknowledged = last;
        end = CompletableFuture.runAsync(
                () -> {
                    for (int value = last + 1; !isStoppedAfterPause(); value++) {
                        commit.accept(value);
                        acknowledged = value;
                    }
                },
                work -> new Thread(work, "writer").start());
    }

    private boolean isStoppedAfterPause() {
        return stop.copy()
                .completeOnTimeout(false, PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    /** Returns the last acknowledged number, or throws the failure of a commit. */
    int acknowledged() {
        end.getNow(null);
        return acknowledged;
    }

    /** Waits for the running commit, and throws the failure of any. */
    void stop() {
        stop.complete(true);
        end.join();
    }
}
