package io.revtree.internal.workflow.reconciler.plan;

import com.google.protobuf.ByteString;
import io.revtree.internal.workflow.reconciler.plan.Failure.Cause;
import io.revtree.internal.workflow.reconciler.plan.Failure.Handling;
import io.revtree.internal.workflow.reconciler.plan.WaveStage.Admitted;
import io.revtree.internal.workflow.reconciler.plan.WaveStage.Applied;
import io.revtree.internal.workflow.reconciler.plan.WaveStage.Called;
import io.revtree.internal.workflow.reconciler.plan.WaveStage.Free;
import io.revtree.internal.workflow.reconciler.plan.WaveStage.FreeCalled;
import io.revtree.internal.workflow.reconciler.plan.WaveStage.Probing;
import io.revtree.internal.workflow.reconciler.plan.WaveStage.Retrying;
import io.revtree.internal.workflow.reconciler.plan.WaveStage.Returned;
import io.revtree.internal.workflow.reconciler.plan.WaveStage.Waiting;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one target in the waves: a pure function from a {@link RolloutTarget} and a {@link RolloutEvent} to the next state and an
 * effect. It reads no other target. The comment of {@code RolloutTarget} explains its lists of changes.
 *
 * <p>News of a device may come in any stage, and changes nothing where it does not apply. The planner raises its own events only for targets in
 * the right stage.
 */
final class StageTransitions {

    /** A consequence beyond the target, which {@link RolloutState} carries out. */
    enum Effect {
        NONE,
        TAKE_RETRY_SLOT,
        RELEASE_RETRY_SLOT,
        /** The target has returned after a time-out, so the halts that it has caused are over. */
        END_HALTS,
        /** The new failure is tolerated until {@link Halts} has decided whether it halts. */
        JUDGE_FAILURE,
        RECORD_PASS
    }

    /**
     * The answer of {@link #next}.
     *
     * @param target null if it needs no wave any more
     * @param passed the changes that it has passed, with {@link Effect#RECORD_PASS}
     */
    record Transition(@Nullable RolloutTarget target, Effect effect, List<Change> passed) {}

    private static final WaveStage HELD = new Waiting(RetryPermit.NONE);

    private final RolloutTarget old;
    private final WaveStage stage;
    private final long wave;

    private StageTransitions(RolloutTarget old, long wave) {
        this.old = old;
        this.stage = old.stage();
        this.wave = wave;
    }

    /** Returns the state of a target before its first change. */
    static RolloutTarget initial(String path, long wave) {
        return new RolloutTarget(path, PendingChanges.NONE, HELD, null, Presence.PRESENT, wave, List.of());
    }

    /** Returns the consequences of an event, given the number of the open or last wave. */
    static Transition next(RolloutTarget old, RolloutEvent event, long wave) {
        return new StageTransitions(old, wave).on(event);
    }

    private Transition on(RolloutEvent event) {
        if (event instanceof RolloutEvent.OfDevice news) {
            return onDevice(news);
        } else if (event instanceof RolloutEvent.OfWave decision) {
            return onWave(decision);
        } else if (event instanceof RolloutEvent.OfAdmin request) {
            return switch (request) {
                case FREED -> to(freed(old));
                case GIVEN_UP -> to(null);
            };
        } else if (event instanceof RolloutEvent.Changed changed) {
            return to(changed(old.with(changed.pending()), changed.isCorrection()));
        } else if (event instanceof RolloutEvent.PresenceKnown known) {
            return presenceKnown(known.presence(), known.isFailing());
        } else if (event instanceof RolloutEvent.AlsoSent also) {
            Stream<Change> further =
                    old.changes().stream().filter(change -> also.ids().contains(change.id()));
            return to(old.at(stage.withSent(
                    Stream.concat(stage.sent().stream(), further).distinct().toList())));
        } else if (event instanceof RolloutEvent.FailedEarlier earlier) {
            List<Change> sent = old.changes().stream().filter(earlier.wasSent()).toList();
            return to(old.withFailure(new Failure(earlier.cause(), earlier.handling(), sent, wave)));
        } else if (event instanceof RolloutEvent.RetryPermitted permitted) {
            return to(old.at(stage.with(permitted.permit())));
        } else if (event instanceof RolloutEvent.Halted halted) {
            return to(handled(old, halted.isCorrected() ? Handling.CORRECTED : Handling.BLOCKING));
        }
        RolloutEvent.Renumbered renumbered = (RolloutEvent.Renumbered) event;
        return to(renumbered(old, renumbered.edit(), renumbered.since()));
    }

    // Commits

    /** @param next the old target with its new pending changes */
    private @Nullable RolloutTarget changed(RolloutTarget next, boolean isCorrection) {
        if (next.changes().isEmpty() && !old.isExposed()) {
            return null; // the changes were reverted before the device got any
        }
        // A target needs no wave to get back values that it has passed, and a free one stays free until it gains a
        // change.
        if (next.changes().stream().allMatch(Change::isRestored) || (old.isFree() && next.hasOnly(old.changes()))) {
            return freed(next);
        }
        boolean hasSameChanges = next.hasAll(old.changes()) && next.hasOnly(old.changes());
        if (hasSameChanges) {
            return next;
        }
        RolloutTarget edited = withCorrectionNoted(next, isCorrection);
        if (old.isFree()) {
            return noLongerFree(edited);
        }
        // An admission or a retry permit was given for the old changes. A running call goes on, and is judged by what
        // it has sent.
        return edited.at(stage instanceof Admitted ? HELD : stage.with(RetryPermit.NONE));
    }

    /**
     * A commit corrects a failed target if it takes away a change that the target has failed with, or if it edits only failed targets. A
     * tolerated failure stays as it is: that device may simply be broken, so no wave should depend on it before a call has succeeded.
     */
    private static RolloutTarget withCorrectionNoted(RolloutTarget next, boolean isCorrection) {
        boolean isCorrected = (isCorrection || !next.hasAll(next.failedWith())) && !next.isTolerated();
        return isCorrected ? handled(next, Handling.CORRECTED) : next;
    }

    /**
     * A free target has gained a change, and needs a wave again. Suppose it has failed with {@code mtu=90}, was freed by the revert, and 90 is
     * committed again before the revert has reached it. It is then the blocker of that value again.
     */
    private RolloutTarget noLongerFree(RolloutTarget next) {
        boolean regainsFailedChange = !old.hasAll(next.unresolved());
        return (regainsFailedChange ? handled(next, Handling.BLOCKING) : next)
                .at(stage instanceof FreeCalled ? new Retrying(stage.sent(), RetryPermit.NONE) : HELD);
    }

    /** Frees a target. Its changes leave their roll-outs, since a roll-out is deleted when only free targets are left in it. */
    private RolloutTarget freed(RolloutTarget target) {
        return target.isFree()
                ? target
                : renumbered(
                        interrupted(target).at(new Free()),
                        changes -> changes.stream()
                                .map(change -> change.inRollout(0))
                                .toList(),
                        target.pending().since());
    }

    private static RolloutTarget renumbered(
            RolloutTarget target, Function<List<Change>, List<Change>> edit, long since) {
        UnaryOperator<List<Change>> edited = changes -> changes.isEmpty() ? changes : edit.apply(changes);
        PendingChanges pending = target.pending();
        Failure failure = target.failure();
        return target.with(new PendingChanges(
                        edited.apply(pending.changes()),
                        pending.ring(),
                        pending.kinds(),
                        pending.move(),
                        since,
                        pending.inputs()))
                .at(target.stage().withSent(edited.apply(target.stage().sent())))
                .withFailure(failure == null ? null : failure.with(edited.apply(failure.changes())));
    }

    // Calls and devices

    private Transition onDevice(RolloutEvent.OfDevice event) {
        return switch (event) {
            case CALL_BEGAN -> began();
            case CALL_SUCCEEDED -> succeeded();
            case CALL_REFUSED -> refused();
            case CALL_UNREACHED -> unreached();
            case NEEDS_CALL -> needsCall();
            case UP_TO_DATE -> upToDate();
            case PROBE_ANSWERED -> to(stage instanceof Probing ? old.at(new Applied(stage.sent())) : old);
            case FELL_BACK ->
                old.isFree() ? to(old) : failed(Cause.REFUSED, old.awaitsVerdict() ? stage.sent() : old.changes());
        };
    }

    private Transition began() {
        if (old.isFree() || old.isInWave()) {
            return to(old.at(old.isFree() ? new FreeCalled(old.changes()) : new Called(old.changes())));
        }
        boolean takesSlot = stage instanceof Waiting && stage.retryPermit() == RetryPermit.NEEDS_SLOT;
        return to(
                old.at(new Retrying(old.changes(), stage.retryPermit())),
                takesSlot ? Effect.TAKE_RETRY_SLOT : Effect.NONE);
    }

    private Transition succeeded() {
        if (stage instanceof Called) {
            return to(old.at(new Applied(stage.sent())));
        } else if (stage instanceof Retrying && !stage.sent().isEmpty()) {
            return returned(stage.sent());
        }
        // A retry without changes has only brought back the passed input, and needs no wave, like a free call.
        return stage instanceof Retrying || stage instanceof FreeCalled ? passed(stage.sent()) : to(old);
    }

    private Transition refused() {
        if (stage instanceof Retrying && old.isTolerated() && old.hasFailed(Cause.REFUSED)) {
            return retryEnded(); // it may be refusing its earlier value again, which says nothing about the new change
        } else if (stage instanceof Called || stage instanceof Retrying) {
            return failed(Cause.REFUSED, stage.sent());
        }
        return to(stage instanceof FreeCalled ? failedWhileFree(Cause.REFUSED) : old);
    }

    private Transition unreached() {
        if (stage instanceof Retrying) {
            return retryEnded();
        } else if (stage instanceof Called) {
            return to(old.at(HELD));
        }
        return to(stage instanceof FreeCalled ? old.at(new Free()) : old);
    }

    /** The device needs a call. If it has had one, that has failed for now, or the device has drifted, or a commit has come since. */
    private Transition needsCall() {
        if (stage instanceof Called || stage.isApplied()) {
            return to(memberNeedsCall());
        } else if (stage instanceof Retrying) {
            return old.isTolerated() || old.hasFailed(Cause.TIMED_OUT) ? retryEnded() : to(interrupted(old));
        }
        return to(stage instanceof FreeCalled ? failedWhileFree(Cause.TIMED_OUT) : old);
    }

    /** A member needs another call. It may have that in this wave if the call brings the same changes, or fewer. */
    private RolloutTarget memberNeedsCall() {
        if (!old.hasOnly(stage.sent()) || !old.kinds().equals(old.sentKinds())) {
            // A further change, or another kind, needs a wave of its own. An applied member can still pass this wave
            // first, but a failing
            // one cannot.
            return stage instanceof Called ? interrupted(old) : old;
        }
        // If a sent change was withdrawn, the member begins again with the rest.
        return old.hasAll(stage.sent())
                ? old.at(new Called(stage.sent()))
                : interrupted(old).inWave(wave, new Admitted());
    }

    /** The device needs no call, as if one had succeeded. */
    private Transition upToDate() {
        if (stage instanceof Admitted || stage instanceof Called) {
            return to(old.at(new Applied(old.changes())));
        } else if (old.isFree()) {
            return passed(old.changes());
        }
        boolean hasReturned = (stage instanceof Waiting || stage instanceof Retrying)
                && !old.isAbsent()
                && (old.hasFailed(Cause.TIMED_OUT) || stage.retryPermit() != RetryPermit.NONE);
        return hasReturned ? returned(old.changes()) : to(old);
    }

    private Transition presenceKnown(Presence presence, boolean isFailing) {
        if (old.presence() == presence) {
            return to(old);
        }
        boolean leavesWave = presence == Presence.ABSENT && stage instanceof Admitted;
        boolean hasReturned = old.isAbsent() && old.hasFailed(Cause.TIMED_OUT) && !isFailing;
        return to((leavesWave ? old.at(HELD) : old).with(presence), hasReturned ? Effect.END_HALTS : Effect.NONE);
    }

    private Transition returned(List<Change> sent) {
        return to(
                old.at(new Returned(sent, stage.retryPermit())),
                old.hasFailed(Cause.TIMED_OUT) ? Effect.END_HALTS : Effect.NONE);
    }

    /** Ends a retry after which the device is as absent or as broken as before. The target keeps its permit, and another one may use its slot. */
    private Transition retryEnded() {
        return to(
                old.at(new Waiting(stage.retryPermit())),
                stage.retryPermit() == RetryPermit.NEEDS_SLOT ? Effect.RELEASE_RETRY_SLOT : Effect.NONE);
    }

    /** A free call has failed, which holds nobody. If it has brought a revert, the reverted change may be the cause, and stays on record. */
    private RolloutTarget failedWhileFree(Cause cause) {
        if (!old.withdrawnBeforeVerdict().isEmpty()) {
            return handled(old, Handling.ACCEPTED).at(new Free());
        }
        List<Change> changes = stage.sent().isEmpty() ? old.failedWith() : stage.sent();
        return old.at(new Free()).withFailure(new Failure(cause, Handling.ACCEPTED, changes, wave));
    }

    // Waves

    private Transition onWave(RolloutEvent.OfWave event) {
        return switch (event) {
            case ADMITTED ->
                to(old.inWave(wave, stage instanceof Returned ? new Applied(stage.sent()) : new Admitted()));
            case PROBE_REQUESTED -> to(old.at(new Probing(stage.sent())));
            case TIMED_OUT -> old.awaitsVerdict() ? failed(Cause.TIMED_OUT, stage.sent()) : to(old.at(HELD));
            case PASSED -> passed(old.tried());
            case CHECK_FAILED -> failed(Cause.CHECK_FAILED, stage.sent());
            case SKIPPED -> skipped();
            case INTERRUPTED -> to(interrupted(old));
            case FELL_SILENT -> failed(Cause.TIMED_OUT, old.unresolved());
            case UNRECOVERED ->
                to(old.withFailure(new Failure(Cause.UNRECOVERED, Handling.CORRECTED, old.failedWith(), wave)));
            case WITHDRAWAL_SETTLED -> to(withWithdrawnDetached());
        };
    }

    /** An admin can overrule a soak or a check, but cannot pass a target whose call has not succeeded. */
    private Transition skipped() {
        boolean isApplied = old.isInWave() ? stage.isApplied() : old.hasFailed(Cause.CHECK_FAILED);
        return isApplied
                ? passed(old.tried())
                : to(accepted(old.hasFailed(Cause.REFUSED) ? Cause.REFUSED : Cause.TIMED_OUT));
    }

    /** The failure keeps the withdrawn values, so that the target is their canary again if they are committed again. */
    private RolloutTarget withWithdrawnDetached() {
        Set<Long> withdrawn = Change.ids(old.withdrawnBeforeVerdict());
        return old.withFailure(Objects.requireNonNull(old.failure())
                .with(old.failedWith().stream()
                        .map(change -> withdrawn.contains(change.id()) ? change.detached() : change)
                        .toList()));
    }

    /** The target waits again with the changes that have come since its call, if there are any. */
    private Transition passed(List<Change> passed) {
        if (old.hasOnly(passed)) {
            return new Transition(null, Effect.RECORD_PASS, passed);
        }
        Set<Long> done = Change.ids(passed);
        List<Change> left = old.changes().stream()
                .filter(change -> !done.contains(change.id()))
                .toList();
        PendingChanges rest = new PendingChanges(
                left,
                old.ring(),
                old.kinds(),
                old.pending().move(),
                old.pending().since(),
                /* inputs= */ ByteString.EMPTY);
        return new Transition(old.with(rest).at(HELD).withFailure(null), Effect.RECORD_PASS, passed);
    }

    /** A new failure is tolerated at first. {@link Halts} then decides by all failures of the wave whether it halts. */
    private Transition failed(Cause cause, List<Change> changes) {
        return changes.isEmpty()
                ? to(accepted(cause)) // it has failed with its passed input, so no change is to blame
                : to(
                        old.at(HELD).withFailure(new Failure(cause, Handling.TOLERATED, changes, wave)),
                        Effect.JUDGE_FAILURE);
    }

    private RolloutTarget accepted(Cause cause) {
        return old.at(HELD).withFailure(new Failure(cause, Handling.ACCEPTED, old.tried(), wave));
    }

    /** Makes a target wait. If its call has no verdict yet, a failure remembers the sent changes; an earlier one keeps its cause and handling. */
    private RolloutTarget interrupted(RolloutTarget target) {
        if (!target.awaitsVerdict()) {
            return target.at(HELD);
        }
        Failure earlier = target.failure();
        List<Change> sent = target.stage().sent();
        return target.at(HELD)
                .withFailure(
                        earlier == null
                                ? new Failure(Cause.INTERRUPTED, Handling.BLOCKING, sent, wave)
                                : earlier.with(sent));
    }

    private static RolloutTarget handled(RolloutTarget target, Handling handling) {
        Failure failure = target.failure();
        return failure == null ? target : target.withFailure(failure.with(handling));
    }

    private static Transition to(@Nullable RolloutTarget target) {
        return to(target, Effect.NONE);
    }

    private static Transition to(@Nullable RolloutTarget target, Effect effect) {
        return new Transition(target, effect, List.of());
    }
}
