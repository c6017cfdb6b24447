package io.revtree.status;

import io.revtree.ConfigChange;
import java.util.List;

/**
 * The difference between the applied state of a target and the newest one.
 *
 * @param changes the changes of the target's node and of those below it, in path order
 * @param changedReads the paths outside of the target that its last successful call read, and that have changed since
 */
public record Unsent(List<ConfigChange> changes, List<String> changedReads) {

    /**
     * Copies the lists.
     *
     * @param changes the changes of nodes
     * @param changedReads the changed paths that the last call read
     */
    public Unsent {
        changes = List.copyOf(changes);
        changedReads = List.copyOf(changedReads);
    }
}
