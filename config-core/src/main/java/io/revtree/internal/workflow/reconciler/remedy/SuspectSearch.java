package io.revtree.internal.workflow.reconciler.remedy;

import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.rollout.PlaceDiff;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The search for the commits behind the changes of failed targets. Each result is a set of sequences, the newest first. Not thread-safe.
 *
 * <p>A {@link Change} names only the commit that has made its last value. Suppose commit 5 sets {@code mtu=90}, and commit 6 corrects it to an
 * equally bad 91. The revert of 6 alone would bring 90 back, so the history between the passed input and the failed call is searched too.
 */
final class SuspectSearch {

    /** The number of commits for one target above which its failure has too many possible causes for a revert. */
    static final int PER_TARGET_MAX = 10;

    private static final int PASSED_MAX = 3;

    /** The number of targets whose history is searched. The others contribute the commits that their changes name. */
    private static final int SEARCHED_MAX = 20;

    /** The limit on the commits that are found for one target. */
    private static final int EXAMINED_MAX = 100;

    private final LedgerRecords records;
    private final Timeline timeline;

    SuspectSearch(LedgerRecords records, Timeline timeline) {
        this.records = records;
        this.timeline = timeline;
    }

    /**
     * The commits that some targets have received and not passed.
     *
     * @param areTooMany whether one of the targets has more than {@link #PER_TARGET_MAX}, as after a long absence
     */
    record Suspects(NavigableSet<Long> sequences, boolean areTooMany) {}

    static NavigableSet<Long> commitsOf(Stream<Change> changes) {
        return changes.map(Change::commit)
                .filter(sequence -> sequence > 0)
                .collect(Collectors.toCollection(SuspectSearch::newestFirst));
    }

    static NavigableSet<Long> newestFirst() {
        return new TreeSet<>(Comparator.reverseOrder());
    }

    Suspects received(List<RolloutTarget> failed) {
        NavigableSet<Long> all = commitsOf(failed.stream().flatMap(target -> target.failedWith().stream()));
        boolean areTooMany = false;
        for (RolloutTarget target : failed.subList(0, Math.min(failed.size(), SEARCHED_MAX))) {
            NavigableSet<Long> own = commitsOf(target.failedWith().stream());
            if (!own.isEmpty() && target.pending().since() > 0) {
                changing(target, target.pending().since() - 1, own.first())
                        .filter(step -> changesFailedPlace(step, target))
                        .limit(PER_TARGET_MAX + 1)
                        .forEach(step -> own.add(step.sequence()));
            }
            areTooMany |= own.size() > PER_TARGET_MAX;
            all.addAll(own);
        }
        return new Suspects(all, areTooMany);
    }

    /** Returns the last commits that some targets have passed, without the one that has added a target. */
    NavigableSet<Long> passedBefore(List<RolloutTarget> failed) {
        return failed.stream()
                .limit(SEARCHED_MAX)
                .flatMap(target -> changing(target, 0, target.pending().since() - 1)
                        .limit(PASSED_MAX)
                        .takeWhile(step -> step.before().has(target.path())))
                .map(CommitStep::sequence)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .limit(PASSED_MAX)
                .collect(Collectors.toCollection(SuspectSearch::newestFirst));
    }

    /** Returns the newest commits in a range that have changed a target or its reads. Two that cancel each other out may both be missed. */
    private Stream<CommitStep> changing(RolloutTarget target, long after, long upTo) {
        Deque<Range> open = new ArrayDeque<>(List.of(new Range(after, upTo)));
        List<Read> reads = reads(target);
        return Stream.generate(() -> bisect(open, target.path(), reads))
                .takeWhile(Optional::isPresent)
                .limit(EXAMINED_MAX)
                .map(Optional::orElseThrow)
                .filter(step -> !step.after().commit().isSchemaUpgrade());
    }

    private record Range(long after, long upTo) {}

    /** Halves the newest of some ranges until a single commit is left. A range whose beginning is pruned may have changed anything. */
    private Optional<CommitStep> bisect(Deque<Range> open, String path, List<Read> reads) {
        while (!open.isEmpty()) {
            Range range = open.pop();
            CommitState last = range.after < range.upTo ? timeline.at(range.upTo) : null;
            CommitState first = last == null ? null : timeline.at(range.after);
            CommitStep step = first == null || last == null ? null : new CommitStep(first, last);
            if (last == null
                    || (step != null
                            && !step.changesNode(path)
                            && reads.stream().noneMatch(step::changes))) {
                continue;
            } else if (range.upTo - range.after > 1) {
                long middle = (range.after + range.upTo) / 2;
                open.push(new Range(range.after, middle));
                open.push(new Range(middle, range.upTo));
            } else if (step != null) {
                return Optional.of(step);
            }
        }
        return Optional.empty();
    }

    List<Read> reads(RolloutTarget target) {
        return Objects.requireNonNullElse(records.result(target.path()), CallResult.NONE)
                .knownReads();
    }

    /** A commit and its revert may lie among the others, in a place with which the target has not failed. */
    private boolean changesFailedPlace(CommitStep step, RolloutTarget target) {
        String path = target.path();
        Set<String> failed = target.failedWith().stream().map(Change::subject).collect(Collectors.toSet());
        if (reads(target).stream().anyMatch(read -> failed.contains(read.path().toString()) && step.changes(read))) {
            return true;
        } else if (!step.before().has(path) || !step.after().has(path)) {
            return step.changesNode(path);
        }
        return step.after()
                .unlessUnreadable(
                        () -> {
                            NodeType type = step.after().typeAt(path);
                            return new PlaceDiff(
                                            type,
                                            type.parse(
                                                    step.before().content(path).toByteArray()),
                                            type.parse(
                                                    step.after().content(path).toByteArray()))
                                    .changes().stream().map(Change::subject).anyMatch(failed::contains);
                        },
                        true);
    }
}
