package io.revtree.internal.workflow.reconciler.plan;

import java.util.List;

/**
 * The position of one target in the waves. The usual way is {@link Waiting}, {@link Admitted}, {@link Called} and {@link Applied}, after which
 * the target passes with its wave. docs/design/rollouts.md has a table of all transitions.
 */
public sealed interface WaveStage {

    /** The stages of the members of the open wave. */
    sealed interface InWave extends WaveStage {}

    /** The target is held, unless it has a permit for a retry. */
    record Waiting(RetryPermit retryPermit) implements WaveStage {}

    /** The target may be called. */
    record Admitted() implements InWave {}

    /** Its call is running or is to be repeated. */
    record Called(List<Change> sent) implements InWave {}

    /** Its call has succeeded, and it waits for the soak and the check. */
    record Applied(List<Change> sent) implements InWave {}

    /** The same during a <em>health probe</em>: the wave waits for a new request of its agent, which shows that the host is still alive. */
    record Probing(List<Change> sent) implements InWave {}

    /** A call is running beside the wave, by a {@link RetryPermit}. */
    record Retrying(List<Change> sent, RetryPermit retryPermit) implements WaveStage {}

    /** Such a call has succeeded, so the target is soaked and checked with the next wave. */
    record Returned(List<Change> sent, RetryPermit retryPermit) implements WaveStage {}

    /** The target needs no wave, as after a revert to its passed input. Its success counts for no other target. */
    record Free() implements WaveStage {}

    /** The call of a free target is running. */
    record FreeCalled(List<Change> sent) implements WaveStage {}

    /** Returns the changes of the call that has no verdict yet; none before that call. */
    default List<Change> sent() {
        return List.of();
    }

    default RetryPermit retryPermit() {
        return RetryPermit.NONE;
    }

    /** Returns whether a member's call has succeeded. */
    default boolean isApplied() {
        return this instanceof Applied || this instanceof Probing;
    }

    /** Returns this stage with other sent changes, if it has a call. */
    default WaveStage withSent(List<Change> other) {
        return switch (this) {
            case Called _ -> new Called(other);
            case Applied _ -> new Applied(other);
            case Probing _ -> new Probing(other);
            case Retrying _ -> new Retrying(other, retryPermit());
            case Returned _ -> new Returned(other, retryPermit());
            case FreeCalled _ -> new FreeCalled(other);
            case Waiting _, Admitted _, Free _ -> this;
        };
    }

    /** Returns this stage with another permit, if it can have one. */
    default WaveStage with(RetryPermit other) {
        if (this instanceof Waiting) {
            return new Waiting(other);
        } else if (this instanceof Retrying) {
            return new Retrying(sent(), other);
        }
        return this instanceof Returned ? new Returned(sent(), other) : this;
    }
}
