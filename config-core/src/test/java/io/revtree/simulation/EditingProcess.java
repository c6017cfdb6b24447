package io.revtree.simulation;

import io.revtree.ConfigBranch;
import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.histories.RandomEdits;
import io.revtree.histories.Writer;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.sample.Voltha;
import io.revtree.store.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Process with a root of its own, and threads that edit the tree until their work is done or the process dies. */
final class EditingProcess extends SimulatedProcess {

    private static final int OPENING_TRIES_MAX = 200;
    private static final Schema SCHEMA = Schema.of(Voltha.getDefaultInstance());
    private static final long PATIENCE_NANOS = Duration.ofHours(1).toNanos();
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration COMMIT_TIMEOUT = Duration.ofMinutes(5);

    /** A process that died while it created a branch blocks the branch's name for minutes. */
    private static final long PAUSE_NANOS = Duration.ofSeconds(30).toNanos();

    private static final String SIDE = "side";

    private final Simulation simulation;
    private final Scheduler scheduler;
    private final SimulatedStore store;
    private final List<ConfigBranch> branches = new ArrayList<>();
    private final List<Observer> observers = new ArrayList<>();
    private @Nullable ConfigRoot root;

    EditingProcess(String name, Simulation simulation) {
        super(name, simulation.scheduler(), 0);
        this.simulation = simulation;
        this.scheduler = simulation.scheduler();
        this.store = simulation.store(this);
    }

    /** Opens or creates the tree, and works on it in so many threads. Returns when all have ended. */
    void live(int threads, Budget budget) {
        ConfigRoot opened = opened();
        root = opened;
        branches.add(opened);
        branches.add(side(opened));
        if (simulation.plan().watching()) {
            branches.forEach(branch ->
                    observers.add(new Observer(branch, simulation.plan().cleaning())));
        }
        List<Thread> workers = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            int number = i;
            Thread worker = thread("w" + i, () -> work(opened, number, budget));
            workers.add(worker);
            worker.start();
        }
        workers.forEach(worker -> SystemCalls.await(worker, PATIENCE_NANOS));
    }

    private ConfigRoot opened() {
        return retry(() -> ConfigRoot.builder(store, SCHEMA)
                .clock(simulation.clock())
                .cacheBytes(simulation.plan().cacheBytes())
                .compress(simulation.plan().compressed())
                .pollInterval(POLL)
                .commitTimeout(COMMIT_TIMEOUT)
                .executor(delivery -> thread("delivery", delivery).start())
                .open(RandomEdits.base()));
    }

    private ConfigBranch side(ConfigRoot opened) {
        return retry(
                () -> opened.branches().containsKey(SIDE) ? opened.branch(SIDE) : opened.branch(SIDE, opened.name()));
    }

    /** Repeats a call until the store carries it out. */
    private <R> R retry(Supplier<R> work) {
        for (int i = 0; ; i++) {
            try {
                return work.get();
            } catch (StoreException | ConfigException e) {
                if (i == OPENING_TRIES_MAX) {
                    throw new AssertionError(name() + " cannot open the tree: " + e, e);
                }
                scheduler.rest(PAUSE_NANOS);
            }
        }
    }

    private void work(ConfigRoot opened, int number, Budget budget) {
        Random random = new Random(scheduler.random().nextLong());
        Writer writer = new Writer(
                "w" + name() + "." + number,
                name(),
                opened,
                branches,
                simulation.journal(),
                scheduler.random().nextLong());
        if (simulation.plan().cleaning()) {
            writer.besideCleaning(AuditExemption.LOST_REVISION);
        }
        RandomMaintenance maintenance =
                new RandomMaintenance(opened, branches, simulation, name() + "." + number, random);
        while (budget.take()) {
            if (random.nextInt(4) == 0) {
                maintenance.one();
            } else {
                writer.run(1);
            }
        }
    }

    List<Observer> observers() {
        return observers;
    }

    @Nullable
    ConfigRoot root() {
        return root;
    }

    /** Remaining work of the run. */
    static final class Budget {
        private int left;

        Budget(int left) {
            this.left = left;
        }

        boolean take() {
            return left-- > 0;
        }

        boolean isEmpty() {
            return left <= 0;
        }
    }
}
