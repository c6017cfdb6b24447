package io.revtree.service.summary;

import io.revtree.ConfigChange;
import io.revtree.service.bind.Bind;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The overview of a dry run or a review: its numbers of nodes, and one page of its groups.
 *
 * @param groupCount the number of all groups
 * @param groups at most {@value #GROUPS_MAX} groups, in the order of their kinds, the most harmful first; each change is in one group
 */
public record Summary(int removed, int moved, int updated, int added, int groupCount, List<ListedGroup> groups) {

    private static final int GROUPS_MAX = 100;

    /**
     * Changes that a reviewer reads as one.
     *
     * @param to the new path of a move; null for other groups
     * @param references the number of references that follow a move
     * @param change the change that stands for the group
     */
    public record ListedGroup(
            ChangeGroup.Kind kind,
            int count,
            @Nullable String to,
            @Bind(when = "isMove") int references,
            ConfigChange change) {

        public boolean isMove() {
            return to != null;
        }
    }

    /** Returns the overview whose groups begin at an offset. */
    public static Summary of(ChangeSummary all, int offset) {
        return of(all, offset, GROUPS_MAX);
    }

    static Summary of(ChangeSummary all, int offset, int limit) {
        List<ChangeGroup> page = all.groups().stream().skip(offset).limit(limit).toList();
        Iterator<ConfigChange> examples = all.examples(page).iterator();
        List<ListedGroup> groups = new ArrayList<>();
        for (ChangeGroup group : page) {
            groups.add(new ListedGroup(group.kind(), group.count(), group.to(), group.references(), examples.next()));
        }
        return new Summary(
                all.count(ChangeGroup.Kind.REMOVE),
                all.count(ChangeGroup.Kind.MOVE),
                all.count(ChangeGroup.Kind.UPDATE),
                all.count(ChangeGroup.Kind.ADD),
                all.groups().size(),
                groups);
    }
}
