package io.revtree.internal.util.collection;

/**
 * Permission to change a {@link PersistentSortedMap} in place (the transients of Clojure). Someone who makes several
 * edits and shows only the last result passes the same owner to each: an edit may then reuse what this owner created,
 * and the map before that edit must not be used any more. Before showing a map to others, drop the owner, and continue
 * with a new one. Not thread-safe.
 */
public final class EditOwner {

    private boolean changed;

    /** Returns whether anything was changed in place since {@link #begin}. */
    public boolean hasChanged() {
        return changed;
    }

    /** Marks the beginning of an edit. */
    public void begin() {
        changed = false;
    }

    void markChanged() {
        changed = true;
    }
}
