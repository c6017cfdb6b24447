package io.revtree.reconciler;

import io.revtree.CollectOptions;
import io.revtree.ConfigRoot;
import io.revtree.FaultKind;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.ReconcilerException;
import io.revtree.Registration;
import io.revtree.RevisionNotFoundException;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.lease.LeaseKeeper;
import io.revtree.internal.workflow.ledger.Agenda;
import io.revtree.internal.workflow.ledger.Assignment;
import io.revtree.internal.workflow.ledger.Ledger;
import io.revtree.internal.workflow.ledger.LedgerEdit;
import io.revtree.reconciler.Call.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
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
 *   <li>The holder of the lease applies the brakes, and advances the roll-outs by the outcomes, the time and the verdict of a check.
 *   <li>It records the beginning of as many calls as there are free slots, for targets that no roll-out holds. Targets
 *       that are due because a commit was rolled back go first, and pass the brakes.
 * </ol>
 *
 * These calls start only after the commit. A round that fails is repeated with the same outcomes. Thread-safe.
 */
final class Engine {

    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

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
    private final ReconcilerSettings<?> settings;
    private final LeaseKeeper lease;
    private final OpenCalls calls;
    private final Thread thread;
    private final Queue<Outcome> arrived = new ConcurrentLinkedQueue<>();

    /** The number of times that the lease was seen to go back. */
    private final AtomicLong setbacks = new AtomicLong();

    private volatile Registration onClose = () -> {};
    private volatile Registration deadlines = () -> {};
    private volatile @Nullable Thread collector;
    private volatile @Nullable String problem;
    private volatile boolean isSignalled;
    private volatile boolean isStopping;

    // Used by the thread alone:
    private final List<Outcome> unrecorded = new ArrayList<>();
    private final RateLimit rate;
    private final WaveChecker checker;
    private final @Nullable DriftSweep sweep;
    private @Nullable DueQueue queue;
    private @Nullable Registration hints;
    private @Nullable String pause;
    private @Nullable String halt;
    private long turn;
    private long recordedSetbacks;
    private long lastCall;
    private long failingSinceNanos;
    private long cursorSavedNanos = SystemCalls.nanoTime();

    Engine(ConfigRoot root, Ledger ledger, ReconcilerSettings<?> settings) {
        this.root = root;
        this.ledger = ledger;
        this.settings = settings;
        this.calls = new OpenCalls(ledger.name(), settings.concurrency());
        this.lease = new LeaseKeeper(ledger.lease(), settings.instance(), ledger::register, () -> {
            calls.watchAgain();
            wake();
        });
        this.thread = SystemCalls.daemon(this::run, "revtree-reconciler-" + ledger.name());
        this.checker = new WaveChecker(ledger.name(), settings.check(), this::wake);
        this.rate = new RateLimit(settings.brakes().callsPerSecond());
        ReconcilerSettings.Observing<?> observing = settings.observing();
        this.sweep = observing == null ? null : new DriftSweep(observing.interval());
    }

    void start() {
        onClose = ledger.onClose(() -> stop(Duration.ZERO));
        deadlines = root.keepDeadlines();
        lease.onSetback(evidence -> {
            ledger.wentBack(evidence);
            setbacks.incrementAndGet();
            wake();
        });
        calls.start();
        thread.start();
        lease.start();
    }

    boolean isActive() {
        return lease.tenure() != 0;
    }

    @Nullable
    String problem() {
        String ofLease = lease.problem();
        return ofLease != null ? ofLease : problem;
    }

    /** Stops in order. The thread lives on while a call ignores its interrupt, to record that call's end. */
    void stop(Duration grace) {
        isStopping = true;
        wake();
        SystemCalls.await(thread, TimeUnit.NANOSECONDS.convert(grace));
        calls.abandonAll();
        SystemCalls.await(thread, AFTER_INTERRUPT_NANOS);
        lease.stop();
        calls.watchAgain();
        Thread collecting = collector;
        if (collecting != null) {
            collecting.interrupt();
            SystemCalls.unpark(collecting);
            SystemCalls.await(collecting, AFTER_INTERRUPT_NANOS);
        }
        deadlines.close();
        onClose.close();
    }

    private void wake() {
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
                if (isLast && calls.isEmpty()) {
                    break;
                }
                await(LINGER_NANOS, calls::haveAllEnded);
                await(nanosToNextRound(), () -> isSignalled);
            } catch (Throwable e) { // the lease is renewed whatever happens here, so this thread must not end
                if (isLast && calls.isEmpty()) {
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
        calls.abandonAll();
        calls.close();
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
        for (Outcome outcome = arrived.poll(); outcome != null; outcome = arrived.poll()) {
            unrecorded.add(outcome);
            if (outcome.isEnd()) {
                outcome.call().collected();
            }
        }
        long tenure = lease.tenure();
        if (queue != null && queue.tenure() != tenure) {
            queue = null;
            checker.abandon();
        }
        boolean hasNews = checker.hasVerdict() || !unrecorded.isEmpty() || setbacks.get() != recordedSetbacks;
        if (tenure == 0 && !hasNews && problem == null) {
            return;
        }
        listen();

        Round round = select(tenure);
        boolean savesCursor = isStopping || SystemCalls.nanoTime() - cursorSavedNanos >= CURSOR_NANOS;
        Agenda known = queue == null || problem != null ? null : queue.agenda();
        if (known != null && !hasNews && round.isEmpty() && ledger.isSettled(known, savesCursor)) {
            return;
        }

        Agenda agenda;
        try {
            agenda = ledger.edit(savesCursor, round::edit);
        } catch (ReconcilerException e) {
            forgetOutcomes(); // the records are gone, or are of no use to this instance any more
            if (FaultKind.of(e) == FaultKind.NOT_FOUND && tenure != 0 && !isStopping) {
                ledger.register();
            }
            throw e;
        }
        cursorSavedNanos = savesCursor ? SystemCalls.nanoTime() : cursorSavedNanos;
        forgetOutcomes();
        round.noteSetbacks();
        round.start();
        follow(agenda, tenure, round.recordedLease);
        succeeded();
    }

    /** Gives the free slots to the urgent targets, and the rest to as many others as the rate allows. */
    private Round select(long tenure) {
        if (queue == null || isStopping) {
            return new Round(tenure, Selection.NONE, Selection.NONE);
        }
        OpenCalls.Slots slots = calls.slots();
        Selection urgent = Selection.of(queue.urgent(), slots, false, calls::has, turn);
        boolean observes = sweep != null && sweep.nanosToNext() <= 0;
        Round round = new Round(
                tenure,
                urgent,
                Selection.of(queue.ordinary(), urgent.leaves(slots, rate.available()), observes, calls::has, turn));
        turn += round.isEmpty() ? 0 : 1;
        return round;
    }

    private void forgetOutcomes() {
        unrecorded.stream().filter(Outcome::isEnd).map(Outcome::call).forEach(calls::forget);
        unrecorded.clear();
    }

    private void follow(Agenda agenda, long tenure, long recordedLease) {
        if (tenure == 0) {
            return;
        }
        if (recordedLease != tenure) {
            lease.outbid(recordedLease);
            calls.watchAgain();
            return;
        }
        if (queue == null) {
            LOG.info("Reconciler {}: this instance holds the lease", ledger.name());
            queue = new DueQueue(tenure, ledger.clock(), settings.backoff().max());
        }
        queue.update(agenda);
        String why = agenda.whyPaused(ledger.name());
        if (why != null && pause == null) {
            LOG.warn("Reconciler {} is {}", ledger.name(), why);
        }
        pause = why;
        String halted = agenda.whyHalted(ledger.name());
        if (halted != null && !halted.equals(halt)) {
            LOG.warn("Reconciler {}: {}", ledger.name(), halted);
        }
        halt = halted;
        checker.follow(agenda);
    }

    /** Registers for the store's hints. If that fails, the polls notice changes, and the next round registers again. */
    private void listen() {
        try {
            hints = hints == null ? ledger.onChange(this::wake) : hints;
        } catch (RuntimeException e) {
            LOG.debug("Reconciler {} gets no hints of the store, and polls it", ledger.name(), e);
        }
    }

    /** Returns the time until a call can begin, or else until the next poll. Everything else wakes the thread. */
    private long nanosToNextRound() {
        long poll = nanosToPoll();
        OpenCalls.Slots slots = calls.slots();
        if (queue == null || isStopping || slots.free() <= 0) {
            return poll;
        }
        DueQueue.Lane urgent = queue.urgent();
        DueQueue.Lane ordinary = queue.ordinary();
        long next = urgent == null ? poll : Math.min(poll, urgent.nanosToCall(slots, calls::has));
        if (ordinary == null) {
            return next;
        }
        long work = ordinary.nanosToCall(slots, calls::has);
        if (sweep != null && slots.slow() > 0) {
            work = Math.min(work, sweep.nanosToNext());
        }
        return Math.min(next, Math.max(work, rate.nanosToNext()));
    }

    /** Returns the interval of polls, or the time until a roll-out can take a step if that is shorter. */
    private long nanosToPoll() {
        Agenda known = queue == null ? null : queue.agenda();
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
            var unused =
                    root.collectGarbage(CollectOptions.standard().withObjectsPerSecondMax(COLLECTED_PER_SECOND_MAX));
        } catch (RuntimeException e) {
            if (!isStopping) {
                LOG.warn("Reconciler {} could not collect garbage: {}", ledger.name(), e.toString());
            }
        } finally {
            collector = null;
        }
    }

    /** One transaction: the calls that it is to begin, and those that its last run has begun. */
    private final class Round {

        private final long tenure;
        private final Selection urgent;
        private final Selection selected;

        private long recordedLease;
        private long seenSetbacks;
        private long callBefore;
        private long callAfter;
        private boolean begins;
        private List<Assignment> urgentRetries = List.of();
        private List<Assignment> urgentFresh = List.of();
        private List<Assignment> retries = List.of();
        private List<Assignment> fresh = List.of();
        private List<Assignment> observations = List.of();
        private boolean collects;

        Round(long tenure, Selection urgent, Selection selected) {
            this.tenure = tenure;
            this.urgent = urgent;
            this.selected = selected;
        }

        boolean isEmpty() {
            return urgent.isEmpty() && selected.isEmpty();
        }

        void edit(LedgerEdit edit) {
            seenSetbacks = setbacks.get();
            callBefore = edit.lastCall();
            if (seenSetbacks != recordedSetbacks || callBefore < lastCall) {
                edit.distrust(lastCall);
            }
            unrecorded.forEach(outcome -> outcome.edit().accept(edit));
            recordedLease = edit.claim(tenure);
            boolean holds = tenure != 0 && recordedLease == tenure && lease.tenure() == tenure;
            ReconcilerSettings.Brakes brakes = settings.brakes();
            begins = holds && edit.passesBrakes(brakes.failuresMax(), brakes.allowsMassRemoval());
            if (holds) {
                checker.recordVerdict(edit);
                edit.advanceRollouts();
            }
            urgentRetries = holds ? edit.begin(urgent.retries(), settings.timeout()) : List.of();
            urgentFresh = holds ? edit.begin(urgent.fresh(), settings.timeout()) : List.of();
            retries = begins ? edit.begin(selected.retries(), settings.timeout()) : List.of();
            fresh = begins ? edit.begin(selected.fresh(), settings.timeout()) : List.of();
            observations = begins && sweep != null && selected.observations() > 0
                    ? edit.observations(sweep.position(), selected.observations(), calls::has)
                    : List.of();
            collects =
                    holds && settings.collectsGarbage() && collector == null && !isStopping && edit.beginsCollection();
            callAfter = edit.lastCall();
        }

        /** Keeps the numbers of the committed transaction, below which the store must not fall. */
        void noteSetbacks() {
            if (callBefore < lastCall) {
                lease.forgetRenewals();
                ledger.wentBack(
                        "the reconciler " + ledger.name() + " went from call " + lastCall + " back to " + callBefore);
            }
            lastCall = callAfter;
            recordedSetbacks = seenSetbacks;
        }

        /** Starts what the committed transaction has begun. */
        void start() {
            start(urgentRetries, false);
            start(urgentFresh, true);
            start(retries, false);
            start(fresh, true);
            start(observations, false);
            rate.take(retries.size() + fresh.size() + observations.size());
            if (begins && sweep != null) {
                sweep.passed(observations, selected.observations());
            }
            if (collects) {
                Thread collecting = SystemCalls.daemon(Engine.this::collectGarbage, "revtree-collector");
                collector = collecting;
                collecting.start();
            }
        }

        private void start(List<Assignment> assignments, boolean isFresh) {
            for (Assignment assignment : assignments) {
                calls.begin(new Call(ledger.name(), settings, assignment, isFresh, lease, tenure, outcome -> {
                    arrived.add(outcome);
                    wake();
                }));
            }
            if (!assignments.isEmpty()) {
                calls.watchAgain();
            }
        }
    }
}
