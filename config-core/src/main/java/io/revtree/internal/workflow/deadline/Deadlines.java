package io.revtree.internal.workflow.deadline;

import io.revtree.DeadlineException;
import io.revtree.FaultKind;
import io.revtree.Registration;
import io.revtree.deadline.DeadlineProtos.Entry;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.Branches;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.history.log.VisibleCommits;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.ledger.Ledgers;
import io.revtree.internal.workflow.records.Announcement;
import io.revtree.internal.workflow.records.Workflow;
import io.revtree.status.Confirmations;
import io.revtree.store.BlobId;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The commits with deadlines of an open tree. This does not ask the store until one is made or asked for. Thread-safe.
 *
 * <ol>
 *   <li>{@link Recorder} makes an {@link Announcement} of each try of the commit, and {@link Whereabouts} finds its verdict.
 *   <li>{@link Settler} decides by a transaction on the record, for a caller or for the {@link Keeper}.
 *   <li>{@link RollbackAttempt} commits the tree that {@link RollbackTree} computes. Then the record ends, and its tags are deleted.
 * </ol>
 */
public final class Deadlines implements Workflow {
    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.deadline.Deadlines");

    private final Repository repository;
    private final DeadlineRecords records;
    private final Countdowns countdowns;
    private final Settler settler;
    private final Keeper keeper;

    /** Lets the commits of some branches have deadlines, and reports their rollbacks to the other workflows. */
    public Deadlines(
            Repository repository, HistoryIndex history, Branches branches, Ledgers ledgers, List<Workflow> others) {
        this.repository = repository;
        this.records = new DeadlineRecords(repository);
        this.countdowns = new Countdowns(repository);
        Endings endings = new Endings(repository.settings().observer());
        this.settler = new Settler(repository, history, records, countdowns, branches, ledgers, others, endings);
        this.keeper = new Keeper(repository, records, countdowns, settler, endings);
        ledgers.traceThrough(records::merges);
        branches.guardDeadlines(new Recorder(repository, history, records, countdowns, keeper, ledgers));
    }

    /** Returns the requests of one caller. */
    public Confirmations of(String caller, VisibleCommits visible) {
        return new DeadlineRequests(repository, records, countdowns, settler, keeper, caller, visible);
    }

    /** Keeps all deadlines of the tree until the registration is closed. */
    public Registration keepAll() {
        return keeper.keepAll();
    }

    /** Releases the history that is held for commits which never landed or have ended, so that a prune can drop it. */
    @Override
    public void beforePrune() {
        if (records.holdsAny()) {
            Round.read(repository, records).lapsed().forEach(records::lapse);
            records.releaseTags();
        }
    }

    /** A rollback replays history by one schema, and could not bring back the values that a migration has dropped. */
    @Override
    public void admitMigration(Branch branch, BranchHead head, Tree tree, BlobId schema) {
        List<CommitObject> waiting = branch.deadlines().undecided(branch, head.commit());
        if (!waiting.isEmpty()) {
            throw new DeadlineException(
                    FaultKind.CONFLICT,
                    "commit " + waiting.get(0).id() + " on branch '" + branch.name()
                            + "' is not confirmed, and could not be rolled back after a migration; confirm it or roll it back first");
        }
    }

    @Override
    public void schemaChanged(String branch, CommitObject head) {
        try {
            records.forgetErrors();
        } catch (RuntimeException e) {
            LOG.warn("The records of deadlines keep their errors: {}", e.toString());
        }
    }

    /** Returns the stored records, also the last ones that have ended. */
    public List<Entry> entries() {
        return records.read();
    }
}
