package io.revtree.service.summary;

import io.revtree.ConfigChange;
import io.revtree.service.FirstChanges;
import io.revtree.service.TreeService;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a dry run or a review, each in one {@link ChangeGroup}. It is made of an answer that the caller has got, so it reveals
 * nothing more. Immutable.
 */
public final class ChangeSummary {

    /** The greatest number of changes that are grouped. */
    public static final int CHANGES_MAX = 50_000;

    private final List<ConfigChange> changes;
    private final List<ChangeGroup> groups;

    /** The differences of moved nodes that the move does not explain, by the positions of the additions that they replace. */
    private final Map<Integer, ConfigChange> edits;

    ChangeSummary(List<ConfigChange> changes, List<ChangeGroup> groups, Map<Integer, ConfigChange> edits) {
        this.changes = changes;
        this.groups = groups;
        this.edits = edits;
    }

    /** Groups changes; returns null if they are too many, or not all of them are shown. */
    public static @Nullable ChangeSummary of(TreeService tree, FirstChanges changes) {
        return changes.count() > Math.min(CHANGES_MAX, changes.shown().size())
                ? null
                : new Grouping(tree, changes).summary();
    }

    /** Returns the groups in the order of their kinds, and then of their paths. */
    public List<ChangeGroup> groups() {
        return groups;
    }

    /** Returns the number of nodes in the groups of a kind. A move counts once. */
    public int count(ChangeGroup.Kind kind) {
        return groups.stream()
                .filter(group -> group.kind() == kind)
                .mapToInt(group -> kind == ChangeGroup.Kind.MOVE ? 1 : group.count())
                .sum();
    }

    /** Returns the change that stands for each of some groups. */
    public List<ConfigChange> examples(List<ChangeGroup> some) {
        return at(some.stream().map(group -> group.positions().get(0)).toList());
    }

    /** Returns the changes at some positions. The list of all is read forwards, since it may be computed meanwhile. */
    public List<ConfigChange> at(List<Integer> positions) {
        Set<Integer> wanted = Set.copyOf(positions);
        Map<Integer, ConfigChange> found = new HashMap<>();
        Iterator<ConfigChange> all = changes.iterator();
        for (int i = 0; found.size() < wanted.size(); i++) {
            ConfigChange change = all.next();
            if (wanted.contains(i)) {
                found.put(i, edits.getOrDefault(i, change));
            }
        }
        return positions.stream()
                .map(each -> Objects.requireNonNull(found.get(each)))
                .toList();
    }
}
