package io.revtree.internal.commit.branch;

import io.revtree.ContentionException;
import io.revtree.UnknownCommitException;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.BlobId;
import io.revtree.store.StoreLimits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Group commit: schedules the threads that commit to one branch, so that their commits share one write to the store.
 * Thread-safe.
 *
 * <p>Each committing thread builds its own draft, one thread at a time, roughly in the order of arrival, and each draft
 * is based on the one before it. So drafts stack up. Whenever no batch is being published, a thread whose draft is
 * ready becomes the leader: it takes the stacked drafts, as many as one publish carries, and publishes them for all
 * their threads. A commit is thus in the next publish after its draft was built or, if that one is full, in one soon
 * after. If a batch does not land as it is, every draft that is based on its head is built again, in the order of
 * arrival.
 *
 * <p>{@link DraftQueue} decides which thread builds the next draft, {@link DraftStack} holds the drafts, and
 * {@link PublishPacing} decides whether a leader waits for more of them. {@link FairScheduler} pauses all of this while
 * another process has the turn.
 */
final class GroupCommit {

    /** The next task of a committing thread. */
    enum Step {
        /** Build the draft and pass it to {@link #drafted}, or the exception to {@link #draftFailed}. */
        DRAFT,
        /** Publish {@link #batch} as its leader, and report the outcome. */
        PUBLISH,
        /** Return the outcome of the commit to the caller. */
        RETURN
    }

    private static final int LOSSES_MAX = 40;

    private final String branch;
    private final long timeoutNanos;

    /**
     * A monitor, because the JVM lets a thread that waits for one spin first. It is held for less time than falling
     * asleep takes.
     */
    private final Object lock = new Object();

    private final DraftQueue queue = new DraftQueue();
    private final PublishPacing pacing = new PublishPacing();
    private final DraftStack drafts;

    /** True while no draft and no batch may begin, because another process has the turn. */
    private boolean paused;

    GroupCommit(String branch, StoreLimits limits, long timeoutNanos, BranchHead head) {
        this.branch = branch;
        this.timeoutNanos = timeoutNanos;
        this.drafts = new DraftStack(limits, head);
    }

    /** Returns the newest head that is known to be in the store. */
    BranchHead head() {
        return drafts.head();
    }

    /**
     * Returns the head that the batch being published leads to, if it has this value of the ref; otherwise the newest known
     * head. A read can see a batch before its leader does, and need not load from the store what is in memory.
     */
    BranchHead headWith(byte[] value) {
        synchronized (lock) {
            return drafts.headWith(value);
        }
    }

    /** Returns how many times the head was set. Ask before reading a head for {@link #adopt}. */
    long headVersion() {
        synchronized (lock) {
            return drafts.headVersion();
        }
    }

    /** Returns the commits that were drafted here and have not landed yet. Drafts are based on them. */
    Map<BlobId, BranchHead> unpublished() {
        synchronized (lock) {
            return drafts.unpublished();
        }
    }

    /** Returns whether a batch is being published. */
    boolean isPublishing() {
        return drafts.isPublishing();
    }

    /**
     * Takes over a head that was read from the store, unless a newer one is known by now.
     *
     * @param version {@link #headVersion} before the head was read
     * @return the newest known head
     */
    BranchHead adopt(BranchHead read, long version) {
        synchronized (lock) {
            BranchHead head = drafts.adopt(read, version);
            PendingCommit drafting = queue.drafting();
            if (drafting != null && drafts.isEmpty() && drafting.base != head) {
                drafting.isOvertaken = true;
            }
            return head;
        }
    }

    // Scheduling

    /** Lets no draft and no batch begin until {@link #resume}. Commits wait where they can be withdrawn. */
    void pause() {
        synchronized (lock) {
            paused = true;
        }
    }

    /** Lets commits go on, on the newest known head. */
    void resume() {
        synchronized (lock) {
            paused = false;
            PendingCommit lowest = drafts.lowest();
            if (lowest != null && !drafts.isPublishing() && lowest.draft().base() != drafts.head()) {
                redraftReady();
            }
            pacing.expect(waitingCount());
            wakeLowest();
            queue.wakeFirst();
        }
    }

    /** Returns the number of commits that wait for their draft or for a batch. */
    int waitingCount() {
        synchronized (lock) {
            return queue.size() + drafts.readyCount();
        }
    }

    /** Returns whether no commit is under way. */
    boolean isIdle() {
        synchronized (lock) {
            return queue.isEmpty() && drafts.isEmpty();
        }
    }

    /** Registers a commit of the calling thread. If the thread has a turn, the commit takes its place. */
    PendingCommit enter(CommitInfo info, CommitAttempt attempt) {
        PendingCommit turn = queue.draftingInThisThread();
        if (turn != null && !turn.isTurn) {
            throw new IllegalStateException("this thread is already building a commit on branch '" + branch
                    + "'; make this change part of that commit");
        }
        long now = SystemCalls.nanoTime();
        if (turn == null) {
            return new PendingCommit(info, attempt, queue.nextTicket(), now, now + timeoutNanos);
        }
        synchronized (lock) {
            PendingCommit pending = new PendingCommit(info, attempt, turn.ticket, now, now + timeoutNanos);
            queue.add(pending);
            queue.endTurn(turn);
            return pending;
        }
    }

    /** Registers the place of a {@link TransactionTurn}. The turn has come when {@link #next} returns {@link Step#DRAFT}. */
    PendingCommit enterTurn(CommitInfo info) {
        PendingCommit place = enter(info, head -> new BranchUpdate.Change(head.tree()));
        place.isTurn = true;
        return place;
    }

    /** Lets a turn that has come wait again, in its old place. */
    void requeueTurn(PendingCommit place) {
        synchronized (lock) {
            queue.endDraft(place);
            place.state = PendingCommit.State.WAITING;
            queue.add(place);
            queue.wakeFirst();
        }
    }

    /** Ends a turn, unless it has ended before. */
    void endTurn(PendingCommit place) {
        synchronized (lock) {
            queue.endTurn(place);
        }
    }

    /**
     * Waits until the thread of this commit has something to do. An interrupt withdraws the commit unless it is being
     * published.
     */
    Step next(PendingCommit pending) {
        while (true) {
            long waitNanos;
            synchronized (lock) {
                queue.awoke(pending);
                Step step = step(pending);
                if (step != null) {
                    return step;
                }
                queue.fallsAsleep(pending);
                waitNanos = waitNanos(pending);
            }
            SystemCalls.parkNanos(this, waitNanos);
        }
    }

    /** Returns what the thread of this commit has to do now; null if it has to wait. */
    private @Nullable Step step(PendingCommit pending) {
        // Check the deadline here, or a commit that keeps losing the head would retry forever.
        if (pending.redraft && pending.state == PendingCommit.State.WAITING) {
            pending.interrupted |= Thread.interrupted();
            endIfOverdue(pending);
        }
        // Build the draft, if no other thread is building one.
        if (pending.state == PendingCommit.State.WAITING && !paused && startDraft(pending)) {
            pending.state = PendingCommit.State.DRAFTING;
            pending.base = drafts.top();
            pending.isOvertaken = false;
            return Step.DRAFT;
        }
        // Lead the next batch, if none is being published.
        if (pending.state == PendingCommit.State.READY && mayLead()) {
            drafts.startBatch();
            pacing.publishStarted();
            return Step.PUBLISH;
        }
        // There is nothing to do, so end a commit that is interrupted or has waited for too long.
        pending.interrupted |= Thread.interrupted();
        if (pending.state != PendingCommit.State.DONE) {
            endIfOverdue(pending);
        }
        if (pending.state == PendingCommit.State.DONE) {
            return Step.RETURN;
        }
        if (pending.state == PendingCommit.State.WAITING) {
            queue.add(pending);
        }
        return null;
    }

    /** Takes the right to build a draft, if it is free. A turn also waits until all drafts have landed. */
    private boolean startDraft(PendingCommit pending) {
        queue.failOverdue(branch);
        return (!pending.isTurn || drafts.isEmpty()) && queue.startDraft(pending);
    }

    /**
     * Returns whether a thread whose draft is ready may lead. It need not have the lowest draft: that thread may sleep.
     */
    private boolean mayLead() {
        return !paused && !drafts.isPublishing() && pacing.lingerNanos(drafts.readyCount()) <= 0;
    }

    /** Returns the commits that the leader publishes, lowest draft first. */
    List<PendingCommit> batch() {
        return drafts.batch();
    }

    /**
     * Ends a commit whose thread was interrupted or has waited for too long. A commit that is being published cannot be
     * withdrawn: it ignores interrupts, and a timeout leaves its outcome unknown.
     */
    private void endIfOverdue(PendingCommit pending) {
        boolean late = SystemCalls.nanoTime() - pending.deadlineNanos >= 0;
        if (pending.state == PendingCommit.State.PUBLISHING) {
            if (late) {
                pending.fail(new UnknownCommitException(
                        pending.info.transaction(),
                        "no reply within " + TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + " ms for transaction "
                                + pending.info.transaction() + " on branch '" + branch
                                + "'; look for it in the log later to see whether it was committed",
                        null));
            }
            return;
        }
        if (late || pending.interrupted) {
            withdraw(pending);
            pending.fail(pending.withdrawn(
                    branch,
                    pending.interrupted
                            ? "was interrupted"
                            : "had waited for " + TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + " ms"));
        }
    }

    private void withdraw(PendingCommit pending) {
        if (!queue.remove(pending)) {
            drafts.remove(pending).forEach(this::redraft);
        }
        wakeLowest(); // the withdrawn commit may have been the one to lead
        queue.wakeFirst();
    }

    /** Returns how long the thread of this commit may sleep before it has to check again. */
    private long waitNanos(PendingCommit pending) {
        long now = SystemCalls.nanoTime();
        long nanos = pending.deadlineNanos - now;
        if (!paused && queue.isNextAfterUserCode(pending)) {
            nanos = Math.min(nanos, queue.userCodeDeadlineNanos() - now);
        }
        if (!paused && drafts.lowest() == pending && !drafts.isPublishing() && pacing.isLingering()) {
            nanos = Math.min(nanos, pacing.lingerNanos(drafts.readyCount()));
        }
        return Math.max(nanos, 1);
    }

    /** Wakes the threads that can return. Call it without the lock, which each of them takes first. */
    private static void wakeDone(List<PendingCommit> batch) {
        for (PendingCommit pending : batch) {
            if (pending.state == PendingCommit.State.DONE) {
                pending.wake();
            }
        }
    }

    private void wakeLowest() {
        PendingCommit lowest = drafts.lowest();
        if (lowest != null) {
            lowest.wake();
        }
    }

    // Outcomes of drafts

    /** Puts a finished draft on the stack. If the branch moved meanwhile, the draft has to be built again. */
    void drafted(PendingCommit pending, Draft draft) {
        PendingCommit next;
        synchronized (lock) {
            if (!queue.endDraft(pending)) { // the queue failed this commit, because its user code took too long
                if (draft.refusal() != null) {
                    pending.fail(draft.refusal());
                }
                return;
            }
            if (!drafts.push(pending, draft)) {
                redraft(pending);
            }
            next = queue.nextToWake();
        }
        if (next != null) {
            next.wake();
        }
    }

    /** Fails a commit whose draft could not be built. */
    void draftFailed(PendingCommit pending, Throwable fault) {
        synchronized (lock) {
            if (queue.endDraft(pending)) {
                queue.wakeFirst();
            }
            pending.fail(fault);
        }
    }

    private void redraft(PendingCommit pending) {
        pending.draft = null;
        pending.redraft = true;
        pending.state = PendingCommit.State.WAITING;
        queue.add(pending);
    }

    // Outcomes of batches

    /**
     * Shows the head of a batch that has landed to readers. {@link #landed} then completes its commits.
     *
     * @param now the head since the batch landed: that of its highest draft, or a later one of another writer
     */
    void reached(BranchHead now) {
        synchronized (lock) {
            drafts.updateHead(now);
        }
    }

    /** Completes the commits of a batch that has landed, after {@link #reached}. */
    void landed(List<PendingCommit> batch) {
        synchronized (lock) {
            pacing.publishEnded(batch.size(), drafts.readyCount());
            for (PendingCommit pending : batch) {
                if (pending.state == PendingCommit.State.PUBLISHING) {
                    Draft draft = pending.draft();
                    if (draft.refusal() != null) {
                        pending.fail(draft.refusal());
                    } else {
                        pending.complete(draft);
                    }
                }
            }
            drafts.endBatch();
            // Another writer has committed on top, so the stacked drafts have the wrong base.
            if (drafts.head() != batch.get(batch.size() - 1).draft().next()) {
                redraftReady();
            }
            wakeLowest();
            queue.wakeTurn();
        }
        wakeDone(batch);
    }

    /** Requeues a batch that lost the head to another writer, except for commits that lost too often. */
    void lost(List<PendingCommit> batch, BranchHead now) {
        synchronized (lock) {
            drafts.endBatch();
            drafts.updateHead(now);
            for (PendingCommit pending : batch) {
                if (pending.state == PendingCommit.State.PUBLISHING && ++pending.losses >= LOSSES_MAX) {
                    pending.fail(new ContentionException("other writers of branch '" + branch + "' won "
                            + pending.losses + " times in a row; nothing was committed, try again later"));
                }
            }
            redraftAll(batch);
        }
        wakeDone(batch);
    }

    /** Requeues a batch that was not sent. */
    void deferred(List<PendingCommit> batch) {
        synchronized (lock) {
            drafts.endBatch();
            redraftAll(batch);
        }
    }

    /** Requeues a batch in which an unidentified commit cannot be published, so that each is published alone. */
    void split(List<PendingCommit> batch) {
        synchronized (lock) {
            drafts.endBatch();
            batch.forEach(pending -> pending.alone = true);
            redraftAll(batch);
        }
    }

    /** Fails every commit of a batch. */
    void failed(List<PendingCommit> batch, Function<PendingCommit, Throwable> fault) {
        synchronized (lock) {
            drafts.endBatch();
            for (PendingCommit pending : batch) {
                if (pending.state == PendingCommit.State.PUBLISHING) {
                    pending.fail(fault.apply(pending));
                }
            }
            redraftReady();
        }
        wakeDone(batch);
    }

    private void redraftAll(List<PendingCommit> batch) {
        for (PendingCommit pending : batch) {
            if (pending.state == PendingCommit.State.PUBLISHING) {
                redraft(pending);
            }
        }
        redraftReady();
    }

    private void redraftReady() {
        drafts.clear().forEach(this::redraft);
        queue.wakeFirst();
    }

    // User code

    /**
     * Runs user code. If this thread is building a draft and exceeds the limit while others wait, its commit fails and
     * they go ahead.
     *
     * @return whether the code finished within the limit
     */
    boolean limited(long limitNanos, Runnable code) {
        long deadline = SystemCalls.nanoTime() + limitNanos;
        PendingCommit own = queue.draftingInThisThread();
        if (own == null || own.isTurn) {
            code.run();
            return SystemCalls.nanoTime() - deadline < 0;
        }
        long outerDeadline = setUserCodeDeadline(own, deadline);
        try {
            code.run();
        } finally {
            setUserCodeDeadline(own, outerDeadline);
        }
        return queue.isDrafting(own) && SystemCalls.nanoTime() - deadline < 0;
    }

    /** Sets the deadline as {@link DraftQueue#setUserCodeDeadline} does. */
    long setUserCodeDeadline(PendingCommit pending, long deadlineNanos) {
        synchronized (lock) {
            return queue.setUserCodeDeadline(pending, deadlineNanos);
        }
    }
}
