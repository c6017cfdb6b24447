package io.revtree.internal.commit.refs;

import com.google.protobuf.InvalidProtocolBufferException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.refs.RefProtos;
import io.revtree.store.BlobId;
import org.jspecify.annotations.Nullable;

/**
 * Value of the ref of a tag.
 *
 * @param commit the commit that the tag names; null for a new tag that is pending
 * @param pending the commit that the tag will name once that commit is known to be kept; null if the tag is not pending
 * @param pendingUntil when the pending change of the tag expires, in microseconds since 1970
 * @param mark a random number, so that no two values are ever equal
 */
public record TagRef(@Nullable BlobId commit, @Nullable BlobId pending, long pendingUntil, long mark) {

    /** Prefix of the names of these refs. */
    public static final String PREFIX = "tags/";

    /** Returns the value for a tag that names a commit. */
    public static TagRef valid(BlobId commit) {
        return new TagRef(commit, null, 0, SystemCalls.random());
    }

    /** Returns the value for a tag that keeps naming its commit, and will name another one. */
    static TagRef pending(@Nullable BlobId commit, BlobId pending, long until) {
        return new TagRef(commit, pending, until, SystemCalls.random());
    }

    /**
     * Decodes the value of a ref.
     *
     * @throws CorruptObjectException if the value is damaged
     */
    public static TagRef parse(String ref, byte[] value) {
        try {
            RefProtos.Tag tag = RefProtos.Tag.parseFrom(value);
            boolean pending = tag.getState() == RefProtos.Tag.State.PENDING;
            return new TagRef(
                    pending && tag.getCommit().isEmpty() ? null : RefValues.id(ref, tag.getCommit()),
                    pending ? RefValues.id(ref, tag.getPending()) : null,
                    tag.getPendingUntil(),
                    tag.getMark());
        } catch (InvalidProtocolBufferException e) {
            throw SideRefs.explained(ref, new CorruptObjectException("the ref " + ref + " does not hold a tag", e));
        }
    }

    /** Encodes the value of the ref. */
    public byte[] value() {
        RefProtos.Tag.Builder tag = RefProtos.Tag.newBuilder()
                .setState(pending == null ? RefProtos.Tag.State.VALID : RefProtos.Tag.State.PENDING)
                .setPendingUntil(pendingUntil)
                .setMark(mark);
        if (commit != null) {
            tag.setCommit(RefValues.bytes(commit));
        }
        if (pending != null) {
            tag.setPending(RefValues.bytes(pending));
        }
        return tag.build().toByteArray();
    }
}
