package io.revtree.internal.commit.graph;

import java.util.Collection;
import java.util.Iterator;
import java.util.NavigableSet;
import java.util.NoSuchElementException;
import java.util.TreeSet;

/**
 * Iterates over commits and their ancestors through all parents. Each commit comes once, newest first, and before its
 * parents. Pruned history is bridged as {@link HistoryCuts} describes.
 *
 * <p>Branches that meet continue as one, so the iterator keeps one commit for each branch that runs side by side, and
 * none that it has returned. It reads in batches. Not thread-safe.
 */
final class CommitIterator implements Iterator<CommitObject> {

    private final Commits commits;
    private final CommitReadAhead readAhead;
    private final NavigableSet<CommitObject> next = new TreeSet<>(Commits.NEWEST_FIRST);

    CommitIterator(Commits commits, Collection<CommitObject> from) {
        this.commits = commits;
        this.readAhead = new CommitReadAhead(commits);
        from.forEach(readAhead::expect);
        next.addAll(from);
    }

    @Override
    public boolean hasNext() {
        return !next.isEmpty();
    }

    @Override
    public CommitObject next() {
        CommitObject commit = next.pollFirst();
        if (commit == null) {
            throw new NoSuchElementException();
        }
        next.addAll(readAhead.parents(commits, commit));
        return commit;
    }
}
