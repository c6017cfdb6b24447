package io.revtree.reconciler;

import com.google.protobuf.Message;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.lease.LeaseKeeper;
import io.revtree.internal.workflow.reconciler.edit.Assignment;
import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.reconciler.internal.engine.AssignedTarget;
import io.revtree.reconciler.internal.engine.ErrorText;
import io.revtree.reconciler.internal.engine.ProgramDriver;
import io.revtree.store.StoreUnavailableException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One call of the driver or of the drift check, with its time-out. Thread-safe. */
final class Call {

    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

    /**
     * News of a call, to be recorded.
     *
     * @param isEnd false for a time-out, after which the call may go on
     */
    record Outcome(Call call, boolean isEnd, Consumer<LedgerEdit> edit) {}

    private enum Phase {
        RUNNING,
        OVERDUE,
        ABANDONED,
        ENDED,
        COLLECTED
    }

    private final String reconciler;
    private final ReconcilerSettings<?> settings;
    private final Assignment assignment;
    private final boolean isFresh;
    private final boolean isLoop;
    private final LeaseKeeper lease;
    private final long tenure;
    private final Consumer<Outcome> outcomes;
    private final ErrorText errors = new ErrorText();
    private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.RUNNING);
    private final long beganNanos = SystemCalls.nanoTime();

    private volatile @Nullable Thread thread;

    /**
     * Prepares a call whose beginning is recorded.
     *
     * @param isFresh false for a target whose last call failed, and for an observation
     * @param isLoop true if the call is to fail, since only the calls before it have made its target due
     * @param tenure the number of the lease under which it begins
     */
    Call(
            String reconciler,
            ReconcilerSettings<?> settings,
            Assignment assignment,
            boolean isFresh,
            boolean isLoop,
            LeaseKeeper lease,
            long tenure,
            Consumer<Outcome> outcomes) {
        this.reconciler = reconciler;
        this.settings = settings;
        this.assignment = assignment;
        this.isFresh = isFresh;
        this.isLoop = isLoop;
        this.lease = lease;
        this.tenure = tenure;
        this.outcomes = outcomes;
    }

    void start(Workers workers) {
        try {
            thread = workers.execute(this::run);
        } catch (OutOfMemoryError e) {
            boolean _ = end(null, e);
        }
    }

    String path() {
        return assignment.path();
    }

    boolean isFresh() {
        return isFresh;
    }

    /** Returns whether the call has neither ended nor been interrupted. */
    boolean isRunning() {
        return phase.get() == Phase.RUNNING;
    }

    /**
     * Returns whether the call counts against the concurrency. One that ignores its interrupt must not hold up others. One that has
     * ended counts until a round has its outcome, so that the brakes see a failure before the next call begins.
     */
    boolean takesSlot() {
        Phase now = phase.get();
        return now == Phase.RUNNING || now == Phase.ENDED;
    }

    /** Notes that a round has the last outcome. */
    void collected() {
        phase.set(Phase.COLLECTED);
    }

    /** Passes on a call of the driver whose end is recorded. */
    void reportTo(FeedbackLoops loops) {
        if (!isObservation()) {
            loops.ended(assignment, SystemCalls.nanoTime() - beganNanos);
        }
    }

    /** Interrupts the call if its time or its lease is over; returns the time until that can next be the case. */
    long enforceLimits() {
        long left = settings.limits().timeout().toNanos() - (SystemCalls.nanoTime() - beganNanos);
        if (lease.tenure() != tenure) {
            abandon();
        } else if (left <= 0 && interrupt(Phase.OVERDUE) && !isObservation()) {
            String error = timeOut() + ", and has not ended yet";
            outcomes.accept(new Outcome(this, false, edit -> edit.calls().overdue(assignment, error)));
        }
        return isRunning() ? Math.min(left, lease.nanosLeft()) : Long.MAX_VALUE;
    }

    /** Interrupts the call through no fault of its device. */
    void abandon() {
        boolean _ = interrupt(Phase.ABANDONED);
    }

    private boolean interrupt(Phase next) {
        if (!phase.compareAndSet(Phase.RUNNING, next)) {
            return false;
        }
        Thread running = thread;
        if (running != null) {
            running.interrupt();
            SystemCalls.unpark(running);
        }
        return true;
    }

    /** Returns false if the call was interrupted. */
    private boolean run() {
        String drift = null;
        Throwable fault = null;
        try {
            drift = invoke(settings);
        } catch (Throwable e) { // whatever the user's code throws, its target must get a result
            fault = e;
        }
        return end(drift, fault);
    }

    /** Returns the drift that an observation found, or null. */
    private <M extends Message> @Nullable String invoke(ReconcilerSettings<M> typed) throws Exception {
        if (typed.driver() instanceof ProgramDriver) {
            assignment.passNoteOn();
        }
        if (isLoop) {
            throw new PermanentFailure(FeedbackLoops.ERROR);
        }
        AssignedTarget<M> target =
                new AssignedTarget<>(assignment, typed.type(), typed.isSealed() ? null : errors::hide);
        if (lease.tenure() != tenure || !isRunning()) {
            abandon(); // a renewal that is under way may prolong the tenure, and this must not count as a success then
            return null;
        }
        ReconcilerSettings.Observing<M> observing = typed.observing();
        try {
            if (observing != null && isObservation()) {
                return observing.check().drift(target);
            }
            typed.driver().apply(target);
            return null;
        } finally {
            target.end();
        }
    }

    private boolean end(@Nullable String drift, @Nullable Throwable fault) {
        Phase last = phase.getAndSet(Phase.ENDED);
        Consumer<LedgerEdit> edit = abandoned();
        try {
            screenNote(last == Phase.RUNNING && fault == null);
            if (last == Phase.OVERDUE && lease.tenure() == tenure) {
                edit = failed(timeOut(), null);
            } else if (last == Phase.RUNNING && lease.tenure() == tenure) {
                edit = fault == null ? succeeded(drift) : failed(errors.of(fault), fault);
            } else if (lease.tenure() != tenure && fault == null && !isObservation()) {
                LOG.warn(
                        "Reconciler {}: the call for {} has outlasted the lease, and may have overwritten a newer state; the target is due again",
                        reconciler,
                        path());
            }
        } finally {
            outcomes.accept(new Outcome(this, true, edit));
        }
        if (assignment.isOutdated() && lease.tenure() == tenure) {
            lease.standBack();
        }
        return last == Phase.RUNNING;
    }

    /** Logs the note of a success, and drops a note with a secret. The rest of such a note would mislead the next call. */
    private void screenNote(boolean hasSucceeded) {
        String note = assignment.leftNote();
        if (note == null || note.isEmpty() || isObservation()) {
            return;
        }
        assignment.leaveNote(null);
        String clean = errors.of(note);
        if (hasSucceeded) {
            LOG.warn("Reconciler {}: the call for {} notes: {}", reconciler, path(), oneLine(clean));
        } else if (clean.equals(note)) {
            assignment.leaveNote(note);
        }
    }

    private Consumer<LedgerEdit> abandoned() {
        return isObservation() ? edit -> {} : edit -> edit.calls().abandoned(assignment);
    }

    private Consumer<LedgerEdit> succeeded(@Nullable String drift) {
        ReconcilerSettings.Observing<?> observing = settings.observing();
        if (observing == null || !isObservation()) {
            return edit -> edit.calls().succeeded(assignment);
        }
        String text = drift == null ? null : errors.ofDrift(drift);
        if (text != null) {
            LOG.warn("Reconciler {}: {} has drifted: {}", reconciler, path(), oneLine(text));
        }
        return edit -> edit.drift().observed(assignment, text, observing.response() == Reconciler.OnDrift.REPAIR);
    }

    private Consumer<LedgerEdit> failed(String error, @Nullable Throwable fault) {
        if (isObservation()) {
            LOG.warn("Reconciler {}: {} cannot be observed: {}", reconciler, path(), oneLine(error));
            return edit -> {};
        }
        int attempt = assignment.attempt().count();
        if (fault instanceof TargetAbsent && assignment.mayBeAbsent()) {
            if (attempt == 1) {
                LOG.info("Reconciler {}: {} is absent: {}", reconciler, path(), oneLine(error));
            }
            Duration pause = settings.limits().backoffAfter(attempt);
            return edit -> edit.calls().unreached(assignment, error, pause);
        }
        LOG.warn("Reconciler {}: attempt {} for {} failed: {}", reconciler, attempt, path(), oneLine(error));
        if (fault != null && LOG.isDebugEnabled()) {
            // The exception itself may quote a secret.
            Throwable trace = new Throwable(fault.getClass().getName());
            trace.setStackTrace(fault.getStackTrace());
            LOG.debug("Reconciler {}: the call for {} threw", reconciler, path(), trace);
        }
        Duration backoff =
                fault instanceof PermanentFailure ? null : settings.limits().backoffAfter(attempt);
        boolean isOfDevice = !(fault instanceof StoreUnavailableException || fault instanceof CorruptObjectException);
        return edit -> edit.calls().failed(assignment, error, backoff, isOfDevice);
    }

    /** Returns the words of a device for the log, where they must neither begin a line nor steer a terminal. */
    private static String oneLine(String text) {
        return text.replaceAll("\\p{Cc}+", " ");
    }

    private String timeOut() {
        BigDecimal seconds = BigDecimal.valueOf(settings.limits().timeout().toMillis(), 3);
        return "the call timed out after " + seconds.stripTrailingZeros().toPlainString() + " s";
    }

    private boolean isObservation() {
        return assignment.attempt().number() == 0;
    }
}
