package io.revtree.internal.workflow.reconciler.due;

import io.revtree.PrunedRevisionException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The commits along the first parents of one head, by sequence. Where commits are pruned, a search answers with the earliest one possible.
 * Not thread-safe.
 */
public final class Timeline {

    private static final int STATES_KEPT_MAX = 1_024;

    /** The limit on the commits that are searched for rollbacks. The process that makes a rollback also notes it in the ledgers at once. */
    private static final int SEARCHED_MAX = 10_000;

    private final Repository repository;
    private final CommitState head;
    private final Map<Long, Optional<CommitState>> states = new HashMap<>();

    private final Map<Long, List<CommitStep>> rollbackSteps = new HashMap<>();

    public Timeline(Repository repository, CommitState head) {
        this.repository = repository;
        this.head = head;
    }

    public CommitState head() {
        return head;
    }

    /** A commit that a search has found. If it was pruned, its time is unknown, and that of the nearest later commit stands in. */
    public record Point(long sequence, long time) {}

    /**
     * Finds by bisection a commit that has a property, and whose parent does not. The head must have it.
     *
     * @param lowest the first sequence that can have the property; the answer is the lowest possible one if history is missing
     */
    public Point firstWith(long lowest, Predicate<CommitState> property) {
        long low = Math.min(lowest, head.commit().sequence());
        CommitObject high = head.commit();
        while (low < high.sequence()) {
            long middle = (low + high.sequence()) / 2;
            CommitState state = at(middle);
            try {
                if (state == null) {
                    break;
                } else if (property.test(state)) {
                    high = state.commit();
                } else {
                    low = middle + 1;
                }
            } catch (CorruptObjectException | PrunedRevisionException e) {
                break;
            }
        }
        return new Point(low, high.time());
    }

    /** Returns the sequence of the first commit that is a given one or has merged it; -1 if the branch does not contain it. */
    public long arrivalOf(CommitObject commit) {
        Commits commits = repository.commits();
        if (commits.isFirstParentAncestor(commit, head.commit())) {
            return commit.sequence();
        }
        if (!commits.descendsFrom(head.commit(), commit)) {
            return -1;
        }
        CommitObject first = head.commit();
        for (CommitObject parent = commits.parent(first);
                parent != null && commits.descendsFrom(parent, commit);
                parent = commits.parent(first)) {
            first = parent;
        }
        return first.sequence();
    }

    /** Returns the rollbacks after a sequence that have changed the tree, the oldest first. Only the newest commits are searched. */
    public List<CommitStep> rollbackStepsAfter(long sequence) {
        return rollbackSteps.computeIfAbsent(
                searchedAfter(sequence), after -> stepsAfter(after, commit -> commit.rollsBack() > 0));
    }

    /** Returns the rollbacks after a sequence, each under the sequence of the commit that it rolls back. Only the newest commits are searched. */
    public Map<Long, CommitObject> rollbacksAfter(long sequence) {
        Map<Long, CommitObject> found = new HashMap<>();
        commitsAfter(searchedAfter(sequence), commit -> commit.rollsBack() > 0)
                .forEach(commit -> found.put(commit.rollsBack(), commit));
        return found;
    }

    private long searchedAfter(long sequence) {
        return Math.max(sequence, head.commit().sequence() - SEARCHED_MAX);
    }

    /** Returns the steps of the wanted commits after a sequence that have changed the tree, the oldest first. */
    List<CommitStep> stepsAfter(long sequence, Predicate<CommitObject> isWanted) {
        List<CommitStep> found = new ArrayList<>();
        for (CommitObject commit : commitsAfter(sequence, isWanted)) {
            CommitStep step = stepTo(commit.sequence());
            if (step != null && !step.before().commit().root().equals(commit.root())) {
                found.add(0, step);
            }
        }
        return found;
    }

    /** Returns the wanted commits after a sequence, newest first. */
    private List<CommitObject> commitsAfter(long sequence, Predicate<CommitObject> isWanted) {
        List<CommitObject> found = new ArrayList<>();
        long count = head.commit().sequence() - sequence;
        Iterator<CommitObject> commits = repository.commits().firstParents(head.commit(), sequence + 1, count);
        for (long left = count; left > 0 && commits.hasNext(); left--) {
            CommitObject commit = commits.next();
            if (commit.sequence() <= sequence) {
                break;
            }
            if (isWanted.test(commit)) {
                found.add(commit);
            }
        }
        return found;
    }

    /** Returns the change of one commit; null if it or its parent was pruned. */
    public @Nullable CommitStep stepTo(long sequence) {
        CommitState after = at(sequence);
        CommitState before = after == null ? null : at(sequence - 1);
        return after == null || before == null ? null : new CommitStep(before, after);
    }

    /** Returns the state of a commit; null if it was pruned. */
    public @Nullable CommitState at(long sequence) {
        if (states.size() >= STATES_KEPT_MAX) {
            states.clear();
        }
        return states.computeIfAbsent(sequence, this::read).orElse(null);
    }

    private Optional<CommitState> read(long sequence) {
        try {
            CommitObject commit = repository.commits().ancestor(head.commit(), sequence);
            return Optional.of(head.ancestor(commit));
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return Optional.empty();
        }
    }
}
