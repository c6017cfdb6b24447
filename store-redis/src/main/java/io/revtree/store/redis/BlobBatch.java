package io.revtree.store.redis;

import io.revtree.store.BlobId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Blobs that one script writes. */
record BlobBatch(List<Map.Entry<BlobId, byte[]>> blobs) {

    static final BlobBatch EMPTY = new BlobBatch(List.of());

    /** The largest total size of a batch with several blobs. */
    static final int BYTES_MAX = 1 << 20;

    /** The most blobs in a batch. Amazon ElastiCache refuses commands with 4,000 arguments; each blob needs two. */
    static final int BLOBS_MAX = 1_900;

    private static final int BLOB_OVERHEAD_BYTES = 128; // rough size of a key and its protocol text

    /** Splits blobs into batches that keep the limits above. A larger blob is a batch of its own. */
    static List<BlobBatch> split(Map<BlobId, byte[]> blobs) {
        List<BlobBatch> batches = new ArrayList<>();
        List<Map.Entry<BlobId, byte[]>> batch = new ArrayList<>();
        long bytes = 0;
        for (Map.Entry<BlobId, byte[]> blob : blobs.entrySet()) {
            int size = BLOB_OVERHEAD_BYTES + blob.getValue().length;
            if ((bytes + size > BYTES_MAX && !batch.isEmpty()) || batch.size() == BLOBS_MAX) {
                batches.add(new BlobBatch(batch));
                batch = new ArrayList<>();
                bytes = 0;
            }
            batch.add(blob);
            bytes += size;
        }
        if (!batch.isEmpty()) {
            batches.add(new BlobBatch(batch));
        }
        return batches;
    }

    List<byte[]> keys(RedisKeys keys) {
        return blobs.stream().map(blob -> keys.blob(blob.getKey())).toList();
    }

    /**
     * Returns the stored values of the blobs, which begin with the moment that dates them.
     *
     * @param moment in decimal digits
     */
    List<byte[]> datedValues(byte[] moment) {
        long date = Long.parseLong(Command.text(moment));
        List<byte[]> values = new ArrayList<>(blobs.size());
        for (Map.Entry<BlobId, byte[]> blob : blobs) {
            byte[] value = blob.getValue();
            values.add(ByteBuffer.allocate(Script.DATE_BYTES + value.length)
                    .putLong(date)
                    .put(value)
                    .array());
        }
        return values;
    }
}
