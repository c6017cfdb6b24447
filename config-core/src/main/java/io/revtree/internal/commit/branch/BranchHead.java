package io.revtree.internal.commit.branch;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.SkipChain;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.tree.path.Tree;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** State of a branch at one commit: the commit, its tree and the value of the branch's ref. Immutable. */
public final class BranchHead {

    private final byte[] value;
    private final HeadRef ref;
    private final CommitObject commit;
    private final Tree tree;
    private final SkipChain skipChain;

    private final boolean isClaimed;

    /** Creates the head that a draft leads to. */
    BranchHead(HeadRef ref, CommitObject commit, Tree tree, SkipChain skipChain) {
        this(ref.value(), false, ref, commit, tree, skipChain);
    }

    /** Creates a head that was read from the store. */
    BranchHead(byte[] value, HeadRef ref, CommitObject commit, Tree tree, SkipChain skipChain) {
        this(value, HeadRef.isClaimed(value), ref, commit, tree, skipChain);
    }

    private BranchHead(
            byte[] value, boolean isClaimed, HeadRef ref, CommitObject commit, Tree tree, SkipChain skipChain) {
        this.isClaimed = isClaimed;
        this.value = value;
        this.ref = ref;
        this.commit = commit;
        this.tree = tree;
        this.skipChain = skipChain;
    }

    /** Returns the bytes of the ref, which a compare-and-set expects. Do not change them. */
    byte[] value() {
        return value;
    }

    /** Returns whether the ref of this head has these bytes. */
    public boolean hasValue(byte @Nullable [] other) {
        return Arrays.equals(value, other);
    }

    /** Returns the number that tells this branch from earlier ones with the same name. */
    public long birth() {
        return ref.birth();
    }

    /** Returns whether the ref has the mark of a writer that has the turn. */
    boolean isClaimed() {
        return isClaimed;
    }

    /** Returns the decoded value of the ref. */
    HeadRef ref() {
        return ref;
    }

    /** Returns the commit that the branch is at. */
    public CommitObject commit() {
        return commit;
    }

    /** Returns the hashed tree of the commit. */
    public Tree tree() {
        return tree;
    }

    /** Returns the commit as the start of its chain of skip pointers, from which that of the next commit is made. */
    SkipChain skipChain() {
        return skipChain;
    }
}
