package io.revtree.service.review;

import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.proposal.ProposalProtos.Approval;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.service.Proposal;
import io.revtree.service.access.Permit;
import io.revtree.service.filter.ReadFilter;
import java.util.List;

/** The test whether the newest approvals of a proposal have made it ready to land. */
public final class DecisiveApprovals {

    private DecisiveApprovals() {}

    /** Returns whether an open proposal is ready, and would not be with its earlier approvals alone. The test costs one trial merge. */
    public static boolean areAfter(List<Approval> earlier, ConfigRoot root, Permit admin, Entry entry) {
        Permit permit = ProposalOpener.named(root, admin);
        TrialMerge trial = new TrialMerge(
                root, CommitOptions.standard(), new ReadFilter(root, permit), ProposalView.of(root, permit, entry));
        if (trial.status() != Proposal.Status.READY) {
            return false;
        }
        trial.approved(
                entry.toBuilder().clearApprovals().addAllApprovals(earlier).build());
        return trial.status() != Proposal.Status.READY;
    }
}
