package io.revtree.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ExemptionTable;
import io.revtree.Rounds;
import io.revtree.internal.commit.refs.WriterQueueRef;
import io.revtree.store.BlobId;
import io.revtree.store.StoreMoment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random runs of the whole system on a store that fails in every way its contract permits. A seed decides everything in
 * a run. {@code revtree.sim.seed} runs a single seed and prints each store call.
 */
class SimulationTest {

    private static final int SEEDS = Rounds.of(640);

    private static final long FROM = Long.getLong("revtree.seed", 1);
    private static final @Nullable Long SEED = Long.getLong("revtree.sim.seed");
    private static final int RUNS_AT_ONCE = Math.min(4, Runtime.getRuntime().availableProcessors());
    private static final int TOLD_MAX = 5;
    private static final int REPLAYED = Rounds.of(20);
    private static final int FOUND_WITHIN = 400;

    @Test
    void allPromisesHoldWhateverTheStoreDoes() throws Exception {
        if (SEED != null) {
            replay(SEED);
            return;
        }
        ExemptionTable exemptions = newTable();
        SortedMap<Long, AssertionError> broken = run(SEEDS, TOLD_MAX, SimulatedStore::new, exemptions);
        exemptions.print();
        if (!broken.isEmpty()) {
            AssertionError first = broken.values().iterator().next();
            throw new AssertionError(
                    "seeds " + broken.keySet() + " fail; replay one by\n"
                            + "mvn -pl config-core -am test -Dtest=SimulationTest -Dsurefire.failIfNoSpecifiedTests=false"
                            + " -Drevtree.sim.seed=" + broken.firstKey() + "\n" + first.getMessage(),
                    first);
        }
    }

    private static ExemptionTable newTable() {
        return new ExemptionTable("commits and collections", AuditExemption.values());
    }

    private static void replay(long seed) throws InterruptedException {
        Trace trace = new Trace(true);
        ExemptionTable exemptions = newTable();
        try {
            exemptions.run(seed, () -> Simulation.run(seed, trace, SimulatedStore::new));
        } finally {
            trace.lines().forEach(System.out::println);
            exemptions.print();
        }
    }

    /** Returns the failing seeds, up to a limit. */
    private static SortedMap<Long, AssertionError> run(
            int seeds, int brokenMax, Simulation.Stores stores, ExemptionTable exemptions) throws Exception {
        SortedMap<Long, AssertionError> broken = new ConcurrentSkipListMap<>();
        AtomicLong next = new AtomicLong(FROM);
        ExecutorService threads = Executors.newFixedThreadPool(RUNS_AT_ONCE);
        try {
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < RUNS_AT_ONCE; i++) {
                running.add(threads.submit(() -> {
                    long seed = next.getAndIncrement();
                    while (seed < FROM + seeds && broken.size() < brokenMax) {
                        long current = seed;
                        try {
                            exemptions.run(current, () -> Simulation.run(current, new Trace(false), stores));
                        } catch (AssertionError e) {
                            broken.put(seed, e);
                        }
                        seed = next.getAndIncrement();
                    }
                    return seed;
                }));
            }
            for (Future<?> each : running) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
        }
        return broken;
    }

    /** Returns the first failing seed that is found; empty if there is none. */
    private static SortedMap<Long, AssertionError> firstBroken(Simulation.Stores stores) throws Exception {
        return run(FOUND_WITHIN, 1, stores, newTable());
    }

    @Test
    @Tag("ci")
    void aSeedGivesTheSameRunCallByCall() throws Exception {
        for (long seed = FROM; seed < FROM + REPLAYED; seed++) {
            Trace first = new Trace(true);
            Trace second = new Trace(true);
            Simulation.run(seed, first, SimulatedStore::new);
            Simulation.run(seed, second, SimulatedStore::new);
            assertThat(second.lines()).as("seed %d", seed).isEqualTo(first.lines());
        }
    }

    @Test
    @Tag("ci")
    void aFailingSeedFailsAgainInTheSameWay() throws Exception {
        SortedMap<Long, AssertionError> broken = firstBroken(BlobLosingStore::new);
        assertThat(broken).isNotEmpty();
        long seed = broken.firstKey();
        String first = String.valueOf(Objects.requireNonNull(broken.get(seed)).getMessage());
        assertThatThrownBy(() -> Simulation.run(seed, new Trace(false), BlobLosingStore::new))
                .isInstanceOf(AssertionError.class)
                .hasMessage(first);
    }

    /** Store whose compare-and-set is a read followed by a write. */
    private static final class NonAtomicStore extends SimulatedStore {

        NonAtomicStore(SimulatedState state, Scheduler scheduler, Faults faults) {
            super(state, scheduler, faults);
        }

        @Override
        boolean moveRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
            boolean matches = Arrays.equals(state().ref(name), expected);
            if (matches) {
                scheduler().step();
                state().force(name, next);
            }
            return matches;
        }
    }

    /** Store that loses one blob in a hundred after acknowledging it. */
    private static final class BlobLosingStore extends SimulatedStore {

        BlobLosingStore(SimulatedState state, Scheduler scheduler, Faults faults) {
            super(state, scheduler, faults);
        }

        @Override
        void write(BlobId id, byte[] bytes, long begun) {
            if (scheduler().random().nextInt(100) != 0) {
                super.write(id, bytes, begun);
            }
        }
    }

    /** Store that also deletes blobs written after the given moment. */
    private static final class NewBlobDeletingStore extends SimulatedStore {

        NewBlobDeletingStore(SimulatedState state, Scheduler scheduler, Faults faults) {
            super(state, scheduler, faults);
        }

        @Override
        void delete(BlobId id, StoreMoment before) {
            super.delete(id, new StoreMoment(Long.MAX_VALUE));
        }
    }

    /**
     * Store that repeats a compare-and-set without an answer, so that its {@code false} may be the result of the second
     * one.
     */
    private static final class RepeatingStore extends SimulatedStore {

        RepeatingStore(SimulatedState state, Scheduler scheduler, Faults faults) {
            super(state, scheduler, faults);
        }

        @Override
        boolean moveRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
            boolean moved = super.moveRef(name, expected, next);
            boolean twice = moved && scheduler().random().nextInt(3) == 0;
            return twice ? super.moveRef(name, expected, next) : moved;
        }
    }

    /** Store that ends the run when a queue of several writers moves. */
    private static final class TurnWatchingStore extends SimulatedStore {

        TurnWatchingStore(SimulatedState state, Scheduler scheduler, Faults faults) {
            super(state, scheduler, faults);
        }

        @Override
        boolean moveRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
            WriterQueueRef queue = WriterQueueRef.isQueue(name, expected) ? WriterQueueRef.parse(expected) : null;
            if (queue != null && queue.writers().size() > 1) {
                scheduler().failed(new AssertionError("writers queue"));
            }
            return super.moveRef(name, expected, next);
        }
    }

    @Test
    @Tag("ci")
    void writersTakeTurnsInSomeRuns() throws Exception {
        assertThat(firstBroken(TurnWatchingStore::new).values())
                .anySatisfy(end -> assertThat(end).hasMessage("writers queue"));
    }

    @Test
    @Tag("ci")
    void aStoreWhoseCompareAndSetIsNotAtomicIsFound() throws Exception {
        assertThat(firstBroken(NonAtomicStore::new)).isNotEmpty();
    }

    @Test
    @Tag("ci")
    void aStoreThatLosesBlobsIsFound() throws Exception {
        assertThat(firstBroken(BlobLosingStore::new)).isNotEmpty();
    }

    @Test
    @Tag("ci")
    void aStoreThatDeletesNewBlobsIsFound() throws Exception {
        assertThat(firstBroken(NewBlobDeletingStore::new)).isNotEmpty();
    }

    @Test
    @Tag("ci")
    void aStoreThatRepeatsACompareAndSetIsFound() throws Exception {
        assertThat(firstBroken(RepeatingStore::new)).isNotEmpty();
    }
}
