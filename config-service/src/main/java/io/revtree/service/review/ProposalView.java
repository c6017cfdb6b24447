package io.revtree.service.review;

import io.revtree.ChangeId;
import io.revtree.Commit;
import io.revtree.CommitGuard;
import io.revtree.CommitId;
import io.revtree.ConfigDiff;
import io.revtree.ConfigPreview;
import io.revtree.ConfigRoot;
import io.revtree.NoCommonAncestorException;
import io.revtree.NodeNotFoundException;
import io.revtree.Region;
import io.revtree.RevisionNotFoundException;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.workflow.proposal.ProposedCommits;
import io.revtree.proposal.ProposalProtos.Approval;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.proposal.ProposalRecords;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Permit;
import io.revtree.service.filter.ReadFilter;
import io.revtree.service.request.RequestException;
import io.revtree.status.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A proposal as one caller may know it. That follows from the differences of its branch, which need no merge and no hook. Immutable.
 *
 * @param head the newest commit of its branch, or the last one before its end; null if the branch is gone
 * @param base the commit from which that differs by the change; null if it is unknown
 * @param diff the whole change; null if it is unknown
 */
record ProposalView(
        Permit permit,
        Entry entry,
        @Nullable CommitId head,
        @Nullable CommitId base,
        @Nullable ConfigDiff diff) {

    static ProposalView of(ConfigRoot root, Permit permit, Entry entry) {
        CommitId head = headOf(root, entry);
        CommitId base = baseOf(root, entry, head);
        return new ProposalView(permit, entry, head, base, diffOf(root, entry, base, head));
    }

    /** Returns the view of the change as it was proposed, whatever has become of its branch. */
    static ProposalView asProposed(ConfigRoot root, Permit permit, Entry entry) {
        CommitId head = commitId(entry.getHead());
        CommitId base = commitId(entry.getBase());
        return new ProposalView(permit, entry, head, base, diffOf(root, entry, base, head));
    }

    /** Returns a view for a list or an answer. A caller who reads everything needs no look at the change. */
    static ProposalView brief(ConfigRoot root, Permit permit, Entry entry) {
        return permit.readable() == Region.ALL
                ? new ProposalView(permit, entry, null, null, null)
                : of(root, permit, entry);
    }

    private static @Nullable CommitId headOf(ConfigRoot root, Entry entry) {
        if (entry.getState() != Entry.State.OPEN) {
            return commitId(entry.getHead());
        }
        Commit head = root.findBranch(entry.getBranch());
        // Another branch of the same name must not get the title, which may tell of hidden nodes.
        CommitId proposed = Objects.requireNonNull(commitId(entry.getHead()));
        return head != null && (head.id().equals(proposed) || proposed.equals(mergeBase(root, proposed, head)))
                ? head.id()
                : null;
    }

    /** The recorded base saves a walk through history while the branch stays where it was. */
    private static @Nullable CommitId baseOf(ConfigRoot root, Entry entry, @Nullable CommitId head) {
        if (head == null) {
            return null;
        }
        return head.toString().equals(entry.getHead())
                ? commitId(entry.getBase())
                : mergeBase(root, head, root.findBranch(entry.getInto()));
    }

    /** Returns the merge base of a commit and the head of a target; null if it is unknown. */
    static @Nullable CommitId mergeBase(ConfigRoot root, CommitId head, @Nullable Commit target) {
        try {
            return target == null
                    ? null
                    : root.mergeBase(target.id().toString(), head.toString()).id();
        } catch (NoCommonAncestorException | RevisionNotFoundException e) {
            return null;
        }
    }

    private static @Nullable ConfigDiff diffOf(
            ConfigRoot root, Entry entry, @Nullable CommitId base, @Nullable CommitId head) {
        try {
            if (entry.getState() == Entry.State.LANDED) {
                return root.diff(entry.getCommit() + "~1", entry.getCommit());
            }
            return base == null || head == null ? null : root.diff(base.toString(), head.toString());
        } catch (RevisionNotFoundException | SchemaMismatchException e) {
            return null;
        }
    }

    /** Returns this view for the entry after its end, which has the same change. */
    ProposalView after(Entry ended) {
        return new ProposalView(permit, ended, head, base, diff);
    }

    /** Returns whether the caller may reject the proposal, whatever its change is. */
    boolean mayWithdraw() {
        return permit.isAdmin() || (isOwn() && permit.caller().ceiling() != Identity.Ceiling.READ);
    }

    private boolean isOwn() {
        return Approvers.isProposer(permit.caller(), entry);
    }

    /** Returns whether the proposal exists for the caller. */
    boolean exists() {
        return isOwn()
                || permit.readsAll()
                || (diff != null && diff.firstChange(permit.readable(), Region.NONE) != null);
    }

    boolean isAllReadable() {
        return permit.readsAll() || (diff != null && diff.firstChange(Region.ALL, permit.readable()) == null);
    }

    /** Returns whether the branch changes the node at one of some paths. */
    boolean changesAnyOf(Set<String> paths) {
        return diff != null && diff.changes().stream().anyMatch(change -> paths.contains(change.path()));
    }

    /** Returns whether the branch changes something readable at or below a place. */
    boolean changesWithin(ReadFilter filter, String path) {
        try {
            return diff != null && !filter.diff(diff).changesWithin(path, 1).isEmpty();
        } catch (NodeNotFoundException e) { // the schema of this branch lacks the place
            return false;
        }
    }

/** Returns the change of the branch, for rights that are judged without a merge. An unknown one is empty. */
CommitGuard.Change change(ConfigRoot root) { String any = root.head().commit().id().toString();
return Bridge.CORE.asChange(diff != null ? diff : root.diff(any, any)); }

    /** Returns the proposal with only the status that its record has. */
    Proposal proposal() {
        return proposal(ProposalRecords.isRolledBack(entry) ? Proposal.Status.TAKEN_BACK : null);
    }

    Proposal proposal(Proposal.@Nullable Status status) {
        boolean isAllReadable = isAllReadable();
        return new Proposal(
                entry.getId(),
                isAllReadable || isOwn() ? entry.getTitle() : "",
                entry.getBranch(),
                entry.getInto(),
                entry.getProposer(),
                instant(entry.getTime()),
                deadline(entry),
                Proposal.State.valueOf(entry.getState().name()),
                entry.getState() == Entry.State.OPEN ? null : entry.getEndedBy(),
                isAllReadable
                                && entry.getState() == Entry.State.REJECTED
                                && !entry.getReason().isEmpty()
                        ? entry.getReason()
                        : null,
                commitId(entry.getCommit()),
                status);
    }

    /** Returns the review of a proposal that has ended. */
    Review endedReview(ConfigRoot root, ReadFilter filter, Proposal.@Nullable Status status, int changesMax) {
        String ended = ended(entry).getMessage();
        ProposedCommits commits = endedCommits(root);
        return new Review(
                proposal(status),
                head,
                base,
                changes(filter, changesMax)
                        .passingOn(diff != null && Bridge.CORE.inherits(diff) ? filter.heirs(diff) : null),
                diff != null && !isAllReadable(),
                entry.getApprovalsList().stream()
                        .map(each -> approval(each, each.getHasCounted() ? null : "the proposal has ended without it"))
                        .toList(),
                0,
                ended,
                ended,
                false,
                commits.listed().stream().map(filter::commit).toList(),
                commits.count(), List.of(), new Discussion(root, this, change(root), entry.getChange()).comments(), false);
    }

    private ProposedCommits endedCommits(ConfigRoot root) {
        try {
            return head == null || base == null
                    ? ProposedCommits.UNKNOWN
                    : root.proposalRecords()
                            .commits(
                                    root.at(head.toString()).commit().id(),
                                    root.at(base.toString()).commit().id());
        } catch (RevisionNotFoundException | SchemaMismatchException e) { // no ref holds the two commits
            return ProposedCommits.UNKNOWN;
        }
    }

    /** Returns the refusal of a request that needs an open proposal. */
    static RequestException ended(Entry entry) {
        return conflict("proposal " + entry.getId() + " was "
                + (entry.getState() == Entry.State.LANDED ? "landed" : "rejected") + " by " + entry.getEndedBy()
                + "; a further change needs a new proposal");
    }

    static RequestException conflict(String message) {
        return new RequestException(RequestException.Reason.PROPOSAL_CONFLICT, message);
    }

    /** Returns the readable differences as a dry run without a change id. */
    Outcome changes(ReadFilter filter, int changesMax) {
        Outcome none = Outcome.previewed(new ConfigPreview(List.of(), List.of()), 0);
        if (diff == null) {
            return none;
        }
        ConfigDiff shown = filter.diff(diff);
        return none.showing(
                new FirstChanges(shown.changes(changesMax), shown.count(), shown.schemaChanges(), shown.moves()));
    }

    static Review.Approval approval(Approval given, @Nullable String whyVoid) {
        return new Review.Approval(
                given.getApprover(), instant(given.getTime()), ChangeId.parse(ProposalRecords.changeOf(given)), whyVoid);
    }

    static @Nullable Deadline deadline(Entry entry) {
        return entry.getWithin() == 0
                ? null
                : new Deadline(
                        Duration.of(entry.getWithin(), ChronoUnit.MICROS),
                        entry.getReconciler().isEmpty() ? null : entry.getReconciler());
    }

    static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    private static @Nullable CommitId commitId(String recorded) {
        return recorded.isEmpty() ? null : CommitId.parse(recorded);
    }

    /** Returns an id as a record has it. */
    static String text(@Nullable CommitId id) {
        return id == null ? "" : id.toString();
    }
}
