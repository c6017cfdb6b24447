package io.revtree.internal.workflow.reconciler.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules by which halts begin and end. {@link Halt#holds} says which targets a halt holds. Not thread-safe. */
final class Halts {

    private final RolloutState state;
    private final WaveRules rules;
    private final RolloutGrouping grouping;
    private final long head;

    /** @param head the sequence of the commit from which the pending changes are computed */
    Halts(RolloutState state, WaveRules rules, RolloutGrouping grouping, long head) {
        this.state = state;
        this.rules = rules;
        this.grouping = grouping;
        this.head = head;
    }

    /** Judges the new failures, if there are any, and ends the halts that are over. */
    void update() {
        List<String> failed = state.takeUnjudged();
        if (!failed.isEmpty()) {
            judge(failed);
        }
        state.reviewIfNeeded(this::review);
    }

    /**
     * Does the same before a choice. It also judges the tolerated failures of the last wave again, since the members that might still have
     * succeeded are gone, and the changes that were withdrawn before their verdict.
     *
     * @return the places in which no wave may begin, because a device is still getting a revert
     */
    Set<String> updateBeforeChoice() {
        judge(state.takeUnjudged());
        state.reviewIfNeeded(this::review);
        List<RolloutTarget> withWithdrawals = state.targets().stream()
                .filter(target -> !target.withdrawnBeforeVerdict().isEmpty())
                .toList();
        Set<String> recoveringPlaces = withWithdrawals.isEmpty()
                ? Set.of()
                : new RecoveryHolds(state, rules, head).judge(withWithdrawals, grouping);
        state.reviewIfNeeded(this::review);
        return recoveringPlaces;
    }

    // Beginnings

    /**
     * Halts for the failures of the last wave that cannot be tolerated.
     *
     * <p>With {@code --tolerate 2}, the third failure with a change halts it. So does the first one, if no other target has succeeded with that
     * change or is still trying: otherwise a bad value would break three canaries in turn. With {@code --canary-per}, the success must be
     * in the same kind.
     */
    private void judge(List<String> newlyFailed) {
        grouping.tallyFailures(newlyFailed);
        List<RolloutTarget> all = state.needingWave();
        List<RolloutTarget> tolerated = all.stream()
                .filter(target -> target.isHandledAs(Failure.Handling.TOLERATED))
                .toList();
        List<RolloutTarget> ofLastWave = tolerated.stream()
                .filter(target -> !target.awaitsVerdict()
                        && Objects.requireNonNull(target.failure()).wave() == state.lastWave())
                .toList();
        if (ofLastWave.isEmpty()) {
            return;
        }
        Map<PendingChangeGroup, Long> failures = count(tolerated.stream(), RolloutTarget::failedWith);
        Map<PendingChangeGroup, Long> pending = count(all.stream(), RolloutTarget::changes);
        Map<PendingChangeGroup, Long> successes =
                count(all.stream().filter(RolloutTarget::isInWave), RolloutTarget::tried);
        state.passed().counts().forEach((group, count) -> successes.merge(group, count, Long::sum));
        Predicate<PendingChangeGroup> maySucceed = group -> successes.getOrDefault(group, 0L) > 0;
        ToLongFunction<RolloutTarget> failedAlike = target -> PendingChangeGroup.allOf(target.failedWith()).stream()
                .mapToLong(group -> failures.getOrDefault(group, 0L))
                .max()
                .orElse(0);

        Map<Set<String>, List<RolloutTarget>> halting = new LinkedHashMap<>();
        for (RolloutTarget target : ofLastWave) {
            Set<PendingChangeGroup> groups = PendingChangeGroup.allOf(target.failedWith(), target.kinds());
            if (failedAlike.applyAsLong(target) > rules.tolerance()
                    || ofAddition(target.failedWith()) != null
                    || groups.stream().noneMatch(maySucceed)
                    || groups.stream()
                            .anyMatch(group -> pending.getOrDefault(group, 0L) > 1 && !maySucceed.test(group))) {
                halting.computeIfAbsent(places(target.failedWith()), first -> new ArrayList<>())
                        .add(target);
            }
        }
        halting.forEach((places, targets) -> {
            Halt same = ofThisWave(places);
            long failed = (same == null ? 0 : same.targets().size())
                    + targets.stream().mapToLong(failedAlike).max().orElseThrow();
            Halt.Cause cause = targets.stream().anyMatch(target -> target.hasFailed(Failure.Cause.TIMED_OUT))
                    ? Halt.Cause.TIMED_OUT
                    : Halt.Cause.REFUSED;
            begin(targets, cause, reason(cause, failed), "");
        });
    }

    private String reason(Halt.Cause cause, long failed) {
        return failed <= rules.tolerance()
                ? "a target failed before any had succeeded with this change"
                : failed + (failed == 1 ? " target" : " targets") + " failed"
                        + (cause == Halt.Cause.TIMED_OUT ? " or took more than " + rules.timeout() : "");
    }

    private static Map<PendingChangeGroup, Long> count(
            Stream<RolloutTarget> targets, Function<RolloutTarget, List<Change>> changes) {
        Map<PendingChangeGroup, Long> counts = new HashMap<>();
        targets.forEach(target -> PendingChangeGroup.allOf(changes.apply(target), target.sentKinds())
                .forEach(group -> counts.merge(group, 1L, Long::sum)));
        return counts;
    }

    private static Set<String> places(List<Change> changes) {
        return Change.primary(changes).stream().map(Change::place).collect(Collectors.toSet());
    }

    /**
     * Begins a halt for failed targets, which become blockers. A correction counts even if it precedes the halt: the target has lost a change
     * that it failed with, or has gained one from a commit that concerns no healthy target.
     */
    void begin(List<RolloutTarget> failed, Halt.Cause cause, String reason, String error) {
        Set<Long> commitsOfHealthy = state.targets().stream()
                .filter(target -> target.failure() == null)
                .flatMap(target -> target.changes().stream())
                .map(Change::commit)
                .collect(Collectors.toSet());
        for (RolloutTarget target : failed) {
            boolean isCorrected = !target.hasAll(target.failedWith())
                    || target.untried().stream().anyMatch(change -> !commitsOfHealthy.contains(change.commit()));
            state.apply(target.path(), new RolloutEvent.Halted(isCorrected));
        }
        add(
                failed.stream().map(RolloutTarget::failedWith).map(Change::accountable),
                failed.stream().map(RolloutTarget::path),
                cause,
                reason,
                error);
    }

    /** Begins an admin's halt for the changes of a roll-out. The targets that have received them can still be corrected. */
    void stop(long rollout, String reason) {
        UnaryOperator<List<Change>> own = changes ->
                changes.stream().filter(change -> change.rollout() == rollout).toList();
        List<RolloutTarget> targets = state.needingWave().stream()
                .filter(target -> !own.apply(target.changes()).isEmpty())
                .toList();
        if (targets.isEmpty()
                || state.halts().stream()
                        .anyMatch(halt -> halt.isStop() && halt.rollouts().contains(rollout))) {
            return;
        }
        List<List<Change>> changes =
                targets.stream().map(RolloutTarget::changes).map(own).toList();
        Stream<String> passed = state.passed()
                .in(changes.stream()
                        .flatMap(List::stream)
                        .map(PendingChangeGroup::ofRolloutInPlace)
                        .collect(Collectors.toSet()));
        Stream<String> exposed =
                targets.stream().filter(RolloutTarget::isExposed).map(RolloutTarget::path);
        add(changes.stream(), Stream.concat(passed, exposed), Halt.Cause.STOPPED, reason, "");
    }

    private void add(
            Stream<List<Change>> ofTargets, Stream<String> paths, Halt.Cause cause, String reason, String error) {
        Map<Long, Change> changes = new TreeMap<>();
        Set<String> places = new TreeSet<>();
        Set<String> targets = paths.collect(Collectors.toCollection(TreeSet::new));
        ofTargets.forEach(each -> {
            each.forEach(change -> changes.putIfAbsent(change.id(), change));
            places.addAll(places(each));
        });
        Halt earlier = ofAddition(changes.values());
        Halt same = cause == Halt.Cause.STOPPED ? null : earlier != null ? earlier : ofThisWave(places);
        if (same != null) {
            changes.putAll(same.changes());
            places.addAll(same.places());
            targets.addAll(same.targets());
        }
        long number = same == null ? state.nextHaltNumber() : same.number();
        state.put(new Halt(number, state.lastWave(), cause, reason, error, changes, places, targets));
    }

    /** Returns the halt of an addition among some changes. It outlasts corrections, so a new target that fails again returns to it. */
    private @Nullable Halt ofAddition(Collection<Change> changes) {
        return changes.stream()
                .filter(change -> change.kind() == Change.Kind.ADDITION)
                .flatMap(addition -> state.halts().stream()
                        .filter(halt -> !halt.isStop() && halt.changes().containsKey(addition.id())))
                .findFirst()
                .orElse(null);
    }

    /** The failures of one wave in one place share a halt, since two halts would each hold the correction of the other. */
    private @Nullable Halt ofThisWave(Set<String> places) {
        return state.halts().stream()
                .filter(halt -> !halt.isStop()
                        && halt.cause() != Halt.Cause.UNRECOVERED
                        && halt.wave() == state.lastWave()
                        && !Collections.disjoint(halt.places(), places))
                .findFirst()
                .orElse(null);
    }

    // Ends

    private void review() {
        Set<PendingChangeGroup> pending = state.pendingGroups();
        Predicate<Change> isPending = change -> pending.contains(PendingChangeGroup.ofValue(change));

        // 1. A stop lasts until no change is pending in its places, so that a further edit does not end it.
        state.endHalts(halt -> halt.isStop() && !hasPendingChange(halt.places()));

        // 2. Any other halt ends when one of its values is withdrawn, unless the rest of a script must wait.
        for (Halt halt : state.halts()) {
            List<Change> withdrawn = halt.changes().values().stream()
                    .filter(change -> halt.cause() == Halt.Cause.UNRECOVERED || !isPending.test(change))
                    .toList();
            if (!halt.isStop()
                    && !withdrawn.isEmpty()
                    && !new RecoveryHolds(state, rules, head).prolong(halt, withdrawn)) {
                state.endHalts(each -> each.number() == halt.number());
            }
        }

        // 3. Targets lose the admissions and permits that a halt or a blocker now forbids. A soak ends if all its
        //    changes are withdrawn.
        Holds holds = new Holds(state, rules);
        for (RolloutTarget target : state.needingWave()) {
            WaveStage stage = target.stage();
            boolean isInterrupted = stage instanceof WaveStage.Admitted
                    ? mustNotBeCalled(target, holds)
                    : (target.isInWave() || stage instanceof WaveStage.Returned)
                            && stage.sent().stream().noneMatch(isPending);
            if (isInterrupted) {
                state.apply(target.path(), RolloutEvent.OfWave.INTERRUPTED);
            } else if (stage.retryPermit() != RetryPermit.NONE
                    && !(stage instanceof WaveStage.Returned)
                    && (!holds.allowsRetry(target) || holds.blocker(target) != null)) {
                state.apply(target.path(), new RolloutEvent.RetryPermitted(RetryPermit.NONE));
            }
        }
    }

    private static boolean mustNotBeCalled(RolloutTarget admitted, Holds holds) {
        return holds.halt(admitted) != null
                || (!admitted.isBlocker()
                        && holds.blocker(admitted) != null
                        && !admitted.pending().isPartOfMove());
    }

    private boolean hasPendingChange(Set<String> places) {
        return state.targets().stream()
                .flatMap(target -> target.changes().stream())
                .anyMatch(change -> places.contains(change.place()));
    }
}
