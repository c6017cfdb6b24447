package io.revtree.reconciler.internal.engine;

import io.revtree.ConfigRoot;
import io.revtree.FaultKind;
import io.revtree.InvalidPathException;
import io.revtree.Maintenance;
import io.revtree.Maintenance.CollectOptions;
import io.revtree.NodeNotFoundException;
import io.revtree.Registration;
import io.revtree.RevisionNotFoundException;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.lease.LeaseKeeper;
import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.ledger.LedgerSnapshot;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.reconciler.Reconciler;
import io.revtree.reconciler.WaveCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread of one instance that records and begins calls. It works in rounds, each of them one transaction on the records:
 *
 * <ol>
 *   <li>The records are compared with the head of the branch, which makes targets due.
 *   <li>If the store has gone back in time, all targets become uncertain, and the reconciler pauses.
 *   <li>The outcomes of all calls that have ended are recorded.
 *   <li>The brakes apply. The holder of the lease advances the roll-outs by the outcomes, the time and the verdict of a check.
 *   <li>The {@link Dispatcher} records the beginning of as many calls as there are free slots, for targets that no roll-out holds. Targets
 *       that are due because a commit was rolled back go first, and pass the brakes.
 * </ol>
 *
 * These calls start only after the commit. Thread-safe.
 */
public final class Engine {

    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);
    private static final Logger SAFEGUARDS = LoggerFactory.getLogger("io.revtree.reconciler.Reconciler.safeguards");

    /** Time for which a cursor that only moved stays unsaved; every reader of the status repeats that comparison. */
    private static final long CURSOR_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Time that a round waits for open calls. Quick ones then share a transaction, which doubles their rate. */
    private static final long LINGER_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private static final long AFTER_FAULT_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long AFTER_FAULT_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);
    private static final long FAILING_NANOS_MAX = TimeUnit.SECONDS.toNanos(15);
    private static final long AFTER_INTERRUPT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long COLLECTED_PER_SECOND_MAX = 50_000;

    private final ConfigRoot root;
    private final Ledger ledger;
    private final LeaseKeeper lease;
    private final Dispatcher dispatcher;
    private final Thread thread;

    /** The number of times that the lease was seen to go back. */
    private final AtomicLong setbacks = new AtomicLong();

    private volatile Registration onClose = () -> {};
    private volatile Registration deadlines = () -> {};
    private volatile @Nullable Thread collector;
    private volatile @Nullable String problem;
    private volatile boolean isSignalled;
    private volatile boolean isStopping;

    // Used by the thread alone:
    private final WaveChecker checker;

    /** The state of the records that the dispatcher has taken over. */
    private @Nullable LedgerSnapshot known;

    private @Nullable Registration hints;
    private @Nullable String pause;
    private boolean wasUnbraked;
    private List<String> alarms = List.of();

    /** The tenure that the records have; 0 for none. */
    private long claimed;

    private long recordedSetbacks;
    private long lastCall;
    private long failingSinceNanos;
    private long cursorSavedNanos = SystemCalls.nanoTime();

    /** @param instance the name of this process in the status; empty for its host and id */
    public Engine(ConfigRoot root, Ledger ledger, Dispatcher dispatcher, String instance, @Nullable WaveCheck check) {
        this.root = root;
        this.ledger = ledger;
        this.dispatcher = dispatcher;
        this.lease = new LeaseKeeper(ledger.lease(), instance, ledger::register, () -> {
            dispatcher.leaseChanged();
            wake();
        });
        this.thread = SystemCalls.daemon(this::run, "revtree-reconciler-" + ledger.name());
        this.checker = new WaveChecker(ledger.name(), check, this::wake);
    }

    public void start() {
        onClose = ledger.onClose(() -> stop(Duration.ZERO));
        deadlines = root.keepDeadlines();
        lease.onSetback(evidence -> {
            ledger.wentBack(evidence);
            setbacks.incrementAndGet();
            wake();
        });
        thread.start();
        lease.start();
    }

    public LeaseKeeper lease() {
        return lease;
    }

    public boolean isStopping() {
        return isStopping;
    }

    public @Nullable String problem() {
        String ofLease = lease.problem();
        return ofLease != null ? ofLease : problem;
    }

    /** Stops in order. The thread lives on while a call ignores its interrupt, to record that call's end. */
    public void stop(Duration grace) {
        isStopping = true;
        wake();
        SystemCalls.await(thread, TimeUnit.NANOSECONDS.convert(grace));
        dispatcher.interruptCalls();
        SystemCalls.await(thread, AFTER_INTERRUPT_NANOS);
        lease.stop();
        dispatcher.leaseChanged();
        Thread collecting = collector;
        if (collecting != null) {
            collecting.interrupt();
            SystemCalls.unpark(collecting);
            SystemCalls.await(collecting, AFTER_INTERRUPT_NANOS);
        }
        deadlines.close();
        onClose.close();
    }

    /** Asks for a round. */
    public void wake() {
        isSignalled = true;
        SystemCalls.unpark(thread);
    }

    private void run() {
        long afterFault = AFTER_FAULT_NANOS_MIN;
        while (!ledger.isClosed()) {
            boolean isLast = isStopping;
            isSignalled = false;
            try {
                round();
                afterFault = AFTER_FAULT_NANOS_MIN;
                if (isLast && dispatcher.isIdle()) {
                    break;
                }
                await(LINGER_NANOS, () -> !dispatcher.expectsOutcomes());
                await(
                        Math.min(nanosToPoll(), isStopping ? Long.MAX_VALUE : dispatcher.nanosToNext()),
                        () -> isSignalled);
            } catch (Throwable e) { // the lease is renewed whatever happens here, so this thread must not end
                if (isLast && dispatcher.isIdle()) {
                    break;
                }
                failed(e);
                Retries.rest(afterFault);
                afterFault = Math.min(2 * afterFault, AFTER_FAULT_NANOS_MAX);
            }
        }
        if (hints != null) {
            hints.close();
        }
        dispatcher.close();
        checker.abandon();
    }

    /** One park is not enough: a transaction wakes its own thread, so the next park returns at once. */
    private void await(long nanos, BooleanSupplier isOver) {
        long began = SystemCalls.nanoTime();
        for (long left = nanos; left > 0 && !isOver.getAsBoolean(); left = nanos - (SystemCalls.nanoTime() - began)) {
            SystemCalls.parkNanos(this, left);
        }
    }

    private void round() {
        long tenure = lease.tenure();
        if (claimed != 0 && claimed != tenure) {
            claimed = 0;
            known = dispatcher.needsLease() ? null : known;
            checker.abandon();
        }
        Dispatcher.Batch batch = dispatcher.next(tenure);
        boolean isQuiet =
                !checker.hasVerdict() && batch.isEmpty() && setbacks.get() == recordedSetbacks && problem == null;
        if (isQuiet && tenure == 0 && dispatcher.needsLease()) {
            return;
        }
        listen();
        boolean savesCursor = isStopping || SystemCalls.nanoTime() - cursorSavedNanos >= CURSOR_NANOS;
        if (isQuiet && known != null && claimed == tenure && ledger.isSettled(known, savesCursor)) {
            return;
        }
        Round round = new Round(tenure, batch);
        LedgerSnapshot snapshot;
        try {
            snapshot = ledger.edit(savesCursor, round::edit);
        } catch (RuntimeException | Error e) {
            batch.failed(e);
            if (e instanceof ReconcilerException
                    && FaultKind.of(e) == FaultKind.NOT_FOUND
                    && tenure != 0
                    && !isStopping) {
                ledger.register();
            }
            throw e;
        }
        cursorSavedNanos = savesCursor ? SystemCalls.nanoTime() : cursorSavedNanos;
        round.committed();
        follow(snapshot, tenure, round.recordedLease);
        succeeded();
    }

    private void follow(LedgerSnapshot snapshot, long tenure, long recordedLease) {

        known = null;
        if (tenure != 0 && recordedLease != tenure) {
            lease.outbid(recordedLease);
            dispatcher.leaseChanged();
            return;
        }
        if (tenure != 0 || !dispatcher.needsLease()) {
            dispatcher.follow(snapshot, tenure);
            known = snapshot;
        }
        if (tenure != 0) {
            logChanges(snapshot, tenure);
            claimed = tenure;
            checker.follow(snapshot);
        }
    }

    private void logChanges(LedgerSnapshot snapshot, long tenure) {
        if (tenure != claimed) {
            LOG.info("Reconciler {}: this instance holds the lease", ledger.name());
        }
        String why = snapshot.whyPaused(ledger.name());
        if (why != null && pause == null) {
            LOG.warn("Reconciler {} is {}", ledger.name(), why);
        }
        pause = why;
        String halted = alarms.containsAll(snapshot.alarms()) ? null : snapshot.whyHalted(ledger.name());
        if (halted != null) {
            LOG.warn("Reconciler {}: {}", ledger.name(), halted);
        }
        alarms = snapshot.alarms();
    }

    /** Registers for the store's hints. If that fails, the polls notice changes, and the next round registers again. */
    private void listen() {
        try {
            hints = hints == null ? ledger.onChange(this::wake) : hints;
        } catch (RuntimeException e) {
            LOG.debug("Reconciler {} gets no change notifications from the store, and polls it", ledger.name(), e);
        }
    }

    /** Returns the interval of polls, or the time until a roll-out can take a step if that is shorter. */
    private long nanosToPoll() {
        Instant now = ledger.clock().instant();
        Instant poll = now.plus(ledger.pollInterval());
        return Duration.between(now, known != null && known.nextEvent().isBefore(poll) ? known.nextEvent() : poll)
                .toNanos();
    }

    /** Notes a failed round. Unless the branch or the pattern is gone, the fault may be this instance's own: another one gets a try. */
    private void failed(Throwable fault) {
        long now = SystemCalls.nanoTime();
        if (problem == null && !ledger.isClosed()) {
            LOG.warn("Reconciler {} cannot work, and keeps trying: {}", ledger.name(), fault.toString());
            LOG.debug("Reconciler {} cannot work", ledger.name(), fault);
        }
        boolean isOfTree = fault instanceof RevisionNotFoundException
                || fault instanceof NodeNotFoundException
                || fault instanceof InvalidPathException;
        if (problem == null || lease.tenure() == 0 || isOfTree) {
            failingSinceNanos = now;
        } else if (now - failingSinceNanos >= FAILING_NANOS_MAX) {
            failingSinceNanos = now;
            lease.standBack();
        }
        problem = Objects.requireNonNullElse(fault.getMessage(), fault.toString());
    }

    private void succeeded() {
        if (problem != null) {
            LOG.info("Reconciler {} works again", ledger.name());
            problem = null;
        }
    }

    private void collectGarbage() {
        try {
            var _ = Maintenance.collectGarbage(
                    root, CollectOptions.standard().withObjectsPerSecondMax(COLLECTED_PER_SECOND_MAX));
        } catch (RuntimeException e) {
            if (!isStopping) {
                LOG.warn("Reconciler {} could not collect garbage: {}", ledger.name(), e.toString());
            }
        } finally {
            collector = null;
        }
    }

    /** One transaction, and the findings of its last run. */
    private final class Round {
        private final long tenure;
        private final Dispatcher.Batch batch;
        private Runnable startCalls = () -> {};
        private long recordedLease;
        private long seenSetbacks;
        private long callBefore;
        private long callAfter;
        private boolean collects;
        private @Nullable String unbraked;

        Round(long tenure, Dispatcher.Batch batch) {
            this.tenure = tenure;
            this.batch = batch;
        }

        void edit(LedgerEdit edit) {
            seenSetbacks = setbacks.get();
            callBefore = edit.lastCall();
            if (seenSetbacks != recordedSetbacks || callBefore < lastCall) {
                edit.markAsCopy(lastCall);
            }
            Dispatcher.CallStep calls = batch.recordOutcomes(edit);
            recordedLease = edit.claim(tenure);
            boolean holds = tenure != 0 && recordedLease == tenure && lease.tenure() == tenure;
            CallLimits limits = dispatcher.limits(edit);
            if (holds || !dispatcher.needsLease()) {
                edit.brakes().apply(limits);
                unbraked = edit.brakes().warning(limits);
            }
            if (holds) {
                checker.recordVerdict(edit);
                edit.repeatOutdatedCalls();
                edit.advanceRollouts();
            }
            startCalls = calls.beginCalls(holds);
            collects = holds && limits.collectsGarbage() && collector == null && !isStopping && edit.beginsCollection();
            callAfter = edit.lastCall();
        }

        /** Keeps the numbers below which the store must not fall, and starts what the transaction has begun. */
        void committed() {
            if (callBefore < lastCall) {
                lease.forgetRenewals();
                ledger.wentBack(
                        "the reconciler " + ledger.name() + " went from call " + lastCall + " back to " + callBefore);
            }
            if (unbraked != null && !wasUnbraked) {
                SAFEGUARDS.warn(
                        "Reconciler {}: {}. If that is a mistake, run revtree pause {}, and revert the commit",
                        ledger.name(),
                        unbraked,
                        ledger.name());
            }
            wasUnbraked = unbraked != null;
            lastCall = callAfter;
            recordedSetbacks = seenSetbacks;
            startCalls.run();
            if (collects) {
                Thread collecting = SystemCalls.daemon(Engine.this::collectGarbage, "revtree-collector");
                collector = collecting;
                collecting.start();
            }
        }
    }
}
