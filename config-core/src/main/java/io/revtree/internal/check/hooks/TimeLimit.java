package io.revtree.internal.check.hooks;

import io.revtree.internal.util.thread.SystemCalls;
import java.time.Duration;

/**
 * Limits the time in which a before hook or a check can hold up other commits. It runs in the thread that commits; if it
 * takes longer, the other commits overtake this one, which then fails.
 */
@FunctionalInterface
public interface TimeLimit {

    /**
     * Runs the code in this thread. If the thread is the one that builds the next draft and the code takes longer
     * than the limit, other threads go on, and this commit can no longer land.
     *
     * @return whether the code ended within the limit
     */
    boolean limited(Duration limit, Runnable code);

    /** Runs code for which no other commit waits, and returns whether it ended within the limit. */
    static boolean alone(Duration limit, Runnable code) {
        long began = SystemCalls.nanoTime();
        code.run();
        return SystemCalls.nanoTime() - began < limit.toNanos();
    }
}
