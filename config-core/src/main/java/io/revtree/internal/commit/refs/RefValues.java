package io.revtree.internal.commit.refs;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.store.BlobId;

/** Conversion of ids to and from their form in the values of refs. */
final class RefValues {

    private RefValues() {}

    static ByteString bytes(BlobId id) {
        return UnsafeByteOperations.unsafeWrap(id.toBytes());
    }

    static BlobId id(String ref, ByteString bytes) {
        if (bytes.size() != BlobId.BYTES) {
            throw SideRefs.explained(
                    ref,
                    new CorruptObjectException("the ref " + ref + " names a commit with " + bytes.size()
                            + " bytes, expected " + BlobId.BYTES));
        }
        return BlobId.of(bytes.toByteArray());
    }
}
