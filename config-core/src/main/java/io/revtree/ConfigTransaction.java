package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.check.hooks.Guard;
import io.revtree.internal.check.hooks.SeenChanges;
import io.revtree.internal.check.hooks.Worktree;
import io.revtree.internal.check.rules.UniqueValue;
import io.revtree.internal.check.secrets.EditSealer;
import io.revtree.internal.check.secrets.Sealing;
import io.revtree.internal.check.secrets.SecretMerge;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.BranchUpdate;
import io.revtree.internal.commit.branch.CommitAttempt;
import io.revtree.internal.commit.branch.Draft;
import io.revtree.internal.commit.branch.HookedAttempt;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Conversions;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.RestoreEdit;
import io.revtree.internal.commit.write.CarriedUpgrade;
import io.revtree.internal.commit.write.TransactionConditions;
import io.revtree.internal.commit.write.TransactionMerge;
import io.revtree.internal.commit.write.TransactionMoves;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.diff.ReadSet;
import io.revtree.internal.tree.diff.ReadSet.Isolation;
import io.revtree.internal.tree.diff.TrackedRead;
import io.revtree.internal.tree.node.FieldFilter;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.path.PartialEdit;
import io.revtree.internal.tree.path.Projection;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.tree.walk.ForwardConversion;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.tree.walk.UnfitValues;
import io.revtree.store.BlobId;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A set of edits that become one commit. It reads the tree as it was when the transaction began, together with its own
 * edits, which others see only after the commit. A transaction that is cancelled, or closed without a commit, leaves
 * nothing behind. It sees every commit that was acknowledged before it began, whichever process made it.
 *
 * <p>Commits that others make meanwhile are merged field by field and child by child. If they changed the same place differently, or data
 * that this transaction has read, nothing is committed and {@link #commit} throws {@link MergeConflictException};
 * {@link ConfigBranch#transact} runs its function again then. docs/reference/transactions.md has the rules.
 *
 * <p>Every use after the end throws {@link ConfigException}. Not thread-safe.
 */
public final class ConfigTransaction extends TreeEditor implements PreparedCommit, AutoCloseable {

    private final Repository repository;
    private final Branch branch;
    private final ConfigPath place;
    private final Worktree worktree;

    private final CommitOptions options;

    /** Undoes the edits of a transaction that is part of another one, which makes the commit; null if it makes its own. */
    private final @Nullable Runnable undo;

    private @Nullable Base base;
    private final TransactionConditions conditions;

    /** True if this transaction began on a state that lacks required content, so it cannot be committed. */
    private boolean lacksContent;

    /** The number of edits that the worktree had when this transaction began. */
    private final long editsBefore;

    private boolean hasDroppedEdits;
    private String author;

    /** The message that the user gave; null for the summary of the edits. */
    private @Nullable String message;

    /** The only change that may land; null for any. */
    private @Nullable ChangeId expectedChange;

    /** The rights of the author; null for all. */
    private @Nullable Guard guard;

    private final TransactionMoves moves;
    private final Sealing sealing;

    /** True if this transaction belongs to a preview, and must not be committed. */
    private boolean forPreview;

    /** The filter of a copy that only rehearses edits, which no hook sees; null in a real transaction. */
    private @Nullable FieldFilter rehearsal;

    /** Makes the edits anew on a head that they conflict with, or returns null; null if a conflict is final. */
    private @Nullable Function<BranchHead, @Nullable Tree> repetition;

    /** True for the transaction of a function, which can run again instead of losing an update. */
    private boolean isOfFunction;

    /** The exception of a commit that other writers have overtaken; null without one. */
    private @Nullable ConfigException loss;

    /** The effect of the commit; null without one. */
    private @Nullable CommitOutcome outcome;

    private final EditSummary summary;

    /** The newer schema that is committed with the edits; null for none. */
    private @Nullable CarriedUpgrade upgrade;

    /**
     * The commit that a transaction began on, and its tree.
     *
     * @param shown the tree since which before hooks have seen each edit: that of the commit, or its merge by a rebase
     * @param seen the changes that before hooks saw until the last rebase; null without one
     */
    record Base(
            CommitObject commit,
            Tree tree,
            Tree shown,
            @Nullable SeenChanges seen) {

        Base(CommitObject commit, Tree tree) {
            this(commit, tree, tree, null);
        }

        static Base of(BranchHead head) {
            return new Base(head.commit(), head.tree());
        }

        /** Returns the changes that before hooks have seen when the hashed tree is {@code edited}. */
        SeenChanges seenUntil(Tree edited) {
            return new SeenChanges(shown, edited, seen);
        }
    }

    /** Creates a transaction whose paths are relative to {@code place}. */
    ConfigTransaction(
            Repository repository,
            Branch branch,
            Base base,
            ConfigPath place,
            CommitOptions options,
            Isolation isolation) {
        this(
                repository,
                branch,
                base,
                place,
                options,
                options.isSerializable() ? Isolation.SERIALIZABLE : isolation,
                TransactionId.random(),
                Sealing.with(options.keys(repository.settings())));
    }

    private ConfigTransaction(
            Repository repository,
            Branch branch,
            Base base,
            ConfigPath place,
            CommitOptions options,
            Isolation isolation,
            TransactionId id,
            Sealing sealing) {
        super(options.isStrict());
        this.repository = repository;
        this.branch = branch;
        this.base = base;
        this.place = place;
        this.options = options;
        this.sealing = sealing;
        this.worktree = new Worktree(
                branch.hooks(),
                id,
                () -> rehearsal != null ? rehearsal : repository.sealer(schemaOn(base().commit()), sealing),
                base.tree(),
                new ReadSet(isolation));
        this.undo = null;
        this.editsBefore = 0;
        this.conditions = new TransactionConditions(repository, worktree, sealing);
        this.moves = new TransactionMoves(repository, branch);
        this.summary = new EditSummary();
        this.author = options.authorOr(repository.settings().author());
        this.message = options.message();
        this.expectedChange = options.expected();
        this.guard = options.newGuard();
    }

    /**
     * Creates a part of another commit, which edits its worktree.
     *
     * @param outer the transaction of a function; null for the commit that a before hook was called for
     */
    private ConfigTransaction(
            Repository repository,
            Branch branch,
            Worktree worktree,
            @Nullable ConfigTransaction outer,
            CommitOptions options) {
        super(options.isStrict());
        this.repository = repository;
        this.branch = branch;
        this.base = outer == null ? Base.of(branch.head()) : outer.base();
        this.place = ConfigPath.ROOT;
        this.options = options;
        this.sealing = outer == null ? new Sealing(null) : outer.sealing;
        this.worktree = worktree;
        this.conditions = new TransactionConditions(repository, worktree, sealing);
        this.moves = outer == null ? new TransactionMoves(repository, branch) : outer.moves;
        this.summary = outer == null ? new EditSummary() : outer.summary;
        this.author = repository.settings().author();
        this.guard = outer == null ? null : outer.guard;
        this.editsBefore = worktree.edits();
        Runnable ofTree = worktree.savepoint();
        Runnable ofSummary = summary.savepoint();
        this.undo = () -> {
            ofTree.run();
            ofSummary.run();
        };
    }

    /** Runs edits that join the commit for which a before hook was called; either all of them do or none. */
    static <R> R inHook(
            Worktree commit,
            Repository repository,
            Branch branch,
            CommitOptions options,
            Function<ConfigTransaction, R> edits) {
        return new ConfigTransaction(repository, branch, commit, null, options).runAsPart(edits);
    }

    /** Runs the function of a nested transaction, whose edits join this one; either all of them do or none. */
    <R> R nested(CommitOptions given, Function<ConfigTransaction, R> edits) {
        return new ConfigTransaction(repository, branch, worktree, this, given).runAsPart(edits);
    }

    private <R> R runAsPart(Function<ConfigTransaction, R> edits) {
        try {
            R result = edits.apply(this);
            refuseDroppedEdits();
            base = null;
            return result;
        } finally {
            end();
        }
    }

    /** Runs the function of this transaction, for which its branch is this transaction. */
    <R extends @Nullable Object> R run(Function<ConfigTransaction, R> function) {
        isOfFunction = true;
        R result = branch.hooks().functions().<R>run(this, worktree, () -> function.apply(this));
        refuseDroppedEdits();
        return result;
    }

    private void refuseDroppedEdits() {
        if (hasDroppedEdits) {
            throw new ConfigException(
                    FaultKind.INVALID,
                    null,
                    "the function has closed its transaction, so its edits are not committed; remove the try (tx), or call cancel() if"
                            + " that is meant");
        }
    }

    /** Lets a write with other options join this transaction, or refuses it if it would lose one of them. */
    void admit(CommitOptions given) {
        repository.checks().refuseInCheck();
        String lost = given.lostIn(options);
        if (lost != null) {
            branch.hooks().functions().refuse("a write with " + lost);
        }
        if (given.isSerializable()) {
            reads().serialize();
        }
    }

    /** Refuses a step that only a transaction with its own commit can take. */
    private void refuseAsPart(String step) {
        if (undo != null) {
            branch.hooks().refuseInBeforeHook();
            branch.hooks().functions().refuse(step + " of a nested transaction");
        }
    }

    /**
     * Returns the id of this transaction. {@link ConfigRoot#landed} uses it to find out whether a commit without an
     * answer was made.
     *
     * @return the id, which is stored in the commit
     */
    public TransactionId id() {
        return worktree.id();
    }

    /**
     * Sets the message of the commit. The default names the first three edits by their paths and counts the others, as
     * in {@code update /devices/olt-01, remove /devices/olt-02}.
     *
     * @param text the message, at most 64 KiB of UTF-8
     * @return this transaction
     */
    public ConfigTransaction message(String text) {
        base();
        message = CommitInfo.checkMessage(text);
        return this;
    }

    /**
     * Sets the author of the commit. The default is the root's author.
     *
     * @param name the author, at most 1 KiB of UTF-8
     * @return this transaction
     */
    public ConfigTransaction author(String name) {
        base();
        author = CommitInfo.checkAuthor(name);
        return this;
    }

    /**
     * Lets the commit land only if it makes one certain change, as {@link CommitOptions#expect} does.
     *
     * @param change the {@link ConfigPreview#changeId} of a preview
     * @return this transaction
     * @throws RejectedChangeException if this transaction joins another commit
     */
    public ConfigTransaction expect(ChangeId change) {
        base();
        refuseAsPart("expect");
        expectedChange = Objects.requireNonNull(change, ChangeId.ABSENT);
        return this;
    }

    /**
     * Restores a node and everything below it to an earlier revision, as {@link ConfigBranch#restore} does.
     *
     * @param path the path of a node or a container
     * @param revision a branch, a tag or a commit's id, perhaps with {@code ~n}
     * @throws RevisionNotFoundException if there is no such revision
     * @throws ShiftedElementException if a position in the path may belong to another element by now
     */
    public void restore(String path, CharSequence revision) {
        restore(path, revision, true);
    }

    private void restore(String path, CharSequence revision, boolean isDeep) {
        ConfigPath at = absolute(path);
        CommitObject from = repository.find(revision);
        noteReplacement(at);
        repository.reading(from, () -> {
            UnaryOperator<Tree> whole = RestoreEdit.of(
                    repository, at, from, base().commit(), base().tree().context());
            UnaryOperator<Tree> restore = isDeep ? whole : RestoreEdit.ofOwnFields(at, whole);
            make(new EditDescription("restore", at), PartialEdit.of(visible(), at, tree -> {
                if (worktree.filter() instanceof EditSealer sealer) {
                    repository.noteSource(sealer.sealing(), from);
                    Tree before = tree.shared().hash();
                    return sealer.sealBrought(
                            before,
                            mergerFor(from)
                                    .carried(before, restore.apply(before).hash()));
                }
                return restore.apply(tree);
            }));
            return at;
        });
    }

    /**
     * Does what {@link #restore(String, CharSequence)} does, for a typed path. Without {@link NodePath#deep deep()}, it throws
     * {@link RejectedChangeException} rather than change the descendants of a node that exists in both states.
     *
     * @param node the path of the node
     * @param revision the state to restore
     */
    public void restore(NodePath<?> node, CharSequence revision) {
        restore(CheckedPath.text(this, node.segments), revision, node.segments.isDeep());
    }

    /**
     * Does what {@link #restore(String, CharSequence)} does, for a typed path.
     *
     * @param container the path of the container
     * @param revision the state to restore
     */
    public void restore(ContainerPath<?> container, CharSequence revision) {
        restore(CheckedPath.text(this, container.segments), revision);
    }

    /** See {@link Bridge#forbid}. */
    void forbid(Predicate<ConfigChange> changes) {
        conditions.forbid(changes);
    }

    /** See {@link Bridge#editEach}. */
    <T> void editEach(Collection<T> items, BiConsumer<T, ConfigTransaction> edit) {
        FieldFilter filter = items.size() < 2 ? null : worktree.filter();
        Iterable<T> all = filter == null
                ? items
                : filter.ahead(items, (rest, through) -> {
                    try (ConfigTransaction copy = new ConfigTransaction(
                                    repository,
                                    branch,
                                    new Base(base().commit(), edited()),
                                    place,
                                    CommitOptions.standard(),
                                    Isolation.MERGING,
                                    id(),
                                    sealing)
                            .forPreview()) {
                        copy.rehearsal = through;
                        copy.guard = guard;
                        rest.forEach(item -> edit.accept(item, copy));
                    }
                });
        all.forEach(item -> edit.accept(item, this));
    }

    /** See {@link Bridge#recall}. */
    Message recall(String path, FieldPath field, String revision) {
        ConfigPath at = absolute(path);
        CommitObject from = repository.find(revision);
        return repository.reading(from, () -> {
            Conversions conversions = repository.conversions();
            BlobId schema = base().commit().schema();
            conversions.checkSource(from, base().commit());
            Tree source = repository.tree(from);
            Tree then = Projection.of(
                    conversions.typed(source, from.schema(), edited().context(), schema, source), visible());
            Node stored = then.find(at);
            if (stored == null) {
                return then.read(at, 0);
            }
            ForwardConversion conversion = conversions.between(from.schema(), schema);
            UnfitValues unfit = new UnfitValues();
            Node old = conversion == null
                    ? stored
                    : conversion.ownFields(then, at, stored, effect -> {
                        if (effect instanceof ForwardConversion.Rewritten each
                                && each.value().isNear(field.toString())) {
                            unfit.accept(each);
                        }
                    });
            unfit.refuseAny(UnfitValues.OF_HISTORY);
            if (!(worktree.filter() instanceof EditSealer sealer)) {
                return old.message();
            }
            LazyPath node = LazyPath.of(then, at);
            sealer.secrets().in(node, old).forEach(sealer.sealing()::noteRecalled);
            sealer.sealing().noteOrigin(from.id());
            return old.type().parse(mergerFor(from).carried(new NodePair(node, tree().find(at), old)));
        });
    }

    private SecretMerge mergerFor(CommitObject source) {
        return repository.merger(
                base().commit().schema(), sealing.keys(), branch.head().commit(), source);
    }

    /**
     * Gives a child of a container another key, as {@link ConfigBranch#move} does. It is a conflict if others
     * meanwhile change the child or the new key, or commit a reference to the old key.
     *
     * @param path the path of the child
     * @param newPath its path with the new key
     * @throws NodeNotFoundException if there is no such child
     * @throws DuplicateKeyException if the new key exists
     * @throws InvalidPathException if the paths are not in one container with keys
     * @throws SecretException if secrets would move, and the root lacks their key
     */
    public void move(String path, String newPath) {
        ConfigPath from = absolute(path);
        ConfigPath to = absolute(newPath);
        noteReplacement(from);
        noteReplacement(to);
        make(new EditDescription("move " + from + " to", to), tree -> moves.add(tree, from, to, worktree.filter()));
        // Two removals of one node would merge, and so would two equal additions.
        worktree.required().add(edited().spelled(from));
        worktree.required().add(edited().spelled(to));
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
     * Makes the commit depend on a value that was read. If others change anything at the path or below it before this
     * transaction is committed, that is a conflict.
     *
     * @param path a node, a container or a pattern, each with everything below it
     * @return this transaction
     * @throws InvalidPathException if the path is not valid
     * @throws NodeNotFoundException if the schema does not know the path
     */
    public ConfigTransaction require(String path) {
        if (PathPattern.hasWildcard(path)) {
            reads().require(new TrackedRead.Matches(
                    examined(ConfigPath.parse(path).with(PathPattern.ANY).toString())
                            .toString()));
        } else {
            worktree.required().add(edited().spelled(absolute(path)));
        }
        return this;
    }

    /**
     * Does what {@link #require(String)} does, for a typed path.
     *
     * @param nodes a node, a container or a pattern, each with everything below it
     * @return this transaction
     */
    public ConfigTransaction require(NodePattern<?> nodes) {
        return require(CheckedPath.text(this, nodes.segments));
    }

    /**
     * Makes the commit depend on the content of a place, as {@code If-Match} does in HTTP. If the place had other
     * content when this transaction began, or others change it before the commit, that is a conflict. Changes by others
     * elsewhere are merged.
     *
     * @param path the path of a node or a container
     * @param depth the depth for which the hash was made
     * @param content the hash, from {@link #revision} or {@link ConfigSnapshot#revision(String, int)}
     * @return this transaction
     * @throws InvalidPathException if the path is not valid
     * @throws NodeNotFoundException if the schema does not know the path
     */
    public ConfigTransaction require(String path, int depth, RevisionId content) {
        ConfigPath at = edited().spelled(absolute(path));
        var wanted = new TransactionConditions.Content(at, depth, content.blob(), visible());
        if (undo == null) {
            conditions.require(wanted);
            lacksContent |= reading(() -> !wanted.isIn(base().tree()));
            return this;
        }
        // The commit that this joins knows only places that must not change from now on.
        conditions.requireNow(wanted, base().commit(), edited().hash());
        return require(path);
    }

    /**
     * Does what {@link #require(String, int, RevisionId)} does, for a typed path.
     *
     * @param node the path of the node
     * @param depth the depth for which the hash was made
     * @param content the hash
     * @return this transaction
     */
    public ConfigTransaction require(NodePath<?> node, int depth, RevisionId content) {
        return require(CheckedPath.text(this, node.segments), depth, content);
    }

    /**
     * Does what {@link #require(String, int, RevisionId)} does, for a typed path.
     *
     * @param container the path of the container
     * @param depth the depth for which the hash was made
     * @param content the hash
     * @return this transaction
     */
    public ConfigTransaction require(ContainerPath<?> container, int depth, RevisionId content) {
        return require(CheckedPath.text(this, container.segments), depth, content);
    }

    /**
     * Returns the hash of what {@link #get(String, int)} returns for a node, as it is stored; for a container, that of
     * all its children. Equal content has an equal hash, at any path.
     *
     * @param path the path of a node or a container
     * @param depth how many levels of children count, for a container below each child; 0 for own fields alone, -1 for
     *     all
     * @return the hash
     * @throws NodeNotFoundException if there is no such node
     */
    public RevisionId revision(String path, int depth) {
        ConfigPath at = absolute(path);
        noteContent(path, depth);
        return reading(() -> new RevisionId(tree().contentId(at, depth)));
    }

    /**
     * Does what {@link #revision(String, int)} does, for a typed path.
     *
     * @param node the path of the node
     * @param depth how many levels of children count; -1 for all
     * @return the hash
     */
    public RevisionId revision(NodePath<?> node, int depth) {
        return revision(CheckedPath.text(this, node.segments), depth);
    }

    /**
     * Does what {@link #revision(String, int)} does, for a typed path.
     *
     * @param container the path of the container
     * @param depth how many levels of children count; -1 for all
     * @return the hash
     */
    public RevisionId revision(ContainerPath<?> container, int depth) {
        return revision(CheckedPath.text(this, container.segments), depth);
    }

    /**
     * Returns the result that a commit would have now. Checks are called, and so are before hooks where merging gives
     * another value than they saw. Nothing is written, and the transaction goes on.
     *
     * @return the changes against the newest state of the branch, the conflicts, the violations and the change id. If
     *     a before hook of a root without checks refuses the merged value, the changes have no id
     * @throws RejectedChangeException if a check fails, or a before hook of a root with checks refuses the merged value
     */
    @Override
    public ConfigPreview preview() {
        Base began = base();
        refuseAsPart("the preview");
        repository.checkOpen();
        BranchHead head = branch.refresh();
        Tree edited = edited().hash();
        TransactionMerge.Result merged = merged(head, began, edited);
        Tree next = merged.tree().hash();
        if (merged.conflicts().isEmpty()) {
            try {
                return HookedAttempt.preview(branch, info(), head, updateTo(next), began.seenUntil(edited));
            } catch (RejectedChangeException veto) {
                if (repository.checks().holdFor(head.commit().schema())) {
                    throw veto;
                }
                // Programs without checks rely on the veto coming from the commit alone.
            }
        }
        return new ConfigPreview(repository.previewed(schemaOn(head.commit()), treeOf(head), next), merged.conflicts());
    }

    /**
     * Moves this transaction to a newer commit of its branch. Changes that others committed until then are merged with
     * its edits, as {@link #commit} does, and reads then show both. It lets a user see the conflicts of an edit and
     * decide them before the edit is committed. Before hooks see the merged values at the commit. It cannot be called
     * in a before hook.
     *
     * @param revision a commit of this branch that descends from the one that this transaction began with
     * @param decide returns which side a conflict takes: {@code OURS} is what others committed, {@code THEIRS} is the
     *     edit of this transaction
     * @return the conflicts that are left, in path order; this transaction has the values of others there
     * @throws RevisionNotFoundException if there is no such revision, or it is not between the two commits
     * @throws MergeConflictException if others changed a place that {@link #require} names, or that a serializable transaction
     *     depends on; this transaction is then as it was
     */
    public List<Conflict> rebase(CharSequence revision, Function<Conflict, MergeChoice> decide) {
        Base began = base();
        refuseAsPart("the rebase");
        branch.hooks().refuseInBeforeHook();
        repository.checkOpen();
        CommitObject commit = repository.find(revision);
        if (!repository.commits().descendsFrom(commit, began.commit())
                || !repository.commits().descendsFrom(branch.refresh().commit(), commit)) {
            throw new RevisionNotFoundException(revision + " is not a commit of branch '" + branch.name()
                    + "' after the one that this transaction began with");
        }
        Tree edited = edited().hash();
        TransactionMerge merge = merge(branch.head(), began, edited);
        Tree next = repository.ancestor(commit, branch.head().tree());
        TransactionMerge.Result merged = repository.reading(began.commit(), () -> merge.rebased(commit, next, decide));
        worktree.rebase(merged.tree());
        base = new Base(commit, next, merged.tree(), began.seenUntil(edited));
        return merged.conflicts();
    }

    /**
     * Commits the edits and ends the transaction, also if the commit fails. It cannot be called in a before hook, which
     * refuses it and leaves the transaction open.
     *
     * @return the new commit, or the head if nothing changes
     * @throws MergeConflictException if others changed the same place differently, a place that {@link #require}
     *     names, or one that a serializable transaction depends on
     * @throws RuleViolationException if checks report violations
     * @throws UnexpectedChangeException if another change was {@link #expect expected}
     * @throws ContentionException if other writers won every attempt; nothing was committed
     * @throws UnknownCommitException if the store gave no answer; the commit may have been made
     * @throws PrunedRevisionException if the state that the transaction began with was pruned and collected meanwhile,
     *     and is needed for the merge; nothing was committed
     */
    public Commit commit() {
        return submit().commit();
    }

    /**
     * Commits the edits and ends the transaction as {@link #commit} does.
     *
     * @return the effect on the branch
     */
    @Override
    public CommitOutcome submit() {
        Base began = base();
        branch.hooks().refuseInBeforeHook();
        repository.checks().refuseInCheck();
        if (!equals(branch.hooks().functions().transaction())) {
            branch.hooks().functions().refuse("the commit of another transaction");
        }
        if (forPreview) {
            throw new IllegalStateException("these edits run for a preview, and cannot commit; leave that to submit()");
        }
        Tree edited = edited();
        end();
        repository.checkOpen();
        // A few edits are sealed later, on the head that they are committed to: if it has moved, sealing them here is
        // wasted.
        boolean isQuick = edited.isLight() && branch.hooks().isIdle();
        Tree made = isQuick ? edited : edited.hash();
        CommitAttempt attempt = new CommitAttempt() {
            // The conflict after which the edits have run again. Their first run must then not land, since the caller
            // saw a later one.
            private @Nullable MergeConflictException repeatedFor;

            @Override
            public BranchUpdate onto(BranchHead head) {
                MergeConflictException conflict = repeatedFor;
                if (conflict == null) {
                    TransactionMerge.Result merged = merged(head, began, made);
                    if (merged.conflicts().isEmpty()) {
                        return updateTo(merged.tree());
                    }
                    conflict = new MergeConflictException(merged.conflicts(), merged.isOutdated());
                }
                if (!isQuick || repetition == null) {
                    throw conflict;
                }
                repeatedFor = conflict;
                Tree repeated = repetition.apply(head);
                if (repeated == null) {
                    throw conflict;
                }
                return new BranchUpdate.Change(repeated);
            }

            @Override
            public CommitObject madeOn() {
                return began.commit();
            }
        };
        Draft landed;
        try {
            landed = HookedAttempt.commit(branch, info(), attempt, () -> began.seenUntil(made.hash()));
        } catch (ContentionException | MergeConflictException e) {
            loss = e;
            throw e;
        }
        outcome = landed.outcome()
                .withReceipt(new ConfigDiff.Sides(
                        landed.base().tree(),
                        landed.base().commit().schema(),
                        landed.next().tree(),
                        landed.next().commit().schema()));
        if (upgrade != null) {
            upgrade.landed(outcome);
        }
        return outcome;
    }

    /** See {@link Bridge#beginUpgrade}. No edit may come before it. */
    ConfigTransaction upgrading(TreeSchema newer, Runnable landed) {
        Base began = base();
        upgrade = new CarriedUpgrade(repository, branch, began.commit(), newer, landed);
        base = new Base(began.commit(), upgrade.typed(began.tree()));
        worktree.rebase(base.tree());
        return this;
    }

    private BlobId schemaOn(CommitObject parent) {
        return upgrade == null ? parent.schema() : upgrade.schema();
    }

    private Tree treeOf(BranchHead head) {
        return upgrade == null ? head.tree() : upgrade.treeOf(head);
    }

    private BranchUpdate updateTo(Tree next) {
        return upgrade == null ? new BranchUpdate.Change(next) : upgrade.with(next);
    }

    private CommitInfo info() {
        return new CommitInfo(
                worktree.id(),
                author,
                CommitInfo.noted(
                        options.leniency().noteIn(message == null ? summary.message() : message),
                        guard == null ? "" : guard.note()),
                expectedChange,
                options.leniency(),
                sealing,
                options.deadline(),
                guard,
                options.previewed());
    }

    /** Makes this a transaction that cannot be committed. */
    ConfigTransaction forPreview() {
        forPreview = true;
        return this;
    }

    /** Returns edits as a function whose result is its transaction. */
    static Function<ConfigTransaction, ConfigTransaction> returningItself(Consumer<ConfigTransaction> edits) {
        return transaction -> {
            edits.accept(transaction);
            return transaction;
        };
    }

    /**
     * Lets a few edits run again within the commit, on a head that they conflict with. That head may be the draft of
     * another thread, so concurrent edits of one value share a write instead of losing to each other.
     *
     * @param edits the edits that this transaction has made
     */
    void repeatOnConflict(Consumer<ConfigTransaction> edits) {
        repetition = head -> {
            try (ConfigTransaction again = new ConfigTransaction(
                            repository, branch, Base.of(head), place, options, reads().isolation(), id(), sealing)
                    .forPreview()) {
                boolean isInTime =
                        branch.limited(repository.settings().hookTimeout(), () -> again.run(returningItself(edits)));
                return isInTime && !again.lacksContent && again.info().equals(info()) ? again.edited() : null;
            } catch (RuntimeException e) {
                return null; // the head may never land, so only a try on a head in the store can refuse the edits
            }
        };
    }

    /** Returns the effect of this transaction, which has ended. A cancelled one leaves the known head as it is. */
    CommitOutcome outcome() {
        if (outcome != null) {
            return outcome;
        }
        Commit head = branch.head().commit().commit();
        return new CommitOutcome(CommitOutcome.Kind.UNCHANGED, head, head.id());
    }

    /** Refuses a head whose values a migration has converted since the transaction began. Its edits have the older types. */
    private void checkSameEra(Base began, BranchHead head) {
        if (repository
                .conversions()
                .rewrites(began.commit().schema(), head.commit().schema())) {
            throw new SchemaMismatchException("a migration has converted the values of branch '" + branch.name()
                    + "' since this transaction began, and nothing was committed; repeat it with the new schema");
        }
    }

    private SecretMerge merger(BranchHead head) {
        return repository.merger(
                schemaOn(head.commit()), sealing.keys(), branch.head().commit());
    }

    private TransactionMerge merge(BranchHead head, Base began, Tree made) {
        checkSameEra(began, head);
        boolean refusesEqualChanges = isOfFunction || reads().isolation() == Isolation.SERIALIZABLE;
        return new TransactionMerge(
                began.commit(), began.tree(), made, visible(), merger(head), conditions, moves, refusesEqualChanges);
    }

    private TransactionMerge.Result merged(BranchHead head, Base began, Tree made) {
        return repository.reading(
                began.commit(), () -> merge(head, began, made).into(head.commit(), head.tree(), treeOf(head)));
    }

    /** Returns whether the commit of this transaction has failed with an exception that a try on a newer state may avoid. */
    @SuppressWarnings("ReferenceEquality") // only the exception that this commit threw counts
    boolean hasLost(ConfigException fault) {
        return fault == loss && !lacksContent;
    }

    /**
     * Ends the transaction and discards its edits.
     *
     * @throws ConfigException if it has ended already
     */
    public void cancel() {
        base();
        end();
    }

    /** Cancels the transaction if it has not ended. */
    @Override
    public void close() {
        hasDroppedEdits |= !ended() && worktree.edits() > editsBefore;
        end();
    }

    boolean ended() {
        return base == null;
    }

    private void end() {
        if (undo == null) {
            worktree.end();
        } else if (base != null) {
            undo.run();
        }
        base = null;
    }

    Base base() {
        Base began = base;
        if (began == null) {
            throw new ConfigException(FaultKind.INVALID, null, "transaction " + id() + " has ended; begin a new one");
        }
        if (undo != null) {
            Worktree _ = branch.hooks().currentWorktree(); // throws if the hook has used up its time
        }
        return began;
    }

    @Override
    ConfigPath place() {
        return place;
    }

    @Override
    <R extends @Nullable Object> R reading(Supplier<R> reading) {
        return repository.reading(base().commit(), reading);
    }

    @Override
    Function<CorruptObjectException, RuntimeException> explaining() {
        CommitObject began = base().commit();
        return damage -> repository.explained(began, damage);
    }

    @Override
    @Nullable
    ReadHooks readHooks() {
        return rehearsal != null ? null : branch.hooks().readHooks();
    }

    @Override
    Tree tree() {
        return Projection.of(edited(), visible());
    }

    /** Returns the whole tree with the edits so far. */
    private Tree edited() {
        base();
        return worktree.tree();
    }

    @Override
    NodeSet visible() {
        return guard == null || branch.hooks().currentWorktree() == worktree ? NodeSet.ALL : guard.visible();
    }

    @Override
    ReadSet reads() {
        return worktree.reads();
    }

    Worktree worktree() {
        return worktree;
    }

    @Override
    Message revealed(String path, int depth) {
        return revealed(worktree, repository, path, depth);
    }

    @Override
    @Nullable
    ConfigPath lookUp(Tree tree, UniqueValue wanted) {
        return branch.lookUp(wanted, tree);
    }

    /** Makes a concurrent change of the fields that the function has read a conflict. */
    @Override
    Message compute(ConfigPath path, @Nullable String field, UnaryOperator<Message> change, boolean strict) {
        Message changed = super.compute(path, field, change, strict);
        if (field == null) {
            worktree.decided().add(edited().spelled(path));
        } else {
            reads().claim(new TrackedRead.Field(path.toString(), field));
        }
        return changed;
    }

    @Override
    void make(EditDescription description, UnaryOperator<Tree> edit) {
        Base began = base();
        repository.reading(began.commit(), () -> {
            if (rehearsal != null) {
                worktree.editInPlace(edit);
            } else if (branch.hooks().currentWorktree() == worktree) {
                worktree.editByHook(edit);
            } else {
                worktree.edit(edit, guard);
                summary.add(description);
            }
            return began;
        });
    }
}
