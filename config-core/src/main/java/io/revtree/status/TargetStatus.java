package io.revtree.status;

import io.revtree.CommitId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The status of one target of a reconciler.
 *
 * @param path the path of its node
 * @param state whether it is applied, and why not
 * @param isRemoved whether the tree does not have the node any more
 * @param appliedCommit the commit of the last successful call, which may be pruned; null if there was none
 * @param appliedAt the time of that success; null if there was none
 * @param dueSince the time since which it has not been applied; null if it is applied
 * @param attempts the number of calls for its present state that have begun without success
 * @param error the error of the last call, or the description of drift, without secrets; null for none
 * @param nextTry the time of the next call after a failure; null in other states
 * @param lastAttempt the time at which the last call failed; null if no call has failed since the last success
 * @param held why a due target gets no call, such as {@code waits for the window}; null if no roll-out, window or absent old path holds it
 * @param notFetched whether only its agent, or a free slot, is missing for a call; null for a reconciler without agents
 * @param isAbsent whether its agent has not asked for 90 seconds, or its driver has not reached the device
 * @param lastSeen when its agent last asked, up to a minute behind; null for never, and without agents
 */
public record TargetStatus(
        String path,
        State state,
        boolean isRemoved,
        @Nullable CommitId appliedCommit,
        @Nullable Instant appliedAt,
        @Nullable Instant dueSince,
        int attempts,
        @Nullable String error,
        @Nullable Instant nextTry,
        @Nullable Instant lastAttempt,
        @Nullable String held,
        @Nullable Boolean notFetched,
        boolean isAbsent,
        @Nullable Instant lastSeen) {

    /** The state of a target. */
    public enum State {
        /** The last call succeeded, and nothing that it depends on has changed. */
        APPLIED,
        /** The target waits for a call. */
        DUE,
        /** A call is open. */
        RUNNING,
        /** The last call failed, and the next one follows after a backoff. */
        RETRYING,
        /** The last call failed permanently; the target waits for a change or a retry. */
        FAILED,
        /** The device differs from the applied state; the target waits for a change or a retry. */
        DRIFTED
    }
}
