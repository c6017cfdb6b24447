package io.revtree;

/**
 * Event that gives a listener a snapshot of the whole tree instead of changes. It replaces everything that the listener
 * knew; later events are newer. It is the first event if the listener asked for the state, or if the commit it
 * continues from is gone or no longer an ancestor of the head. It also replaces commits that were pruned before the
 * listener received them.
 *
 * @param snapshot the whole tree, not only matching nodes; {@link ConfigSnapshot#find(String)} selects these
 */
public record Resync(ConfigSnapshot snapshot) implements ConfigEvent {

    @Override
    public CommitId upTo() {
        return snapshot.commit().id();
    }
}
