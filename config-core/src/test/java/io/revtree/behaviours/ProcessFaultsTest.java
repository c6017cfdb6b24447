package io.revtree.behaviours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.CommitWithdrawnException;
import io.revtree.ConfigException;
import io.revtree.ConfigProxy;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.Maintenance;
import io.revtree.Registration;
import io.revtree.Retention;
import io.revtree.TransactionId;
import io.revtree.sample.Adapter;
import io.revtree.store.StoreException;
import io.revtree.store.UnknownOutcomeException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.util.Throwables;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Interrupts, clocks that jump, closed stores and a full heap. Every caller gets a clear error, and no commit is lost.
 */
class ProcessFaultsTest extends TreeTestBase {

    private static final int WRITERS = 4;
    private static final int PATIENCE_SECONDS = 60;

    /** Result of each transaction, by the child that it added. */
    private record Failure(String child, TransactionId id, Throwable fault) {}

    private final Map<String, Commit> acknowledged = new ConcurrentHashMap<>();
    private final Map<String, Failure> failed = new ConcurrentHashMap<>();

    /** Adds a child in its own commit. Returns whether it was acknowledged. */
    private boolean add(ConfigRoot root, String child) {
        TransactionId id = TransactionId.random(); // for a transaction that cannot begin
        try (ConfigTransaction transaction = root.begin()) {
            id = transaction.id();
            transaction.add("/adapters", adapter(child));
            acknowledged.put(child, transaction.commit());
            return true;
        } catch (RuntimeException | Error e) {
            failed.put(child, new Failure(child, id, e));
            return false;
        }
    }

    private void checkNothingWasLost(ConfigRoot root) {
        acknowledged.forEach((child, commit) -> {
            assertThat(root.exists("/adapters/" + child)).as(child).isTrue();
            assertThat(root.at(commit.id().toString()).exists("/adapters/" + child))
                    .as("%s in its commit", child)
                    .isTrue();
        });
        failed.values().forEach(failure -> {
            boolean isThere = root.exists("/adapters/" + failure.child);
            if (!(failure.fault instanceof UnknownOutcomeException)) {
                assertThat(isThere)
                        .as("%s, which failed with %s", failure.child, failure.fault)
                        .isFalse();
            }
            assertThat(root.landed(failure.id)).as(failure.child).isEqualTo(isThere);
        });
        assertThat(Maintenance.verify(root).faults()).isEmpty();
        assertThat(add(root, "afterwards")).isTrue();
    }

    /** The words may come from a store's client library. The name of an exception's class does not count. */
    private static void checkNamesTheInterrupt(Throwable fault) {
        assertThat(Throwables.getStackTrace(fault)).containsPattern("\\b[Ii]nterrupted\\b");
    }

    @Test
    void closingTheStoreDuringCommitsGivesClearErrorsAndLosesNothing() throws Exception {
        ConfigRoot root = create(base());
        List<Thread> writers = new ArrayList<>();
        AtomicInteger landed = new AtomicInteger();
        for (int i = 0; i < WRITERS; i++) {
            String name = "w" + i + "-";
            Thread writer = new Thread(() -> {
                int number = 0;
                while (add(root, name + number)) {
                    landed.incrementAndGet();
                    number++;
                }
            });
            writers.add(writer);
            writer.start();
        }
        while (landed.get() < 5 * WRITERS) {
            Thread.onSpinWait();
        }
        store.close();
        for (Thread writer : writers) {
            writer.join(TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS));
            assertThat(writer.isAlive()).as("the writer still runs").isFalse();
        }
        assertThat(failed.values())
                .hasSize(WRITERS)
                .allSatisfy(failure -> assertThat(failure.fault)
                        .isInstanceOf(StoreException.class)
                        .hasStackTraceContaining("closed"));
        assertThatThrownBy(() -> root.update("/adapters/0", adapter("0", "more")))
                .isInstanceOf(StoreException.class)
                .hasStackTraceContaining("closed");
        checkNothingWasLost(restart());
    }

    @Test
    @Tag("ci")
    void interruptingCommittingThreadsGivesClearErrorsAndLosesNothing() throws Exception {
        ConfigRoot root = create(base());
        List<Thread> writers = new ArrayList<>();
        AtomicBoolean more = new AtomicBoolean(true);
        AtomicBoolean kept = new AtomicBoolean(true);
        for (int i = 0; i < WRITERS; i++) {
            String name = "w" + i + "-";
            Thread writer = new Thread(() -> {
                for (int number = 0; more.get(); number++) {
                    boolean wasAcknowledged = add(root, name + number);
                    boolean isSet = Thread.interrupted();
                    kept.compareAndSet(true, wasAcknowledged || isSet);
                }
            });
            writers.add(writer);
            writer.start();
        }
        Random random = new Random(1);
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        for (int round = 0; round < 200 || acknowledged.size() < 50; round++) {
            assertThat(System.nanoTime() - until).as("timeout").isNegative();
            if (round < 200) { // on a slow store, endless interrupts would let no commit through
                writers.get(random.nextInt(WRITERS)).interrupt();
            }
            TimeUnit.MICROSECONDS.sleep(random.nextInt(5_000));
        }
        more.set(false);
        for (Thread writer : writers) {
            writer.join();
        }
        assertThat(failed.values())
                .allSatisfy(failure -> assertThat(failure.fault)
                        .isInstanceOfAny(CommitWithdrawnException.class, StoreException.class)
                        .satisfies(ProcessFaultsTest::checkNamesTheInterrupt));
        assertThat(kept).as("the threads' interrupt flags").isTrue();
        assertThat(root.count("/adapters")).isGreaterThanOrEqualTo(acknowledged.size() + 5L);
        checkNothingWasLost(restart());
    }

    /** Prunes and collects. Returns the exception that ended it, or null. */
    private static @Nullable RuntimeException clean(ConfigRoot root) {
        try {
            root.prune(Retention.lastCommits(2).grace(Duration.ZERO));
            root.collectGarbage();
            return null;
        } catch (RuntimeException e) {
            return e;
        }
    }

    /** Makes commits for the next prune to drop. Returns the last one. */
    private static Commit changes(ConfigRoot root, String version) {
        for (int i = 0; i < 5; i++) {
            root.update("/adapters/0", adapter("0", version + "." + i));
        }
        return root.head().commit();
    }

    @Test
    void closingTheStoreDuringPrunesAndCollectionsGivesClearErrorsAndLosesNothing() throws Exception {
        ConfigRoot root = create(base());
        AtomicReference<@Nullable RuntimeException> fault = new AtomicReference<>();
        AtomicInteger rounds = new AtomicInteger();
        Thread cleaner = new Thread(() -> {
            while (fault.get() == null) {
                try {
                    Commit _ = changes(root, "round " + rounds);
                } catch (StoreException e) {
                    // the thread that cleans checks the exception below
                }
                fault.set(clean(root));
                rounds.incrementAndGet();
            }
        });
        cleaner.start();
        while (rounds.get() < 3) {
            Thread.onSpinWait();
        }
        store.close();
        cleaner.join(TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS));
        assertThat(cleaner.isAlive()).as("the thread still runs").isFalse();
        assertThat(fault.get()).isInstanceOf(StoreException.class).hasStackTraceContaining("closed");

        ConfigRoot again = restart();
        assertThat(Maintenance.verify(again).faults()).isEmpty();
        Commit last = changes(again, "afterwards");
        assertThat(clean(again)).isNull();
        assertThat(again.log().map(Commit::id)).hasSize(2).startsWith(last.id());
        assertThat(Maintenance.verify(again).faults()).isEmpty();
    }

    @Test
    void interruptingPrunesAndCollectionsGivesClearErrorsAndLosesNothing() throws Exception {
        ConfigRoot root = create(base());
        Commit last = changes(root, "first");
        long begun = System.nanoTime();
        assertThat(clean(root)).isNull();
        // The speed of the store decides whether an interrupt hits a prune, a collection or neither.
        long round = System.nanoTime() - begun;
        Queue<RuntimeException> faults = new ConcurrentLinkedQueue<>();
        AtomicBoolean more = new AtomicBoolean(true);
        AtomicBoolean kept = new AtomicBoolean(true);
        AtomicInteger rounds = new AtomicInteger();
        AtomicInteger interrupted = new AtomicInteger();
        Thread cleaner = new Thread(() -> {
            while (more.get()) {
                RuntimeException fault = clean(root);
                boolean isSet = Thread.interrupted();
                if (fault == null) {
                    rounds.incrementAndGet();
                } else {
                    faults.add(fault);
                    kept.compareAndSet(true, isSet);
                    interrupted.incrementAndGet();
                }
            }
        });
        cleaner.start();
        Random random = new Random(2);
        long until = System.nanoTime() + 60 * round + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        try {
            for (int i = 0; i < 20 || rounds.get() < 3 || interrupted.get() < 3; i++) {
                assertThat(System.nanoTime() - until).as("timeout").isNegative();
                last = changes(root, "after " + i);
                cleaner.interrupt();
                TimeUnit.NANOSECONDS.sleep(random.nextLong(2 * round));
            }
        } finally {
            more.set(false);
            cleaner.join();
        }
        assertThat(faults)
                .allSatisfy(fault -> assertThat(fault)
                        .isInstanceOfAny(ConfigException.class, StoreException.class)
                        .satisfies(ProcessFaultsTest::checkNamesTheInterrupt));
        assertThat(kept).as("the thread's interrupt flag").isTrue();

        ConfigRoot again = restart();
        assertThat(again.head().commit()).isEqualTo(last);
        assertThat(Maintenance.verify(again).faults()).isEmpty();
        assertThat(clean(again)).isNull();
        assertThat(again.log()).hasSize(2);
        assertThat(Maintenance.verify(again).faults()).isEmpty();
    }

    /** Clock that stands still until it is set. */
    private static final class SetClock extends Clock {

        private volatile Instant now = Instant.now();

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    }

    @Test
    void commitsContinueWhenTheClockJumpsBackByAnHour() {
        SetClock clock = new SetClock();
        Instant before = clock.now;
        try (ConfigRoot root = ConfigRoot.builder(store).clock(clock).create(base())) {
            for (int i = 0; i < 5; i++) {
                assertThat(add(root, "before" + i)).isTrue();
            }
            Commit last = root.head().commit();
            root.tag("before");
            Registration pin = root.pin("main~1", Duration.ofMinutes(30));
            clock.now = before.minus(Duration.ofHours(1));
            for (int i = 0; i < 5; i++) {
                assertThat(add(root, "after" + i)).isTrue();
            }
            List<Commit> log = root.log().toList();
            assertThat(log).hasSize(11).isSortedAccordingTo((a, b) -> b.time().compareTo(a.time()));
            assertThat(root.at(before).commit()).isEqualTo(root.head().commit());

            root.prune(Retention.since(before).grace(Duration.ZERO));
            root.collectGarbage();
            assertThat(root.log().toList())
                    .as("none of them is older than that")
                    .isEqualTo(log);
            root.prune(Retention.latestAndTagged().grace(Duration.ofMinutes(30)));
            root.collectGarbage();
            clock.now = before;
            root.collectGarbage();
            assertThat(root.tags()).containsEntry("before", last);
            assertThat(root.at("before").exists("/adapters/before4")).isTrue();
            pin.close();
        }
        ConfigRoot root = restart();
        acknowledged
                .keySet()
                .forEach(child ->
                        assertThat(root.exists("/adapters/" + child)).as(child).isTrue());
        assertThat(Maintenance.verify(root).faults()).isEmpty();
    }

    @Test
    void anOutOfMemoryErrorOfACallerEndsOnlyItsCommit() {
        ConfigRoot root = create(base());
        OutOfMemoryError error = new OutOfMemoryError("Java heap space");
        assertThat(catchThrowable(() -> root.transactVoid(transaction -> {
                    transaction.add("/adapters", adapter("transaction"));
                    throw error;
                })))
                .isSameAs(error);
        try (ConfigProxy proxy = root.proxy("/adapters/0")) {
            proxy.before(ChangeKind.UPDATE, change -> {
                throw error;
            });
            assertThat(catchThrowable(() -> root.update("/adapters/0", adapter("0", "vetoed"))))
                    .isSameAs(error);
        }
        try (ConfigProxy proxy = root.proxy("/adapters/0")) {
            proxy.after(ChangeKind.UPDATE, change -> {
                throw error;
            });
            // The commit may have landed by then; the next one must succeed.
            assertThat(catchThrowable(() -> root.update("/adapters/0", adapter("0", "landed"))))
                    .isSameAs(error);
        }
        try (ConfigProxy proxy = root.proxy("/adapters/0")) {
            proxy.onRead(message -> {
                throw error;
            });
            assertThat(catchThrowable(() -> root.get("/adapters/0", Adapter.class)))
                    .isSameAs(error);
        }
        assertThat(root.get("/adapters/0", Adapter.class).getVersion()).isEqualTo("landed");
        assertThat(root.exists("/adapters/transaction")).isFalse();
        assertThat(root.log().count()).isEqualTo(2);
        checkNothingWasLost(root);
    }
}
