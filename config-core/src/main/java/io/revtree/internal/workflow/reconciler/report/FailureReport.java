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
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Result;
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
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The failures of one reconciler in groups. All targets are counted, and a bounded number are traced. For one use by one thread. */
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
    private final BiPredicate<String, String> isKnowable;
    private final Timeline timeline;
    private final Map<Kind, Map<String, String>> errors = new EnumMap<>(Kind.class);
    private final Map<String, Long> dueSince = new HashMap<>();

    /** @param isKnowable whether the caller may know all that the calls for a target get from a path */
    FailureReport(
            String name,
            LedgerRecords records,
            VisibleTargets visible,
            BiPredicate<String, String> isKnowable,
            Timeline timeline) {
        this.isKnowable = isKnowable;
        this.name = name;
        this.records = records;
        this.visible = visible;
        this.timeline = timeline;
    }

    /** Returns the largest groups. The functions return errors and commits as the caller may see them. */
    List<FailureGroup> groups(Function<TargetState, @Nullable String> errorOf, Function<CommitObject, Commit> shown) {
        // The reasons of brakes and halts tell of other targets.
        boolean holdsRemovals = visible.isAll() && records.header().getPause() == Header.Pause.REMOVALS;
        records.pending().filter(row -> visible.has(row.path())).forEach(row -> {
            String error = errorOf.apply(row);
            if (error != null) {
                add(row.isDrifted() || row.isDisputed() ? Kind.DRIFT : Kind.CALL, row.path(), error, row.since());
            } else if (holdsRemovals && row.countsAsRemoval()) {
                add(Kind.REMOVAL, row.path(), "", row.since());
            }
        });
        if (visible.isAll()) {
            records.rolloutState().halts.values().stream()
                    .filter(halt -> !halt.isStop())
                    .forEach(this::addFailedMembers);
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
                .flatMap(path -> Stream.ofNullable(records.carrier(path)))
                .filter(RolloutTarget::isSuspect)
                .forEach(failed -> add(
                        Kind.WAVE,
                        failed.path(),
                        halt.error().isEmpty() ? halt.reason() : halt.error(),
                        failed.load().since()));
    }

    private void add(Kind kind, String path, String error, long since) {
        if (dueSince.putIfAbsent(path, since) == null) {
            errors.computeIfAbsent(kind, absent -> new LinkedHashMap<>()).put(path, error);
        }
    }

    private FailureGroup traced(Alike group, int comparisons, Function<CommitObject, Commit> shown) {
        List<String> sample = new ArrayList<>(group.kind == Kind.DRIFT ? List.of() : group.paths);
        Collections.shuffle(sample, new Random(0)); // neighbours tend to share their history
        CauseSearch search = new CauseSearch(timeline, isKnowable, comparisons);
        Map<CommitObject, Integer> changed = new TreeMap<>(Comparator.comparingLong(CommitObject::sequence));
        Map<Long, Integer> changedFirst = new HashMap<>();
        int examined = 0;
        int unchanged = 0;
        int unknown = 0;
        for (; examined < Math.min(sample.size(), EXAMINED_MAX) && !search.isSpent(); examined++) {
            String path = sample.get(examined);
            Result last = Objects.requireNonNullElse(records.result(path), Result.getDefaultInstance());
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
