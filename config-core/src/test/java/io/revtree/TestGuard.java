package io.revtree;

import io.revtree.internal.bridge.CommitGuard;

/** A guard that lets an author see one region and change another. */
record TestGuard(Region visible, Region writable) implements CommitGuard {

    @Override
    public void judge(Change change) {
        String refused = change.changesSchema() ? "the schema" : change.firstChange(Region.ALL, writable);
        if (refused != null) {
            throw new SecurityException(refused);
        }
    }
}
