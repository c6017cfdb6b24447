package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.ConfigException;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.workflow.lease.LeaseRef;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.edit.CopiedLedger;
import io.revtree.internal.workflow.reconciler.remedy.BranchFacts;
import io.revtree.internal.workflow.reconciler.remedy.HaltReport;
import io.revtree.internal.workflow.reconciler.report.LedgerReport;
import io.revtree.internal.workflow.reconciler.report.OwnTargetIndex;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.status.RolloutHalt;
import io.revtree.store.BlobId;
import java.lang.ref.SoftReference;
import java.time.Instant;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The source of the {@link LedgerReport} of one reconciler. It compares the stored records with the head in memory, so a status is current
 * even while no instance runs, and nothing is written. It keeps its last report, since the web interface asks again and again. Thread-safe.
 */
final class LedgerReader {

    /** The holder of the lease, if it is alive, and the time of the last change of the lease. */
    record Holder(@Nullable String instance, @Nullable Instant lastSeen) {}

    /** A report, and all that it was computed from. */
    private record Known(BlobId records, BlobId head, boolean isCopy, LedgerReport report) {}

    /** The explanations of a report's halts, and all that they were computed from. */
    private record Explained(LedgerReport report, BranchFacts facts, List<RolloutHalt> halts) {}

    private final Repository repository;
    private final String name;
    private final Ledgers ledgers;
    private final SideBranch<LedgerRecords> side;
    private final LeaseRef lease;

    private volatile @Nullable Ledger ledger;
    private volatile @Nullable Known known;
    private volatile @Nullable Explained explained;
    private SoftReference<@Nullable OwnTargetIndex> ownTargets = new SoftReference<>(null);

    /** Prepares to read, without asking the store. */
    LedgerReader(Repository repository, String name, Ledgers ledgers) {
        this.repository = repository;
        this.name = name;
        this.ledgers = ledgers;
        this.side = Ledger.sideBranch(repository, name);
        this.lease = Ledger.lease(repository, name);
    }

    SideBranch<LedgerRecords> side() {
        return side;
    }

    LeaseRef lease() {
        return lease;
    }

    synchronized OwnTargetIndex ownTargets() {
        OwnTargetIndex index = ownTargets.get();
        if (index == null || index.isFull()) {
            index = new OwnTargetIndex(repository);
            ownTargets = new SoftReference<>(index);
        }
        return index;
    }

    /** Returns the ledger for the pattern and the branch that are recorded now. */
    Ledger ledger() {
        return ledger(registered(side.read()));
    }

    /** Returns whether the records can be read, and are those of a reconciler for agents. */
    boolean hasAgents() {
        try {
            return ledger().subject().hasAgents();
        } catch (ConfigException e) {
            return false;
        }
    }

    /** Answers a question from the newest records and the newest head. */
    <T> T ask(BiFunction<LedgerReport, Holder, T> question) {
        return side.read(stored -> {
            try {
                LedgerRecords records = registered(stored);
                LeaseRef.Sighting seen = lease.read();
                Holder holder =
                        seen == null ? new Holder(null, null) : new Holder(lease.livingHolder(seen), seen.lastChange());
                return question.apply(report(records, seen == null), holder);
            } catch (CorruptObjectException e) {
                known = null;
                throw e;
            }
        });
    }

    /** Returns the explanations of the halts in a report. */
    List<RolloutHalt> explain(LedgerReport report) {
        if (report.halts().isEmpty()) {
            return List.of();
        }
        BranchFacts facts = ledgers.factsOf(
                report.records().settings().branch(), report.head().commit());
        Explained last = explained;
        if (last == null || last.report != report || !last.facts.equals(facts)) {
            HaltReport halts = new HaltReport(repository, name, report, facts);
            last = new Explained(
                    report, facts, report.halts().stream().map(halts::explain).toList());
            explained = last;
        }
        return last.halts;
    }

    private LedgerRecords registered(@Nullable LedgerRecords records) {
        if (records == null || !records.settings().isRegistered()) {
            throw ledgers.unknown(name);
        }
        return records;
    }

    private Ledger ledger(LedgerRecords records) {
        Ledger same = ledger;
        LedgerSubject subject = LedgerSubject.of(records);
        if (same == null || !same.subject().equals(subject)) {
            same = ledgers.ledger(name, subject);
            ledger = same;
        }
        return same;
    }

    private LedgerReport report(LedgerRecords records, boolean isCopy) {
        Ledger of = ledger(records);
        try {
            BranchHead head = of.refresh();
            Known last = known;
            if (last != null
                    && last.records.equals(records.storedId())
                    && last.head.equals(head.commit().id())
                    && last.report.isValidAt(of.clock().instant())
                    && last.isCopy == isCopy) {
                return last.report;
            }
            if (isCopy) { // records without a lease; the next instance will store this mark
                CopiedLedger.mark(records, repository.now());
            }
            CommitState state = of.compare(records, head).targets().head();
            LedgerReport report = new LedgerReport(name, records, records.clock(repository.now()), state, null);
            explained = null;
            known = new Known(records.storedId(), state.commit().id(), isCopy, report);
            return report;
        } catch (CorruptObjectException e) {
            throw e;
        } catch (ConfigException e) {
            return new LedgerReport(name, records, records.clock(repository.now()), null, e.getMessage());
        }
    }
}
