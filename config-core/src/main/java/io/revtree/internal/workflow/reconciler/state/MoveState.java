package io.revtree.internal.workflow.reconciler.state;

/**
 * The role of a path in unfinished moves. A move from {@code /a} to {@code /b} takes a removal at {@code /a}, which tells the driver
 * the destination so that it spares the device, and then a call at {@code /b}.
 */
public sealed interface MoveState {

    record None() implements MoveState {}

    /**
     * The next call is a removal, even if the tree has another node here. If the moved node has been deleted since, {@code to} is empty, and
     * the removal wipes the device.
     */
    record Leaving(String to) implements MoveState {}

    /** The next call brings the device of another path, after the removal there. */
    record Arriving(String from) implements MoveState {}

    /** One device leaves, and then another one arrives, as in a swap or a chain of moves. */
    record Swapping(String to, String from) implements MoveState {}

    /** Returns whether the next call is a removal, whatever the tree has at the path. */
    default boolean vacates() {
        return this instanceof Leaving || this instanceof Swapping;
    }

    /** Returns the present path of the node that was here; empty for none. */
    default String to() {
        return "";
    }

    /** Returns the path that the present node had in its last call; empty for none. */
    default String from() {
        return "";
    }

    default MoveState leaving(String destination) {
        return from().isEmpty() ? new Leaving(destination) : new Swapping(destination, from());
    }

    default MoveState withoutLeaving() {
        return from().isEmpty() ? new None() : new Arriving(from());
    }

    /** Returns this state with another source, which is empty for none. */
    default MoveState arriving(String source) {
        MoveState next = source.isEmpty() ? new None() : new Arriving(source);
        return vacates() ? next.leaving(to()) : next;
    }
}
