package io.revtree.internal.commit.branch;

import com.google.protobuf.Message;
import io.revtree.CorruptObjectException;
import io.revtree.RevisionNotFoundException;
import io.revtree.UnreadableTreeException;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.SideHeadRef;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.refs.WriteTries;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A branch with Revtree's own records: a tree with a schema of its own, in the store of the users' tree and hidden from
 * them. See docs/format.md, chapter 4. Thread-safe.
 *
 * <p>Each call begins by reading the ref, so other processes may delete the branch and create it again at any time. Old
 * states soon become garbage: reading a node of one may throw {@link CorruptObjectException}, and the caller then reads
 * the branch again or does without it.
 */
public final class SideBranch {

    /** Most commits that the branch has; the next one begins again without a parent. */
    static final int COMMITS_MAX = 8;

    private static final int TRIES_MAX = 20;

    private final Repository users;
    private final Repository repository;
    private final String name;
    private final Message empty;
    private final SideHeadRef ref;
    private final HeadReader headReader;

    /** Kept from one commit to the next, because it holds this process's place among the writers. */
    private final AtomicReference<@Nullable Branch> branch = new AtomicReference<>();

    /**
     * Prepares to work on a side branch, without asking the store.
     *
     * @param users the open tree whose store and cache of objects the branch shares
     * @param name the name of the branch, which begins with {@code ~}
     * @param prototype any message of the type of the branch's root; reads return messages of its classes
     */
    public SideBranch(Repository users, String name, Message prototype) {
        this.users = users;
        this.repository = users.ofSideBranch(TreeSchema.compile(prototype, Declarations.NONE));
        this.name = name;
        this.empty = prototype.getDefaultInstanceForType();
        this.ref = new SideHeadRef(users.store(), HeadRef.PREFIX + name);
        this.headReader = new HeadReader(repository, name);
    }

    /**
     * Reads the newest state. That takes three calls of the store, or one if the commit and its root are in the cache.
     *
     * @return the hashed tree; null if the branch does not exist
     * @throws UnreadableTreeException if the users' tree has format version 1
     * @throws CorruptObjectException if the ref, the commit or the root is damaged
     * @throws io.revtree.SchemaMismatchException if the stored schema contradicts that of the prototype
     */
    public @Nullable Tree read() {
        checkFormat();
        try {
            return headReader.read(null).tree();
        } catch (RevisionNotFoundException e) {
            return null;
        } catch (CorruptObjectException e) {
            throw SideRefs.explained(HeadRef.PREFIX + name, e);
        }
    }

    /**
     * Commits a change to the newest state. A branch that does not exist is created first, with an empty tree.
     *
     * @param change returns an edit of the tree that it gets, or that tree for no commit. It runs again on the newer
     *     state after a lost race. That state may have the change already, if the answer of the store was lost and the
     *     branch has begun again since
     * @return the hashed tree after the commit
     * @throws UnreadableTreeException if the users' tree has format version 1
     * @throws CorruptObjectException if the branch is damaged
     */
    public Tree commit(UnaryOperator<Tree> change) {
        return Objects.requireNonNull(commit(change, () -> false, true));
    }

    /**
     * Commits as {@link #commit(UnaryOperator)} does, but returns null instead of creating the branch.
     *
     * @param dropsHistory asked after the change, whether all older states are to become garbage
     */
    public @Nullable Tree commitIfExists(UnaryOperator<Tree> change, BooleanSupplier dropsHistory) {
        return commit(change, dropsHistory, false);
    }

    private @Nullable Tree commit(UnaryOperator<Tree> change, BooleanSupplier dropsHistory, boolean creates) {
        checkFormat();
        WriteTries tries = new WriteTries(HeadRef.PREFIX + name, TRIES_MAX);
        while (tries.next()) {
            byte[] value = ref.read();
            if (value == null || !ref.isValid(value)) {
                if (!creates) {
                    return null;
                }
                create(value, tries);
                continue;
            }
            try {
                return branchAt(value)
                        .commit(newInfo(), head -> update(head, change.apply(head.tree()), dropsHistory))
                        .next()
                        .tree();
            } catch (RevisionNotFoundException e) {
                byte[] now = ref.read();
                if (now != null && ref.birth(now) == ref.birth(value)) {
                    throw e; // the branch was not deleted, so the change has thrown this
                }
            }
        }
        throw tries.exhausted();
    }

    /** Deletes the branch, also a damaged one; returns false if there is none. */
    public boolean delete() {
        return ref.delete();
    }

    /** Returns the branch, at a head that is not older than a value of its ref. */
    private Branch branchAt(byte[] value) {
        try {
            return refreshedBranch(value);
        } catch (CorruptObjectException e) {
            throw SideRefs.explained(HeadRef.PREFIX + name, e);
        }
    }

    private Branch refreshedBranch(byte[] value) {
        Branch known = branch.get();
        if (known == null) {
            Branch opened = new Branch(repository, name, value, CommitFollower.NONE, () -> {
                throw new IllegalStateException("a side commit has no deadline");
            });
            return Objects.requireNonNullElse(branch.compareAndExchange(null, opened), opened);
        }
        if (!Arrays.equals(value, known.head().value())) {
            known.refresh();
        }
        return known;
    }

    private static BranchUpdate update(BranchHead head, Tree tree, BooleanSupplier dropsHistory) {
        return head.commit().sequence() + 1 < COMMITS_MAX && !dropsHistory.getAsBoolean()
                ? new BranchUpdate.Change(tree)
                : new BranchUpdate.Restart(tree);
    }

    private void create(byte @Nullable [] held, WriteTries tries) {
        ObjectBatch batch = repository.newBatch();
        Tree tree = Tree.of(repository.context(), empty).hash();
        tree.collectNew(null, batch);
        BlobId schema = repository.schemas().collectProgram(batch);
        ref.tryCreate(
                held,
                CommitObject.write(tree.id(), schema, List.of(), 0, repository.now(), newInfo(), null, batch),
                batch,
                tries);
    }

    private CommitInfo newInfo() {
        return new CommitInfo(
                CommitObject.sideTransaction(), repository.settings().author(), "");
    }

    private void checkFormat() {
        if (users.reloadFormatVersion() == StoreMeta.VERSION_FIRST) {
            throw new UnreadableTreeException(
                    "side branch " + name + " needs format version 2, and the tree has version 1; run revtree upgrade");
        }
    }
}
