package io.revtree.service;

import io.revtree.Conflict;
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
    private int count;

    /** Returns whether the next conflict of an answer has its nodes. Otherwise they are those of the conflict before it. */
    public boolean areShown(Conflict conflict) {
        count = conflict.path().equals(path) ? count + 1 : 1;
        path = conflict.path();
        return count <= (conflict.field().contains("[") ? FOR_ELEMENTS_MAX : FOR_FIELDS_MAX);
    }
}
