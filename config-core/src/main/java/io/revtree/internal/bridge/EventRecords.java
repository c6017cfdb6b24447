package io.revtree.internal.bridge;

import io.revtree.Commit;
import io.revtree.deadline.DeadlineProtos;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.RefWriter;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.workflow.deadline.Deadlines;
import io.revtree.internal.workflow.lease.LeaseKeeper;
import io.revtree.internal.workflow.lease.LeaseRef;
import io.revtree.internal.workflow.proposal.ProposalEntries;
import io.revtree.internal.workflow.reconciler.due.Alarms;
import io.revtree.internal.workflow.reconciler.ledger.Ledgers;
import io.revtree.ledger.LedgerProtos.Alarm;
import io.revtree.proposal.ProposalProtos;
import io.revtree.status.RolloutHalt;
import io.revtree.store.RefSubscription;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The records from which notifications come, and the refs of their receivers. These stand among the leases, so they keep no object, and
 * every release leaves them out of copies and backups. See docs/format.md, chapter 14. Thread-safe.
 */
@SuppressWarnings("exports") // only the service uses it, and sees the results
public final class EventRecords {

    private static final String JOB = "notify/";

    private final Repository repository;
    private final Ledgers ledgers;
    private final Deadlines deadlines;
    private final ProposalEntries proposals;

    public EventRecords(Repository repository, Ledgers ledgers, Deadlines deadlines) {
        this.repository = repository;
        this.ledgers = ledgers;
        this.deadlines = deadlines;
        this.proposals = new ProposalEntries(repository);
    }

    /** Returns the first kept commits that follow a sequence along the first parents of a later head, the oldest first. */
    public List<Commit> commitsAfter(long sequence, Commit head, int max) {
        Commits commits = repository.commits().by(repository.commits().reloadCuts());
        CommitObject newest = commits.read(head.id().blob());
        // The first probe ends the search, unless a prune has left a hole, whose end is then found by bisection.
        long holeEnd = sequence;
        for (long probe = sequence + max;
                newest.sequence() > holeEnd + max;
                probe = (holeEnd + newest.sequence()) / 2) {
            long limit = probe;
            CommitObject kept = commits.newestKept(newest, commit -> commit.sequence() <= limit);
            if (kept != null && kept.sequence() > sequence) {
                newest = kept;
            } else {
                holeEnd = probe;
            }
        }
        return commits.firstParents(newest)
                .takeWhile(commit -> commit.sequence() > sequence)
                .map(CommitObject::commit)
                .sorted(Comparator.comparingLong(Commit::sequence))
                .toList();
    }

    /** Returns the entries of proposals at one moment, also those of drafts. */
    public List<ProposalProtos.Entry> proposals() {
        return proposals.all();
    }

    public List<DeadlineProtos.Entry> deadlines() {
        return deadlines.entries();
    }

    public List<Alarm> alarms(String reconciler) {
        return ledgers.alarms(reconciler);
    }

    /** Returns whether an alarm is that of a halt. */
    public static boolean isOf(RolloutHalt halt, Alarm alarm) {
        return alarm.getCondition().equals(Alarms.ofHalt(halt.number()));
    }

    /** Calls back when a branch or a side branch may have moved. The callback must not block, and may be missed. */
    public RefSubscription watch(Runnable moved) {
        return repository.store().watchRefs(HeadRef.PREFIX, hint -> moved.run());
    }

    public Duration pollInterval() {
        return repository.settings().pollInterval();
    }

    public Clock clock() {
        return repository.settings().clock();
    }

    /** Returns a keeper for the lease of a receiver, which is not started yet. */
    public LeaseKeeper lease(String receiver, Runnable changed) {
        LeaseRef ref = new LeaseRef(repository.store(), JOB + receiver, clock());
        return new LeaseKeeper(ref, "", () -> ref.create(0), changed);
    }

    /** Returns a stored position; null if there is none. */
    public byte @Nullable [] position(String name) {
        return repository.store().readRef(SideRefs.LEASES + JOB + name);
    }

    /** Replaces a position as {@link RefWriter#move} does. */
    public boolean move(String name, byte @Nullable [] expected, byte[] next) {
        return new RefWriter(repository.store()).move(SideRefs.LEASES + JOB + name, expected, next);
    }
}
