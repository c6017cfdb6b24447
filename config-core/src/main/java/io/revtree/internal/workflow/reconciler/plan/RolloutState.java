package io.revtree.internal.workflow.reconciler.plan;

import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Invitation;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Stage;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The whole state of a reconciler's roll-outs, which the {@link Planner} edits. Its maps may be views of stored tables. Not thread-safe.
 *
 * <p>A {@link RolloutTarget} is a target with changes that have not passed a wave, and a <i>member</i> is a carrier in the open wave. A choice of
 * the next wave reads all carriers, so {@link #put} keeps counts and notes whether another choice is needed.
 */
public final class RolloutState {

    /** The carriers by their paths. The planner edits them through {@link #put}. */
    public final Map<String, RolloutTarget> carriers;

    public final Map<Long, Halt> halts;
    public final Map<Long, RolloutRecord> batches;
    public final PassedTargets proofs;

    /** The sequence of the commit that the carriers follow. It is not stored. */
    public long head;

    // The highest numbers that were given out.
    public long lastWave;
    public long lastBatch;
    public long lastHalt;

    /** The size of the open wave; 0 if none is open. */
    public long members;

    /** The number of members whose agents must show another sign of life before the wave ends. */
    public long summoned;

    /** The number of calls that remain for all carriers with a {@linkplain Invitation#SCARCE scarce} invitation together. */
    public long seats;

    /** True while nothing has happened that could change the last choice of a wave, so that no new one is needed. */
    public boolean isChoiceCurrent;

    /** True from an edit that may have taken the last carrier from a halt or a member, until {@link Planner#settle}. */
    boolean needsReview;

    /** The cached result of {@link #staged()}. */
    private volatile @Nullable List<RolloutTarget> staged;

    public RolloutState(Map<String, RolloutTarget> carriers, Map<Long, Halt> halts, Map<Long, RolloutRecord> batches, PassedTargets proofs) {
        this.carriers = carriers;
        this.halts = halts;
        this.batches = batches;
        this.proofs = proofs;
    }

    /** Returns the carriers that need a wave, which are all but the free ones. Later edits do not show in the list. */
    public List<RolloutTarget> staged() {
        List<RolloutTarget> known = staged;
        if (known == null) {
            known = carriers.values().stream()
                    .filter(carrier -> !carrier.isFree())
                    .toList();
            staged = known;
        }
        return known;
    }

    /** Returns the members of the open wave. */
    List<RolloutTarget> wave() {
        return members == 0
                ? List.of()
                : staged().stream().filter(RolloutTarget::isMember).toList();
    }

    /** Returns the {@linkplain Change#sizedKeys keys} of all changes that still need a wave, and those of their recoveries. */
    Set<Long> carriedKeys() {
        Set<Long> keys = new HashSet<>();
        ChangesCache.forEachRun(staged(), RolloutTarget::changes, (changes, count) -> keys.addAll(Change.sizedKeys(changes)));
        ChangesCache.forEachRun(
                staged(),
                carrier -> carrier.failure() == null ? List.of() : carrier.changes(),
                (changes, count) -> Change.sizedKeys(changes).stream()
                        .mapToLong(key -> key)
                        .map(Change.recoveryKeys(changes))
                        .forEach(keys::add));
        return keys;
    }

    /** Returns the sorted paths that the check of a wave gets: its applied members, and healthy targets that have passed their changes. */
    public List<String> targetsToCheck() {
        List<RolloutTarget> applied = wave().stream()
                .filter(member -> member.stage() == Stage.APPLIED)
                .toList();
        Set<Long> keys = new HashSet<>();
        ChangesCache.forEachRun(applied, RolloutTarget::sent, (sent, count) -> keys.addAll(Change.keys(sent)));
        Stream<String> healthy = proofs.targetsWith(keys).filter(path -> {
            RolloutTarget carrier = carriers.get(path);
            return carrier == null || !(carrier.isTouched() || carrier.isAbsent() || carrier.isRemoved());
        });
        return Stream.concat(applied.stream().map(RolloutTarget::path), healthy)
                .sorted()
                .toList();
    }

    void put(RolloutTarget next) {
        put(next.path(), next);
    }

    /** Sets a carrier, or removes it, and keeps the counts in step. */
    void put(String path, @Nullable RolloutTarget next) {
        RolloutTarget old = carriers.get(path);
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
        isChoiceCurrent = isChoiceCurrent && Objects.equals(asSeenByChoice(old), asSeenByChoice(next));
        needsReview = needsReview || (old != null && mayEndHaltOrTrial(old, next));
    }

    /** Returns whether an edit changes a failed target of a halt, or takes a change away that is on trial or halted. */
    private boolean mayEndHaltOrTrial(RolloutTarget old, @Nullable RolloutTarget next) {
        boolean altersFailed =
                old.failure() != null && (next == null || !Objects.equals(asSeenByChoice(old), asSeenByChoice(next)));
        if (altersFailed
                && halts.values().stream().anyMatch(halt -> halt.targets().contains(old.path()))) {
            return true;
        }
        boolean losesChange = !old.isFree() && (next == null || next.isFree() || !next.carriesAll(old.changes()));
        return losesChange
                && (old.isOnTrial() || halts.values().stream().anyMatch(halt -> concerns(halt, old.changes())));
    }

    private static boolean concerns(Halt halt, List<Change> changes) {
        return changes.stream()
                .anyMatch(change ->
                        halt.changes().containsKey(change.id()) || halt.places().contains(change.place()));
    }

    private void count(@Nullable RolloutTarget carrier, int sign) {
        members += carrier != null && carrier.isMember() ? sign : 0;
        summoned += carrier != null && carrier.stage() == Stage.SUMMONED ? sign : 0;
    }

    /**
     * Returns a carrier without the details that a choice ignores; null if a choice ignores all of it. The repeated calls for an absent
     * device, and the free calls of a large rollback, then cause no new choices.
     */
    private static @Nullable RolloutTarget asSeenByChoice(@Nullable RolloutTarget carrier) {
        if (carrier == null || (carrier.isFree() && carrier.withdrawn().isEmpty())) {
            return null;
        }
        return carrier.stage() == Stage.PROBED && carrier.invitation() != Invitation.NONE
                ? carrier.at(Stage.WAITING, List.of())
                : carrier;
    }
}
