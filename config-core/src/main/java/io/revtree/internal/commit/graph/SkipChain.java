package io.revtree.internal.commit.graph;

import io.revtree.store.BlobId;
import org.jspecify.annotations.Nullable;

/**
 * Start of the chain of skip pointers that leads back from a commit. With it, a branch knows where the skip pointer of
 * the next commit leads, without reading anything. A chain has O(log n) members, and branches share them. Thread-safe: racing threads
 * find the same values.
 *
 * <p>Source: E. Myers, "An applicative random-access stack", 1983.
 */
public final class SkipChain {

    private final BlobId id;
    private final long sequence;
    private final CommitObject.@Nullable SkipPointer skipPointer;
    private volatile @Nullable SkipChain far;

    private SkipChain(
            BlobId id, long sequence, CommitObject.@Nullable SkipPointer skipPointer, @Nullable SkipChain far) {
        this.id = id;
        this.sequence = sequence;
        this.skipPointer = skipPointer;
        this.far = far;
    }

    public static SkipChain of(CommitObject commit) {
        return new SkipChain(commit.id(), commit.sequence(), commit.skipPointer(), null);
    }

    /** Returns where the skip pointer of a commit leads whose first parent is this one. */
    public SkipChain targetOfChild(Commits commits) {
        SkipChain first = far(commits);
        CommitObject.SkipPointer next = first.skipPointer;
        if (next == null || sequence - first.sequence != first.sequence - next.sequence()) {
            return this;
        }
        SkipChain second = first.far(commits);
        return second == first ? this : second;
    }

    /** Returns the chain of a commit whose skip pointer leads to this one. */
    public SkipChain nearer(CommitObject commit) {
        return new SkipChain(commit.id(), commit.sequence(), commit.skipPointer(), this);
    }

    public CommitObject.SkipPointer pointer() {
        return new CommitObject.SkipPointer(id, sequence);
    }

    /** Returns where the skip pointer leads; this commit itself if it has none or the target was pruned. */
    private SkipChain far(Commits commits) {
        SkipChain known = far;
        if (known == null) {
            CommitObject commit = skipPointer == null ? null : commits.find(skipPointer.id());
            known = commit == null ? this : of(commit);
            far = known;
        }
        return known;
    }
}
