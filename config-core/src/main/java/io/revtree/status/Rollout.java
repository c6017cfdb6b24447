package io.revtree.status;

import io.revtree.CommitId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The way of some due targets through their waves. Immutable.
 *
 * @param number its number among the roll-outs of its reconciler
 * @param commit the head of the branch when it began, which may be pruned
 * @param began the time at which it began
 * @param wave the number of the present wave, from 1
 * @param phase the state of the present wave
 * @param until when the wave times out, the window opens or the soak ends, by the phase; null if no time is known
 * @param reason why it is halted; null if it is not
 * @param error the error of the check that has halted it; null for none
 * @param causes the paths of the first targets that have halted it
 * @param waves all its waves
 * @param last the number of targets that follow all waves, such as those that were failing before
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
        long last) {

    /** The state of the present wave of a roll-out. */
    public enum Phase {
        /** The wave waits until its targets are applied. */
        CALLING,
        /** The wave waits for the window. */
        CLOSED,
        /** The wave waits for the end of its soak. */
        SOAKING,
        /** The wave waits for the verdict of the check. */
        CHECKING,
        /** The wave waits for a correction, a rollback or an admin. */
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
}
