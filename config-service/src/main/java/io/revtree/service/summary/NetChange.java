package io.revtree.service.summary;

import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.LogPage;
import io.revtree.LogQuery;
import io.revtree.PrunedRevisionException;
import io.revtree.SchemaChange;
import io.revtree.service.Comparison;
import io.revtree.service.FirstChanges;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.bind.Adapter;
import io.revtree.service.bind.Bind;
import io.revtree.service.request.DiffRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The difference between the head of a branch and its state at an earlier time. The cost does not follow the number of commits.
 *
 * @param from the commit with the earlier state; the oldest one if the history is younger
 * @param to the head
 * @param isPruned whether the state of that time is pruned, so that an older or a newer one stands for it
 * @param changeCount the number of changed nodes
 * @param isTruncated whether there are more than the {@value #COUNTED_MAX} that are counted
 * @param summary the first {@value #GROUPS_MAX} groups of equal changes; null for more than {@value #GROUPED_MAX} changes
 */
public record NetChange(
        Commit from,
        Commit to,
        boolean isPruned,
        int changeCount,
        boolean isTruncated,
        List<SchemaChange> schemaChanges,
        @Bind(Adapter.NO_PROTO) @Nullable Summary summary) {

    private static final int COUNTED_MAX = 50_000;
    private static final int GROUPED_MAX = 2_000;
    private static final int GROUPS_MAX = 10;

    /** Returns the empty change at a commit. */
    public static NetChange none(Commit head) {
        return new NetChange(head, head, false, 0, false, List.of(), null);
    }

    /** Returns the change of a revision since a time, as far as the caller may read it. */
    public static NetChange since(Instant time, TreeService tree, @Nullable String revision) {
        TreeState head = tree.at(revision);
        Commit to = head.commit();
        // A page that is empty has only passed commits that are hidden, so its end has the same visible state.
        LogPage older = head.log(LogQuery.ALL.withUntil(time), 1);
        Commit then = older.commits().isEmpty() ? older.next() : older.commits().get(0);
        Commit from = then == null ? oldest(tree, to) : then;
        boolean isPruned = then == null
                ? from.sequence() > 0
                : from.sequence() < to.sequence() && ancestor(tree, to, from.sequence() + 1) == null;

        Comparison comparison =
                tree.diff(new DiffRequest(from.id().toString(), to.id().toString(), null, false));
        List<ConfigChange> first = new ArrayList<>();
        AtomicInteger count = new AtomicInteger();
        comparison.first(COUNTED_MAX + 1).changes().forEach(change -> {
            if (count.incrementAndGet() <= GROUPED_MAX) {
                first.add(change);
            }
        });
        ChangeSummary groups = ChangeSummary.of(tree, new FirstChanges(first, count.get(), List.of()));
        return new NetChange(
                from,
                to,
                isPruned,
                Math.min(count.get(), COUNTED_MAX),
                count.get() > COUNTED_MAX,
                comparison.schema(),
                groups == null ? null : Summary.of(groups, 0, GROUPS_MAX));
    }

    /** Returns the first commit, or else by bisection one whose parent is pruned. */
    private static Commit oldest(TreeService tree, Commit head) {
        Commit kept = head;
        long pruned = -1;
        while (pruned + 1 < kept.sequence()) {
            long sequence = pruned < 0 ? 0 : (pruned + kept.sequence()) / 2;
            Commit found = ancestor(tree, head, sequence);
            if (found == null) {
                pruned = sequence;
            } else {
                kept = found;
            }
        }
        return kept;
    }

    private static @Nullable Commit ancestor(TreeService tree, Commit head, long sequence) {
        try {
            return tree.at(head.id() + "~" + (head.sequence() - sequence)).commit();
        } catch (PrunedRevisionException e) {
            return null;
        }
    }
}
