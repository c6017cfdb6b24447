package io.revtree.internal.tree.object;

import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The objects that one publish writes, and the actions to run when they are in the store. Until then, new objects in
 * memory are kept by those who use them; afterwards the cache may drop them, because they can be read again. Not
 * thread-safe.
 */
public final class ObjectBatch {

    private final boolean compress;
    private final Map<BlobId, byte[]> blobs = new HashMap<>();
    private final List<Runnable> callbacks = new ArrayList<>();
    private final WorkMemory.Tally memory = new WorkMemory.Tally();
    private long bytes;

    /** Creates a batch that does not compress its objects. */
    public ObjectBatch() {
        this(false);
    }

    /** Creates a batch that compresses its objects if that is wanted and makes them smaller. */
    public ObjectBatch(boolean compress) {
        this.compress = compress;
    }

    /** Adds an uncompressed object. Returns false if the batch has it already. */
    public boolean add(BlobId id, byte[] plain) {
        if (blobs.putIfAbsent(id, plain) != null) {
            return false;
        }
        memory.add(300 + 3L * plain.length); // with its decoded form, and its copy on the way to the store
        int length = plain.length;
        if (compress) {
            byte[] stored = Compression.compressed(plain);
            blobs.put(id, stored);
            length = stored.length;
        }
        bytes += length;
        return true;
    }

    /** Returns the objects to write, by their ids. */
    public Map<BlobId, byte[]> blobs() {
        return Collections.unmodifiableMap(blobs);
    }

    /** Returns the size of {@link #blobs} in bytes, without the ids. */
    public long bytes() {
        return bytes;
    }

    public int size() {
        return blobs.size();
    }

    /**
     * Writes all blobs except those that one publish can still carry, and returns these.
     *
     * @throws StoreUnavailableException if a write failed or was not confirmed; nothing leads to the written blobs
     */
    public static Map<BlobId, byte[]> writeAhead(KvStore store, StoreLimits limits, Map<BlobId, byte[]> blobs) {
        if (fitsOneBatch(limits, blobs)) {
            return blobs;
        }
        List<Map<BlobId, byte[]>> batches = limits.cut(blobs);
        try {
            batches.subList(0, batches.size() - 1).forEach(store::writeBlobs);
        } catch (UnknownOutcomeException e) {
            throw new StoreUnavailableException(
                    "it is unknown whether objects of a commit were written, so the commit was not published: "
                            + e.getMessage(),
                    e);
        }
        return batches.get(batches.size() - 1);
    }

    private static boolean fitsOneBatch(StoreLimits limits, Map<BlobId, byte[]> blobs) {
        long bytes = 0;
        for (byte[] blob : blobs.values()) {
            bytes += blob.length;
        }
        return blobs.size() <= limits.blobsPerBatchMax() && bytes <= limits.batchBytesMax();
    }

    /** Adds an action to run when all objects are in the store. Actions run in the order in which they were added. */
    public void onStored(Runnable callback) {
        callbacks.add(callback);
    }

    /**
     * Runs the actions; call it once, when the publish has succeeded. Without this call nothing breaks, but the written
     * objects stay in memory for as long as anything uses them.
     */
    public void stored() {
        callbacks.forEach(Runnable::run);
        callbacks.clear();
    }
}
