package io.revtree.internal.workflow.reconciler.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The grouping of the changes on a state into batches. Not thread-safe. */
record RolloutGrouping(RolloutState state, RolloutRecord.Start start) {

    /**
     * Begins the batches for the members of a new wave. They are not the canaries of older commits that wait in their ring: a correction must
     * not prove the rest of its script, nor today's edit the commits for devices that are off.
     */
    void beginForWave() {
        List<RolloutTarget> wave = state.wave();
        List<Change> entering = new ArrayList<>();
        ChangesCache.forEachRun(wave, RolloutTarget::tried, (changes, count) -> entering.addAll(changes));
        entering.removeIf(change -> change.batch() != 0);
        if (!entering.isEmpty()) {
            Set<Long> inRing = new HashSet<>();
            ChangesCache.forEachRun(
                    state.staged(),
                    carrier -> carrier.ring().compareTo(wave.get(0).ring()) <= 0 ? carrier.changes() : List.of(),
                    (changes, count) -> changes.forEach(change -> inRing.add(change.commit())));
            begin(entering.stream(), inRing);
        }
    }

    /** Begins an empty batch, and returns its number. */
    long next() {
        long number = ++state.lastBatch;
        state.batches.put(number, new RolloutRecord(number, start, List.of()));
        return number;
    }

    /** Gives a batch to all changes without one in the places of some changes, and in the other places that their commits have changed. */
    void begin(Stream<Change> entering) {
        begin(entering, Set.of());
    }

    /** @param rivals the commits that do not join the batch of a newer one */
    private void begin(Stream<Change> entering, Set<Long> rivals) {
        Map<Long, Long> numbers = new HashMap<>();
        Map<String, Long> firstCommits = new HashMap<>();
        entering.filter(change -> change.batch() == 0)
                .forEach(change -> firstCommits.merge(change.place(), change.commit(), Math::min));
        if (firstCommits.isEmpty()) {
            return;
        }
        new TreeSet<>(firstCommits.values()).forEach(commit -> numbers.put(commit, next()));
        ChangesCache.forEachRun(
                state.staged(),
                RolloutTarget::changes,
                (changes, count) -> changes.stream()
                        .filter(change -> change.batch() == 0 && numbers.containsKey(change.commit()))
                        .forEach(change -> firstCommits.putIfAbsent(change.place(), change.commit())));
        renumber(
                change -> {
                    Long first = change.batch() == 0 ? firstCommits.get(change.place()) : null;
                    return first != null && (change.commit() >= first || !rivals.contains(change.commit()));
                },
                change -> numbers.getOrDefault(firstCommits.get(change.place()), 0L));
    }

    private void renumber(Predicate<Change> joins, ToLongFunction<Change> batch) {
        var concerns = new ChangesCache<>(changes -> changes.stream().anyMatch(joins));
        var numbered = new ChangesCache<>(changes -> changes.stream()
                .map(change -> joins.test(change) ? change.inBatch(batch.applyAsLong(change)) : change)
                .toList());
        for (RolloutTarget carrier : state.staged()) {
            if (carrier.isTouched() || concerns.apply(carrier.changes())) {
                state.put(carrier.mapped(numbered, carrier.load().since()));
            }
        }
    }

    /**
     * Takes the untried changes of one author in one place out of their batches, if they are in several. A script may be spread over many, as
     * when its devices turn out to be off one by one, and each part would have a canary in the same wave.
     */
    void reuniteUntried() {
        Set<Long> tried = new HashSet<>(state.proofs.counts().keySet());
        ChangesCache.forEachRun(
                state.staged(),
                RolloutTarget::unresolved,
                (changes, count) -> changes.forEach(change -> tried.add(change.authorGroup())));
        state.halts
                .values()
                .forEach(halt -> halt.changes().values().forEach(change -> tried.add(change.authorGroup())));
        Map<Long, Set<Long>> byOrigin = new HashMap<>();
        ChangesCache.forEachRun(
                state.staged(),
                RolloutTarget::changes,
                (changes, count) -> changes.stream()
                        .filter(change -> change.isInCommit() && !tried.contains(change.authorGroup()))
                        .forEach(change -> byOrigin.computeIfAbsent(change.origin(), first -> new HashSet<>())
                                .add(change.authorGroup())));
        Set<Long> spread = byOrigin.values().stream()
                .filter(groups -> groups.size() > 1)
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
        if (!spread.isEmpty()) {
            renumber(change -> spread.contains(change.authorGroup()), change -> 0);
        }
    }

    /** Deletes the batches that no carrier and no halt names. */
    void forgetUnused() {

        Set<Long> unused = new HashSet<>(state.batches.keySet());
        for (var named :
                List.<Function<RolloutTarget, List<Change>>>of(RolloutTarget::changes, RolloutTarget::sent, RolloutTarget::failedWith)) {
            ChangesCache.forEachRun(
                    state.staged(),
                    named,
                    (changes, count) -> changes.forEach(change -> unused.remove(change.batch())));
        }
        state.halts.values().forEach(halt -> halt.batches().forEach(unused::remove));
        unused.forEach(state.batches::remove);
    }

    /** Counts the verdict on some carriers for the batches of the changes that they have tried. */
    void tally(List<RolloutTarget> judged, boolean hasPassed) {
        Map<Long, Long> counts = new HashMap<>();
        ChangesCache.forEachRun(
                judged,
                carrier -> carrier.counts() || !hasPassed ? carrier.tried() : List.of(),
                (tried, count) -> tried.stream()
                        .map(Change::batch)
                        .distinct()
                        .forEach(number -> counts.merge(number, count, Long::sum)));
        counts.forEach((number, count) -> state.batches.computeIfPresent(
                number,
                (same, batch) -> batch.plus(new RolloutRecord.Tally(
                        state.lastWave,
                        hasPassed ? count : 0,
                        hasPassed ? 0 : count,
                        judged.get(0).ring().text()))));
    }
}
