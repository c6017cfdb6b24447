package io.revtree.service;

import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.Region;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An event of a watch. */
public sealed interface WatchEvent {

    /** Returns the commit that the listener knows after this event. */
    Commit commit();

    /**
     * The matching changes of one commit, or of several that the watch has skipped because it was far behind.
     *
     * @param commit the commit, or the newest of the skipped ones
     * @param skippedFrom the last commit before the skipped ones; null if none was skipped
     * @param changes the changes
     * @param audience an object that is the same for all callers who get this event for the commit and the pattern
     */
    record Changed(Commit commit, @Nullable Commit skippedFrom, List<ConfigChange> changes, Object audience)
            implements WatchEvent {

        /** Creates an event for callers who may read everything. */
        public Changed(Commit commit, @Nullable Commit skippedFrom, List<ConfigChange> changes) {
            this(commit, skippedFrom, changes, Region.ALL);
        }
    }

    /**
     * A state that replaces everything that the listener knows.
     *
     * @param state the state
     */
    record Replaced(TreeState state) implements WatchEvent {

        @Override
        public Commit commit() {
            return state.commit();
        }
    }
}
