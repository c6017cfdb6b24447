package io.revtree;

import io.revtree.internal.util.memory.PagedList;
import java.util.List;

/**
 * Event for several commits at once, for a listener that is too far behind to get each of them. It has the differences
 * between the two ends; changes that were undone in between are not included.
 *
 * @param from the last commit that the listener knew
 * @param to the commit that it knows now
 * @param changes the nodes that differ and match the pattern, in the order of {@link ConfigDiff#changes()}; never empty
 */
public record Skipped(Commit from, Commit to, List<ConfigChange> changes) implements ConfigEvent {

    /** Copies the list of changes. */
    public Skipped {
        changes = PagedList.copyOf(changes);
    }

    @Override
    public CommitId upTo() {
        return to.id();
    }
}
