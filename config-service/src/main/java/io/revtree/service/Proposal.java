package io.revtree.service;

import static io.revtree.service.bind.Adapter.INLINE;
import static io.revtree.service.bind.Adapter.LOWER_CASE;

import io.revtree.CommitId;
import io.revtree.service.bind.Bind;
import io.revtree.status.Deadline;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A request to merge one branch into another after a review. Immutable.
 *
 * @param id its number; the first one is 1
 * @param title the proposer's words; empty for a caller who may not read all of the change
 * @param branch the branch that has the change
 * @param into the branch that shall get it
 * @param proposer who has opened it
 * @param time when it was opened
 * @param deadline the deadline with which it lands; null for none
 * @param state whether it has ended
 * @param endedBy who has landed or rejected it; null while it is open
 * @param reason the words of whoever rejected it; null for none
 * @param commit the commit that it has made; null unless it has landed
 * @param status the finer state; null if there is none, or if it was not looked for
 */
public record Proposal(
        long id,
        String title,
        String branch,
        String into,
        String proposer,
        Instant time,
        @Bind(INLINE) @Nullable Deadline deadline,
        @Bind(LOWER_CASE) State state,
        @Nullable String endedBy,
        @Nullable String reason,
        @Nullable CommitId commit,
        @Bind(value = LOWER_CASE, after = "state") @Nullable Status status) {

    /** The steps in the life of a proposal. */
    public enum State {
        /** It can be approved, rejected and landed. */
        OPEN,
        /** Its merge was committed. */
        LANDED,
        /** It was withdrawn or turned down. */
        REJECTED
    }

    /** The finer states of open and landed proposals. They are the same for all callers. */
    public enum Status {
        /** It lacks only approvals. */
        NEEDS_APPROVAL,
        /** It lacks only the landing. */
        READY,
        /** It conflicts with its target. */
        CONFLICTS,
        /** It cannot land for another reason, such as a violation. */
        BLOCKED,
        /** Its commit waits for a confirmation. */
        UNCONFIRMED,
        /** Its commit was not confirmed, and was rolled back. */
        TAKEN_BACK
    }
}
