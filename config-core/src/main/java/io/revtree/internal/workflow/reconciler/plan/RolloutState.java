package io.revtree.internal.workflow.reconciler.plan;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The whole state of a reconciler's roll-outs: targets, halts, roll-outs and {@link PassedTargets}. Other packages only read it, or
 * {@linkplain #discardChoice ask for a new choice}. Only reads are thread-safe.
 *
 * <p>Choosing a wave and reviewing the halts each read all targets, so neither may run after every event. Each edit here therefore keeps the
 * counters in step, and notes whether it could change the result of either. For example, 10,000 calls that bring a rollback cause no new choice,
 * since a choice ignores free targets. A commit that takes a halted value from one target causes a review, since that may have been the last
 * target with this value.
 */
public final class RolloutState {

    /**
     * The numbers that are stored beside the tables.
     *
     * @param waveSize the number of targets in the open wave; 0 if none is open
     * @param openProbes the number of those that are {@link WaveStage.Probing}
     * @param retrySlots the number of calls that the targets with {@link RetryPermit#NEEDS_SLOT} may still begin together
     * @param isChoiceCurrent whether nothing has happened that could change the last {@link WaveChoice}
     */
    public record Counters(
            long lastRollout,
            long lastWave,
            long lastHalt,
            long waveSize,
            long openProbes,
            long retrySlots,
            boolean isChoiceCurrent) {

        public static final Counters NONE = new Counters(0, 0, 0, 0, 0, 0, false);
    }

    private final Map<String, RolloutTarget> targets;
    private final Map<Long, Halt> halts;
    private final Map<Long, RolloutRecord> rollouts;
    private final PassedTargets passed;

    private long lastRollout;
    private long lastWave;
    private long lastHalt;
    private long waveSize;
    private long openProbes;
    private long retrySlots;
    private boolean isChoiceCurrent;

    // These two last only until the next Planner.updateHalts, so they are not stored.
    private final List<String> unjudged = new ArrayList<>();
    private boolean needsReview;

    /** The cached result of {@link #needingWave()}. */
    private volatile @Nullable List<RolloutTarget> needingWave;

    /** Takes over maps, which may be views of stored tables. */
    public RolloutState(
            Map<String, RolloutTarget> targets,
            Map<Long, Halt> halts,
            Map<Long, RolloutRecord> rollouts,
            Map<Long, PassedTargets.Cohort> cohorts,
            Counters counters) {
        this.targets = targets;
        this.halts = halts;
        this.rollouts = rollouts;
        this.passed = new PassedTargets(cohorts);
        lastRollout = counters.lastRollout;
        lastWave = counters.lastWave;
        lastHalt = counters.lastHalt;
        waveSize = counters.waveSize;
        openProbes = counters.openProbes;
        retrySlots = counters.retrySlots;
        isChoiceCurrent = counters.isChoiceCurrent;
    }

    // Reads. Later edits do not show in the returned lists.

    public Counters counters() {
        return new Counters(lastRollout, lastWave, lastHalt, waveSize, openProbes, retrySlots, isChoiceCurrent);
    }

    /** Returns the number of the open wave, or else of the last one. */
    public long lastWave() {
        return lastWave;
    }

    public boolean hasOpenWave() {
        return waveSize > 0;
    }

    /** Returns whether no wave is open, and something has happened that might let one open. */
    public boolean needsChoice() {
        return waveSize == 0 && !isChoiceCurrent;
    }

    public boolean hasRetrySlot() {
        return retrySlots > 0;
    }

    public @Nullable RolloutTarget target(String path) {
        return targets.get(path);
    }

    public List<RolloutTarget> targets() {
        return List.copyOf(targets.values());
    }

    /** Returns all targets but the free ones. */
    public List<RolloutTarget> needingWave() {
        List<RolloutTarget> known = needingWave;
        if (known == null) {
            known = targets.values().stream().filter(target -> !target.isFree()).toList();
            needingWave = known;
        }
        return known;
    }

    /** Returns the members of the open wave. */
    List<RolloutTarget> wave() {
        return waveSize == 0
                ? List.of()
                : needingWave().stream().filter(RolloutTarget::isInWave).toList();
    }

    /** Returns the halts, the oldest first. */
    public List<Halt> halts() {
        return List.copyOf(halts.values());
    }

    public List<RolloutRecord> rollouts() {
        return List.copyOf(rollouts.values());
    }

    public @Nullable RolloutRecord rollout(long number) {
        return rollouts.get(number);
    }

    public PassedTargets passed() {
        return passed;
    }

    /** Returns the groups of all changes that still need a wave, their parts in the kinds, and the recovery groups of the failed targets. */
    Set<PendingChangeGroup> pendingGroups() {
        Set<PendingChangeGroup> groups = new HashSet<>();
        ChangesCache.forEachRun(
                needingWave(),
                RolloutTarget::changes,
                (changes, count) -> groups.addAll(PendingChangeGroup.allOf(changes)));
        ChangesCache.forEachRun(
                needingWave(),
                target -> target.failure() == null ? List.of() : target.changes(),
                (changes, count) -> PendingChangeGroup.allOf(changes).stream()
                        .map(PendingChangeGroup.recoveryOf(changes))
                        .forEach(groups::add));
        PendingChangeGroup.forEachPart(needingWave(), (part, count) -> groups.add(part));
        for (RolloutTarget target : needingWave()) {
            if (target.failure() != null && !target.kinds().isEmpty()) {
                PendingChangeGroup.inKinds(PendingChangeGroup.allOf(target.changes()), target.kinds()).stream()
                        .map(PendingChangeGroup.recoveryOf(target.changes()))
                        .forEach(groups::add);
            }
        }
        return groups;
    }

    /** Returns the sorted paths that the check of a wave gets: its applied members, and healthy targets that have passed their changes. */
    public List<String> targetsToCheck() {
        List<RolloutTarget> applied = wave().stream()
                .filter(member -> member.stage() instanceof WaveStage.Applied)
                .toList();
        Set<PendingChangeGroup> groups = new HashSet<>();
        ChangesCache.forEachRun(
                applied,
                member -> member.stage().sent(),
                (sent, count) -> groups.addAll(PendingChangeGroup.holdingOf(sent)));
        Stream<String> healthy = passed.in(groups).filter(path -> {
            RolloutTarget target = targets.get(path);
            return target == null || !(target.isExposed() || target.isAbsent() || target.isRemoved());
        });
        return Stream.concat(applied.stream().map(RolloutTarget::path), healthy)
                .sorted()
                .toList();
    }

    // Targets

    /** Applies an event that cannot make its target pass. */
    void apply(String path, RolloutEvent event) {
        apply(path, event, (target, changes) -> {
            throw new IllegalArgumentException(event + " passes " + path);
        });
    }

    /** Applies an event, and carries out its effect. For a path that has no pending changes, only {@link RolloutEvent.Changed} counts. */
    void apply(String path, RolloutEvent event, Planner.PassListener onPass) {
        RolloutTarget stored = targets.get(path);
        if (stored == null && !(event instanceof RolloutEvent.Changed)) {
            return;
        }
        RolloutTarget old = stored == null ? StageTransitions.initial(path, lastWave) : stored;
        StageTransitions.Transition next = StageTransitions.next(old, event, lastWave);
        switch (next.effect()) {
            case NONE -> {}
            case TAKE_RETRY_SLOT -> retrySlots--;
            case RELEASE_RETRY_SLOT -> retrySlots++;
            case END_HALTS -> endHaltsCausedBy(path::equals);
            case JUDGE_FAILURE -> unjudged.add(path);
            case RECORD_PASS -> onPass.passed(old, next.passed());
        }
        if (!Objects.equals(stored, next.target())) {
            replace(path, stored, next.target());
        }
    }

    private void replace(String path, @Nullable RolloutTarget old, @Nullable RolloutTarget next) {
        count(old, -1);
        count(next, 1);
        needingWave = null;
        if (next == null) {
            targets.remove(path);
        } else {
            targets.put(path, next);
        }
        isChoiceCurrent = isChoiceCurrent && looksSameToChoice(old, next);
        needsReview = needsReview || (old != null && concernsReview(old, next));
    }

    private void count(@Nullable RolloutTarget target, int sign) {
        waveSize += target != null && target.isInWave() ? sign : 0;
        openProbes += target != null && target.stage() instanceof WaveStage.Probing ? sign : 0;
    }

    private static boolean looksSameToChoice(@Nullable RolloutTarget old, @Nullable RolloutTarget next) {
        return Objects.equals(asSeenByChoice(old), asSeenByChoice(next));
    }

    /**
     * Returns a target without the details that a choice ignores; null if a choice ignores all of it. The repeated calls for an absent
     * device, and the free calls of a large rollback, then cause no new choices.
     */
    private static @Nullable RolloutTarget asSeenByChoice(@Nullable RolloutTarget target) {
        if (target == null
                || (target.isFree() && target.withdrawnBeforeVerdict().isEmpty())) {
            return null;
        }
        // A retry with a permit was foreseen by the last choice. Without one, its end frees room for a new choice.
        return target.stage() instanceof WaveStage.Retrying retry && retry.retryPermit() != RetryPermit.NONE
                ? target.at(new WaveStage.Waiting(retry.retryPermit()))
                : target;
    }

    /**
     * Returns whether an edit may let a halt or a soak end: it changes a failed target of a halt, or takes a change away from a target that
     * is halted or has been called with it.
     */
    private boolean concernsReview(RolloutTarget old, @Nullable RolloutTarget next) {
        boolean altersFailed = old.failure() != null && (next == null || !looksSameToChoice(old, next));
        if (altersFailed
                && halts.values().stream().anyMatch(halt -> halt.targets().contains(old.path()))) {
            return true;
        }
        boolean losesChange = !old.isFree() && (next == null || next.isFree() || !next.hasAll(old.changes()));
        return losesChange
                && (old.awaitsVerdict() || halts.values().stream().anyMatch(halt -> concerns(halt, old.changes())));
    }

    private static boolean concerns(Halt halt, List<Change> changes) {
        return changes.stream()
                .anyMatch(change ->
                        halt.changes().containsKey(change.id()) || halt.places().contains(change.place()));
    }

    /** Returns the paths of the targets whose new failures have not been judged yet, and forgets them. */
    List<String> takeUnjudged() {
        List<String> taken = List.copyOf(unjudged);
        unjudged.clear();
        return taken;
    }

    // Waves

    /** Makes the next wave be chosen again, as after a change of the policy. */
    public void discardChoice() {
        isChoiceCurrent = false;
    }

    /**
     * Gives out the permits of a choice, and opens its wave unless that is empty.
     *
     * @param regrouping edits the roll-outs of the targets, which does not outdate this choice
     */
    void open(WaveChoice.Chosen choice, Runnable regrouping) {
        for (RolloutTarget target : needingWave()) {
            RetryPermit permit = choice.retryPermits().getOrDefault(target.path(), RetryPermit.NONE);
            if (permit != target.stage().retryPermit()) {
                apply(target.path(), new RolloutEvent.RetryPermitted(permit));
            }
        }
        lastWave += choice.members().isEmpty() ? 0 : 1;
        choice.members().forEach(member -> apply(member.path(), RolloutEvent.OfWave.ADMITTED));
        regrouping.run();
        retrySlots = choice.retrySlots();
        isChoiceCurrent = true;
    }

    // Halts

    long nextHaltNumber() {
        return lastHalt + 1;
    }

    /** Adds a halt, or replaces the one with its number. */
    void put(Halt halt) {
        halts.put(halt.number(), halt);
        lastHalt = Math.max(lastHalt, halt.number());
        needsReview = true;
        isChoiceCurrent = false;
    }

    /** Ends some halts, and returns whether there were any. */
    boolean endHalts(Predicate<Halt> isOver) {
        List<Halt> over = halts.values().stream().filter(isOver).toList();
        over.forEach(halt -> halts.remove(halt.number()));
        isChoiceCurrent &= over.isEmpty();
        return !over.isEmpty();
    }

    void endHaltsCausedBy(Predicate<String> paths) {
        endHalts(halt -> !halt.isStop() && halt.targets().stream().anyMatch(paths));
    }

    /** Runs a review of the halts if an edit since the last one may concern them. The review's own edits need no further one. */
    void reviewIfNeeded(Runnable review) {
        if (needsReview) {
            review.run();
            needsReview = false;
        }
    }

    // Roll-outs

    /** Begins a roll-out without changes, and returns its number. */
    long beginRollout(RolloutRecord.Start start) {
        lastRollout++;
        rollouts.put(lastRollout, new RolloutRecord(lastRollout, start, List.of()));
        return lastRollout;
    }

    /** Sets the number after which later roll-outs are numbered, so that adopted ones can keep theirs. */
    void numberRolloutsAfter(long number) {
        lastRollout = number;
    }

    void tally(long rollout, RolloutRecord.Tally verdicts) {
        rollouts.computeIfPresent(rollout, (number, known) -> known.plus(verdicts));
    }

    void endRollout(long number) {
        rollouts.remove(number);
    }

    /** Replaces the errors of checks, and removes the rings from the tallies. Both may quote values of the tree. */
    void redact(String replacement) {
        halts().stream()
                .filter(halt -> !halt.error().isEmpty())
                .forEach(halt -> halts.put(halt.number(), halt.withError(replacement)));
        rollouts().forEach(rollout -> rollouts.put(rollout.number(), rollout.withoutRings()));
    }
}
