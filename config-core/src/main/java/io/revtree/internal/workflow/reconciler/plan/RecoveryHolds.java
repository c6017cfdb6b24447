package io.revtree.internal.workflow.reconciler.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rule that the rest of a script waits until the device that got its first value has recovered. For one use by one thread.
 *
 * <p>Suppose a script commits a new password for each of 20 switches, and the first one locks {@code s01} out. If only that commit is reverted,
 * its value is <em>withdrawn</em>, and the halt for it would end. {@code s02} would be the next canary, and so on through the fleet. So the
 * <em>similar</em> changes wait until {@code s01} has applied the revert. These are the pending changes with the same value, and the values
 * for single targets that the same author has committed in the same place since.
 */
final class RecoveryHolds {

    private static final String REASON =
            "a target has not recovered from a withdrawn value, so that author's other values wait for its recovery or its retry";

    private final RolloutState state;
    private final WaveRules rules;

    /** The numbers of healthy targets by the ids of their pending changes. */
    private final Map<Long, Long> targetsByChange = new HashMap<>();

    /** The newest commit with a pending value for a single target, by {@link PendingChangeGroup#ofAuthorInPlace}. */
    private final Map<PendingChangeGroup, Long> newestSingleValue = new HashMap<>();

    /** @param head the sequence of the commit that withdraws a value. Its own changes are the remedy, and never count as similar */
    RecoveryHolds(RolloutState state, WaveRules rules, long head) {
        this.state = state;
        this.rules = rules;
        List<RolloutTarget> healthy = state.needingWave().stream()
                .filter(target -> target.failure() == null)
                .toList();
        ChangesCache.forEachRun(
                healthy,
                RolloutTarget::changes,
                (changes, count) -> changes.forEach(change -> targetsByChange.merge(change.id(), count, Long::sum)));
        ChangesCache.forEachRun(
                healthy,
                RolloutTarget::changes,
                (changes, count) -> Change.primary(changes).stream()
                        .filter(change -> change.countsForCommit()
                                && change.commit() < head
                                && targetsByChange.getOrDefault(change.id(), 0L) == 1)
                        .forEach(change -> newestSingleValue.merge(
                                PendingChangeGroup.ofAuthorInPlace(change), change.commit(), Math::max)));
    }

    private boolean haveSimilarChanges(List<Change> withdrawn) {
        return withdrawn.stream()
                .anyMatch(change -> targetsByChange.containsKey(change.id())
                        || newestSingleValue.getOrDefault(PendingChangeGroup.ofAuthorInPlace(change), -1L)
                                >= change.commit());
    }

    /**
     * Judges the targets whose changes were withdrawn before their verdict, so that no halt exists yet. If similar changes are pending, a
     * device that is absent or failing halts them. A new target needs no such halt, since it still blocks with its addition.
     *
     * @return the places in which no wave may begin, because a device is still getting its revert
     */
    Set<String> judge(List<RolloutTarget> targets, RolloutGrouping grouping) {
        List<RolloutTarget> unrecovered = new ArrayList<>();
        Set<String> recoveringPlaces = new HashSet<>();
        for (RolloutTarget target : targets) {
            if (target.isNew() || !haveSimilarChanges(target.withdrawnBeforeVerdict())) {
                state.apply(target.path(), RolloutEvent.OfWave.WITHDRAWAL_SETTLED);
            } else if (target.isAbsent() || target.isTolerated()) {
                state.apply(target.path(), RolloutEvent.OfWave.UNRECOVERED);
                unrecovered.add(target);
            } else if (target.isFree() && !target.pending().isPartOfMove()) { // a move may itself need a wave
                Change.primary(target.withdrawnBeforeVerdict()).forEach(change -> recoveringPlaces.add(change.place()));
            }
        }
        if (!unrecovered.isEmpty()) {
            long rollout = grouping.beginEmpty();
            List<Change> withdrawn = unrecovered.stream()
                    .flatMap(target -> Change.primary(target.withdrawnBeforeVerdict()).stream())
                    .map(change -> change.inRollout(rollout))
                    .toList();
            put(state.nextHaltNumber(), "", withdrawn, unrecovered);
        }
        return recoveringPlaces;
    }

    /**
     * Returns whether a halt must last although some of its values are withdrawn, and if so narrows it to the similar changes. It does not wait
     * for a target that another halt holds, or the two could wait for each other.
     */
    boolean prolong(Halt halt, List<Change> withdrawn) {
        Holds holds = new Holds(state, rules);
        List<RolloutTarget> unrecovered = halt.targets().stream()
                .flatMap(path -> Stream.ofNullable(state.target(path)))
                .filter(target ->
                        target.failure() != null && !target.pending().isPartOfMove() && !holds.isHalted(target))
                .toList();
        List<Change> inItsPlaces = withdrawn.stream()
                .filter(change -> halt.places().contains(change.place()))
                .toList();
        if (unrecovered.isEmpty() || !(haveSimilarChanges(inItsPlaces) || hasFailedElsewhere(halt, inItsPlaces))) {
            return false;
        } else if (halt.cause() != Halt.Cause.UNRECOVERED
                || unrecovered.size() < halt.targets().size()) {
            put(halt.number(), halt.error(), inItsPlaces, unrecovered);
        }
        return true;
    }

    /**
     * Returns whether a value of the same author in the same field has already failed on another device, which has not recovered. This
     * recognises a slow script, which makes each commit after the rollback of the last one, and so never has similar changes pending.
     */
    private boolean hasFailedElsewhere(Halt halt, List<Change> withdrawn) {
        Set<PendingChangeGroup> scripts = withdrawn.stream()
                .filter(change -> change.kind() == Change.Kind.FIELD)
                .map(PendingChangeGroup::ofAuthorInPlace)
                .collect(Collectors.toSet());
        return state.targets().stream()
                .filter(target -> target.isFree() && !halt.targets().contains(target.path()))
                .flatMap(target -> target.failedWith().stream())
                .anyMatch(change -> scripts.contains(PendingChangeGroup.ofAuthorInPlace(change)));
    }

    /** Stores a halt. To keep it small, it has only the values that are pending elsewhere, and the oldest one of each author and place. */
    private void put(long number, String error, List<Change> withdrawn, List<RolloutTarget> targets) {
        Map<Long, Change> changes = new TreeMap<>();
        Set<PendingChangeGroup> scripts = new HashSet<>();
        for (Change change : withdrawn.stream()
                .sorted(Comparator.comparingLong(Change::commit))
                .toList()) {
            if (scripts.add(PendingChangeGroup.ofAuthorInPlace(change)) || targetsByChange.containsKey(change.id())) {
                changes.put(change.id(), change);
            }
        }
        state.put(new Halt(
                number,
                state.lastWave(),
                Halt.Cause.UNRECOVERED,
                REASON,
                error,
                changes,
                withdrawn.stream().map(Change::place).collect(Collectors.toCollection(TreeSet::new)),
                targets.stream().map(RolloutTarget::path).collect(Collectors.toCollection(TreeSet::new))));
    }
}
