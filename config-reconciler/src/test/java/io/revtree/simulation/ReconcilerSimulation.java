package io.revtree.simulation;

import com.google.protobuf.InvalidProtocolBufferException;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.Retention;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.reconciler.Reconciler;
import io.revtree.refs.RefProtos.Lease;
import io.revtree.sample.LogicalDevice;
import io.revtree.sample.Voltha;
import io.revtree.simulation.Faults.CurrentRates;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.TargetStatus;
import io.revtree.store.KvStore;
import io.revtree.store.StoreException;
import io.revtree.store.StoreLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One run with reconcilers, completely decided by its seed. For two minutes, clients edit the tree, operate the reconciler and read its
 * status, while everything fails. Then the faults end, and the devices must catch up. {@link Device} and {@link Model} check each step.
 */
final class ReconcilerSimulation {

    private static final String NAME = Instance.RECONCILER;
    private static final String MAIN = "heads/main";
    private static final Schema SCHEMA = Schema.of(Voltha.getDefaultInstance());
    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final Duration POLL = Duration.ofSeconds(3);

    /** Far above the polls of three instances in twelve seconds. */
    private static final int IDLE_CALLS_MAX = 500;

    private final Random random;
    private final ReconcilerPlan plan;
    private final Scheduler scheduler;
    private final Trace trace;
    private final SimulatedState state;
    private final CurrentRates currentRates = new CurrentRates(FaultRates.NONE);
    private final List<Instance> instances = new ArrayList<>();
    private final Set<String> movedRefs = new TreeSet<>();
    private @Nullable Model model;
    private Lease lease = Lease.getDefaultInstance();
    private boolean isStormy;
    private boolean hasRecovered;

    private ReconcilerSimulation(long seed, Trace trace) {
        this.random = new Random(seed * 0x9E3779B97F4A7C15L + 1);
        this.plan = ReconcilerPlan.of(random);
        this.scheduler = new Scheduler(random, plan.sticky());
        this.trace = trace;
        this.state = new SimulatedState(new StoreLimits(StoreLimits.BLOB_BYTES_LEAST, 24, 1 << 20), changed -> {});
    }

    /** Runs the seed. Throws an AssertionError if a check fails. */
    static void run(long seed, Trace trace) throws InterruptedException {
        ReconcilerSimulation simulation = new ReconcilerSimulation(seed, trace);
        simulation.scheduler.run(simulation::conduct);
    }

    private void conduct() {
        note(plan.toString());
        ConfigRoot root = createTree();
        storm();

        // Every device ends with the newest state.
        root.reconcilers().resume(NAME);
        catchUp(root);

        // An idle reconciler writes its leases only, once it has saved its cursor.
        scheduler.rest(15 * SECOND);
        movedRefs.clear();
        int blobs = state.everWritten().size();
        long calls = trace.count();
        scheduler.rest(12 * SECOND);
        check(trace.count() - calls < IDLE_CALLS_MAX, "an idle reconciler asks the store without a pause");
        check(
                movedRefs.equals(Set.of(Instance.LEASE, "leases/deadlines"))
                        && blobs == state.everWritten().size(),
                "an idle reconciler writes " + movedRefs);

        // Another instance takes over, and repeats nothing.
        Instance holder = instances.stream()
                .filter(each -> each.name().equals(lease.getHolder()))
                .findAny()
                .orElseThrow();
        boolean isKilled = random.nextBoolean();
        if (isKilled) {
            holder.die();
        } else {
            holder.stop(Duration.ofSeconds(10));
        }
        long number = lease.getNumber();
        await("no takeover", isKilled ? 20 : 2, () -> lease.getNumber() > number);
        Network.edit(root, random);
        catchUp(root);

        check(Maintenance.verify(root).isSound(), "the store is damaged");
        instances.forEach(Instance::die);
        root.close();
    }

    /** Creates the tree and the records, and lets the model follow them; returns a root without faults. */
    private ConfigRoot createTree() {
        SimulatedProcess process = new SimulatedProcess("conductor", scheduler, 0);
        Faults none = new Faults(scheduler, trace, new CurrentRates(FaultRates.NONE), process);
        ConfigRoot root = open(process, new SimulatedStore(state, scheduler, none));
        var _ = Bridge.CORE.register(
                root, NAME, Network.PATTERN, root.name(), LogicalDevice.class, InstanceOptions.STORED, null);
        List<Device> devices = Network.DEVICES.stream()
                .map(path -> new Device(path, plan.fences(), plan.timeout().toNanos(), scheduler))
                .toList();
        model = new Model(
                ConfigRoot.builder(new InstantStore(state), SCHEMA)
                        .follow(false)
                        .clock(new SimulatedClock(this::now))
                        .load(Voltha.getDefaultInstance()),
                devices,
                scheduler,
                trace);
        model.update();
        state.listeners().add(this::moved);
        return root;
    }

    /** Runs in whichever thread has moved a ref, so no exception may reach that thread. */
    private void moved(String ref) {
        movedRefs.add(ref);
        boolean interrupted = Thread.interrupted();
        try {
            if (ref.equals(MAIN) || ref.equals(Instance.RECORDS)) {
                model().update();
            } else if (ref.equals(Instance.LEASE)) {
                long before = lease.getNumber();
                lease = Lease.parseFrom(Objects.requireNonNull(state.ref(ref)));
                if (lease.getNumber() != before) {
                    note(lease.getHolder() + " holds lease " + lease.getNumber());
                    model().takenOver();
                }
            }
        } catch (RuntimeException | InvalidProtocolBufferException e) {
            scheduler.failed(e);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void storm() {
        isStormy = true;
        currentRates.value = plan.faultRates();
        for (int i = 0; i < plan.instances(); i++) {
            String slot = "i" + i;
            new SimulatedThread(scheduler, null, () -> runInstances(slot), slot).start();
        }
        List<Thread> working = List.of(
                client("editor", 12, root -> Network.edit(root, random)),
                client("operator", 16, this::operate),
                client("reader", 8, this::read));
        scheduler.rest(120 * SECOND);
        note("the faults end");
        isStormy = false;
        currentRates.value = FaultRates.NONE;
        working.forEach(thread -> SystemCalls.await(thread, Long.MAX_VALUE));
        await(
                "the instances do not recover",
                120,
                () -> plan.instances()
                        == instances.stream().filter(Instance::isWell).count());
        hasRecovered = true;
    }

    /** Runs one instance after the other, until all have recovered from the faults. */
    private void runInstances(String slot) {
        for (int life = 0; !hasRecovered; life++) {
            Instance instance = new Instance(slot + "x" + life, this);
            instances.add(instance);
            instance.run();
            scheduler.rest(random.nextLong(10 * SECOND));
        }
    }

    /** Starts a thread that repeats a task until the faults end, in a new process after each crash. */
    private Thread client(String name, int pauseSecondsMax, Consumer<ConfigRoot> task) {
        Runnable lives = () -> {
            while (isStormy) {
                SimulatedProcess process = new SimulatedProcess(name, scheduler, random.nextLong());
                Thread main = process.thread("main", () -> repeat(process, pauseSecondsMax, task));
                main.start();
                SystemCalls.await(main, Long.MAX_VALUE);
            }
        };
        Thread thread = new SimulatedThread(scheduler, null, lives, name);
        thread.start();
        return thread;
    }

    private void repeat(SimulatedProcess process, int pauseSecondsMax, Consumer<ConfigRoot> task) {
        ConfigRoot root = open(process, new SimulatedStore(state, scheduler, faults(process)));
        while (isStormy) {
            try {
                task.accept(root);
            } catch (StoreException | ConfigException e) {
                note("failed: " + e);
            }
            scheduler.rest(random.nextLong(random.nextBoolean() ? pauseSecondsMax * SECOND : SECOND / 20));
        }
        root.close();
    }

    private void operate(ConfigRoot root) {
        Reconcilers reconcilers = root.reconcilers();
        String path = Network.any(Network.DEVICES, random);
        switch (random.nextInt(10)) {
            case 0, 1 -> model().retrying(path, () -> reconcilers.retry(NAME, path));
            case 2 -> {
                reconcilers.pause(NAME, "operator");
                long paused = scheduler.now();
                scheduler.rest(random.nextLong(15 * SECOND));
                for (Device device : model().devices()) {
                    long calls = device.callsSince(paused);
                    device.check(
                            calls == 0 || ReconcilerExemption.CALL_DURING_PAUSE.excuses(calls == 1),
                            "calls begin during a pause");
                }
                reconcilers.resume(NAME);
            }
            case 3 -> reconcilers.resume(NAME);
            case 4, 5, 6 -> {
                var _ = root.prune(Retention.lastCommits(1 + random.nextInt(3)).grace(Duration.ZERO));
            }
            default -> {
                var _ = root.collectGarbage();
            }
        }
    }

    private void read(ConfigRoot root) {
        long began = scheduler.now();
        ReconcilerStatus status = root.reconcilers().status(NAME);
        if (status.hasArrived()) {
            model().checkArrived(Objects.requireNonNull(status.commit()), began);
        }
        List<String> newest = root.refresh()
                .log()
                .limit(4)
                .map(Commit::id)
                .map(CommitId::toString)
                .toList();
        root.reconcilers().arrivals(NAME, newest).forEach(model()::check);
    }

    /** Waits until all is applied. Only a target whose newest state was refused for good needs a retry. */
    private void catchUp(ConfigRoot root) {
        Model checks = model();
        BooleanSupplier isQuiet = () -> checks.devices().stream()
                        .noneMatch(device -> device.hasOpenCall() || device.hasUnrecordedLateCall())
                && checks.pending().values().stream().allMatch(target -> target.state() == TargetStatus.State.FAILED);
        await("the devices do not catch up", 180, isQuiet);
        if (!checks.pending().isEmpty()) {
            checks.checkRefusals();
            ReconcilerExemption.PERMANENT_FAILURE.use();
            long _ = root.reconcilers().retryAll(NAME);
            await("a retry has no effect", 10, () -> checks.pending().isEmpty());
        }
        checks.devices().forEach(checks::checkStatus);
        check(root.reconcilers().arrivals(NAME, List.of(root.name())).get(0).isComplete(), "the head does not arrive");
    }

    private void await(String failure, int secondsMax, BooleanSupplier condition) {
        for (int waited = 0; !condition.getAsBoolean(); waited++) {
            check(
                    waited < secondsMax,
                    failure + " within " + secondsMax + " s; pending: "
                            + model().pending().values());
            scheduler.rest(SECOND);
        }
    }

    private static void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }

    // What processes need

    /** Opens the tree with a wall clock of its own. */
    ConfigRoot open(SimulatedProcess process, KvStore store) {
        long skew = random.nextLong(-plan.skew().toNanos(), plan.skew().toNanos());
        return insist(() -> ConfigRoot.builder(store, SCHEMA)
                .follow(false)
                .clock(new SimulatedClock(() -> now().plusNanos(skew)))
                .cacheBytes(plan.cacheBytes())
                .pollInterval(POLL)
                .executor(delivery -> process.thread("delivery", delivery).start())
                .open(Network.initial()));
    }

    Reconciler.Builder<LogicalDevice> settings(ConfigRoot root) {
        return Reconciler.builder(root, NAME, Network.PATTERN, LogicalDevice.class)
                .concurrency(plan.concurrency())
                .timeout(plan.timeout())
                .backoff(Duration.ofSeconds(1), Duration.ofSeconds(8));
    }

    /** Repeats a call until the store carries it out. */
    <R> R insist(Supplier<R> work) {
        while (true) {
            try {
                return work.get();
            } catch (StoreException | ConfigException e) {
                note("failed: " + e);
                scheduler.rest(SECOND);
            }
        }
    }

    /** Returns true with some probability, as long as there are faults. */
    boolean strikes(double probability) {
        return isStormy && random.nextDouble() < probability;
    }

    void note(String what) {
        trace.add(scheduler.now(), scheduler.current().getName(), what);
    }

    Faults faults(SimulatedProcess process) {
        return new Faults(scheduler, trace, currentRates, process);
    }

    long leaseNumber() {
        return lease.getNumber();
    }

    Model model() {
        return Objects.requireNonNull(model);
    }

    ReconcilerPlan plan() {
        return plan;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    SimulatedState state() {
        return state;
    }

    private Instant now() {
        return BEGIN.plusNanos(scheduler.now());
    }
}
