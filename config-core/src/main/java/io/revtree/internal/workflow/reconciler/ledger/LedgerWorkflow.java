package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.report.LedgerReport;
import io.revtree.internal.workflow.reconciler.report.MigrationCheck;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.PauseState;
import io.revtree.internal.workflow.records.Workflow;
import io.revtree.store.BlobId;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reaction of all reconcilers to events on the users' branches. Their records can refuse a move or a migration, and catch up with the
 * head before a prune, after a new schema and after a rollback. Thread-safe.
 */
public final class LedgerWorkflow implements Workflow {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.ledger.Ledgers");

    private final Repository repository;
    private final Ledgers ledgers;

    public LedgerWorkflow(Repository repository, Ledgers ledgers) {
        this.repository = repository;
        this.ledgers = ledgers;
    }

    @Override
    public void admitMove(Branch branch, ConfigPath from, List<ConfigPath> vacated) {
        for (String name : ledgers.names()) {
            try {
                LedgerRecords stored = ledgers.reader(name).side().read();
                if (stored != null
                        && (stored.hasWaves() || stored.hasAgents())
                        && stored.settings().branch().equals(branch.name())) {
                    LedgerReport report = ledgers.reader(name).ask((newest, holder) -> newest);
                    vacated.forEach(place -> report.admitMove(from, place));
                }
            } catch (CorruptObjectException e) {
                LOG.debug("The damaged records of the reconciler {} hold no target", name, e);
            }
        }
    }

    /** Lets the records see the commits by which moves are recognised. */
    @Override
    public void beforePrune() {
        catchUp(branch -> true);
    }

    @Override
    public void admitMigration(Branch branch, BranchHead head, Tree tree, BlobId schema) {
        for (String name : ledgers.names()) {
            boolean _ = Ledger.sideBranch(repository, name).read(records -> {
                if (records == null || !records.settings().branch().equals(branch.name())) {
                    return false;
                }
                if (Ledger.lease(repository, name).read() == null) {
                    // Records without a lease are a copy, which counts as paused before any instance stores that.
                    records.pause().pause(PauseState.Reason.COPY);
                }
                MigrationCheck.of(repository, branch, head, tree, schema).admit(name, records);
                return true;
            });
        }
    }

    @Override
    public void schemaChanged(String branch, CommitObject head) {
        catchUp(branch::equals);
    }

    @Override
    public void rolledBack(String branch, CommitObject target, CommitObject rollback) {
        catchUp(branch::equals);
    }

    /** Brings the records to the heads of some branches, whose commits they must see before a prune. A failure is only logged. */
    private void catchUp(Predicate<String> isFollowed) {
        try {
            for (String name : ledgers.names()) {
                catchUp(isFollowed, name);
            }
        } catch (RuntimeException e) {
            if (!repository.isClosed()) {
                LOG.warn(
                        "The records of reconcilers, with any old secrets, stay as they are until they run: {}",
                        e.toString());
            }
        }
    }

    private void catchUp(Predicate<String> isFollowed, String name) {
        try {
            Ledger ledger = ledgers.reader(name).ledger();
            if (isFollowed.test(ledger.branch())) {
                LedgerSnapshot _ = ledger.edit(true, edit -> {});
            }
        } catch (ConfigException e) {
            LOG.warn("The records of the reconciler {} do not follow its branch: {}", name, e.getMessage());
        }
    }
}
