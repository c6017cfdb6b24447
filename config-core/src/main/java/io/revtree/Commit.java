package io.revtree;

import io.revtree.store.BlobId;
import java.time.Instant;
import java.util.List;

/**
 * One version of the whole tree, with its author, time, message and parents. Immutable.
 *
 * @param id the hash of the commit
 * @param revision the hash of the tree's content
 * @param parents the commits that it is based on: none for the first commit, two for a merge of branches, otherwise one
 * @param author who made it
 * @param message why it was made, or empty
 * @param time when it was made, to the microsecond; not earlier than the first parent, and later than the second one
 * @param sequence number of commits before it along first parents
 * @param transactionId the transaction that made it
 */
public record Commit(
        CommitId id,
        RevisionId revision,
        List<CommitId> parents,
        String author,
        String message,
        Instant time,
        long sequence,
        TransactionId transactionId) {

    /** Copies the list of parents. */
    public Commit {
        parents = List.copyOf(parents);
    }

    /**
     * Returns this commit for a reader of a part of the tree, who could test a guess of the rest by its hash.
     *
     * @param shown the message that the reader gets
     * @return the commit with a revision of zeros
     */
    public Commit withoutRevision(String shown) {
        return new Commit(
                id, new RevisionId(BlobId.of(0, 0, 0, 0)), parents, author, shown, time, sequence, transactionId);
    }

    /**
     * Returns this commit for a reader who may see nothing of its change.
     *
     * @return the commit with its id, parents and sequence; all else is empty or zero
     */
    public Commit withPlaceOnly() {
        return new Commit(id, revision, parents, "", "", Instant.EPOCH, sequence, new TransactionId(0, 0))
                .withoutRevision("");
    }
}
