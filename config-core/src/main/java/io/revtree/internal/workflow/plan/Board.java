package io.revtree.internal.workflow.plan;

import io.revtree.internal.workflow.plan.Carrier.Invitation;
import io.revtree.internal.workflow.plan.Carrier.Stage;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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

    public Board(Map<String, Carrier> carriers, Map<Long, Halt> halts, Map<Long, Batch> batches, Proofs proofs) {
        this.carriers = carriers;
        this.halts = halts;
        this.batches = batches;
        this.proofs = proofs;
    }

    /** Returns the carriers that need a wave. Later edits do not show in the list. */
    public List<Carrier> staged() {
        return carriers.values().stream().filter(carrier -> !carrier.isFree()).toList();
    }

    List<Carrier> wave() {
        return members == 0
                ? List.of()
                : carriers.values().stream().filter(Carrier::isMember).toList();
    }

    Set<Long> carriedKeys() {
        Set<Long> keys = new HashSet<>();
        staged().stream().map(Carrier::changes).distinct().forEach(changes -> keys.addAll(Change.sizedKeys(changes)));
        return keys;
    }

    /** Returns the applied members, and the sound targets that have passed with their changes; sorted. */
    public List<String> toCheck() {
        List<Carrier> applied = wave().stream()
                .filter(member -> member.stage() == Stage.APPLIED)
                .toList();
        Set<Long> keys = new HashSet<>();
        applied.forEach(member -> keys.addAll(Change.keys(member.sent())));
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
        carriers.compute(path, (same, replaced) -> next);
        isChosen &= Objects.equals(asChosen(old), asChosen(next));
        if (!needsReview
                && old != null
                && !old.isFree()
                && (next == null || next.isFree() || !next.carriesAll(old.changes()))) {
            needsReview = old.isOnTrial()
                    || halts.values().stream()
                            .anyMatch(halt -> old.changes().stream()
                                    .anyMatch(change -> halt.changes().containsKey(change.id())));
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

    /** Gives a batch to all changes without one in the places of some changes, and in the other places that their commits have changed. */
    void beginBatches(Stream<Change> entering, Batch.Start start) {
        Map<Long, Long> byCommit = new HashMap<>();
        Map<String, Long> byPlace = new HashMap<>();
        entering.filter(change -> change.batch() == 0)
                .sorted(Comparator.comparingLong(Change::commit))
                .forEach(change -> byPlace.computeIfAbsent(
                        change.place(), place -> byCommit.computeIfAbsent(change.commit(), commit -> ++lastBatch)));
        List<Carrier> staged = byPlace.isEmpty() ? List.of() : staged();
        for (Carrier carrier : staged) {
            for (Change change : carrier.changes()) {
                Long number = change.batch() == 0 ? byCommit.get(change.commit()) : null;
                if (number != null) {
                    byPlace.putIfAbsent(change.place(), number);
                }
            }
        }
        byCommit.values().forEach(number -> batches.put(number, new Batch(number, start, List.of())));
        Predicate<Change> joins = change -> change.batch() == 0 && byPlace.containsKey(change.place());
        for (Carrier carrier : staged) {
            if (carrier.isTouched() || carrier.changes().stream().anyMatch(joins)) {
                put(carrier.mapped(
                        change ->
                                joins.test(change) ? change.inBatch(byPlace.getOrDefault(change.place(), 0L)) : change,
                        carrier.load().since()));
            }
        }
    }

    /** Deletes the batches that no carrier and no halt names. */
    void forgetBatches() {
        Set<Long> unused = new HashSet<>(batches.keySet());
        for (Carrier carrier : staged()) {
            carrier.changes().forEach(change -> unused.remove(change.batch()));
            carrier.sent().forEach(change -> unused.remove(change.batch()));
            carrier.failedWith().forEach(change -> unused.remove(change.batch()));
        }
        halts.values().forEach(halt -> halt.batches().forEach(unused::remove));
        unused.forEach(batches::remove);
    }

    /** Counts the verdict on some carriers for the batches of the changes that they have tried. */
    void tally(List<Carrier> judged, boolean hasPassed) {
        judged.stream()
                .filter(carrier -> carrier.counts() || !hasPassed)
                .flatMap(carrier -> carrier.tried().stream().map(Change::batch).distinct())
                .collect(Collectors.groupingBy(number -> number, Collectors.counting()))
                .forEach((number, count) -> batches.computeIfPresent(
                        number,
                        (same, batch) -> batch.plus(new Batch.Tally(
                                lastWave,
                                hasPassed ? count : 0,
                                hasPassed ? 0 : count,
                                judged.get(0).ring().text()))));
    }
}
