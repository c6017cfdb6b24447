package io.revtree.service.access;

import io.revtree.proposal.ProposalRecords;
import java.util.List;

/**
 * Nodes of a branch that only an approved proposal changes. Immutable.
 *
 * @param branch the name of the branch; a {@code *} stands for any text
 * @param paths patterns, as in a {@link Grant}
 * @param approvals the number of approvers that a change of each of these nodes needs; 0 only with required approvers
 * @param required those who must approve each such change, as {@code token:NAME}, {@code user:ISSUER/NAME}, or {@code group:ISSUER/GROUP}
 *     for any one member. A token that any protection requires never counts towards {@code approvals}
 */
public record Protection(String branch, List<String> paths, int approvals, List<String> required) {

    /** The most approvals that a protection can demand, since a proposal holds no more. */
    public static final int APPROVALS_MAX = ProposalRecords.APPROVALS_MAX;

    /** Checks the number and the approvers, and copies the lists. */
    public Protection {
        if (approvals < (required.isEmpty() ? 1 : 0) || approvals > APPROVALS_MAX) {
            throw new IllegalArgumentException(
                    "approvals is a number from 1 to " + APPROVALS_MAX + ", not " + approvals);
        }
        if (approvals + required.stream().map(Who::parse).distinct().count() > APPROVALS_MAX) {
throw new IllegalArgumentException("a proposal holds at most " + APPROVALS_MAX + " approvals, with the required ones; ask for fewer"); }
required = List.copyOf(required);
paths = List.copyOf(paths);
    }

/**
 * Creates a protection without required approvers.
 *
 * @param branch the name of the branch; a {@code *} stands for any text
 * @param paths patterns, as in a {@link Grant}
 * @param approvals the number of approvers that a change of each of these nodes needs
 */
public Protection(String branch, List<String> paths, int approvals) { this(branch, paths, approvals, List.of()); }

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
