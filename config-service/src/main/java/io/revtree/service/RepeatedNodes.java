package io.revtree.service;

import io.revtree.CommitId;
import io.revtree.Conflict;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The bound on how often an answer repeats a node for its conflicts. With deep merges, a large node can have a conflict in each
 * element, and the answer would grow with the square of its size. Not thread-safe.
 */
public final class RepeatedNodes {

    private static final int FOR_ELEMENTS_MAX = 10;

    /** A tree without deep merges has one conflict for each field of a type at most, and so stays below this. */
    private static final int FOR_FIELDS_MAX = 1000;

    private @Nullable String path;

    /** The conflicts of the node so far. In a revert of several commits, each commit has its own versions of the node. */
    private final Map<Optional<CommitId>, Integer> counts = new HashMap<>();

    /** Returns whether the next conflict of an answer has its nodes. Otherwise they are those of the last conflict with the same reverted commit. */
    public boolean areShown(Conflict conflict) {
        if (!conflict.path().equals(path)) {
            counts.clear();
        }
        int count = counts.merge(Optional.ofNullable(conflict.reverted()), 1, Integer::sum);
        path = conflict.path();
        return count <= (conflict.field().contains("[") ? FOR_ELEMENTS_MAX : FOR_FIELDS_MAX);
    }
}
