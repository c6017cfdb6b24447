package io.revtree.internal.commit.branch;

import io.revtree.internal.tree.path.Tree;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The commits that a thread makes on a branch while it runs the function of a transaction, typically by writing {@code root.} for
 * {@code tx.}. Each run of the function would repeat them, so they must not be a reason to run it again. For one thread.
 */
public final class OwnCommits implements AutoCloseable {

    private static final ThreadLocal<@Nullable OwnCommits> INNERMOST = new ThreadLocal<>();

    /** The trees before and after one commit, or several with no other one between them. */
    public record Change(Tree before, Tree after) {}

    private final Branch branch;
    private final @Nullable OwnCommits outer = INNERMOST.get();
    private final List<Change> changes = new ArrayList<>();

    private OwnCommits(Branch branch) {
        this.branch = branch;
    }

    /** Records the commits of this thread until the result is closed. */
    public static OwnCommits record(Branch branch) {
        OwnCommits commits = new OwnCommits(branch);
        INNERMOST.set(commits);
        return commits;
    }

    /** Notes a draft of this thread that has landed. */
    static void landed(Branch branch, Draft draft) {
        for (OwnCommits open = INNERMOST.get(); open != null; open = open.outer) {
            if (open.branch == branch && draft.moves()) {
                open.add(draft.base().tree(), draft.next().tree());
            }
        }
    }

    private void add(Tree before, Tree after) {
        int last = changes.size() - 1;
        if (last >= 0 && changes.get(last).after() == before) {
            changes.set(last, new Change(changes.get(last).before(), after));
        } else {
            changes.add(new Change(before, after));
        }
    }

    /** Returns the changes so far, oldest first. */
    public List<Change> changes() {
        return changes;
    }

    @Override
    public void close() {
        INNERMOST.set(outer);
    }
}
