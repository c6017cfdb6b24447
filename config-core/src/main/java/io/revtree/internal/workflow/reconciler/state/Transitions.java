package io.revtree.internal.workflow.reconciler.state;

import com.google.protobuf.ByteString;
import io.revtree.internal.workflow.reconciler.state.CallState.Applied;
import io.revtree.internal.workflow.reconciler.state.CallState.BackingOff;
import io.revtree.internal.workflow.reconciler.state.CallState.Drifted;
import io.revtree.internal.workflow.reconciler.state.CallState.Due;
import io.revtree.internal.workflow.reconciler.state.CallState.Refused;
import io.revtree.internal.workflow.reconciler.state.CallState.Running;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Added;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Began;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Compared;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Copied;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Difference;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Ending;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Failed;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.FellBack;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Lost;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.MovedFrom;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.MovedOn;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.MovedTo;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.MovesNoted;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Observed;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Overdue;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Permitted;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Renumbered;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Resealed;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Resumed;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Retried;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.RolledBack;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.StateUnknown;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Succeeded;
import io.revtree.internal.workflow.reconciler.state.TargetEvent.Unreached;
import io.revtree.internal.workflow.reconciler.state.TargetState.Existence;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one target in a ledger: a pure function from a {@link TargetState} and a {@link TargetEvent} to the next state and its
 * effects on other records. docs/design/ledger.md has its tables. An instance holds the fields of the next state while that is computed.
 */
public final class Transitions {

    /** A consequence for other records, which the ledger carries out. */
    public enum Effect {
        /** The input of the call becomes the target's result. */
        RECORD_RESULT,
        /** The first call for a node has begun. */
        NOTE_ADDITION,
        /** This removal may have wiped the device of a target that was added later and called earlier, so such targets are due again. */
        REPEAT_ADDITIONS,
        /** The destination of the move may have been called already, and needs its call after this one. */
        REPEAT_DESTINATION,
        /** As {@link #REPEAT_DESTINATION}, at the beginning of the removal: the destination must also wait for its end. */
        HOLD_DESTINATION
    }

    /** The answer of {@link #next}. */
    public record Transition(TargetState state, Set<Effect> effects) {}

    private final TargetState old;
    private final Set<Effect> effects = EnumSet.noneOf(Effect.class);
    private CallState call;
    private MoveState move;
    private CallPermit permit;
    private long since;
    private long sinceTime;
    private long rollback;
    private Existence existence;
    private long left;
    private long added;
    private boolean isUncertain;
    private boolean mayBeWiped;
    private ByteString tried;
    private List<ByteString> strays;
    private CallNote note;
    private int attempts;
    private String error;
    private long failedAt;
    private long refusedBefore;
    private boolean countsForBrake;
    private boolean isAbsence;

    private Transitions(TargetState state) {
        old = state;
        call = state.call();
        move = state.move();
        permit = state.permit();
        since = state.since();
        sinceTime = state.sinceTime();
        rollback = state.rollback();
        existence = state.node().existence();
        left = state.node().leftAt();
        added = state.node().added();
        isUncertain = state.device().isUncertain();
        mayBeWiped = state.device().mayBeWiped();
        tried = state.device().tried();
        strays = state.device().strays();
        note = state.device().note();
        attempts = state.trouble().attempts();
        error = state.trouble().error();
        failedAt = state.trouble().time();
        refusedBefore = state.trouble().refusedBefore();
        countsForBrake = state.trouble().countsForBrake();
        isAbsence = state.trouble().isAbsence();
    }

    /** Returns the next state and its effects. Throws {@link IllegalStateException} for an event that cannot happen in the state. */
    public static Transition next(TargetState state, TargetEvent event) {
        Transitions draft = new Transitions(state);
        if (event instanceof TargetEvent.OfTree) {
            draft.ofTree(event);
        } else if (event instanceof TargetEvent.OfCall) {
            draft.ofCall(event);
        } else {
            draft.ofMove(event);
        }
        return new Transition(draft.state(), draft.effects);
    }

    private TargetState state() {
        return new TargetState(
                old.path(),
                call,
                move,
                permit,
                since,
                sinceTime,
                rollback,
                new TargetState.TreeNode(existence, left, added),
                new TargetState.Device(old.hasResult(), isUncertain, mayBeWiped, tried, strays, note),
                new TargetState.Trouble(attempts, error, failedAt, refusedBefore, countsForBrake, isAbsence));
    }

    private void ofTree(TargetEvent event) {
        if (event instanceof Compared compared) {
            compared(compared);
        } else if (event instanceof RolledBack back && !old.isApplied() && !old.isDrifted()) {
            dueUnlessRunning();
            rollback = back.commit();
            acceptRemovalIf(back.removes());
        } else if (event instanceof StateUnknown unknown) {
            isUncertain = true;
            since = Math.min(since, unknown.since());
            call = old.isApplied() ? new Due() : call;
        } else if (event instanceof TargetEvent.NoteMissed) {
            note = new CallNote.Missing();
        } else if (event instanceof Retried) {
            isUncertain = true;
            dueUnlessRunning();
            attempts = 0;
            call = call instanceof Running open ? open.repeated() : call;
        } else if (event instanceof TargetEvent.GivenUp) {
            call = new Applied();
        } else if (event instanceof Permitted permitted) {
            permit = permitted.permit();
        } else if (event instanceof Resumed resumed) {
            countsForBrake = false;
            acceptRemovalIf(resumed.acceptsRemovals());
        } else if (event instanceof Copied copied) {
            // The original may have called a pending target since, with the very input that the copy will give it.
            note = old.isApplied() || old.isDrifted() ? note : new CallNote.Missing();
            forgetCalls();
            isUncertain = true;
            added = old.added();
            since = 0;
            sinceTime = copied.now();
            rollback = 0;
            existence = old.isRemoved() ? Existence.NEWLY_REMOVED : existence;
        } else if (event instanceof Renumbered renumbered) {
            left = renumbered.commits().applyAsLong(left);
            added = renumbered.commits().applyAsLong(old.added());
            since = 0;
            rollback = 0;
            refusedBefore = 0;
        } else if (event instanceof Resealed resealed) {
            tried = resealed.states().apply(tried);
            strays = strays.stream().map(resealed.states()).toList();
            error = error.isEmpty() ? error : resealed.errors().apply(error);
            if (note instanceof CallNote.Text left
                    && !resealed.errors().apply(left.text()).equals(left.text())) {
                note = new CallNote.Missing();
            }
        }
    }

    /** A target becomes applied if the head has the input of its last call, unless its device is uncertain or has to move. */
    private void compared(Compared head) {
        Difference difference = head.difference();
        if (difference == null && !isUncertain && !old.isPartOfMove()) {
            call = new Applied();
            return;
        }
        if (difference != null) {
            if (old.isApplied() || old.isDrifted()) {
                dueSince(difference);
            }
            dueUnlessRunning();
        }
        // The commit of the removal is not known exactly. An earlier one is safe: it only repeats more additions.
        if ((head.isRemoved() || move.vacates()) && left == 0) {
            left = head.first() == 0 ? 1 : Math.max(since, head.first());
        }
        if (head.isRemoved() != old.isRemoved()) {
            existence = head.isRemoved() ? Existence.NEWLY_REMOVED : Existence.PRESENT;
        }
    }

    private void ofCall(TargetEvent event) {
        if (event instanceof Began began && (call instanceof Due || call instanceof BackingOff)) {
            began(began);
        } else if (event instanceof Succeeded succeeded && call instanceof Running open) {
            succeeded(succeeded.call(), open.isRepeated());
        } else if (event instanceof Failed failed && call instanceof Running open) {
            failed(failed, open.isRepeated());
        } else if (event instanceof Unreached unreached && call instanceof Running open) {
            unreached(unreached, open.isRepeated());
        } else if (event instanceof Lost lost && old.isRunning()) {
            lost(lost);
        } else if (event instanceof Overdue overdue && old.isRunning()) {
            noteError(overdue.error(), overdue.now(), !old.hasError());
        } else if (event instanceof FellBack back) {
            fellBack(back);
        } else if (event instanceof Observed observed && (old.isApplied() || old.isDrifted())) {
            call = observed.drift() == null ? new Applied() : new Drifted();
            error = Objects.requireNonNullElse(observed.drift(), "");
            isUncertain = observed.drift() != null;
        } else if (event instanceof TargetEvent.Contradicted by && !old.isRunning()) {
            forgetCalls();
            call = new CallState.Disputed();
            error = by.error();
            isUncertain = true;
        } else if (event instanceof TargetEvent.Overruled && old.isDisputed()) {
            forgetCalls();
        } else {
            throw new IllegalStateException(
                    old.path() + " is " + call.getClass().getSimpleName() + ", which excludes "
                            + event.getClass().getSimpleName());
        }
    }

    private void began(Began began) {
        cause(Effect.NOTE_ADDITION, !old.hasResult() && !began.isRemoval());
        cause(Effect.REPEAT_ADDITIONS, mayBeWiped && !began.wipes()); // the removal is given up
        cause(Effect.HOLD_DESTINATION, !move.to().isEmpty());
        call = began.call();
        // In a swap, the work may be that of the arriving device, which this removal does not reach.
        note = move instanceof MoveState.Swapping && old.mayHaveUnfinishedWork()
                ? new CallNote.Missing()
                : new CallNote.None();
        mayBeWiped = began.wipes();
        isUncertain = true;
        attempts++;
        acceptRemovalIf(true);
    }

    private void succeeded(Ending ended, boolean isRepeated) {
        if (ended.isRemoval()
                && (isRepeated || (!ended.destination().isEmpty() && move.to().isEmpty()))) {
            // Another removal must follow with the same states: for a retry, or to wipe a device that was spared for a
            // cancelled move.
            dueAtOnce();
            return;
        }
        effects.add(Effect.RECORD_RESULT);
        cause(Effect.REPEAT_ADDITIONS, ended.wipes());
        cause(Effect.REPEAT_DESTINATION, ended.isRemoval() && !move.to().isEmpty());
        // The target stays due since the same commit if another call must follow for that commit.
        boolean isUnfinished = isRepeated || (ended.isRemoval() && move.vacates());
        forgetCalls();
        permit = isRepeated ? old.permit() : permit;
        isUncertain = isRepeated;
        tried = ByteString.EMPTY;
        if (ended.isRemoval()) {
            move = move.withoutLeaving();
        } else if (!move.vacates() && !isRepeated) {
            move = new MoveState.None();
            added = 0;
        }
        takeNextStray();
        left = old.isRemoved() || move.vacates() ? left : 0;
        rollback = isUnfinished || rollback >= ended.firstAfter() ? rollback : 0;
        Difference difference = ended.difference();
        noteRollback(difference);
        if (difference == null && !isUncertain && move instanceof MoveState.None) {
            call = new Applied();
        } else if (difference != null && !isUnfinished) {
            dueSince(difference);
        }
    }

    private void failed(Failed failed, boolean isRepeated) {
        Ending ended = failed.call();
        boolean isPermanent = failed.nextTry() == 0;
        effects.add(Effect.RECORD_RESULT);
        noteError(failed.error(), failed.now(), failed.isOfDevice() && !old.hasError());
        lost(failed.loss());
        refusedBefore = isPermanent ? ended.firstAfter() : refusedBefore;
        // A call for an outdated state says nothing about the present one, so the next call needs no backoff.
        boolean isOutdated = ended.difference() != null
                || !ended.destination().equals(move.to())
                || (rollback > 0 && rollback >= ended.firstAfter());
        if (isRepeated || isOutdated) {
            noteRollback(ended.difference());
            dueAtOnce();
        } else if (isPermanent) {
            cause(Effect.REPEAT_ADDITIONS, mayBeWiped);
            mayBeWiped = false;
            call = new Refused();
        } else {
            call = new BackingOff(failed.nextTry());
        }
    }

    private void unreached(Unreached unreached, boolean isRepeated) {
        isUncertain = unreached.before().isUncertain() || isRepeated;
        mayBeWiped &= unreached.before().mayBeWiped();
        keepNote(unreached.before().note());
        error = unreached.error();
        isAbsence = true;
        call = unreached.isSame() && !isUncertain && !old.isPartOfMove()
                ? new Applied()
                : new BackingOff(unreached.nextTry());
    }

    private void lost(Lost lost) {
        call = new Due();
        mayBeWiped &= lost.isOvertaken();
        tried = lost.tried().isEmpty() ? tried : lost.tried();
        keepNote(lost.note());
    }

    /** Stores a note at the end of a call, unless another call has been missed since its beginning. */
    private void keepNote(CallNote left) {
        note = note instanceof CallNote.Missing ? note : left;
    }

    /** If a call is running, the agent may undo the earlier one after it, so it has to be repeated. */
    private void fellBack(FellBack back) {
        call = call instanceof Running open ? open.repeated() : back.isSame() ? new Refused() : new Due();
        isUncertain = true;
        tried = Objects.requireNonNullElse(back.undone(), tried);
        refusedBefore = back.firstAfter();
        noteError(back.error(), back.now(), back.undone() != null);
    }

    private void ofMove(TargetEvent event) {
        if (event instanceof MovedTo to) {
            dueUnlessRunning();
            move = to.destination().equals(old.path()) ? comingBack() : move.leaving(to.destination());
        } else if (event instanceof MovedFrom from) {
            dueUnlessRunning();
            move = move.arriving(from.source());
            added = from.added();
            since = Math.min(since, from.since());
            sinceTime = Math.min(sinceTime, from.time());
        } else if (event instanceof MovedOn on) {
            move = move.arriving("");
            strays = Stream.concat(strays.stream(), Stream.ofNullable(on.stray()))
                    .toList();
        } else if (event instanceof MovesNoted) {
            move = old.hasBeenCalled() && !move.vacates() ? comingBack() : move;
            takeNextStray();
        } else if (event instanceof Added again) {
            added = again.commit();
        }
    }

    /**
     * Returns the move of a path whose own node is back before its device has left. If a stray still needs a wiping removal at this path, the
     * own device first leaves by a move to the same path, which spares it.
     */
    private MoveState comingBack() {
        return strays.isEmpty()
                ? move.withoutLeaving()
                : new MoveState.Swapping(old.path(), move.from().isEmpty() ? old.path() : move.from());
    }

    /** Makes the next call the wiping removal of a stray, unless the path has another removal to make first. */
    private void takeNextStray() {
        if (!strays.isEmpty() && !move.vacates()) {
            move = move.leaving("");
            isUncertain = true;
            tried = strays.get(0);
            strays = strays.subList(1, strays.size());
        }
    }

    private void dueUnlessRunning() {
        if (!old.isRunning() && !old.isDisputed()) {
            dueAtOnce();
        }
    }

    private void dueAtOnce() {
        error = old.isDrifted() ? "" : error;
        attempts = 0;
        call = new Due();
    }

    private void dueSince(Difference difference) {
        since = difference.since();
        sinceTime = difference.time();
    }

    private void noteRollback(@Nullable Difference difference) {
        rollback = difference != null && difference.rollback() > 0 ? difference.rollback() : rollback;
    }

    /** Makes the target due without the failures and the permit of its earlier calls. */
    private void forgetCalls() {
        dueAtOnce();
        noteError("", 0, false);
        permit = CallPermit.HELD;
        refusedBefore = 0;
        countsForBrake = false;
        mayBeWiped = false;
    }

    private void noteError(String text, long now, boolean counts) {
        error = text;
        failedAt = now;
        countsForBrake |= counts;
        isAbsence = false;
    }

    /** Takes a removal out of the count for the brake on mass removals. */
    private void acceptRemovalIf(boolean isAccepted) {
        existence = isAccepted && old.isRemoved() ? Existence.REMOVED : existence;
    }

    private void cause(Effect effect, boolean isCaused) {
        if (isCaused) {
            effects.add(effect);
        }
    }
}
