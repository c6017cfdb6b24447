package io.revtree.internal.workflow.reconciler.state;

import com.google.protobuf.ByteString;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A fact about one target, with all that {@link Transitions} needs to know of the tree and of other targets. */
public sealed interface TargetEvent {

    /** The events of commits and operators, which may come at any time. */
    sealed interface OfTree extends TargetEvent {}

    /** The beginning of a call, and the news of the running one or of its device. */
    sealed interface OfCall extends TargetEvent {}

    /** The events of moves. */
    sealed interface OfMove extends TargetEvent {}

    /**
     * The difference between the head and the input of a target's last call.
     *
     * @param since the first commit that differs, and {@code time} its time; needed only for a target that is not due yet
     * @param rollback the last rollback since a call that has just ended, if one has changed its input; otherwise 0
     */
    record Difference(long since, long time, long rollback) {}

    /**
     * The cursor has moved.
     *
     * @param difference null if the head has the input of the last call
     * @param first the first commit after the old cursor; 0 if the head does not descend from it
     */
    record Compared(@Nullable Difference difference, boolean isRemoved, long first) implements OfTree {}

    record RolledBack(long commit, boolean removes) implements OfTree {}

    /** The device may have any state, and may lack the commit {@code since} and all later ones. */
    record StateUnknown(long since) implements OfTree {

        /** The event that leaves {@link TargetState#since} as it is, so that no earlier commit has to wait for the target. */
        public static final StateUnknown KEEPING_SINCE = new StateUnknown(Long.MAX_VALUE);
    }

    /** The device may have had a call that the target's note does not tell of: a late one, or one for another path. */
    record NoteMissed() implements OfTree {}

    /** The device needs a call at once, however a running one ends. */
    record Retried() implements OfTree {}

    /** An admin has dropped the removal of a device that is gone. */
    record GivenUp() implements OfTree {}

    record Permitted(CallPermit permit) implements OfTree {}

    /** An operator has ended a pause, and has seen the removals if their brake caused it. */
    record Resumed(boolean acceptsRemovals) implements OfTree {}

    /** The records are those of a copy, which does not know what the devices have. */
    record Copied(long now) implements OfTree {}

    /** The branch was reset. The function translates the commits of removals and additions. */
    record Renumbered(LongUnaryOperator commits) implements OfTree {}

    /** The schema has changed. The functions translate stored states and errors. */
    record Resealed(UnaryOperator<ByteString> states, UnaryOperator<String> errors) implements OfTree {}

    /**
     * A call begins.
     *
     * @param wipes whether it is a removal outside of a move, whose device another target may have
     */
    record Began(CallState.Running call, boolean isRemoval, boolean wipes) implements OfCall {}

    /**
     * The facts of a call that has ended.
     *
     * @param destination the new path if the call is the removal for a move; otherwise empty
     * @param firstAfter the commit after that of the call
     * @param difference null if the head has its input
     */
    record Ending(
            boolean isRemoval,
            boolean wipes,
            String destination,
            long firstAfter,
            @Nullable Difference difference) {}

    record Succeeded(Ending call) implements OfCall {}

    /**
     * The running call has ended without a result that counts.
     *
     * @param tried the state that it was given; empty for none
     * @param isOvertaken whether an addition may have begun since the node left
     * @param note the note that it has left, or {@link CallNote.Missing}
     */
    record Lost(ByteString tried, boolean isOvertaken, CallNote note) implements OfCall {}

    /**
     * The running call has failed.
     *
     * @param nextTry the end of the backoff; 0 for a permanent failure
     * @param isOfDevice false for an outage or damage of the store, which must not engage the brake
     */
    record Failed(Ending call, Lost loss, String error, long now, long nextTry, boolean isOfDevice) implements OfCall {}

    /** The running call has not reached the device, which therefore is as it was {@code before}. */
    record Unreached(TargetState.Device before, boolean isSame, String error, long nextTry) implements OfCall {}

    /** The running call is past its time-out. */
    record Overdue(String error, long now) implements OfCall {}

    /**
     * An agent has undone its last recorded call.
     *
     * @param undone the state of that call if it had succeeded; otherwise null
     */
    record FellBack(@Nullable ByteString undone, long firstAfter, boolean isSame, String error, long now)
            implements OfCall {}

    /** An observation has found a difference, or none. */
    record Observed(@Nullable String drift) implements OfCall {}

    /** An agent has named a call that the records do not know. */
    record Contradicted(String error) implements OfCall {}

    /** An operator has decided that the tree is right. */
    record Overruled() implements OfCall {}

    /** The node of this path's device has moved to a destination; that is empty if the node has been deleted since. */
    record MovedTo(String destination) implements OfMove {}

    /**
     * A node has moved here from {@code source}. It was added by the commit {@code added}, and its device lacks the commits from
     * {@code since} on.
     */
    record MovedFrom(String source, long added, long since, long time) implements OfMove {}

    /**
     * The node that was moving here has moved on, or was deleted.
     *
     * @param stray its state, if it was deleted after the removal at its old path had spared the device; otherwise null
     */
    record MovedOn(@Nullable ByteString stray) implements OfMove {}

    /** All moves of one comparison are noted. */
    record MovesNoted() implements OfMove {}

    /** The node counts as added by a commit, so that any earlier removal may be of its device. */
    record Added(long commit) implements OfMove {}
}
