package io.revtree.internal.workflow.reconciler.plan;

import io.revtree.internal.workflow.reconciler.plan.Failure.Cause;
import io.revtree.internal.workflow.reconciler.plan.Failure.Weight;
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
 * The holds that outlast a withdrawn value until its device has recovered. The reverts or rollbacks of a script would otherwise end one trial
 * after another, and give each next device its bad password.
 *
 * <p>The <em>siblings</em> of a value are the waiting changes that may be as bad: the same value, and the values for single targets that its
 * author has committed in its place since. For one use by one thread.
 */
final class RecoveryHolds {

    private static final String REASON =
            "a target has not recovered from a withdrawn value, so that author's other values wait for its recovery or its retry";

    private final RolloutState state;
    private final WaveRules rules;
    private final Map<Long, Long> carriers = new HashMap<>();

    /** The newest commit of a value for a single target, by {@link Change#origin}. */
    private final Map<Long, Long> newest = new HashMap<>();

    RecoveryHolds(RolloutState state, WaveRules rules) {
        this.state = state;
        this.rules = rules;
        List<RolloutTarget> sound = state.staged().stream()
                .filter(carrier -> carrier.failure() == null)
                .toList();
        ChangesCache.forEachRun(
                sound,
                RolloutTarget::changes,
                (changes, count) -> changes.forEach(change -> carriers.merge(change.id(), count, Long::sum)));
        // The head is the commit that withdraws a value, so its changes are the remedy.
        ChangesCache.forEachRun(
                sound,
                RolloutTarget::changes,
                (changes, count) -> Change.own(changes).stream()
                        .filter(change -> change.isInCommit()
                                && change.commit() < state.head
                                && carriers.getOrDefault(change.id(), 0L) == 1)
                        .forEach(change -> newest.merge(change.origin(), change.commit(), Math::max)));
    }

    private boolean haveSiblings(List<Change> withdrawn) {
        return withdrawn.stream()
                .anyMatch(change -> carriers.containsKey(change.id())
                        || newest.getOrDefault(change.origin(), -1L) >= change.commit());
    }

    /**
     * Judges the trials that a withdrawal has ended. A device that does not come back halts the siblings; without any, it holds nothing.
     *
     * @return the places in which the next wave must wait, because a device is still on its way back
     */
    Set<String> judge(List<RolloutTarget> interrupted, RolloutGrouping batches) {
        List<RolloutTarget> lost = new ArrayList<>();
        Set<String> undecided = new HashSet<>();
        for (RolloutTarget carrier : interrupted) {
            if (!haveSiblings(carrier.withdrawn())) {
                state.put(carrier.withWithdrawnBare());
            } else if (carrier.isAbsent() || carrier.isTolerated()) {
                state.put(carrier.failed(
                        new Failure(Cause.LOST, Weight.CORRECTED, carrier.failedWith(), state.lastWave)));
                lost.add(carrier);
            } else if (carrier.isFree() && carrier.load().unit().isEmpty()) { // a move may itself need a wave
                Change.own(carrier.withdrawn()).forEach(change -> undecided.add(change.place()));
            }
        }
        if (!lost.isEmpty()) {
            long batch = batches.next();
            put(
                    ++state.lastHalt,
                    "",
                    lost.stream()
                            .flatMap(carrier -> Change.own(carrier.withdrawn()).stream())
                            .map(change -> change.inBatch(batch))
                            .toList(),
                    lost);
            state.needsReview = true;
        }
        return undecided;
    }

    /** Ends a halt that has lost a value, or narrows it to the siblings. It waits for no held target, or two halts could wait for each other. */
    void narrow(Halt halt, List<Change> withdrawn) {
        Holds holds = new Holds(state.staged(), state.halts.values(), rules);
        List<RolloutTarget> unrecovered = halt.targets().stream()
                .flatMap(path -> Stream.ofNullable(state.carriers.get(path)))
                .filter(carrier ->
                        carrier.failure() != null && carrier.load().unit().isEmpty() && !holds.isHalted(carrier))
                .toList();
        List<Change> own = withdrawn.stream()
                .filter(change -> halt.places().contains(change.place()))
                .toList();
        if (unrecovered.isEmpty() || !(haveSiblings(own) || hasLostAnother(halt, own))) {
            state.halts.remove(halt.number());
            state.isChoiceCurrent = false;
        } else if (halt.cause() != Cause.LOST
                || unrecovered.size() < halt.targets().size()) {
            put(halt.number(), halt.error(), own, unrecovered);
        }
    }

    /** A slow script has no siblings, since each commit follows the rollback of the last. It shows by the device that it has cut off before. */
    private boolean hasLostAnother(Halt halt, List<Change> withdrawn) {
        Set<Long> origins = withdrawn.stream()
                .filter(change -> change.kind() == Change.Kind.FIELD)
                .map(Change::origin)
                .collect(Collectors.toSet());
        return state.carriers.values().stream()
                .filter(carrier -> carrier.isFree() && !halt.targets().contains(carrier.path()))
                .flatMap(carrier -> carrier.failedWith().stream())
                .anyMatch(change -> origins.contains(change.origin()));
    }

    /** Stores a halt. Each carrier is compared with its changes, so the oldest of an origin stands for those that nobody carries. */
    private void put(long number, String error, List<Change> withdrawn, List<RolloutTarget> targets) {
        Map<Long, Change> changes = new TreeMap<>();
        Set<Long> origins = new HashSet<>();
        for (Change change : withdrawn.stream()
                .sorted(Comparator.comparingLong(Change::commit))
                .toList()) {
            if (origins.add(change.origin()) || carriers.containsKey(change.id())) {
                changes.put(change.id(), change);
            }
        }
        state.halts.put(
                number,
                new Halt(
                        number,
                        state.lastWave,
                        Cause.LOST,
                        REASON,
                        error,
                        changes,
                        withdrawn.stream().map(Change::place).collect(Collectors.toCollection(TreeSet::new)),
                        targets.stream().map(RolloutTarget::path).collect(Collectors.toCollection(TreeSet::new))));
        state.isChoiceCurrent = false;
    }
}
