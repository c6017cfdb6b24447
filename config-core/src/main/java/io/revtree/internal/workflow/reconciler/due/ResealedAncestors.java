package io.revtree.internal.workflow.reconciler.due;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.check.secrets.SecretMerge;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.store.BlobId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A view of the ancestors of a head in which secrets have the sealed texts that they have at the head. A new key or a newly marked secret
 * changes stored bytes but no value, so only this view tells whether a target differs from its earlier state. Not thread-safe.
 *
 * <p>Suppose commit 5 has {@code vlan=1}, commit 6 sets {@code vlan=2}, commit 7 seals the password with a new key, and commit 8 rolls back
 * commit 6. A rollback keeps the new key, so the target has different digests in commits 5 and 8. In this view they are equal.
 *
 * <p>Resealing a target walks the nodes at and below its path, and needs no private key.
 */
public final class ResealedAncestors {

    private static final int READS_KEPT_MAX = 10_000;

    private record ReadAt(long sequence, Read read) {}

    private final Repository repository;
    private final CommitState head;
    private final Map<ReadAt, ByteString> reads = new HashMap<>();
    private @Nullable SecretMerge merger;

    public ResealedAncestors(Repository repository, CommitState head) {
        this.repository = repository;
        this.head = head;
    }

    /** Returns the resealed state of an ancestor. It is valid only at the target and below it. */
    public CommitState stateAt(CommitState older, String target) {
        return mayBeResealed(older) ? resealed(older, ConfigPath.parse(target)) : older;
    }

    /** Returns the digest of a target in a resealed ancestor. */
    public ByteString digest(CommitState older, String target) {
        return stateAt(older, target).digest(target);
    }

    /** Returns the digest of a read in a resealed ancestor. Many targets share a read, so the result is cached. */
    public ByteString digest(CommitState older, Read read) {
        if (!mayBeResealed(older) || read.isOfReferences() || older.digest(read).equals(head.digest(read))) {
            return older.digest(read);
        }
        if (reads.size() >= READS_KEPT_MAX) {
            reads.clear();
        }
        return reads.computeIfAbsent(
                new ReadAt(older.commit().sequence(), read),
                unknown -> resealed(older, read.path()).digest(read));
    }

    /**
     * Returns whether this view can differ from the stored ancestor. Keys and marks are a part of the schema, so that must have changed. An
     * ancestor from before a rewriting migration stays as it is, since its bytes may mean other values than at the head.
     */
    public boolean mayBeResealed(CommitState older) {
        BlobId schema = head.commit().schema();
        return !older.commit().schema().equals(schema)
                && repository.secrets().of(schema) != null
                && older.era() == head.era();
    }

    private CommitState resealed(CommitState older, ConfigPath path) {
        return older.unlessDamaged(() -> restoredOntoHead(older, path), older);
    }

    /** Does what a rollback would do: it copies the old values into the tree of the head, and keeps the head's sealed texts. */
    private CommitState restoredOntoHead(CommitState older, ConfigPath path) {
        Tree headTree = head.own().tree();
        Tree olderTree = older.own().tree();
        if (!headTree.exists(path) || !olderTree.exists(path)) {
            return older;
        }
        // 1. Restore the path. A container without keys is restored whole, since its positions may have shifted.
        Tree restored = headTree.restore(Objects.requireNonNullElse(headTree.outermostList(path), path), olderTree);

        // 2. Restore the layers from which those nodes inherited.
        List<LazyPath> layers = older.heirsWithin(path)
                .flatMap(heir -> heir.layers().stream())
                .distinct()
                .toList();
        for (LazyPath layer : layers) {
            restored =
                    withLayerRestored(restored, layer.typedBy(headTree.context().rootType()), olderTree);
        }

        // 3. Give the secrets their present form, and inherit by the ancestor's schema.
        Tree sealed = merger().carried(headTree, restored);
        EffectiveTree effective =
                repository.effective(older.commit().schema(), head.commit().schema(), sealed, /* stored= */ headTree);
        return new CommitState(repository, older.commit(), sealed, older.birth(), effective).ignoring(head.ignored());
    }

    /** Returns a tree in which a layer has the own fields that it had in an older tree. A removed layer returns with its parents. */
    private static Tree withLayerRestored(Tree tree, @Nullable LazyPath layer, Tree older) {
        if (layer == null) {
            return tree;
        }
        Node was = layer.in(older);
        if (layer.in(tree) != null) {
            return tree.withRoot(layer.changedIn(
                    tree.root(), layer.key(), node -> node.withOwn(was == null ? new byte[0] : was.own())));
        }
        return was == null
                ? tree
                : withLayerRestored(tree, layer.parent(), older).restore(ConfigPath.parse(layer.toString()), older);
    }

    private SecretMerge merger() {
        if (merger == null) {
            merger = repository.merger(head.commit().schema(), CommitKeys.NONE, head.commit());
        }
        return merger;
    }
}
