package io.revtree.internal.workflow.plan;

import io.revtree.internal.workflow.plan.Carrier.Invitation;
import io.revtree.internal.workflow.plan.Carrier.Stage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The whole state of a reconciler's roll-outs. Its maps may be views of stored tables. The {@link Planner} edits it.
 * Not thread-safe.
 */
public final class Board {

    public final Map<String, Carrier> carriers;
    public final Map<Long, Halt> halts;
    public final Map<Long, Batch> batches;
    public final Proofs proofs;

    // The highest numbers that were given out.
    public long lastWave;
    public long lastBatch;
    public long lastHalt;

    /** The size of the open wave; 0 if none is open. */
    public long members;

    public long summoned;

    /** The number of calls that scarce invitations still allow. */
    public long seats;

    /** True while nothing has happened that could change the last choice. */
    public boolean isChosen;

    /** True from an edit that may have taken the last carrier from a halt or a member, until {@link Planner#settle}. */
    boolean needsReview;

    private volatile @Nullable List<Carrier> staged;

    public Board(Map<String, Carrier> carriers, Map<Long, Halt> halts, Map<Long, Batch> batches, Proofs proofs) {
        this.carriers = carriers;
        this.halts = halts;
        this.batches = batches;
        this.proofs = proofs;
    }

    /** Returns the carriers that need a wave. Later edits do not show in the list. */
    public List<Carrier> staged() {
        List<Carrier> known = staged;
        if (known == null) {
            known = carriers.values().stream()
                    .filter(carrier -> !carrier.isFree())
                    .toList();
            staged = known;
        }
        return known;
    }

    List<Carrier> wave() {
        return members == 0
                ? List.of()
                : staged().stream().filter(Carrier::isMember).toList();
    }

    Set<Long> carriedKeys() {
        Set<Long> keys = new HashSet<>();
        LastResult.forEachRun(staged(), Carrier::changes, (changes, count) -> keys.addAll(Change.sizedKeys(changes)));
        return keys;
    }

    /** Returns the applied members, and the sound targets that have passed with their changes; sorted. */
    public List<String> toCheck() {
        List<Carrier> applied = wave().stream()
                .filter(member -> member.stage() == Stage.APPLIED)
                .toList();
        Set<Long> keys = new HashSet<>();
        LastResult.forEachRun(applied, Carrier::sent, (sent, count) -> keys.addAll(Change.keys(sent)));
        Stream<String> sound = proofs.targetsWith(keys).filter(path -> {
            Carrier carrier = carriers.get(path);
            return carrier == null || !(carrier.isTouched() || carrier.isAbsent());
        });
        return Stream.concat(applied.stream().map(Carrier::path), sound)
                .sorted()
                .toList();
    }

    void put(Carrier next) {
        put(next.path(), next);
    }

    /** Sets a carrier, or removes it, and keeps the counts in step. */
    void put(String path, @Nullable Carrier next) {
        Carrier old = carriers.get(path);
        if (Objects.equals(old, next)) {
            return;
        }
        count(old, -1);
        count(next, 1);
        staged = null;
        if (next == null) {
            carriers.remove(path);
        } else {
            carriers.put(path, next);
        }
        isChosen = isChosen && Objects.equals(asChosen(old), asChosen(next));
        if (!needsReview
                && old != null
                && !old.isFree()
                && (next == null || next.isFree() || !next.carriesAll(old.changes()))) {
            needsReview = old.isOnTrial()
                    || halts.values().stream()
                            .anyMatch(halt -> old.changes().stream()
                                    .anyMatch(change -> halt.changes().containsKey(change.id())
                                            || (halt.isStop() && halt.places().contains(change.place()))));
        }
    }

    private void count(@Nullable Carrier carrier, int sign) {
        members += carrier != null && carrier.isMember() ? sign : 0;
        summoned += carrier != null && carrier.stage() == Stage.SUMMONED ? sign : 0;
    }

    /** A choice reads all carriers, so the endless calls for a dead device, and those of a large rollback, must not need new ones. */
    private static @Nullable Carrier asChosen(@Nullable Carrier carrier) {
        if (carrier == null || carrier.isFree()) {
            return null;
        }
        return carrier.stage() == Stage.PROBED && carrier.invitation() != Invitation.NONE
                ? carrier.at(Stage.WAITING, List.of())
                : carrier;
    }

    /**
     * Begins the batches for the members of a new wave. The commits that correct failed targets get one of their own: the rescue of a canary
     * must not be the proof for the rest of the script that has harmed it.
     */
    void beginBatchesOfWave(Batch.Start start) {
        List<Carrier> failed =
                wave().stream().filter(member -> member.failure() != null).toList();
        if (!failed.isEmpty()) {
            Set<Long> corrections = staged().stream()
                    .filter(carrier -> carrier.failure() != null)
                    .flatMap(carrier -> carrier.changes().stream())
                    .map(Change::commit)
                    .collect(Collectors.toSet());
            beginBatches(triedBy(failed), corrections::contains, start);
        }
        beginBatches(triedBy(wave()), start);
    }

    private static Stream<Change> triedBy(List<Carrier> members) {
        List<Change> all = new ArrayList<>();
        LastResult.forEachRun(members, Carrier::tried, (changes, count) -> all.addAll(changes));
        return all.stream();
    }

    /** Gives a batch to all changes without one in the places of some changes, and in the other places that their commits have changed. */
    void beginBatches(Stream<Change> entering, Batch.Start start) {
        beginBatches(entering, commit -> true, start);
    }

    private void beginBatches(Stream<Change> entering, LongPredicate commits, Batch.Start start) {
        Map<Long, Long> byCommit = new HashMap<>();
        Map<String, Long> byPlace = new HashMap<>();
        entering.filter(change -> change.batch() == 0)
                .sorted(Comparator.comparingLong(Change::commit))
                .forEach(change -> byPlace.computeIfAbsent(
                        change.place(), place -> byCommit.computeIfAbsent(change.commit(), commit -> ++lastBatch)));
        if (byPlace.isEmpty()) {
            return;
        }
        LastResult.forEachRun(
                staged(),
                Carrier::changes,
                (changes, count) -> changes.forEach(change -> {
                    Long number = change.batch() == 0 ? byCommit.get(change.commit()) : null;
                    if (number != null) {
                        byPlace.putIfAbsent(change.place(), number);
                    }
                }));
        byCommit.values().forEach(number -> batches.put(number, new Batch(number, start, List.of())));
        Predicate<Change> joins =
                change -> change.batch() == 0 && byPlace.containsKey(change.place()) && commits.test(change.commit());
        var concerns = new LastResult<>(changes -> changes.stream().anyMatch(joins));
        var numbered = new LastResult<>(changes -> changes.stream()
                .map(change -> joins.test(change) ? change.inBatch(byPlace.getOrDefault(change.place(), 0L)) : change)
                .toList());
        for (Carrier carrier : staged()) {
            if (carrier.isTouched() || concerns.apply(carrier.changes())) {
                put(carrier.mapped(numbered, carrier.load().since()));
            }
        }
    }

    /** Deletes the batches that no carrier and no halt names. */
    void forgetBatches() {

        Set<Long> unused = new HashSet<>(batches.keySet());
        for (var named :
                List.<Function<Carrier, List<Change>>>of(Carrier::changes, Carrier::sent, Carrier::failedWith)) {
            LastResult.forEachRun(
                    staged(), named, (changes, count) -> changes.forEach(change -> unused.remove(change.batch())));
        }
        halts.values().forEach(halt -> halt.batches().forEach(unused::remove));
        unused.forEach(batches::remove);
    }

    /** Counts the verdict on some carriers for the batches of the changes that they have tried. */
    void tally(List<Carrier> judged, boolean hasPassed) {
        Map<Long, Long> counts = new HashMap<>();
        LastResult.forEachRun(
                judged,
                carrier -> carrier.counts() || !hasPassed ? carrier.tried() : List.of(),
                (tried, count) -> tried.stream()
                        .map(Change::batch)
                        .distinct()
                        .forEach(number -> counts.merge(number, count, Long::sum)));
        counts.forEach((number, count) -> batches.computeIfPresent(
                number,
                (same, batch) -> batch.plus(new Batch.Tally(
                        lastWave,
                        hasPassed ? count : 0,
                        hasPassed ? 0 : count,
                        judged.get(0).ring().text()))));
    }
}
