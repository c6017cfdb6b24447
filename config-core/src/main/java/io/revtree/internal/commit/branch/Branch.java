package io.revtree.internal.commit.branch;

import io.revtree.ChangeId;
import io.revtree.CommitWithdrawnException;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.ConfigPreview;
import io.revtree.Registration;
import io.revtree.RevisionNotFoundException;
import io.revtree.TransactionId;
import io.revtree.internal.check.gate.Checks;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.check.hooks.Guard;
import io.revtree.internal.check.hooks.Hooks;
import io.revtree.internal.check.rules.UniqueValue;
import io.revtree.internal.check.secrets.EditSealer;
import io.revtree.internal.check.secrets.Sealing;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.repository.BoundedCalls;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.StoreUnavailableException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One branch as this process sees it: the newest known head, and the only way to commit to the branch. The head is
 * never older than the commits that this process made. Thread-safe.
 *
 * <p>A commit takes three steps:
 *
 * <ol>
 *   <li><b>Draft</b> ({@link Drafter}). The committing thread builds the new tree and commit on the newest known head, or on the drafts
 *       of the threads before it; {@link GroupCommit} schedules them. Every draft passes the gate here. If the content is that of the head, or the
 *       attempt or the gate refuses it, the draft does not move the branch. That outcome is final once the draft's base is
 *       confirmed as the head in the store.
 *   <li><b>Publish</b> ({@link Publisher}). One of the threads, the leader, publishes the waiting drafts as one batch. The publish writes
 *       every object that is not found at the same place in the base, even if an earlier request wrote it already, and
 *       moves the head by compare-and-set from the value that was read to that of the highest draft.
 *   <li><b>Resolve</b> (also {@link Publisher}). If the store does not confirm the publish, the head is read again. While it has not moved, the
 *       same batch is sent again: should the first request land after all, the second one finds its own commit as the
 *       head. If the head has moved and an answer was lost, the new commits are searched for the transaction's id. If the
 *       id is there, the batch has landed. Otherwise the batch never will, because the value that it expected is gone, and
 *       every draft is built again on the new head. Processes that keep meeting take turns: see {@link FairScheduler}.
 * </ol>
 *
 * Retries are bounded. When they run out, a commit throws ContentionException or StoreUnavailableException if nothing
 * landed, and UnknownCommitException, with the transaction's id, if that cannot be known. A batch that fails for
 * another reason is split, so that a commit that cannot be stored fails alone.
 */
public final class Branch {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.ConfigTransaction");

    private final Repository repository;
    private final KvStore store;
    private final String name;
    private final String ref;
    private final HeadReader headReader;
    private final SharedRead sharedRead = new SharedRead(this::readHead, SharedRead.PATIENCE_NANOS);
    private final Drafter drafter;
    private final GroupCommit groupCommit;
    private final FairScheduler scheduler;
    private final Publisher publisher;
    private final CommitReports reports;
    private final CommitFollower follower;
    private final Supplier<DeadlineGuard> deadlines;
    private final List<WorkflowGuard> guards;
    private final Hooks hooks;
    private final Checks checks;

    private final List<BranchListener> listeners = new CopyOnWriteArrayList<>();

    /**
     * Opens a branch at its head in the store.
     *
     * @param value the value of its ref, which was just read
     * @throws RevisionNotFoundException if the branch does not exist any more
     */
    Branch(
            Repository repository,
            String name,
            byte[] value,
            CommitFollower follower,
            Supplier<DeadlineGuard> deadlines,
            List<WorkflowGuard> guards) {
        this.guards = guards;
        this.deadlines = deadlines;
        this.follower = follower;
        this.repository = repository;
        this.store = repository.store();
        this.name = name;
        this.ref = HeadRef.PREFIX + name;
        this.headReader = new HeadReader(repository, name);
        this.drafter = new Drafter(
                repository,
                name,
                this::head,
                this::limited,
                (head, tree, schema) -> guards.forEach(guard -> guard.admitMigration(this, head, tree, schema)),
                (head, update, sealing, tree, schema) ->
                        deadlines().admitResealing(this, head, update, sealing, tree, schema));
        this.groupCommit = new GroupCommit(
                name, store.limits(), repository.settings().commitTimeout().toNanos(), headReader.read(value, null));
        this.scheduler = new FairScheduler(repository, name, groupCommit, headReader, this::refresh);
        this.publisher = new Publisher(repository, name, headReader, groupCommit, scheduler, listeners, follower);
        this.reports = new CommitReports(name, repository.settings().observer());
        this.checks = repository.checks();
        this.hooks = new Hooks(
                repository.settings().hookTimeout(), repository.settings().observer(), this::limited);
        listeners.add(new LostCommitCheck(name, groupCommit::head, repository::wentBack));
        listeners.add(headReader);
    }

    /** Returns the name of the branch. */
    public String name() {
        return name;
    }

    /** Returns the hooks that this process registered on the branch. */
    public Hooks hooks() {
        return hooks;
    }

    /** Returns whether commits have checks to pass. */
    boolean hasChecks() {
        return !checks.isEmpty();
    }

    /** Returns the newest head that this process knows, without asking the store. */
    public BranchHead head() {
        return groupCommit.head();
    }

    /**
     * Returns the {@link #head} for a read.
     *
     * @throws io.revtree.SchemaMismatchException if the branch has moved on to a schema that the program cannot read, so that the known
     *     head is outdated for good
     */
    public BranchHead headToRead() {
        headReader.checkFits();
        return head();
    }

    /** Returns the time since the store last showed the known head. */
    public Duration headAge() {
        return headReader.age();
    }

    /** Returns whether a value that the branch's ref has in the store is that of the known head, which then counts as confirmed. */
    public boolean confirm(byte @Nullable [] value) {
        boolean isKnown = head().hasValue(value);
        if (isKnown) {
            headReader.confirmed();
        }
        return isKnown;
    }

    /** Returns the tree of a head, which may be that of a draft, with the types of a context. */
    public Tree treeOf(BranchHead head, TreeContext context) {
        return head.tree().in(context, head().tree());
    }

    /** Returns the node that has a unique value in a tree near the head; null if none has. */
    public @Nullable ConfigPath lookUp(UniqueValue wanted, Tree tree) {
        BranchHead head = head();
        return checks.rules()
                .lookUp(wanted, repository.programSchema().next(head.commit().schema()), tree, head.tree());
    }

    /** Returns the tree of a head with the types of an update, as hooks compare the two. They do not see the changes of a rewrite. */
    Tree startOf(BranchHead head, BranchUpdate update) {
        return drafter.start(
                head, update, update.tree(), update.schemaOr(head.commit().schema()));
    }

    /** Returns the tree of a head as the migrations that a hashed update brings leave it. */
    public Tree converted(BranchHead head, BranchUpdate update) {
        return drafter.converted(
                head, update, update.tree(), update.schemaOr(head.commit().schema()));
    }

    /** Returns the commits that drafts may be based on and that are not in the store yet. */
    public Map<BlobId, CommitObject> unpublished() {
        Map<BlobId, CommitObject> commits = new HashMap<>();
        unpublishedHeads().forEach((id, head) -> commits.put(id, head.commit()));
        return commits;
    }

    /** Returns the same commits with their trees. */
    public Map<BlobId, BranchHead> unpublishedHeads() {
        return groupCommit.unpublished();
    }

    /**
     * Reads the head from the store. Concurrent callers share a read, but never one that began before their call.
     *
     * @return the newest known head, which may be newer than the one that was read
     * @throws RevisionNotFoundException if the branch was deleted
     */
    public BranchHead refresh() {
        sharedRead.run(BoundedCalls.nanosLeft());
        return head();
    }

    /**
     * Reads the head on which a write begins that is not made anew on each head, such as a transaction. On an outdated head, an edit that
     * repeats the known value would look like no change, and be lost in the merge. Like a commit, this read is tried several times.
     *
     * @throws CommitWithdrawnException if a try fails after an interrupt
     */
    public BranchHead refreshForWrite() {
        long deadline = repository.commitDeadline();
        boolean interrupted = false;
        try {
            for (int tries = 1; ; tries++) {
                interrupted |= Thread.interrupted();
                try {
                    return repository.until(deadline, this::refresh);
                } catch (StoreUnavailableException e) {
                    interrupted |= Thread.interrupted();
                    if (interrupted) {
                        throw new CommitWithdrawnException("a transaction on branch '" + name
                                + "' was withdrawn because its thread was interrupted; nothing was committed");
                    }
                    if (tries == Drafter.UNAVAILABLE_MAX || SystemCalls.nanoTime() - deadline >= 0) {
                        throw e;
                    }
                    Retries.pause(tries);
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void readHead() {
        long version = groupCommit.headVersion();
        BranchHead known = head(); // still the answer of the store if a publish overtakes the read
        if (groupCommit.adopt(
                        headReader.readKnowing(value -> known.hasValue(value) ? known : groupCommit.headWith(value)),
                        version)
                != known) {
            notifyMoved();
        }
    }

    /**
     * Reads the head from the store as {@link #refresh} does, unless this process is publishing a commit: that will
     * show the newest head anyway.
     *
     * @return whether the store was asked
     */
    public boolean follow() {
        if (groupCommit.isPublishing()) {
            return false;
        }
        refresh();
        return true;
    }

    /** Returns whether commits of this process are under way, or the store has shown the head within a time. */
    public boolean isBusy(long nanos) {
        return !groupCommit.isIdle() || headAge().toNanos() < nanos;
    }

    /** Registers a listener, which is called in the thread that sees the branch move. */
    public Registration onMoved(BranchListener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /**
     * Registers a callback for the store's hints that the branch may have moved. It runs in a thread of the store. A
     * store may never send a hint.
     */
    public Registration onHinted(Runnable callback) {
        return store.watchRefs(ref, hint -> {
            if (hint.equals(ref)) {
                callback.run();
            }
        })::close;
    }

    private void notifyMoved() {
        listeners.forEach(BranchListener::moved);
    }

    /**
     * Runs user code in this thread. If that happens within {@link CommitAttempt#onto} and exceeds the limit, other
     * commits may go ahead, and this one cannot land any more.
     *
     * @return whether the code finished within the limit; if not, the attempt must refuse the head
     */
    public boolean limited(Duration limit, Runnable code) {
        return groupCommit.limited(limit.toNanos(), code);
    }

    /**
     * Commits to the branch. The steps are those in the class comment.
     *
     * @param info the author, the message and the transaction of the commit
     * @param attempt makes the change; it runs again on each newer head
     * @return the draft that landed, which does not move the branch when nothing changes
     */
    public Draft commit(CommitInfo info, CommitAttempt attempt) {
        checks.refuseInCheck();
        hooks.functions().refuse("a separate commit");
        return info.deadline() == null
                ? run(info, attempt)
                : deadlines.get().commit(this, info, attempt, recorded -> run(info, recorded));
    }

    private Draft run(CommitInfo info, CommitAttempt attempt) {
        PendingCommit pending = groupCommit.enter(info, attempt);
        return repository.until(pending.deadlineNanos, () -> run(pending));
    }

    private Draft run(PendingCommit pending) {
        try {
            while (true) {
                // Wait until there is something for this thread to do. A commit that loses the head to another writer
                // is drafted and published again.
                switch (groupCommit.next(pending)) {
                    // Step 1: build the draft on the newest head.
                    case DRAFT -> draft(pending);
                    // Steps 2 and 3: as the leader, publish the waiting drafts of all threads.
                    case PUBLISH -> {
                        publisher.publish(pending, groupCommit.batch());
                        notifyMoved();
                    }
                    // This commit has landed, was refused, or has failed.
                    case RETURN -> {
                        reports.ended(pending);
                        Draft landed = pending.outcome();
                        follower.returning(landed, scheduler.isQueued());
                        return landed;
                    }
                }
            }
        } finally {
            // The interrupt was held back, so that it could not disturb a publish for other threads.
            if (pending.interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Waits until other writers wait for this thread. {@link #head} is then the head on which its next commit lands, if that comes in time.
     *
     * @param lost the last try of the transaction, which a withdrawal names
     * @param functionNanos how long the thread expects to take until that commit
     * @return null if no turn is that long
     * @throws io.revtree.CommitWithdrawnException after an interrupt, or after the time limit of a commit
     */
    public @Nullable TransactionTurn awaitTurn(TransactionId lost, long functionNanos) {
        TreeSettings settings = repository.settings();
        // The commits that wait must not reach their own time limit.
        long limitNanos = Math.min(
                WriterQueue.limitFor(functionNanos, 0), settings.commitTimeout().toNanos() / 2);
        if (functionNanos >= limitNanos) {
            LOG.warn(
                    "the function of a transaction on branch '{}' keeps losing to other writers. It takes {} ms, and they wait for at most {} ms;"
                            + " do the slow work before the transaction",
                    name,
                    TimeUnit.NANOSECONDS.toMillis(functionNanos),
                    TimeUnit.NANOSECONDS.toMillis(limitNanos));
            return null;
        }
        PendingCommit place = groupCommit.enterTurn(new CommitInfo(lost, settings.author(), ""));
        return TransactionTurn.await(groupCommit, scheduler, place, functionNanos, limitNanos);
    }

    /** Returns the result that an update of a head would have at the gate. Nothing is written. */
    ConfigPreview preview(BranchHead head, CommitInfo info, BranchUpdate update) {
        return drafter.preview(
                head, info, info.deadline() == null ? update : deadlines.get().admit(this, info, head, update));
    }

    /** Throws if a workflow does not let a node get another key now. */
    public void admitMove(ConfigPath from, List<ConfigPath> vacated) {
        guards.forEach(guard -> guard.admitMove(this, from, vacated));
    }

    /** Returns the deadlines of the tree's commits. */
    public DeadlineGuard deadlines() {
        return deadlines.get();
    }

    /** Returns an update after the guard of its commit has let it pass, if there is one. */
    BranchUpdate judged(BranchHead head, CommitInfo info, BranchUpdate update) {
        Guard guard = info.guard();
        if (guard == null) {
            return update;
        }
        CommitObject merged = update.secondParent();
        if (merged != null && info.deadline() == null) {
            // A merge that confirms a waiting one changes nothing itself, but makes that one's change last.
            for (CommitObject waiting : deadlines.get().waitingMerges(this, head, merged)) {
                Tree after = repository.tree(waiting);
                drafter.judge(
                        guard,
                        repository.schemas().pair(waiting.schema(), waiting.schema()),
                        repository.ancestor(
                                Objects.requireNonNull(repository.commits().parent(waiting)), after),
                        after,
                        false,
                        Guard.Rollbacks.NONE);
            }
        }
        return drafter.judged(head, guard, update, schema -> deadlines.get().possibleRollbacks(this, head, schema));
    }

    /** Returns the id of the change that a draft makes, for its announcer. */
    public ChangeId changeId(Draft draft, CommitInfo info) {
        return drafter.changeId(draft, info);
    }

    /**
     * Encrypts the secrets of an edit while no other commit has to wait, and no time limit runs. The commit with the same
     * info then finds their texts made.
     */
    public void sealAhead(CommitInfo info, CommitAttempt edit) {
        ahead(head -> sealer(head.commit().schema(), info.sealing()) == null ? null : edit.onto(head));
    }

    /** Encrypts as {@link #sealAhead} does, for an upgrade of the schema that marks fields or changes the key. */
    public void sealUpgradeAhead(CommitInfo info, CommitAttempt upgrade) {
        ahead(head -> drafter.nextTree(head, info, upgrade.onto(head)));
    }

    private void ahead(Function<BranchHead, @Nullable Object> work) {
        try {
            Object _ = work.apply(head());
        } catch (ConfigException | StoreUnavailableException e) {
            // the commit tries again: it may have a newer head, and the store may answer
        }
    }

    /** Builds the draft of a commit and passes it to the queue. */
    private void draft(PendingCommit pending) {
        long began = SystemCalls.nanoTime();
        Draft draft;
        try {
            draft = drafter.draft(Objects.requireNonNull(pending.base), pending);
        } catch (Throwable e) { // also a checked exception, which code in other languages may throw
            groupCommit.draftFailed(pending, e);
            return;
        }
        scheduler.drafted(SystemCalls.nanoTime() - began);
        if (pending.isOvertaken) { // it has lost without a publish, and would do so for ever beside a quicker process
            boolean _ = scheduler.lost(++pending.overtakings, head(), 0);
        }
        groupCommit.drafted(pending, draft);
    }

    /** Returns the filter that seals the edits of a commit, given the schema of its parent; null if there are no secrets. */
    @Nullable
    EditSealer sealer(BlobId schema, Sealing sealing) {
        return repository.sealer(schema, sealing);
    }
}
