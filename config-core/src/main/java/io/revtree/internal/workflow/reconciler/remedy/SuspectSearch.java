package io.revtree.internal.workflow.reconciler.remedy;

import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The search for the commits behind some changes of targets. Each result is a set of sequences, the newest first. Not thread-safe.
 *
 * <p>A {@link Change} names only the commit that has made its last value. Suppose commit 5 sets {@code mtu=90}, and commit 6 corrects it to an
 * equally bad 91. The revert of 6 alone would bring 90 back, so the {@link InputHistory} since the passed input is searched.
 */
record SuspectSearch(LedgerRecords records, Timeline timeline) {

    /** The number of commits for one target above which its failure has too many possible causes for a revert. */
    static final int PER_TARGET_MAX = 10;

    private static final int PASSED_MAX = 3;

    /** The number of targets whose history is searched. The others contribute the commits that their changes name. */
    static final int SEARCHED_MAX = 20;

    /**
     * The result of a search.
     *
     * @param areTooMany whether one of the targets has more than {@link #PER_TARGET_MAX} commits, as after a long absence
     */
    record Suspects(NavigableSet<Long> sequences, boolean areTooMany) {}

    static NavigableSet<Long> commitsOf(Stream<Change> changes) {
        return newestFirst(changes.map(Change::commit).filter(sequence -> sequence > 0));
    }

    static NavigableSet<Long> newestFirst(Stream<Long> sequences) {
        return sequences.collect(Collectors.toCollection(() -> new TreeSet<Long>(Comparator.reverseOrder())));
    }

    /** Returns the commits that have led from the passed inputs of some targets to some of their changes. */
    Suspects behind(List<RolloutTarget> targets, Function<RolloutTarget, List<Change>> changesOf) {
        NavigableSet<Long> all = newestFirst(Stream.empty());
        Set<Change> explained = new HashSet<>();
        boolean areTooMany = false;
        for (RolloutTarget target : targets.subList(0, Math.min(targets.size(), SEARCHED_MAX))) {
            List<Change> changes = changesOf.apply(target);
            NavigableSet<Long> named = commitsOf(changes.stream());
            // The values with which a target was added can only be reverted with its addition.
            long after = target.pending().since() - (target.isNew() ? 0 : 1);
            Set<Long> found = named.isEmpty() || target.pending().since() == 0
                    ? Set.of()
                    : history(target).causesOf(changes, after, named.first());
            if (!found.isEmpty()) {
                changes.stream().filter(change -> change.commit() > after).forEach(explained::add);
            }
            all.addAll(found);
            areTooMany |= found.size() > PER_TARGET_MAX;
        }
        all.addAll(commitsOf(targets.stream()
                .flatMap(target -> changesOf.apply(target).stream())
                .filter(change -> !explained.contains(change))));
        return new Suspects(all, areTooMany);
    }

    /** Returns the last commits that some targets have passed, and that are not reverted. */
    NavigableSet<Long> passedBefore(List<RolloutTarget> failed) {
        Stream<Long> last = failed.stream().limit(SEARCHED_MAX).flatMap(target -> {
            // A retry makes a target due at the head, which it has passed.
            boolean isRetried =
                    target.failedWith().stream().allMatch(change -> change.kind() == Change.Kind.REPETITION);
            long passed = target.pending().since() - (isRetried ? 0 : 1);
            return history(target)
                    .lastingAt(Math.min(passed, timeline.head().commit().sequence()))
                    .stream();
        });
        return newestFirst(newestFirst(last).stream().limit(PASSED_MAX));
    }

    InputHistory history(RolloutTarget target) {
        return new InputHistory(timeline, target.path(), records.result(target.path()));
    }
}
