package io.revtree.internal.workflow.report;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigPath;
import io.revtree.CorruptObjectException;
import io.revtree.FaultKind;
import io.revtree.ReconcilerException;
import io.revtree.internal.bridge.FailureGroup;
import io.revtree.internal.bridge.OwnTargets;
import io.revtree.internal.commit.branch.DeadlineGuard;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.diff.DetachedNode;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.SetState;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.due.CommitState;
import io.revtree.internal.workflow.due.Read;
import io.revtree.internal.workflow.due.Records;
import io.revtree.internal.workflow.due.Step;
import io.revtree.internal.workflow.due.Timeline;
import io.revtree.internal.workflow.due.VisibleTargets;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.internal.workflow.rollout.Holds;
import io.revtree.internal.workflow.rollout.RolloutReport;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.Result;
import io.revtree.status.Arrival;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Rollouts;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.status.TargetStatus.State;
import io.revtree.status.Unsent;
import io.revtree.store.BlobId;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The answers for operators from the records of one reconciler, after they were compared with a head in memory. Thread-safe. */
public final class LedgerReport {

    /** The most reports that are kept for callers who see a part of the tree. */
    private static final int PARTS_MAX = 100;

    private final String name;
    private final Records records;
    private final Holds holds;
    private final @Nullable CommitState head;
    private final @Nullable String problem;
    private final Map<BlobId, Progress> progress = new ConcurrentHashMap<>();

    private final VisibleTargets visible;
    private final Map<SetState, LedgerReport> parts = new ConcurrentHashMap<>();
    private volatile @Nullable Totals totals;
    private volatile @Nullable List<FailureGroup> failures;

    /** The sums over all pending targets. The lists have the first commit that each due or failing target needs. */
    private record Totals(
            long targets,
            long drifted,
            long oldest,
            List<Long> due,
            List<Long> failing,
            @Nullable Rollouts rollouts,
            long notFetched) {}

    /** Takes records that are not edited any more, and either their head or the reason why there is none. */
    public LedgerReport(
            String name, Records records, Holds holds, @Nullable CommitState head, @Nullable String problem) {
        this(name, records, holds, head, problem, VisibleTargets.ALL);
    }

    private LedgerReport(
            String name,
            Records records,
            Holds holds,
            @Nullable CommitState head,
            @Nullable String problem,
            VisibleTargets visible) {
        this.visible = visible;
        this.name = name;
        this.records = records;
        this.holds = holds;
        this.head = head;
        this.problem = problem;
    }

    /**
     * Returns the report for a caller who sees some nodes.
     *
     * @param fallback returns the tree by whose schema paths are read if the reconciler has no head
     */
    public LedgerReport within(NodeSet nodes, Supplier<Tree> fallback) {
        SetState root = nodes == NodeSet.ALL ? null : (head == null ? fallback.get() : head.tree()).rootIn(nodes);
        if (root == null || root.isAll()) {
            return this;
        }
        if (parts.size() >= PARTS_MAX) {
            parts.clear();
        }
        return parts.computeIfAbsent(
                root,
                unused -> new LedgerReport(
                        name,
                        records,
                        holds,
                        head,
                        problem == null ? null : "it cannot work; an admin sees why",
                        new VisibleTargets(root)));
    }

    /** Returns whether the passing of time alone has changed no answer. */
    public boolean isValidAt(Instant now) {
        return holds.isValidAt(now);
    }

    /** Refuses the move of a node that leaves a place with a held target, or with that of an agent. */
    public void admitMove(ConfigPath from, ConfigPath vacated) {
        String place = spelled(vacated.toString());
        if (records.hasAgents() && !records.targetsAt(place, "", false, 1).isEmpty()) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT,
                    from + " cannot be moved, because the agents of the reconciler " + name
                            + " know their targets by path; add a node at the new path, point its agent there, and then remove the old node");
        }
        conditions().admitMove(from, place);
    }

    private RolloutConditions conditions() {
        return new RolloutConditions(name, records, holds);
    }

    private RolloutReport rollouts() {
        return new RolloutReport(name, holds, visible.isAll());
    }

    /** Returns false if damage may hide targets. */
    public boolean isComplete() {
        return !records.header().getIncomplete();
    }

    /** Returns the status. The reason why this process cannot write to the store may also be why there is no instance. */
    public ReconcilerStatus status(
            @Nullable String instance, @Nullable Instant lastSeen, @Nullable String writeProblem) {
        Totals sums = totals();
        return new ReconcilerStatus(
                name,
                records.header().getPattern(),
                records.header().getBranch(),
                head == null ? null : new CommitId(head.commit().id()),
                sums.targets,
                sums.due.size(),
                sums.failing.size(),
                sums.drifted,
                sums.due.isEmpty() ? null : CommitObject.instant(sums.oldest),
                visible.isAll() ? whyPaused(name, records) : whyPausedWithoutCounts(),
                instance,
                lastSeen,
                problem(instance == null && !sums.due.isEmpty() ? writeProblem : null),
                sums.rollouts,
                records.hasAgents() ? sums.notFetched : null);
    }

    private @Nullable String problem(@Nullable String writeProblem) {
        if (problem != null) {
            return problem;
        } else if (!isComplete()) {
            return "a damaged part of the tree may hide targets, and only the others are served; run revtree verify";
        }
        return writeProblem == null ? null : "the store takes no writes" + (visible.isAll() ? ": " + writeProblem : "");
    }

    public static @Nullable String whyPaused(String name, Records records) {
        Header.Builder header = records.header();
        String resume = "revtree resume " + name;
        if (header.getUrgent() > 0 && records.passesUrgent()) {
            resume += "; the calls for a commit that was taken back are not held (" + header.getUrgent() + " left)";
        }
        return switch (header.getPause()) {
            case NONE -> null;
            case OPERATOR -> "paused by " + header.getPausedBy() + "; go on with " + resume;
            case FAILURES ->
                "paused because too many targets failed (" + header.getFailures()
                        + " now); mend the cause, and go on with " + resume;
            case REMOVALS ->
                "paused instead of removing more than half of the targets (" + header.getRemovals() + " of "
                        + records.resultCount() + " now); restore them or accept that, and go on with " + resume;
            case COPY ->
                "paused because this tree is a copy or a restored backup, or its store has lost writes, so all targets are due;"
                        + " check the tree, make sure that no other tree drives the devices, and go on with " + resume;
            case UNRECOGNIZED -> "paused by a newer program; go on with " + resume;
        };
    }

    private @Nullable String whyPausedWithoutCounts() {
        Header.Builder header = records.header();
        return switch (header.getPause()) {
            case NONE -> null;
            case OPERATOR -> "paused by " + header.getPausedBy() + "; an admin can resume it";
            default -> "paused by a brake; an admin can resume it";
        };
    }

    private Totals totals() {
        Totals known = totals;
        if (known == null) {
            List<Pending> all = records.pending()
                    .filter(row -> visible.has(Records.path(row)))
                    .toList();
            List<Pending> due = all.stream().filter(row -> !row.getDrifted()).toList();
            long withoutResult = all.stream().filter(row -> !row.getHasResult()).count();
            known = new Totals(
                    visible.isAll()
                            ? records.resultCount() + withoutResult
                            : visible.targetsAt(records, "/", "", false, Long.MAX_VALUE)
                                    .size(),
                    all.size() - due.size(),
                    due.stream().mapToLong(Pending::getSinceTime).min().orElse(0),
                    due.stream().map(Pending::getSince).toList(),
                    due.stream()
                            .filter(row -> !row.getError().isEmpty())
                            .map(Pending::getSince)
                            .toList(),
                    rollouts().status(due),
                    due.stream().filter(this::isNotFetched).count());
            totals = known;
        }
        return known;
    }

    /**
     * Returns how far commits have arrived.
     *
     * @param isShown whether the caller may know that a commit was rolled back
     */
    public List<Arrival> arrivals(
            Repository repository,
            List<CommitObject> commits,
            Predicate<CommitObject> isShown,
            DeadlineGuard deadlines) {
        CommitObject newest = head().commit();
        Timeline timeline = new Timeline(repository, head());
        Totals sums = totals();
        // A rollback names its commit by the sequence, which a commit of a merged branch can have too.
        List<CommitObject> own = commits.stream()
                .filter(commit -> repository.commits().isFirstParentAncestor(commit, newest))
                .toList();
        Map<Long, CommitObject> rollbacks = timeline.rollbacksAfter(
                own.stream().mapToLong(CommitObject::sequence).min().orElse(newest.sequence()));
        NavigableMap<Long, Long> undecided = rollbacks(deadlines);
        HiddenTargets hiddenTargets = new HiddenTargets(records, visible, timeline);
        return commits.stream()
                .map(commit -> {
                    long at = timeline.arrivalOf(commit);
                    CommitObject rollback = own.contains(commit) ? rollbacks.get(at) : null;
                    List<Pending> hidden = hiddenTargets.waitingFor(at);
                    long unlisted = hidden.size() + (at < 0 || isComplete() ? 0L : 1L);
                    return new Arrival(
                            new CommitId(commit.id()),
                            at >= 0,
                            at >= 0 ? sums.targets + unlisted : 0,
                            sums.due.stream().filter(since -> since <= at).count()
                                    + covered(repository, at, undecided)
                                            .waiting(records)
                                            .size()
                                    + unlisted,
                            sums.failing.stream().filter(since -> since <= at).count()
                                    + hidden.stream()
                                            .filter(row -> !row.getError().isEmpty())
                                            .count(),
                            rollback != null && isShown.test(commit) ? new CommitId(rollback.id()) : null);
                })
                .toList();
    }

    /** Returns the state of the targets that a commit made due. */
    public Progress progress(Repository repository, CommitObject commit, DeadlineGuard deadlines) {
        if (head == null || !repository.commits().isFirstParentAncestor(commit, head.commit())) {
            return Progress.UNKNOWN;
        }
        Progress known = progress.get(commit.id());
        if (known == null) {
            Step step = new Timeline(repository, head).stepTo(commit.sequence());
            if (step == null) {
                return Progress.UNKNOWN;
            }
            known = progress(step);
            progress.put(commit.id(), known);
        }
        return covered(repository, commit.sequence(), rollbacks(deadlines)).limit(known, records);
    }

    public Map<CommitId, OwnTargets> ownTargets(
            Repository repository, List<CommitObject> commits, OwnTargetIndex index, DeadlineGuard deadlines) {
        NavigableMap<Long, Long> undecided = rollbacks(deadlines);
        LongFunction<List<String>> covered =
                at -> covered(repository, at, undecided).waiting(records);
        return index.of(commits, records, new Timeline(repository, head()), visible, covered);
    }

    private NavigableMap<Long, Long> rollbacks(DeadlineGuard deadlines) {
        try {
            return deadlines.rollbacks(records.header().getBranch(), head().commit());
        } catch (CorruptObjectException e) {
            return Collections.emptyNavigableMap(); // damaged deadlines confirm nothing, and roll nothing back
        }
    }

    private CoveredTargets covered(Repository repository, long sequence, NavigableMap<Long, Long> rollbacks) {
        return new CoveredTargets(repository, records, new Timeline(repository, head()), sequence, rollbacks);
    }

    private Progress progress(Step step) {
        long at = step.sequence();
        Set<String> targets = step.madeDue(
                records, reader -> reader.getFrom() <= at && (reader.getUntil() == 0 || at < reader.getUntil()));
        // A copy does not know what the devices have, not even those that it has no record of.
        boolean isApplied =
                !targets.isEmpty() && isComplete() && records.header().getPause() != Header.Pause.COPY;
        for (String path : targets) {
            Pending row = records.pending(path);
            if (row != null && !row.getDrifted() && row.getSince() <= at) {
                if (row.getRefusedBefore() > at) {
                    return new Progress(true, false, path, row.getError());
                }
                isApplied = false;
            }
        }
        return conditions().limit(new Progress(!targets.isEmpty(), isApplied, null, null), at, targets);
    }

    /** Returns the largest groups of failures, with commits as the caller sees them. */
    public List<FailureGroup> failures(Repository repository, Function<CommitObject, Commit> shown) {
        List<FailureGroup> known = failures;
        if (known == null) {
            known = new FailureReport(name, records, visible, new Timeline(repository, head()))
                    .groups(
                            holds,
                            row -> {
                                String path = Records.path(row);
                                return error(path, row, visible.isAll() ? null : records.result(path));
                            },
                            shown);
            failures = known;
        }
        return known;
    }

    public List<TargetStatus> targets(TargetQuery query, boolean hasInstance) {
        String after = Objects.requireNonNullElse(query.after(), "");
        return visible.targetsAt(records, spelled(query.below()), after, query.isPendingOnly(), query.limit()).stream()
                .map(path -> Objects.requireNonNull(recorded(path, hasInstance)))
                .toList();
    }

    public @Nullable TargetStatus target(String path, boolean hasInstance) {
        return recorded(spelled(path), hasInstance);
    }

    private @Nullable TargetStatus recorded(String path, boolean hasInstance) {
        Result result = records.result(path);
        Pending pending = records.pending(path);
        if ((result == null && pending == null) || !visible.has(path)) {
            return null;
        }
        var applied = result != null && result.hasApplied() ? result.getApplied() : null;
        Pending row = Objects.requireNonNullElse(pending, Pending.getDefaultInstance());
        String held = rollouts().whyHeld(row);
        State state = pending == null ? applied() : held != null ? State.DUE : state(pending, hasInstance);
        return new TargetStatus(
                path,
                state,
                row.getRemoved(),
                applied == null ? null : new CommitId(RecordIds.id(applied.getCommit())),
                applied == null ? null : CommitObject.instant(applied.getTime()),
                pending == null ? null : CommitObject.instant(row.getSinceTime()),
                row.getAttempts(),
                error(path, row, result),
                state == State.RETRYING ? CommitObject.instant(row.getNextTry()) : null,
                row.getLastAttempt() == 0 ? null : CommitObject.instant(row.getLastAttempt()),
                held,
                records.hasAgents() ? pending != null && isNotFetched(pending) : null);
    }

    private boolean isNotFetched(Pending row) {
        return records.hasAgents() && state(row, true) == State.DUE && holds.of(row) == null && !records.isPaused(row);
    }

    /** An error can quote everything that its call was given. */
    private @Nullable String error(String path, Pending row, @Nullable Result call) {
        if (row.getError().isEmpty()) {
            return null;
        } else if (!visible.hasWhole(path)) {
            return "the error is for those who may read all of the target";
        }
        Stream<String> given = Stream.concat(
                Stream.of(row.getMovedFrom(), row.getMovedTo()).filter(other -> !other.isEmpty()),
                Stream.ofNullable(call)
                        .flatMap(last -> last.getReadsList().stream())
                        .map(read -> new Read(read.getRead()).path().toString()));
        return visible.isAll() || given.allMatch(visible::hasWhole)
                ? row.getError()
                : "the error is for those who may read all that the call has read";
    }

    /** Without a head, no target is known to be applied. */
    private State applied() {
        return head == null ? State.DUE : State.APPLIED;
    }

    private static State state(Pending row, boolean hasInstance) {
        if (row.hasOpen()) {
            return hasInstance ? State.RUNNING : State.DUE;
        }
        if (row.getWaits()) {
            return row.getDrifted() ? State.DRIFTED : State.FAILED;
        }
        return row.getNextTry() == 0 ? State.DUE : State.RETRYING;
    }

    public Unsent unsent(String given) {
        CommitState state = head();
        String path = spelled(given);
        if (!visible.has(path)) {
            throw notATarget(name, records, path);
        }
        Result last = records.result(path);
        if (records.pending(path) == null) {
            if (last == null) {
                throw notATarget(name, records, path);
            }
            return new Unsent(List.of(), List.of());
        }
        Result result = Objects.requireNonNullElse(last, Result.getDefaultInstance());
        ConfigPath at = ConfigPath.parse(path);
        return new Unsent(
                new DetachedNode(
                                state.tree(),
                                at,
                                result.hasApplied() ? result.getApplied().getState() : null)
                        .changes().stream()
                                .filter(change -> visible.has(change.path()))
                                .toList(),
                Records.appliedReads(result).stream()
                        .filter(read -> !state.isSame(read))
                        .map(read -> new Read(read.getRead()).path())
                        .filter(read -> !read.startsWith(at))
                        .map(ConfigPath::toString)
                        .filter(visible::hasWhole)
                        .distinct()
                        .toList());
    }

    public static ReconcilerException notATarget(String name, Records records, String path) {
        return new ReconcilerException(
                FaultKind.NOT_FOUND,
                path + " is not a target of the reconciler " + name + "; give an existing node of "
                        + records.header().getPattern());
    }

    String spelled(String path) {
        ConfigPath parsed = ConfigPath.parse(path);
        return (head == null ? parsed : head.tree().spelled(parsed)).toString();
    }

    private CommitState head() {
        if (head == null) {
            throw new ReconcilerException(FaultKind.CONFLICT, "the reconciler " + name + " cannot work: " + problem);
        }
        return head;
    }
}
