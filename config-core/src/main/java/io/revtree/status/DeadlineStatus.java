package io.revtree.status;

import io.revtree.CommitId;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of a commit that was made with a {@link Deadline}. Immutable.
 *
 * @param commit the commit
 * @param branch its branch
 * @param author its author
 * @param subject the first line of its message, at most 200 characters
 * @param state how far it is
 * @param deadline when it is rolled back, by the clock of the process that made it; count down from {@code left} instead
 * @param left the time until the deadline as the answering process counts it; zero if it is over or the commit is decided
 * @param reconciler the reconciler that confirms it; null for none
 * @param reason why it was decided, such as {@code confirmed by anna} or {@code not confirmed within 10m}; null while it waits
 * @param result the commit that rolled it back, or the merge commit that its confirmation added; null if there is none
 * @param problem why the last attempt to carry out the decision failed, such as the veto of a hook; null if none did
 */
public record DeadlineStatus(
        CommitId commit,
        String branch,
        String author,
        String subject,
        State state,
        Instant deadline,
        Duration left,
        @Nullable String reconciler,
        @Nullable String reason,
        @Nullable CommitId result,
        @Nullable String problem) {

    /** The steps in the life of a commit with a deadline. */
    public enum State {
        /** The commit is not decided. */
        WAITING,
        /** The commit stays, and the merge commit that records its second parent is still to be made. */
        CONFIRMING,
        /** The commit that rolls it back is still to be made. */
        TAKING_BACK,
        /** The commit stays. */
        CONFIRMED,
        /** The commit was rolled back. */
        TAKEN_BACK
    }

    /**
     * Returns whether nothing remains to be done for the commit.
     *
     * @return true if it is confirmed or rolled back
     */
    public boolean hasEnded() {
        return state == State.CONFIRMED || state == State.TAKEN_BACK;
    }

    /**
     * Returns whether the commit should have been rolled back by now, and was not.
     *
     * @return true if its time is over or rolling it back has begun
     */
    public boolean isOverdue() {
        return state == State.TAKING_BACK || (state == State.WAITING && left.isZero());
    }
}
