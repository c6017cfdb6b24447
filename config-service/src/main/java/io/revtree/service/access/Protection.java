package io.revtree.service.access;

import io.revtree.proposal.ProposalRecords;
import java.util.List;

/**
 * Nodes of a branch that only an approved proposal changes. Immutable.
 *
 * @param branch the name of the branch; a {@code *} stands for any text
 * @param paths patterns, as in a {@link Grant}
 * @param approvals the number of approvers that a change of these nodes needs
 */
public record Protection(String branch, List<String> paths, int approvals) {

    /** The most approvals that a protection can demand, since a proposal holds no more. */
    public static final int APPROVALS_MAX = ProposalRecords.APPROVALS_MAX;

    /** Checks the number, and copies the list. */
    public Protection {
        if (approvals < 1 || approvals > APPROVALS_MAX) {
            throw new IllegalArgumentException(
                    "approvals is a number from 1 to " + APPROVALS_MAX + ", not " + approvals);
        }
        paths = List.copyOf(paths);
    }

    /**
     * Returns whether this holds on a branch.
     *
     * @param name the name of the branch
     * @return whether {@link #branch} matches it
     */
    public boolean holdsOn(String name) {
        return BranchNames.matches(branch, name);
    }
}
