package io.revtree.internal.workflow.reconciler.edit;

import com.google.protobuf.ByteString;
import io.revtree.internal.workflow.reconciler.device.CallGate;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.MoveHistory;
import io.revtree.internal.workflow.reconciler.due.Resealer;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.TargetInput;
import io.revtree.internal.workflow.reconciler.plan.RolloutEvent.OfDevice;
import io.revtree.internal.workflow.reconciler.state.CallNote;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.state.Transitions;
import io.revtree.internal.workflow.reconciler.stored.AdditionLog;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.records.RecordIds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The recording of the beginning and the end of calls. It gathers the facts for the events of {@link Transitions}, and carries out their
 * effects. A success or a failure counts only while the records have that call as running. Not thread-safe.
 */
public final class CallRecorder {

    private final InstanceContext context;
    private final TargetEdits targets;
    private final LedgerRecords records;
    private final HeadComparison comparison;
    private final CommitState head;
    private final Resealer resealer;
    private final long now;

    CallRecorder(InstanceContext context, TargetEdits targets) {
        this.context = context;
        this.targets = targets;
        this.records = targets.records();
        this.comparison = targets.comparison();
        this.head = targets.head();
        this.resealer = targets.resealer();
        this.now = targets.now();
    }

    // Beginnings

    /** Records that calls begin for those of some targets that are still due, and that no pause and no roll-out holds. */
    public List<Assignment> begin(List<String> paths, Duration timeout) {
        return begin(paths, call -> timeout, null);
    }

    /** @param fetched null unless agents make the calls */
    List<Assignment> begin(
            List<String> paths, Function<Assignment, Duration> timeouts, CallState.@Nullable Fetched fetched) {
        if (paths.isEmpty()) {
            return List.of();
        }
        head.readAhead(paths, records);
        // A target that is still recorded as running has lost its call, as when its instance was killed. Its permit was
        // given for the changes of that call, and a commit may have added others since. So with waves, the planner must
        // first decide again.
        List<TargetState> lost = paths.stream()
                .map(records::state)
                .filter(row -> records.hasWaves() && row.isRunning())
                .toList();
        if (!lost.isEmpty()) {
            lost.forEach(row -> records.put(withoutLostCall(row)));
            targets.advanceRollouts();
        }
        CallGate gate = targets.gate();
        List<Assignment> begun = new ArrayList<>();
        for (String path : paths) {
            TargetState row = records.pending(path);
            if (row != null && !records.pause().holds(row) && gate.allows(row)) {
                begun.add(begin(withoutLostCall(row), timeouts, fetched));
            }
        }
        return Collections.unmodifiableList(begun);
    }

    private Assignment begin(
            TargetState old, Function<Assignment, Duration> timeouts, CallState.@Nullable Fetched fetched) {
        long number = records.counter().nextCall();
        CallResult last = records.result(old.path());
        var attempt = new Assignment.Attempt(
                number,
                old.trouble().attempts() + 1,
                last != null && hasAppliedState(old, last.applied()),
                records.callFormat().isNative());
        Assignment call = new Assignment(context, head, last, old, attempt, records.hasAgents());
        ByteString commit = call.isRemoved()
                ? ByteString.EMPTY
                : RecordIds.bytes(head.commit().id());
        var running = new CallState.Running(
                number, records.counter().lease(), timeouts.apply(call), commit, fetched, /* isRepeated= */ false);
        apply(old, new TargetEvent.Began(running, call.isRemoved(), wipes(call)), () -> {});
        targets.rollouts().ifPresent(sync -> sync.began(old));
        return call;
    }

    /** Returns whether a device surely has the applied state as its driver gets it now. */
    private boolean hasAppliedState(TargetState target, CallResult.AppliedState applied) {
        // The driver gets that state without the values that a migration has dropped, although the device still has
        // them.
        return !target.device().isUncertain()
                && !applied.isConverted()
                && !hasDroppedValues(target.path(), applied.content());
    }

    private boolean hasDroppedValues(String path, ByteString content) {
        return head.converted(path, content).size() != content.size();
    }

    /**
     * Returns a state without its running call, whose end will never be recorded. Nobody knows when that call has reached its device, so a
     * removal may have come after any addition.
     */
    TargetState withoutLostCall(TargetState old) {
        return old.call() instanceof CallState.Running open
                ? old.after(new TargetEvent.Lost(
                        comparison.contentAt(open.commit(), old.path()),
                        /* isOvertaken= */ true,
                        new CallNote.Missing()))
                : old;
    }

    // Ends

    /** Records a success for the state that the call was given. The target stays due if the head has another one. */
    public void succeeded(Assignment call) {
        TargetState old = runningFor(call);
        if (old == null) {
            return;
        }
        CallResult result = call.isRemoved() ? null : success(call);
        TargetInput input = CallResult.inputOf(result);
        var success =
                new TargetEvent.Succeeded(ending(call, input, head.isSameFor(call.path(), input), firstAfter(call)));
        apply(old, success, () -> records.results().put(call.path(), result, firstAfter(call)));
        targets.rollouts().ifPresent(sync -> sync.ended(call.path(), OfDevice.CALL_SUCCEEDED));
    }

    /** Returns the result of a success. If the schema has changed during the call, its copy of the target is converted and sealed anew. */
    private CallResult success(Assignment call) {
        CallResult result = result(call)
                .with(new CallResult.AppliedState(
                        call.content(), RecordIds.bytes(call.state().commit().id()), now, /* isConverted= */ false));
        return hasOtherSchema(call)
                ? resealer.withCopySealed(
                        call.path(), result, call.state().era(), head.isSameFor(call.path(), result.input()))
                : result;
    }

    /**
     * Records a failure. The target is due at once if it has changed since the call began.
     *
     * @param backoff the time until the next call; null for a permanent failure
     * @param isOfDevice false for an outage or damage of the store, which must not engage the brake
     */
    public void failed(Assignment call, String error, @Nullable Duration backoff, boolean isOfDevice) {
        TargetState old = runningFor(call);
        if (old == null) {
            return;
        }
        String path = call.path();
        CallResult result = result(call).asFailureAfter(records.result(path));
        // A path that has to be vacated needs a removal, whatever node the head has there.
        boolean isSame = head.isSameFor(old.move().vacates() ? Read.ABSENT : head.digest(path), result.input());
        var failure = new TargetEvent.Failed(
                ending(call, result.input(), isSame, /* lowest= */ 0),
                loss(old, call),
                recordable(call, error),
                now,
                backoff == null ? 0 : after(backoff),
                isOfDevice);
        apply(old, failure, () -> records.results().put(path, result, firstAfter(call)));
        targets.rollouts()
                .ifPresent(sync -> sync.ended(path, backoff == null ? OfDevice.CALL_REFUSED : OfDevice.NEEDS_CALL));
    }

    /** Records that a call has not reached its device. The call must be one that {@link Assignment#mayBeAbsent}. */
    public void unreached(Assignment call, String error, Duration backoff) {
        TargetState old = runningFor(call);
        String path = call.path();
        if (old != null) {
            records.put(old.after(new TargetEvent.Unreached(
                    call.before().device(),
                    head.isSameFor(path, CallResult.inputOf(records.result(path))),
                    recordable(call, error),
                    after(backoff))));
            targets.rollouts().ifPresent(sync -> sync.planner().handle(path, OfDevice.CALL_UNREACHED));
        }
    }

    /** Records the error of a call that is past its time-out, and has not ended. */
    public void overdue(Assignment call, String error) {
        TargetState old = runningFor(call);
        if (old != null) {
            records.put(old.after(new TargetEvent.Overdue(recordable(call, error), now)));
        }
    }

    /**
     * Records that the result of a call does not count, as after the loss of the lease. The call may have changed the device at any time, even
     * after a later call, so its target is due again.
     */
    public void abandoned(Assignment call) {
        TargetState row = runningFor(call);
        if (row != null) {
            row = row.after(loss(row, call));
        } else {
            // The ledger has gone on without this call, so its device may belong to another path by now.
            targets.identities().ifPresent(rules -> rules.calledLate(call.path(), call.states()));
            row = targets.state(call.path()).after(new TargetEvent.NoteMissed());
            boolean hasMoved = repeatAtNewPath(call);
            if (hasMoved && !head.has(call.path())) {
                return; // a call for the old path would be a removal, and wipe the device
            }
        }
        records.put(row.after(new TargetEvent.StateUnknown(firstAfter(call))).after(new TargetEvent.Retried()));
    }

    /** If the device of a late call has moved to a path of the head, makes that path due, and returns true. */
    private boolean repeatAtNewPath(Assignment call) {
        String calledPath = call.destination().isEmpty() ? call.path() : call.destination();
        String path = comparison.whereIs(calledPath, call.state().commit());
        boolean hasMoved = !path.equals(MoveHistory.GONE) && !path.equals(call.path());
        if (hasMoved) {
            targets.repeat(path);
            records.put(records.state(path).after(new TargetEvent.NoteMissed()));
        }
        return hasMoved;
    }

    /** Stores the state after an event, and carries out its effects. */
    private void apply(TargetState old, TargetEvent event, Runnable recordResult) {
        Transitions.Transition next = Transitions.next(old, event);
        for (Transitions.Effect effect : next.effects()) {
            switch (effect) {
                case RECORD_RESULT -> recordResult.run();
                case NOTE_ADDITION -> records.additions().noteFirstCall(old);
                case REPEAT_ADDITIONS -> repeatLaterAdditions(old);
                case REPEAT_DESTINATION -> targets.repeat(old.move().to());
                case HOLD_DESTINATION -> holdDestination(old);
            }
        }
        records.put(next.state());
    }

    /** A removal may have wiped the device of any target that was added after its node had left; see {@link AdditionLog}. */
    private void repeatLaterAdditions(TargetState removed) {
        if (removed.node().leftAt() > 0) {
            records.additions().addedSince(removed.node().leftAt()).forEach(targets::repeat);
        }
    }

    /** If the destination of a move has had its call already, it needs another one, which must wait for the removal at the source. */
    private void holdDestination(TargetState source) {
        if (targets.repeat(source.move().to())) {
            TargetState due = records.state(source.move().to());
            records.put(due.after(
                    new TargetEvent.MovedFrom(source.path(), due.node().added(), due.since(), due.sinceTime())));
        }
    }

    // The facts of a call

    /** Returns the target of a call; null if the call is recorded already, or a later one has begun. */
    private @Nullable TargetState runningFor(Assignment call) {
        TargetState row = records.state(call.path());
        return row.isRunning(call.attempt().number()) ? row : null;
    }

    /** Returns whether a call is a removal that wipes its device, which another target might name too. Agents never share a device. */
    private boolean wipes(Assignment call) {
        return !records.hasAgents() && call.isRemoved() && call.destination().isEmpty();
    }

    /** Returns the event for a call without a success, whose state may have reached the device in part. */
    private TargetEvent.Lost loss(TargetState old, Assignment call) {
        ByteString state = hasOtherSchema(call)
                ? resealer.sealed(call.path(), call.content(), call.state().era())
                : call.content();
        String note = call.leftNote();
        return new TargetEvent.Lost(
                state,
                records.additions().hasBegunSince(old.node().leftAt()),
                note != null && recordable(call, note).equals(note) ? new CallNote.Text(note) : new CallNote.Missing());
    }

    /**
     * Returns the facts of a call that has ended.
     *
     * @param isSame whether the head has its input
     * @param lowest the first commit that can differ from that input; 0 if it is unknown, or if the target stays due since the same commit
     */
    private TargetEvent.Ending ending(Assignment call, TargetInput input, boolean isSame, long lowest) {
        return new TargetEvent.Ending(
                call.isRemoved(),
                wipes(call),
                call.destination(),
                firstAfter(call),
                isSame
                        ? null
                        : comparison.difference(
                                call.path(),
                                input,
                                lowest,
                                comparison.rollbackSince(call.path(), input, firstAfter(call))));
    }

    /** Returns a result with the digests of a call, as they are under the schema of the head, and notes its {@link UnseenFields}. */
    private CallResult result(Assignment call) {
        TargetInput input = call.input();
        Set<String> unseen = UnseenFields.note(call, records);
        long sequence = firstAfter(call) > 0 ? call.state().commit().sequence() : -1;
        return CallResult.of(
                hasOtherSchema(call)
                        ? resealer.translated(
                                call.path(), input, sequence, call.state().era())
                        : input,
                unseen);
    }

    /** Returns an error, or a substitute if it may quote a value that has become a secret during the call. */
    private String recordable(Assignment call, String error) {
        return resealer.error(error, call.state().commit().schema());
    }

    private long after(Duration backoff) {
        return now + TimeUnit.MICROSECONDS.convert(backoff);
    }

    private boolean hasOtherSchema(Assignment call) {
        return !Objects.equals(call.state().commit().schema(), head.commit().schema());
    }

    /** Returns the sequence after that of a call's commit; 0 if the branch has been reset since, so that this sequence means nothing. */
    private long firstAfter(Assignment call) {
        return call.state().birth() == head.birth() ? call.state().commit().sequence() + 1 : 0;
    }
}
