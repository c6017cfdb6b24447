package io.revtree.service.summary;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Changes that a reviewer reads as one.
 *
 * @param path the path of the first change; for a move, the old path
 * @param to the new path of a move; null for other groups
 * @param references the number of references that follow a move
 * @param positions the positions of the changes among all; the first one stands for the group
 */
public record ChangeGroup(Kind kind, String path, @Nullable String to, int references, List<Integer> positions) {

    /** The kinds of groups, with the most harmful one first. */
    public enum Kind {
        /** A removed node with the nodes below it. */
        REMOVE,
        /** A node that gets another key, with the nodes below it and the nodes that change only by following it. */
        MOVE,
        /** The nodes in which the same fields change from the same values to the same values. */
        UPDATE,
        /** An added node with the nodes below it. */
        ADD
    }

    /** Returns the number of changes. */
    public int count() {
        return positions.size();
    }
}
