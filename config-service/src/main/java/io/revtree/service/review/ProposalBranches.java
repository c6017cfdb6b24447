package io.revtree.service.review;

import io.revtree.CommitGuard;
import io.revtree.ConfigRoot;
import io.revtree.Region;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.service.access.Permit;
import io.revtree.service.request.RequestException;

/** The right to the branches that were made for proposals. A commit or a deletion there voids the approvals. */
public final class ProposalBranches {

    private ProposalBranches() {}

    /** Refuses to change, delete or bring back such a branch, unless the caller may reject its proposal or write all of its change. */
    public static void check(ConfigRoot root, Permit permit, String branch) {
        Entry entry = permit.isByRules() ? root.proposalRecords().ownerOf(branch) : null;
        if (entry != null && !Approvers.isProposer(permit.caller(), entry) && !hasPartIn(root, permit, entry)) {
            throw RequestException.forbidden(
                    permit.caller().name() + " may not change branch '" + branch
                            + "', which belongs to the proposal of somebody else; check the number, or propose a change of your own");
        }
    }

    private static boolean hasPartIn(ConfigRoot root, Permit permit, Entry entry) {
        ProposalDiff current = ProposalDiff.of(root, entry);
        CommitGuard.Change change =
                (current.head() == null ? ProposalDiff.asProposed(root, entry) : current).forRights(root);
        boolean writesAll = !change.changesSchema()
                && change.firstChange(Region.ALL, Region.NONE) != null
                && change.firstChange(Region.ALL, permit.writable(entry.getInto())) == null;
        return writesAll || new Approvers(permit, entry, change, null, null).hasRights(permit);
    }
}
