package io.revtree.internal.check.hooks;

import com.google.protobuf.Message;
import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.ConfigObserver;
import io.revtree.ConfigPath;
import io.revtree.PrunedRevisionException;
import io.revtree.Registration;
import io.revtree.RejectedChangeException;
import io.revtree.TransactionId;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.StoreException;
import io.revtree.store.UnknownOutcomeException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Hooks and proxies of one branch, for as long as the program has the branch open. Without any, a commit or a read
 * pays for one check. Thread-safe.
 */
public final class Hooks {

    private final Duration limit;
    private final TimeLimit timeLimit;
    private final OpenProxies proxies = new OpenProxies();
    private final RunningFunctions functions = new RunningFunctions();
    private final HookReports reports;
    private final AfterHookQueue afterHookQueue;
    private final SlowHookMonitor slowHookMonitor;
    private final Object registrationLock = new Object();
    private volatile HookTree<ChangeHook> before = HookTree.empty();
    private volatile HookTree<ChangeHook> after = HookTree.empty();
    private volatile HookTree<ReadHook> reads = HookTree.empty();

    /** Number of before hooks that are running, in all threads. */
    private final AtomicInteger running = new AtomicInteger();

    /**
     * @param limit how long one hook may take
     * @param timeLimit runs before hooks within a commit
     */
    public Hooks(Duration limit, ConfigObserver observer, TimeLimit timeLimit) {
        this.limit = limit;
        this.timeLimit = timeLimit;
        this.reports = new HookReports(observer, limit);
        this.afterHookQueue = new AfterHookQueue(limit);
        this.slowHookMonitor = new SlowHookMonitor(afterHookQueue.limitNanos());
    }

    /** Returns the open proxies. */
    public OpenProxies proxies() {
        return proxies;
    }

    /** Returns the functions of transactions that are running on the branch. */
    public RunningFunctions functions() {
        return functions;
    }

    /**
     * Registers a hook that is called before changes of one kind at a node. It refuses a change by throwing.
     *
     * @param node path in the tree's own spelling
     */
    public Registration before(ConfigPath node, ChangeKind kind, Consumer<ConfigChange> action) {
        ChangeHook hook = new ChangeHook(kind, action);
        synchronized (registrationLock) {
            before = before.with(node.segments(), hook);
        }
        return new OneTimeRegistration(() -> {
            hook.close();
            synchronized (registrationLock) {
                before = before.without(node.segments(), hook);
            }
        });
    }

    /**
     * Registers a hook that is called after commits with changes of one kind at a node.
     *
     * @param node path in the tree's own spelling
     */
    public Registration after(ConfigPath node, ChangeKind kind, Consumer<ConfigChange> action) {
        ChangeHook hook = new ChangeHook(kind, action);
        synchronized (registrationLock) {
            after = after.with(node.segments(), hook);
        }
        return new OneTimeRegistration(() -> {
            hook.close();
            synchronized (registrationLock) {
                after = after.without(node.segments(), hook);
            }
        });
    }

    /**
     * Registers a hook that can change the own fields of a node for readers.
     *
     * @param node path in the tree's own spelling
     */
    public Registration onRead(ConfigPath node, UnaryOperator<Message> view) {
        ReadHook hook = new ReadHook(view);
        synchronized (registrationLock) {
            reads = reads.with(node.segments(), hook);
        }
        return new OneTimeRegistration(() -> {
            hook.close();
            synchronized (registrationLock) {
                reads = reads.without(node.segments(), hook);
            }
        });
    }

    /**
     * Returns the view of read hooks for readers in this thread; null if they get the stored values. Read hooks
     * themselves always do.
     */
    public @Nullable ReadHooks readHooks() {
        HookTree<ReadHook> hooks = reads;
        return hooks.isEmpty() || ThreadHookState.isReading() ? null : new RegisteredReadHooks(hooks);
    }

    /** Returns whether no hook is registered or running, so that commits can skip hook handling. */
    public boolean isIdle() {
        return before.isEmpty() && after.isEmpty() && running.get() == 0;
    }

    boolean hasBefore() {
        return !before.isEmpty();
    }

    boolean hasAfter() {
        return !after.isEmpty();
    }

    AfterHookQueue afterHookQueue() {
        return afterHookQueue;
    }

    SlowHookMonitor slowHookMonitor() {
        return slowHookMonitor;
    }

    HookReports reports() {
        return reports;
    }

    // Commits

    /**
     * Returns the run of the before hooks for a commit.
     *
     * @param first the changes that they have already seen; null for none
     */
    public BeforeHookRun beforeHookRun(TransactionId transaction, @Nullable SeenChanges first) {
        return new BeforeHookRun(this, transaction, first);
    }

    /**
     * Returns the run of the after hooks for a commit that this thread is about to make. The thread must call
     * {@link AfterHookRun#settle} when the commit is over.
     *
     * @throws RejectedChangeException if after hooks have led to further commits too often
     */
    public AfterHookRun afterHookRun() {
        ThreadHookState state = ThreadHookState.enter();
        AfterHookRun outerRun = state.activeRun();
        int depth = outerRun == null ? 0 : outerRun.depth() + 1;
        if (depth <= ThreadHookState.DEPTH_MAX && !state.isFull()) {
            return new AfterHookRun(this, state, depth);
        }
        state.leave();
        String path = outerRun == null ? "/" : outerRun.path();
        throw new RejectedChangeException(
                path,
                depth > ThreadHookState.DEPTH_MAX
                        ? "after hooks led to further commits " + ThreadHookState.DEPTH_MAX
                                + " times; let a hook edit only if something is left to change"
                        : "a hook made more than " + ThreadHookState.DUE_MAX
                                + " commits; combine them in one transaction");
    }

    /** Finds the after hooks that a commit reaches. */
    void reachAfter(LandedCommit landed, BiConsumer<ChangeHook, LazyChange> calls) {
        HookMatcher.between(after, landed.before(), landed.after(), null, calls);
    }

    // Before hooks

    /**
     * Returns the transaction that edits of this thread belong to, while a before hook of this branch runs in it;
     * else null, also while another function of the user runs.
     *
     * @throws RejectedChangeException if the hook's time is over, so that no hook edits or reads forever
     */
    public @Nullable Worktree currentWorktree() {
        RunningHook innermost = runningHere();
        if (innermost == null) {
            return null;
        }
        if (SystemCalls.nanoTime() - innermost.untilNanos() >= 0) {
            throw new RejectedChangeException(
                    innermost.path(),
                    (innermost.worktree() == null ? "the function" : "the before hook")
                            + " is still running after its limit of " + limit
                            + "; nothing was changed; make it quicker or set a longer hookTimeout");
        }
        return innermost.worktree();
    }

    private @Nullable RunningHook runningHere() {
        if (running.get() == 0) {
            return null;
        }
        ThreadHookState state = ThreadHookState.current();
        RunningHook inner = state == null ? null : state.running();
        while (inner != null && inner.hooks() != this) {
            inner = inner.outer();
        }
        return inner;
    }

    /**
     * Refuses what a before hook, and any other function that a commit calls, must not do.
     *
     * @throws RejectedChangeException if one is running for this branch in this thread
     */
    public void refuseInBeforeHook() {
        RunningHook innermost = runningHere();
        if (innermost != null && innermost.worktree() == null) {
            throw new RejectedChangeException(
                    innermost.path(),
                    "a commit of this thread is calling the function, which can only compute a value; edit before or"
                            + " after that commit");
        }
        if (innermost != null) {
            throw new RejectedChangeException(
                    innermost.path(),
                    "a before hook is running for this change, so this thread cannot start another transaction or"
                            + " commit on the branch; edit through the root, the branch, a proxy or transact, which"
                            + " join the change, or commit in an after hook");
        }
    }

    /**
     * Calls the hooks that the changes of a transaction reach.
     *
     * @param worktree the worktree that edits of hooks join
     * @param seen changes that are left out; null for none
     * @throws RejectedChangeException if a hook throws or takes too long
     */
    void show(Worktree worktree, Tree from, Tree to, @Nullable SeenChanges seen) {
        HookTree<ChangeHook> hooks = before;
        if (hooks.isEmpty()) {
            return;
        }
        ThreadHookState state = ThreadHookState.enter();
        try {
            HookMatcher.between(hooks, from, to, seen, (hook, change) -> call(state, worktree, hook, change));
        } finally {
            state.leave();
        }
    }

    private void call(ThreadHookState state, Worktree worktree, ChangeHook hook, LazyChange change) {
        RunningHook outer = state.running();
        int depth = outer == null ? 1 : outer.depth() + 1;
        if (depth > ThreadHookState.DEPTH_MAX) {
            throw new RejectedChangeException(
                    change.path(),
                    "before hooks called each other by their edits " + ThreadHookState.DEPTH_MAX
                            + " times; let a hook edit only if something is left to change");
        }
        ConfigChange configChange = change.get();
        long startNanos = SystemCalls.nanoTime();
        state.setRunning(new RunningHook(this, worktree, change.path(), depth, startNanos + limit.toNanos(), outer));
        running.incrementAndGet();
        boolean inTime = true;
        Throwable fault = null;
        try {
            inTime = timeLimit.limited(limit, () -> hook.accept(configChange));
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Throwable e) {
            fault = e;
        } finally {
            running.decrementAndGet();
            state.setRunning(outer);
        }
        long tookNanos = SystemCalls.nanoTime() - startNanos;
        if (!inTime || tookNanos > limit.toNanos()) {
            throw rejected(
                    change,
                    "the before hook on " + change.kind() + " took " + Duration.ofNanos(tookNanos)
                            + ", longer than the limit of " + limit
                            + "; nothing was changed; make the hook quicker or set a longer hookTimeout",
                    fault);
        }
        if (fault instanceof RuntimeException thrown && isFaultOfStorage(thrown)) {
            throw thrown;
        }
        if (fault != null) {
            throw rejected(change, "a before hook refused the " + change.kind() + ": " + fault, fault);
        }
    }

    /**
     * Returns whether a hook or a check failed because the tree was unreadable, which is not a veto. An unknown outcome does not
     * count: it belongs to another commit, and the caller would take it for that of its own.
     */
    public static boolean isFaultOfStorage(RuntimeException fault) {
        return fault instanceof CorruptObjectException
                || fault instanceof PrunedRevisionException
                || (fault instanceof StoreException && !(fault instanceof UnknownOutcomeException));
    }

    /**
     * Runs a commit that calls functions of the user with {@link #call(String, Supplier)}. After hooks of what the
     * functions do wait until it is over.
     */
    public <R> R callingFunctions(Supplier<R> commit) {
        ThreadHookState state = ThreadHookState.enter();
        try {
            return commit.get();
        } finally {
            state.leave();
        }
    }

    /**
     * Calls a function of the user whose result a commit of this thread needs. It can neither edit the branch nor
     * commit to it.
     *
     * @param path the path of the node that the function is called for
     * @throws RejectedChangeException if the function takes longer than a hook may
     */
    public <R> R call(String path, Supplier<R> function) {
        ThreadHookState state = ThreadHookState.enter();
        RunningHook outer = state.running();
        long startNanos = SystemCalls.nanoTime();
        state.setRunning(new RunningHook(
                this, null, path, outer == null ? 1 : outer.depth() + 1, startNanos + limit.toNanos(), outer));
        running.incrementAndGet();
        AtomicReference<@Nullable R> result = new AtomicReference<>();
        boolean inTime;
        try {
            inTime = timeLimit.limited(limit, () -> result.set(function.get()));
        } finally {
            running.decrementAndGet();
            state.setRunning(outer);
            state.leave();
        }
        R found = result.get();
        if (!inTime || found == null) {
            throw new RejectedChangeException(
                    path,
                    inTime
                            ? "the function returned null"
                            : "the function took longer than the limit of " + limit
                                    + "; nothing was changed; make it quicker or set a longer hookTimeout");
        }
        return found;
    }

    private static RejectedChangeException rejected(LazyChange change, String problem, @Nullable Throwable fault) {
        return fault == null
                ? new RejectedChangeException(change.path(), problem)
                : new RejectedChangeException(change.path(), problem, fault);
    }
}
