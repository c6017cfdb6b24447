package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigObserver.StoreOperation;
import io.revtree.Maintenance.Collected;
import io.revtree.store.KvStore;
import io.revtree.store.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the notifications that an observer gets about commits, store calls and cleaning. */
class ConfigObserverTest {

    private final KvStore store = Sample.store();
    private final RecordingObserver observer = new RecordingObserver();
    private final ConfigRoot root =
            ConfigRoot.builder(store).follow(false).observer(observer).create(Sample.base());

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private static final class RecordingObserver implements ConfigObserver {

        final List<String> events = new CopyOnWriteArrayList<>();
        final List<StoreOperation> operations = new CopyOnWriteArrayList<>();
        final List<Throwable> storeFaults = new CopyOnWriteArrayList<>();

        @Nullable
        Supplier<RootStatistics> statistics;

        RootStatistics now() {
            return Objects.requireNonNull(statistics).get();
        }

        @Override
        public void opened(Supplier<RootStatistics> figures) {
            statistics = figures;
        }

        @Override
        public void committed(String branch, Commit commit, Duration time, int tries, boolean merged) {
            assertThat(time).isPositive();
            events.add(branch + " " + commit.message() + ", try " + tries + (merged ? ", merged" : ""));
        }

        @Override
        public void commitFailed(String branch, Throwable fault, Duration time, int tries) {
            assertThat(time).isPositive();
            events.add(branch + " " + FaultKind.of(fault));
        }

        @Override
        public void storeCalled(StoreOperation operation, Duration time, @Nullable Throwable fault) {
            operations.add(operation);
            if (fault != null) {
                storeFaults.add(fault);
            }
        }

        @Override
        public void pruned(Pruned result) {
            events.add("kept " + result.kept() + " commits");
        }

        @Override
        public void collected(Collected result) {
            events.add("kept objects: " + (result.live() > 0));
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void itHearsOfCommitsAndWhetherTheyWereMerged() {
        Sample.set(root, "1", "2.0");
        Sample.set(root, "1", "2.0"); // changes nothing
        try (ConfigTransaction tx = root.begin()) {
            Sample.set(tx, "2", "2.0");
            Sample.set(root, "3", "2.0");
            tx.message("late").commit();
        }
        assertThat(observer.events)
                .containsExactly(
                        "main update /adapters/1, try 1", "main update /adapters/3, try 1", "main late, try 1, merged");
    }

    @Test
    void itHearsOfEachTryAgainstOtherWriters() {
        try (ConfigRoot other = ConfigRoot.builder(store).follow(false).load(Sample.base())) {
            Sample.set(other, "1", "2.0");
            Sample.set(root, "2", "2.0");
        }
        assertThat(observer.events).containsExactly("main update /adapters/2, try 2");
    }

    @Test
    void itHearsOfConflictsAndRefusals() {
        try (ConfigTransaction tx = root.begin()) {
            Sample.set(tx, "1", "a");
            Sample.set(root, "1", "b");
            assertThatThrownBy(tx::commit).isInstanceOf(MergeConflictException.class);
        }
        assertThatThrownBy(() -> root.remove("/adapters/none")).isInstanceOf(NodeNotFoundException.class);
        assertThat(observer.events)
                .containsExactly("main update /adapters/1, try 1", "main CONFLICT", "main NOT_FOUND");
    }

    @Test
    void itHearsOfCallsOfTheStoreAndTheirFaults() {
        observer.operations.clear();
        Sample.set(root, "1", "2.0");
        assertThat(observer.operations).containsExactly(StoreOperation.PUBLISH);
        store.close();
        assertThatThrownBy(root::refresh).isInstanceOf(StoreException.class);
        assertThat(observer.storeFaults).hasSize(1);
    }

    @Test
    void itHearsOfCleaning() {
        Sample.set(root, "1", "2.0");
        observer.events.clear();
        root.prune(Retention.lastCommits(1));
        root.collectGarbage();
        assertThat(observer.events).containsExactly("kept 1 commits", "kept objects: true");
    }

    @Test
    void itCanAskHowFarListenersAreBehind() {
        CountDownLatch called = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        List<ConfigEvent> events = new ArrayList<>();
        CountDownLatch all = new CountDownLatch(3);
        try (Registration watch = root.watch("/adapters/*", event -> {
            called.countDown();
            await(release);
            events.add(event);
            all.countDown();
        })) {
            assertThat(watch).isNotNull();
            Sample.set(root, "1", "1");
            await(called);
            assertThat(observer.now().commitsBehind()).isZero();
            try (Registration other = root.watch("/adapters/*", event -> {})) {
                assertThat(other).isNotNull();
                CountDownLatch seen = new CountDownLatch(2);
                try (Registration third = root.watch("/adapters/*", event -> seen.countDown())) {
                    assertThat(third).isNotNull();
                    Sample.set(root, "1", "2");
                    Sample.set(root, "1", "3");
                    await(seen);
                }
            }
            assertThat(observer.now().commitsBehind()).isEqualTo(2);
            release.countDown();
            await(all);
        }
        assertThat(observer.now().commitsBehind()).isZero();
        assertThat(events).hasSize(3);
    }

    @Test
    void itCanAskAboutTheCache() {
        try (ConfigRoot fresh =
                ConfigRoot.builder(store).follow(false).observer(observer).load(Sample.base())) {
            assertThat(fresh.getDeep("/")).isEqualTo(root.getDeep("/"));
            RootStatistics statistics = observer.now();
            assertThat(statistics.cacheBytes()).isEqualTo(fresh.statistics().cacheBytes());
            assertThat(statistics.cacheMisses()).isPositive();
            assertThat(statistics.cacheBytes()).isPositive();
        }
    }

    @Test
    void anObserverThatThrowsDisturbsNobody() {
        ConfigObserver broken = new ConfigObserver() {
            @Override
            public void committed(String branch, Commit commit, Duration time, int tries, boolean merged) {
                throw new IllegalStateException("broken");
            }
        };
        try (ConfigRoot both = ConfigRoot.builder(store)
                .follow(false)
                .observer(broken)
                .observer(observer)
                .load(Sample.base())) {
            Sample.set(both, "1", "2.0");
        }
        assertThat(observer.events).containsExactly("main update /adapters/1, try 1");
    }
}
