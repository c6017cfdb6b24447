package io.revtree.internal.bridge;

import io.revtree.Commit;
import java.util.List;

/**
 * The targets of one reconciler whose errors differ only in names and addresses, with the commits that may have caused them.
 *
 * @param error the error of the first target; empty for a removal
 * @param targets their number
 * @param paths the first five of them
 * @param examined the number of those whose history was searched, which in a large group are a random sample; 0 for drift
 * @param unchanged the number of examined targets that no commit has changed since they were applied
 * @param unknown the number of examined targets whose history is pruned, hidden from the caller, or older than the reconciler's records
 * @param suspects at most five commits; those that were the first to change most targets lead
 * @param isTruncated whether further commits have changed the examined targets
 */
public record FailureGroup(
        String reconciler,
        Kind kind,
        String error,
        int targets,
        List<String> paths,
        int examined,
        int unchanged,
        int unknown,
        List<SuspectCommit> suspects,
        boolean isTruncated) {

    /** The step at which the targets have failed. */
    public enum Kind {
        /** The last call has failed. */
        CALL,
        /** The targets have halted a roll-out without an error of their own: by its check, or by its time-out. */
        WAVE,
        /** The brake against mass removal holds the targets. */
        REMOVAL,
        /** The devices differ from their applied state. */
        DRIFT
    }

    /**
     * A commit that changed targets, or nodes that they read, after their last success and up to the call that failed.
     *
     * @param targets the number of examined targets that it has changed
     */
    public record SuspectCommit(Commit commit, int targets) {}
}
