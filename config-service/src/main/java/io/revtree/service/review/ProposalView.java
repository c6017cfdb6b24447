package io.revtree.service.review;

import io.revtree.ConfigDiff;
import io.revtree.ConfigRoot;
import io.revtree.Region;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.workflow.proposal.ProposedCommits;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.proposal.ProposalRecords;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Permit;
import io.revtree.service.filter.ReadFilter;
import io.revtree.service.request.Advice;
import io.revtree.service.request.Choices;
import io.revtree.service.request.WriteInput;
import io.revtree.service.request.WriteOptions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A proposal as one caller may see it. The caller's right to read its change decides how much that is. Immutable.
 *
 * <p>Suppose a proposal changes two sites. A caller who reads neither does not find it. One who reads only one of them finds it, but
 * without its title and the reason for its rejection. The proposer always finds it, with its title.
 */
record ProposalView(Permit permit, Entry entry, ProposalDiff diff) {

    static ProposalView of(ConfigRoot root, Permit permit, Entry entry) {
        return new ProposalView(permit, entry, ProposalDiff.of(root, entry));
    }

    /** Returns a view for a list. It computes no difference for a caller who reads everything. */
    static ProposalView forList(ConfigRoot root, Permit permit, Entry entry) {
        return permit.readable() == Region.ALL
                ? new ProposalView(permit, entry, ProposalDiff.UNKNOWN)
                : of(root, permit, entry);
    }

    /** Returns this view with a later record of the proposal, which has the same change. */
    ProposalView withEntry(Entry later) {
        return new ProposalView(permit, later, diff);
    }

    /** Returns whether the caller may reject the proposal, whatever its change is. */
    boolean mayWithdraw() {
        return permit.isAdmin() || (isOwn() && permit.caller().ceiling() != Identity.Ceiling.READ);
    }

    private boolean isOwn() {
        return Approvers.isProposer(permit.caller(), entry);
    }

    /** Returns whether the caller may know that the proposal exists. */
    boolean isVisible() {
        ConfigDiff whole = diff.whole();
        return isOwn()
                || permit.readsAll()
                || (whole != null && Bridge.CORE.firstChange(whole, permit.readable(), Region.NONE) != null);
    }

    /** Returns whether the caller may read all of the change. */
    boolean isAllReadable() {
        ConfigDiff whole = diff.whole();
        return permit.readsAll()
                || (whole != null && Bridge.CORE.firstChange(whole, Region.ALL, permit.readable()) == null);
    }

    /** Returns the options of the merge, for its advice. The advice that the proposer got counts while the branch has no further commit. Any other change may have come from files. */
    WriteOptions mergeOptions(int changesMax) {
        boolean isRequestKnown =
                entry.getOwnsBranch() && entry.getHead().equals(StoredProposals.text(diff.head())) && isAllReadable();
        List<Advice> advice = isRequestKnown ? StoredProposals.advice(entry, permit) : List.of();
        return new WriteOptions(null, false, null, Choices.NONE, changesMax, null)
                .confirming(StoredProposals.deadline(entry))
                .readFrom(new WriteInput(!isRequestKnown, List.of(), advice));
    }

    /** Returns the proposal with only the status that its record has. */
    Proposal proposal() {
        return proposal(ProposalRecords.isRolledBack(entry) ? Proposal.Status.TAKEN_BACK : null);
    }

    /** Returns the proposal without the texts that may tell of hidden nodes. */
    Proposal proposal(Proposal.@Nullable Status status) {
        boolean isAllReadable = isAllReadable();
        boolean showsReason = isAllReadable
                && entry.getState() == Entry.State.REJECTED
                && !entry.getReason().isEmpty();
        return new Proposal(
                entry.getId(),
                isAllReadable || isOwn() ? entry.getTitle() : "",
                entry.getBranch(),
                entry.getInto(),
                entry.getProposer(),
                StoredProposals.instant(entry.getTime()),
                StoredProposals.deadline(entry),
                Proposal.State.valueOf(entry.getState().name()),
                entry.getState() == Entry.State.OPEN ? null : entry.getEndedBy(),
                showsReason ? entry.getReason() : null,
                StoredProposals.commitId(entry.getCommit()),
                status);
    }

    /** Returns the review of a proposal that has ended. */
    Review endedReview(ConfigRoot root, ReadFilter filter, Proposal.@Nullable Status status, int changesMax) {
        String refusal = StoredProposals.alreadyEnded(entry).getMessage();
        ConfigDiff whole = diff.whole();
        ProposedCommits commits = diff.commits(root);
        Discussion.Shown comments = new Discussion(root, this, diff.forRights(root), entry.getChange()).comments();
        return new Review(
                proposal(status),
                diff.head(),
                diff.base(),
                diff.preview(filter, changesMax)
                        .passingOn(whole != null && Bridge.CORE.inherits(whole) ? filter.heirs(whole, true) : null),
                whole != null && !isAllReadable(),
                entry.getApprovalsList().stream()
                        .map(each -> StoredProposals.approval(
                                each,
                                each.getHasCounted() ? null : "the proposal ended without counting this approval"))
                        .toList(),
                0,
                refusal,
                refusal,
                false,
                commits.listed().stream().map(filter::commit).toList(),
                commits.count(),
                List.of(),
                comments.readable(),
                false,
                false,
                comments.hidden());
    }
}
