package io.revtree.internal.workflow.reconciler.report;

import io.revtree.PrunedRevisionException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.records.RecordIds;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The search for the commits that have changed failing targets, or their reads. It bisects history, so a commit costs O(log n)
 * comparisons. If two commits cancel each other out, both may be missed. Not thread-safe.
 */
final class CauseSearch {

    /** The number of commits after which the search for one target ends. */
    static final int FOUND_MAX = 6;

    private final Timeline timeline;
    private final BiPredicate<String, String> isKnowable;
    private int comparisonsLeft;

    /**
     * @param isKnowable whether the caller may know all that the calls for a target get from a path
     * @param comparisons the number of comparisons after which the search is spent
     */
    CauseSearch(Timeline timeline, BiPredicate<String, String> isKnowable, int comparisons) {
        this.comparisonsLeft = comparisons;
        this.timeline = timeline;
        this.isKnowable = isKnowable;
    }

    /** Returns whether no further target should be searched. */
    boolean isSpent() {
        return comparisonsLeft <= 0;
    }

    /**
     * Returns the commits that have changed a target, oldest first; null if they cannot be known.
     *
     * @param last its last call
     * @param since the sequence at which it became due; 0 if that is unknown
     * @param isApplied whether the call has succeeded, and a check has failed afterwards
     */
    @Nullable
    List<CommitObject> causes(String path, CallResult last, long since, boolean isApplied) {
        List<Read> reads = last.knownReads();
        if (!isKnowable.test(path, path)
                || !reads.stream()
                        .allMatch(read -> isKnowable.test(path, read.path().toString()))) {
            return null;
        }
        // Commits after the failed call cannot have caused it.
        long head = timeline.head().commit().sequence();
        boolean isCalled = (isApplied || last.hasFailed()) && last.givenCommit() >= since;
        long until = isCalled ? Math.min(last.givenCommit(), head) : head;
        try {
            // A retry makes a target due at the head, which need not have changed it.
            CommitState first = timeline.at(Math.min(since, until));
            boolean isRetry = !isApplied && first != null && hasAppliedState(first, path, last);
            List<CommitObject> found = new ArrayList<>();

            // The first commit is searched apart, so that it is also found if its revert has not helped.
            return since <= until
                            && (isRetry || (since > 0 && bisect(path, reads, since - 1, since, found)))
                            && bisect(path, reads, since, until, found)
                    ? found
                    : null;
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return null;
        }
    }

    private static boolean hasAppliedState(CommitState state, String path, CallResult last) {
        return last.hasApplied()
                && (RecordIds.id(last.applied().commit()).equals(state.commit().id())
                        || (state.has(path)
                                && state.content(path).equals(last.applied().content())
                                && last.appliedReads().stream().allMatch(state::isSame)));
    }

    /** Adds the changing commits after one sequence and up to another. Returns false if it needs a pruned one. */
    private boolean bisect(String path, List<Read> reads, long from, long to, List<CommitObject> found) {
        if (from == to || found.size() >= FOUND_MAX) {
            return true;
        }
        CommitState before = timeline.at(from);
        CommitState after = timeline.at(to);
        if (before == null || after == null) {
            return false;
        }
        comparisonsLeft -= 1 + reads.size();
        CommitStep step = new CommitStep(before, after);
        List<Read> changed = reads.stream().filter(step::changes).toList();
        if (changed.isEmpty() && !step.changesNode(path)) {
            return true;
        }
        if (to - from > 1) {
            long middle = (from + to) / 2;
            return bisect(path, changed, from, middle, found) && bisect(path, changed, middle, to, found);
        }
        if (!after.commit().isSchemaUpgrade() || new CommitStep(after.layeredAs(before), after).changesNode(path)) {
            found.add(after.commit());
        }
        return true;
    }
}
