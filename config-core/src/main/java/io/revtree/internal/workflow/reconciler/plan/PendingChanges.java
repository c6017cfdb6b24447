package io.revtree.internal.workflow.reconciler.plan;

import com.google.protobuf.ByteString;
import java.util.List;

/**
 * The changes that one target has yet to pass a wave with, and the other facts that the planner needs from the tree. Immutable.
 *
 * @param kinds the sorted hashes of its values of {@code --canary-per}; empty only without that option
 * @param move the lowest of the paths that unfinished moves connect with the target, which enter a wave together; empty without a move
 * @param since the sequence of the first commit that the target has not passed
 * @param inputs the encoded digests from which the changes were computed; empty after a pass. The planner only keeps them
 */
public record PendingChanges(
        List<Change> changes, Ring ring, List<Long> kinds, String move, long since, ByteString inputs) {

    public static final PendingChanges NONE =
            new PendingChanges(List.of(), Ring.UNSET, List.of(), "", 0, ByteString.EMPTY);

    public boolean isPartOfMove() {
        return !move.isEmpty();
    }

    public PendingChanges withRingAndKinds(Ring otherRing, List<Long> otherKinds) {
        return new PendingChanges(changes, otherRing, otherKinds, move, since, inputs);
    }

    public PendingChanges withInputs(ByteString other) {
        return new PendingChanges(changes, ring, kinds, move, since, other);
    }
}
