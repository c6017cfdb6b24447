package io.revtree.benchmarks;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUrl;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Store for a new tree on an existing server, together with the raw client for comparison.
 *
 * <p>Closing it deletes everything that the two have written. Not thread-safe.
 */
final class EngineStore implements AutoCloseable {

    /** Placeholder for the name of the tree in a URL. */
    static final String TREE = "{tree}";

    private static final int COMPARED_WRITES = 20;

    private final String url;
    private final String tree;
    private final RawStore raw;
    private KvStore store;

    private EngineStore(String url, String tree, RawStore raw, KvStore store) {
        this.url = url;
        this.tree = tree;
        this.raw = raw;
        this.store = store;
    }

    /**
     * Opens the store and the raw client.
     *
     * @param template the URL of a server, with {@link #TREE} for the name of the tree
     * @throws IllegalArgumentException if the URL does not contain {@link #TREE}
     */
    static EngineStore open(String template) {
        if (!template.contains(TREE)) {
            throw new IllegalArgumentException(template + " does not contain " + TREE
                    + "; write it in place of the tree's" + " name, for Cassandra in place of the keyspace");
        }
        String tree = "bench_"
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
        String url = template.replace(TREE, tree);
        KvStore store = KvStores.open(url);
        try {
            // The raw client needs the tables, which the first write creates.
            boolean _ = store.compareAndSetRef("absent", new byte[1], null);
            return new EngineStore(url, tree, RawStore.open(StoreUrl.parse(url), tree), store);
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    String url() {
        return url;
    }

    /** Returns the name of the tree. */
    String tree() {
        return tree;
    }

    KvStore store() {
        return store;
    }

    /** Closes the store and opens it again, so that its caches are empty. */
    KvStore reopen() {
        store.close();
        store = KvStores.open(url);
        return store;
    }

    /** Writes the same data with the raw client. */
    void replay(List<RecordedWrite> writes) {
        for (RecordedWrite write : writes) {
            raw.write(write);
        }
    }

    /**
     * Checks that store and raw client have written the same: the blobs and refs of the last {@value #COMPARED_WRITES}
     * writes.
     *
     * @throws IllegalStateException if a blob is missing or different, or a ref is different
     */
    void compare(List<RecordedWrite> writes) {
        for (RecordedWrite write : writes.subList(Math.max(0, writes.size() - COMPARED_WRITES), writes.size())) {
            Map<BlobId, byte[]> fromStore = store.readBlobs(write.blobs().keySet());
            Map<BlobId, byte[]> fromRaw = raw.read(write.blobs().keySet());
            write.blobs().forEach((id, blob) -> {
                if (!Arrays.equals(blob, fromStore.get(id)) || !Arrays.equals(blob, fromRaw.get(id))) {
                    throw new IllegalStateException("blob " + id + " differs from what was written: the store has "
                            + size(fromStore.get(id)) + ", the raw client " + size(fromRaw.get(id)) + " of "
                            + blob.length + " bytes");
                }
            });
            String ref = write.ref();
            if (ref != null && !Arrays.equals(store.readRef(ref), raw.readRef(ref))) {
                throw new IllegalStateException("store and raw client have different values of ref " + ref);
            }
        }
    }

    private static int size(byte @Nullable [] blob) {
        return blob == null ? 0 : blob.length;
    }

    @Override
    public void close() {
        store.close();
        raw.close();
    }
}
