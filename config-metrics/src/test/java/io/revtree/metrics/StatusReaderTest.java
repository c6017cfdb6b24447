package io.revtree.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MockClock;
import io.revtree.status.ReconcilerStatus;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Scrapes while the store is slower than they wait. */
class StatusReaderTest {

    private final MockClock clock = new MockClock();
    private final Semaphore answers = new Semaphore(0);
    private final BlockingQueue<Thread> reads = new LinkedBlockingQueue<>();

    private final StatusReader<Map<String, ReconcilerStatus>> reader = new StatusReader<>(
            "reconcilers",
            () -> {
                reads.add(Thread.currentThread());
                answers.acquireUninterruptibly();
                return Map.of();
            },
            clock,
            Duration.ofMillis(1));

    @AfterEach
    void endTheReads() {
        answers.release(100);
    }

    private @Nullable Map<String, ReconcilerStatus> scrape() {
        clock.add(StatusReader.SCRAPE);
        return reader.current();
    }

    private void answer() throws InterruptedException {
        answers.release();
        reads.take().join();
    }

    @Test
    void scrapesOfAStoreThatHangsEndWithoutValuesAndShareOneRead() throws InterruptedException {
        for (int i = 0; i < 5; i++) {
            assertThat(scrape()).isNull();
        }
        answer();
        assertThat(reads).isEmpty();
    }

    @Test
    void aSlowReadServesTheNextScrapeAndNoOther() throws InterruptedException {
        assertThat(scrape()).isNull();
        answer();
        assertThat(scrape()).isNotNull();
        assertThat(scrape()).isNull();
    }

    @Test
    void aSlowReadIsNotShownLongAfterItBegan() throws InterruptedException {
        assertThat(scrape()).isNull();
        answer();
        clock.add(StatusReader.LATE_MAX);
        assertThat(scrape()).isNull();
    }
}
