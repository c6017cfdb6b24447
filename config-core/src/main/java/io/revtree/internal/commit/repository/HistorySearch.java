package io.revtree.internal.commit.repository;

import io.revtree.Commit;
import io.revtree.Divergence;
import io.revtree.PrunedRevisionException;
import io.revtree.RevisionNotFoundException;
import io.revtree.TransactionId;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.DivergenceCount;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.graph.MergeBases;
import io.revtree.internal.fault.NoCommonAncestorException;
import io.revtree.internal.proto.schema.TreeSchema;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/** Searches for a commit in the history of an open tree: by time, by descendants, by migrations or by transaction. Thread-safe. */
public final class HistorySearch {

    private final Repository repository;

    public HistorySearch(Repository repository) {
        this.repository = repository;
    }

    /**
     * Returns the commit that a branch was at at an instant.
     *
     * @param newest the newest commit of the branch
     * @throws RevisionNotFoundException if the tree did not exist yet
     */
    public CommitObject at(CommitObject newest, Instant instant) {
        Commits commits = keptCommits();
        CommitObject found = commits.latestAt(newest, CommitObject.micros(instant));
        if (found == null) {
            throw new RevisionNotFoundException("the tree did not exist yet at " + instant + "; its first commit is of "
                    + CommitObject.instant(commits.ancestor(newest, 0).time()));
        }
        return found;
    }

    /**
     * Returns the newest common ancestor of two revisions.
     *
     * @throws NoCommonAncestorException if none is kept
     */
    public Commit mergeBase(String one, String other) {
        List<CommitObject> bases = new MergeBases(keptCommits()).of(repository.find(one), repository.find(other));
        if (bases.isEmpty()) {
            throw new NoCommonAncestorException(
                    one + " and " + other + " have no commit in common that is still kept; compare them directly");
        }
        return bases.get(0).commit();
    }

    /** Counts the commits by which a revision is ahead of another one and behind it. */
    public Divergence divergence(String revision, String base) {
        return new DivergenceCount(keptCommits())
                .of(repository.find(revision), repository.find(base), Divergence.COUNTED_MAX);
    }

    /** Returns whether the commit of a transaction is on any branch. */
    public boolean landed(TransactionId id) {
        return keptCommits()
                .all(repository.branches().values())
                .anyMatch(commit -> commit.transaction().equals(id));
    }

    /** Returns the schemas with which migrations have arrived on a branch. A later commit stands for one that was pruned. */
    public List<TreeSchema> migratedSchemas(CommitObject newest) {
        Commits commits = keptCommits();
        return IntStream.rangeClosed(
                        1, schemaOf(newest).migrations().migrations().size())
                .mapToObj(count -> schemaOf(firstWithMigrations(count, newest, commits)))
                .toList();
    }

    private CommitObject firstWithMigrations(int count, CommitObject newest, Commits commits) {
        CommitObject first = newest;
        for (long low = 0; low < first.sequence(); ) {
            long middle = (low + first.sequence()) / 2;
            try {
                CommitObject commit = commits.ancestor(first, middle);
                if (schemaOf(commit).migrations().migrations().size() >= count) {
                    first = commit;
                } else {
                    low = middle + 1;
                }
            } catch (PrunedRevisionException e) {
                low = middle + 1;
            }
        }
        return first;
    }

    private TreeSchema schemaOf(CommitObject commit) {
        return repository.schemas().read(commit.schema());
    }

    private Commits keptCommits() {
        HistoryCuts _ = repository.commits().reloadCuts(); // another process may have pruned
        return repository.commits();
    }
}
