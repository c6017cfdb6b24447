package io.revtree.internal.commit.branch;

import io.revtree.internal.check.hooks.Worktree;
import io.revtree.internal.tree.path.Tree;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of the function of a transaction. It notices if the thread uses the branch instead of the transaction, typically by writing
 * {@code root.} for {@code tx.}. Each run would repeat such commits, so they must not be a reason to run the function again. For one thread.
 */
public final class RunningFunction implements AutoCloseable {

    /** The advice after a commit of the function's own thread. */
    public static final String REMEDY =
            "edit through the transaction (tx.), not through the root (root.) or a second transaction";

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.ConfigTransaction");
    private static final ThreadLocal<@Nullable RunningFunction> INNERMOST = new ThreadLocal<>();

    /** The trees before and after one commit, or several with no other one between them. */
    public record Change(Tree before, Tree after) {}

    private final Branch branch;
    private final Worktree worktree;
    private final @Nullable RunningFunction outer = INNERMOST.get();
    private final List<Change> ownCommits = new ArrayList<>();

    private RunningFunction(Branch branch, Worktree worktree) {
        this.branch = branch;
        this.worktree = worktree;
    }

    /** Observes this thread until the result is closed. */
    public static RunningFunction begin(Branch branch, Worktree worktree) {
        RunningFunction function = new RunningFunction(branch, worktree);
        INNERMOST.set(function);
        function.count(1);
        return function;
    }

    /** Returns the worktree of the serializable transaction whose function this thread runs on a branch; null if there is none. */
    public static @Nullable Worktree serializableWorktree(Branch branch) {
        if (branch.serializableFunctions.get() == 0) {
            return null;
        }
        for (RunningFunction open = INNERMOST.get(); open != null; open = open.outer) {
            if (open.isOn(branch) && open.worktree.reads().isSerializable()) {
                return open.worktree;
            }
        }
        return null;
    }

    /** Notes a draft of this thread that has landed. */
    static void landed(Branch branch, Draft draft) {
        for (RunningFunction open = INNERMOST.get(); open != null; open = open.outer) {
            if (open.isOn(branch) && draft.moves()) {
                open.add(draft.base().tree(), draft.next().tree());
            }
        }
    }

    /** The function may go on after it has committed or cancelled its transaction. */
    private boolean isOn(Branch other) {
        return branch == other && !worktree.hasEnded();
    }

    private void add(Tree before, Tree after) {
        if (ownCommits.isEmpty()) {
            LOG.warn(
                    "the function of a transaction has made a separate commit on branch '{}'. That commit stays if the transaction fails, and"
                            + " is repeated if the function runs again; {}",
                    branch.name(),
                    REMEDY);
        }
        int last = ownCommits.size() - 1;
        if (last >= 0 && ownCommits.get(last).after() == before) {
            ownCommits.set(last, new Change(ownCommits.get(last).before(), after));
        } else {
            ownCommits.add(new Change(before, after));
        }
    }

    /** Returns the changes that the thread has committed so far, oldest first. */
    public List<Change> ownCommits() {
        return ownCommits;
    }

    @Override
    public void close() {
        INNERMOST.set(outer);
        count(-1);
    }

    private void count(int change) {
        if (worktree.reads().isSerializable()) {
            branch.serializableFunctions.addAndGet(change);
        }
    }
}
