package io.revtree.internal.commit.branch;

import com.google.protobuf.Message;
import io.revtree.RevisionNotFoundException;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.SideHeadRef;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.refs.WriteTries;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A branch with Revtree's own records: a tree with a schema of its own, in the store of the users' tree and hidden from
 * them. See docs/format.md, chapter 4. Thread-safe.
 *
 * <p>Each call begins by reading the ref, so other processes may delete the branch and create it again at any time.
 *
 * @param <S> one state of the branch, as its users read and edit it
 */
public final class SideBranch<S> {

    /** Most commits that the branch has; the next one begins again without a parent. */
    static final int COMMITS_MAX = 8;

    private static final int TRIES_MAX = 20;
    private static final int READS_MAX = 5;

    private final Repository users;
    private final String name;
    private final Message empty;
    private final SideHeadRef ref;
    private final Function<Tree, S> decode;
    private final BiFunction<S, Tree, Tree> encode;
    private final Function<S, List<String>> features;

    /** Made on first use, because compiling its schema would slow down every command. */
    private @Nullable Repository repository;

    /** Kept from one commit to the next, because it holds this process's place among the writers. */
    private final AtomicReference<@Nullable Branch> branch = new AtomicReference<>();

    /**
     * Prepares to work on a side branch, without asking the store.
     *
     * @param users the open tree whose store and cache of objects the branch shares
     * @param name the name of the branch, which begins with {@code ~}
     * @param prototype any message of the type of the branch's root; reads return messages of its classes
     * @param decode returns the state that a tree holds
     * @param encode returns the tree for an edited state, given the tree that was decoded
     */
    public SideBranch(
            Repository users,
            String name,
            Message prototype,
            Function<Tree, S> decode,
            BiFunction<S, Tree, Tree> encode) {
        this(users, name, prototype, decode, encode, state -> List.of());
    }

    /**
     * Does the same for a branch with states that older programs must not act on.
     *
     * @param features returns the required features of a state
     */
    public SideBranch(
            Repository users,
            String name,
            Message prototype,
            Function<Tree, S> decode,
            BiFunction<S, Tree, Tree> encode,
            Function<S, List<String>> features) {
        this.features = features;
        this.users = users;
        this.name = name;
        this.empty = prototype.getDefaultInstanceForType();
        this.ref = new SideHeadRef(users.store(), HeadRef.PREFIX + name);
        this.decode = decode;
        this.encode = encode;
    }

    /** Returns a side branch whose states are its trees. */
    public static SideBranch<Tree> ofTree(Repository users, String name, Message prototype) {
        return new SideBranch<>(users, name, prototype, tree -> tree, (edited, stored) -> edited);
    }

    /**
     * Reads the newest state. That takes three calls of the store, or one if this process has written or read it before.
     *
     * @return null if the branch does not exist
     * @throws UnreadableTreeException if the users' tree has format version 1
     * @throws CorruptObjectException if the ref, the commit or the root is damaged
     * @throws io.revtree.SchemaMismatchException if the stored schema contradicts that of the prototype
     */
    public @Nullable S read() {
        return this.<@Nullable S>read(state -> state);
    }

    /**
     * Answers a question from the result of {@link #read()}. Old states soon become garbage, so a collection can delete nodes before
     * they are read. A {@link CorruptObjectException} therefore counts as damage only after several tries, each with the newest state.
     */
    public <R extends @Nullable Object> R read(Function<@Nullable S, R> question) {
        for (int reads = 1; ; reads++) {
            try {
                Tree tree = readTree();
                return question.apply(tree == null ? null : decode.apply(tree));
            } catch (CorruptObjectException e) {
                if (reads == READS_MAX) {
                    throw e;
                }
            }
        }
    }

    private @Nullable Tree readTree() {
        checkFormat();
        try {
            Branch written = branch.get();
            return new HeadReader(repository(), name)
                    .read(written == null ? null : written.head())
                    .tree();
        } catch (RevisionNotFoundException e) {
            return null;
        } catch (CorruptObjectException e) {
            throw SideRefs.explained(HeadRef.PREFIX + name, e);
        }
    }

    /**
     * Commits a change to the newest state. A branch that does not exist is created first, with an empty tree.
     *
     * @param change returns the edited state; an unedited one makes no commit. It runs again on the newer
     *     state after a lost race. That state may have the change already, if the answer of the store was lost and the
     *     branch has begun again since
     * @return the state after the commit
     * @throws UnreadableTreeException if the users' tree has format version 1
     * @throws CorruptObjectException if the branch is damaged
     */
    public S commit(UnaryOperator<S> change) {
        return Objects.requireNonNull(commit(change, () -> false, true));
    }

    /** Commits as {@link #commit(UnaryOperator)} does, but returns null instead of creating the branch. */
    public @Nullable S commitIfExists(UnaryOperator<S> change) {
        return commit(change, () -> false, false);
    }

    /**
     * Commits as {@link #commitIfExists(UnaryOperator)} does.
     *
     * @param dropsHistory asked after the change, whether all older states are to become garbage
     */
    public @Nullable S commitIfExists(UnaryOperator<S> change, BooleanSupplier dropsHistory) {
        return commit(change, dropsHistory, false);
    }

    private @Nullable S commit(UnaryOperator<S> change, BooleanSupplier dropsHistory, boolean creates) {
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
                Draft landed = branchAt(value).commit(newInfo(), head -> update(head, change, dropsHistory));
                return decode.apply(landed.next().tree());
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
            Branch opened = new Branch(
                    repository(),
                    name,
                    value,
                    CommitFollower.NONE,
                    () -> {
                        throw new IllegalStateException("a side commit has no deadline");
                    },
                    List.of());
            return Objects.requireNonNullElse(branch.compareAndExchange(null, opened), opened);
        }
        if (!Arrays.equals(value, known.head().value())) {
            known.refresh();
        }
        return known;
    }

    private BranchUpdate update(BranchHead head, UnaryOperator<S> change, BooleanSupplier dropsHistory) {
        S state = change.apply(decode.apply(head.tree()));
        Tree tree = encode.apply(state, head.tree());
        BlobId linked = repository().programSchema().next(head.commit().schema());
        BlobId needed = repository().schemas().requiring(linked, features.apply(state));
        if (!needed.equals(linked)) {
            return new BranchUpdate.Restart(tree, needed);
        }
        return head.commit().sequence() + 1 < COMMITS_MAX && !dropsHistory.getAsBoolean()
                ? new BranchUpdate.Change(tree)
                : new BranchUpdate.Restart(tree, null);
    }

    private void create(byte @Nullable [] held, WriteTries tries) {
        ObjectBatch batch = repository().newBatch();
        Tree tree = Tree.of(repository().context(), empty).hash();
        tree.collectNew(null, batch);
        BlobId schema = repository().schemas().collectProgram(batch);
        ref.tryCreate(
                held,
                CommitObject.write(tree.id(), schema, List.of(), 0, repository().now(), newInfo(), null, batch),
                batch,
                tries);
    }

    private synchronized Repository repository() {
        if (repository == null) {
            repository = users.ofSideBranch(TreeSchema.compile(empty, Declarations.NONE));
        }
        return repository;
    }

    private CommitInfo newInfo() {
        return new CommitInfo(
                CommitObject.sideTransaction(), repository().settings().author(), "");
    }

    private void checkFormat() {
        if (users.reloadFormatVersion() == StoreMeta.VERSION_FIRST) {
            throw new UnreadableTreeException(
                    "side branch " + name + " needs format version 2, and the tree has version 1; run revtree upgrade");
        }
    }
}
