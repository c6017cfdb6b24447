package io.revtree.internal.check.hooks;

import org.jspecify.annotations.Nullable;

/**
 * Before hook, or other function of the user, that is running in a thread for a commit.
 *
 * @param hooks the hooks of its branch
 * @param worktree the worktree that its edits join; null if it must not edit
 * @param path the path of the change that it was called for
 * @param depth number of hooks and functions that run in this thread, including this one
 * @param untilNanos when its time is over
 * @param outer the hook or function that it runs within, of any branch; null for none
 */
record RunningHook(
        Hooks hooks,
        @Nullable Worktree worktree,
        String path,
        int depth,
        long untilNanos,
        @Nullable RunningHook outer) {}
