package io.revtree.service.review;

import io.revtree.ChangeId;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.CommitOptions;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.DeadlineException;
import io.revtree.PreparedCommit;
import io.revtree.RevisionNotFoundException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.proposal.ProposalProtos.Approval;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.proposal.ProposalProtos.Landing;
import io.revtree.proposal.ProposalRecords;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.Proposals;
import io.revtree.service.Review;
import io.revtree.service.access.Permit;
import io.revtree.service.filter.PreviewProbe;
import io.revtree.service.filter.ReadFilter;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.AdviceException;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.WriteOptions;
import io.revtree.status.Deadline;
import io.revtree.status.DeadlineStatus;
import io.revtree.store.StoreException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The proposals of an open root, for one caller. Thread-safe. */
public final class RootProposals implements Proposals {

    private static final int REASON_CHARS_MAX = 2_000;
    private static final int READS_CHARS_MAX = 2_000;

    /** The greatest number of trial merges for one list. */
    private static final int TRIALS_MAX = 100;

    private static final Logger LOG = LoggerFactory.getLogger(RootProposals.class);

    /** The steps that the merge of a proposal shares with every other write. */
    public interface Merger {
        /** Returns the dry run of the merge of a commit to a branch with its reach, its heirs and its advice. */
        Outcome advise(String branch, CommitId merged, Outcome preview, PreviewProbe probe, WriteOptions options);

        /** Submits that merge, and describes it to the caller. */
        Outcome submit(String branch, CommitId merged, PreparedCommit merge, WriteOptions options);
    }

    private final ConfigRoot root;
    private final CommitOptions options;
    private final ReadFilter filter;
    private final Permit permit;
    private final Merger merger;
    private final ProposalRecords records;

    /** @param options the options of the caller's commits */
    public RootProposals(ConfigRoot root, CommitOptions options, Permit permit, Merger merger) {
        this.root = root;
        this.options = options;
        this.permit = ProposalOpener.named(root, permit);
        this.filter = new ReadFilter(root, this.permit);
        this.merger = merger;
        this.records = Bridge.CORE.proposalRecords(root);
    }

    @Override
    public Proposal propose(String branch, @Nullable String into, String title, @Nullable Deadline deadline) {
        return new ProposalOpener(root, permit).ofBranch(branch, into == null ? root.name() : into, title, deadline);
    }

    @Override
    public List<Proposal> list(boolean hasEnded, @Nullable String path, boolean hasStatus) {
        List<ProposalView> views = views(hasEnded, path);
        return hasStatus
                ? withStatus(views)
                : views.stream().map(ProposalView::proposal).toList();
    }

    @Override
    public List<Proposal> waiting(@Nullable String path) {
        return toTry(views(false, path))
                .sorted(Comparator.comparingLong(Entry::getId).reversed())
                .flatMap(entry -> Stream.ofNullable(ifWaiting(entry)))
                .toList();
    }

    private @Nullable Proposal ifWaiting(Entry entry) {
        try {
            ProposalView view = ProposalView.of(root, permit, entry);
            TrialMerge trial = trial(view);
            return trial.waitsForCaller() ? view.proposal(trial.status()) : null;
        } catch (ConfigException e) {
            return null; // it is blocked
        }
    }

    private List<ProposalView> views(boolean hasEnded, @Nullable String path) {
        String place = path == null ? null : ConfigPath.parse(path).toString();
        return records.list().stream()
                .filter(entry -> hasEnded || entry.getState() == Entry.State.OPEN)
                .sorted(Comparator.comparingLong(Entry::getId).reversed())
                .map(entry -> place == null
                        ? ProposalView.forList(root, permit, entry)
                        : ProposalView.of(root, permit, entry))
                .filter(view -> place == null ? view.isVisible() : view.diff().changesWithin(filter, place))
                .toList();
    }

    /** Returns the open proposals that get a trial merge. */
    private static Stream<Entry> toTry(List<ProposalView> views) {
        return views.stream()
                .map(ProposalView::entry)
                .filter(entry -> entry.getState() == Entry.State.OPEN)
                .sorted(Comparator.comparing(entry -> entry.getApprovalsCount() == 0))
                .limit(TRIALS_MAX);
    }

    private List<Proposal> withStatus(List<ProposalView> views) {
        Map<Long, Proposal.Status> ofOpen = toTry(views).collect(Collectors.toMap(Entry::getId, this::statusOfOpen));
        return views.stream()
                .map(view -> view.proposal(
                        view.entry().getState() == Entry.State.OPEN
                                ? ofOpen.get(view.entry().getId())
                                : statusOfEnded(view.entry())))
                .toList();
    }

    /** A proposal that cannot be tried does not hide the others. Its review tells of the fault. */
    private Proposal.Status statusOfOpen(Entry entry) {
        try {
            return trial(ProposalView.of(root, permit, entry)).status();
        } catch (ConfigException e) {
            return Proposal.Status.BLOCKED;
        }
    }

    /** The deadline also knows of a rollback that release 0.3 has made, which the entry lacks. */
    private Proposal.@Nullable Status statusOfEnded(Entry entry) {
        if (ProposalRecords.isRolledBack(entry)) {
            return Proposal.Status.TAKEN_BACK;
        }
        DeadlineStatus deadline =
                entry.getWithin() == 0 || entry.getCommit().isEmpty() ? null : deadlineOf(entry.getCommit());
        return deadline == null
                ? null
                : switch (deadline.state()) {
                    case WAITING, TAKING_BACK -> Proposal.Status.UNCONFIRMED;
                    case TAKEN_BACK -> Proposal.Status.TAKEN_BACK;
                    default -> null;
                };
    }

    @Override
    public Review review(long id, int changesMax) {
        ProposalView view = view(id);
        return view.entry().getState() == Entry.State.OPEN
                ? trial(view).review(merger, changesMax)
                : view.endedReview(root, filter, statusOfEnded(view.entry()), changesMax);
    }

    @Override
    public Review approve(long id, ChangeId expect, List<String> reads, int changesMax) {
        if (reads.stream().anyMatch(path -> path.contains("*"))
                || String.join(" ", reads).length() > READS_CHARS_MAX) {
            throw RequestException.malformed("the reads of an approval are paths without *, with at most "
                    + READS_CHARS_MAX + " characters together; name a container above them, such as /hosts");
        }
        ProposalView view = view(id);
        checkOpen(view.entry());
        TrialMerge trial = trial(view);
        Approval approval =
                trial.approval(Objects.requireNonNull(expect, "an approval needs the id of a change"), reads);
        Entry approved = present(id, records.approve(view.entry(), approval));
        checkOpen(approved);
        audit("approval", view.entry(), Map.of("change", expect.toString()));
        trial.approved(approved);
        return trial.review(merger, changesMax);
    }

    @Override
    public Review withdrawApproval(long id, int changesMax) {
        ProposalView view = view(id);
        checkOpen(view.entry());
        for (Approval each : view.entry().getApprovalsList()) {
            if (Approvers.hasGiven(permit.caller(), each)) {
                Entry left = present(id, records.withdraw(view.entry(), each));
                checkOpen(left);
                audit("withdrawal", left, Map.of("change", ProposalRecords.changeOf(each)));
                view = view.withEntry(left);
            }
        }
        return trial(view).review(merger, changesMax);
    }

    @Override
    public Review.Comment comment(long id, String text, @Nullable ChangeId expect, boolean isShared) {
        String checked = Review.Comment.checked(text);
        ProposalView view = view(id);
        checkOpen(view.entry());
        Review.Comment comment = trial(view).comment(checked, expect, isShared);
        String change = Objects.toString(comment.change(), "");
        audit("comment", view.entry(), isShared ? Map.of("change", change, "shared", true) : Map.of("change", change));
        return comment;
    }

    @Override
    public Proposal reject(long id, @Nullable String reason) {
        String words = Objects.requireNonNullElse(reason, "");
        if (words.length() > REASON_CHARS_MAX) {
            throw RequestException.malformed(
                    "the reason has more than " + REASON_CHARS_MAX + " characters; shorten it");
        }
        ProposalView view = view(id);
        if (view.entry().getState() == Entry.State.REJECTED) {
            return view.proposal();
        }
        checkOpen(view.entry());
        if (!view.mayWithdraw() && !trial(view).mayReject()) {
            throw RequestException.forbidden(permit.caller().name() + " may not reject proposal " + id
                    + "; ask its proposer, an approver or an admin");
        }
        Entry ending = Entry.newBuilder()
                .setEndedBy(permit.caller().name())
                .setReason(words)
                .setHead(StoredProposals.text(view.diff().head()))
                .setBase(StoredProposals.text(view.diff().base()))
                .build();
        Entry ended = present(id, records.reject(view.entry(), ending));
        if (ended.getState() != Entry.State.REJECTED) {
            throw StoredProposals.alreadyEnded(ended);
        }
        audit("rejection", ended, Map.of());
        return view.withEntry(ended).proposal();
    }

    @Override
    public Outcome land(long id, @Nullable ChangeId expect, Set<AdviceCode> failOn, int changesMax) {
        ProposalView view = view(id);
        if (view.entry().getState() != Entry.State.OPEN) {
            return landAgain(view, expect);
        }
        try {
            return land(view, expect, failOn, changesMax);
        } catch (ConfigException e) {
            // A landing or a rejection that was faster explains any refusal.
            Entry now = records.find(id);
            if (now == null || now.getState() == Entry.State.OPEN) {
                throw e;
            }
            return landAgain(view.withEntry(now), expect);
        }
    }

    private Outcome land(ProposalView view, @Nullable ChangeId expect, Set<AdviceCode> failOn, int changesMax) {
        Entry entry = view.entry();
        TrialMerge trial = trial(view);
        trial.checkLanding(expect);
        if (!failOn.isEmpty()) {
            AdviceException.throwIfAny(trial.advised(merger, failOn, 0).advice(), failOn);
        }
        CommitId head = Objects.requireNonNull(view.diff().head());
        Landing facts = Landing.newBuilder()
                .setHead(head.toString())
                .setBase(StoredProposals.text(trial.base()))
                .setChange(trial.changeId().toString())
                .addAllApprovers(trial.approverNames())
                .build();
        PreparedCommit merge = Bridge.CORE.prepareAnnouncedMerge(
                trial.landingTarget().with(CommitOptions.standard().message(message(entry, facts))),
                head.toString(),
                commit -> {
                    if (!records.announce(entry, commit, facts)) {
                        throw StoredProposals.conflict("proposal " + entry.getId()
                                + " has just ended or lost an approval, and nothing has landed; look at its review");
                    }
                });
        WriteOptions how = view.mergeOptions(changesMax);
        Outcome outcome = trial.results().of(() -> merger.submit(entry.getInto(), head, merge, how));
        Commit commit = Objects.requireNonNull(outcome.commit(), "the expected change is not empty");
        audit(
                "landing",
                entry,
                Map.of(
                        "change", facts.getChange(),
                        "commit", commit.id().toString(),
                        "approvers", String.join(", ", facts.getApproversList())));
        settle(entry);
        Entry landed = entry.toBuilder()
                .setState(Entry.State.LANDED)
                .setEndedBy(commit.author())
                .setCommit(commit.id().toString())
                .build();
        return outcome.of(view.withEntry(landed).proposal());
    }

    /** Records a landing. The commit must not appear to fail if that is left to a later request. */
    private void settle(Entry entry) {
        try {
            Entry _ = records.find(entry.getId());
        } catch (ConfigException | StoreException e) {
            LOG.warn("proposal {} has landed, and a later request records that: {}", entry.getId(), e.getMessage());
        }
    }

    /** Returns the message of a landing. The web interface's {@code byline.js} looks up only commits with {@code Proposed-by}. */
    private static String message(Entry entry, Landing facts) {
        StringBuilder message = new StringBuilder(entry.getTitle())
                .append(" (proposal ")
                .append(entry.getId())
                .append(")\n\nProposed-by: ")
                .append(entry.getProposer());
        facts.getApproversList()
                .forEach(name -> message.append("\nApproved-by: ").append(name));
        return message.toString();
    }

    /** Answers the landing of a proposal that has ended. Its approvals are used up, also if its commit was rolled back. */
    private Outcome landAgain(ProposalView view, @Nullable ChangeId expect) {
        Entry entry = view.entry();
        if (entry.getState() == Entry.State.REJECTED) {
            throw StoredProposals.alreadyEnded(entry);
        } else if (expect != null && !expect.toString().equals(entry.getChange())) {
            throw StoredProposals.conflict("proposal " + entry.getId() + " has landed with the change "
                    + entry.getChange() + ", which is not the expected one; look at its commit " + entry.getCommit());
        }
        DeadlineStatus status = entry.getWithin() == 0 ? null : deadlineOf(entry.getCommit());
        DeadlineStatus.State state = status == null ? null : status.state();
        if (ProposalRecords.isRolledBack(entry)
                || state == DeadlineStatus.State.TAKING_BACK
                || state == DeadlineStatus.State.TAKEN_BACK) {
            throw StoredProposals.conflict("proposal " + entry.getId()
                    + " has landed, and its commit was rolled back; propose the change again");
        }
        // A caller who has lost the first answer must still learn that the commit needs a confirmation.
        return Outcome.UNCHANGED.of(view.proposal()).waiting(state == DeadlineStatus.State.WAITING ? status : null);
    }

    /** Returns the state of a commit's deadline; null if it is hidden from the caller, or not remembered any more. */
    private @Nullable DeadlineStatus deadlineOf(String commit) {
        try {
            return Bridge.CORE
                    .confirmations(root, permit.caller().name(), permit.readable())
                    .status(commit);
        } catch (DeadlineException | RevisionNotFoundException e) {
            return null;
        }
    }

    /** Returns a proposal that exists for the caller. */
    private ProposalView view(long id) {
        ProposalOpener.checkFormat(root);
        ProposalView view = ProposalView.of(root, permit, present(id, records.find(id)));
        if (!view.isVisible()) {
            throw absent(id);
        }
        return view;
    }

    private TrialMerge trial(ProposalView view) {
        return new TrialMerge(root, options, filter, view);
    }

    private static Entry present(long id, @Nullable Entry entry) {
        if (entry == null) {
            throw absent(id);
        }
        return entry;
    }

    private static RevisionNotFoundException absent(long id) {
        return new RevisionNotFoundException(
                "there is no proposal " + id + "; list the proposals to see their numbers");
    }

    private static void checkOpen(Entry entry) {
        if (entry.getState() != Entry.State.OPEN) {
            throw StoredProposals.alreadyEnded(entry);
        }
    }

    private void audit(String event, Entry entry, Map<String, Object> more) {
        Map<String, Object> details = new TreeMap<>(more);
        details.put("proposal", entry.getId());
        details.put("branch", entry.getInto());
        permit.audit().record(event, details);
    }
}
