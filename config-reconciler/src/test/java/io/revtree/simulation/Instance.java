package io.revtree.simulation;

import io.revtree.ConfigRoot;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.reconciler.Target;
import io.revtree.sample.LogicalDevice;
import io.revtree.simulation.Device.Call;
import io.revtree.store.BlobId;
import io.revtree.store.StoreException;
import io.revtree.store.UnknownOutcomeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Process with one instance of the reconciler. Mishaps strike it at its calls of the store and within its driver. */
final class Instance extends SimulatedProcess {

    static final String RECONCILER = "push";
    static final String RECORDS = "heads/~reconciler/" + RECONCILER;
    static final String LEASE = "leases/reconciler/" + RECONCILER;

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    /** Longer than a takeover and the longest time-out together. */
    private static final long MISHAP_NANOS_MAX = 60 * SECOND;

    /** A time in which the process was stalled, or had trouble with the store. */
    private record Disturbance(long from, long until) {}

    private final ReconcilerSimulation simulation;
    private final Scheduler scheduler;
    private final Random random;
    private final Model model;
    private final Thread main = thread("main", this::live);
    private final List<Disturbance> disturbances = new ArrayList<>();
    private @Nullable Reconciler reconciler;
    private @Nullable Duration grace;
    private long graceEnd = Long.MAX_VALUE;
    private long goneAt = Long.MAX_VALUE;
    private long leaseAtLastWrite;

    Instance(String name, ReconcilerSimulation simulation) {
        super(name, simulation.scheduler(), simulation.scheduler().random().nextLong());
        this.simulation = simulation;
        this.scheduler = simulation.scheduler();
        this.random = scheduler.random();
        this.model = simulation.model();
    }

    /** Runs the process until it has stopped or died. */
    void run() {
        main.start();
        SystemCalls.await(main, Long.MAX_VALUE);
    }

    /** Asks for an orderly stop. Calls that ignore their interrupt outlive it. */
    void stop(Duration grace) {
        this.grace = grace;
        SystemCalls.unpark(main);
    }

    /** Returns whether the instance runs, and has not been disturbed for a while. */
    boolean isWell() {
        return reconciler != null
                && grace == null
                && !isDead()
                && wasUndisturbed(scheduler.now() - Device.RECORDING_NANOS, Device.RECORDING_NANOS);
    }

    boolean isGone() {
        return goneAt != Long.MAX_VALUE;
    }

    /** Returns whether the process has lived for some time on end without a disturbance, after a moment. */
    boolean wasUndisturbed(long after, long nanos) {
        long from = after;
        for (Disturbance disturbance : disturbances) {
            if (disturbance.from - from >= nanos) {
                break;
            }
            from = Math.max(from, disturbance.until);
        }
        return Math.min(goneAt, scheduler.now()) - from >= nanos;
    }

    private void live() {
        try {
            ConfigRoot root = simulation.open(this, new Store());
            Reconciler started = simulation.insist(
                    () -> simulation.settings(root).instance(name()).start(this::drive));
            reconciler = started;
            while (grace == null) {
                SystemCalls.parkNanos(this, Long.MAX_VALUE);
            }
            note("stops within " + grace);
            graceEnd = scheduler.now() + grace.toNanos();
            started.stop(grace);
            scheduler.rest(random.nextBoolean() ? 20 * SECOND : 0); // an open root lets it record late calls
            root.close();
        } finally {
            goneAt = scheduler.now();
        }
    }

    /** Returns whether the results of calls still count. Only a thread of this process may ask. */
    private boolean isInCharge() {
        return reconciler != null && reconciler.isActive() && scheduler.now() < graceEnd;
    }

    // The driver

    private void drive(Target<LogicalDevice> target) throws IOException {
        Device device = model.device(target.path());
        int commit = model.number(target.commit());
        Call call = new Call(this, target.number(), commit, model.wanted(device, commit), scheduler.now());
        long tenure = simulation.leaseNumber();
        note(target.path() + " begins " + call);
        device.begin(call);
        try {
            checkCertainty(target, device);
            linger();
            String given = target.isRemoved() ? Network.BLANK : Network.configuration(target.wanted(), target.view());
            device.check(given.equals(call.configuration), call + " is given '" + given + "'");
            apply(device, call);
            linger();
            call.hasSucceeded = !Thread.currentThread().isInterrupted();
        } finally {
            if (!isDead()) {
                call.ended = scheduler.now();
                call.isLate = !isInCharge() || tenure != simulation.leaseNumber();
                note(target.path() + " ends call " + call.number + (call.counts() ? "" : " without success"));
            }
        }
    }

    private void checkCertainty(Target<LogicalDevice> target, Device device) {
        Device.Write last = device.last();
        LogicalDevice applied = target.applied();
        device.check(
                !target.isCertain()
                        || (applied != null && last.configuration().startsWith(Network.text(applied)))
                        || ReconcilerExemption.FALSE_CERTAINTY.excuses(last.isLate()),
                "call " + target.number() + " is certain of the applied state, but the device has " + last);
    }

    private void apply(Device device, Call call) throws IOException {
        boolean fails = simulation.strikes(simulation.plan().failures());
        if (!fails || random.nextBoolean()) {
            String written = fails && random.nextBoolean() ? Device.GARBLED : call.configuration;
            if (!device.write(call, written)) {
                throw new IOException("fenced");
            }
            note(device.path() + " gets '" + written + "'");
            model.checkStatus(device);
        }
        if (fails && random.nextInt(4) == 0) {
            throw new PermanentFailure(call.configuration);
        } else if (fails) {
            throw new IOException("unreachable");
        }
    }

    /** Lets a call take a moment, or hang with or without regard for interrupts. */
    private void linger() throws IOException {
        mishap(simulation.plan().mishaps() * 8);
        if (!simulation.strikes(simulation.plan().hangs())) {
            scheduler.rest(random.nextLong(random.nextInt(4) == 0 ? 2 * SECOND : SECOND / 100));
        } else if (random.nextBoolean()) {
            scheduler.rest(random.nextLong(MISHAP_NANOS_MAX));
        } else {
            while (!Thread.currentThread().isInterrupted()) {
                SystemCalls.parkNanos(this, Long.MAX_VALUE);
            }
            throw new IOException("interrupted");
        }
    }

    // Mishaps

    private void mishap(double probability) {
        if (!simulation.strikes(probability)) {
            return;
        }
        long nanos = random.nextLong(random.nextBoolean() ? MISHAP_NANOS_MAX : MISHAP_NANOS_MAX / 3);
        switch (random.nextInt(6)) {
            case 0 -> {
                note("dies");
                die();
                throw new Crash();
            }
            case 1 -> stop(Duration.ofSeconds(random.nextInt(3)));
            case 2, 3 -> {
                disturb("loses the store", nanos);
                cutOff(nanos);
            }
            case 4 -> {
                disturb("stalls", nanos);
                stall(nanos);
                scheduler.step();
            }
            default -> {
                disturb("stalls in this thread", nanos);
                scheduler.rest(nanos);
            }
        }
    }

    private void disturb(String how, long nanos) {
        note(how + " for " + nanos / 1_000_000 + " ms");
        disturbances.add(new Disturbance(scheduler.now(), scheduler.now() + nanos));
    }

    private void note(String what) {
        simulation.note(what);
    }

    /** The store of this process, with a chance of a mishap before and after each call that matters. */
    private final class Store extends SimulatedStore {

        Store() {
            super(simulation.state(), simulation.scheduler(), simulation.faults(Instance.this));
        }

        @Override
        public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
            return call("", () -> super.readBlobs(ids));
        }

        @Override
        public void writeBlobs(Map<BlobId, byte[]> blobs) {
            boolean _ = call("", () -> {
                super.writeBlobs(blobs);
                return true;
            });
        }

        @Override
        public byte @Nullable [] readRef(String name) {
            return this.<byte @Nullable []>call("", () -> super.readRef(name));
        }

        @Override
        public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
            return call(name, () -> super.compareAndSetRef(name, expected, next));
        }

        @Override
        public boolean publish(
                Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
            return call(ref, () -> super.publish(blobs, ref, expected, next));
        }

        @Override
        boolean moveRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
            boolean moved = super.moveRef(name, expected, next);
            if (moved && name.equals(RECORDS)) {
                // A write may have begun under a lease that this process has lost and won again since.
                boolean spansLeases = leaseAtLastWrite != 0 && leaseAtLastWrite != simulation.leaseNumber();
                leaseAtLastWrite = simulation.leaseNumber();
                if (scheduler.current().process != Instance.this || !isInCharge() || spansLeases) {
                    model.noteUncertainWrite();
                }
            }
            return moved;
        }

        private <R extends @Nullable Object> R call(String written, Supplier<R> call) {
            double probability = simulation.plan().mishaps() * (written.equals(RECORDS) ? 4 : 0.5);
            mishap(probability);
            try {
                R result = call.get();
                mishap(probability);
                return result;
            } catch (StoreException e) {
                disturbances.add(new Disturbance(scheduler.now(), scheduler.now()));
                if (e instanceof UnknownOutcomeException && written.equals(RECORDS)) {
                    model.noteUncertainWrite();
                }
                throw e;
            }
        }
    }
}
