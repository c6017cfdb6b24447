package io.revtree.internal.util.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class RetriesTest {

    private static final long FIRST_NANOS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long REST_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    @Test
    void retriesEndAfterTheGivenNumber() {
        Retries tries = new Retries(3);
        int made = 0;
        while (tries.next()) {
            made++;
        }
        assertThat(made).isEqualTo(3);
        assertThat(tries.made()).isEqualTo(3);
        assertThat(tries.next()).isFalse();
    }

    @Test
    void aPauseAfterAnEarlierWakeUpLastsItsWholeTime() {
        LockSupport.unpark(Thread.currentThread());
        long began = System.nanoTime();
        Retries.rest(REST_NANOS);
        assertThat(System.nanoTime() - began).isGreaterThanOrEqualTo(REST_NANOS);
    }

    @Test
    void anInterruptEndsThePauseAndStaysSet() {
        Thread.currentThread().interrupt();
        Retries.rest(TimeUnit.HOURS.toNanos(1));
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void pausesGrowUpToALimit() throws InterruptedException {
        List<Long> longest = new ArrayList<>();
        for (int made = 1; made <= 10; made++) {
            longest.add((FIRST_NANOS << Math.min(made, 8)) - 1);
        }
        assertThat(pauses(() -> -1)).as("longest random pauses").isEqualTo(longest);
        assertThat(Collections.max(longest)).isLessThan(TimeUnit.MILLISECONDS.toNanos(52));
        assertThat(pauses(() -> 0)).as("shortest random pauses").isEmpty();
    }

    @RepeatedTest(20)
    void pausesAreRandom(RepetitionInfo repetition) throws InterruptedException {
        long seed = Long.getLong("revtree.seed", 1) + repetition.getCurrentRepetition() - 1;
        List<Long> pauses = pauses(new Random(seed)::nextLong);
        assertThat(pauses).as("seed %d", seed).hasSize(10).doesNotHaveDuplicates();
        for (int made = 1; made <= pauses.size(); made++) {
            assertThat(pauses.get(made - 1)).as("seed %d", seed).isBetween(1L, FIRST_NANOS << Math.min(made, 8));
        }
    }

    /** Returns the pauses between eleven tries. */
    private static List<Long> pauses(LongSupplier draws) throws InterruptedException {
        return RecordingThread.pauses(draws, () -> {
            Retries tries = new Retries(11);
            while (tries.next()) {
                assertThat(tries.made()).isLessThanOrEqualTo(11);
            }
        });
    }
}
