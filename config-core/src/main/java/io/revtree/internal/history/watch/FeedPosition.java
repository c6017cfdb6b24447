package io.revtree.internal.history.watch;

import io.revtree.Commit;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.store.BlobId;

/**
 * Position of a listener: the last commit that it has passed.
 *
 * @param id the id of the commit
 * @param sequence number of commits before it
 */
record FeedPosition(BlobId id, long sequence) {

    static FeedPosition of(Commit commit) {
        return new FeedPosition(commit.id().blob(), commit.sequence());
    }

    static FeedPosition of(CommitObject commit) {
        return new FeedPosition(commit.id(), commit.sequence());
    }
}
