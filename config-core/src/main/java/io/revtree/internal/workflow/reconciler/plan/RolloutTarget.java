package io.revtree.internal.workflow.reconciler.plan;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A target with changes that have not passed a wave. It is deleted when it has passed them all. Only {@link StageTransitions} changes it.
 * Immutable.
 *
 * <p>It has three lists of changes. Suppose a switch was sent {@code mtu=90} and {@code vlan=2}, and failed, and a commit has then replaced the
 * MTU by 1500:
 *
 * <ul>
 *   <li>{@link #changes} are pending now: {@code mtu=1500} and {@code vlan=2}.
 *   <li>{@link WaveStage#sent} are those of a call that awaits its verdict: none.
 *   <li>{@link #failedWith} are those of the last failure: {@code mtu=90} and {@code vlan=2}.
 * </ul>
 *
 * <p>The other lists follow from these. Here {@link #unresolved} is {@code vlan=2}, and {@link #untried} is {@code mtu=1500}.
 *
 * @param failure null unless a call has ended without a pass
 * @param queuePosition the number of the last wave that it entered, or else of the last wave when it began to wait. The lowest goes first
 * @param sentKinds the kinds that it had in the call that awaits its verdict, for which alone a pass counts; without such a call, its present ones
 */
public record RolloutTarget(
        String path,
        PendingChanges pending,
        WaveStage stage,
        @Nullable Failure failure,
        Presence presence,
        long queuePosition,
        List<Long> sentKinds) {

    public RolloutTarget {
        sentKinds = stage.sent().isEmpty() ? pending.kinds() : sentKinds;
    }

    public List<Change> changes() {
        return pending.changes();
    }

    public Ring ring() {
        return pending.ring();
    }

    public List<Long> kinds() {
        return pending.kinds();
    }

    public boolean isInWave() {
        return stage instanceof WaveStage.InWave;
    }

    /** Returns whether it needs no wave, because it only gets values back that it has passed, or because an admin has said so. */
    public boolean isFree() {
        return stage instanceof WaveStage.Free || stage instanceof WaveStage.FreeCalled;
    }

    public boolean isAbsent() {
        return presence == Presence.ABSENT;
    }

    /** Returns whether a call has begun that has neither passed nor failed yet. */
    public boolean awaitsVerdict() {
        return !(stage instanceof WaveStage.Waiting
                || stage instanceof WaveStage.Admitted
                || stage instanceof WaveStage.Free);
    }

    /** Returns whether the device may have received changes that it has not passed. */
    public boolean isExposed() {
        return failure != null || awaitsVerdict();
    }

    /** Returns whether it has a failure that holds nobody, which is tolerated or accepted. */
    public boolean isTolerated() {
        return failure != null && failure.holdsNobody();
    }

    /**
     * Returns whether the target is a <em>blocker</em>: it has failed, and gets the next wave for itself. Until it passes, it also holds the
     * targets that share its {@link #unresolved} changes.
     */
    public boolean isBlocker() {
        return failure != null
                && !failure.holdsNobody()
                && !isFree()
                && (failure.cause() != Failure.Cause.INTERRUPTED
                        || !unresolved().isEmpty());
    }

    public boolean hasFailed(Failure.Cause cause) {
        return failure != null && failure.cause() == cause;
    }

    boolean isHandledAs(Failure.Handling handling) {
        return failure != null && failure.handling() == handling;
    }

    public List<Change> failedWith() {
        return failure == null ? List.of() : failure.changes();
    }

    /** Returns the pending changes that it has failed with. */
    public List<Change> unresolved() {
        if (failure == null) {
            return List.of();
        }
        Set<Long> failed = Change.ids(failure.changes());
        return changes().stream().filter(change -> failed.contains(change.id())).toList();
    }

    /** Returns the pending changes that it has not failed with. */
    List<Change> untried() {
        return notFailed(changes());
    }

    /**
     * Returns the changes that were withdrawn while they awaited their verdict. Nobody knows whether the device has survived them, and no
     * halt exists for them.
     */
    List<Change> withdrawnBeforeVerdict() {
        if (!hasFailed(Failure.Cause.INTERRUPTED)) {
            return List.of();
        }
        Set<Long> stillPending = Change.ids(changes());
        return failedWith().stream()
                .filter(change -> !stillPending.contains(change.id()) && !change.isDetached())
                .toList();
    }

    /** Returns whether a withdrawn change was reverted, and not replaced by another value in its place. */
    boolean hasRevertedChange() {
        return failure != null
                && withdrawnBeforeVerdict().stream()
                        .anyMatch(gone -> changes().stream()
                                .noneMatch(change -> change.place().equals(gone.place())));
    }

    /** Returns the changes with which it takes part in a wave, or else has last failed. */
    public List<Change> tried() {
        return awaitsVerdict() ? stage.sent() : stage instanceof WaveStage.Admitted ? changes() : failedWith();
    }

    /**
     * Returns the sent changes for which a pass of this target widens the waves of others. Without a failure, these are all of them.
     *
     * <p>Suppose it has failed with {@code mtu=90}, and passes with {@code mtu=90} and {@code vlan=2}. The VLAN may have overridden the MTU, so
     * only the VLAN is proven. The same holds if it passes with {@code mtu=1500} and {@code vlan=2}. With {@code mtu=1500} alone, or with
     * {@code mtu=90} alone after a retry, that value is proven.
     */
    List<Change> provenByPass() {
        if (failure == null) {
            return stage.sent();
        }
        Set<String> failedPlaces = failure.changes().stream().map(Change::place).collect(Collectors.toSet());
        List<Change> further = notFailed(stage.sent());
        List<Change> elsewhere = further.stream()
                .filter(change -> !failedPlaces.contains(change.place()))
                .toList();
        return !elsewhere.isEmpty() ? elsewhere : further.isEmpty() ? stage.sent() : further;
    }

    private List<Change> notFailed(List<Change> some) {
        Set<Long> failed = Change.ids(failedWith());
        return some.stream().filter(change -> !failed.contains(change.id())).toList();
    }

    /** Returns whether it has yet to pass its addition. */
    public boolean isNew() {
        return Change.areOfNewTarget(changes());
    }

    boolean isRemoved() {
        return !changes().isEmpty() && changes().get(0).kind() == Change.Kind.REMOVAL;
    }

    /** Returns whether all of some changes are pending. */
    boolean hasAll(List<Change> some) {
        return some.equals(changes()) || Change.ids(changes()).containsAll(Change.ids(some));
    }

    /** Returns whether all pending changes are among some. */
    boolean hasOnly(List<Change> some) {
        return some.equals(changes()) || Change.ids(some).containsAll(Change.ids(changes()));
    }

    /** Returns false for the old path of a move, whose device is counted at its new path. */
    public boolean countsAsDevice() {
        return changes().size() != 1 || changes().get(0).kind() != Change.Kind.DEPARTURE;
    }

    RolloutTarget with(PendingChanges other) {
        return new RolloutTarget(path, other, stage, failure, presence, queuePosition, sentKinds);
    }

    RolloutTarget with(Presence other) {
        return new RolloutTarget(path, pending, stage, failure, other, queuePosition, sentKinds);
    }

    RolloutTarget withFailure(@Nullable Failure other) {
        return new RolloutTarget(path, pending, stage, other, presence, queuePosition, sentKinds);
    }

    RolloutTarget at(WaveStage other) {
        return new RolloutTarget(path, pending, other, failure, presence, queuePosition, sentKinds);
    }

    /** Returns the target as a member of the wave with a number. */
    public RolloutTarget inWave(long number, WaveStage.InWave other) {
        return new RolloutTarget(path, pending, other, failure, presence, number, sentKinds);
    }
}
