package io.revtree.internal.workflow.plan;

import io.revtree.internal.workflow.plan.Carrier.Invitation;
import io.revtree.internal.workflow.plan.Carrier.Stage;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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

    /** The sequence of the commit that the carriers follow. It is not stored. */
    public long head;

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
            return carrier == null || !(carrier.isTouched() || carrier.isAbsent() || carrier.isRemoved());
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
        needsReview = needsReview || (old != null && mayEndHaltOrTrial(old, next));
    }

    private boolean mayEndHaltOrTrial(Carrier old, @Nullable Carrier next) {
        if (old.failure() != null
                && (next == null || !Objects.equals(asChosen(old), asChosen(next)))
                && halts.values().stream().anyMatch(halt -> halt.targets().contains(old.path()))) {
            return true;
        }
        boolean losesChange = !old.isFree() && (next == null || next.isFree() || !next.carriesAll(old.changes()));
        return losesChange
                && (old.isOnTrial()
                        || halts.values().stream()
                                .anyMatch(halt -> old.changes().stream()
                                        .anyMatch(change -> halt.changes().containsKey(change.id())
                                                || halt.places().contains(change.place()))));
    }

    private void count(@Nullable Carrier carrier, int sign) {
        members += carrier != null && carrier.isMember() ? sign : 0;
        summoned += carrier != null && carrier.stage() == Stage.SUMMONED ? sign : 0;
    }

    /** A choice reads all carriers, so the endless calls for a dead device, and those of a large rollback, must not need new ones. */
    private static @Nullable Carrier asChosen(@Nullable Carrier carrier) {
        if (carrier == null || (carrier.isFree() && carrier.withdrawn().isEmpty())) {
            return null;
        }
        return carrier.stage() == Stage.PROBED && carrier.invitation() != Invitation.NONE
                ? carrier.at(Stage.WAITING, List.of())
                : carrier;
    }
}
