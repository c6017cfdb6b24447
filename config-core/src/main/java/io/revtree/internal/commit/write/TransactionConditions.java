package io.revtree.internal.commit.write;

import com.google.protobuf.Message;
import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.Conflict;
import io.revtree.MergeConflictException;
import io.revtree.NodeNotFoundException;
import io.revtree.internal.check.hooks.Worktree;
import io.revtree.internal.check.secrets.Sealing;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.diff.NodeChange;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.path.Projection;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of one transaction: the places that it has read or required, and the marks and rules under which it has
 * sealed secrets. A merge only compares what both sides have changed, and would miss these. Not thread-safe.
 */
public final class TransactionConditions {

    /** Content that a place must have in the state that is edited, and until the transaction is committed. */
    public record Content(ConfigPath path, int depth, BlobId id, NodeSet visible) {

        /** Returns whether a tree has the content. */
        public boolean isIn(Tree tree) {
            return isInVisible(Projection.of(tree, visible));
        }

        private boolean isInVisible(Tree tree) {
            try {
                return tree.contentId(path, depth).equals(id);
            } catch (NodeNotFoundException e) {
                return false;
            }
        }
    }

    private final Repository repository;
    private final Worktree worktree;
    private final Sealing sealing;
    private final List<Content> expected = new ArrayList<>(0);
    private @Nullable Predicate<ConfigChange> forbidden;

    /** Begins without required content. */
    public TransactionConditions(Repository repository, Worktree worktree, Sealing sealing) {
        this.repository = repository;
        this.worktree = worktree;
        this.sealing = sealing;
    }

    /** Adds required content. */
    public void require(Content content) {
        expected.add(content);
    }

    /** Makes each change of others that passes a test a conflict, and any change of the schema. */
    public void forbid(Predicate<ConfigChange> changes) {
        forbidden = forbidden == null ? changes : forbidden.or(changes);
    }

    /** Throws {@link MergeConflictException} unless a hashed tree that was edited on a commit has some content. */
    public void requireNow(Content content, CommitObject base, Tree tree) {
        if (!content.isIn(tree)) {
            Message held = node(base, tree, content.path);
            throw new MergeConflictException(List.of(new Conflict(content.path.toString(), "", null, held, held)));
        }
    }

    /** Returns conflicts for the reads that the transaction depends on, and that differ in the tree of others. */
    public List<Conflict> outdatedReads(Tree began, CommitObject newest, Tree others, Tree made) {
        List<Conflict> conflicts = new ArrayList<>(0);
        for (ConfigPath path : worktree.reads().outdated(began, others)) {
            conflicts.add(conflict(path, newest, began, others, made));
        }
        return conflicts;
    }

    /**
     * Returns conflicts for the conditions that others have changed.
     *
     * @param base the commit that the transaction began on, whose tree is {@code began}
     * @param newest the commit that it is merged with, whose tree is {@code now}
     * @param made its own tree
     */
    public List<Conflict> conflicts(CommitObject base, Tree began, CommitObject newest, Tree now, Tree made) {
        List<Conflict> conflicts = new ArrayList<>();
        LazyPath sealed = newest.schema().equals(base.schema()) ? null : sealing.somePlace();
        if (sealed != null && !repository.secrets().sealsAlike(schemaAfter(base), schemaAfter(newest))) {
            conflicts.add(new Conflict(sealed.toString(), "", null, null, null));
        }
        for (Content content : expected) {
            // Edits of other content would be merged as if they had been made on the wanted one.
            if (!content.isInVisible(began) || !content.isInVisible(now)) {
                conflicts.add(conflict(content.path, newest, began, now, began));
            }
        }
        for (ConfigPath path : worktree.required()) {
            if (!now.isSameAt(path, began)) {
                conflicts.add(conflict(path, newest, began, now, began));
            }
        }
        for (ConfigPath path : worktree.decided()) {
            if (!now.isOwnSameAt(path, began)) {
                conflicts.add(conflict(path, newest, began, now, made));
            }
        }
        Predicate<ConfigChange> isForbidden = forbidden;
        if (isForbidden != null && !newest.schema().equals(base.schema())) {
            conflicts.add(new Conflict("/", "", null, null, null));
        } else if (isForbidden != null) {
            TreeDiff.between(began, now, (NodeChange change) -> {
                if (conflicts.isEmpty() && isForbidden.test(change.toConfigChange())) {
                    conflicts.add(conflict(change.path(), newest, began, now, began));
                }
            });
        }
        return conflicts;
    }

    private Conflict conflict(ConfigPath path, CommitObject newest, Tree base, Tree ours, Tree theirs) {
        return new Conflict(
                path.toString(), "", node(newest, base, path), node(newest, ours, path), node(newest, theirs, path));
    }

    private @Nullable Message node(CommitObject parent, Tree tree, ConfigPath path) {
        return repository.secrets().nodeWithoutPlain(schemaAfter(parent), tree, path);
    }

    private BlobId schemaAfter(CommitObject parent) {
        return repository.programSchema().next(parent.schema());
    }
}
