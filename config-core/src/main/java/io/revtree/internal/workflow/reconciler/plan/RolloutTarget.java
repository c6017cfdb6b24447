package io.revtree.internal.workflow.reconciler.plan;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A target whose wanted input has not passed a wave. Immutable.
 *
 * @param sent the changes of the call that is on trial
 * @param turn the number of the last wave when it began to wait, or of the last one that it entered
 */
public record RolloutTarget(
        String path,
        Load load,
        Stage stage,
        List<Change> sent,
        @Nullable Failure failure,
        Presence presence,
        Invitation invitation,
        long turn) {

    /**
     * The facts that follow from the tree.
     *
     * @param unit the lowest of the paths that moves connect with the target, which enter a wave together; empty for none
     * @param since the sequence of the first commit that the target has not passed
     * @param inputs the digests from which the changes were computed; empty after a pass. The planner does not read them
     */
    public record Load(List<Change> changes, Ring ring, String unit, long since, ByteString inputs) {}

    /** The part that a carrier has in the waves. */
    public enum Stage {
        WAITING,
        /** A member of the open wave before its call. */
        ADMITTED,
        /** A member whose call runs, is to be repeated, or has not lasted. */
        CALLED,
        APPLIED,
        /** An applied member whose agent has to ask once more. */
        SUMMONED,
        /** A call runs outside of the wave, by an invitation. */
        PROBED,
        /** Such a call has succeeded, so the target is a member of the next wave. */
        ARRIVED,
        /** It needs no wave, and proves nothing. */
        FREE,
        FREE_CALLED
    }

    /** The chance that a call reaches the device. */
    public enum Presence {
        PRESENT,
        /** Its agent has just returned, and may be one that asks only every few minutes. */
        SPORADIC,
        ABSENT
    }

    /** The permission to call a target for which no wave waits. */
    public enum Invitation {
        NONE,
        /** More targets are invited than its changes have room for, so it needs one of {@link RolloutState#seats}. */
        SCARCE,
        OPEN
    }

    public List<Change> changes() {
        return load.changes;
    }

    public Ring ring() {
        return load.ring;
    }

    public boolean isMember() {
        return stage == Stage.ADMITTED || stage == Stage.CALLED || stage == Stage.APPLIED || stage == Stage.SUMMONED;
    }

    public boolean isFree() {
        return stage == Stage.FREE || stage == Stage.FREE_CALLED;
    }

    public boolean isAbsent() {
        return presence == Presence.ABSENT;
    }

    /** Returns whether a call has begun that has no verdict yet. */
    public boolean isOnTrial() {
        return stage != Stage.WAITING && stage != Stage.ADMITTED && stage != Stage.FREE;
    }

    /** Returns whether the device may have another input than the passed one. */
    public boolean isTouched() {
        return failure != null || isOnTrial();
    }

    public boolean isTolerated() {
        return failure != null && failure.holdsNothing();
    }

    /** Returns whether the target has to pass a wave of its own before the others go on. */
    public boolean isSuspect() {
        return failure != null
                && !failure.holdsNothing()
                && !isFree()
                && (failure.cause() != Failure.Cause.INTERRUPTED
                        || !unresolved().isEmpty());
    }

    public boolean hasFailed(Failure.Cause cause) {
        return failure != null && failure.cause() == cause;
    }

    boolean weighs(Failure.Weight weight) {
        return failure != null && failure.weight() == weight;
    }

    public List<Change> failedWith() {
        return failure == null ? List.of() : failure.changes();
    }

    /** Returns the changes that it has failed with, and still carries. */
    public List<Change> unresolved() {
        if (failure == null) {
            return List.of();
        }
        Set<Long> failed = Change.ids(failure.changes());
        return changes().stream().filter(change -> failed.contains(change.id())).toList();
    }

    /** Returns the changes that the tree has taken away during their trial, while nobody knows whether the device has survived them. */
    List<Change> withdrawn() {
        if (!hasFailed(Failure.Cause.INTERRUPTED)) {
            return List.of();
        }
        Set<Long> carried = Change.ids(changes());
        return failedWith().stream()
                .filter(change -> !carried.contains(change.id()) && !change.isBare())
                .toList();
    }

    /** Returns whether it carries nothing in the place of a withdrawn value, so that the sizes would let a sibling go beside it. */
    boolean hasLeftItsSiblings() {
        return failure != null
                && withdrawn().stream()
                        .anyMatch(gone -> changes().stream()
                                .noneMatch(change -> change.place().equals(gone.place())));
    }

    /** Keeps only the values of the withdrawn changes. They then have no siblings, but make it a suspect if they are committed again. */
    RolloutTarget withWithdrawnBare() {
        Set<Long> gone = Change.ids(withdrawn());
        List<Change> kept = failedWith().stream()
                .map(change -> gone.contains(change.id()) ? change.bare() : change)
                .toList();
        return failure == null ? this : failed(new Failure(failure.cause(), failure.weight(), kept, failure.wave()));
    }

    /** Returns the changes with which it takes part in a wave, or has last failed. */
    public List<Change> tried() {
        return isOnTrial() ? sent : stage == Stage.ADMITTED ? changes() : failedWith();
    }

    /**
     * Returns the changes that its pass proves. A further change may be an override that hides those with which it has failed. One in another
     * place may hide their corrections too.
     */
    List<Change> proved() {
        if (failure == null) {
            return sent;
        }
        Set<String> failedPlaces = failure.changes().stream().map(Change::place).collect(Collectors.toSet());
        List<Change> further = notFailed(sent);
        List<Change> elsewhere = further.stream()
                .filter(change -> !failedPlaces.contains(change.place()))
                .toList();
        return !elsewhere.isEmpty() ? elsewhere : further.isEmpty() ? sent : further;
    }

    /** Returns the changes that it carries, and has not failed with. */
    List<Change> untried() {
        return notFailed(changes());
    }

    private List<Change> notFailed(List<Change> some) {
        Set<Long> failed = Change.ids(failedWith());
        return some.stream().filter(change -> !failed.contains(change.id())).toList();
    }

    boolean isRemoved() {
        return !changes().isEmpty() && changes().get(0).kind() == Change.Kind.REMOVAL;
    }

    boolean carriesAll(List<Change> some) {
        return some.equals(changes()) || Change.ids(changes()).containsAll(Change.ids(some));
    }

    boolean carriesOnly(List<Change> some) {
        return some.equals(changes()) || Change.ids(some).containsAll(Change.ids(changes()));
    }

    /** Returns false for the old path of a move, which is not a device of its own. */
    public boolean counts() {
        return changes().size() != 1 || changes().get(0).kind() != Change.Kind.DEPARTURE;
    }

    public RolloutTarget with(Load other) {
        return new RolloutTarget(path, other, stage, sent, failure, presence, invitation, turn);
    }

    RolloutTarget with(Presence other) {
        return new RolloutTarget(path, load, stage, sent, failure, other, invitation, turn);
    }

    RolloutTarget with(Invitation other) {
        return new RolloutTarget(path, load, stage, sent, failure, presence, other, turn);
    }

    RolloutTarget failed(@Nullable Failure other) {
        return new RolloutTarget(path, load, stage, sent, other, presence, invitation, turn);
    }

    public RolloutTarget at(Stage other, List<Change> called) {
        return new RolloutTarget(path, load, other, called, failure, presence, invitation, turn);
    }

    RolloutTarget waiting() {
        return at(Stage.WAITING, List.of()).with(Invitation.NONE);
    }

    public RolloutTarget entering(long wave) {
        return new RolloutTarget(
                path,
                load,
                stage == Stage.ARRIVED ? Stage.APPLIED : Stage.ADMITTED,
                sent,
                failure,
                presence,
                Invitation.NONE,
                wave);
    }

    /** Returns the carrier as it leaves a trial without a verdict. An earlier failure keeps its cause and its weight. */
    RolloutTarget interrupted(long wave) {
        if (!isOnTrial()) {
            return waiting();
        }
        return waiting()
                .failed(
                        failure == null
                                ? new Failure(Failure.Cause.INTERRUPTED, Failure.Weight.SUSPECT, sent, wave)
                                : new Failure(failure.cause(), failure.weight(), sent, failure.wave()));
    }

    /** Returns the carrier with an edit of all the changes that it names. */
    RolloutTarget mapped(Function<List<Change>, List<Change>> edit, long since) {
        UnaryOperator<List<Change>> all = list -> list.isEmpty() ? list : edit.apply(list);
        return with(new Load(all.apply(changes()), load.ring, load.unit, since, load.inputs))
                .at(stage, all.apply(sent))
                .failed(
                        failure == null
                                ? null
                                : new Failure(
                                        failure.cause(),
                                        failure.weight(),
                                        all.apply(failure.changes()),
                                        failure.wave()));
    }
}
