package io.revtree.internal.workflow.reconciler.report;

import io.revtree.Commit;
import io.revtree.internal.bridge.FailureGroup;
import io.revtree.internal.bridge.FailureGroup.Kind;
import io.revtree.internal.bridge.FailureGroup.SuspectCommit;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.PauseState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The failures of one reconciler in groups of similar errors, each with the commits that may have caused it. All targets are counted, but the
 * commits are searched only for a sample. For one use by one thread.
 */
final class FailureReport {

    private static final int GROUPS_MAX = 20;
    private static final int PATHS_MAX = 5;
    private static final int EXAMINED_MAX = 200;
    private static final int SUSPECTS_MAX = CauseSearch.FOUND_MAX - 1;

    /** The comparisons of a node or a read that all groups share. */
    private static final int COMPARISONS_MAX = 6_000;

    private record Alike(Kind kind, String error, List<String> paths) {}

    private final String name;
    private final LedgerRecords records;
    private final VisibleTargets visible;
    private final Redaction redaction;
    private final Timeline timeline;
    private final Map<Kind, Map<String, String>> errors = new EnumMap<>(Kind.class);
    private final Map<String, Long> dueSince = new HashMap<>();

    FailureReport(LedgerView view, Timeline timeline) {
        this.name = view.name();
        this.records = view.records();
        this.visible = view.visible();
        this.redaction = view.redaction();
        this.timeline = timeline;
    }

    /** Returns the largest groups. The function returns a commit as the caller may see it. */
    List<FailureGroup> groups(Function<CommitObject, Commit> shown) {
        // The reasons of brakes and halts tell of other targets.
        boolean holdsRemovals = visible.isAll() && records.pause().reason() == PauseState.Reason.REMOVALS;
        records.targets().all().filter(row -> visible.has(row.path())).forEach(row -> {
            String error = redaction.error(row);
            if (error != null) {
                add(row.isDrifted() || row.isDisputed() ? Kind.DRIFT : Kind.CALL, row.path(), error, row.since());
            } else if (holdsRemovals && row.countsAsRemoval()) {
                add(Kind.REMOVAL, row.path(), "", row.since());
            }
        });
        if (visible.isAll()) {
            records.rollouts().halts().stream().filter(halt -> !halt.isStop()).forEach(this::addFailedMembers);
        }

        List<Alike> all = new ArrayList<>();
        errors.forEach((kind, byPath) -> SimilarErrors.group(byPath)
                .forEach(paths -> all.add(new Alike(kind, byPath.getOrDefault(paths.get(0), ""), paths))));
        return all.stream()
                .sorted(Comparator.comparing((Alike each) -> each.kind == Kind.DRIFT)
                        .thenComparing(each -> each.kind == Kind.CALL)
                        .thenComparingInt(each -> -each.paths.size()))
                .limit(GROUPS_MAX)
                .map(each -> traced(each, COMPARISONS_MAX / Math.min(all.size(), GROUPS_MAX), shown))
                .toList();
    }

    private void addFailedMembers(Halt halt) {
        halt.targets().stream()
                .flatMap(path -> Stream.ofNullable(records.rollouts().target(path)))
                .filter(RolloutTarget::isBlocker)
                .forEach(failed -> add(
                        Kind.WAVE,
                        failed.path(),
                        halt.error().isEmpty() ? halt.reason() : halt.error(),
                        failed.pending().since()));
    }

    private void add(Kind kind, String path, String error, long since) {
        if (dueSince.putIfAbsent(path, since) == null) {
            errors.computeIfAbsent(kind, absent -> new LinkedHashMap<>()).put(path, error);
        }
    }

    private FailureGroup traced(Alike group, int comparisons, Function<CommitObject, Commit> shown) {
        List<String> sample = new ArrayList<>(group.kind == Kind.DRIFT ? List.of() : group.paths);
        Collections.shuffle(sample, new Random(0)); // neighbours tend to share their history
        CauseSearch search = new CauseSearch(timeline, redaction::showsWhole, comparisons);
        Map<CommitObject, Integer> changed = new TreeMap<>(Comparator.comparingLong(CommitObject::sequence));
        Map<Long, Integer> changedFirst = new HashMap<>();
        int examined = 0;
        int unchanged = 0;
        int unknown = 0;
        for (; examined < Math.min(sample.size(), EXAMINED_MAX) && !search.isSpent(); examined++) {
            String path = sample.get(examined);
            CallResult last = Objects.requireNonNullElse(records.result(path), CallResult.NONE);
            List<CommitObject> causes =
                    search.causes(path, last, dueSince.getOrDefault(path, 0L), group.kind == Kind.WAVE);
            if (causes == null) {
                unknown++;
            } else if (causes.isEmpty()) {
                unchanged++;
            } else {
                changedFirst.merge(causes.get(0).sequence(), 1, Integer::sum);
                causes.forEach(commit -> changed.merge(commit, 1, Integer::sum));
            }
        }

        // A later commit to the whole fleet changes as many of them as the one that broke them.
        List<SuspectCommit> suspects = changed.entrySet().stream()
                .sorted(Comparator.comparingInt(
                        each -> -changedFirst.getOrDefault(each.getKey().sequence(), 0)))
                .limit(SUSPECTS_MAX)
                .map(each -> new SuspectCommit(shown.apply(each.getKey()), each.getValue()))
                .toList();
        return new FailureGroup(
                name,
                group.kind,
                group.error,
                group.paths.size(),
                group.paths.stream().limit(PATHS_MAX).toList(),
                examined,
                unchanged,
                unknown,
                suspects,
                changed.size() > SUSPECTS_MAX);
    }
}
