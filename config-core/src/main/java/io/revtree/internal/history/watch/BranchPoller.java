package io.revtree.internal.history.watch;

import io.revtree.Registration;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.BranchListener;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.BlobId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Thread that follows one branch for its {@link BranchFeed}, as long as anybody watches the branch. This process
 * hands over the commits that it makes. Commits of other processes are found by reading the branch's head from the
 * store: when the store hints at a change, and otherwise once in each poll interval.
 *
 * <p>Waking a thread takes a committer longer than everything else that it does for listeners. So while commits
 * follow each other, this thread does not wait to be woken, but looks by itself every {@value #NAP_MICROS}
 * microseconds.
 */
final class BranchPoller implements BranchListener {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.watch.BranchPoller");

    /**
     * Maximum number of heads kept. A feed that is further behind reports all commits in one event and does not need
     * them.
     */
    private static final int OWN_HEADS_MAX = ListenerPositions.BEHIND_MAX;

    private static final long NAP_MICROS = 500;
    private static final long NAP_NANOS = TimeUnit.MICROSECONDS.toNanos(NAP_MICROS);
    private static final long AWAKE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long HINT_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long BACK_OFF_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
    private static final int DOUBLINGS_MAX = 10;

    private final BranchFeed feed;
    private final Branch branch;
    private final WatchReports reports;
    private final long pollNanos;
    private final Thread thread;

    /** Heads that this process committed, the newest last. Those that find no room are read from the store. */
    private final BlockingQueue<BranchHead> ownHeads = new ArrayBlockingQueue<>(OWN_HEADS_MAX);

    private volatile boolean stopping;
    private volatile boolean signalled;
    private volatile boolean hinted;
    private volatile boolean asleep;

    /** The newest fault that is not reported yet. */
    private volatile @Nullable Throwable newestFault;

    // Used by the thread alone:
    private @Nullable Registration hintRegistration;
    private long lastReadNanos;
    private long nextPollNanos;
    private long lastMoveNanos;
    private int failures;
    private @Nullable BlobId failedAt;
    private @Nullable Throwable previousFault;

    BranchPoller(BranchFeed feed, Branch branch, WatchReports reports, Duration poll) {
        this.feed = feed;
        this.branch = branch;
        this.reports = reports;
        this.pollNanos = poll.toNanos();
        this.thread = SystemCalls.daemon(this::run, "revtree-watch-" + branch.name());
    }

    void start() {
        thread.start();
    }

    void stop() {
        stopping = true;
        SystemCalls.unpark(thread);
    }

    /** Waits until the thread has ended, unless it is the current one. */
    void awaitEnd(long nanos) {
        if (Thread.currentThread() != thread) {
            SystemCalls.await(thread, nanos);
        }
    }

    @Override
    public void landed(BranchHead head) {
        boolean _ = ownHeads.offer(head);
    }

    @Override
    public void moved() {
        wake();
    }

    private void hint() {
        hinted = true;
        wake();
    }

    /** Tells the thread that there is something to do. */
    void wake() {
        signalled = true;
        if (asleep) {
            SystemCalls.unpark(thread);
        }
    }

    /** Notes why a delivery has to be retried, for the next report. */
    void noteFault(Throwable fault) {
        newestFault = fault;
    }

    private void run() {
        long now = SystemCalls.nanoTime();
        nextPollNanos = now;
        lastReadNanos = now - HINT_PAUSE_NANOS;
        lastMoveNanos = now;
        Registration moves = branch.onMoved(this);
        try {
            while (!stopping) {
                boolean _ = Thread.interrupted(); // left by a listener that ran in this thread, if any did
                signalled = false;
                poll();
                sleep();
            }
        } finally {
            moves.close();
            if (hintRegistration != null) {
                hintRegistration.close();
            }
        }
    }

    private void poll() {
        try {
            feed.updateListeners();
            long now = SystemCalls.nanoTime();
            boolean due = now - nextPollNanos >= 0;
            boolean wasRead = (due || (hinted && now - lastReadNanos >= HINT_PAUSE_NANOS)) && readHead(due);
            if (wasRead || failures == 0) {
                advance();
            }
            if (wasRead) {
                failures = 0;
                report();
                feed.retry();
            }
        } catch (Throwable e) { // whatever fails, the thread must live on for its listeners
            if (!stopping) {
                backOff(e);
            }
        }
    }

    /**
     * Reads the branch's head from the store. Returns false if that was left to a commit of this process under way.
     */
    private boolean readHead(boolean due) {
        boolean isRoutine = !hinted && failures == 0 && hintRegistration != null;
        if (isRoutine && feed.watchers().isUnchanged(branch)) {
            nextPollNanos = SystemCalls.nanoTime() + pollNanos;
            return true;
        }
        hinted = false;
        lastReadNanos = SystemCalls.nanoTime();
        if (hintRegistration == null) {
            registerForHints();
        }
        if (due || failures > 0) {
            branch.refresh();
        } else if (!branch.follow()) {
            hinted = true;
            return false;
        }
        nextPollNanos = SystemCalls.nanoTime() + pollNanos;
        return true;
    }

    /** Registers for the store's hints. If that fails, the store is polled, and the next look registers again. */
    private void registerForHints() {
        try {
            hintRegistration = branch.onHinted(this::hint);
        } catch (RuntimeException e) {
            LOG.debug("cannot register for hints on branch '{}'; polling it until that works", branch.name(), e);
        }
    }

    private void advance() {
        List<BranchHead> taken = new ArrayList<>();
        ownHeads.drainTo(taken); // in one call, because committers wait for the queue's lock
        Map<BlobId, BranchHead> headsById = new HashMap<>();
        taken.forEach(head -> headsById.put(head.commit().id(), head));
        if (feed.advance(branch.head(), headsById)) { // the head is at least as new as those handed over
            lastMoveNanos = SystemCalls.nanoTime();
        }
    }

    private void backOff(Throwable fault) {
        BlobId at = feed.positions().newest().commit().id();
        if (!at.equals(failedAt)) { // there was progress since the last fault
            failures = 0;
            failedAt = at;
        }
        long wait = pollNanos << Math.min(failures, DOUBLINGS_MAX);
        nextPollNanos = SystemCalls.nanoTime() + Math.min(wait, Math.max(pollNanos, BACK_OFF_NANOS_MAX));
        failures++;
        newestFault = fault;
        report();
    }

    /** Reports the beginning and the end of a time of trouble, each once. An outage does not hide a schema that no longer fits. */
    private void report() {
        Throwable fault = newestFault;
        newestFault = null;
        boolean becameOutdated =
                fault instanceof SchemaMismatchException && !(previousFault instanceof SchemaMismatchException);
        if (fault != null && (previousFault == null || becameOutdated)) {
            reports.delayed(branch.name(), fault);
        } else if (fault == null && previousFault != null) {
            reports.resumed(branch.name());
        }
        previousFault = fault;
    }

    private void sleep() {
        long now = SystemCalls.nanoTime();
        long wait = nextPollNanos - now;
        if (failures > 0) {
            SystemCalls.parkNanos(this, Math.min(wait, HINT_PAUSE_NANOS));
        } else if (hinted || now - lastMoveNanos < AWAKE_NANOS) {
            if (!signalled) {
                SystemCalls.parkNanos(this, Math.min(wait, NAP_NANOS));
            }
        } else {
            asleep = true;
            if (!signalled && !stopping) {
                SystemCalls.parkNanos(this, wait);
            }
            asleep = false;
        }
    }
}
