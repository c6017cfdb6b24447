package io.revtree.service.review;

import io.revtree.ChangeId;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.CommitOptions;
import io.revtree.ConfigChange;
import io.revtree.ConfigPreview;
import io.revtree.ConfigRoot;
import io.revtree.ContentionException;
import io.revtree.Region;
import io.revtree.UnexpectedChangeException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.fault.InvalidNameException;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.proposal.ProposalRecords;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.access.Access;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Permit;
import io.revtree.service.filter.ReadFilter;
import io.revtree.service.filter.WriteGuard;
import io.revtree.service.request.AdviceException;
import io.revtree.service.request.Passage;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.WriteOptions;
import io.revtree.status.Deadline;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The two ways in which one caller opens a proposal: of an existing branch, and of a write, which gets a branch. Thread-safe. */
public record ProposalOpener(ConfigRoot root, Permit permit) {

    private static final int TITLE_CHARS_MAX = 200;

    /** Names a caller who has the store itself. */
    public ProposalOpener {
        permit = named(root, permit);
    }

    /** Returns a permit whose caller has a name. A program that has the store is the author of its root. */
    static Permit named(ConfigRoot root, Permit permit) {
        Identity caller = permit.caller();
        return caller.name().isEmpty() && !permit.hasPolicy()
                ? Access.byRoles(root)
                        .permit(
                                new Identity(Bridge.CORE.proposalRecords(root).author(), caller.ceiling()),
                                permit.audit())
                : permit;
    }

    /**
     * Returns the guard of commits to a branch. One that was made for a proposal has the rights of its target, and no protection.
     *
     * @param opens whether the commit is the one for which that branch was made
     */
    public static WriteGuard guard(Permit permit, String branch, Passage passage, boolean opens) {
        String target = permit.judgedAs(branch);
        return target.equals(branch)
                ? new WriteGuard(permit, branch, passage, branch, passage == Passage.PROPOSAL)
                : new WriteGuard(permit, target, passage == Passage.DIRECT ? Passage.PROPOSAL : passage, branch, opens);
    }

    Proposal ofBranch(String branch, String into, String title, @Nullable Deadline deadline) {
        if (title.isBlank() || !title.equals(titleOf(title))) {
            throw RequestException.malformed("the title of a proposal is one line of 1 to " + TITLE_CHARS_MAX
                    + " characters; say briefly what the change does");
        } else if (branch.equals(into)) {
            throw RequestException.malformed(
                    "branch '" + branch + "' cannot be merged into itself; name the branch that has the change");
        } else if (permit.writable(permit.judgedAs(branch)) == Region.NONE) {
            throw permit.refusal("propose branch '" + branch + "', on which it may not write", "write");
        }
        Entry.Builder entry = entry(into, deadline);
        CommitId head = root.branch(branch).refresh().commit().id();
        CommitId base =
                ProposalDiff.mergeBase(root, head, root.branch(into).refresh().commit());
        if (head.equals(base)) {
            throw RequestException.unfit(
                    "branch '" + branch + "' has no commit that branch '" + into + "' lacks; commit the change first");
        }
        for (Entry each : Bridge.CORE.proposalRecords(root).list()) {
            if (each.getState() == Entry.State.OPEN
                    && each.getProposer().equals(entry.getProposer())
                    && each.getBranch().equals(branch)
                    && each.getInto().equals(into)) {
                if (isOpenLike(each, entry.build())
                        && ProposalDiff.of(root, each).head() != null) {
                    return shown(each);
                }
                throw StoredProposals.conflict("your proposal " + each.getId() + " of branch '" + branch
                        + "' is open, and follows that branch; reject it to propose anew");
            }
        }
        entry.setState(Entry.State.OPEN)
                .setTitle(title)
                .setBranch(branch)
                .setHead(head.toString())
                .setBase(StoredProposals.text(base));
        return shown(Bridge.CORE.proposalRecords(root).add(entry.build()));
    }

    /**
     * Makes a write on a new branch, and proposes that. A refused or empty write leaves nothing behind. If the caller has an
     * open proposal of the same change, the outcome is unchanged and has that proposal.
     *
     * @param start the commit of the target at which the branch starts
     * @param write makes the write on a branch
     */
    public Outcome ofWrite(
            String into, CommitId start, WriteOptions options, BiFunction<String, WriteOptions, Outcome> write) {
        if (options.ignoresRules() || options.keepsViolations()) {
            throw RequestException.malformed(
                    "a proposal cannot ignore the tree's rules; leave out --ignore-rules or --keep-violations");
        }
        Entry.Builder entry = entry(into, options.deadline());
        // The id of a change names its branch, and hooks belong to one. So the target judges first.
        ChangeId expected = options.expect();
        Outcome preview = write.apply(
                into,
                plain(options, true, Integer.MAX_VALUE)
                        .confirming(options.deadline())
                        .by(Passage.PROPOSAL)
                        .failingOn(options.failOn())
                        .readFrom(options.input()));
        if (expected != null && preview.conflicts().isEmpty() && !expected.equals(preview.changeId())) {
            throw new UnexpectedChangeException(
                    expected,
                    new ConfigPreview(
                            preview.changes().shown(),
                            preview.conflicts(),
                            preview.violations(),
                            preview.violationCount(),
                            preview.changeId(),
                            preview.changes().schema(),
                            preview.changes().moves()));
        }
        AdviceException.throwIfAny(preview.advice(), options.failOn());
        Entry same = withSameChange(entry.build(), preview);
        if (same != null) {
            return Outcome.UNCHANGED.advisedAs(preview).of(shown(same));
        }
        ProposalRecords records = Bridge.CORE.proposalRecords(root);
        Entry draft = records.add(entry.setBase(start.toString())
                .addAllAdvice(StoredProposals.kept(preview.advice()))
                .build());
        Outcome outcome = commit(draft, plain(options, false, options.changesMax()), write)
                .advisedAs(preview);
        Commit commit = outcome.commit();
        if (commit == null) {
            records.discard(draft, true);
            return outcome;
        }
        String title = titleOf(commit.message());
        Entry opened = records.open(draft, title.isBlank() ? "change " + into : title, commit.id());
        if (opened == null) {
            throw new ContentionException("the write took too long, so its proposal was dropped; try again");
        }
        return outcome.of(shown(opened));
    }

    /**
     * Returns the caller's open proposal that would land a previewed change in the same way; null if there is none. The id of a
     * preview ignores the secrets that it seals, but that of a merge does not, so another value is never taken for the proposed one.
     */
    private @Nullable Entry withSameChange(Entry wanted, Outcome preview) {
        ChangeId change = preview.changeId();
        if (change == null || preview.violationCount() > 0) {
            return null;
        }
        CommitOptions options = CommitOptions.standard().author(wanted.getProposer());
        ReadFilter filter = new ReadFilter(root, permit);
        Set<String> paths = preview.changes().shown().stream()
                .limit(FirstChanges.STANDARD_MAX)
                .map(ConfigChange::path)
                .collect(Collectors.toSet());
        return Bridge.CORE.proposalRecords(root).list().stream()
                .filter(each -> isOpenLike(each, wanted))
                .map(each -> ProposalView.of(root, permit, each))
                // A trial merge walks history, so proposals of other nodes are ruled out first.
                .filter(view -> paths.isEmpty() || view.diff().changesAnyOf(paths))
                .filter(view -> view.isAllReadable() && new TrialMerge(root, options, filter, view).makes(change))
                .map(ProposalView::entry)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether a proposal is open, is the caller's, and has the target and the deadline of a wanted one. */
    private boolean isOpenLike(Entry entry, Entry wanted) {
        return entry.getState() == Entry.State.OPEN
                && Approvers.isProposer(permit.caller(), entry)
                && entry.getInto().equals(wanted.getInto())
                && Objects.equals(StoredProposals.deadline(entry), StoredProposals.deadline(wanted));
    }

    /** Creates the branch of a draft, and writes to it. */
    private Outcome commit(Entry draft, WriteOptions options, BiFunction<String, WriteOptions, Outcome> write) {
        try {
            root.branch(draft.getBranch(), draft.getBase());
        } catch (InvalidNameException e) {
            Bridge.CORE.proposalRecords(root).discard(draft, false);
            throw new ContentionException("branch '" + draft.getBranch() + "' was just created by others; try again");
        }
        try {
            return write.apply(draft.getBranch(), options);
        } catch (RuntimeException e) {
            Bridge.CORE.proposalRecords(root).discard(draft, true);
            throw e;
        }
    }

    /** Returns the message and the choices of a write, without its other options. */
    private static WriteOptions plain(WriteOptions options, boolean isDryRun, int changesMax) {
        return new WriteOptions(options.message(), isDryRun, null, options.choices(), changesMax, null);
    }

    private Entry.Builder entry(String into, @Nullable Deadline deadline) {
        checkFormat(root);
        if (Bridge.CORE.proposalRecords(root).targetOf(into) != null) {
            throw RequestException.unfit("branch '" + into + "' belongs to a proposal; commit to it without proposing");
        }
        Entry.Builder entry = Entry.newBuilder()
                .setInto(into)
                .setProposer(permit.caller().name())
                .setProposerSubject(Approvers.subject(permit.caller()));
        return deadline == null
                ? entry
                : entry.setWithin(TimeUnit.MICROSECONDS.convert(deadline.within()))
                        .setReconciler(Objects.requireNonNullElse(deadline.reconciler(), ""));
    }

    static void checkFormat(ConfigRoot root) {
        if (!Bridge.CORE.proposalRecords(root).areSupported()) {
            throw RequestException.unfit(
                    "proposals need format version 2, and the tree has version 1; run revtree upgrade");
        }
    }

    /** Returns the first line of a text, cut to the length of a title. */
    private static String titleOf(String text) {
        String line = text.lines().findFirst().orElse("");
        return line.codePointCount(0, line.length()) <= TITLE_CHARS_MAX
                ? line
                : line.substring(0, line.offsetByCodePoints(0, TITLE_CHARS_MAX - 1)) + "…";
    }

    /** The proposer knows all of such a proposal, so its change is not read. */
    private Proposal shown(Entry entry) {
        return new ProposalView(permit, entry, ProposalDiff.UNKNOWN).proposal();
    }
}
