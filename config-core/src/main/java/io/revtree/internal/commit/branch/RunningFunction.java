package io.revtree.internal.commit.branch;

import io.revtree.internal.tree.diff.ReadSet;
import io.revtree.internal.tree.path.Tree;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One run of the function of a transaction. It notices if the thread uses the branch instead of the transaction, typically by writing
 * {@code root.} for {@code tx.}. Each run would repeat such commits, so they must not be a reason to run the function again. For one thread.
 */
public final class RunningFunction implements AutoCloseable {

    private static final ThreadLocal<@Nullable RunningFunction> INNERMOST = new ThreadLocal<>();

    /** The trees before and after one commit, or several with no other one between them. */
    public record Change(Tree before, Tree after) {}

    private final Branch branch;
    private final ReadSet reads;
    private final @Nullable RunningFunction outer = INNERMOST.get();
    private final List<Change> ownCommits = new ArrayList<>();

    private RunningFunction(Branch branch, ReadSet reads) {
        this.branch = branch;
        this.reads = reads;
    }

    /** Observes this thread until the result is closed. */
    public static RunningFunction begin(Branch branch, ReadSet reads) {
        RunningFunction function = new RunningFunction(branch, reads);
        INNERMOST.set(function);
        return function;
    }

    /** Returns the reads of the serializable transaction whose function this thread runs on a branch; null if there is none. */
    public static @Nullable ReadSet serializableReads(Branch branch) {
        for (RunningFunction open = INNERMOST.get(); open != null; open = open.outer) {
            if (open.branch == branch && open.reads.isSerializable()) {
                return open.reads;
            }
        }
        return null;
    }

    /** Notes a draft of this thread that has landed. */
    static void landed(Branch branch, Draft draft) {
        for (RunningFunction open = INNERMOST.get(); open != null; open = open.outer) {
            if (open.branch == branch && draft.moves()) {
                open.add(draft.base().tree(), draft.next().tree());
            }
        }
    }

    private void add(Tree before, Tree after) {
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
    }
}
