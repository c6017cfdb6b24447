package io.revtree.status;

import io.revtree.CommitId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The way of the changes that began together through their waves. Immutable.
 *
 * @param number its number among the roll-outs of its reconciler
 * @param commit the head of the branch when it began, which may be pruned
 * @param began the time at which it began
 * @param wave the number of the present wave among {@code waves}, from 1
 * @param phase the state of the present wave
 * @param until when the wave times out, the window opens or the soak ends, by the phase; null if no time is known
 * @param reason why it is halted; null if it is not
 * @param error the error of the check that has halted it; null for none
 * @param causes the paths of the first targets that have halted it
 * @param waves its waves so far, and the fewest that can follow
 * @param last the number of targets for which no wave waits: absent ones, and those whose failures are tolerated
 * @param carries the names of its changes, for people: fields, nodes that are read, or words such as {@code removed targets}
 * @param heldPlaces the fields and containers in which its halt holds all changes, for people
 * @param held the number of sound targets that its halt holds, or of its own targets that another halt holds
 * @param steps its waves as people see them, by their positions in the policy's sizes. One position can take several waves
 */
public record Rollout(
        long number,
        CommitId commit,
        Instant began,
        int wave,
        Phase phase,
        @Nullable Instant until,
        @Nullable String reason,
        @Nullable String error,
        List<String> causes,
        List<Wave> waves,
        long last,
        List<String> carries,
        List<String> heldPlaces,
        long held,
        List<Step> steps) {

    /** The state of the present wave of a roll-out. */
    public enum Phase {
        /** The wave waits until its targets are applied, or has yet to open. */
        CALLING,
        /** The wave waits for the window. */
        CLOSED,
        /** The wave waits for the end of its soak. */
        SOAKING,
        /** The wave waits for the verdict of the check, or for a sign of life from its agents. */
        CHECKING,
        /** The wave waits for a correction, a rollback or an operator. */
        HALTED
    }

    /**
     * The numbers of one wave.
     *
     * @param targets the number of its targets
     * @param applied the number of those that have applied their state, and have not failed the check
     * @param failed the number of those that have refused their state, were not applied in time, or have failed the check
     * @param value their value of the field that orders the waves; null if there is none
     */
    public record Wave(
            long targets,
            long applied,
            long failed,
            @Nullable String value) {}

    /**
     * The sums of the neighbouring waves that have one position in the policy's sizes, and one value of the field that orders the waves.
     *
     * @param wave that position, from 1. A position is left out if its size adds no target
     * @param targets the number of their targets
     * @param applied the number of those that have applied their state, and have not failed the check
     * @param failed the number of those that have failed in the last of these waves that has begun
     * @param value see {@link Wave#value()}
     * @param isPresent whether the present wave is among them
     */
    public record Step(
            int wave,
            long targets,
            long applied,
            long failed,
            @Nullable String value,
            boolean isPresent) {}
}
