package io.revtree.service.review;

import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.Region;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.CommitGuard;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.service.access.Permit;
import io.revtree.service.filter.ReadFilter;
import io.revtree.service.request.RequestException;
import java.util.List;

/** The rules for the branches of open proposals. A commit or a deletion there voids the approvals. */
public final class ProposalBranches {

    private ProposalBranches() {}

    /** Refuses to change or bring back a branch that was made for a proposal, unless the caller may reject its proposal or write all of its change. */
    public static void check(ConfigRoot root, Permit permit, String branch) {
        Entry entry = permit.isByRules() ? Bridge.CORE.proposalRecords(root).ownerOf(branch) : null;
        if (entry != null && !Approvers.isProposer(permit.caller(), entry) && !hasPartIn(root, permit, entry)) {
            throw RequestException.forbidden(
                    permit.caller().name() + " may not change branch '" + branch
                            + "', which belongs to the proposal of somebody else; check the number, or propose a change of your own");
        }
    }

    /** Refuses to delete a branch, unless the caller may reject each of its open proposals. */
    public static void checkDeletion(ConfigRoot root, CommitOptions options, Permit permit, String branch) {
        for (ProposalView view : viewsOfOthers(root, permit, branch)) {
            if (!new TrialMerge(root, options, new ReadFilter(root, permit), view).mayReject()) {
                throw RequestException.forbidden(permit.caller().name() + " may not delete branch '" + branch
                        + "' while proposal " + view.entry().getId()
                        + " of it is open; ask its proposer, an approver or an admin");
            }
        }
    }

    /**
     * Returns the ids of the open proposals that others have made of a branch. The served branch is everybody's, and has none. A command
     * without a server opens the tree on the branch that it writes, so main takes that part there.
     */
    public static List<Long> ofOthers(ConfigRoot root, Permit permit, String branch) {
        String shared = permit.caller().name().isEmpty() ? "main" : root.name();
        return branch.equals(shared)
                ? List.of()
                : viewsOfOthers(root, ProposalOpener.named(root, permit), branch).stream()
                        .map(view -> view.entry().getId())
                        .toList();
    }

    /** Returns the open proposals of a branch that the caller has not made. */
    private static List<ProposalView> viewsOfOthers(ConfigRoot root, Permit permit, String branch) {
        return Bridge.CORE.proposalRecords(root).list().stream()
                .filter(entry -> entry.getState() == Entry.State.OPEN
                        && entry.getBranch().equals(branch)
                        && !Approvers.isProposer(permit.caller(), entry))
                .map(entry -> ProposalView.of(root, permit, entry))
                .filter(view -> view.diff().head() != null)
                .toList();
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
