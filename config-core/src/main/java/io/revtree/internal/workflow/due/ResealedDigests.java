package io.revtree.internal.workflow.due;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.check.secrets.SecretMerge;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.store.BlobId;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The digests that targets and reads would have in the ancestors of a head, if their secrets were sealed as at the head. A rollback
 * restores a state in that form, since it undoes no rekeying and no marking. A digest costs a walk over the nodes at and below its path,
 * and needs no key. Not thread-safe.
 */
public final class ResealedDigests {

    private static final int READS_KEPT_MAX = 10_000;

    private record ReadAt(long sequence, Read read) {}

    private final Repository repository;
    private final CommitState head;
    private final Map<ReadAt, ByteString> reads = new HashMap<>();
    private @Nullable SecretMerge merger;

    public ResealedDigests(Repository repository, CommitState head) {
        this.repository = repository;
        this.head = head;
    }

    /** Returns a state that stands for an ancestor at a target. */
    public CommitState at(CommitState older, String target) {
        return mayBeResealed(older) ? resealed(older, ConfigPath.parse(target)) : older;
    }

    public ByteString of(CommitState older, String target) {
        return at(older, target).digest(target);
    }

    public ByteString of(CommitState older, Read read) {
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

    /** Equal bytes in two eras may be different values, so a state of another era stays as it is. */
    public boolean mayBeResealed(CommitState older) {
        BlobId schema = head.commit().schema();
        return !older.commit().schema().equals(schema)
                && repository.secrets().of(schema) != null
                && older.era() == head.era();
    }

    /** Returns a state that stands for an ancestor only at a path and below it. */
    private CommitState resealed(CommitState older, ConfigPath path) {
        Tree tree = head.own().tree();
        Tree earlier = older.own().tree();
        return older.unlessDamaged(
                () -> {
                    if (!tree.exists(path) || !earlier.exists(path)) {
                        return older;
                    }
                    Tree restored = tree.restore(Objects.requireNonNullElse(tree.outermostList(path), path), earlier);
                    for (LazyPath layer : older.heirsWithin(path)
                            .flatMap(heir -> heir.layers().stream())
                            .distinct()
                            .toList()) {
                        restored =
                                withLayer(restored, layer.typedBy(tree.context().rootType()), earlier);
                    }
                    Tree sealed = merger().carried(tree, restored);
                    return new CommitState(
                            repository,
                            older.commit(),
                            sealed,
                            older.birth(),
                            repository.effective(
                                    older.commit().schema(), head.commit().schema(), sealed, /* stored= */ tree));
                },
                older);
    }

    /** Returns a tree with the own fields that a layer has in an earlier one. */
    private static Tree withLayer(Tree tree, @Nullable LazyPath layer, Tree earlier) {
        if (layer == null) {
            return tree;
        }
        Node was = layer.in(earlier);
        if (layer.in(tree) != null) {
            return tree.withRoot(layer.changedIn(
                    tree.root(), layer.key(), node -> node.withOwn(was == null ? new byte[0] : was.own())));
        }
        return was == null
                ? tree
                : withLayer(tree, layer.parent(), earlier).restore(ConfigPath.parse(layer.toString()), earlier);
    }

    private SecretMerge merger() {
        if (merger == null) {
            merger = repository.merger(head.commit().schema(), CommitKeys.NONE, head.commit());
        }
        return merger;
    }
}
