package io.revtree.internal.workflow.reconciler.state;

import com.google.protobuf.ByteString;
import java.util.List;

/**
 * The state of one target in a ledger: whether it needs a call, and what is known of its device. Only {@link Transitions} changes it. A commit
 * is named by its sequence, which is 0 if it is unknown. Immutable.
 *
 * @param since the first commit that the target needs a call for
 * @param sinceTime the time since which it has not been applied
 * @param rollback the last commit that rolled another one back and changed the target; 0 for none
 */
public record TargetState(
        String path,
        CallState call,
        MoveState move,
        CallPermit permit,
        long since,
        long sinceTime,
        long rollback,
        TreeNode node,
        Device device,
        Trouble trouble) {

    /** The place of the target's node in the tree at the cursor. */
    public enum Existence {
        PRESENT,
        /** It is removed, and counts for the brake on mass removals. */
        NEWLY_REMOVED,
        REMOVED
    }

    /**
     * The commits that removed or added the node. A removal may wipe the device of a node that was added later, so their order matters.
     *
     * @param leftAt the commit at which a node left the path, or an earlier one
     * @param added the commit that added the node, here or before a move. If {@code since} is higher, that counts instead
     */
    public record TreeNode(Existence existence, long leftAt, long added) {}

    /**
     * The knowledge of the device.
     *
     * @param hasResult whether the ledger has the result of a call
     * @param isUncertain whether it may have any state, so that only a success ends the need for a call
     * @param mayBeWiped whether the last call is a removal that may have wiped the device of a newly added target
     * @param tried the state of the last call with a state, if that has not succeeded
     * @param strays the states of nodes that were deleted while they were moving here. The removal at the old path has spared such a device,
     *     because it was to move, so each needs a further removal that wipes it
     * @param note the note for the next call; a running call has taken its own away
     */
    public record Device(
            boolean hasResult,
            boolean isUncertain,
            boolean mayBeWiped,
            ByteString tried,
            List<ByteString> strays,
            CallNote note) {}

    /**
     * The failures since the last success.
     *
     * @param attempts the number of calls for the present state
     * @param error the error of the last call, or the description of drift; empty for none
     * @param time the time of the last failure
     * @param refusedBefore the commit after the last one whose call failed permanently
     * @param isAbsence whether the error only says that the device was not reached
     */
    public record Trouble(
            int attempts, String error, long time, long refusedBefore, boolean countsForBrake, boolean isAbsence) {}

    /** Returns the state of a target that needs no call. The other arguments count only if an event then makes it due. */
    public static TargetState applied(String path, long since, long time, Existence existence) {
        return new TargetState(
                path,
                new CallState.Applied(),
                new MoveState.None(),
                CallPermit.HELD,
                since,
                time,
                0,
                new TreeNode(existence, 0, 0),
                new Device(false, false, false, ByteString.EMPTY, List.of(), new CallNote.None()),
                new Trouble(0, "", 0, 0, false, false));
    }

    public static TargetState applied(String path) {
        return applied(path, 0, 0, Existence.PRESENT);
    }

    /** Returns the state after an event without effects. */
    public TargetState after(TargetEvent event) {
        return Transitions.next(this, event).state();
    }

    public boolean isApplied() {
        return call instanceof CallState.Applied;
    }

    public boolean isRunning() {
        return call instanceof CallState.Running;
    }

    public boolean isRunning(long number) {
        return call instanceof CallState.Running open && open.number() == number;
    }

    public boolean isDrifted() {
        return call instanceof CallState.Drifted;
    }

    public boolean isDisputed() {
        return call instanceof CallState.Disputed;
    }

    /** Returns whether the target gets no call by itself: it has refused, drifted or is disputed, and needs a change or a retry. */
    public boolean isStuck() {
        return call instanceof CallState.Refused || isDrifted() || isDisputed();
    }

    public boolean isRemoved() {
        return node.existence != Existence.PRESENT;
    }

    public boolean countsAsRemoval() {
        return node.existence == Existence.NEWLY_REMOVED;
    }

    public boolean countsAsFailure() {
        return trouble.countsForBrake;
    }

    public boolean hasResult() {
        return device.hasResult;
    }

    /** Returns whether the last call has failed, or the device has drifted. */
    public boolean hasError() {
        return !trouble.error.isEmpty() && !trouble.isAbsence;
    }

    /** Returns whether a move needs a call for the target, whatever its digests say. */
    public boolean isPartOfMove() {
        return !(move instanceof MoveState.None);
    }

    /** Returns whether a rollback has made the target due, so that no brake holds it. A removal by another commit is held nevertheless. */
    public boolean isUrgent() {
        return rollback > 0 && !countsAsRemoval();
    }

    public boolean hasBeenCalled() {
        return device.hasResult || isRunning() || !device.tried.isEmpty();
    }

    /** Returns the note for the next call. An earlier release has recorded a failure only by its tried state. */
    public CallNote note() {
        return device.note instanceof CallNote.None && !device.tried.isEmpty() ? new CallNote.Missing() : device.note;
    }

    /** Returns whether a call that has not succeeded, or not yet, may have left work on the device. */
    public boolean mayHaveUnfinishedWork() {
        return isRunning() || !(note() instanceof CallNote.None);
    }

    /** Returns the commit that added the node of a target without a result. */
    public long added() {
        return Math.max(since, node.added);
    }
}
