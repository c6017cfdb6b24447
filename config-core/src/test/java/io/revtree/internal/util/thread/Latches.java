package io.revtree.internal.util.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Waits for latches in threads and hooks of tests, which cannot throw checked exceptions. */
public final class Latches {

    private Latches() {}

    /** Waits for a latch, and fails after five minutes. */
    public static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(5, TimeUnit.MINUTES)).isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
