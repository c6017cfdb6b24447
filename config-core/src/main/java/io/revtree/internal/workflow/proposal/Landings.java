package io.revtree.internal.workflow.proposal;

import io.revtree.Commit;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.refs.CollectionEpochs;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.records.Announcement;
import io.revtree.internal.workflow.records.Announcement.Verdict;
import io.revtree.proposal.ProposalProtos.Approval;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.proposal.ProposalProtos.Landing;
import io.revtree.store.BlobId;
import io.revtree.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Announcement}s by which a proposal lands at most once, and never after its rejection or the withdrawal of one of its
 * approvals. Thread-safe.
 *
 * <p>A commit is announced only if the entry is open and has its approvals, and the commit's parent has no earlier landing. After a
 * rejection and before a withdrawal, an announced commit is fenced off by a new epoch, as a collection does, or else has won.
 */
public record Landings(Repository repository, ProposalEntries entries) {

    /** The number of undecided commits at which they are fenced off, so that an entry cannot grow by crashes. */
    private static final int UNDECIDED_MAX = 16;

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.proposal.Landings");

    /** Returns whether a commit may be sent. */
    public boolean announce(Entry entry, Commit commit, Landing.Builder facts) {
        CommitObject parent = repository.commits().read(commit.parents().get(0).blob());
        Landing landing = facts.setCommit(commit.id().toString())
                .setSequence(commit.sequence())
                .setLander(commit.author())
                .setToken(SystemCalls.random())
                .build();
        List<Approval> counted = withoutTimes(entry).stream()
                .filter(each -> landing.getApproversList().contains(each.getApprover()))
                .toList();
        Predicate<Entry> mayLand =
                now -> now.getState() == Entry.State.OPEN && withoutTimes(now).containsAll(counted);
        Entry after = entries.change(entry, old -> {
            Entry now = decided(old, old.getLandingsList(), parent, false);
            return !mayLand.test(now) || now.getLandingsList().contains(landing)
                    ? now
                    : now.toBuilder().addLandings(landing).build();
        });
        return after != null && mayLand.test(after);
    }

    /** Returns the approvals of an entry, so that a repeated one equals the first. */
    private static List<Approval> withoutTimes(Entry entry) {
        return entry.getApprovalsList().stream()
                .map(each -> each.toBuilder().clearTime().build())
                .toList();
    }

    /** Changes an open entry at a moment when no commit is on its way; returns it unchanged if it has ended, and null if it is gone. */
    public @Nullable Entry changeBetweenLandings(Entry entry, UnaryOperator<Entry> change) {
        Predicate<Entry> isOpen = now -> now.getState() == Entry.State.OPEN;
        while (true) {
            Entry now = entries.change(
                    entry, old -> isOpen.test(old) && old.getLandingsCount() == 0 ? change.apply(old) : old);
            if (now == null || !isOpen.test(now) || now.getLandingsCount() == 0) {
                return now;
            }
            Entry _ = settle(now, true);
        }
    }

    /** Decides the announced commits of an entry, as far as possible; returns null if the entry is gone. */
    public @Nullable Entry settle(Entry entry) {
        return settle(entry, entry.getState() == Entry.State.REJECTED || entry.getLandingsCount() >= UNDECIDED_MAX);
    }

    private @Nullable Entry settle(Entry entry, boolean fences) {
        List<Landing> announced = entry.getLandingsList();
        if (announced.isEmpty()) {
            return entry;
        }
        if (fences) {
            CollectionEpochs epochs = new CollectionEpochs(repository.store());
            epochs.raise(epochs.next());
        }
        Commit newest = repository.branchNames().find(entry.getInto());
        CommitObject head =
                newest == null ? null : repository.commits().read(newest.id().blob());
        HistoryCuts _ = repository.commits().reloadCuts(); // another process may have pruned
        Entry known = decided(entry, announced, head, fences);
        try {
            return known.equals(entry) ? entry : entries.change(entry, old -> decided(old, announced, head, fences));
        } catch (StoreException e) { // a store that is only open for reading gives the true answer too
            LOG.debug("proposal {} is left for a later request to settle", entry.getId(), e);
            return known;
        }
    }

    /**
     * Returns an entry without the commits that a head decides.
     *
     * @param head a head that the branch has had; null if there is no such branch
     * @param areFenced whether none of the commits can land after that head was read
     */
    private Entry decided(Entry entry, List<Landing> announced, @Nullable CommitObject head, boolean areFenced) {
        List<Landing> undecided = new ArrayList<>(entry.getLandingsList());
        for (Landing each : announced) {
            Announcement commit = new Announcement(BlobId.parse(each.getCommit()), each.getSequence());
            Verdict verdict = head == null || !undecided.contains(each)
                    ? Verdict.UNDECIDED
                    : commit.verdictAt(repository.commits(), head.sequence(), () -> head);
            if (verdict == Verdict.LANDED) {
                return landed(entry, each);
            } else if (verdict == Verdict.LAPSED || areFenced) {
                undecided.remove(each);
            }
        }
        return entry.toBuilder().clearLandings().addAllLandings(undecided).build();
    }

    private static Entry landed(Entry entry, Landing landing) {
        Entry.Builder landed = entry.toBuilder()
                .setState(Entry.State.LANDED)
                .clearLandings()
                .clearReason()
                .setEndedBy(landing.getLander())
                .setCommit(landing.getCommit())
                .setChange(landing.getChange())
                .setHead(landing.getHead())
                .setBase(landing.getBase());
        landed.getApprovalsBuilderList()
                .forEach(each -> each.setHasCounted(landing.getApproversList().contains(each.getApprover())));
        return landed.build();
    }
}
