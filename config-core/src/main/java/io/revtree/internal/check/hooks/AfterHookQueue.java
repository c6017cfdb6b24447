package io.revtree.internal.check.hooks;

import io.revtree.internal.util.thread.SystemCalls;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Queue of the commits of one branch whose after hooks are to be called. They are called commit by commit, in the
 * order in which the commits landed, each by the thread that made the commit. Thread-safe.
 *
 * <p>Exceptions from this order:
 *
 * <ul>
 *   <li>A commit whose hook takes longer than the limit, or whose thread does not come in that time, is passed: the
 *       next commits no longer wait for it.
 *   <li>A commit that reaches no hooks does not wait.
 *   <li>If the thread of a commit has given up, any thread that comes to the queue calls the hooks.
 * </ul>
 */
final class AfterHookQueue {

    private final long limitNanos;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition moved = lock.newCondition();

    /** Commits whose hooks are not all called yet, in the order in which they landed. The first one has its turn. */
    private final Deque<AfterHookRun> queue = new ArrayDeque<>();

    AfterHookQueue(Duration limit) {
        this.limitNanos = limit.toNanos();
    }

    /** Returns how long one hook may take. */
    long limitNanos() {
        return limitNanos;
    }

    /** Adds a commit that has landed. */
    void add(AfterHookRun run, LandedCommit landed) {
        lock.lock();
        try {
            run.setLanded(landed);
            queue.add(run);
            if (queue.peek() == run) {
                startTurn(run);
                moved.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Lets any thread call the hooks of a commit, because the thread that made it will not. */
    void abandon(AfterHookRun run) {
        lock.lock();
        try {
            run.abandon();
            moved.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns whether the thread that made a commit has hooks to call, of this commit or of others. If the commit has
     * not landed, other threads call its hooks should it land later.
     */
    boolean claim(AfterHookRun run) {
        lock.lock();
        try {
            if (!run.hasLanded()) {
                run.abandon();
                AfterHookRun first = queue.peek();
                return first != null && first.isFree();
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Calls the hooks of a commit that this thread made, in their turn, and those of commits whose threads have given
     * up.
     */
    void call(AfterHookRun mine, ThreadHookState state) {
        if (isOwnToCall(mine) && !mine.reachesAny()) {
            remove(mine.start());
        }
        while (true) {
            AfterHookRun next = take(mine);
            if (next == null) {
                return;
            }
            state.setActiveRun(next);
            try {
                next.callHooks();
            } finally {
                state.setActiveRun(null);
                remove(next);
            }
        }
    }

    private boolean isOwnToCall(AfterHookRun mine) {
        lock.lock();
        try {
            return mine.isWaiting();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the next commit whose hooks this thread must call: its own, or one whose thread has given up. Null if
     * there is none, or if the thread was interrupted.
     */
    private @Nullable AfterHookRun take(AfterHookRun mine) {
        while (true) {
            AfterHookRun late;
            lock.lock();
            try {
                AfterHookRun first = queue.peek();
                boolean own = mine.isWaiting();
                if (own && (first == mine || mine.isPassed())) {
                    return mine.start();
                }
                if (first != null && first.isFree()) {
                    startTurn(first);
                    return first.start();
                }
                if (!own || first == null) {
                    return null;
                }
                long left = first.deadline() - SystemCalls.nanoTime();
                if (left > 0) {
                    long _ = moved.awaitNanos(left);
                    continue;
                }
                late = first;
                pass(late);
            } catch (InterruptedException e) {
                mine.abandon();
                Thread.currentThread().interrupt();
                return null;
            } finally {
                lock.unlock();
            }
            long _ = late.reportIfOverdue();
        }
    }

    private void pass(AfterHookRun late) {
        late.pass();
        endTurn();
    }

    private void remove(AfterHookRun done) {
        lock.lock();
        try {
            if (queue.peek() == done) {
                endTurn();
            } else {
                boolean _ = queue.remove(done); // a commit that reaches no hooks leaves before its turn
            }
        } finally {
            lock.unlock();
        }
    }

    private void endTurn() {
        queue.poll();
        AfterHookRun first = queue.peek();
        if (first != null) {
            startTurn(first);
        }
        moved.signalAll();
    }

    private void startTurn(AfterHookRun first) {
        first.setDeadline(SystemCalls.nanoTime() + limitNanos);
    }
}
