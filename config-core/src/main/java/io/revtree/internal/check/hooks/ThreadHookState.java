package io.revtree.internal.check.hooks;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * State of the current thread with regard to hooks: the before hooks that run in it, one within the other, and its
 * commits whose after hooks are still to be called. After hooks wait until the thread has left every commit, edit and
 * hook, so that they never run within another hook or while the thread holds up other commits.
 */
final class ThreadHookState {

    /** Maximum nesting depth of before hooks, and maximum length of a chain of commits made by after hooks. */
    static final int DEPTH_MAX = 16;

    /** Maximum number of commits made by after hooks whose own after hooks have not been called yet. */
    static final int DUE_MAX = 1_000;

    private static final ThreadLocal<@Nullable ThreadHookState> CURRENT = new ThreadLocal<>();

    private final Deque<AfterHookRun> due = new ArrayDeque<>();
    private @Nullable RunningHook running;
    private @Nullable AfterHookRun activeRun;
    private boolean reading;
    private int entered;

    private ThreadHookState() {}

    /** Returns the state of the current thread; null if it is in no commit, edit or hook. */
    static @Nullable ThreadHookState current() {
        return CURRENT.get();
    }

    /** Enters a commit, an edit or a hook; {@link #leave} must follow. */
    static ThreadHookState enter() {
        ThreadHookState state = CURRENT.get();
        if (state == null) {
            state = new ThreadHookState();
            CURRENT.set(state);
        }
        state.entered++;
        return state;
    }

    /** Leaves what was entered last. The outermost call runs the after hooks that are due. */
    void leave() {
        if (entered > 1) {
            entered--;
            return;
        }
        try {
            for (AfterHookRun next = due.poll(); next != null; next = due.poll()) {
                next.call();
            }
        } finally {
            entered = 0;
            CURRENT.remove();
            due.forEach(AfterHookRun::giveUp);
        }
    }

    /** Returns whether a read hook is running in this thread. */
    static boolean isReading() {
        ThreadHookState state = CURRENT.get();
        return state != null && state.reading;
    }

    /** Sets whether a read hook is running, and returns the previous value. */
    boolean setReading(boolean now) {
        boolean before = reading;
        reading = now;
        return before;
    }

    /** Returns the innermost before hook that runs in this thread. */
    @Nullable
    RunningHook running() {
        return running;
    }

    void setRunning(@Nullable RunningHook innermost) {
        running = innermost;
    }

    /** Returns the run of after hooks that this thread is calling. */
    @Nullable
    AfterHookRun activeRun() {
        return activeRun;
    }

    void setActiveRun(@Nullable AfterHookRun now) {
        activeRun = now;
    }

    /** Adds after hooks that are called when the thread has left everything. */
    void add(AfterHookRun run) {
        due.add(run);
    }

    /** Returns whether so many commits are waiting that no further one should be made. */
    boolean isFull() {
        return due.size() >= DUE_MAX;
    }
}
