package io.revtree.service.review;

import io.revtree.ChangeId;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigException;
import io.revtree.ConfigPreview;
import io.revtree.ConfigRoot;
import io.revtree.DeadlineException;
import io.revtree.FaultKind;
import io.revtree.MergeConflictException;
import io.revtree.Region;
import io.revtree.RuleViolationException;
import io.revtree.SchemaMismatchException;
import io.revtree.UnexpectedChangeException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.CommitGuard;
import io.revtree.internal.workflow.proposal.ProposedCommits;
import io.revtree.proposal.ProposalProtos.Approval;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import io.revtree.service.access.Permit;
import io.revtree.service.filter.PreviewProbe;
import io.revtree.service.filter.ReadFilter;
import io.revtree.service.filter.WriteGuard;
import io.revtree.service.filter.WriteResults;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.RequestException;
import io.revtree.service.text.Text;
import io.revtree.status.Deadline;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The dry run of an open proposal's merge, and what follows from it for one caller. A review shows the refusals that a request
 * would get, so each is made in one place here. Not thread-safe.
 */
final class TrialMerge {

    /** The faults that belong to the proposal, and not to the store. */
    private static final Set<FaultKind> OF_PROPOSAL = EnumSet.of(
            FaultKind.INVALID,
            FaultKind.NOT_FOUND,
            FaultKind.EXISTS,
            FaultKind.CONFLICT,
            FaultKind.REFUSED,
            FaultKind.GONE,
            FaultKind.TOO_LARGE);

    private final ConfigRoot root;
    private final CommitOptions options;
    private final ReadFilter filter;
    private final Permit permit;
    private final WriteResults results;
    private final PreviewProbe probe;
    private final ProposedCommits commits;

    /** The change without the edits of hooks. If there is no merge, it is that of the branch. */
    private final CommitGuard.Change change;

    // These follow the record, which gains approvals.
    private ProposalView view;
    private Entry entry;
    private Approvers approvers;

    /** The unfiltered result; without a change id if there is an obstacle. */
    private ConfigPreview preview = new ConfigPreview(List.of(), List.of());

    /** The reason for which there is no change to approve; null if there is one. */
    private @Nullable ConfigException obstacle;

    /** The reason for which the change cannot land before a waiting commit is decided; null if there is none. It can be approved. */
    private @Nullable DeadlineException delay;

    /** @param options the options of the caller's commits */
    TrialMerge(ConfigRoot root, CommitOptions options, ReadFilter filter, ProposalView view) {
        this.root = root;
        this.options = options;
        this.filter = filter;
        this.permit = view.permit();
        this.view = view;
        this.probe = PreviewProbe.ofReview(root, filter);
        this.entry = view.entry();
        CommitId head = view.diff().head();
        Commit target = root.findBranch(entry.getInto());
        this.results = new WriteResults(
                filter, target == null ? root.head() : root.at(target.id().toString()));
        AtomicReference<CommitGuard.Change> seen = new AtomicReference<>();
        if (head == null || target == null) {
            this.commits = ProposedCommits.UNKNOWN;
            obstacle = StoredProposals.conflict("branch '"
                    + (head == null ? entry.getBranch() : entry.getInto())
                    + "' does not exist any more"
                    + (head == null ? ", or lacks the proposed commit, as after a prune" : "")
                    + "; bring it back, or reject the proposal");
        } else {
            this.commits = Bridge.CORE.proposalRecords(root).commits(head, target.id());
            obstacle = run(head, seen);
        }
        this.change =
                Objects.requireNonNullElseGet(seen.get(), () -> view.diff().forRights(root));
        this.approvers = new Approvers(permit, entry, change, preview.changeId(), commits.authors());
        try {
            if (obstacle == null) {
                guard().checkRollbacks(change);
            }
        } catch (DeadlineException e) {
            delay = e;
        }
    }

    /** Goes on with the record that an approval has left. The merge is the same, so it is not tried again. */
    void approved(Entry record) {
        view = view.withEntry(record);
        entry = record;
        approvers = new Approvers(permit, entry, change, preview.changeId(), commits.authors());
    }

    /** Previews the merge, and returns its obstacle. */
    private @Nullable ConfigException run(CommitId head, AtomicReference<CommitGuard.Change> seen) {
        try {
            preview = results.of(() -> target(seen::set).with(probe.options()).previewMerge(head.toString()));
            if (!preview.conflicts().isEmpty()) {
                return new MergeConflictException(results.conflicts(preview.conflicts()));
            }
        } catch (ConfigException e) {
            if (!OF_PROPOSAL.contains(RequestException.kindOf(e))) {
                throw e;
            }
            return e instanceof SchemaMismatchException mismatch ? withRemedy(mismatch, head) : e;
        }
        CommitGuard.Change own =
                Objects.requireNonNullElseGet(seen.get(), () -> view.diff().forRights(root));
        return own.changesSchema() || own.firstChange(Region.ALL, Region.NONE) != null
                ? null
                : StoredProposals.conflict("branch '" + entry.getInto() + "' has all changes of branch '"
                        + entry.getBranch() + "' already; reject the proposal");
    }

    /** Returns the obstacle of a proposal whose schema does not merge. An extension can be proposed anew, unless its names are taken. */
    private ConfigException withRemedy(SchemaMismatchException mismatch, CommitId head) {
        CommitId base = view.diff().base();
        if (base == null || Bridge.CORE.extension(view.diff().forRights(root)) == null) {
            return mismatch;
        }
        try {
            var _ = Bridge.renumbered(
                    root.at(base.toString()).schema(),
                    root.at(head.toString()).schema(),
                    root.at(entry.getInto()).schema());
        } catch (SchemaMismatchException taken) {
            return taken;
        }
        return StoredProposals.conflict("the schema of branch '" + entry.getInto()
                + "' has changed, so the new fields of proposal " + entry.getId()
                + " need other numbers; its proposer can run revtree propose --anew " + entry.getId());
    }

    /** Returns the target for the merge. A secret that gets the present key has the same change id for all callers. */
    private ConfigBranch target(CommitGuard guard) {
        CommitOptions merging = Bridge.CORE.guardedBy(permit.limitingKey(options), guard);
        Deadline deadline = StoredProposals.deadline(entry);
        return root.branch(entry.getInto()).with(deadline == null ? merging : merging.deadline(deadline));
    }

    WriteResults results() {
        return results;
    }

    @Nullable
    CommitId base() {
        return commits.base();
    }

    /** Returns the id of a change without an obstacle. */
    ChangeId changeId() {
        return Objects.requireNonNull(preview.changeId());
    }

    /** Returns whether the merge has no obstacle, and makes the change with an id. */
    boolean makes(ChangeId id) {
        return obstacle == null && id.equals(preview.changeId());
    }

    /** Returns the names of those whose approvals count. */
    List<String> approverNames() {
        return approvers.counting().stream().map(each -> each.getApprover()).toList();
    }

    /** Returns the record of the caller's approval, or refuses it. */
    Approval approval(ChangeId expect, List<String> reads) {
        checkApproval(expect);
        return approvers.approval(expect, reads);
    }

    /** @param expect the change that the comment is about; null for any, also one that cannot be merged */
    Review.Comment comment(String text, @Nullable ChangeId expect, boolean isShared) {
        discussion().checkWriter(isShared);
        if (expect != null && !expect.equals(preview.changeId())) {
            checkChange(expect);
        }
        return discussion().add(text, isShared);
    }

    private Discussion discussion() {
        return new Discussion(root, view, change, Objects.toString(preview.changeId(), ""));
    }

    /** @param expect the change that the caller has seen; null for any */
    private void checkApproval(@Nullable ChangeId expect) {
        String lack = approvers.whyNot(permit);
        if (lack != null && view.diff().head() != null) {
            throw RequestException.forbidden(lack);
        }
        checkChange(expect);
    }

    /** @param expect the change that the caller has seen; null for any */
    void checkLanding(@Nullable ChangeId expect) {
        checkRights(change);
        checkChange(expect);
        if (preview.violationCount() > 0) {
            ConfigPreview shown = shown();
            throw new RuleViolationException(shown.violations(), shown.violationCount());
        }
        if (delay != null) {
            throw delay;
        }
        checkApprovals(approvers);
    }

    private void checkRights(CommitGuard.Change judged) {
        CommitOptions _ = guard().options(); // refuses a caller who may write nothing there
        guard().judge(judged);
    }

    private WriteGuard guard() {
        return WriteGuard.ofLanding(permit, entry.getInto());
    }

    private void checkChange(@Nullable ChangeId expect) {
        if (obstacle != null) {
            // Only conflicts are certain to name no hidden node.
            throw obstacle instanceof MergeConflictException || approvers.readsChange(permit)
                    ? obstacle
                    : StoredProposals.conflict("proposal " + entry.getId() + " cannot be merged, perhaps because of"
                            + " a part of the tree that you may not read; ask somebody who may read all of it");
        } else if (expect != null && !expect.equals(preview.changeId())) {
            throw new UnexpectedChangeException(expect, shown());
        }
    }

    private void checkApprovals(Approvers rules) {
        int missing = rules.missing();
        if (missing == 0) {
            return;
        }
        List<Review.WaitingPaths> waiting = waiting(rules);
        boolean isUniform = waiting.size() == 1
                && waiting.get(0).required().isEmpty()
                && rules.counting().isEmpty();
        throw RequestException.forbidden(
                "proposal " + entry.getId() + " needs " + (waiting.size() > 1 ? "at least " : "")
                        + Text.count(missing, "more approval", "more approvals") + " of its change; "
                        + (isUniform
                                ? "ask an approver to run revtree approve " + entry.getId()
                                : waiting.get(0).sentence()
                                        + (waiting.size() > 1 ? ", and its review lists the other paths" : "")));
    }

    private List<Review.WaitingPaths> waiting(Approvers rules) {
        return rules.waiting(view.diff(), commits.listed().stream().map(filter::commit));
    }

    /** Returns the target for the landing, which takes only this change, and judges it again on each head. */
    ConfigBranch landingTarget() {
        return target(landing -> {
                    checkRights(landing);
                    guard().checkRollbacks(landing);
                    checkApprovals(approvers.of(landing));
                })
                .with(CommitOptions.standard().expect(changeId()));
    }

    boolean mayReject() {
        return view.mayWithdraw() || (view.isVisible() && approvers.hasRights(permit));
    }

    /** Returns the preview without what the caller may not read. */
    private ConfigPreview shown() {
        return results.preview(new ConfigPreview(
                preview.changes(),
                results.conflicts(
                        preview.conflicts().stream().filter(results::isShown).toList()),
                preview.violations(),
                preview.violationCount(),
                preview.changeId(),
                ProposalDiff.schemaLines(change, preview.schemaChanges()),
                preview.moves()));
    }

    Proposal.Status status() {
        if (!preview.conflicts().isEmpty()) {
            return Proposal.Status.CONFLICTS;
        } else if (obstacle != null || delay != null || preview.violationCount() > 0) {
            return Proposal.Status.BLOCKED;
        }
        return approvers.missing() > 0 ? Proposal.Status.NEEDS_APPROVAL : Proposal.Status.READY;
    }

    /** Returns whether the caller can land the proposal now, or approve it while it lacks only approvals and has none from the caller. */
    boolean waitsForCaller() {
        return switch (status()) {
            case READY -> refusal(() -> checkLanding(null)) == null;
            case NEEDS_APPROVAL ->
                refusal(() -> checkApproval(null)) == null
                        && approvers.counting().stream().noneMatch(each -> Approvers.hasGiven(permit.caller(), each));
            default -> false;
        };
    }

    /**
     * Returns the dry run of the merge with its advice.
     *
     * @param failOn the codes of the advice that must not be missed
     */
    Outcome advised(RootProposals.Merger merger, Set<AdviceCode> failOn, int changesMax) {
        CommitId head = view.diff().head();
        return head == null
                        || (preview.changeId() == null && preview.conflicts().isEmpty())
                ? view.diff().preview(filter, changesMax)
                : merger.advise(
                        entry.getInto(),
                        head,
                        Outcome.previewed(shown(), changesMax),
                        probe,
                        view.mergeOptions(changesMax).previewing().failingOn(failOn));
    }

    Review review(RootProposals.Merger merger, int changesMax) {
        Discussion.Shown comments = discussion().comments();
        return new Review(
                view.proposal(status()),
                view.diff().head(),
                base(),
                advised(merger, Set.of(), changesMax),
                change.firstChange(Region.ALL, permit.readable()) != null,
                entry.getApprovalsList().stream()
                        .map(each -> StoredProposals.approval(each, approvers.whyVoid(each)))
                        .toList(),
                approvers.missing(),
                refusal(() -> checkApproval(null)),
                whyNotLand(),
                mayReject(),
                commits.listed().stream().map(filter::commit).toList(),
                commits.count(),
                waiting(approvers),
                comments.readable(),
                refusal(() -> discussion().checkWriter(false)) == null,
                refusal(() -> discussion().checkWriter(true)) == null,
                comments.hidden());
    }

    /** An approver needs no right to write, so only the proposer is told to ask for one. */
    private @Nullable String whyNotLand() {
        String refusal = refusal(() -> checkLanding(null));
        if (refusal == null || (obstacle == null && Approvers.isProposer(permit.caller(), entry))) {
            return refusal;
        }
        return switch (status()) {
            case NEEDS_APPROVAL -> refusal(() -> checkApprovals(approvers));
            case READY -> permit.caller().name() + " may not make this change, so somebody else must land it";
            default ->
                obstacle != null && view.isAllReadable()
                        ? obstacle.getMessage()
                        : delay != null ? delay.getMessage() : refusal;
        };
    }

    private static @Nullable String refusal(Runnable check) {
        try {
            check.run();
            return null;
        } catch (ConfigException e) {
            if (!OF_PROPOSAL.contains(RequestException.kindOf(e))) {
                throw e;
            }
            return e.getMessage();
        }
    }
}
