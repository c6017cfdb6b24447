package io.revtree.reconciler;

import io.revtree.ConfigRoot;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.workflow.reconciler.edit.Assignment;
import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.ledger.LedgerSnapshot;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.reconciler.Call.Outcome;
import io.revtree.reconciler.internal.engine.Dispatcher;
import io.revtree.reconciler.internal.engine.Engine;
import io.revtree.reconciler.internal.engine.RateLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** The calls of a {@link Driver} in this process, which only the holder of the lease begins. A failed round keeps its outcomes for the next. */
final class DriverDispatcher implements Dispatcher {

    private final Ledger ledger;
    private final ReconcilerSettings<?> settings;
    private final OpenCalls calls;
    private final Engine engine;
    private final Queue<Outcome> arrived = new ConcurrentLinkedQueue<>();

    // Used by the engine's thread alone:
    private final List<Outcome> unrecorded = new ArrayList<>();
    private final RateLimit rate;
    private final FeedbackLoops loops = new FeedbackLoops();
    private final @Nullable DriftSweep sweep;
    private @Nullable DueQueue queue;
    private long turn;

    DriverDispatcher(ConfigRoot root, Ledger ledger, ReconcilerSettings<?> settings) {
        this.ledger = ledger;
        this.settings = settings;
        this.calls = new OpenCalls(ledger.name(), settings.limits());
        this.rate = new RateLimit(settings.limits().callsPerSecond());
        ReconcilerSettings.Observing<?> observing = settings.observing();
        this.sweep = observing == null ? null : new DriftSweep(observing.interval());
        this.engine = new Engine(root, ledger, this, settings.instance(), settings.check());
    }

    Engine start() {
        engine.start();
        calls.start();
        return engine;
    }

    @Override
    public CallLimits limits(LedgerEdit edit) {
        return settings.limits();
    }

    @Override
    public boolean needsLease() {
        return true;
    }

    /** Gives the free slots to the urgent targets, and the rest to as many others as the rate allows. */
    @Override
    public Batch next(long tenure) {
        for (Outcome outcome = arrived.poll(); outcome != null; outcome = arrived.poll()) {
            unrecorded.add(outcome);
            if (outcome.isEnd()) {
                outcome.call().collected();
            }
        }
        if (queue != null && queue.tenure() != tenure) {
            queue = null;
        }
        if (queue == null || engine.isStopping()) {
            return new DriverBatch(tenure, Selection.NONE, Selection.NONE);
        }
        OpenCalls.Slots slots = calls.slots();
        Selection urgent = Selection.of(queue.urgent(), slots, false, this::isBusy, turn);
        boolean observes = sweep != null && sweep.nanosToNext() <= 0;
        Selection others =
                Selection.of(queue.ordinary(), urgent.leaves(slots, rate.available()), observes, this::isBusy, turn);
        turn += urgent.isEmpty() && others.isEmpty() ? 0 : 1;
        return new DriverBatch(tenure, urgent, others);
    }

    @Override
    public void follow(LedgerSnapshot snapshot, long tenure) {
        if (queue == null) {
            queue = new DueQueue(tenure, ledger.clock(), settings.limits());
        }
        queue.update(snapshot);
        loops.follow(snapshot);
    }

    private boolean isBusy(String path) {
        return calls.has(path) || loops.holds(path);
    }

    @Override
    public long nanosToNext() {
        OpenCalls.Slots slots = calls.slots();
        if (queue == null || slots.free() <= 0) {
            return Long.MAX_VALUE;
        }
        DueQueue.Lane urgent = queue.urgent();
        DueQueue.Lane ordinary = queue.ordinary();
        long next = Math.min(
                loops.nanosToNext(), urgent == null ? Long.MAX_VALUE : urgent.nanosToCall(slots, this::isBusy));
        if (ordinary == null) {
            return next;
        }
        long work = ordinary.nanosToCall(slots, this::isBusy);
        if (sweep != null && slots.slow() > 0) {
            work = Math.min(work, sweep.nanosToNext());
        }
        return Math.min(next, Math.max(work, rate.nanosToNext()));
    }

    @Override
    public boolean expectsOutcomes() {
        return !calls.haveAllEnded();
    }

    @Override
    public boolean isIdle() {
        return calls.isEmpty();
    }

    @Override
    public void leaseChanged() {
        calls.watchAgain();
    }

    @Override
    public void interruptCalls() {
        calls.abandonAll();
    }

    @Override
    public void close() {
        calls.abandonAll();
        calls.close();
    }

    private void forgetOutcomes() {
        unrecorded.stream().filter(Outcome::isEnd).map(Outcome::call).forEach(call -> {
            calls.forget(call);
            call.reportTo(loops);
        });
        unrecorded.clear();
    }

    private final class DriverBatch implements Batch {
        private final long tenure;
        private final Selection urgent;
        private final Selection selected;

        DriverBatch(long tenure, Selection urgent, Selection selected) {
            this.tenure = tenure;
            this.urgent = urgent;
            this.selected = selected;
        }

        @Override
        public boolean isEmpty() {
            return unrecorded.isEmpty() && urgent.isEmpty() && selected.isEmpty();
        }

        @Override
        public CallStep recordOutcomes(LedgerEdit edit) {
            unrecorded.forEach(outcome -> outcome.edit().accept(edit));
            return holdsLease -> holdsLease ? beginCalls(edit) : DriverDispatcher.this::forgetOutcomes;
        }

        private Runnable beginCalls(LedgerEdit edit) {
            Duration timeout = settings.limits().timeout();
            boolean isPaused = edit.brakes().isPaused();
            Selection ordinary = isPaused ? Selection.NONE : selected;
            List<Assignment> urgentRetries = edit.calls().begin(urgent.retries(), timeout);
            List<Assignment> urgentFresh = edit.calls().begin(urgent.fresh(), timeout);
            List<Assignment> retries = edit.calls().begin(ordinary.retries(), timeout);
            List<Assignment> fresh = edit.calls().begin(ordinary.fresh(), timeout);
            List<Assignment> observations = sweep != null && ordinary.observations() > 0
                    ? edit.drift().observations(sweep.position(), ordinary.observations(), calls::has)
                    : List.of();
            return () -> {
                forgetOutcomes();
                start(urgentRetries, false);
                start(urgentFresh, true);
                start(retries, false);
                start(fresh, true);
                start(observations, false);
                rate.take(retries.size() + fresh.size() + observations.size());
                if (!isPaused && sweep != null) {
                    sweep.passed(observations, selected.observations());
                }
            };
        }

        private void start(List<Assignment> assignments, boolean isFresh) {
            for (Assignment assignment : assignments) {
                calls.begin(new Call(
                        ledger.name(),
                        settings,
                        assignment,
                        isFresh,
                        loops.isLoop(assignment),
                        engine.lease(),
                        tenure,
                        outcome -> {
                            arrived.add(outcome);
                            engine.wake();
                        }));
            }
            if (!assignments.isEmpty()) {
                calls.watchAgain();
            }
        }

        @Override
        public void failed(Throwable fault) {
            if (fault instanceof ReconcilerException) {
                forgetOutcomes(); // the records are gone, or are of no use to this instance any more
            }
        }
    }
}
