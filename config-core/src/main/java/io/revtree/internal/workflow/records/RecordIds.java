package io.revtree.internal.workflow.records;

import com.google.protobuf.ByteString;
import io.revtree.store.BlobId;

/** Conversions between the ids of objects and the fields of records that hold them. */
public final class RecordIds {
    private RecordIds() {}

    public static ByteString bytes(BlobId id) {
        return ByteString.copyFrom(id.toBytes());
    }

    public static BlobId id(ByteString bytes) {
        return BlobId.of(bytes.toByteArray());
    }
}
