package io.revtree.service.notify;

import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.ConfigDiff;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.Region;
import io.revtree.RevisionNotFoundException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.Comparison;
import java.util.ArrayList;
import java.util.List;

/** The paths and counts of a change, at a bounded cost. Not thread-safe. */
final class ChangeCounter {

    private static final int COUNTED_MAX = 10_000;

    private final List<String> paths = new ArrayList<>();
    private int count;
    private int added;
    private int removed;

    private ChangeCounter() {}

    /** Adds the change between two commits to an event, unless one is pruned. Returns false if the change is known to miss a region, also by inheritance. */
    static boolean describe(ConfigRoot root, String from, String to, Region region, Notification event) {
        try {
            ConfigDiff diff = root.diff(from, to);
            int schemaChanges = diff.schemaChanges().size();
            // New optional fields change nothing for the nodes that do not set them.
            boolean concernsAll = schemaChanges > 0 && Bridge.CORE.extension(Bridge.CORE.asChange(diff)) == null;
            ChangeCounter counter = new ChangeCounter();
            if (region == Region.ALL || concernsAll || Bridge.CORE.firstChange(diff, region, Region.NONE) != null) {
                counter.addTo(event, diff.within(region)::forEach);
            } else if (Bridge.CORE.inherits(diff)
                    && Bridge.CORE.firstChange(diff.effective(), region, Region.NONE) != null) {
                ConfigSnapshot state = root.at(to);
                counter.addTo(
                        event,
                        action -> diff.effective().forEach(change -> {
                            if (region.isChangedAt(state, change.path())) {
                                action.accept(change);
                            }
                        }));
            } else {
                return false;
            }
            event.with("schema_changes", schemaChanges);
        } catch (RevisionNotFoundException e) {
            // The author and the title are still news.
        }
        return true;
    }

    private void addTo(Notification event, Comparison.Changes changes) {
        try {
            changes.forEach(this::count);
        } catch (CountedEnough e) {
            event.markTruncated();
        }
        event.withPaths(paths, count).with("added", added).with("removed", removed);
    }

    private void count(ConfigChange change) {
        if (count == COUNTED_MAX) {
            throw new CountedEnough();
        }
        if (count++ < Notification.PATHS_MAX) {
            paths.add(change.path());
        }
        added += change.kind() == ChangeKind.ADD ? 1 : 0;
        removed += change.kind() == ChangeKind.REMOVE ? 1 : 0;
    }

    private static final class CountedEnough extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
