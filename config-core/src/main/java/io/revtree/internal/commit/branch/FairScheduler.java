package io.revtree.internal.commit.branch;

import io.revtree.Registration;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.WriterQueueRef;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.KvStore;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the processes that contend for one branch take turns. Without it, the winner of a race needs one round trip for
 * its next commit and the loser needs several, so the loser starves. Thread-safe.
 *
 * <p>The scheduler only delays commits, by pausing their {@link GroupCommit}. The compare-and-set of the head still
 * decides what lands, so two processes that both believe to have the turn do no harm. A thread of the scheduler makes
 * the calls of the queue, while the commits wait where an interrupt or a timeout withdraws them. After any fault
 * that thread ends, and the commits race again.
 *
 * <ol>
 *   <li><b>Join.</b> A process joins the {@link WriterQueue} when it has lost twice in a row, or once with a slow draft,
 *       or for a {@link TransactionTurn}.
 *   <li><b>Claim.</b> When its turn has come, it marks the head as claimed. The next publish of any other process then
 *       loses, or finds the mark, and that process joins too.
 *   <li><b>Look.</b> A claim cannot hit a head that moves all the time. So a process that publishes a lot reads the queue
 *       now and then, in the background, and joins if there is one.
 *   <li><b>Commit.</b> A turn lasts for a slice of time, and at least until one batch has landed or its limit is reached.
 *   <li><b>Pass.</b> The process then goes to the end of the queue. It leaves if it is idle, stuck or alone.
 * </ol>
 */
final class FairScheduler {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.commit.FairScheduler");

    /** A process looks for a queue after so much time and so many batches, whichever takes longer. */
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final int LOOK_BATCHES = 20;
    private static final long SLOW_DRAFT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A process is idle after this time and two calls of the store without a commit: enough to retry a transaction. */
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** The time that a turn may last beyond its slice for commits that would otherwise wait for a second round. */
    private static final long OVERTIME_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int CLAIMS_MAX = 20;

    private final Repository repository;
    private final KvStore store;
    private final String branch;
    private final GroupCommit groupCommit;
    private final HeadReader headReader;
    private final Runnable refresh;

    // All guarded by this, which is taken before the lock of the GroupCommit.

    /** The stay of this process in the queue; null while it races. */
    private volatile @Nullable Membership membership;

    /** The claimed head that this process has joined the queue for, or has claimed itself. */
    private byte @Nullable [] knownClaim;

    /** The longest draft and the longest publish since the last turn began, or the last batch landed without a turn. */
    private long draftNanos;

    private long publishNanos;

    private long lookedNanos = SystemCalls.nanoTime();
    private int batchesSinceLook;
    private boolean looking;

    /** @param refresh reads the head from the store and makes it the known one */
    FairScheduler(
            Repository repository, String branch, GroupCommit groupCommit, HeadReader headReader, Runnable refresh) {
        this.repository = repository;
        this.store = repository.store();
        this.branch = branch;
        this.groupCommit = groupCommit;
        this.headReader = headReader;
        this.refresh = refresh;
    }

    /** Returns whether this process is in the queue. */
    boolean isQueued() {
        return membership != null;
    }

    /** Notes how long a draft took. */
    void drafted(long nanos) {
        if (nanos >= IDLE_NANOS) { // shorter ones make no difference, and save the lock
            synchronized (this) {
                draftNanos = Math.max(draftNanos, nanos);
            }
        }
    }

    /** Returns whether a batch must wait for a turn, because another process has claimed its base. */
    synchronized boolean defers(BranchHead base) {
        return membership == null && isNewClaim(base) && join();
    }

    /**
     * Notes that a batch has lost the head.
     *
     * @param losses the number of batches in a row that have lost
     * @param now the head of the winner
     * @return whether the commits wait for the scheduler, which reads the head before they go on
     */
    synchronized boolean lost(int losses, BranchHead now, long nanos) {
        publishNanos = Math.max(publishNanos, nanos);
        if (membership != null) {
            membership.stop(Phase.LOST);
            return true;
        }
        return (isNewClaim(now) || losses > 1 || draftNanos >= SLOW_DRAFT_NANOS) && join();
    }

    /** Notes that a batch has landed. Call it before its commits return, so that a turn ends before the next draft. */
    synchronized void landed(List<PendingCommit> batch, long nanos) {
        long now = SystemCalls.nanoTime();
        if (membership != null) {
            publishNanos = Math.max(publishNanos, nanos);
            membership.landed(batch, now);
            return;
        }
        draftNanos = 0;
        publishNanos = 0;
        if (++batchesSinceLook >= LOOK_BATCHES && now - lookedNanos >= LOOK_NANOS && !looking) {
            batchesSinceLook = 0;
            lookedNanos = now;
            looking = start(SystemCalls.daemon(this::look, "revtree-writers-" + branch));
        }
    }

    /**
     * Asks for a turn of this process that is long enough for the function of a transaction.
     *
     * @return true if the function can run now; false if the commits are paused until the next turn
     */
    synchronized boolean requestTurn(long functionNanos) {
        draftNanos = Math.max(draftNanos, functionNanos);
        if (membership == null) {
            return !join();
        }
        if (membership.hasLeft(functionNanos + functionNanos / 2)) {
            return true;
        }
        membership.stop(Phase.OVER);
        return false;
    }

    /**
     * Claims the head for a slow function. Each commit removes the claim of the turn, and a process that seldom writes would then not
     * notice the queue. A quick function is cheaper to run again than to protect.
     */
    void claimFor(long functionNanos) {
        try {
            if (functionNanos >= IDLE_NANOS && !groupCommit.head().isClaimed()) {
                catchUp(true);
            }
        } catch (RuntimeException e) {
            LOG.debug("a transaction on branch '{}' goes on without a claim", branch, e);
        }
    }

    private boolean isNewClaim(BranchHead head) {
        if (!head.isClaimed() || Arrays.equals(head.value(), knownClaim)) {
            return false;
        }
        knownClaim = head.value();
        return true;
    }

    /** Reads the head, and tries to claim it for as long as the draft would take that is lost otherwise. */
    private void catchUp(boolean claim) {
        long until = SystemCalls.nanoTime();
        synchronized (this) {
            until += draftNanos;
        }
        Retries tries = new Retries(CLAIMS_MAX);
        while (tries.next()) {
            refresh.run();
            if (!claim || claim() || SystemCalls.nanoTime() - until >= 0) {
                return;
            }
        }
    }

    private boolean claim() {
        long version = groupCommit.headVersion();
        BranchHead head = groupCommit.head();
        if (head.isClaimed()) {
            return true;
        }
        byte[] claimed = head.ref().claimedValue();
        if (!store.compareAndSetRef(HeadRef.PREFIX + branch, head.value(), claimed)) {
            return false;
        }
        groupCommit.adopt(headReader.read(claimed, head), version);
        synchronized (this) {
            knownClaim = claimed;
        }
        return true;
    }

    private void look() {
        try {
            WriterQueueRef queue = WriterQueueRef.parse(store.readRef(WriterQueueRef.name(branch)));
            if (queue != null && !queue.writers().isEmpty()) {
                synchronized (this) {
                    boolean _ = membership == null && join();
                }
            }
        } catch (RuntimeException e) {
            LOG.debug("the queue of the writers of branch '{}' could not be read", branch, e);
        } finally {
            synchronized (this) {
                looking = false;
            }
        }
    }

    private boolean join() {
        Membership joining = new Membership();
        if (repository.isClosed() || !start(joining.thread)) {
            joining.onClose.close();
            return false;
        }
        membership = joining;
        groupCommit.pause();
        return true;
    }

    /** Returns false if the system has no thread left. That must not fail a commit, which may have landed. */
    private static boolean start(Thread thread) {
        try {
            thread.start();
            return true;
        } catch (OutOfMemoryError e) {
            return false;
        }
    }

    private synchronized long tryNanos() {
        return draftNanos + publishNanos;
    }

    /** State of a process in the queue. Commits run only in the phase {@link #COMMITTING}. */
    private enum Phase {
        WAITING,
        COMMITTING,
        /** A batch has lost in the turn. */
        LOST,
        /** The time of the turn is over. */
        OVER,
        /** The process has no more commits, makes no progress, or is being closed. */
        DONE
    }

    /** One stay in the queue, from joining to leaving, with its thread. */
    private final class Membership {

        private final Thread thread = SystemCalls.daemon(this::run, "revtree-writers-" + branch);
        private final TurnReadAhead handover = new TurnReadAhead(repository.reader(), repository.commits());

        /** A writer that waited for one turn for its whole timeout would never get past a dead one. */
        private final WriterQueue queue = new WriterQueue(
                store,
                WriterQueueRef.name(branch),
                repository.settings().commitTimeout().toNanos() / 2);

        // Guarded by the scheduler.
        private Phase phase = Phase.WAITING;
        private long sliceEndNanos;
        private long limitEndNanos;

        /** The number of commits that waited for this turn and have not landed yet. */
        private int owed;

        private long landedNanos = SystemCalls.nanoTime();

        private final Registration onClose = repository.onClose(this::close);

        private void run() {
            try {
                takeTurns();
            } catch (RuntimeException e) {
                LOG.debug("commits to branch '{}' go on without a turn", branch, e);
            } finally {
                synchronized (FairScheduler.this) {
                    membership = null;
                    lookedNanos = SystemCalls.nanoTime();
                    groupCommit.resume();
                }
                handover.close();
                leave();
                onClose.close();
            }
        }

        private void takeTurns() {
            queue.join(tryNanos());
            boolean claim = true;
            boolean isNewTurn = true;
            while (awaitTurn()) {
                if (isNewTurn) {
                    handover.beginTurn(queue.written());
                }
                catchUp(claim);
                Phase end = commit(isNewTurn);
                claim = end == Phase.LOST;
                isNewTurn = !claim || SystemCalls.nanoTime() - queue.limitEndNanos() >= 0;
                if (end == Phase.DONE || (isNewTurn && !queue.pass(tryNanos(), handover.endTurn()))) {
                    return;
                }
                if (!isNewTurn) {
                    queue.poll(); // the winner may have ended this turn
                }
            }
        }

        /** Returns false if the process needs no turn any more. */
        private boolean awaitTurn() {
            while (queue.position() > 0) {
                handover.saw(queue.written(), queue.position() == 1);
                SystemCalls.parkNanos(this, queue.pollNanos());
                if (isIdle()) {
                    return false;
                }
                queue.poll();
            }
            return true;
        }

        /** Lets the commits run, and returns why they must stop. */
        private Phase commit(boolean isNewTurn) {
            synchronized (FairScheduler.this) {
                if (isNewTurn) {
                    draftNanos = 0;
                    publishNanos = 0;
                }
                phase = Phase.COMMITTING;
                sliceEndNanos = queue.sliceEndNanos();
                limitEndNanos = queue.limitEndNanos();
                owed = groupCommit.waitingCount();
                groupCommit.resume();
            }
            while (true) {
                SystemCalls.parkNanos(this, IDLE_NANOS);
                synchronized (FairScheduler.this) {
                    if (phase != Phase.COMMITTING) {
                        return phase;
                    }
                    // A process whose draft or publish hangs must not take another turn. It joins again when it loses.
                    if (isIdle() || !hasLeft(0)) {
                        return Phase.DONE;
                    }
                }
            }
        }

        private boolean isIdle() {
            synchronized (FairScheduler.this) {
                return repository.isClosed()
                        || (SystemCalls.nanoTime() - landedNanos >= IDLE_NANOS + 2 * queue.callNanos()
                                && groupCommit.isIdle());
            }
        }

        /** Returns whether the commits run, and may do so for longer than a time. Call it with the lock of the scheduler. */
        boolean hasLeft(long nanos) {
            return phase == Phase.COMMITTING && limitEndNanos - SystemCalls.nanoTime() > nanos;
        }

        /** Call it with the lock of the scheduler. */
        void landed(List<PendingCommit> batch, long now) {
            landedNanos = now;
            batch.forEach(pending -> handover.landed(pending.draft()));
            owed -= batch.size();
            if (now - sliceEndNanos >= (owed > 0 ? OVERTIME_NANOS : 0)) {
                stop(Phase.OVER);
            }
        }

        /** Stops the commits, if they run. Call it with the lock of the scheduler. */
        void stop(Phase why) {
            if (phase == Phase.COMMITTING) {
                phase = why;
                groupCommit.pause();
                SystemCalls.unpark(thread);
            }
        }

        private void leave() {
            try {
                queue.leave(handover.endTurn());
            } catch (RuntimeException e) {
                LOG.debug("this process stays in the queue of branch '{}' until others remove it", branch, e);
            }
        }

        /** Waits until the process has left, so that a command that ends does not delay others. */
        private void close() {
            SystemCalls.unpark(thread);
            SystemCalls.await(thread, CLOSE_NANOS);
        }
    }
}
