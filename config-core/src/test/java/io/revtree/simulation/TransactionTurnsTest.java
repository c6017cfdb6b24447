package io.revtree.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.THROWABLE;

import io.revtree.CommitWithdrawnException;
import io.revtree.ConfigEditor;
import io.revtree.ConfigRoot;
import io.revtree.MergeConflictException;
import io.revtree.VersionOne;
import io.revtree.internal.commit.refs.WriterQueueRef;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.sample.LogicalDevice;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Functions of transactions that keep losing get turns. Time is simulated, so that waits can be asserted on any machine. A call of the store
 * takes 2 ms. The system property {@code revtree.seed} chooses another order of the threads.
 */
class TransactionTurnsTest {

    private static final long SEED = Long.getLong("revtree.seed", 1);
    private static final String HOT = "/logical_devices/hot";
    private static final String QUIET = "/logical_devices/quiet";

    private final Scheduler scheduler = new Scheduler(new Random(SEED), 0);
    private final KvStore shared = KvStores.open("memory:");
    private final List<ConfigRoot> processes = new ArrayList<>();
    private final List<Thread> writers = new ArrayList<>();
    private boolean stopped;
    private int increments;

    /** A thread that adds 1 to a counter again and again, without a transaction. */
    private final class Writer {

        long longestNanos;

        Writer(ConfigRoot root, String counter, Duration pause) {
            writers.add(start(() -> {
                while (!stopped) {
                    long began = scheduler.now();
                    root.edit(counter, LogicalDevice.class, TransactionTurnsTest::plusOne);
                    increments += counter.equals(HOT) ? 1 : 0;
                    longestNanos = Math.max(longestNanos, scheduler.now() - began);
                    pass(pause);
                }
            }));
        }

        Duration longestWait() {
            return Duration.ofNanos(longestNanos);
        }
    }

    private ConfigRoot newProcess() {
        Voltha initial = Voltha.newBuilder()
                .addLogicalDevices(LogicalDevice.newBuilder().setId("hot"))
                .addLogicalDevices(LogicalDevice.newBuilder().setId("quiet"))
                .build();
        Clock clock = new SimulatedClock(() -> Instant.EPOCH.plusNanos(scheduler.now()));
        if (processes.isEmpty()) {
            ConfigRoot.builder(shared).clock(clock).create(initial).close();
            VersionOne.mark(shared); // no index of history, which would make some commits wait
        }
        ConfigRoot root = ConfigRoot.builder(new DistantStore(shared, scheduler, ofMillis(2), ofMillis(2)))
                .clock(clock)
                .load(initial);
        processes.add(root);
        return root;
    }

    private static LogicalDevice plusOne(LogicalDevice counter) {
        return counter.toBuilder().setDatapathId(counter.getDatapathId() + 1).build();
    }

    private static void increment(ConfigEditor editor) {
        editor.update(HOT, plusOne(editor.get(HOT, LogicalDevice.class)));
    }

    /** Adds 1 to the hot counter by a function that does something else too. Returns the number of its runs. */
    private int increment(ConfigRoot root, Runnable work) {
        int[] runs = {0};
        root.transactVoid(tx -> {
            runs[0]++;
            increment(tx);
            work.run();
        });
        increments++;
        return runs[0];
    }

    private Thread start(Runnable work) {
        Thread thread = SystemCalls.daemon(work, "writer");
        thread.start();
        return thread;
    }

    private void inThreads(int count, Runnable work) {
        IntStream.range(0, count).mapToObj(i -> start(work)).toList().forEach(TransactionTurnsTest::await);
    }

    private static void await(Thread thread) {
        SystemCalls.await(thread, Duration.ofHours(1).toNanos());
    }

    private void pass(Duration time) {
        scheduler.rest(time.toNanos());
    }

    /** Runs a scenario, and checks that the counter has every increment, and that the queue of processes is gone. */
    private void simulate(Runnable scenario) throws InterruptedException {
        scheduler.run(() -> {
            scenario.run();
            stopped = true;
            writers.forEach(TransactionTurnsTest::await);
            assertThat(processes.get(0).refresh().get(HOT, LogicalDevice.class).getDatapathId())
                    .as("seed %d", SEED)
                    .isEqualTo(increments);
            processes.forEach(ConfigRoot::close);
        });
        assertThat(shared.readRef(WriterQueueRef.name("main"))).isNull();
    }

    @ParameterizedTest(name = "in another process: {0}, with pauses of {1} ms")
    @CsvSource({"false, 0", "true, 0", "true, 300"})
    void aFunctionOfOneSecondLandsBesideABusyWriter(boolean isElsewhere, int pauseMillis) throws Exception {
        simulate(() -> {
            ConfigRoot root = newProcess();
            Writer busy = new Writer(isElsewhere ? newProcess() : root, HOT, ofMillis(pauseMillis));
            Writer local = new Writer(root, QUIET, ofMillis(5));
            assertThat(increment(root, () -> pass(ofSeconds(1))))
                    .as("runs, seed %d", SEED)
                    .isBetween(3, 4);
            assertThat(List.of(busy.longestWait(), local.longestWait()))
                    .allMatch(wait -> wait.compareTo(ofMillis(1_600)) < 0);
        });
    }

    /** Processes that take turns already do not claim the head, and one that seldom writes does not look for their queue. */
    @Test
    void aProcessThatSeldomWritesWaitsTooWhileOthersTakeTurns() throws Exception {
        simulate(() -> {
            ConfigRoot root = newProcess();
            ConfigRoot seldom = newProcess();
            List.of(root, newProcess()).forEach(busy -> new Writer(busy, QUIET, Duration.ZERO).longestWait());
            writers.add(start(() -> {
                while (!stopped) {
                    increment(seldom, () -> {});
                    pass(ofMillis(700));
                }
            }));
            for (int i = 0; i < 3; i++) {
                assertThat(increment(root, () -> pass(ofSeconds(1))))
                        .as("runs, seed %d", SEED)
                        .isEqualTo(3);
            }
        });
    }

    @ParameterizedTest(name = "of {0} processes")
    @ValueSource(ints = {1, 2, 4})
    void aHotCounterNeedsFewRuns(int count) throws Exception {
        simulate(() -> {
            IntStream.range(0, count).forEach(i -> newProcess());
            int[] next = {0};
            inThreads(16, () -> {
                ConfigRoot root = processes.get(next[0]++ % count);
                for (int i = 0; i < 10; i++) {
                    assertThat(increment(root, () -> {}))
                            .as("runs, seed %d", SEED)
                            .isLessThan(8);
                }
            });
        });
    }

    @Test
    void waitingCommitsGoBetweenAnyTwoTurns() throws Exception {
        simulate(() -> {
            ConfigRoot root = newProcess();
            Writer other = new Writer(root, QUIET, ofMillis(7));
            inThreads(12, () -> increment(root, () -> pass(ofMillis(200))));
            assertThat(other.longestWait()).as("seed %d", SEED).isBetween(ofMillis(190), ofMillis(260));
        });
    }

    @ParameterizedTest(name = "in another process: {0}")
    @ValueSource(booleans = {false, true})
    void aFunctionThatWaitsForAnotherWriterOnlyDelaysIt(boolean isElsewhere) throws Exception {
        simulate(() -> {
            ConfigRoot root = newProcess();
            ConfigRoot other = isElsewhere ? newProcess() : root;
            Runnable overtake = () -> {
                long began = scheduler.now();
                inThreads(1, () -> other.edit(HOT, LogicalDevice.class, TransactionTurnsTest::plusOne));
                increments++;
                assertThat(Duration.ofNanos(scheduler.now() - began)).isLessThan(ofMillis(600));
            };
            assertThatThrownBy(() -> increment(root, overtake)).isInstanceOf(MergeConflictException.class);
            assertThat(increments).isEqualTo(40);
        });
    }

    @Test
    void aFunctionThatThrowsInItsTurnHoldsNobody() throws Exception {
        simulate(() -> {
            ConfigRoot root = newProcess();
            Writer busy = new Writer(root, HOT, Duration.ZERO);
            int[] runs = {0};
            assertThatThrownBy(() -> increment(root, () -> {
                        pass(ofMillis(20));
                        if (++runs[0] == 3) {
                            throw new IllegalStateException("no label is left");
                        }
                    }))
                    .hasMessage("no label is left");
            pass(ofSeconds(1));
            assertThat(busy.longestWait()).isBetween(ofMillis(20), ofMillis(60));
        });
    }

    @Test
    void anInterruptEndsTheWaitForATurn() throws Exception {
        simulate(() -> {
            ConfigRoot root = newProcess();
            Writer _ = new Writer(root, HOT, Duration.ZERO);
            Map<Thread, Integer> runs = new LinkedHashMap<>();
            List<CommitWithdrawnException> withdrawn = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                writers.add(start(() -> {
                    try {
                        increment(root, () -> {
                            runs.merge(Thread.currentThread(), 1, Integer::sum);
                            pass(ofSeconds(1));
                        });
                    } catch (CommitWithdrawnException e) {
                        assertThat(Thread.interrupted()).isTrue();
                        withdrawn.add(e);
                    }
                }));
                pass(ofMillis(100));
            }
            pass(ofMillis(3_200)); // the middle of the second turn
            runs.values().removeIf(count -> count > 2);
            Thread waiting = runs.keySet().iterator().next();
            waiting.interrupt();
            SystemCalls.unpark(waiting);
            await(waiting);
            assertThat(withdrawn).singleElement(THROWABLE).hasStackTraceContaining("awaitTurn");
        });
    }
}
