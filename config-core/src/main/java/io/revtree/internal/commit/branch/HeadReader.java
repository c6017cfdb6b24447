package io.revtree.internal.commit.branch;

import io.revtree.RevisionNotFoundException;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.PruneRetry;
import io.revtree.internal.commit.graph.SkipChain;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.util.thread.SystemCalls;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the head of one branch from the store, and knows when a read or a commit last showed it. Thread-safe. */
final class HeadReader implements BranchListener {

    private final Repository repository;
    private final String name;
    private final String ref;

    private volatile long confirmedNanos;

    /** The reason why the program cannot read the head in the store; null while it can. */
    private volatile @Nullable SchemaMismatchException mismatch;

    HeadReader(Repository repository, String name) {
        this.repository = repository;
        this.name = name;
        this.ref = HeadRef.PREFIX + name;
    }

    /** See {@link Branch#headAge}. */
    Duration age() {
        return Duration.ofNanos(SystemCalls.nanoTime() - confirmedNanos);
    }

    /** Notes that the store has the head that this process knows. */
    void confirmed() {
        confirmedNanos = SystemCalls.nanoTime();
        if (mismatch != null) {
            mismatch = null;
        }
    }

    /** See {@link Branch#headToRead}. */
    void checkFits() {
        SchemaMismatchException known = mismatch;
        if (known != null) {
            throw new SchemaMismatchException(String.valueOf(known.getMessage()));
        }
    }

    @Override
    public void landed(BranchHead head) {
        confirmed();
    }

    @Override
    public void moved() {}

    /**
     * Reads the head.
     *
     * @param known a head that this process has, which is returned if the branch has not moved since
     * @throws RevisionNotFoundException if the branch was deleted
     */
    BranchHead read(@Nullable BranchHead known) {
        return read(value(), known);
    }

    /**
     * Does the same with a head that is chosen once the ref has been read.
     *
     * @param known returns the head of this process that is most likely to have a value of the ref
     */
    BranchHead readKnowing(Function<byte[], BranchHead> known) {
        byte[] value = value();
        return read(value, known.apply(value));
    }

    /** Does the same, beginning with a value that the ref had a moment ago. */
    BranchHead read(byte[] latest, @Nullable BranchHead known) {
        try {
            BranchHead head =
                    PruneRetry.read("branch '" + name + "'", latest, this::value, value -> load(value, known));
            confirmed();
            return head;
        } catch (SchemaMismatchException e) {
            mismatch = e;
            throw e;
        }
    }

    /** Returns whether the branch is still at a head. */
    boolean isAt(BranchHead head) {
        boolean isAt = Arrays.equals(repository.store().readRef(ref), head.value());
        if (isAt) {
            confirmed();
        }
        return isAt;
    }

    private byte[] value() {
        byte[] value = repository.store().readRef(ref);
        if (value == null) {
            if (SideRefs.isUsersHead(ref)) { // a side branch is often absent
                repository.checkTree();
            }
            throw new RevisionNotFoundException("branch '" + name + "' does not exist any more; it was deleted");
        }
        return value;
    }

    private BranchHead load(byte[] value, @Nullable BranchHead known) {
        if (known != null && Arrays.equals(value, known.value())) {
            return known;
        }
        HeadRef head = HeadRef.parse(ref, value);
        if (head.isPending()) {
            throw new RevisionNotFoundException("branch '" + name + "' is still being created; try again");
        }
        if (known != null && known.commit().id().equals(head.commit())) {
            return new BranchHead(value, head, known.commit(), known.tree(), known.skipChain());
        }
        CommitObject commit = repository.commits().read(head.commit());
        repository.programSchema().next(commit.schema()); // refuses a branch whose schema contradicts the program's
        repository.checkFormatForStored(commit.schema());
        return new BranchHead(value, head, commit, repository.load(commit), SkipChain.of(commit));
    }
}
