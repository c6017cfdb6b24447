package io.revtree.internal.workflow.reconciler.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The assignment of changes to roll-outs, and the count of each roll-out's verdicts. Not thread-safe.
 *
 * <p>A change gets its roll-out when the first change in its place enters a wave. Suppose ten commits each set the {@code password} of one
 * switch, and the first switch is admitted. Until then all ten changes have the number 0, and now they become roll-out 7. The wave sizes apply
 * to them together, and a later commit gets a canary of its own.
 *
 * <p>New targets take no other target into their roll-outs, and additions join no roll-out of other changes. So the halt of an addition names
 * a roll-out that has nothing else.
 */
record RolloutGrouping(RolloutState state, RolloutRecord.Start start) {

    /**
     * Begins the roll-outs for the members of a new wave. An older commit that waits in the same ring or a lower one stays out of them, or a
     * member would be its canary: a correction for one switch would then pass for the rest of its script, and today's edit for the commits of
     * devices that are off.
     */
    void beginForWave() {
        List<RolloutTarget> wave = state.wave();
        List<Change> entering = new ArrayList<>();
        ChangesCache.forEachRun(wave, RolloutTarget::tried, (changes, count) -> entering.addAll(changes));
        entering.removeIf(change -> change.rollout() != 0);
        if (!entering.isEmpty()) {
            Set<Long> waitingCommits = new HashSet<>();
            ChangesCache.forEachRun(
                    state.needingWave(),
                    target -> target.ring().compareTo(wave.get(0).ring()) <= 0 ? target.changes() : List.of(),
                    (changes, count) -> changes.forEach(change -> waitingCommits.add(change.commit())));
            begin(entering.stream(), waitingCommits, joining(wave));
        }
    }

    /** Begins a roll-out without changes, and returns its number. */
    long beginEmpty() {
        return state.beginRollout(start);
    }

    /** Gives a roll-out to all changes without one in the places of some changes, and in the other places that their commits have edited. */
    void begin(Stream<Change> entering) {
        begin(entering, Set.of(), target -> true);
    }

    /** Returns the targets whose changes may join the roll-outs that some targets begin. */
    private static Predicate<RolloutTarget> joining(List<RolloutTarget> beginning) {
        return beginning.stream().allMatch(target -> Change.areOfNewTarget(target.tried()))
                ? target -> target.isNew() || Change.areOfNewTarget(target.tried())
                : target -> true;
    }

    /** @param keptApart the commits that do not join the roll-out of a newer commit */
    private void begin(Stream<Change> entering, Set<Long> keptApart, Predicate<RolloutTarget> joining) {
        // 1. The oldest entering commit of each place begins a roll-out.
        Map<String, Long> firstCommits = new HashMap<>();
        entering.filter(change -> change.rollout() == 0)
                .forEach(change -> firstCommits.merge(change.place(), change.commit(), Math::min));
        if (firstCommits.isEmpty()) {
            return;
        }
        Map<Long, Long> rolloutsByCommit = new HashMap<>();
        new TreeSet<>(firstCommits.values()).forEach(commit -> rolloutsByCommit.put(commit, beginEmpty()));

        // 2. The other places of these commits belong to it too.
        ChangesCache.forEachRun(
                state.needingWave(),
                RolloutTarget::changes,
                (changes, count) -> changes.stream()
                        .filter(change -> change.rollout() == 0 && rolloutsByCommit.containsKey(change.commit()))
                        .filter(change -> change.kind() != Change.Kind.ADDITION)
                        .forEach(change -> firstCommits.putIfAbsent(change.place(), change.commit())));

        // 3. The changes in all these places join it.
        renumber(
                joining,
                change -> {
                    Long first = change.rollout() == 0 ? firstCommits.get(change.place()) : null;
                    return first != null && (change.commit() >= first || !keptApart.contains(change.commit()));
                },
                change -> rolloutsByCommit.getOrDefault(firstCommits.get(change.place()), 0L));
    }

    private void renumber(
            Predicate<RolloutTarget> targets, Predicate<Change> isChosen, ToLongFunction<Change> rollout) {
        var hasChosen = new ChangesCache<>(changes -> changes.stream().anyMatch(isChosen));
        var renumbered = new ChangesCache<>(changes -> changes.stream()
                .map(change -> isChosen.test(change) ? change.inRollout(rollout.applyAsLong(change)) : change)
                .toList());
        for (RolloutTarget target : state.needingWave()) {
            if (targets.test(target) && (target.isExposed() || hasChosen.apply(target.changes()))) {
                state.apply(
                        target.path(),
                        new RolloutEvent.Renumbered(renumbered, target.pending().since()));
            }
        }
    }

    /**
     * Takes the untried changes of one author in one place out of their roll-outs, if they are in several. A script gets spread like that when
     * its canaries turn out to be off one by one, and each part would then have a canary of its own in the same wave.
     */
    void reuniteUntried() {
        Set<PendingChangeGroup> tried = new HashSet<>(state.passed().counts().keySet());
        Consumer<Change> noteTried = change -> tried.add(PendingChangeGroup.ofAuthorInRollout(change));
        ChangesCache.forEachRun(
                state.needingWave(), RolloutTarget::unresolved, (changes, count) -> changes.forEach(noteTried));
        state.halts().forEach(halt -> halt.changes().values().forEach(noteTried));

        Map<PendingChangeGroup, Set<PendingChangeGroup>> partsByScript = new HashMap<>();
        ChangesCache.forEachRun(
                state.needingWave(),
                RolloutTarget::changes,
                (changes, count) -> changes.stream()
                        .filter(change -> change.countsForCommit()
                                && !tried.contains(PendingChangeGroup.ofAuthorInRollout(change)))
                        .forEach(change -> partsByScript
                                .computeIfAbsent(PendingChangeGroup.ofAuthorInPlace(change), first -> new HashSet<>())
                                .add(PendingChangeGroup.ofAuthorInRollout(change))));
        Set<PendingChangeGroup> spread = partsByScript.values().stream()
                .filter(parts -> parts.size() > 1)
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
        if (!spread.isEmpty()) {
            renumber(
                    target -> true,
                    change -> spread.contains(PendingChangeGroup.ofAuthorInRollout(change)),
                    change -> 0);
        }
    }

    /** Ends the roll-outs to which no target and no halt refers. */
    void endUnused() {
        Set<Long> unused = new HashSet<>();
        state.rollouts().forEach(rollout -> unused.add(rollout.number()));
        for (var referring : List.<Function<RolloutTarget, List<Change>>>of(
                RolloutTarget::changes, target -> target.stage().sent(), RolloutTarget::failedWith)) {
            ChangesCache.forEachRun(
                    state.needingWave(),
                    referring,
                    (changes, count) -> changes.forEach(change -> unused.remove(change.rollout())));
        }
        state.halts().forEach(halt -> halt.rollouts().forEach(unused::remove));
        unused.forEach(state::endRollout);
    }

    /** Counts the failures of some targets, and returns those that still have one. A change that has failed beside the waves gets a roll-out. */
    List<RolloutTarget> tallyFailures(List<String> paths) {
        Supplier<Stream<RolloutTarget>> failed = () -> paths.stream()
                .distinct()
                .flatMap(path -> Stream.ofNullable(state.target(path)))
                .filter(target -> target.failure() != null);
        begin(
                failed.get().flatMap(target -> target.failedWith().stream()),
                Set.of(),
                joining(failed.get().toList()));
        List<RolloutTarget> counted = failed.get().toList();
        tally(counted, false);
        return counted;
    }

    /** Counts the verdict on some targets for the roll-outs of the changes that they have tried. */
    void tally(List<RolloutTarget> judged, boolean hasPassed) {
        Map<Long, Long> counts = new HashMap<>();
        ChangesCache.forEachRun(
                judged,
                target -> target.countsAsDevice() || !hasPassed ? Change.accountable(target.tried()) : List.of(),
                (tried, count) -> tried.stream()
                        .map(Change::rollout)
                        .distinct()
                        .forEach(number -> counts.merge(number, count, Long::sum)));
        counts.forEach((number, count) -> state.tally(
                number,
                new RolloutRecord.Tally(
                        state.lastWave(),
                        hasPassed ? count : 0,
                        hasPassed ? 0 : count,
                        judged.get(0).ring().text())));
    }
}
