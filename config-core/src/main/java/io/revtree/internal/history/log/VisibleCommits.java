package io.revtree.internal.history.log;

import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.diff.ChangeSearch;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.path.Projection;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Commits for a reader who sees a part of the tree. None has the hash of its tree, by which a guess of the rest could be tested. A
 * commit has its message only if its whole change is visible, and its author and time only if some of it is. Thread-safe.
 */
public final class VisibleCommits {

    private static final int KNOWN_MAX = 256;

    private final NodeSet visible;

    /** Recent results. Every read names the head of its branch. */
    private final Map<BlobId, Commit> known = new ConcurrentHashMap<>();

    public VisibleCommits(NodeSet visible) {
        this.visible = visible;
    }

    public NodeSet visible() {
        return visible;
    }

    /** Returns a commit as the reader sees it. */
    public Commit of(Repository repository, CommitObject commit) {
        if (visible == NodeSet.ALL) {
            return commit.commit();
        }
        Commit shown = known.get(commit.id());
        if (shown == null) {
            if (known.size() >= KNOWN_MAX) {
                known.clear();
            }
            // All readers meet a new head at once; one of them compares it.
            shown = known.computeIfAbsent(commit.id(), id -> compare(repository, commit));
        }
        return shown;
    }

    private Commit compare(Repository repository, CommitObject commit) {
        try {
            Tree after = repository.tree(commit);
            // After a prune, a commit stands for those that were dropped before it, as it does in a log.
            CommitObject parent = repository.commits().parent(commit);
            Tree before = parent == null ? after.emptied() : repository.ancestor(parent, after);
            boolean isOwnParent =
                    parent == null ? commit.sequence() == 0 : parent.id().equals(commit.firstParent());
            return repository.reading(commit, () -> {
                if (!ChangeSearch.differs(
                        Projection.of(before, visible), Projection.of(after, visible), ConfigPath.ROOT)) {
                    return commit.commit().withPlaceOnly();
                }
                if (!isOwnParent || ChangeSearch.first(before, after, NodeSet.ALL, visible, Set.of()) != null) {
                    return commit.commit().withoutRevision("");
                }
                // A rollback lists the violations that it leaves, which can be anywhere.
                String message = commit.message();
                return commit.commit()
                        .withoutRevision(
                                commit.rollsBack() == 0
                                        ? message
                                        : message.lines().findFirst().orElse(""));
            });
        } catch (PrunedRevisionException e) {
            return commit.commit().withPlaceOnly();
        }
    }
}
