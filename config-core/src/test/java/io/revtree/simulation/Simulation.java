package io.revtree.simulation;

import io.revtree.ConfigRoot;
import io.revtree.histories.Journal;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.simulation.EditingProcess.Budget;
import io.revtree.simulation.Faults.CurrentRates;
import io.revtree.store.BlobId;
import io.revtree.store.StoreLimits;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** One run, completely decided by its seed, with the checks that must hold afterwards. */
final class Simulation {

    private static final long BATCH_BYTES_MAX = 1 << 20;
    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
    private static final long PATIENCE_NANOS = Duration.ofHours(2).toNanos();
    private static final long RESTART_NANOS_MAX = Duration.ofSeconds(2).toNanos();
    private static final long LATE_NANOS = Duration.ofMillis(2_100).toNanos();

    /** Longer than the longest pause of a listener after a fault of the store. */
    private static final long CATCH_UP_NANOS = Duration.ofSeconds(6).toNanos();

    /** Creates the store of a process. Tests of the simulation itself pass faulty ones. */
    interface Stores {
        SimulatedStore store(SimulatedState state, Scheduler scheduler, Faults faults);
    }

    private final long seed;
    private final Plan plan;
    private final Scheduler scheduler;
    private final Trace trace;
    private final CurrentRates currentRates;
    private final Stores stores;
    private final ReachableObjects reach = new ReachableObjects();
    private final SimulatedState state;
    private final Journal journal = new Journal();
    private final ExpectedRefs expectedRefs = new ExpectedRefs();
    private final List<EditingProcess> alive = new ArrayList<>();

    Simulation(long seed, Trace trace, Stores stores) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L + 1);
        this.seed = seed;
        this.trace = trace;
        this.stores = stores;
        this.plan = Plan.of(seed, random);
        this.scheduler = new Scheduler(random, plan.sticky());
        this.state = new SimulatedState(
                new StoreLimits(StoreLimits.BLOB_BYTES_LEAST, plan.blobsPerBatchMax(), BATCH_BYTES_MAX),
                this::checkWhole);
        this.currentRates = new CurrentRates(plan.faultRates());
    }

    /** Runs the seed. Throws an AssertionError if a check fails. */
    static void run(long seed, Trace trace, Stores stores) throws InterruptedException {
        new Simulation(seed, trace, stores).run();
    }

    private void run() throws InterruptedException {
        scheduler.run(this::runProcesses);
        try {
            new Audit("seed " + seed, plan, state, journal, expectedRefs, now()).check();
        } catch (CorruptObjectException e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
        }
    }

    /** Runs a task in a thread that belongs to no process. */
    private void runProcesses() {
        Budget budget = new Budget(plan.requests());
        List<Thread> slots = new ArrayList<>();
        for (int i = 0; i < plan.processes(); i++) {
            int number = i;
            Thread slot = new SimulatedThread(scheduler, null, () -> runSlot(number, budget), "slot-" + i);
            slots.add(slot);
            slot.start();
        }
        slots.forEach(slot -> SystemCalls.await(slot, PATIENCE_NANOS));
        currentRates.value = FaultRates.NONE;
        scheduler.rest(LATE_NANOS);
        state.land(scheduler.now());
        scheduler.rest(CATCH_UP_NANOS);
        for (EditingProcess process : alive) {
            expectedRefs.observed(process.observers());
            if (!process.isDead()) {
                process.observers().forEach(Observer::caughtUp);
                close(process);
            }
        }
    }

    /** Runs one process after the other. Each lives until it dies or no work is left. */
    private void runSlot(int number, Budget budget) {
        for (int life = 0; life == 0 || !budget.isEmpty(); life++) {
            EditingProcess process = new EditingProcess(number + "x" + life, this);
            Thread main = process.thread("main", () -> process.live(plan.threads(), budget));
            main.start();
            SystemCalls.await(main, PATIENCE_NANOS);
            if (!process.isDead()) {
                alive.add(process);
                return;
            }
            expectedRefs.observed(process.observers());
            scheduler.rest(scheduler.random().nextLong(RESTART_NANOS_MAX));
        }
    }

    private void close(EditingProcess process) {
        Thread end = process.thread("end", () -> {
            ConfigRoot root = process.root();
            if (root != null) {
                root.close();
            }
        });
        end.start();
        SystemCalls.await(end, PATIENCE_NANOS);
    }

    /** Checks after each change that everything reachable from valid refs exists. */
    private void checkWhole(SimulatedState now) {
        Set<BlobId> _ = reach.of(now.refs(), false, now::blob);
    }

    private Instant now() {
        return BEGIN.plusNanos(scheduler.now());
    }

    /** Creates the clock of a new process, which is off by up to a second. */
    Clock clock() {
        Duration off = Duration.ofMillis(scheduler.random().nextInt(2_000) - 1_000);
        return new SimulatedClock(() -> now().plus(off));
    }

    SimulatedStore store(SimulatedProcess process) {
        return stores.store(state, scheduler, new Faults(scheduler, trace, currentRates, process));
    }

    Scheduler scheduler() {
        return scheduler;
    }

    Plan plan() {
        return plan;
    }

    Journal journal() {
        return journal;
    }

    ExpectedRefs expectedRefs() {
        return expectedRefs;
    }

    Trace trace() {
        return trace;
    }
}
