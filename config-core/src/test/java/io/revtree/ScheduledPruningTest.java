package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.Maintenance.Collected;
import io.revtree.store.KvStore;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduledPruningTest {

    private static final Retention LATEST = Retention.latestAndTagged().grace(Duration.ZERO);

    /** Counts down when garbage was deleted. */
    private record CollectionObserver(CountDownLatch deleted) implements ConfigObserver {

        @Override
        public void collected(Collected result) {
            if (result.dead() > 0) {
                deleted.countDown();
            }
        }
    }

    @Test
    void oldCommitsAndTheirObjectsAreDeletedWhileTheProgramRuns() throws InterruptedException {
        CountDownLatch deleted = new CountDownLatch(1);
        try (KvStore store = Sample.store();
                ConfigRoot root = ConfigRoot.builder(store)
                        .observer(new CollectionObserver(deleted))
                        .create(Sample.base())) {
            Sample.set(root, "1", "2.0");
            Sample.set(root, "1", "3.0");
            ScheduledPruning pruning = ScheduledPruning.start(root, () -> LATEST, Duration.ofMillis(5));
            deleted.await();
            pruning.close();
            assertThat(root.log().map(Commit::sequence)).containsExactly(2L);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachRunIsLoggedAndACollectionAloneKeepsTheHistory(boolean prunes) throws InterruptedException {
        CountDownLatch runs = new CountDownLatch(2);
        ConfigObserver observer = new ConfigObserver() {
            @Override
            public void collected(Collected result) {
                runs.countDown();
            }
        };
        try (KvStore store = Sample.store();
                ConfigRoot root = ConfigRoot.builder(store).observer(observer).create(Sample.base());
                CapturedLog log = new CapturedLog()) {
            Sample.set(root, "1", "2.0");
            Sample.set(root, "1", "3.0");
            Duration interval = Duration.ofMillis(5);

            ScheduledPruning pruning = prunes
                    ? ScheduledPruning.start(root, () -> LATEST, interval)
                    : ScheduledPruning.startCollecting(root, interval);
            runs.await();
            pruning.close();

            assertThat(root.log()).hasSize(prunes ? 1 : 3);
            assertThat(log.text())
                    .contains("collected garbage: deleted", prunes ? "dropped 2 commits up to" : "deleted 0 objects");
        }
    }

    @Test
    void aFailureDoesNotEndIt() throws InterruptedException {
        CountDownLatch asked = new CountDownLatch(3);
        try (KvStore store = Sample.store();
                ConfigRoot root = ConfigRoot.create(store, Sample.base());
                CapturedLog log = new CapturedLog()) {
            ScheduledPruning pruning = ScheduledPruning.start(
                    root,
                    () -> {
                        asked.countDown();
                        if (asked.getCount() == 2) {
                            throw new OutOfMemoryError("no room for now");
                        }
                        throw new IllegalStateException("no rule for now");
                    },
                    Duration.ofMillis(5));
            assertThat(asked.await(1, TimeUnit.MINUTES)).isTrue();
            pruning.close();
            assertThat(log.text()).contains("could not prune old commits", "no room for now", "no rule for now");
        }
    }

    @Test
    void anIntervalOfNothingIsRefused() {
        try (KvStore store = Sample.store();
                ConfigRoot root = ConfigRoot.create(store, Sample.base())) {
            assertThatThrownBy(() -> ScheduledPruning.start(root, () -> LATEST, Duration.ZERO))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("at least 1 ms");
            for (long seconds : new long[] {-1, Long.MIN_VALUE, Long.MAX_VALUE}) {
                assertThatThrownBy(() -> ScheduledPruning.start(root, () -> LATEST, Duration.ofSeconds(seconds)))
                        .isInstanceOf(IllegalArgumentException.class);
            }
        }
    }

    @Test
    void aRuleWithANegativeAgePrunesNothing() throws InterruptedException {
        CountDownLatch asked = new CountDownLatch(2);
        Retention future = Retention.since(Instant.now().minus(Duration.ofDays(-30)));
        try (KvStore store = Sample.store();
                ConfigRoot root = ConfigRoot.create(store, Sample.base());
                CapturedLog log = new CapturedLog()) {
            Sample.set(root, "1", "2.0");
            ScheduledPruning pruning = ScheduledPruning.start(
                    root,
                    () -> {
                        asked.countDown();
                        return future;
                    },
                    Duration.ofMillis(5));
            asked.await();
            pruning.close();
            assertThat(root.log()).hasSize(2);
            assertThat(log.text()).contains("is in the future");
        }
    }
}
