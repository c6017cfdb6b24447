package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.behaviours.RecordingListener;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import io.revtree.store.tck.FaultyStore.Fault;
import io.revtree.store.tck.ForwardingStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how a root learns of commits by other processes, each simulated by a root with its own cache. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class FollowingTest {

    private static final Duration NEVER = Duration.ofDays(1);
    private static final Duration SOON = Duration.ofMillis(20);

    private final KvStore store = Sample.store();
    private final ConfigRoot other = ConfigRoot.create(store, Sample.base());
    private final RecordingListener listener = new RecordingListener();
    private final BlockingQueue<Throwable> delays = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        other.close();
        store.close();
    }

    private ConfigRoot open(KvStore over, Duration poll) {
        return ConfigRoot.builder(over)
                .follow(false)
                .pollInterval(poll)
                .observer(new ConfigObserver() {
                    @Override
                    public void watchDelayed(String branch, Throwable fault) {
                        delays.add(fault);
                    }
                })
                .load(Voltha.getDefaultInstance());
    }

    private Commit version(String id, String version) {
        other.update("/adapters/" + id, Sample.adapter(id, version));
        return other.head().commit();
    }

    /** Store without hints of moved refs. */
    private static KvStore withoutHints(KvStore store) {
        return new ForwardingStore(store) {
            @Override
            public io.revtree.store.RefSubscription watchRefs(String prefix, Consumer<String> hint) {
                return () -> {};
            }
        };
    }

    @Test
    void withoutHintsTheStoreIsPolled() {
        try (ConfigRoot root = open(withoutHints(store), SOON)) {
            root.watch("/adapters/*", listener);
            for (int i = 0; i < 5; i++) {
                Commit commit = version("1", "v" + i);
                assertThat(listener.next(Committed.class).commit()).isEqualTo(commit);
            }
        }
    }

    @Test
    @Tag("ci")
    void theStoreIsPolledWithinASecondByDefault() {
        try (ConfigRoot root = ConfigRoot.load(withoutHints(store), Voltha.getDefaultInstance())) {
            root.watch("/adapters/*", listener);
            long best = Long.MAX_VALUE; // the best of several, because the machine may be busy
            for (int i = 0; i < 5; i++) {
                long began = System.nanoTime();
                Commit commit = version("1", "v" + i);
                assertThat(listener.next(Committed.class).commit()).isEqualTo(commit);
                best = Math.min(best, System.nanoTime() - began);
            }
            assertThat(Duration.ofNanos(best)).isLessThan(Duration.ofSeconds(1));
        }
    }

    /** Takes until the test's timeout. */
    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            Thread.onSpinWait();
        }
    }

    @Test
    @Tag("ci")
    void aRootShowsCommitsOfOthersToReaders() {
        try (ConfigRoot root = ConfigRoot.load(withoutHints(store), Voltha.getDefaultInstance());
                ConfigRoot idle =
                        ConfigRoot.builder(withoutHints(store)).follow(false).load(Voltha.getDefaultInstance())) {
            ConfigBranch side = root.branch("side", "main");
            long best = Long.MAX_VALUE; // the best of several, because the machine may be busy
            for (int i = 0; i < 5; i++) {
                long began = System.nanoTime();
                Commit commit = version("1", "v" + i);
                await(() -> root.head().commit().equals(commit));
                best = Math.min(best, System.nanoTime() - began);
            }
            assertThat(Duration.ofNanos(best)).isLessThan(Duration.ofSeconds(1));
            other.branch("side").update("/adapters/2", Sample.adapter("2", "there"));
            Commit there = other.branch("side").head().commit();
            await(() -> side.head().commit().equals(there));
            assertThat(idle.head().commit().sequence()).isZero();
            assertThat(idle.refresh().commit()).isEqualTo(root.head().commit());
        }
    }

    @Test
    void aHintIsFollowedAtOnce() {
        try (ConfigRoot root = open(store, NEVER)) {
            root.watch("/adapters/*", listener);
            Commit own = own(root, "own");
            assertThat(listener.next(Committed.class).commit()).isEqualTo(own);
            for (int i = 0; i < 5; i++) {
                Commit commit = version("1", "v" + i);
                assertThat(listener.next(Committed.class).commit()).isEqualTo(commit);
            }
        }
    }

    private static Commit own(ConfigRoot root, String version) {
        root.update("/adapters/4", Sample.adapter("4", version));
        return root.head().commit();
    }

    @Test
    void repeatedHintsChangeNothingAndLostHintsLoseNothing() {
        List<Consumer<String>> hints = new ArrayList<>();
        KvStore manual = new ForwardingStore(store) {
            @Override
            public io.revtree.store.RefSubscription watchRefs(String prefix, Consumer<String> hint) {
                hints.add(hint);
                return () -> hints.remove(hint);
            }
        };
        try (ConfigRoot root = open(manual, Duration.ofMillis(200))) {
            root.watch("/adapters/*", listener);
            Commit lost = version("1", "lost");
            assertThat(listener.next(Committed.class).commit()).isEqualTo(lost);
            assertThat(hints).hasSize(1);
            Commit hinted = version("1", "hinted");
            for (int i = 0; i < 100; i++) {
                hints.get(0).accept("heads/main");
                hints.get(0).accept("heads/main2");
            }
            assertThat(listener.next(Committed.class).commit()).isEqualTo(hinted);
            Commit end = version("1", "end");
            assertThat(listener.next(Committed.class).commit()).isEqualTo(end);
            assertThat(listener.rest()).isEmpty();
        }
        assertThat(hints).isEmpty();
    }

    @Test
    void aRootThatDoesNotFollowPollsOnlyForListeners() {
        FaultyStore counting = FaultyStore.over(withoutHints(store), 1);
        try (ConfigRoot root = open(counting, Duration.ofMillis(1))) {
            assertThat(root.exists("/adapters/1")).isTrue();
            long before = counting.calls();
            version("1", "a");
            assertThat(counting.calls()).isEqualTo(before);
            Registration registration = root.watch("/adapters/*", listener);
            listener.upTo(version("1", "b").id());
            registration.close();
            assertThat(counting.calls(Call.READ_REF)).isPositive();
        }
    }

    @Test
    void aStoreOutageNeitherLosesNorRepeatsEvents() throws Exception {
        FaultyStore down = FaultyStore.over(store, 1);
        try (ConfigRoot root = open(down, SOON)) {
            root.watch("/adapters/*", listener);
            Commit before = version("1", "before");
            assertThat(listener.next(Committed.class).commit()).isEqualTo(before);
            down.downFrom(1);
            List<Commit> meanwhile = new ArrayList<>();
            for (int i = 0; i < 30; i++) {
                meanwhile.add(version("2", "v" + i));
            }
            assertThat(delays.poll(2, TimeUnit.MINUTES)).isNotNull();
            assertThat(listener.rest()).isEmpty();
            down.heal();
            for (Commit commit : meanwhile) {
                assertThat(listener.next(Committed.class).commit()).isEqualTo(commit);
            }
            Commit after = version("1", "after");
            assertThat(listener.next(Committed.class).commit()).isEqualTo(after);
            assertThat(listener.rest()).isEmpty();
            assertThat(delays).isEmpty();
        }
    }

    @Test
    @Tag("ci")
    void randomStoreFaultsNeitherLoseNorRepeatEvents() {
        FaultyStore faulty = FaultyStore.over(store, 7);
        try (ConfigRoot root =
                ConfigRoot.builder(faulty).pollInterval(Duration.ofMillis(1)).load(Voltha.getDefaultInstance())) {
            for (Call call : List.of(Call.READ_REF, Call.READ_BLOBS, Call.HINT, Call.WATCH_REFS)) {
                faulty.chance(call, Fault.UNAVAILABLE, 0.2);
            }
            CommitId from = other.head().commit().id();
            root.watch("/adapters/*", listener);
            RecordingListener late = new RecordingListener();
            List<Commit> commits = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                commits.add(version("2", "v" + i));
                if (i == 20) {
                    root.watch("/adapters/*", from, late);
                }
            }
            for (RecordingListener each : List.of(listener, late)) {
                for (Commit commit : commits) {
                    assertThat(each.next(Committed.class).commit()).isEqualTo(commit);
                }
                assertThat(each.rest()).isEmpty();
            }
        }
    }

    @Test
    void aDeletedBranchIsReportedOnceAndContinuesWhenItIsBack() throws Exception {
        ConfigBranch side = other.branch("side", "main");
        try (ConfigRoot root = open(store, SOON)) {
            root.branch("side").watch("/adapters/*", listener);
            side.update("/adapters/1", Sample.adapter("1", "a"));
            Commit first = side.head().commit();
            assertThat(listener.next(Committed.class).commit()).isEqualTo(first);
            other.deleteBranch("side");
            assertThat(delays.poll(2, TimeUnit.MINUTES)).isInstanceOf(RevisionNotFoundException.class);
            ConfigBranch again = other.branch("side", first.id().toString());
            again.update("/adapters/1", Sample.adapter("1", "b"));
            assertThat(listener.next(Committed.class).commit())
                    .isEqualTo(again.head().commit());
            assertThat(delays).isEmpty();
        }
    }

    @Test
    void aListenerMoreThanAThousandCommitsBehindReceivesOneDifference() {
        FaultyStore down = FaultyStore.over(store, 1);
        try (ConfigRoot root = open(down, SOON)) {
            Commit from = other.head().commit();
            RecordingListener idle = new RecordingListener();
            root.watch("/adapters/*", listener);
            root.watch("/health", idle);
            RecordingListener ready = new RecordingListener();
            root.watchState("/health", ready);
            assertThat(ready.next()).isInstanceOf(Resync.class);
            down.downFrom(1);
            Commit to = from;
            for (int i = 0; i < 1001; i++) {
                to = version("2", "v" + i);
            }
            down.heal();
            assertThat(listener.next())
                    .isEqualTo(new Skipped(
                            from,
                            to,
                            other.diff(from.id().toString(), to.id().toString()).changes()));
            assertThat(idle.rest()).isEmpty();
        }
    }
}
