package io.revtree;

import io.revtree.internal.commit.branch.Branches;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.history.index.SpanSizes;
import io.revtree.internal.workflow.apply.StoredFolders;
import io.revtree.internal.workflow.deadline.Deadlines;
import io.revtree.internal.workflow.ledger.Ledger;
import io.revtree.internal.workflow.ledger.Ledgers;
import io.revtree.proposal.ProposalRecords;

/** The parts that a root shares with all its branches. Thread-safe. */
record RootParts(
        Repository repository,
        HistoryIndex index,
        Branches branches,
        Ledgers ledgers,
        StoredFolders folders,
        Deadlines deadlines) {
    static RootParts of(Repository repository, SpanSizes spanSizes) {
        HistoryIndex index = new HistoryIndex(repository, spanSizes);
        Branches branches = new Branches(repository, index);
        Ledger.Views views = (commit, tree, hooks) -> new ConfigSnapshot(repository, index, commit, tree, hooks);
        Ledgers ledgers = new Ledgers(repository, branches, views);
        StoredFolders folders = new StoredFolders(repository);
        Deadlines deadlines = new Deadlines(repository, branches, ledgers, (branch, commit, rollback) -> {
            ProposalRecords.rolledBack(repository, commit);
            folders.rolledBack(branch, commit, rollback);
            ledgers.follow(branch);
        });
        return new RootParts(repository, index, branches, ledgers, folders, deadlines);
    }

    /** Brings the side branches to a new schema of a branch, which may seal secrets anew. */
    void followSchema(String branch) {
        ledgers.follow(branch);
        deadlines.followSchema();
        folders.followSchema(branch, branches.open(branch).head().commit());
    }
}
