package io.revtree;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.Maintenance.Collected;
import io.revtree.Maintenance.VerifyProgress;
import io.revtree.folder.Folders;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.RefName;
import io.revtree.internal.commit.repository.HistorySearch;
import io.revtree.internal.commit.repository.MetaRef;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.Tags;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.history.index.SpanSizes;
import io.revtree.internal.history.watch.BranchWatchers;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.prolly.ChunkRules;
import io.revtree.internal.upkeep.verify.Verifier;
import io.revtree.status.Confirmations;
import io.revtree.status.Reconcilers;
import io.revtree.store.KvStore;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A version-controlled configuration tree in a store, opened on one of its branches ({@code main} by default). Its
 * reads and edits are those of that branch. Thread-safe.
 *
 * <pre>{@code
 * ConfigRoot root = ConfigRoot.open(store, Network.getDefaultInstance());
 * }</pre>
 *
 * <p>Reads follow the commits of other processes, and transactions are serializable. {@link #builder(KvStore) builder} has further settings.
 *
 * <h2>Daily use</h2>
 *
 * <ul>
 *   <li><b>Read:</b> {@link #get(NodePath) get}, {@link #getIfPresent(NodePath) getIfPresent}, {@link #list(ContainerPath) list},
 *       {@link #find(NodePattern) find}, {@link #findBy findBy}; {@link #head} and {@link #at(CharSequence) at} for a snapshot.
 *   <li><b>Write:</b> {@link #add(ContainerPath, Message) add}, {@link #edit(NodePath, java.util.function.UnaryOperator) edit},
 *       {@link #remove(NodePath) remove}; {@link #transact} or {@link #commit} for several edits.
 *   <li><b>Watch:</b> {@link #watch(NodePattern, Consumer) watch}, {@link #watchState(NodePattern, Consumer) watchState}.
 *   <li><b>History:</b> {@link #history(NodePattern) history}, {@link #log() log}, {@link #diff(CharSequence, CharSequence) diff},
 *       {@link #blame(NodePath) blame}, {@link #revert(CharSequence) revert}, {@link #restore(NodePath, CharSequence) restore},
 *       {@link #tag(String) tag}, {@link #branch(String, CharSequence) branch}, {@link #merge(CharSequence) merge}.
 *   <li><b>Upkeep:</b> {@link #prune prune}, {@link #collectGarbage collectGarbage}, {@link #verify verify}; {@link Maintenance} has more.
 * </ul>
 *
 * <h2>Revisions</h2>
 *
 * <p>A revision is a {@link CommitId}, or a text that names a branch, a tag, or at least the first 6 hex digits of an id. Names
 * are looked up in this order. {@code ~n} behind a name means the n-th commit before it, as in {@code main~2}. Methods
 * that take a revision throw {@link RevisionNotFoundException} if it does not exist, and its subclass
 * {@link PrunedRevisionException} if it was pruned.
 */
public final class ConfigRoot extends ConfigBranch implements AutoCloseable {

    private final HistoryIndex index;
    private final RootParts parts;

    private ConfigRoot(RootParts parts) {
        super(parts, parts.branches().openFirst());
        this.parts = parts;
        this.index = parts.index();
        Repository repository = parts.repository();
        BranchWatchers watches = watches();
        Branch branch = branch();
        repository.settings().observer().opened(() -> statistics(repository, watches, branch));
    }

    /**
     * Creates the tree of an empty store.
     *
     * @param store the store, which stays open when this root is closed
     * @param initial the first content of the tree; reads return messages of its class
     * @return the new tree, on its first branch
     * @throws ConfigException if the store holds a tree already
     */
    public static ConfigRoot create(KvStore store, Message initial) {
        return new Builder(store, null).create(initial);
    }

    /**
     * Opens the existing tree of a store.
     *
     * @param store the store, which stays open when this root is closed
     * @param prototype any message of the root's type; reads return messages of its class
     * @return the tree, on its main branch
     * @throws NoTreeException if the store holds no tree
     * @throws SchemaMismatchException if the tree has another type, or its schema contradicts the program's
     */
    public static ConfigRoot load(KvStore store, Message prototype) {
        return new Builder(store, null).load(prototype);
    }

    /**
     * Opens the existing tree of a store without generated classes. Each commit is read by the schema that is stored
     * with it, so the root follows upgrades of the schema. Take descriptors from the messages that it returns.
     *
     * @param store the store, which stays open when this root is closed
     * @return the tree, on its main branch
     * @throws NoTreeException if the store holds no tree
     */
    public static ConfigRoot load(KvStore store) {
        return new Builder(store, null).load();
    }

    /**
     * Opens the tree of a store, or creates it if there is none. If several processes do this on an empty store, one of
     * them creates the tree and the others open it.
     *
     * @param store the store, which stays open when this root is closed
     * @param initial the first content of a new tree; reads return messages of its class
     * @return the tree, on its main branch
     * @throws SchemaMismatchException if the tree has another type, or its schema contradicts the program's
     */
    public static ConfigRoot open(KvStore store, Message initial) {
        return new Builder(store, null).open(initial);
    }

    /**
     * Returns a builder for roots with other settings than the defaults.
     *
     * @param store the store of the tree
     * @param schema the program's schema, which may be declared in code
     * @return a new builder
     */
    public static Builder builder(KvStore store, Schema schema) {
        return new Builder(store, schema);
    }

    /**
     * Returns a builder for roots with other settings than the defaults. The schema is that of the messages passed to
     * the builder, or else the stored one.
     *
     * @param store the store of the tree
     * @return a new builder
     */
    public static Builder builder(KvStore store) {
        return new Builder(store, null);
    }

    /**
     * Returns the format version of a tree: 1, if release 0.1 or 0.2 has created it, or 2, which has an index of history.
     *
     * @param store the store of the tree
     * @return the version
     * @throws NoTreeException if the store holds no tree
     * @throws ConfigException if the tree has a version that this program does not know
     */
    public static int formatVersion(KvStore store) {
        return new MetaRef(store).formatVersion();
    }

    /**
     * Upgrades a tree to format version 2. No object and no id changes, and there is no way back. Others may use the tree meanwhile.
     *
     * <p>The index of history is built next, which can take minutes. A second call completes an interrupted one.
     *
     * @param store the store of the tree
     * @return false if the tree had version 2 already
     * @throws NoTreeException if the store holds no tree
     */
    public static boolean upgrade(KvStore store) {
        boolean upgraded = new MetaRef(store).upgrade();
        try {
            new HistoryIndex(new TreeOpener(store, TreeSettings.standard()).load(null), SpanSizes.STANDARD).complete();
        } catch (CorruptObjectException e) {
            // A tree that is too damaged to be opened is upgraded too; a collection builds its index after the repair.
        }
        return upgraded;
    }

    /**
     * Reads and checks everything that is reachable from the refs of a store.
     *
     * <p>An object must exist, hash to its id, and have the one form that its content can have. Chunks must end where
     * their keys demand, links and keys must fit what they point to, and commits, schemas and refs must fit each other.
     * A damaged tree can be checked too: the verification skips damaged objects and goes on with the rest.
     *
     * <p>Others may commit, prune and collect garbage meanwhile. Their new commits are not checked. If objects are
     * missing because they were collected, the verification starts again. It takes about 30 bytes of memory per object.
     *
     * @param store the store to check
     * @return the totals and the faults
     * @throws NoTreeException if the store holds no tree
     * @throws ContentionException if others removed the missing objects during every attempt
     */
    public static Verification verify(KvStore store) {
        return Maintenance.verify(store, progress -> {});
    }

    /**
     * Verifies a store, and repairs what needs no other store: it deletes each damaged index, which writers then build
     * again. Others may use the store meanwhile.
     *
     * @param damaged the store to repair
     * @param progress called in this thread after every thousand objects or so; must be quick and not throw
     * @return the faults that remain; the harmless ones are those of the deleted indexes
     * @throws NoTreeException if the store holds no tree
     */
    public static Verification repairIndexes(KvStore damaged, Consumer<VerifyProgress> progress) {
        return Verifier.repairDerived(damaged, progress);
    }

    /**
     * Does what {@link #repairIndexes} does, and also deletes the records of proposals, deadlines, a reconciler or a folder if they are
     * damaged. {@link Verification#recordRepairs} of a verification tells beforehand what would be lost.
     *
     * @param damaged the store, which others may use meanwhile
     * @param progress called in this thread; must be quick and not throw
     * @return the repairs, and the faults that are left
     */
    public static Verification repairRecords(KvStore damaged, Consumer<VerifyProgress> progress) {
        return Verifier.repairRecords(damaged, progress);
    }

    /**
     * Replaces missing and damaged objects of a store by those of another store with the same tree, such as a copy or a
     * restored backup, and verifies the result. Each object is checked against its id before it is written, and read
     * back afterwards. A ref is replaced only if it cannot be read; the branch is then where the other store has it,
     * which may be an older commit. A damaged index is deleted. Nobody else may write to the damaged store meanwhile.
     *
     * @param damaged the store to repair
     * @param good another store with the same tree, which may be damaged itself
     * @return the faults that remain, and how much was repaired
     * @throws NoTreeException if the other store holds no tree
     * @throws ConfigException if the other store holds another tree, or one that cannot be read
     */
    public static Verification repair(KvStore damaged, KvStore good) {
        return Maintenance.repair(damaged, good, progress -> {});
    }

    /**
     * Returns what {@link #repair} would do, without writing anything. It takes about 100
     * bytes of memory per object to repair, in addition to what {@link #verify} takes.
     *
     * @param damaged the store that would be repaired
     * @param good another store with the same tree
     * @return the faults that would remain, and how much would be repaired
     */
    public static Verification previewRepair(KvStore damaged, KvStore good) {
        return Maintenance.previewRepair(damaged, good, progress -> {});
    }

    /**
     * Returns the tree at a revision.
     *
     * @param revision a branch, a tag or a commit's id, perhaps with {@code ~n}
     * @return the whole tree as it was then
     * @throws RevisionNotFoundException if there is no such revision
     */
    public ConfigSnapshot at(CharSequence revision) {
        return snapshot(repository().find(revision));
    }

    /**
     * Returns the tree as it was on this branch at an instant.
     *
     * @param instant the moment to look at
     * @return the whole tree as it was then
     * @throws RevisionNotFoundException if the tree was created later
     * @throws PrunedRevisionException if the commit of that time was pruned
     */
    public ConfigSnapshot at(Instant instant) {
        return snapshot(history().at(newest().commit(), instant));
    }

    private ConfigSnapshot snapshot(CommitObject commit) {
        return new ConfigSnapshot(repository(), index, commit, repository().tree(commit));
    }

    /**
     * Returns the differences between two revisions, which may be in any order.
     *
     * @param from the revision that counts as the old state
     * @param to the revision that counts as the new state
     * @return the differences, computed when they are asked for
     * @throws RevisionNotFoundException if one of them does not exist
     * @throws SchemaMismatchException if this root was opened without a schema, and those of the two revisions
     *     contradict each other
     */
    public ConfigDiff diff(CharSequence from, CharSequence to) {
        Repository repository = repository();
        return ConfigDiff.of(repository, repository.find(from), repository.find(to));
    }

    /**
     * Returns the differences that a submitted change made to its branch. Those of edits are found in memory right after
     * their commit, whereas {@link #diff(CharSequence, CharSequence)} reads both revisions from the store.
     *
     * @param outcome the result of {@link PreparedCommit#submit} on a branch of this root
     * @return the differences from the head before the change to the head after it
     * @throws PrunedRevisionException if one of the two commits is needed from the store, and was pruned
     */
    public ConfigDiff diff(CommitOutcome outcome) {
        Repository repository = repository();
        repository.checkOpen();
        return outcome.receipt() instanceof ConfigDiff.Sides sides
                ? ConfigDiff.of(
                        sides.from(),
                        sides.to(),
                        repository.schemas().pair(sides.fromSchema(), sides.toSchema()),
                        repository.checks().rules(),
                        sides::to)
                : diff(outcome.previous(), outcome.commit().id());
    }

    /**
     * Returns the schema that belongs to a message of this tree, such as one of an event or a conflict. It has the types
     * that an Any in the message can hold. A root that was opened without a schema reads each commit by the schema that
     * is stored with it, so its messages can belong to several schemas. This method also works after the root
     * is closed.
     *
     * @param type the type of the message
     * @return the schema that the message was read with; for any other type, the schema that the next commit stores
     */
    public Schema schemaOf(Descriptor type) {
        return Schema.ofStored(schemaDeclaring(type));
    }

    /**
     * Returns the newest common ancestor of two revisions. The differences from it to a branch are the changes of that
     * branch, without the later ones of the other revision.
     *
     * @param one a branch, a tag or a commit's id, perhaps with {@code ~n}
     * @param other another revision
     * @return the merge base; the newest one if there are several
     * @throws RevisionNotFoundException if one of them does not exist
     * @throws ConfigException if no common ancestor is kept
     */
    public Commit mergeBase(CharSequence one, CharSequence other) {
        return history().mergeBase(one.toString(), other.toString());
    }

    /**
     * Counts the commits by which a revision is ahead of another one and behind it. The cost is bounded, however long
     * history is.
     *
     * @param revision a branch, a tag or a commit's id, perhaps with {@code ~n}
     * @param base the revision that it is compared with
     * @return the numbers, and whether each is exact
     * @throws RevisionNotFoundException if one of them does not exist
     */
    public Divergence divergence(CharSequence revision, CharSequence base) {
        return history().divergence(revision.toString(), base.toString());
    }

    /**
     * Sets a tag on the newest commit of this branch. An existing tag of this name is moved.
     *
     * @param name the name of the tag
     * @return the commit that has the tag now
     * @throws ConfigException if a tag cannot have this name
     */
    public Commit tag(String name) {
        return tagRefs().set(name, newest().commit());
    }

    /**
     * Sets a tag on a revision. An existing tag of this name is moved.
     *
     * @param name the name of the tag
     * @param revision a branch, a tag or a commit's id, perhaps with {@code ~n}
     * @return the commit that has the tag now
     * @throws ConfigException if a tag cannot have this name
     * @throws RevisionNotFoundException if there is no such revision
     */
    public Commit tag(String name, CharSequence revision) {
        return tagRefs().set(name, repository().find(revision));
    }

    /**
     * Creates or moves a tag, unless others have set it meanwhile. Check and change are one step, also between
     * processes.
     *
     * @param name the name of the tag
     * @param expected the commit that the tag must name; null if there must be no such tag
     * @param revision a branch, a tag or a commit's id, perhaps with {@code ~n}
     * @return whether the tag was as expected, and so was set
     * @throws ConfigException if a tag cannot have this name
     * @throws RevisionNotFoundException if there is no such revision
     */
    public boolean compareAndSetTag(String name, @Nullable CommitId expected, CharSequence revision) {
        return tagRefs().compareAndSet(name, expected, repository().find(revision));
    }

    /**
     * Returns all tags.
     *
     * @return the tagged commits by the names of the tags
     */
    public SortedMap<String, Commit> tags() {
        return tags("", Integer.MAX_VALUE);
    }

    /**
     * Returns the first tags whose names begin with a prefix. Only their commits are read.
     *
     * @param prefix the beginning of the names; empty for all
     * @param limit the most tags to return, at least 1
     * @return the tagged commits by the names of the tags
     * @throws IllegalArgumentException if the limit is less than 1
     */
    public SortedMap<String, Commit> tags(String prefix, int limit) {
        return CommitObject.commits(repository().tagNames().list(prefix, limit));
    }

    /**
     * Returns the commit of one tag, without listing the others.
     *
     * @param name the name of the tag
     * @return the tagged commit; null if there is no such tag
     */
    public @Nullable Commit findTag(String name) {
        return repository().tagNames().find(name);
    }

    /**
     * Deletes a tag. Commits that were reachable only from this tag can still be read by their ids for
     * {@link Retention#GRACE}.
     *
     * @param name the name of the tag
     * @throws RevisionNotFoundException if there is no such tag
     */
    public void deleteTag(String name) {
        deleteTag(name, Retention.GRACE);
    }

    /**
     * Deletes a tag as {@link #deleteTag(String)} does, with another grace.
     *
     * @param name the name of the tag
     * @param grace how long its commits can still be read by their ids; from zero to ten years
     * @throws RevisionNotFoundException if there is no such tag
     */
    public void deleteTag(String name, Duration grace) {
        tagRefs().delete(name, grace);
    }

    /**
     * Deletes a tag as {@link #deleteTag(String)} does, unless others have moved it meanwhile.
     *
     * @param name the name of the tag
     * @param expected the commit that the tag must name
     * @return whether there was such a tag, which was deleted
     */
    public boolean compareAndDeleteTag(String name, CommitId expected) {
        return tagRefs().compareAndDelete(name, expected);
    }

    /**
     * Returns an existing branch.
     *
     * @param name the name of the branch
     * @return the branch, for reads and edits
     * @throws RevisionNotFoundException if there is no such branch
     */
    public ConfigBranch branch(String name) {
        return rootBranches().open(name);
    }

    /**
     * Creates a branch that starts at a revision.
     *
     * @param name the name of the new branch
     * @param revision a branch, a tag or a commit's id, perhaps with {@code ~n}
     * @return the new branch
     * @throws ConfigException if the branch exists already, or cannot have this name
     * @throws RevisionNotFoundException if there is no such revision
     */
    public ConfigBranch branch(String name, CharSequence revision) {
        return rootBranches().create(name, revision);
    }

    /**
     * Returns all branches.
     *
     * @return the newest commits of the branches by the branches' names
     */
    public SortedMap<String, Commit> branches() {
        return branches("", Integer.MAX_VALUE);
    }

    /**
     * Returns the first branches whose names begin with a prefix. Only their commits are read.
     *
     * @param prefix the beginning of the names; empty for all
     * @param limit the most branches to return, at least 1
     * @return the newest commits of the branches by the branches' names
     * @throws IllegalArgumentException if the limit is less than 1
     */
    public SortedMap<String, Commit> branches(String prefix, int limit) {
        return CommitObject.commits(repository().branchNames().list(prefix, limit));
    }

    /**
     * Returns the newest commit of one branch, without listing the others.
     *
     * @param name the name of the branch
     * @return its newest commit in the store; null if there is no such branch
     */
    public @Nullable Commit findBranch(String name) {
        return repository().branchNames().find(name);
    }

    /**
     * Deletes a branch. Commits that were reachable only from this branch can still be read by their ids for
     * {@link Retention#GRACE}.
     *
     * @param name the name of the branch
     * @throws RevisionNotFoundException if there is no such branch
     * @throws ConfigException if it is the branch of this root
     */
    public void deleteBranch(String name) {
        deleteBranch(name, Retention.GRACE);
    }

    /**
     * Deletes a branch as {@link #deleteBranch(String)} does, with another grace.
     *
     * @param name the name of the branch
     * @param grace how long its commits can still be read by their ids; from zero to ten years
     * @throws RevisionNotFoundException if there is no such branch
     * @throws ConfigException if it is the branch of this root
     */
    public void deleteBranch(String name, Duration grace) {
        rootBranches().delete(name, grace);
    }

    /**
     * Deletes a branch as {@link #deleteBranch(String)} does, unless others have committed to it meanwhile.
     *
     * @param name the name of the branch
     * @param expected the commit that must be its head
     * @return whether there was such a branch, which was deleted
     * @throws ConfigException if it is the branch of this root
     */
    public boolean compareAndDeleteBranch(String name, CommitId expected) {
        return rootBranches().compareAndDelete(name, expected);
    }

    /**
     * Protects a revision from pruning and garbage collection for a limited time, as a tag would.
     *
     * @param revision a branch, a tag or a commit's id, perhaps with {@code ~n}
     * @param time how long to protect it, from zero to ten years
     * @return ends the protection early; otherwise it ends when the time is over, also if this process dies
     * @throws RevisionNotFoundException if there is no such revision
     * @throws PrunedRevisionException if the revision was pruned already
     */
    public Registration pin(CharSequence revision, Duration time) {
        return repository().pin(repository().find(revision), time);
    }

    /**
     * Drops old commits according to a retention policy. Kept commits keep their ids and their whole trees, and
     * branches that could be merged before can still be merged. Dropped commits can be read by their ids until the
     * retention's grace is over; the next {@link #collectGarbage} after that deletes them. docs/reference/maintenance.md has the
     * rules.
     *
     * <p>A log skips the dropped commits and goes on with the next one that was kept, so that sequence numbers have a
     * gap there. Asking for a dropped revision throws {@link PrunedRevisionException}.
     *
     * @param retention the commits to keep
     * @return how many commits were kept and dropped
     * @throws ContentionException if others prune, or set refs on old commits, during every attempt
     */
    public Pruned prune(Retention retention) {
        return Maintenance.prune(this, retention, progress -> {});
    }

    /**
     * Returns what {@link #prune(Retention)} would do now, without writing anything.
     *
     * @param retention the commits to keep
     * @return how many commits would be kept and dropped
     * @throws ContentionException if others prune, or set refs on old commits, during every attempt
     */
    public Pruned previewPrune(Retention retention) {
        return Maintenance.previewPrune(this, retention, progress -> {});
    }

    /**
     * Deletes objects that are not reachable from any branch, tag, pin or commit within its grace. They are left by
     * pruning, by deleted branches and tags, and by writers that crashed.
     *
     * <p>Others may read, write and collect meanwhile, in any process; a commit in flight is retried at most once
     * because of it. It takes about 30 bytes of memory per live object. An interrupted collection does no harm, and the
     * next one deletes the rest.
     *
     * @return how many objects were kept and deleted
     * @throws ContentionException if refs moved during every attempt, or another collection overtook this one; nothing
     *     was deleted
     * @throws ConfigException if a reachable object is missing or damaged, and nothing was deleted; or if the thread was interrupted
     */
    public Collected collectGarbage() {
        return Maintenance.collectGarbage(this, Maintenance.CollectOptions.standard());
    }

    /**
     * Returns the reconcilers of this tree, in whichever process they run: their status, and the means to pause and retry.
     *
     * @return the reconcilers
     */
    public Reconcilers reconcilers() {
        return parts.ledgers().within(Region.ALL.set());
    }

    RootParts parts() {
        return parts;
    }

    /**
     * Returns the records of the folders that were exported from this tree or {@linkplain #prepareApply applied} to it.
     *
     * @return the means to list and forget them
     */
    public Folders folders() {
        return parts.folders();
    }

    /**
     * Returns the commits that wait for a confirmation, on all branches and of all processes. The caller is this root's author.
     *
     * @return the means to list, confirm and roll back
     * @see CommitOptions#confirmWithin
     */
    public Confirmations confirmations() {
        return confirmations(repository().settings().author());
    }

    /**
     * Returns the {@link #confirmations()} for another caller.
     *
     * @param caller the name that decisions are recorded with, and the author whose only waiting commit needs no id
     * @return the means to list, confirm and roll back
     */
    public Confirmations confirmations(String caller) {
        return confirmations(caller, Region.ALL);
    }

    /** See {@link io.revtree.internal.bridge.Bridge#confirmations}. */
    Confirmations confirmations(String caller, Region visible) {
        return parts.deadlines()
                .of(CommitInfo.checkAuthor(caller), visible.simplified(head()).commits());
    }

    /**
     * Keeps the deadlines of all commits in the background, not only those that this root made. That takes two threads, a look at the
     * store each second, and a lease by which others see that there is a keeper.
     *
     * @return the registration; the work ends when all of them are closed, or the root is
     */
    public Registration keepDeadlines() {
        repository().checkOpen();
        return parts.deadlines().keepAll();
    }

    /**
     * Returns figures of this root, for monitoring.
     *
     * @return the figures of this moment
     */
    public RootStatistics statistics() {
        return statistics(repository(), watches(), branch());
    }

    private static RootStatistics statistics(Repository repository, BranchWatchers watches, Branch branch) {
        return new RootStatistics(
                repository.cacheBytes(),
                repository.context().reader().cacheMisses(),
                watches.commitsBehind(),
                branch.headAge());
    }

    /**
     * Merges a revision into a branch, as {@link ConfigBranch#merge(CharSequence)} of that branch does.
     *
     * @param from a branch, a tag or a commit
     * @param into a branch
     * @return the head of the branch after the merge
     * @throws RevisionNotFoundException if {@code from} is not a revision or {@code into} is not a branch
     * @throws MergeConflictException if both sides changed the same place differently; it lists all such places
     */
    public Commit merge(CharSequence from, String into) {
        return rootBranches().openToMergeInto(into, options()).merge(from);
    }

    /**
     * Returns whether the commit of a transaction is on any branch. Call it after an {@link UnknownCommitException},
     * which has the transaction's id. It searches the commits of all branches, newest first.
     *
     * <p>{@code false} is not final while the request may still be in flight. It becomes final once the branch has
     * moved past the head that it had when the commit was sent. {@code false} is also the answer for commits of deleted
     * branches, for pruned commits, and for a merge that was a fast-forward and made no commit.
     *
     * @param id the id of the transaction
     * @return whether the commit was found
     */
    public boolean landed(TransactionId id) {
        return history().landed(id);
    }

    /**
     * Closes this root, all its branches, and their watches. The store stays open. Listeners that are running are
     * waited for, as when a single registration is closed. Closing twice does nothing.
     */
    @Override
    public void close() {
        shut();
    }

    // Each of these refuses a root that is closed, as repository() does.

    private RootBranches rootBranches() {
        repository().checkOpen();
        return new RootBranches(parts);
    }

    private Tags tagRefs() {
        return new Tags(repository());
    }

    private HistorySearch history() {
        return new HistorySearch(repository());
    }

    /** Builder for a {@link ConfigRoot} with other settings than the defaults. Not thread-safe. */
    public static final class Builder {

        private static final int SALT_BYTES = 16;
        private static final Duration LONGEST = Duration.ofDays(365);

        private final KvStore store;
        private final @Nullable Schema schema;
        private final TreeSettings.Builder settings = new TreeSettings.Builder();
        private final StartupMigrations migrations = new StartupMigrations();
        private SpanSizes spanSizes = SpanSizes.STANDARD;
        private boolean keepsDeadlines;

        private Builder(KvStore store, @Nullable Schema schema) {
            this.store = store;
            this.schema = schema;
        }

        /**
         * Sets the author of commits that do not name one. The default is the name of the user that runs the process.
         *
         * @param name the author, at most 1 KiB of UTF-8
         * @return this builder
         */
        public Builder author(String name) {
            settings.author = CommitInfo.checkAuthor(name);
            return this;
        }

        /**
         * Sets the branch to open. The default is {@code main}. The branch must exist, unless the tree is created.
         *
         * @param name the name of the branch
         * @return this builder
         */
        public Builder branch(String name) {
            settings.branch = RefName.check(name);
            return this;
        }

        /**
         * Sets the message of the first commit, if the tree is created. The default is empty.
         *
         * @param text the message, at most 64 KiB of UTF-8
         * @return this builder
         */
        public Builder message(String text) {
            settings.message = CommitInfo.checkMessage(text);
            return this;
        }

        /**
         * Limits the memory of the cache for objects read. The default is a quarter of the largest heap.
         *
         * @param bytesMax the most bytes of heap; 0 switches the cache off
         * @return this builder
         */
        public Builder cacheBytes(long bytesMax) {
            if (bytesMax < 0) {
                throw new IllegalArgumentException("a cache cannot have " + bytesMax + " bytes");
            }
            settings.cacheBytesMax = bytesMax;
            return this;
        }

        /**
         * Sets how concurrent changes of one node are merged if its type does not say so. The default is
         * {@link MergePolicy#FIELDS}.
         *
         * @param policy the policy
         * @return this builder
         */
        public Builder mergePolicy(MergePolicy policy) {
            settings.mergePolicy = policy;
            return this;
        }

        /**
         * Sets the clock that gives commits their times. The default is the system's.
         *
         * @param clock the clock
         * @return this builder
         */
        public Builder clock(Clock clock) {
            settings.clock = clock;
            return this;
        }

        /**
         * Adds a check behind those that were added before. Every commit and every preview of the root passes all of
         * them, on every branch, and so does the commit that creates the tree. A merge then always makes a commit, never
         * a fast-forward. Commits of other roots do not pass them.
         *
         * @param check the check
         * @return this builder
         */
        public Builder check(CommitCheck check) {
            Objects.requireNonNull(check, "the check is null");
            settings.checks.add(
                    (commit, rules, stored, out) -> check.check(new ProposedCommit(commit, rules, stored), out));
            return this;
        }

        /**
         * Gives the root the private keys of the tree's secrets. Writing needs none. With them, the root can
         * {@link ConfigSnapshot#revealed() reveal} secrets, move them and seal them with a new key, and writing an equal
         * plain value is not a change. A new tree gets their public key, unless the schema names one.
         *
         * @param keys the keys
         * @return this builder
         */
        public Builder keyring(Keyring keys) {
            settings.keyring = Objects.requireNonNull(keys, "the keyring is null");
            return this;
        }

        /**
         * Limits the time of a call of a hook or a check. The default is ten seconds. A commit fails if one of its
         * before hooks or checks takes longer. If an after hook takes longer, the hooks of later commits stop waiting
         * for it, and the observer is called. It is also the longest time that closing waits for a running listener.
         *
         * @param timeout a positive time, at most a year
         * @return this builder
         */
        public Builder hookTimeout(Duration timeout) {
            settings.hookTimeout = checked("the hook timeout", timeout);
            return this;
        }

        /**
         * Sets how often the store is asked for new commits of a branch. The default is half a second. Commits
         * of this root are seen at once; those of others are seen at once if the store reports changes, and within this
         * time otherwise.
         *
         * @param interval a positive time, at most a year
         * @return this builder
         */
        public Builder pollInterval(Duration interval) {
            settings.pollInterval = checked("the poll interval", interval);
            return this;
        }

        /**
         * Sets whether reads show the commits of other processes without {@link ConfigBranch#refresh}. The default is {@code true}: one
         * thread follows all branches that the root opens, with the delay of {@link #pollInterval}. Otherwise a branch that is not watched
         * learns of such commits only when it commits or is refreshed.
         *
         * @param follow whether to follow other processes
         * @return this builder
         */
        public Builder follow(boolean follow) {
            settings.following = follow;
            return this;
        }

        /**
         * Sets whether transactions depend on what they read. The default is {@code true}. Otherwise they conflict only on what they change,
         * so that two of them can take the same free number, unless their {@linkplain CommitOptions#serializable() options} say more.
         *
         * @param serializable whether a concurrent change of data that a transaction has read is a conflict
         * @return this builder
         */
        public Builder serializable(boolean serializable) {
            settings.serializable = serializable;
            return this;
        }

        /**
         * Sets whether the root {@link ConfigRoot#keepDeadlines() keeps the deadlines} of all commits while it is open. The default is
         * {@code false}: it then keeps only those of its own commits.
         *
         * @param keep whether to keep them
         * @return this builder
         */
        public Builder keepDeadlines(boolean keep) {
            keepsDeadlines = keep;
            return this;
        }

        /**
         * Sets the executor that calls listeners. By default, each call gets a virtual thread, so a blocked listener delays no other.
         *
         * @param executor the executor
         * @return this builder
         */
        public Builder executor(Executor executor) {
            settings.executor = executor;
            return this;
        }

        /**
         * Adds an observer, which hears of commits, calls of the store, and failures that cannot be thrown to a caller,
         * such as those of listeners. Those failures are logged in any case.
         *
         * @param observer the observer
         * @return this builder
         */
        public Builder observer(ConfigObserver observer) {
            settings.observer = settings.observer.with(observer);
            return this;
        }

        private static Duration checked(String what, Duration timeout) {
            if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(LONGEST) > 0) {
                throw new IllegalArgumentException(
                        what + " must be a positive time of at most " + LONGEST.toDays() + " days, not " + timeout);
            }
            return timeout;
        }

        /**
         * Limits the time that a commit waits for other writers and for the store. The default is a minute. A commit that was not sent by
         * then throws {@link CommitWithdrawnException} or {@link io.revtree.store.StoreUnavailableException}; one that was sent throws
         * {@link UnknownCommitException}.
         *
         * @param timeout a positive time, at most a year
         * @return this builder
         */
        public Builder commitTimeout(Duration timeout) {
            settings.commitTimeout = checked("the commit timeout", timeout);
            return this;
        }

        /**
         * Sets a secret that decides where containers are split into chunks, if the tree is created. The default is
         * zero. With a secret, strangers who choose keys cannot make the splitting expensive. Trees with different
         * salts have different hashes.
         *
         * @param secret 16 bytes
         * @return this builder
         */
        public Builder salt(byte[] secret) {
            if (secret.length != SALT_BYTES) {
                throw new IllegalArgumentException("a salt has " + SALT_BYTES + " bytes, not " + secret.length);
            }
            ByteBuffer words = ByteBuffer.wrap(secret).order(ByteOrder.LITTLE_ENDIAN);
            ChunkRules rules = settings.rules;
            settings.rules = new ChunkRules(rules.leaf(), rules.inner(), words.getLong(), words.getLong());
            return this;
        }

        /**
         * Sets whether objects are compressed with zstd, if the tree is created. The default is {@code false}. An
         * object is compressed only if that makes it smaller. The setting is stored with the tree, for all programs
         * that write it, until {@link Maintenance#compress} changes it.
         *
         * @param compress whether to compress
         * @return this builder
         */
        public Builder compress(boolean compress) {
            settings.compress = compress;
            return this;
        }

        /**
         * Adds a migration behind those that were added before. Opening the tree first runs the migrations that the branch lacks, and throws as
         * {@link ConfigBranch#migrate} does if one is refused. A new tree records them as done. Each runs once, also if several processes start
         * together.
         *
         * <p>All migrations can have the program's present schema: neighbours with the same schema run as one commit. That commit passes the
         * rules of the tree, but not the checks and observers of this builder. It leaves the rules of unchanged fields as they are stored.
         * Migrations that only drop fields change nothing else, so running instances go on.
         *
         * @param migration a {@linkplain Migration#named named} migration
         * @return this builder
         * @throws IllegalArgumentException if it has no name, or that of an earlier one
         */
        public Builder migration(Migration migration) {
            migrations.add(migration);
            return this;
        }

        /**
         * Creates the tree of an empty store, as {@link ConfigRoot#create} does.
         *
         * @param initial the first content of the tree; reads return messages of its class
         * @return the new tree
         * @throws ConfigException if the store holds a tree already
         */
        public ConfigRoot create(Message initial) {
            TreeSchema program = compiled(initial);
            return root(program, opening().create(program.withMigrationNames(migrations.names()), initial));
        }

        /**
         * Opens the tree of a store or creates it, as {@link ConfigRoot#open} does.
         *
         * @param initial the first content of a new tree; reads return messages of its class
         * @return the tree
         * @throws SchemaMismatchException if the tree has another type, or its schema contradicts the program's
         */
        public ConfigRoot open(Message initial) {
            TreeSchema program = compiled(initial);
            return root(program, opening().open(program.withMigrationNames(migrations.names()), initial));
        }

        /**
         * Opens an existing tree, as {@link ConfigRoot#load(KvStore, Message)} does.
         *
         * @param prototype any message of the root's type; reads return messages of its class
         * @return the tree
         * @throws NoTreeException if the store holds no tree
         * @throws SchemaMismatchException if the tree has another type, or its schema contradicts the program's
         */
        public ConfigRoot load(Message prototype) {
            return migrateAndLoad(compiled(prototype));
        }

        /**
         * Opens an existing tree by the builder's schema, or by the stored one if the builder has none.
         *
         * @return the tree
         * @throws NoTreeException if the store holds no tree
         * @throws SchemaMismatchException if the stored schema contradicts the builder's
         */
        public ConfigRoot load() {
            return migrateAndLoad(schema == null ? null : schema.tree());
        }

        /** Sets the sizes of spans in the index of history, for tests that want many spans from few commits. */
        Builder spanSizes(SpanSizes sizes) {
            spanSizes = sizes;
            return this;
        }

        private ConfigRoot migrateAndLoad(@Nullable TreeSchema program) {
            if (!migrations.names().isEmpty()) {
                // Only a root without a schema of its own can convert values.
                Repository stored = new TreeOpener(store, settings.build().ofMigration()).load(null);
                try (ConfigRoot migrating = new ConfigRoot(RootParts.of(stored, spanSizes))) {
                    migrations.runOn(migrating);
                }
            }
            return root(opening().load(program));
        }

        /** Returns the root of a tree that was just created or found. With migrations, the tree is loaded again after them. */
        private ConfigRoot root(TreeSchema program, Repository opened) {
            return migrations.names().isEmpty() ? root(opened) : migrateAndLoad(program);
        }

        private ConfigRoot root(Repository repository) {
            ConfigRoot root = new ConfigRoot(RootParts.of(repository, spanSizes));
            if (keepsDeadlines) {
                Registration _ = root.keepDeadlines();
            }
            return root;
        }

        private TreeOpener opening() {
            return new TreeOpener(store, settings.build());
        }

        private TreeSchema compiled(Message prototype) {
            Schema own = schema == null ? Schema.of(prototype) : schema.readAs(prototype);
            Keyring keys = settings.keyring;
            if (keys != null && own.sealingKey() == null && !own.secretFields().isEmpty()) {
                own = own.toBuilder().defaultSealingKey(keys.publicKey()).build();
            }
            return own.tree();
        }
    }
}
