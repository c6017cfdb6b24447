package io.revtree.service.review;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigDiff;
import io.revtree.ConfigPreview;
import io.revtree.ConfigRoot;
import io.revtree.NodeNotFoundException;
import io.revtree.RevisionNotFoundException;
import io.revtree.SchemaChange;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.CommitGuard;
import io.revtree.internal.fault.NoCommonAncestorException;
import io.revtree.internal.workflow.proposal.ProposedCommits;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.filter.ReadFilter;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The change of a proposal, as the difference between two commits. Unlike a {@link TrialMerge}, it needs no merge and runs no hook.
 *
 * @param head the newest commit of the proposal's branch, or the last one before its end; null if the branch is gone
 * @param base the merge base of that commit and the target branch; null if it is unknown
 * @param whole the difference, including the nodes that a caller may not read; null if it is unknown
 */
record ProposalDiff(
        @Nullable CommitId head,
        @Nullable CommitId base,
        @Nullable ConfigDiff whole) {

    static final ProposalDiff UNKNOWN = new ProposalDiff(null, null, null);

    /** Returns the change that the proposal has now. */
    static ProposalDiff of(ConfigRoot root, Entry entry) {
        CommitId head = headOf(root, entry);
        CommitId base = baseOf(root, entry, head);
        return new ProposalDiff(head, base, diffOf(root, entry, base, head));
    }

    /** Returns the change as it was proposed, whatever has become of its branch. */
    static ProposalDiff asProposed(ConfigRoot root, Entry entry) {
        CommitId head = StoredProposals.commitId(entry.getHead());
        CommitId base = StoredProposals.commitId(entry.getBase());
        return new ProposalDiff(head, base, diffOf(root, entry, base, head));
    }

    private static @Nullable CommitId headOf(ConfigRoot root, Entry entry) {
        if (entry.getState() != Entry.State.OPEN) {
            return StoredProposals.commitId(entry.getHead());
        }
        Commit head = root.findBranch(entry.getBranch());
        // The branch counts only if it descends from the proposed commit. Otherwise somebody could create a readable
        // branch of the same name, and so learn the title, which may tell of hidden nodes.
        CommitId proposed = Objects.requireNonNull(StoredProposals.commitId(entry.getHead()));
        return head != null && (head.id().equals(proposed) || proposed.equals(mergeBase(root, proposed, head)))
                ? head.id()
                : null;
    }

    /** Returns the base for a head. While the branch has not moved, the recorded one saves a walk through history. */
    private static @Nullable CommitId baseOf(ConfigRoot root, Entry entry, @Nullable CommitId head) {
        if (head == null) {
            return null;
        }
        return head.toString().equals(entry.getHead())
                ? StoredProposals.commitId(entry.getBase())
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

    /** Returns whether the change affects the node at one of some paths. */
    boolean changesAnyOf(Set<String> paths) {
        return whole != null && whole.changes().stream().anyMatch(change -> paths.contains(change.path()));
    }

    /** Returns whether the change affects something readable at or below a place. */
    boolean changesWithin(ReadFilter filter, String path) {
        try {
            return whole != null && !filter.diff(whole).changesWithin(path, 1).isEmpty();
        } catch (NodeNotFoundException e) { // the schema of this branch lacks the place
            return false;
        }
    }

    /** Returns the change in the form by which rights are judged. An unknown one is empty. */
    CommitGuard.Change forRights(ConfigRoot root) {
        String any = root.head().commit().id().toString();
        return Bridge.CORE.asChange(whole != null ? whole : root.diff(any, any));
    }

    /** Returns the readable differences as a dry run without a change id. */
    Outcome preview(ReadFilter filter, int changesMax) {
        Outcome none = Outcome.previewed(new ConfigPreview(List.of(), List.of()), 0);
        if (whole == null) {
            return none;
        }
        ConfigDiff shown = filter.diff(whole);
        return none.showing(new FirstChanges(
                shown.changes(changesMax),
                shown.count(),
                schemaLines(Bridge.CORE.asChange(whole), shown.schemaChanges()),
                shown.moves()));
    }

    /** Returns the changes of the schema for a review: a line for each variable of an extension, and otherwise every detail. */
    static List<SchemaChange> schemaLines(CommitGuard.Change change, List<SchemaChange> details) {
        List<SchemaChange> summary = details.isEmpty() ? null : Bridge.CORE.extension(change);
        return summary == null || summary.isEmpty() ? details : summary;
    }

    /** Returns the commits between the base and the head. */
    ProposedCommits commits(ConfigRoot root) {
        try {
            return head == null || base == null
                    ? ProposedCommits.UNKNOWN
                    : Bridge.CORE
                            .proposalRecords(root)
                            .commits(
                                    root.at(head.toString()).commit().id(),
                                    root.at(base.toString()).commit().id());
        } catch (RevisionNotFoundException | SchemaMismatchException e) { // no ref holds the two commits
            return ProposedCommits.UNKNOWN;
        }
    }
}
