package io.revtree.internal.commit.refs;

import com.google.protobuf.InvalidProtocolBufferException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.refs.RefProtos;
import io.revtree.store.BlobId;

/**
 * Value of the ref of a branch.
 *
 * @param commit the id of the newest commit
 * @param sequence the sequence of that commit
 * @param epoch the epoch of the last collection that rewrote the ref; every commit keeps it
 * @param birth a random number from the creation of the branch, which every commit keeps; so no later branch with the
 *     same name ever has the same value
 * @param pendingUntil when a pending branch expires, in microseconds since 1970; 0 for a branch that is valid
 */
public record HeadRef(BlobId commit, long sequence, long epoch, long birth, long pendingUntil) {

    /** Prefix of the names of these refs. */
    public static final String PREFIX = "heads/";

    /** Returns the value for a new branch. */
    public static HeadRef born(CommitObject commit) {
        return new HeadRef(commit.id(), commit.sequence(), 0, SystemCalls.random(), 0);
    }

    /** Returns the value after the branch has moved to another commit. */
    public HeadRef at(CommitObject next) {
        return new HeadRef(next.id(), next.sequence(), epoch, birth, 0);
    }

    /**
     * Returns the value after the branch has begun again with a commit that has no parent. It has a new birth, because
     * readers of refs rely on a head of the same birth to descend from the older ones.
     */
    public HeadRef rebornAt(CommitObject first) {
        return born(first).inEpoch(epoch);
    }

    /** Returns the value with the epoch of a collection. */
    public HeadRef inEpoch(long newEpoch) {
        return new HeadRef(commit, sequence, newEpoch, birth, pendingUntil);
    }

    /**
     * Returns the value for a copy of the branch in another store. There has been no collection in that store, and no
     * publish that was ever prepared for a branch with this name fits the new value.
     */
    public HeadRef takenOver() {
        return new HeadRef(commit, sequence, 0, SystemCalls.random(), pendingUntil);
    }

    /** Returns the value as pending until a moment, or as valid for 0. */
    HeadRef pending(long until) {
        return new HeadRef(commit, sequence, epoch, birth, until);
    }

    /** Returns whether the branch does not exist yet: readers ignore it, and nothing is committed to it. */
    public boolean isPending() {
        return pendingUntil != 0;
    }

    /**
     * Decodes the value of a ref.
     *
     * @throws CorruptObjectException if the value is damaged
     */
    public static HeadRef parse(String ref, byte[] value) {
        try {
            RefProtos.Head head = RefProtos.Head.parseFrom(value);
            return new HeadRef(
                    RefValues.id(ref, head.getCommit()),
                    head.getSequence(),
                    head.getEpoch(),
                    head.getBirth(),
                    head.getPendingUntil());
        } catch (InvalidProtocolBufferException e) {
            throw SideRefs.explained(ref, new CorruptObjectException("the ref " + ref + " does not hold a head", e));
        }
    }

    /** Encodes the value of the ref. */
    public byte[] value() {
        return encoded().build().toByteArray();
    }

    /** Encodes the value with the mark of a writer that has the turn. No other method keeps the mark. */
    public byte[] claimedValue() {
        return encoded().setClaimed(true).build().toByteArray();
    }

    /** Returns whether a value of the ref has the mark of {@link #claimedValue}. */
    public static boolean isClaimed(byte[] value) {
        try {
            return RefProtos.Head.parseFrom(value).getClaimed();
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    private RefProtos.Head.Builder encoded() {
        return RefProtos.Head.newBuilder()
                .setCommit(RefValues.bytes(commit))
                .setSequence(sequence)
                .setEpoch(epoch)
                .setBirth(birth)
                .setPendingUntil(pendingUntil);
    }
}
