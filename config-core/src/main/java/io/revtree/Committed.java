package io.revtree;

import io.revtree.internal.util.memory.PagedList;
import java.util.List;

/**
 * Event for one commit that changed nodes which match a listener's pattern. A merge has all changes that it brought to
 * its first parent.
 *
 * @param commit the commit
 * @param changes the changed nodes that match, in the order of {@link ConfigDiff#changes()}; never empty
 */
public record Committed(Commit commit, List<ConfigChange> changes) implements ConfigEvent {

    /** Copies the list of changes. */
    public Committed {
        changes = PagedList.copyOf(changes);
    }

    @Override
    public CommitId upTo() {
        return commit.id();
    }
}
