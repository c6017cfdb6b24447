package io.revtree.internal.history.log;

import io.revtree.ConfigException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.IndexReader;
import io.revtree.internal.history.index.IndexSearch;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The commits along first parents that may have changed a path, in batches. Where the index of history has a span, only the commits that
 * it proposes come; elsewhere all do. For a single use by one thread.
 */
final class Candidates {

    private static final int BATCH = 256;

    /**
     * A commit with the one that it is to be compared with.
     *
     * @param commit the commit
     * @param parent its nearest first-parent ancestor that is kept; null if there is none
     */
    record Candidate(CommitObject commit, @Nullable CommitObject parent) {}

    private final Repository repository;
    private final IndexReader index;
    private final int[] hashes;

    /** The newest commit that is not known to be done; null at the end of history. */
    private @Nullable CommitObject at;

    private @Nullable IndexSearch search;

    /** The walk that continues below {@link #at}, and the sequence down to which it reads ahead. */
    private @Nullable Iterator<CommitObject> walk;

    private long walkEnd;

    /** Set once the index has named a commit that is gone. The walk finds out whether that is a prune or damage. */
    private boolean isIndexOutdated;

    /** @param hashes the result of {@link io.revtree.internal.tree.diff.ChangedPathHashes#affecting} */
    Candidates(Repository repository, IndexReader index, CommitObject newest, int[] hashes) {
        this.repository = repository;
        this.index = index;
        this.at = newest;
        this.hashes = hashes;
    }

    /** Returns the next candidates, newest first; none at the end of history. */
    List<Candidate> next() {
        List<Candidate> batch = new ArrayList<>();
        while (batch.isEmpty() && at != null) {
            CommitObject from = at;
            boolean isNew = search == null && !isIndexOutdated && index.isBoundary(from);
            search = isNew ? index.search(from, hashes) : search;
            if (search != null) {
                proposed(search, from, batch);
            }
            if (batch.isEmpty() && at != null && from.id().equals(at.id())) {
                walked(from, batch);
            }
        }
        return batch;
    }

    /** Adds the next commits that a search proposes, or moves on to the commit at which it has ended. */
    private void proposed(IndexSearch running, CommitObject from, List<Candidate> batch) {
        List<IndexSearch.Candidate> proposed = running.next();
        List<BlobId> ids = new ArrayList<>();
        proposed.forEach(candidate -> ids.addAll(List.of(candidate.commit(), candidate.parent())));
        if (proposed.isEmpty()) {
            search = null;
            if (running.end().equals(from.id())) {
                return;
            }
            ids.add(running.end());
        }
        List<CommitObject> commits = new ArrayList<>();
        for (CommitObject commit : repository.commits().findAll(ids)) {
            if (commit == null) {
                search = null;
                isIndexOutdated = true;
                return;
            }
            commits.add(commit);
        }
        for (int i = 0; i < proposed.size(); i++) {
            batch.add(new Candidate(commits.get(2 * i), commits.get(2 * i + 1)));
        }
        at = commits.get(commits.size() - 1);
        walk = null;
    }

    /** Adds the next commits one after the other, down to where the index may know more. */
    private void walked(CommitObject from, List<Candidate> batch) {
        long floor = index.boundaryBelow(from);
        if (walk == null || from.sequence() <= walkEnd) {
            // A first walk most likely ends at the index. One that has to go on reads further and further ahead.
            walkEnd = walk == null ? floor : 0;
            walk = repository.commits().firstParents(from, walkEnd, BATCH);
            walk.next();
        }
        CommitObject commit = from;
        try {
            do {
                CommitObject parent = walk.hasNext() ? walk.next() : null;
                batch.add(new Candidate(commit, parent));
                commit = parent;
            } while (commit != null
                    && batch.size() < BATCH
                    && commit.sequence() > walkEnd
                    && !index.isBoundary(commit));
        } catch (ConfigException e) {
            // The caller gets the commits before the damage first, and may not need more.
            walk = null;
            if (batch.isEmpty()) {
                throw e;
            }
        }
        at = commit;
    }
}
