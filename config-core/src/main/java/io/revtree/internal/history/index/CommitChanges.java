package io.revtree.internal.history.index;

import io.revtree.PrunedRevisionException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.MergedCommits;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.diff.ChangedPathHashes;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The places that each commit of a smallest span changed.
 *
 * @param commits the ids of the commits, newest first, and that of the parent of the last one
 * @param each the change of each commit
 */
record CommitChanges(List<BlobId> commits, List<RecentChanges.Change> each) {

    /**
     * Finds the changes of a commit and its first-parent ancestors, and stops early at a cut.
     *
     * @throws CorruptObjectException if one of the commits is missing or damaged
     */
    static CommitChanges of(SpanName span, Repository repository, RecentChanges recent) {
        CommitChanges changes = new CommitChanges(new ArrayList<>(List.of(span.commit())), new ArrayList<>());
        BlobId next = span.commit();
        while (changes.each.size() < span.size()) {
            RecentChanges.Change change = recent.take(next);
            if (change == null) {
                changes.compare(line(repository, next, span.sequence() - span.size()), repository, recent);
                break;
            }
            next = change.parent();
            changes.commits.add(next);
            changes.each.add(change);
        }
        return changes;
    }

    /** Returns the {@link ChangedPathHashes} of each commit. */
    List<int[]> places() {
        return each.stream().map(RecentChanges.Change::places).toList();
    }

    /** Returns the oldest time among each commit and those that it has merged; none if some of these cannot be read. */
    List<Long> times(Commits history) {
        if (each.stream().noneMatch(RecentChanges.Change::isMerge)) {
            return each.stream().map(RecentChanges.Change::time).toList();
        }
        try {
            return LongStream.of(MergedCommits.oldestTimes(history, history.readAll(commits)))
                    .boxed()
                    .toList();
        } catch (CorruptObjectException | PrunedRevisionException gone) {
            return List.of();
        }
    }

    /** Returns a commit and its own first parents down to a sequence. */
    private static List<CommitObject> line(Repository repository, BlobId newest, long lowest) {
        CommitObject at = repository.commits().read(newest);
        Iterator<CommitObject> walk = repository.commits().firstParents(at, lowest, at.sequence() - lowest);
        List<CommitObject> line = new ArrayList<>(List.of(walk.next()));
        while (at.sequence() > lowest && walk.hasNext()) {
            CommitObject parent = walk.next();
            if (!parent.id().equals(at.firstParent())) {
                break;
            }
            line.add(parent);
            at = parent;
        }
        return line;
    }

    /** Adds the changes of all commits of a line but the last, by comparing the trees of those that other processes have made. */
    private void compare(List<CommitObject> line, Repository repository, RecentChanges recent) {
        // The schema of a descendant has all that those before it have.
        TreeContext context = repository.context(line.get(0).schema());
        List<Integer> indexes = IntStream.range(0, line.size() - 1).boxed().toList();
        List<RecentChanges.@Nullable Change> own = new ArrayList<>();
        indexes.forEach(i -> own.add(recent.take(line.get(i).id())));
        List<RecentChanges.@Nullable Change> found = context.reader().together(indexes, i -> {
            RecentChanges.Change known = own.get(i);
            return known != null
                    ? known
                    : RecentChanges.Change.of(line.get(i), between(context, line.get(i + 1), line.get(i)));
        });
        for (int i : indexes) {
            RecentChanges.Change known = found.get(i);
            commits.add(line.get(i + 1).id());
            each.add(
                    known != null
                            ? known
                            : RecentChanges.Change.of(line.get(i), alone(context, line.get(i + 1), line.get(i))));
        }
    }

    private static int[] alone(TreeContext context, CommitObject parent, CommitObject commit) {
        try {
            return between(context, parent, commit);
        } catch (CorruptObjectException damage) {
            return new int[] {ChangedPathHashes.EVERYTHING};
        }
    }

    private static int[] between(TreeContext context, CommitObject parent, CommitObject commit) {
        return ChangedPathHashes.between(
                Tree.load(context, parent.root(), null), Tree.load(context, commit.root(), null));
    }
}
