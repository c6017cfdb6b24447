package io.revtree.internal.commit.branch;

import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.MergeBases;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.diff.NodeChange;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The part of a merge that comes unchanged from the upstream of a guarded branch, and so is not held against the author. Immutable.
 *
 * @param upstream the newest state of the upstream that the merged commit contains
 * @param bases the merge bases of that state and the branch
 */
record CatchUp(Repository repository, CommitObject upstream, List<CommitObject> bases) {

    /**
     * Returns that part; null if the merge brings no new state of the upstream.
     *
     * @param branch the name of the upstream; null for none
     */
    static @Nullable CatchUp of(
            Repository repository, @Nullable String branch, CommitObject ours, CommitObject merged) {
        Commits commits = repository.commits();
        Commit head = branch == null ? null : repository.branchNames().find(branch);
        // Only first parents were states of the upstream. Other ancestors can have values that it never took.
        CommitObject upstream = head == null
                ? null
                : commits.newestKept(commits.read(head.id().blob()), state -> commits.descendsFrom(merged, state));
        List<CommitObject> bases = upstream == null ? List.of() : new MergeBases(commits).of(ours, upstream);
        return upstream == null || bases.isEmpty() || bases.get(0).id().equals(upstream.id())
                ? null
                : new CatchUp(repository, upstream, bases);
    }

    /** Returns the test for the places that were as in the merge base, and become as in the upstream. The trees have one context. */
    Predicate<ConfigPath> places(Tree before, Tree after) {
        Set<ConfigPath> others = new HashSet<>();
        Consumer<NodeChange> note = change -> others.add(change.path());
        bases.forEach(base -> TreeDiff.between(repository.ancestor(base, after), before, note));
        TreeDiff.between(repository.ancestor(upstream, after), after, note);
        return path -> !others.contains(path);
    }

    /** Returns whether the same holds for the schema. */
    boolean bringsSchema(BlobId before, BlobId after) {
        return bases.stream().allMatch(base -> isUnchanged(base.schema(), before))
                && isUnchanged(upstream.schema(), after);
    }

    /** Returns whether merging a later schema back would change nothing. A merge does not always keep the id of the schema that it takes. */
    private boolean isUnchanged(BlobId earlier, BlobId later) {
        return later.equals(earlier)
                || repository
                        .schemaMerge()
                        .of(List.of(earlier), earlier, later)
                        .equals(repository.programSchema().next(earlier));
    }
}
