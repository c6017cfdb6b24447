package io.revtree.internal.check.hooks;

import io.revtree.Commit;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.util.thread.SystemCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Run of the after hooks of one commit. It is created before the commit is made. Once the commit has landed,
 * {@link AfterHookQueue} has the hooks called in the order of commits, by the thread that made the commit, or by
 * another one if that thread has given up.
 */
public final class AfterHookRun {

    /** Hook that the commit reaches, and the change it is called with. */
    private record Reached(ChangeHook hook, LazyChange change) {}

    /**
     * Call of a hook that is running.
     *
     * @param untilNanos when the hook's time is over
     */
    private record Call(LazyChange change, long untilNanos, AtomicBoolean reported) {

        long leftNanos() {
            return untilNanos - SystemCalls.nanoTime();
        }
    }

    private final Hooks hooks;
    private final ThreadHookState state;
    private final int depth;

    // Guarded by the lock of AfterHookQueue:
    private @Nullable LandedCommit landed;
    private boolean abandoned;
    private boolean started;
    private boolean passed;

    private @Nullable List<Reached> reached;
    private volatile long deadline;
    private volatile @Nullable Call call;

    /** Creates a run for a thread that is about to make a commit. */
    AfterHookRun(Hooks hooks, ThreadHookState state, int depth) {
        this.hooks = hooks;
        this.state = state;
        this.depth = depth;
    }

    /** Returns the length of the chain of commits and after hooks that led to this commit. */
    int depth() {
        return depth;
    }

    /** Notes that the commit has landed. Called in the order of commits, by any thread; it is quick. */
    public void landed(Tree before, Tree after, Commit commit) {
        if (hooks.hasAfter()) {
            hooks.afterHookQueue().add(this, new LandedCommit(before, after, commit));
        }
    }

    /**
     * Ends the commit, in the thread that made it. Hooks that are due are called before this returns; if a hook made
     * the commit, they are called after that hook.
     */
    public void settle() {
        if (hooks.afterHookQueue().claim(this)) {
            state.add(this);
        }
        state.leave();
    }

    /** Calls the hooks in this thread when it is their turn. */
    void call() {
        hooks.afterHookQueue().call(this, state);
    }

    /** Returns the path of the change for which a hook is being called. */
    String path() {
        Call now = call;
        return now == null ? "/" : now.change.path();
    }

    /** Leaves the hooks to other threads. */
    void giveUp() {
        hooks.afterHookQueue().abandon(this);
    }

    void setLanded(LandedCommit outcome) {
        landed = outcome;
    }

    boolean hasLanded() {
        return landed != null;
    }

    void abandon() {
        abandoned = true;
    }

    /** Returns whether any thread may call the hooks. */
    boolean isFree() {
        return landed != null && abandoned && !started;
    }

    /** Returns whether the thread that made the commit must call the hooks, and has not started. */
    boolean isWaiting() {
        return landed != null && !abandoned && !started;
    }

    AfterHookRun start() {
        started = true;
        return this;
    }

    /** Notes that later commits no longer wait for this one. */
    void pass() {
        passed = true;
    }

    boolean isPassed() {
        return passed;
    }

    /** Returns the time until which later commits wait for this one. */
    long deadline() {
        return deadline;
    }

    void setDeadline(long until) {
        deadline = until;
    }

    /** Returns whether the commit reaches any hooks. Reads the trees if necessary. */
    boolean reachesAny() {
        return !reached().isEmpty();
    }

    private List<Reached> reached() {
        List<Reached> known = reached;
        if (known == null) {
            known = find(outcome());
            reached = known;
        }
        return known;
    }

    private List<Reached> find(LandedCommit outcome) {
        List<Reached> found = new ArrayList<>();
        try {
            hooks.reachAfter(outcome, (hook, change) -> found.add(new Reached(hook, change)));
        } catch (RuntimeException e) {
            hooks.reports().skipped(outcome.commit(), e);
            found.clear();
        }
        return found;
    }

    private LandedCommit outcome() {
        LandedCommit outcome = landed;
        if (outcome == null) {
            throw new IllegalStateException("a commit that has not landed has no after hooks");
        }
        return outcome;
    }

    /** Calls the hooks that the commit reaches. */
    void callHooks() {
        if (reached().isEmpty()) {
            return;
        }
        try {
            hooks.slowHookMonitor().begin(this);
            for (Reached next : reached()) {
                if (next.hook.isOpen()) {
                    call(next.hook, next.change);
                }
            }
        } finally {
            hooks.slowHookMonitor().end(this);
        }
    }

    private void call(ChangeHook hook, LazyChange change) {
        long until = SystemCalls.nanoTime() + hooks.afterHookQueue().limitNanos();
        Call now = new Call(change, until, new AtomicBoolean());
        setDeadline(until);
        call = now;
        try {
            RunningFunctions.runOutside(() -> hook.accept(change.get()));
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Throwable e) {
            hooks.reports().failed(change, outcome().commit(), e);
        } finally {
            call = null;
        }
        if (now.leftNanos() < 0) {
            reportSlow(now);
        }
    }

    /**
     * Reports the running hook, once, if its time is over. Returns the nanoseconds until the time of this hook is
     * over, or until that of the next one can be.
     */
    long reportIfOverdue() {
        Call now = call;
        long limit = hooks.afterHookQueue().limitNanos();
        if (now == null || now.reported.get()) {
            return limit;
        }
        long left = now.leftNanos();
        if (left > 0) {
            return left;
        }
        reportSlow(now);
        return limit;
    }

    private void reportSlow(Call slow) {
        if (slow.reported.compareAndSet(false, true)) {
            hooks.reports().slow(slow.change, outcome().commit());
        }
    }
}
