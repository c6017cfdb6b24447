package io.revtree;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigProxy.ProxyRegistration;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.folder.PreparedApply;
import io.revtree.internal.check.hooks.Worktree;
import io.revtree.internal.check.rules.UniqueValue;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.commit.write.BranchWriter;
import io.revtree.internal.commit.write.MigrationCommit;
import io.revtree.internal.commit.write.PreparedMerge;
import io.revtree.internal.commit.write.PreparedPatch;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.history.watch.BranchWatchers;
import io.revtree.internal.proto.evolution.MigrationPlanner;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.diff.ReadSet;
import io.revtree.internal.tree.merge.ThreeWayMerge;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.workflow.apply.FolderCommit;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A named branch of the tree. Reads show this process's own commits at once, and those of others a moment later; {@link #refresh} waits for
 * them. Each edit is a commit of its own, and applies to whatever the newest state is by then, so use {@link #transact} for
 * read-modify-write. Thread-safe.
 *
 * <p>Every edit can throw {@link ContentionException} if other writers won every attempt, and
 * {@link io.revtree.store.StoreUnavailableException}, and with {@link CommitCheck checks}
 * {@link RuleViolationException}; nothing was committed then. After an {@link UnknownCommitException} the edit may have
 * been committed.
 */
public class ConfigBranch extends TreeEditor {

    private final Repository repository;
    private final HistoryIndex index;
    private final RootParts parts;
    private final Branch branch;
    private final BranchWatchers watches;
    private final CommitOptions options;
    private final BranchWriter writer;
    private final RetriedTransaction transactions;

    ConfigBranch(RootParts parts, Branch branch) {
        this(parts, branch, CommitOptions.standard());
        if (repository.settings().following()) {
            watches.follow(branch);
        }
    }

    /** Creates another view of a branch, which does not follow other processes by itself. */
    ConfigBranch(RootParts parts, Branch branch, CommitOptions options) {
        super(options.isStrict());
        this.parts = parts;
        this.repository = parts.repository();
        this.index = parts.index();
        this.branch = branch;
        this.watches = parts.watches();
        this.options = options;
        TreeSettings settings = repository.settings();
        this.writer = new BranchWriter(
                repository, branch, options.keys(settings), message -> options.info(settings, message));
        this.transactions = new RetriedTransaction(repository, branch, options, settings.serializable());
    }

    /**
     * Returns this branch for commits with a given author or message: edits, transactions, merges, and all others that
     * are made through it or its proxies. Options that are left unset keep their current values.
     *
     * <pre>{@code
     * root.with(CommitOptions.standard().author("anna")).update("/devices/olt-01", device);
     * }</pre>
     *
     * @param more the author and the message
     * @return the same branch
     */
    public ConfigBranch with(CommitOptions more) {
        checkOpen();
        return new ConfigBranch(parts, branch, more.or(options));
    }

    /**
     * Returns the name of the branch.
     *
     * @return the name, such as {@code main}
     */
    public String name() {
        return branch.name();
    }

    /**
     * Returns the newest committed state that this process knows. Its reads are never part of a transaction.
     *
     * @return the tree at the head of the branch
     * @throws SchemaMismatchException if a migration has converted the values of the branch for a newer program
     */
    public ConfigSnapshot head() {
        return snapshot(headToRead());
    }

    @Override
    Message revealed(String path, int depth) {
        Worktree hook = branch.hooks().currentWorktree();
        if (hook != null) {
            return revealed(hook, repository, path, depth);
        }
        ConfigTransaction running = runningFunction();
        return running == null ? head().revealed().get(path, depth) : running.revealed(path, depth);
    }

    /**
     * Fetches the newest state from the store.
     *
     * @return the tree at the head of the branch
     */
    public ConfigSnapshot refresh() {
        return snapshot(newest());
    }

    /**
     * Begins a transaction on the newest state in the store. Its commit conflicts if others change data that it has read. The rest merges as
     * in Git, so the same change by two transactions counts as one. Unlike {@link #transact}, it leaves the next try to the caller.
     *
     * @return the transaction, which must be committed or closed
     * @throws RejectedChangeException in a before hook or in the function of a transaction of this branch; use {@link #transact} there
     * @throws io.revtree.store.StoreUnavailableException if the head cannot be read
     */
    public ConfigTransaction begin() {
        return begin(ConfigPath.ROOT);
    }

    /**
     * Begins a transaction on an earlier state of this branch, such as the one that a client has read and edited. Its
     * commit is merged with everything since: a value that both the client and others changed is a conflict.
     *
     * @param revision a commit of this branch, or one that was merged into it
     * @return the transaction, which must be committed or closed
     * @throws RevisionNotFoundException if there is no such revision, or this branch does not descend from it
     * @throws PrunedRevisionException if the revision was pruned
     */
    public ConfigTransaction begin(CharSequence revision) {
        return begin(revision, ConfigPath.ROOT);
    }

    /** Begins a transaction on an earlier state, whose paths are relative to a node. */
    final ConfigTransaction begin(CharSequence revision, ConfigPath place) {
        CommitObject base = repository().find(revision);
        transactions.checkMayBegin();
        if (!descendsFrom(knownHead(), base) && !descendsFrom(newest(), base)) {
            repository.refs().checkKept(base);
            throw new RevisionNotFoundException("branch '" + name() + "' does not descend from " + revision
                    + "; begin at a commit in its log, or merge the revision first");
        }
        if (repository
                .conversions()
                .rewrites(base.schema(), knownHead().commit().schema())) {
            throw new SchemaMismatchException("a migration has converted values since " + revision
                    + "; read the newest state, and repeat the edit there");
        }
        return new ConfigTransaction(
                repository,
                branch,
                new ConfigTransaction.Base(
                        base, repository.ancestor(base, knownHead().tree())),
                place,
                options,
                ReadSet.Isolation.MERGING);
    }

    private boolean descendsFrom(BranchHead head, CommitObject base) {
        return repository.commits().descendsFrom(head.commit(), base);
    }

    /** Begins a transaction whose paths are relative to a node. */
    final ConfigTransaction begin(ConfigPath place) {
        return transactions.begin(place);
    }

    /**
     * Returns a proxy for a part of this branch. Others may have proxies of the same node.
     *
     * @param path the path of the node
     * @return the proxy, to be closed after use
     * @throws NodeNotFoundException if there is no such node
     * @throws TypeMismatchException if the path names a container
     * @throws ExclusiveProxyException if an exclusive proxy of the node is open
     */
    public ConfigProxy proxy(String path) {
        return proxy(path, false);
    }

    /**
     * Returns a proxy for a part of this branch, as {@link #proxy(String)} does.
     *
     * @param node the path of the node
     * @return the proxy, to be closed after use
     * @throws NodeNotFoundException if there is no such node
     * @throws ExclusiveProxyException if an exclusive proxy of the node is open
     */
    public ConfigProxy proxy(NodePath<?> node) {
        return proxy(CheckedPath.text(this, node.segments));
    }

    /**
     * Returns a proxy for the part of this branch that begins at a node. The node must exist; an unset single child
     * counts as existing.
     *
     * @param path the path of the node
     * @param exclusive whether this proxy must be the only one of the node
     * @return the proxy, to be closed after use
     * @throws NodeNotFoundException if there is no such node
     * @throws TypeMismatchException if the path names a container
     * @throws ExclusiveProxyException if an exclusive proxy of the node is open, or any proxy when an exclusive one is
     *     requested
     */
    public ConfigProxy proxy(String path, boolean exclusive) {
        return new ConfigProxy(this, branch.hooks(), locate(absolute(path)), exclusive);
    }

    /**
     * Does what {@link #proxy(String, boolean)} does, for a typed path.
     *
     * @param node the path of the node
     * @param exclusive whether this proxy must be the only one of the node
     * @return the proxy, to be closed after use
     */
    public ConfigProxy proxy(NodePath<?> node, boolean exclusive) {
        return proxy(CheckedPath.text(this, node.segments), exclusive);
    }

    /** Returns the tree's spelling of a node's path. Another process may just have added the node. */
    private ConfigPath locate(ConfigPath path) {
        try {
            return tree().locate(path);
        } catch (NodeNotFoundException e) {
            branch.refreshForWrite();
            return tree().locate(path);
        }
    }

    /**
     * Runs edits in a transaction and commits it, unless the edits ended it themselves. The tree ends as if they had run alone: if another
     * commit has meanwhile changed data that they have read or changed, they run again on the newest state. They should therefore have no
     * effects outside the transaction. An exception from the edits cancels the transaction and is passed on.
     *
     * <p>While the edits run, this branch and its proxies are the transaction for the same thread, so methods that use the root can be
     * composed. A nested {@code transact} joins, and so does one in a before hook: its edits get the outer author and message, and are undone if
     * it throws. A merge, {@link #commit}, {@link #begin()} and a write with a deadline, an expected change or relaxed rules cannot join, and
     * throw {@link RejectedChangeException}.
     *
     * <p>After two lost tries, other writers wait while the edits run, so that a busy value or a slow function gets through. There are at
     * most 40 tries, and none begins later than the commit timeout of the root after the first.
     *
     * @param <R> the type of the result
     * @param edits reads and edits the transaction; may be called several times
     * @return the result of the last call of {@code edits}
     * @throws MergeConflictException if the last try conflicted
     * @throws ContentionException if other writers won the last try
     */
    public <R> R transact(Function<ConfigTransaction, R> edits) {
        checkOpen();
        Worktree hook = branch.hooks().currentWorktree();
        if (hook != null && !options.needsOwnCommit()) {
            repository.checks().refuseInCheck();
            return ConfigTransaction.inHook(hook, repository, branch, options, edits);
        }
        ConfigTransaction outer = functionToJoin();
        return outer == null ? transactions.commit(edits).value() : outer.nested(options, edits);
    }

    /**
     * Runs edits as {@link #transact} does, and returns their result together with their commit. It cannot join another transaction, which has no
     * commit yet.
     *
     * <pre>{@code
     * CommitResult<Integer> made = root.commit(tx -> allocateVlan(tx, id));
     * made.commit().ifPresent(commit -> log.info("VLAN {} in {}", made.value(), commit.id()));
     * }</pre>
     *
     * @param <R> the type of the result
     * @param edits reads and edits the transaction; may be called several times
     * @return the result of the last call of {@code edits}, and the commit
     * @throws RejectedChangeException in a before hook or in the function of a transaction of this branch
     */
    public <R> CommitResult<R> commit(Function<ConfigTransaction, R> edits) {
        return transactions.commit(edits);
    }

    /**
     * Runs edits in a transaction as {@link #transact} does, without a result.
     *
     * @param edits reads and edits the transaction; may be called several times
     * @throws MergeConflictException if the last try conflicted
     * @throws ContentionException if other writers won the last try
     */
    public void transactVoid(Consumer<ConfigTransaction> edits) {
        transact(ConfigTransaction.returningItself(edits));
    }

    /**
     * Prepares edits for a preview or a commit. {@link PreparedCommit#submit} runs them with the retries of
     * {@link #transact}, and {@link PreparedCommit#preview} runs them once, on the newest state in the store. Neither
     * can be called in a before hook, or in the function of a transaction.
     *
     * <p>On a branch without hooks, a few edits that conflict with a concurrent commit run again at once, on the state
     * that this commit will leave. Other commits wait meanwhile, for at most the time of a hook. So many threads can
     * change one value and still share their writes to the store.
     *
     * @param edits reads and edits the transaction, and does not commit it; may be called several times
     * @return the edits, which have not run yet
     */
    public PreparedCommit prepare(Consumer<ConfigTransaction> edits) {
        checkOpen();
        return transactions.prepare(edits);
    }

    /** See {@link io.revtree.internal.bridge.Bridge#prepareRefreshed}. */
    final PreparedCommit prepareRefreshed(Consumer<ConfigTransaction> edits) {
        checkOpen();
        return transactions.prepareRefreshed(edits);
    }

    /**
     * Prepares a {@link #merge(CharSequence, Function) merge} for a preview or a commit.
     *
     * @param revision a branch, a tag or a commit; the commit that it names now is merged, also if it moves later
     * @param decide returns which side a conflict takes
     * @return the merge, which has not run yet
     * @throws RevisionNotFoundException if there is no such revision
     */
    public PreparedCommit prepareMerge(CharSequence revision, Function<Conflict, MergeChoice> decide) {
        checkOpen();
        return new PreparedMerge(writer, revision.toString(), decide, null);
    }

    /** See {@link io.revtree.internal.bridge.Bridge#prepareAnnouncedMerge}. */
    PreparedCommit prepareAnnouncedMerge(String revision, Consumer<Commit> announcer) {
        checkOpen();
        return new PreparedMerge(writer, revision, ThreeWayMerge.UNDECIDED, announcer);
    }

    /**
     * Prepares a {@link #revert(CharSequence, Function) revert} for a preview or a commit.
     *
     * @param revision the commit to undo, which is looked up now
     * @param decide returns which side a conflict takes
     * @return the revert, which has not run yet
     * @throws RevisionNotFoundException if there is no such commit, or it is the one that created the tree
     */
    public PreparedCommit prepareRevert(CharSequence revision, Function<Conflict, MergeChoice> decide) {
        return prepareRevert(List.of(revision), decide);
    }

    /**
     * Prepares a {@link #revert(CharSequence, Function) revert} of several commits, which makes one commit or none. The commits are undone
     * newest first. If there are several, each conflict {@linkplain Conflict#reverted names its commit}.
     *
     * <p>The preview and the commit throw {@link RejectedChangeException} if a commit has moved a node, and a reconciler could not
     * recognise the move back in the combined change. Such commits can be reverted one by one.
     *
     * @param revisions the commits to undo, in any order, which are looked up now; a commit that is named twice counts once
     * @param decide returns which side a conflict takes
     * @return the revert, which has not run yet
     * @throws RevisionNotFoundException if a commit does not exist, or is the one that created the tree
     * @throws IllegalArgumentException if there is no revision, or there are more than 100
     */
    public PreparedCommit prepareRevert(
            List<? extends CharSequence> revisions, Function<Conflict, MergeChoice> decide) {
        checkOpen();
        return PreparedPatch.revert(
                writer, revisions.stream().map(CharSequence::toString).toList(), decide);
    }

    /**
     * Prepares a {@link #cherryPick(CharSequence, Function) cherry-pick} for a preview or a commit.
     *
     * @param revision the commit to apply, which is looked up now
     * @param decide returns which side a conflict takes
     * @return the cherry-pick, which has not run yet
     * @throws RevisionNotFoundException if there is no such commit, or it is the one that created the tree
     */
    public PreparedCommit prepareCherryPick(CharSequence revision, Function<Conflict, MergeChoice> decide) {
        checkOpen();
        return PreparedPatch.cherryPick(writer, revision.toString(), decide);
    }

    /**
     * Prepares to merge the files of a folder into this branch, as one commit. The base of the merge is the content that the folder
     * last applied, or else the commit of its export; docs/reference/files.md has the rules. A preview writes nothing.
     *
     * <p>The preview and the commit throw {@link ConfigException} if the files do not fit the patterns, or if a value differs and there
     * is no base; and {@link SecretException} for a plain secret. The commit needs format version 2.
     *
     * @param folder the files
     * @param how the ways in which the files may override the tree
     * @param decide decides conflicts, in which the branch is ours and the files are theirs
     * @param progress receives the number of files that were taken in so far
     * @return the merge, which has not read anything yet
     */
    public PreparedApply prepareApply(
            Folder folder, ApplyOptions how, Function<Conflict, MergeChoice> decide, IntConsumer progress) {
        checkOpen();
        return new FolderCommit(writer, folder, how, options.isStrict(), decide, progress);
    }

    /**
     * Replaces the schema that is stored with this branch by the schema of this root, as a commit of its own. Without
     * this call, the next commit stores it if it has more than the stored one; names alone do not replace a schema.
     *
     * <p>Only this call changes {@link Schema.Builder#deepMerge deep merges} and merge keys. Those that the new schema
     * does not state stay as they are. The same holds for the switch of {@link Schema.Builder#rules() rules}, references
     * and unique fields. Rules on values become those of the new schema, unless it has neither the switch nor a
     * {@code validate.proto}.
     *
     * @param message the message of the commit, at most 64 KiB of UTF-8
     * @return the new commit, or the head if the schema is stored already
     * @throws SchemaMismatchException if the new schema contradicts the stored one, lacks something that it has, or needs
     *     a newer format version than the tree has
     */
    public Commit upgradeSchema(String message) {
        return prepareUpgradeSchema(message).submit().commit();
    }

    /**
     * Prepares an {@link #upgradeSchema upgrade of the schema} for a preview or a commit. The preview lists no changes
     * of nodes; its change id covers both schemas.
     *
     * @param message the message of the commit, at most 64 KiB of UTF-8
     * @return the upgrade, which has not run yet
     */
    public PreparedCommit prepareUpgradeSchema(String message) {
        return prepareUpgrade(repository.schemas().program(), message);
    }

    /** Begins a transaction whose edits have the types of a newer schema, and whose commit stores that. */
    final ConfigTransaction beginUpgrade(String base, TreeSchema newer) {
        return begin(base).upgrading(newer, () -> parts.schemaChanged(name()));
    }

    /** Prepares an upgrade to any newer schema, as a server needs it. */
    final PreparedCommit prepareUpgrade(TreeSchema newer, String message) {
        checkOpen();
        return writer.schemaUpgrade(newer, message, () -> parts.schemaChanged(name()));
    }

    /**
     * Gives this branch another schema, and converts or removes its values, in one commit. If fields are only removed, a program with the
     * older schema goes on until it sets one of them. Any other migration needs a root without a schema of its own, and stops the programs
     * that have one.
     *
     * <p>A migration that can be repeated, as at each start, needs a {@linkplain Migration#named name}. Otherwise each run applies its
     * mappings again. The {@linkplain Migration.Prepared#warnings warnings} are logged.
     *
     * @param migration the new schema, and the instructions for its fields
     * @return the new commit, or the head if the branch has the name already, or nothing changes
     * @throws SchemaMismatchException if a removed field has values and is not dropped, if the new schema changes a key or a
     *     secret, or if the tree has format version 1
     * @throws DeadlineException if a commit of this branch is not confirmed
     * @throws ConfigException if a reconciler would get other input and is not paused, or would lose its targets
     * @throws RuleViolationException if values do not fit their new types, or the result breaks a rule
     */
    public Commit migrate(Migration migration) {
        return migrationCommit(migration.planner(), nodes -> {}).submitAndLog();
    }

    /**
     * Prepares a {@linkplain #migrate migration} for a preview or a commit.
     *
     * @param migration the new schema, and the instructions for its fields
     * @param progress receives the number of nodes that were read so far
     * @return the migration, which has not read anything yet
     */
    public Migration.Prepared prepareMigration(Migration migration, LongConsumer progress) {
        return new Migration.Prepared(migrationCommit(migration.planner(), progress));
    }

    final MigrationCommit migrationCommit(MigrationPlanner planner, LongConsumer progress) {
        checkOpen();
        return new MigrationCommit(writer, planner, progress, () -> parts.schemaChanged(name()));
    }

    /**
     * Returns the commits of this branch, newest first, along first parents, back to the one that created the tree. The
     * stream is lazy. Pruned commits are skipped; the sequence numbers show how many are missing. A merge stands for
     * the commits that it brought; the log of the merged branch has them one by one.
     *
     * @return the commits; close the stream if it is not read to the end
     */
    public Stream<Commit> log() {
        return head().log();
    }

    /**
     * Returns the commits of {@link #log()} that changed a node, anything below it, or a container. That includes
     * merges which brought such a change. The stream is empty if there never was a node at the path.
     *
     * @param path a node, a container, or a pattern with wildcards
     * @return the commits; close the stream if it is not read to the end
     * @throws NodeNotFoundException if the schema does not know the path
     */
    public Stream<Commit> log(String path) {
        return head().log(path);
    }

    /**
     * Returns the commits of {@link #log()} that changed typed nodes: those of {@link #history(NodePattern)}, without reading the changes.
     *
     * @param nodes the nodes, whose descendants count only after {@link NodePattern#deep deep()}
     * @return the commits; close the stream if it is not read to the end
     */
    public Stream<Commit> log(NodePattern<?> nodes) {
        return head().log(nodes);
    }

    /**
     * Returns the commits of {@link #log()} that a query selects by path, author and time. A merge has its own author and
     * time, not those of the commits that it brought.
     *
     * @param query the path, authors and period
     * @return the commits; close the stream if it is not read to the end
     * @throws NodeNotFoundException if the schema does not know the path
     */
    public Stream<Commit> log(LogQuery query) {
        return head().log(query);
    }

    /**
     * Returns the changes of the nodes that match a pattern, newest first: the changes that
     * {@link #watch(String, Consumer)} would have reported, in reverse. The stream is lazy.
     *
     * @param pattern a path with wildcards, as for {@link #find(String)}; a container stands for its children
     * @return a {@link Committed} for each commit that changed something there, or a {@link Skipped} where commits
     *     before it were pruned; never a {@link Resync}. Close the stream if it is not read to the end
     */
    public Stream<ConfigEvent> history(String pattern) {
        return head().past().events(pattern);
    }

    /**
     * Returns the typed changes of some nodes, newest first: the events of {@link #watch(NodePattern, Consumer)}, in reverse. The stream is lazy,
     * and the index of history leads to the commits.
     *
     * @param <M> the type of the nodes
     * @param nodes the nodes. After {@link NodePattern#deep deep()}, each change has a whole subtree before and after it, so use
     *     {@link #history(LogQuery)} for large ones
     * @return an event for each commit that changed one of them; close the stream if it is not read to the end
     */
    public <M extends Message> Stream<TypedEvent<M>> history(NodePattern<M> nodes) {
        return head().history(nodes);
    }

    /**
     * Returns the events of {@link #history(NodePattern)} whose commits a query selects.
     *
     * @param <M> the type of the nodes
     * @param nodes the nodes
     * @param query the authors, period and message
     * @return an event for each commit; close the stream if it is not read to the end
     */
    public <M extends Message> Stream<TypedEvent<M>> history(NodePattern<M> nodes, LogQuery query) {
        return head().history(nodes, query);
    }

    /**
     * Returns the first page of {@link #history(NodePattern, LogQuery)}. The snapshot at its {@link TypedEvent.Page#next next} commit has the
     * following one, whatever is committed meanwhile.
     *
     * @param <M> the type of the nodes
     * @param nodes the nodes
     * @param query the authors, period and message
     * @param limit greatest number of commits on the page, at least 1
     * @return the page
     */
    public <M extends Message> TypedEvent.Page<M> history(NodePattern<M> nodes, LogQuery query, int limit) {
        return head().history(nodes, query, limit);
    }

    /**
     * Returns the commits of {@link #log(LogQuery)}, each with its changes at the path of the query: one for each node, of any type.
     *
     * @param query the path, authors, period and message
     * @return an event for each commit; close the stream if it is not read to the end
     */
    public Stream<TypedEvent<Message>> history(LogQuery query) {
        return head().history(query);
    }

    /**
     * Returns the first page of {@link #history(LogQuery)}.
     *
     * @param query the path, authors, period and message
     * @param limit greatest number of commits on the page, at least 1
     * @return the page
     */
    public TypedEvent.Page<Message> history(LogQuery query, int limit) {
        return head().history(query, limit);
    }

    /**
     * Returns which commit set each field of a node to its present value. For values that came with a merge, it is the
     * commit on the merged branch.
     *
     * @param path the path of the node
     * @return the commits of the node's own set fields, by proto name with dots for plain sub-messages
     *     ({@code config.log_level}); after a prune, some can be {@link ConfigSnapshot#isInexact inexact}
     */
    public SortedMap<String, Commit> blame(String path) {
        return head().blame(path);
    }

    /**
     * Does what {@link #blame(String)} does, for a typed path.
     *
     * @param node the path of the node
     * @return the commits by the names of the fields
     */
    public SortedMap<String, Commit> blame(NodePath<?> node) {
        return blame(CheckedPath.ofOwnFields(this, node));
    }

    /**
     * Restores a node and everything below it to an earlier revision, as a new commit. If the node did not exist then,
     * it is removed. The node above must exist.
     *
     * <p>In a container without keys, an element that was removed since is inserted again, and the others stay.
     *
     * @param path the path of a node or a container
     * @param revision a branch, a tag or a commit's id, perhaps with {@code ~n}
     * @return the new commit, or the head if nothing changes. In the function of a transaction, it is the commit on which that began
     * @throws RevisionNotFoundException if there is no such revision
     * @throws ShiftedElementException if a position in the path may belong to another element by now
     */
    public Commit restore(String path, CharSequence revision) {
        ConfigTransaction outer = functionToJoin();
        if (outer == null) {
            return inTime(() -> writer.restore(absolute(path), revision.toString()));
        }
        outer.restore(path, revision);
        return outer.base().commit().commit();
    }

    /**
     * Does what {@link #restore(String, CharSequence)} does, for a typed path. Without {@link NodePath#deep deep()}, it throws
     * {@link RejectedChangeException} rather than change the descendants of a node that exists in both states.
     *
     * @param node the path of the node
     * @param revision the state to restore
     * @return the new commit, or the head if nothing changes
     */
    public Commit restore(NodePath<?> node, CharSequence revision) {
        if (node.segments.isDeep()) {
            return restore(CheckedPath.text(this, node.segments), revision);
        }
        ConfigTransaction outer = functionToJoin();
        if (outer == null) {
            return prepare(transaction -> transaction.restore(node, revision))
                    .submit()
                    .commit();
        }
        outer.restore(node, revision);
        return outer.base().commit().commit();
    }

    /**
     * Does what {@link #restore(String, CharSequence)} does, for a typed path.
     *
     * @param container the path of the container
     * @param revision the state to restore
     * @return the new commit, or the head if nothing changes
     */
    public Commit restore(ContainerPath<?> container, CharSequence revision) {
        return restore(CheckedPath.text(this, container.segments), revision);
    }

    /**
     * Gives a child of a container another key, and changes all references to it in the same commit. The nodes below it
     * move along, and so does a node whose own key is such a reference. READ_ONLY does not stop it.
     *
     * @param path the path of the child
     * @param newPath its path with the new key
     * @throws NodeNotFoundException if there is no such child
     * @throws DuplicateKeyException if the new key exists
     * @throws InvalidPathException if the paths are not in one container with keys
     */
    public void move(String path, String newPath) {
        transactVoid(transaction -> transaction.move(path, newPath));
    }

    /**
     * Does what {@link #move(String, String)} does, for a typed path.
     *
     * @param <M> the type of the node
     * @param node the path of the node
     * @param renamed its path with the new key
     */
    public <M extends Message> void move(NodePath<M> node, NodePath<M> renamed) {
        move(CheckedPath.text(this, node.segments), CheckedPath.text(this, renamed.segments));
    }

    /**
     * Undoes the change of one commit, as a new commit. For a merge, it undoes everything that the merge brought to its
     * first parent. The merged commits still count as merged, so merging them again brings nothing.
     *
     * @param revision the commit to undo
     * @return the new commit, or the head if nothing changes
     * @throws MergeConflictException if a place that the commit changed was changed again since
     * @throws RevisionNotFoundException if there is no such commit, or it is the one that created the tree
     */
    public Commit revert(CharSequence revision) {
        return revert(revision, ThreeWayMerge.UNDECIDED);
    }

    /**
     * Undoes the change of one commit as {@link #revert(CharSequence)} does, and decides conflicts.
     *
     * @param revision the commit to undo
     * @param decide returns which side a conflict takes. It can be called again for a newer head, must be quick, and
     *     cannot edit the branch
     * @return the new commit, or the head if nothing changes
     * @throws MergeConflictException if conflicts are left
     */
    public Commit revert(CharSequence revision, Function<Conflict, MergeChoice> decide) {
        return inTime(() -> prepareRevert(revision, decide).submit().commit());
    }

    /**
     * Applies the change of one commit to this branch, as a new commit with the same message and one parent. The author
     * is that of this branch's other commits, not that of the picked one. The change of a merge is everything that it
     * brought to its first parent.
     *
     * @param revision the commit to apply, from any branch
     * @return the new commit, or the head if nothing changes
     * @throws MergeConflictException if this branch has something else at a place that the commit changed
     * @throws RevisionNotFoundException if there is no such commit, or it is the one that created the tree
     */
    public Commit cherryPick(CharSequence revision) {
        return cherryPick(revision, ThreeWayMerge.UNDECIDED);
    }

    /**
     * Applies the change of one commit as {@link #cherryPick(CharSequence)} does, and decides conflicts.
     *
     * @param revision the commit to apply, from any branch
     * @param decide returns which side a conflict takes. It can be called again for a newer head, must be quick, and
     *     cannot edit the branch
     * @return the new commit, or the head if nothing changes
     * @throws MergeConflictException if conflicts are left
     */
    public Commit cherryPick(CharSequence revision, Function<Conflict, MergeChoice> decide) {
        return inTime(() -> prepareCherryPick(revision, decide).submit().commit());
    }

    /**
     * Merges a revision into this branch: a three-way merge against their best common ancestor.
     *
     * <ul>
     *   <li>If the branch contains the revision already, nothing is done.
     *   <li>If the head of the branch is an ancestor of the revision along first parents, the branch is fast-forwarded,
     *       without a new commit unless a before hook adds an edit or the root has {@link CommitCheck checks}.
     *   <li>Otherwise there is a new commit with two parents, the head of the branch first, and the message
     *       {@code merge FROM into INTO}.
     * </ul>
     *
     * <p>Commits that others make on the branch meanwhile are merged too. It is safe to merge again after an unknown
     * outcome.
     *
     * <p>To resolve conflicts, decide them by {@link #merge(CharSequence, Function)}. Or make both sides equal at the
     * reported places, by edits or {@link #restore} on either side, and merge again.
     *
     * @param from a branch, a tag or a commit
     * @return the head of the branch after the merge
     * @throws RevisionNotFoundException if {@code from} is not a revision
     * @throws PrunedRevisionException if {@code from} was pruned, or one side descends from a pruned commit that was
     *     brought back, so that the common ancestor is not known
     * @throws MergeConflictException if both sides changed the same place differently; it lists all such places. After
     *     criss-cross merges there can be several best common ancestors; places where these lead to different results
     *     conflict too.
     * @throws ConfigException if the two have no common ancestor
     * @throws SchemaMismatchException if the schemas of the two contradict each other or the program's, or if none of
     *     these covers both sides
     */
    public Commit merge(CharSequence from) {
        return merge(from, ThreeWayMerge.UNDECIDED);
    }

    /**
     * Merges a revision into this branch as {@link #merge(CharSequence)} does, and decides conflicts. A oneof is one
     * conflict. Where one side removed a node, the choice is for the node and everything below it.
     *
     * <pre>{@code
     * root.merge("next", conflict -> conflict.path().startsWith("/devices/") ? MergeChoice.THEIRS : MergeChoice.LEAVE);
     * }</pre>
     *
     * @param from a branch, a tag or a commit
     * @param decide returns which side a conflict takes. It can be called again for a newer head, must be quick, and
     *     cannot edit the branch
     * @return the head of the branch after the merge
     * @throws MergeConflictException if conflicts are left
     */
    public Commit merge(CharSequence from, Function<Conflict, MergeChoice> decide) {
        return inTime(() -> prepareMerge(from, decide).submit().commit());
    }

    /**
     * Returns the changes and the conflicts that {@link #merge(CharSequence)} would have now. Before hooks and checks are
     * called, and nothing is written.
     *
     * @param from a branch, a tag or a commit
     * @return the changes against the newest state of the branch, and the conflicts
     * @throws RejectedChangeException if a before hook refuses the change
     */
    public ConfigPreview previewMerge(CharSequence from) {
        return prepareMerge(from, ThreeWayMerge.UNDECIDED).preview();
    }

    /**
     * Calls a listener for each commit to this branch that changes a matching node, whichever process makes it. It
     * starts after the newest state that this process knows. Events come in the order of commits, each exactly once, and one at a time. A listener may
     * read and edit the tree. If it throws, the exception is logged and passed to the root's observer, and the event counts as delivered.
     * docs/reference/callbacks.md has the rules.
     *
     * @param pattern a path with wildcards, as for {@link #find(String)}
     * @param listener called in a virtual thread, or in one of the root's executor
     * @return ends the watch. No call begins after it was closed. Closing waits for a call that is running in another
     *     thread, up to the builder's {@code hookTimeout}
     * @throws NodeNotFoundException if the schema has nothing that matches
     */
    public Registration watch(String pattern, Consumer<ConfigEvent> listener) {
        return watch(listeners().of(this, pattern, listener));
    }

    /**
     * Calls a listener as {@link #watch(String, Consumer)} does, starting after a given commit. A program that
     * was restarted continues where it stopped. If the commit no longer exists, the branch no longer descends from it
     * along first parents, or commits after it were pruned, the first event is a {@link Resync}.
     *
     * @param pattern a path with wildcards, as for {@link #find(String)}
     * @param from the last commit that the listener knows: {@link ConfigEvent#upTo} of its last event
     * @param listener called in a virtual thread, or in one of the root's executor
     * @return ends the watch, as for {@link #watch(String, Consumer)}
     */
    public Registration watch(String pattern, CommitId from, Consumer<ConfigEvent> listener) {
        return watch(listeners().of(this, pattern, listener), from);
    }

    /**
     * Calls a listener as {@link #watch(String, Consumer)} does, with the whole state first: the first event is a
     * {@link Resync} with the newest state that this process knows. Every later event is newer, with no gap.
     *
     * @param pattern a path with wildcards, as for {@link #find(String)}
     * @param listener called in a virtual thread, or in one of the root's executor
     * @return ends the watch, as for {@link #watch(String, Consumer)}
     */
    public Registration watchState(String pattern, Consumer<ConfigEvent> listener) {
        return watchState(listeners().of(this, pattern, listener));
    }

    /**
     * Calls a listener with the typed changes of each commit, as {@link #watch(String, Consumer)} does.
     *
     * @param <M> the type of the nodes
     * @param nodes a path, or a pattern such as {@link ContainerPath#each}
     * @param listener called in a virtual thread, or in one of the root's executor
     * @return ends the watch
     * @throws InvalidPathException if the nodes lie within an element of a container without keys
     */
    public <M extends Message> Registration watch(NodePattern<M> nodes, Consumer<TypedEvent<M>> listener) {
        return watch(listeners().of(this, nodes, listener));
    }

    /**
     * Calls a listener with typed changes, starting after a given commit, as {@link #watch(String, CommitId, Consumer)} does.
     *
     * @param <M> the type of the nodes
     * @param nodes a path or a pattern, as for {@link #watch(NodePattern, Consumer)}
     * @param from the last commit that the listener knows
     * @param listener called in a virtual thread, or in one of the root's executor
     * @return ends the watch
     */
    public <M extends Message> Registration watch(
            NodePattern<M> nodes, CommitId from, Consumer<TypedEvent<M>> listener) {
        return watch(listeners().of(this, nodes, listener), from);
    }

    /**
     * Calls a listener with all matching nodes first, and then with typed changes, as {@link #watchState(String, Consumer)} does.
     *
     * @param <M> the type of the nodes
     * @param nodes a path or a pattern, as for {@link #watch(NodePattern, Consumer)}
     * @param listener called in a virtual thread, or in one of the root's executor
     * @return ends the watch
     */
    public <M extends Message> Registration watchState(NodePattern<M> nodes, Consumer<TypedEvent<M>> listener) {
        return watchState(listeners().of(this, nodes, listener));
    }

    /**
     * Returns how far a watch has come: the last commit that its listener is done with, or that changed nothing it
     * watches. A program that stores it can continue there, even if the last event was long ago.
     *
     * @param watch what {@link #watch(String, Consumer)} or its like returned, on any branch or proxy
     * @return the id of the commit; null if the listener has not had the state that it begins with
     * @throws IllegalArgumentException if the registration is not a watch
     */
    public @Nullable CommitId position(Registration watch) {
        return watches.position(watch instanceof ProxyRegistration ofProxy ? ofProxy.ofBranch() : watch);
    }

    /**
     * Checks that a path or a pattern can match a node, now or later, before a check or a search first uses it.
     *
     * @param pattern a path with wildcards, as for {@link #find(String)}
     * @throws NodeNotFoundException if the schema has nothing that matches; the message says what is near
     * @throws InvalidPathException if the pattern is malformed
     */
    public void checkPattern(String pattern) {
        tree().check(PathPattern.parse(fromRoot(pattern)));
    }

    final BranchListeners listeners() {
        return new BranchListeners(repository, index);
    }

    final Registration watch(BranchListeners.Watch watch) {
        return watches.fromNow(branch, watch.pattern(), watch.listener());
    }

    final Registration watch(BranchListeners.Watch watch, CommitId from) {
        return watches.after(branch, watch.pattern(), from, watch.listener());
    }

    final Registration watchState(BranchListeners.Watch watch) {
        return watches.fromState(branch, watch.pattern(), watch.listener());
    }

    /** Calls the function on the state that the commit is made on, so that it need not be tried again. */
    @Override
    Message compute(ConfigPath path, @Nullable String field, UnaryOperator<Message> change, boolean strict) {
        checkOpen();
        if (branch.hooks().currentWorktree() != null) {
            return super.compute(path, field, change, strict);
        }
        ConfigTransaction outer = functionToJoin();
        return outer == null
                ? writer.compute(new EditDescription("update", path).message(), path, change, strict)
                : outer.compute(path, field, change, strict);
    }

    @Override
    void make(EditDescription description, UnaryOperator<Tree> edit) {
        if (options.needsOwnCommit()) {
            branch.hooks().refuseInBeforeHook(); // the edit would join another commit, and land whatever it changes
        }
        ConfigTransaction outer = functionToJoin();
        if (outer == null) {
            writer.edit(description::message, edit);
        } else {
            outer.make(description, edit);
        }
    }

    /** Runs a write whose reads count towards the time limit of its commit. */
    private Commit inTime(Supplier<Commit> write) {
        return repository.until(repository.commitDeadline(), write);
    }

    /** Returns the transaction whose function this thread runs, unless a before hook has its own worktree; else null. */
    private @Nullable ConfigTransaction runningFunction() {
        return branch.hooks().functions().transaction() instanceof ConfigTransaction running
                        && branch.hooks().currentWorktree() == null
                ? running
                : null;
    }

    /** Returns the same for a write, or throws if that cannot join. */
    private @Nullable ConfigTransaction functionToJoin() {
        checkOpen();
        ConfigTransaction running = runningFunction();
        if (running != null) {
            branch.hooks().refuseInBeforeHook(); // within a function that the transaction calls, as for a decision
            running.admit(options);
        }
        return running;
    }

    @Override
    final Tree tree() {
        checkOpen();
        Worktree joined = joined();
        return joined == null ? branch.headToRead().tree() : joined.tree();
    }

    /** Returns the worktree that this branch is for this thread: that of a before hook, or of a function; null if there is none. */
    private @Nullable Worktree joined() {
        Worktree hook = branch.hooks().currentWorktree();
        return hook == null && branch.hooks().functions().transaction() instanceof ConfigTransaction running
                ? running.worktree()
                : hook;
    }

    @Override
    final @Nullable ReadSet reads() {
        Worktree joined = joined();
        return joined == null ? null : joined.reads();
    }

    @Override
    final @Nullable ConfigPath lookUp(Tree tree, UniqueValue wanted) {
        return branch.lookUp(wanted, tree);
    }

    /** Reads once more from the newest state if the known one was pruned and collected meanwhile. */
    @Override
    <R extends @Nullable Object> R reading(Supplier<R> reading) {
        BranchHead known = knownHead();
        try {
            return reading.get();
        } catch (CorruptObjectException e) {
            ConfigTransaction running = runningFunction();
            if (running != null) {
                throw running.explaining().apply(e);
            }
            if (newest() == known) {
                throw e;
            }
            return reading.get();
        }
    }

    @Override
    Function<CorruptObjectException, RuntimeException> explaining() {
        ConfigTransaction running = runningFunction();
        CommitObject read =
                running == null ? knownHead().commit() : running.base().commit();
        return damage -> repository.explained(read, damage);
    }

    @Override
    final @Nullable ReadHooks readHooks() {
        return branch.hooks().readHooks();
    }

    private BranchHead headToRead() {
        checkOpen();
        return branch.headToRead();
    }

    final BranchHead knownHead() {
        checkOpen();
        return branch.head();
    }

    /** Fetches the newest state from the store. */
    final BranchHead newest() {
        checkOpen();
        return branch.refresh();
    }

    final Repository repository() {
        checkOpen();
        return repository;
    }

    /** Returns the stored schema that has a type, or else that of the next commit. */
    final TreeSchema schemaDeclaring(Descriptor type) {
        return repository.programSchema().declaring(type, branch.head().commit().schema());
    }

    private ConfigSnapshot snapshot(BranchHead head) {
        return new ConfigSnapshot(repository, index, head.commit(), head.tree());
    }

    final BranchWatchers watches() {
        return watches;
    }

    final Branch branch() {
        return branch;
    }

    final CommitOptions options() {
        return options;
    }

    /** Closes the whole root with all its branches. */
    final void shut() {
        watches.close();
        repository.close();
    }

    private void checkOpen() {
        repository.checkOpen();
    }

    /** Returns the name and the newest commit. */
    @Override
    public String toString() {
        return branch.name() + " at " + branch.head().commit().id();
    }
}
