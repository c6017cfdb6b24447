package io.revtree.proposal;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigException;
import io.revtree.Retention;
import io.revtree.RevisionNotFoundException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.proposal.Landings;
import io.revtree.internal.workflow.proposal.ProposalComments;
import io.revtree.internal.workflow.proposal.ProposalEntries;
import io.revtree.internal.workflow.proposal.ProposedCommits;
import io.revtree.internal.workflow.records.Workflow;
import io.revtree.proposal.ProposalProtos.Approval;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.proposal.ProposalProtos.Landing;
import io.revtree.store.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The proposals of a tree, which all its processes share. Each read finishes the work of processes that died. The methods that
 * change an entry return it as it is afterwards, which is unchanged if it had ended. See docs/format.md. Thread-safe.
 */
public final class ProposalRecords implements Workflow {

    /** The beginning of the names of the branches that are made for proposals. Their numbers follow. */
    private static final String BRANCHES = "proposals/";

    /** The most approvals that a proposal holds. */
    public static final int APPROVALS_MAX = 32;

    /** The reason of a landed entry whose commit was rolled back. It is stored, and so cannot change. */
    private static final String ROLLED_BACK = "taken back";

    private static final int OPEN_MAX = 1_000;
    private static final int OPEN_EACH_MAX = 100;

    /** Room for the largest token that a server takes. A login has its groups twice: as groups, and as a claim. */
    private static final int LOGIN_BYTES_MAX = 32 * 1024;

    /** The age at which the process of a draft counts as dead. */
    private static final long DRAFT_MICROS_MAX = TimeUnit.HOURS.toMicros(1);

    private static final Logger LOG = LoggerFactory.getLogger(ProposalRecords.class);

    private final Repository repository;
    private final BiConsumer<String, Duration> deleteBranch;
    private final ProposalEntries entries;
    private final Landings landings;
    private final ProposalComments comments;

    /** @param deleteBranch deletes a branch with a grace */
    public ProposalRecords(Repository repository, BiConsumer<String, Duration> deleteBranch) {
        this.repository = repository;
        this.deleteBranch = deleteBranch;
        this.entries = new ProposalEntries(repository);
        this.landings = new Landings(repository, entries);
        this.comments = new ProposalComments(repository, entries);
    }

    /** Returns whether the tree's format can hold proposals. If not, reads find none. */
    public boolean areSupported() {
        return repository.reloadFormatVersion() != StoreMeta.VERSION_FIRST;
    }

    /** Returns the author of the root's own commits. */
    public String author() {
        return repository.settings().author();
    }

    public ProposalComments comments() {
        return comments;
    }

    /** Returns the id of the change for which an approval was given. Releases 0.5 and 0.6 have stored it in any of three fields. */
    public static String changeOf(Approval approval) {
        if (!approval.getTokenChange().isEmpty()) {
            return approval.getTokenChange();
        }
        return approval.getPartialChange().isEmpty() ? approval.getChange() : approval.getPartialChange();
    }

    /** Returns the commits that a merge would bring. */
    public ProposedCommits commits(CommitId merged, CommitId into) {
        return ProposedCommits.of(repository.commits(), merged, into);
    }

    /** Returns the open and the ended proposals, by rising number. */
    public List<Entry> list() {
        return areSupported()
                ? entries.all().stream()
                        .map(this::settled)
                        .filter(Objects::nonNull)
                        .toList()
                : List.of();
    }

    /** Returns an open or ended proposal; null if there is none. */
    public @Nullable Entry find(long id) {
        return areSupported() ? settled(entries.find(id)) : null;
    }

    /** Returns the target of the unfinished proposal for which a branch was made; null for other branches. */
    public @Nullable String targetOf(String branch) {
        Entry owner = ownerOf(branch);
        return owner == null ? null : owner.getInto();
    }

    /** Returns the unfinished proposal for which a branch was made; null for other branches. */
    public @Nullable Entry ownerOf(String branch) {
        String number = branch.startsWith(BRANCHES) ? branch.substring(BRANCHES.length()) : "";
        Entry entry =
                number.matches("[1-9][0-9]{0,17}") && areSupported() ? entries.find(Long.parseLong(number)) : null;
        return entry != null && entry.getOwnsBranch() && isUnfinished(entry) ? entry : null;
    }

    /**
     * Gives a proposal its number and time, and writes it. A draft also gets the name of a branch, which the caller creates before it
     * {@linkplain #open opens} or {@linkplain #discard discards} the draft.
     *
     * @throws io.revtree.ConfigException if too many are open
     */
    public Entry add(Entry proposal) {
        List<Entry> _ = list(); // dead drafts and landed proposals do not count
        return entries.add(SystemCalls.random(), (all, lastId) -> {
            checkRoom(all, proposal.getProposer());
            Entry.Builder next = proposal.toBuilder().setTime(repository.now());
            long id = lastId + 1;
            if (proposal.getState() == Entry.State.DRAFT) {
                while (isTaken(BRANCHES + id)) {
                    id++;
                }
                next.setBranch(BRANCHES + id).setOwnsBranch(true);
            }
            return next.setId(id);
        });
    }

    private boolean isTaken(String name) {
        return repository.branchNames().find(name) != null
                || repository.tagNames().find(name) != null;
    }

    private static void checkRoom(List<Entry> all, String proposer) {
        List<Entry> open = all.stream().filter(ProposalRecords::isUnfinished).toList();
        if (open.stream().filter(each -> each.getProposer().equals(proposer)).count() >= OPEN_EACH_MAX) {
            throw new LimitExceededException(
                    "/", proposer + " has " + OPEN_EACH_MAX + " open proposals; land or reject some of them");
        } else if (open.size() >= OPEN_MAX) {
            throw new LimitExceededException("/", OPEN_MAX + " proposals are open; land or reject some of them");
        }
    }

    private static boolean isUnfinished(Entry entry) {
        return entry.getState() == Entry.State.DRAFT || entry.getState() == Entry.State.OPEN;
    }

    /** Opens a draft whose branch has its commit; returns null if it was given up meanwhile. */
    public @Nullable Entry open(Entry draft, String title, CommitId head) {
        return settled(changeIn(
                Entry.State.DRAFT,
                draft,
                old -> old.setState(Entry.State.OPEN).setTitle(title).setHead(head.toString())));
    }

    /** Removes a draft, and its branch if the caller has created that. After a failure, a later read removes both. */
    public void discard(Entry draft, boolean hasBranch) {
        try {
            if (hasBranch) {
                deleteBranch(draft, Duration.ZERO);
            }
            entries.remove(draft);
        } catch (ConfigException | StoreException e) {
            LOG.warn("the draft of proposal {} is left to a later request: {}", draft.getId(), e.getMessage());
        }
    }

    /**
     * Adds an approval with the present time, in place of an earlier one of its approver.
     *
     * @throws io.revtree.ConfigException if the change has too many, or the login is too large
     */
    public @Nullable Entry approve(Entry entry, Approval given) {
        if (given.getLogin().getSerializedSize() > LOGIN_BYTES_MAX) {
            throw new LimitExceededException(
                    "/",
                    "an approval keeps the groups and claims of its login, and these have more than " + LOGIN_BYTES_MAX
                            + " bytes; have the issuer send fewer");
        }
        Approval approval = given.toBuilder().setTime(repository.now()).build();
        return settled(changeIn(Entry.State.OPEN, entry, old -> {
            List<Approval> all = new ArrayList<>(old.getApprovalsList());
            all.removeIf(each -> haveOneApprover(each, approval));
            if (all.size() >= APPROVALS_MAX) {
                all.remove(all.stream()
                        .filter(each -> !changeOf(each).equals(changeOf(approval)))
                        .findFirst()
                        .orElseThrow(() -> new LimitExceededException(
                                "/",
                                "the change has " + APPROVALS_MAX
                                        + " approvals, and takes no more; land it, or split it if paths still wait")));
            }
            return old.clearApprovals().addAllApprovals(all).addApprovals(approval);
        }));
    }

    /** Removes the approval of whoever has given one. The proposal has landed afterwards, with that approval, if a landing was faster. */
    public @Nullable Entry withdraw(Entry entry, Approval given) {
        return settled(landings.changeBetweenLandings(
                entry,
                old -> old.toBuilder()
                        .clearApprovals()
                        .addAllApprovals(old.getApprovalsList().stream()
                                .filter(each -> !haveOneApprover(each, given))
                                .toList())
                        .build()));
    }

    private static boolean haveOneApprover(Approval one, Approval other) {
        String subject = one.getLogin().getSubject();
        return one.getApprover().equals(other.getApprover())
                || (!subject.isEmpty() && subject.equals(other.getLogin().getSubject()));
    }

    /**
     * Rejects a proposal. It has landed afterwards if a landing was faster.
     *
     * @param ending the fields to set: who rejects it, why, and the commits of its change
     */
    public @Nullable Entry reject(Entry entry, Entry ending) {
        return settled(
                changeIn(Entry.State.OPEN, entry, old -> old.mergeFrom(ending).setState(Entry.State.REJECTED)));
    }

    /**
     * Records the commit of a landing before it is sent.
     *
     * @param facts the merged commit, its base, the change and the approvers
     * @return false if the proposal has ended or has lost one of these approvals, so that the commit must not be sent
     */
    public boolean announce(Entry entry, Commit commit, Landing facts) {
        return landings.announce(entry, commit, facts.toBuilder());
    }

    /**
     * Records that a commit was rolled back, if it has landed a proposal: that is remembered for longer than its deadline. Damaged
     * records do not stop a rollback.
     */
    @Override
    public void rolledBack(String branch, CommitObject commit, CommitObject rollback) {
        try {
            for (Entry stored : entries.all()) {
                Entry entry = landings.settle(stored);
                if (entry != null && entry.getCommit().equals(commit.id().toString())) {
                    Entry _ = entries.change(
                            entry, old -> old.toBuilder().setReason(ROLLED_BACK).build());
                }
            }
        } catch (ConfigException e) {
            LOG.warn("the proposals do not record that commit {} was rolled back: {}", commit.id(), e.getMessage());
        }
    }

    /** Returns whether a proposal has landed with a commit that is recorded as rolled back. */
    public static boolean isRolledBack(Entry entry) {
        return entry.getState() == Entry.State.LANDED && entry.getReason().equals(ROLLED_BACK);
    }

    /** Settles all landings, whose commits a prune could drop, and drops the comments of forgotten proposals. Damaged records do not stop a prune. */
    @Override
    public void beforePrune() {
        try {
            List<Entry> _ = list();
            if (areSupported()) {
                comments.removeOrphans();
            }
        } catch (ConfigException e) {
            LOG.warn("the proposals cannot be settled before the prune: {}", e.getMessage());
        }
    }

    private @Nullable Entry changeIn(Entry.State state, Entry entry, UnaryOperator<Entry.Builder> change) {
        return entries.change(
                entry,
                old -> old.getState() == state ? change.apply(old.toBuilder()).build() : old);
    }

    /** Returns an entry in its true state; null if callers do not see it. */
    private @Nullable Entry settled(@Nullable Entry stored) {
        Entry entry = stored == null ? null : landings.settle(stored);
        if (entry != null && entry.getState() == Entry.State.REJECTED) {
            entry = landings.settle(entry); // it may have been rejected since it was read
        }
        if (entry == null) {
            return null;
        }
        try {
            tidy(entry);
        } catch (ConfigException | StoreException e) {
            LOG.warn("branch {} is left to a later request: {}", entry.getBranch(), e.getMessage());
        }
        return entry.getState() == Entry.State.DRAFT || entry.getState() == Entry.State.ABANDONED ? null : entry;
    }

    /** Deletes the branch that was made for a proposal which has ended, or for a draft whose process has died. */
    private void tidy(Entry entry) {
        boolean isDead = entry.getState() == Entry.State.DRAFT && repository.now() - entry.getTime() > DRAFT_MICROS_MAX;
        Entry now = isDead ? changeIn(Entry.State.DRAFT, entry, old -> old.setState(Entry.State.ABANDONED)) : entry;
        if (now == null || !now.getOwnsBranch() || isUnfinished(now)) {
            return;
        }
        deleteBranch(now, Retention.GRACE);
        if (now.getState() == Entry.State.ABANDONED) {
            entries.remove(now);
        } else {
            Entry _ =
                    entries.change(now, old -> old.toBuilder().clearOwnsBranch().build());
        }
    }

    private void deleteBranch(Entry entry, Duration grace) {
        try {
            deleteBranch.accept(entry.getBranch(), grace);
        } catch (RevisionNotFoundException e) {
            // another process has deleted it, or it was never created
        }
    }
}
