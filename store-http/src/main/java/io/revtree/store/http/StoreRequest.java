package io.revtree.store.http;

import io.revtree.store.BlobId;
import io.revtree.store.Refs;
import io.revtree.store.StoreMoment;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reader of the body of a request, whose every part is either short or has its memory reserved. Used by one thread.
 *
 * @param length the length of the body; negative if it is not known
 * @param batchBytesMax the greatest size of all blobs together
 * @param reserve returns when a number of bytes may be used
 */
record StoreRequest(DataInputStream in, long length, long batchBytesMax, LongConsumer reserve) {

    static final int BLOBS_MAX = 1 << 16;

    /** Heap for an id, with its entries in the collections of the service and the store. */
    private static final int BYTES_PER_ID = 256;

    /** A store makes one copy of a blob, to keep or to send it. */
    private static final int COPIES = 2;

    /** Returns the size of the greatest batch that can be read with an amount of memory. */
    static long batchBytesWithin(long memoryBytes) {
        return (memoryBytes - (long) BLOBS_MAX * BYTES_PER_ID) / COPIES;
    }

    String name() throws IOException {
        return StoreFrames.readText(in, Refs.NAME_BYTES_MAX);
    }

    byte @Nullable [] refValue() throws IOException {
        return StoreFrames.readValue(in, Refs.VALUE_BYTES_MAX);
    }

    StoreMoment moment() throws IOException {
        return new StoreMoment(in.readLong());
    }

    Set<BlobId> ids() throws IOException {
        int count = count(Integer.MAX_VALUE);
        reserve.accept((long) count * BYTES_PER_ID);
        Set<BlobId> ids = new LinkedHashSet<>();
        for (int i = 0; i < count; i++) {
            ids.add(StoreFrames.readId(in));
        }
        return ids;
    }

    Map<BlobId, byte[]> blobs() throws IOException {
        int count = count(BLOBS_MAX);
        long bytesLeft = length < 0 ? batchBytesMax : Math.min(length, batchBytesMax);
        reserve.accept((long) count * BYTES_PER_ID + COPIES * bytesLeft);
        Map<BlobId, byte[]> blobs = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            BlobId id = StoreFrames.readId(in);
            byte[] value = StoreFrames.readValue(in, bytesLeft);
            if (value == null) {
                throw new IOException("blob " + id + " has no value");
            }
            bytesLeft -= value.length;
            blobs.put(id, value);
        }
        return blobs;
    }

    private int count(int countMax) throws IOException {
        int count = in.readInt();
        long most = length < 0 ? countMax : Math.min(countMax, length / BlobId.BYTES);
        if (count < 0 || count > most) {
            throw new IOException("a list has " + count + " elements, and there is room for " + most);
        }
        return count;
    }
}
