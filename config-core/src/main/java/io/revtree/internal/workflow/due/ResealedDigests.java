package io.revtree.internal.workflow.due;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.check.secrets.SecretMerge;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.path.Tree;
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
        Tree tree = head.tree();
        return older.unlessDamaged(
                () -> {
                    if (!tree.exists(path) || !older.tree().exists(path)) {
                        return older;
                    }
                    ConfigPath place = Objects.requireNonNullElse(tree.outermostList(path), path);
                    Tree restored = merger().carried(tree, tree.restore(place, older.tree()));
                    return new CommitState(repository, older.commit(), restored, older.birth());
                },
                older);
    }

    private SecretMerge merger() {
        if (merger == null) {
            merger = repository.merger(head.commit().schema(), CommitKeys.NONE, head.commit());
        }
        return merger;
    }
}
