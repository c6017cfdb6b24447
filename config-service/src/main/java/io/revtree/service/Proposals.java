package io.revtree.service;

import io.revtree.ChangeId;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.AdviceException;
import io.revtree.service.request.Passage;
import io.revtree.status.Deadline;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The proposals of a tree, as one caller sees them. A write with {@link Passage#PROPOSAL} also opens one. They need format
 * version 2. Thread-safe.
 */
public interface Proposals {

    /**
     * Opens a proposal, or returns the caller's open one with the same branches and the same deadline.
     *
     * @param branch the branch that has the change
     * @param into the branch that shall get it; null for {@link TreeService#branch()}
     * @param deadline the deadline with which it lands; null for none
     */
    Proposal propose(String branch, @Nullable String into, String title, @Nullable Deadline deadline);

    /**
     * Returns the proposals, newest first.
     *
     * @param hasEnded whether those that have landed or were rejected come too, as far as they are kept
     */
    default List<Proposal> list(boolean hasEnded) {
        return list(hasEnded, null, false);
    }

    /**
     * Returns some proposals, newest first.
     *
     * @param path selects those that change something readable at or below a place; null for all
     * @param hasStatus whether to find their {@link Proposal#status}. That takes a trial merge, so only 100 open ones get it: first
     *     those with approvals, then the newest
     */
    List<Proposal> list(boolean hasEnded, @Nullable String path, boolean hasStatus);

    /**
     * Returns the open proposals that wait for the caller, newest first and with their status. The caller can land each of them now, or
     * give an approval that it lacks. Only the 100 that {@link #list} would try are looked at.
     *
     * @param path selects those that change something readable at or below a place; null for all
     */
    List<Proposal> waiting(@Nullable String path);

    /**
     * Returns one proposal with its change.
     *
     * @param changesMax the number of changes to return; the others are only counted
     */
    Review review(long id, int changesMax);

    /** Returns a review whose changes begin at an offset. */
    default Review page(long id, int offset, int changesMax) {
        Review review = review(id, (int) Math.min(Integer.MAX_VALUE, (long) offset + changesMax));
        return review.showing(review.change().changes().page(offset, changesMax));
    }

    /**
     * Approves one change of a proposal.
     *
     * @param expect the id of the change that the caller has seen
     * @throws io.revtree.UnexpectedChangeException if the proposal would make another change
     */
    default Review approve(long id, ChangeId expect, int changesMax) {
        return approve(id, expect, List.of(), changesMax);
    }

    /**
     * Approves a change for as long as some other values of the target branch stay the same.
     *
     * @param reads the nodes and containers that the caller has tested the change with
     */
    Review approve(long id, ChangeId expect, List<String> reads, int changesMax);

    /** Withdraws the caller's approval of an open proposal, if it has one. No landing counts it once this has returned. */
    Review withdrawApproval(long id, int changesMax);

    /** Adds a comment that is not shared. */
    default Review.Comment comment(long id, String text, @Nullable ChangeId expect) {
        return comment(id, text, expect, false);
    }

    /**
     * Adds a comment to an open proposal.
     *
     * @param expect the id of the change that the comment is about; null for the present one
     * @param isShared whether all who see the proposal read it, and not only the readers of its whole change
     * @throws io.revtree.UnexpectedChangeException if the proposal would make another change
     */
    Review.Comment comment(long id, String text, @Nullable ChangeId expect, boolean isShared);

    /** Ends a proposal without landing it. */
    Proposal reject(long id, @Nullable String reason);

    /**
     * Makes the merge commit of a proposal, once. Landing again answers UNCHANGED, with the deadline of a commit that still waits.
     * The outcome has the proposal.
     *
     * @param expect the id of the only change that may land; null for any that has its approvals
     */
    default Outcome land(long id, @Nullable ChangeId expect, int changesMax) {
        return land(id, expect, Set.of(), changesMax);
    }

    /**
     * Lands a proposal, unless its review has advice with one of some codes.
     *
     * @throws AdviceException if it has
     */
    Outcome land(long id, @Nullable ChangeId expect, Set<AdviceCode> failOn, int changesMax);
}
