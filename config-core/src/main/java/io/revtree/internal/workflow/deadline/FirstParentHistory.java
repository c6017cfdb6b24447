package io.revtree.internal.workflow.deadline;

import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.history.index.IndexReader;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * The commits of a branch along their first parents, together with the drafts that this process has not published yet. It reads them in
 * batches, the smallest spans of the history index.
 */
final class FirstParentHistory {
    private final Branch branch;
    private final Map<BlobId, BranchHead> drafts;
    private final Commits commits;
    private final IndexReader index;

    FirstParentHistory(Repository repository, HistoryIndex index, Branch branch) {
        this.branch = branch;
        this.drafts = branch.unpublishedHeads();
        this.commits = repository.commits().with(branch.unpublished());
        this.index = index.reader();
    }

    IndexReader index() {
        return index;
    }

    boolean leadsTo(CommitObject ancestor, CommitObject head) {
        return commits.isFirstParentAncestor(ancestor, head);
    }

    /**
     * Returns the batch that ends with a commit, the oldest first, but nothing below a sequence. If the index shows that the batch has no
     * rollback, only its two ends are read and returned.
     */
    List<CommitObject> batchWithRollbacks(CommitObject newest, long lowest) {
        long boundary = index.boundaryBelow(newest);
        BlobId skippedTo = boundary >= lowest ? index.skipIfNoRollbacks(newest) : null;
        CommitObject oldest = skippedTo == null ? null : commits.find(skippedTo);
        return oldest != null ? List.of(oldest, newest) : downTo(newest, Math.max(boundary, lowest));
    }

    /** Returns a commit and its first parents down to a sequence, or to the nearest kept one below it; the oldest first. */
    List<CommitObject> downTo(CommitObject newest, long lowest) {
        List<CommitObject> line = new ArrayList<>();
        Iterator<CommitObject> back = commits.firstParents(newest, lowest, newest.sequence() - lowest + 1);
        do {
            line.add(back.next());
        } while (line.get(line.size() - 1).sequence() > lowest && back.hasNext());
        Collections.reverse(line);
        return line;
    }

    Tree tree(CommitObject commit, TreeContext types) {
        BranchHead draft = drafts.get(commit.id());
        return draft == null ? Tree.load(types, commit.root(), commit.schema()) : branch.treeOf(draft, types);
    }
}
