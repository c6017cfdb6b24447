package io.revtree.benchmarks.comparison;

import java.io.IOException;

/** One side of a compared operation. It works only during its turns, so that both sides meet the same machine. */
@FunctionalInterface
interface Workload {

    /** Repeats the operation for a short time, checks the results, and returns the operations per second. */
    double turn() throws IOException, InterruptedException;

    /** Fails unless a result is the expected one, since work that was not done would look fast. */
    static void expect(String what, long expected, long actual) {
        if (actual != expected) {
            throw new IllegalStateException(what + ": expected " + expected + ", but found " + actual);
        }
    }
}
