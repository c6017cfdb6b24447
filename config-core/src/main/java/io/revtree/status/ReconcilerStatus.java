package io.revtree.status;

import io.revtree.CommitId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The status of one reconciler.
 *
 * @param name its name
 * @param pattern the pattern of its targets
 * @param branch the branch that it follows
 * @param commit the commit with which the targets were compared; null if there is a problem
 * @param targets the number of targets, also removed ones whose call has not succeeded yet: the sum of the applied, due and
 *     drifted ones
 * @param due the number of targets that need a call, also running, failing and held ones
 * @param failing the number of due targets whose last call failed
 * @param drifted the number of targets with reported drift, which are not due
 * @param oldestDue the time since which the oldest due target has been due; null if none is due
 * @param paused why it is paused, as a sentence with the remedy; null if it is not paused
 * @param instance the process that holds the lease; null if no instance is running
 * @param lastSeen when an instance last renewed or released the lease, by its own clock; null if none ever did
 * @param problem why the targets cannot be compared, such as a deleted branch; the numbers are then the recorded ones. Null for none
 * @param rollouts its roll-outs; null for a reconciler without waves
 * @param notFetched the number of due targets that wait only for their agents, or for a free slot; null for a reconciler without agents
 * @param absent the number of {@linkplain TargetStatus#isAbsent absent} targets, which may be due or applied
 * @param options the stored options of {@code revtree reconcile}; null if there are none, or the caller reads only a part of the tree
 */
public record ReconcilerStatus(
        String name,
        String pattern,
        String branch,
        @Nullable CommitId commit,
        long targets,
        long due,
        long failing,
        long drifted,
        @Nullable Instant oldestDue,
        @Nullable String paused,
        @Nullable String instance,
        @Nullable Instant lastSeen,
        @Nullable String problem,
        @Nullable Rollouts rollouts,
        @Nullable Long notFetched,
        long absent,
        @Nullable String options) {

    /**
     * Returns the number of targets that have the newest state.
     *
     * @return the targets that are not due and have not drifted; 0 if there is a problem, since none is known to have it
     */
    public long applied() {
        return problem == null ? targets - due - drifted : 0;
    }

    /**
     * Returns whether every target has the newest state.
     *
     * @return false if a target is due, has drifted or is {@linkplain Rollouts#unproved unproved}, or if there is a problem
     */
    public boolean hasArrived() {
        return due == 0 && drifted == 0 && problem == null && (rollouts == null || rollouts.unproved() == 0);
    }
}
