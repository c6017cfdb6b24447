package io.revtree.internal.workflow.reconciler.report;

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
import io.revtree.internal.workflow.reconciler.device.Handovers;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.DeviceClaims;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.WaveClock;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.ledger.LedgerProtos.Header;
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
    private final LedgerRecords records;
    private final WaveClock clock;
    private final @Nullable CommitState head;
    private final @Nullable String problem;
    private final Map<BlobId, Progress> progress = new ConcurrentHashMap<>();

    private final VisibleTargets visible;

    /** Null for a caller who sees all nodes. */
    private final @Nullable VisibleLayers layers;

    private final Map<SetState, LedgerReport> parts = new ConcurrentHashMap<>();
    private volatile @Nullable Totals totals;
    private volatile @Nullable List<FailureGroup> failures;

    private volatile @Nullable RolloutReport rollouts;
    private volatile @Nullable Shown shown;

    /** The sums over all pending targets. */
    private record Totals(long targets, long drifted, List<TargetState> due) {}

    /** The further sums that only the status needs. */
    private record Shown(@Nullable Rollouts rollouts, long notFetched, long absent) {}

    /** Takes records that are not edited any more, and either their head or the reason why there is none. */
    public LedgerReport(
            String name, LedgerRecords records, WaveClock clock, @Nullable CommitState head, @Nullable String problem) {
        this(name, records, clock, head, problem, VisibleTargets.ALL, null);
    }

    private LedgerReport(
            String name,
            LedgerRecords records,
            WaveClock clock,
            @Nullable CommitState head,
            @Nullable String problem,
            VisibleTargets visible,
            @Nullable VisibleLayers layers) {
        this.layers = layers;
        this.visible = visible;
        this.name = name;
        this.records = records;
        this.clock = clock;
        this.head = head;
        this.problem = problem;
    }

    /**
     * Returns the report for a caller who sees some nodes.
     *
     * @param fallback returns the state by which paths and layers are read if the reconciler has no head
     */
    public LedgerReport within(Repository repository, NodeSet nodes, Supplier<CommitState> fallback) {
        if (nodes == NodeSet.ALL) {
            return this;
        }
        CommitState state = head == null ? fallback.get() : head;
        SetState root = state.tree().rootIn(nodes);
        if (root.isAll()) {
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
                        clock,
                        head,
                        problem == null ? null : "it cannot work; an admin sees why",
                        new VisibleTargets(root),
                        new VisibleLayers(repository, state, nodes)));
    }

    /** Returns whether the passing of time alone has changed no answer. */
    public boolean isValidAt(Instant now) {
        return clock.isValidAt(now);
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
        new RolloutConditions(name, records).admitMove(from, place, clock);
    }

    private RolloutReport rollouts() {
        RolloutReport known = rollouts;
        if (known == null) {
            known = new RolloutReport(name, records, clock);
            rollouts = known;
        }
        return known;
    }

    /** Returns false if damage may hide targets. */
    public boolean isComplete() {
        return !records.header().getIncomplete();
    }

    /** Returns the status. The reason why this process cannot write to the store may also be why there is no instance. */
    public ReconcilerStatus status(
            @Nullable String instance, @Nullable Instant lastSeen, @Nullable String writeProblem) {
        Totals sums = totals();
        Shown more = shown;
        if (more == null) {
            more = new Shown(
                    records.hasWaves() ? rollouts().status(sums.due, visible) : null,
                    sums.due.stream().filter(this::isNotFetched).count(),
                    records.hasAgents()
                            ? records.sightings().absent().filter(visible::has).count()
                            : sums.due.stream().filter(records::isAbsent).count());
            shown = more;
        }
        String options = StoredOptions.of(records.header()).toString();
        // Commits wait for a disputed target, but it shows as drifted.
        List<TargetState> due =
                sums.due.stream().filter(row -> !row.isDisputed()).toList();
        return new ReconcilerStatus(
                name,
                records.header().getPattern(),
                records.header().getBranch(),
                head == null ? null : new CommitId(head.commit().id()),
                sums.targets,
                due.size(),
                due.stream().filter(TargetState::hasError).count(),
                sums.drifted + sums.due.size() - due.size(),
                due.stream()
                        .map(TargetState::sinceTime)
                        .min(Long::compare)
                        .map(CommitObject::instant)
                        .orElse(null),
                visible.isAll() ? whyPaused(name, records) : whyPausedWithoutCounts(),
                instance,
                lastSeen,
                problem(instance == null && !sums.due.isEmpty() ? writeProblem : null),
                more.rollouts,
                records.hasAgents() ? more.notFetched : null,
                more.absent,
                visible.isAll() && !options.isEmpty() ? options : null);
    }

    private @Nullable String problem(@Nullable String writeProblem) {
        if (problem != null) {
            return problem;
        } else if (!isComplete()) {
            return "a damaged part of the tree may hide targets, and only the others are served; run revtree verify";
        }
        return writeProblem == null ? null : "the store takes no writes" + (visible.isAll() ? ": " + writeProblem : "");
    }

    public static @Nullable String whyPaused(String name, LedgerRecords records) {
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

    /** Returns the targets that need no call, but whose devices may have the state of another target. */
    private Stream<String> sharing() {
        return records.claims().sharing().filter(path -> records.pending(path) == null && visible.has(path));
    }

    /** Returns the drift of such a target; null for others. */
    private @Nullable String whyShared(String path) {
        return records.claims()
                .atDeviceOf(path, DeviceClaims.Role.CONFIGURES)
                .filter(other -> !other.equals(path))
                .findFirst()
                .map(other -> (visible.hasWhole(other) ? other : "another target") + " has the same "
                        + records.header().getIdentity()
                        + ", and the device keeps the state of only one; remove one of them, or correct that field")
                .orElse(null);
    }

    private Totals totals() {
        Totals known = totals;
        if (known == null) {
            List<TargetState> all =
                    records.pending().filter(row -> visible.has(row.path())).toList();
            List<TargetState> due = all.stream().filter(row -> !row.isDrifted()).toList();
            long withoutResult = all.stream().filter(row -> !row.hasResult()).count();
            known = new Totals(
                    visible.isAll()
                            ? records.resultCount() + withoutResult
                            : visible.targetsAt(records, "/", "", false, Long.MAX_VALUE)
                                    .size(),
                    all.size() - due.size() + sharing().count(),
                    due);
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
        // Without a check, a halt or a failure, a wait for a large roll-out need not read its carriers.
        boolean needsCarriers = RolloutReport.hasCheck(records) || RolloutReport.mayBeHalted(records);
        Arrivals arrivals = new Arrivals(records, visible, timeline, sums.due, needsCarriers ? rollouts() : null);
        return commits.stream()
                .map(commit -> {
                    long at = timeline.arrivalOf(commit);
                    CommitObject rollback = own.contains(commit) ? rollbacks.get(at) : null;
                    return arrivals.of(
                            new CommitId(commit.id()),
                            at,
                            sums.targets,
                            covered(repository, at, undecided).waiting(records).size(),
                            rollback != null && isShown.test(commit) ? new CommitId(rollback.id()) : null,
                            commits.size() == 1);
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
            CommitStep step = new Timeline(repository, head).stepTo(commit.sequence());
            if (step == null) {
                return Progress.UNKNOWN;
            }
            known = new CommitProgress(records, step).judge();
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

    /** Returns the largest groups of failures, with commits as the caller sees them. */
    public List<FailureGroup> failures(Repository repository, Function<CommitObject, Commit> shown) {
        List<FailureGroup> known = failures;
        if (known == null) {
            known = new FailureReport(name, records, visible, this::hasWhole, new Timeline(repository, head()))
                    .groups(
                            row -> {
                                String path = row.path();
                                return error(path, row, visible.isAll() ? null : records.result(path));
                            },
                            shown);
            failures = known;
        }
        return known;
    }

    public List<TargetStatus> targets(TargetQuery query, boolean hasInstance) {
        String after = Objects.requireNonNullElse(query.after(), "");
        String place = spelled(query.below());
        return Stream.concat(
                        visible.targetsAt(records, place, after, query.isPendingOnly(), query.limit()).stream(),
                        sharing()
                                .filter(path -> LedgerRecords.compare(path, after) > 0
                                        && ConfigPath.parse(path).startsWith(ConfigPath.parse(place))))
                .distinct()
                .sorted(LedgerRecords::compare)
                .limit(query.limit())
                .map(path -> Objects.requireNonNull(recorded(path, hasInstance)))
                .toList();
    }

    public @Nullable TargetStatus target(String path, boolean hasInstance) {
        return recorded(spelled(path), hasInstance);
    }

    private @Nullable TargetStatus recorded(String path, boolean hasInstance) {
        Result result = records.result(path);
        TargetState pending = records.pending(path);
        if ((result == null && pending == null) || !visible.has(path)) {
            return null;
        }
        var applied = result != null && result.hasApplied() ? result.getApplied() : null;
        TargetState row = Objects.requireNonNullElse(pending, TargetState.applied(path));
        String held = whyHeld(row);
        State state = pending == null ? applied() : held != null ? State.DUE : state(pending, hasInstance);
        String shared = pending == null ? whyShared(path) : null;
        return new TargetStatus(
                path,
                shared == null ? state : State.DRIFTED,
                row.isRemoved(),
                applied == null ? null : new CommitId(RecordIds.id(applied.getCommit())),
                applied == null ? null : CommitObject.instant(applied.getTime()),
                pending == null ? null : CommitObject.instant(row.sinceTime()),
                row.trouble().attempts(),
                shared == null ? error(path, row, result) : shared,
                held == null && row.call() instanceof CallState.BackingOff pause
                        ? CommitObject.instant(pause.until())
                        : null,
                row.trouble().time() == 0
                        ? null
                        : CommitObject.instant(row.trouble().time()),
                held,
                records.hasAgents() ? pending != null && isNotFetched(pending) : null,
                records.isAbsent(row),
                records.sightings().lastSeen(path));
    }

    private @Nullable String whyHeld(TargetState row) {
        String oldPath = records.givers(row)
                .filter(giver -> giver.trouble().isAbsence())
                .map(TargetState::path)
                .findFirst()
                .orElse(null);
        if (oldPath == null || !Handovers.isWaiting(records, row)) {
            return records.isHeld(row, clock) ? rollouts().whyHeld(row, visible.isAll()) : null;
        }
        return visible.has(oldPath)
                ? "waits for the removal of " + oldPath + "; to go on without it: revtree retry " + name + " " + oldPath
                        + " --give-up"
                : "waits for the removal of its old path";
    }

    private boolean isNotFetched(TargetState row) {
        return records.hasAgents()
                && state(row, true) == State.DUE
                && !records.isHeld(row, clock)
                && !records.isPaused(row);
    }

    /** An error can quote everything that its call was given. */
    private @Nullable String error(String path, TargetState row, @Nullable Result call) {
        if (!row.hasError()) {
            return null;
        } else if (!visible.hasWhole(path)) {
            return "the error is for those who may read all of the target";
        } else if (!hasLayers(path, path)) {
            return "the error is for those who may read all layers of the target";
        }
        Stream<String> given = Stream.concat(
                Stream.of(row.move().from(), row.move().to()).filter(other -> !other.isEmpty()),
                Stream.ofNullable(call)
                        .flatMap(last -> last.getReadsList().stream())
                        .map(read -> new Read(read.getRead()).path().toString()));
        return visible.isAll() || given.allMatch(each -> hasWhole(path, each))
                ? row.trouble().error()
                : "the error is for those who may read all that the call has read";
    }

    /** Returns whether the caller may know all that the calls for a target get from a path. */
    private boolean hasWhole(String target, String path) {
        return visible.hasWhole(path) && hasLayers(target, path);
    }

    private boolean hasLayers(String target, String path) {
        if (layers == null) {
            return true;
        }
        TargetState pending = records.pending(target);
        return layers.has(path, records.result(target), pending == null ? 0 : pending.since());
    }

    /** Without a head, no target is known to be applied. */
    private State applied() {
        return head == null ? State.DUE : State.APPLIED;
    }

    private static State state(TargetState row, boolean hasInstance) {
        if (row.isRunning()) {
            return hasInstance ? State.RUNNING : State.DUE;
        }
        if (row.waits()) {
            return row.isDrifted() || row.isDisputed() ? State.DRIFTED : State.FAILED;
        }
        return row.call() instanceof CallState.BackingOff && !row.trouble().isAbsence() ? State.RETRYING : State.DUE;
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
                                .filter(change -> visible.has(change.path()) && hasLayers(path, change.path()))
                                .toList(),
                LedgerRecords.appliedReads(result).stream()
                        .filter(read -> !state.isSame(read))
                        .map(read -> new Read(read.getRead()).path())
                        .filter(read -> !read.startsWith(at))
                        .map(ConfigPath::toString)
                        .filter(read -> hasWhole(path, read))
                        .distinct()
                        .toList());
    }

    public static ReconcilerException notATarget(String name, LedgerRecords records, String path) {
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
