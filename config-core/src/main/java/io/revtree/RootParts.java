package io.revtree;

import io.revtree.internal.commit.branch.Branches;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.history.index.SpanSizes;
import io.revtree.internal.history.watch.BranchWatchers;
import io.revtree.internal.workflow.apply.StoredFolders;
import io.revtree.internal.workflow.deadline.Deadlines;
import io.revtree.internal.workflow.reconciler.edit.InstanceContext;
import io.revtree.internal.workflow.reconciler.ledger.LedgerWorkflow;
import io.revtree.internal.workflow.reconciler.ledger.Ledgers;
import io.revtree.internal.workflow.records.Workflow;
import io.revtree.proposal.ProposalRecords;
import java.util.ArrayList;
import java.util.List;

/** The parts that a root shares with all its branches. Thread-safe. */
record RootParts(
        Repository repository,
        HistoryIndex index,
        Branches branches,
        BranchWatchers watches,
        ProposalRecords proposals,
        Ledgers ledgers,
        StoredFolders folders,
        Deadlines deadlines,
        List<Workflow> workflows) {
    static RootParts of(Repository repository, SpanSizes spanSizes) {
        HistoryIndex index = new HistoryIndex(repository, spanSizes);
        repository.commits().useShortcuts(index::shortcuts);
        Branches branches = new Branches(repository, index);
        BranchWatchers watches = new BranchWatchers(repository);
        ProposalRecords proposals = new ProposalRecords(
                repository, (name, grace) -> RootBranches.delete(repository, branches, watches, name, grace));
        InstanceContext.Views views =
                (commit, tree, hooks) -> new ConfigSnapshot(repository, index, commit, tree, hooks);
        Ledgers ledgers = new Ledgers(repository, branches, views);
        StoredFolders folders = new StoredFolders(repository);
        // Deadlines come last, since their records copy the errors of reconcilers.
        List<Workflow> workflows =
                new ArrayList<>(List.of(proposals, folders, new LedgerWorkflow(repository, ledgers)));
        Deadlines deadlines = new Deadlines(repository, index, branches, ledgers, List.copyOf(workflows));
        workflows.add(deadlines);
        branches.guardWrites(List.copyOf(workflows));
        return new RootParts(repository, index, branches, watches, proposals, ledgers, folders, deadlines, workflows);
    }

    void schemaChanged(String branch) {
        CommitObject head = branches.open(branch).head().commit();
        workflows.forEach(workflow -> workflow.schemaChanged(branch, head));
    }
}
