package io.revtree.status;

import io.revtree.DeadlineException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The commits of one tree that wait for a confirmation, on all branches, as one caller sees them. Thread-safe.
 *
 * <p>A commit is named by a revision, usually its id or the first digits of it. Null names the caller's only waiting commit. Each
 * method that takes a name throws {@link DeadlineException} if no such commit has a deadline, or if null names none or several. The
 * outcomes of the last 100 commits are remembered.
 *
 * <p>After {@link #confirm} or {@link #rollback} has returned, reads of this root show the outcome, whichever process has committed it.
 */
public interface Confirmations {
    /**
     * Returns the commits that have not ended, and changes nothing. If there are none, this is one call of the store.
     *
     * @return the commits, the earliest deadline first
     */
    List<DeadlineStatus> unconfirmed();

    /**
     * Returns the latest rollbacks, for people who have missed them.
     *
     * @return at most five commits that were rolled back and whose deadlines are less than a day old, the latest rollback first
     */
    default List<DeadlineStatus> takenBack() {
        return List.of();
    }

    /**
     * Returns the state of one commit, and changes nothing.
     *
     * @param revision the commit, or null
     * @return its state, also after it has ended
     */
    DeadlineStatus status(@Nullable CharSequence revision);

    /**
     * Lets a commit stay, also one whose time is over but that nobody has begun to roll back. Confirming again does nothing.
     *
     * @param revision the commit, or null
     * @return its new state; {@code CONFIRMING} with a problem if its merge commit could not be made yet
     * @throws DeadlineException of the kind {@code CONFLICT} if the commit is rolled back
     */
    DeadlineStatus confirm(@Nullable CharSequence revision);

    /**
     * Moves a deadline, to at most a day after its commit.
     *
     * @param revision the commit, or null
     * @param more the time to add to the deadline, or to the present if the deadline is over
     * @return the new state
     * @throws DeadlineException of the kind {@code CONFLICT} if the commit is decided, or its deadline cannot be later
     * @throws IllegalArgumentException if the time is not positive
     */
    DeadlineStatus extend(@Nullable CharSequence revision, Duration more);

    /**
     * Rolls a commit back now. Doing so again does nothing.
     *
     * @param revision the commit, or null
     * @return its new state, with the commit that rolled it back
     * @throws DeadlineException of the kind {@code CONFLICT} if the commit is confirmed
     * @throws io.revtree.RejectedChangeException if a before hook vetoes; keepers of deadlines then try again
     */
    DeadlineStatus rollback(@Nullable CharSequence revision);

    /**
     * Does once what keepers of deadlines do all the time: rolls back overdue commits, confirms applied ones, and finishes the work
     * of processes that died. A commit for which that fails gets a {@link DeadlineStatus#problem problem}.
     *
     * @return the commits that have ended by this call
     */
    List<DeadlineStatus> settle();

    /**
     * Returns a process that keeps all deadlines. If its lease looks old, this watches it for up to 15 s.
     *
     * @return the description of the holder of the lease; null if there is none
     */
    @Nullable
    String keeper();
}
