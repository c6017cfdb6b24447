package io.revtree.benchmarks;

import io.revtree.store.BlobId;
import io.revtree.store.HostPort;
import io.revtree.store.StoreUrl;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Baseline for a networked store: the engine's own client library, which writes the same data without Revtree.
 *
 * <p>It writes the same blobs and moves the same refs by the same compare-and-set. It splits a write into the same
 * requests as the store, and waits for answers at the same points. Not thread-safe.
 */
interface RawStore extends AutoCloseable {

    /**
     * Repeats a write of the store.
     *
     * @throws IllegalStateException if a ref did not have the expected value, or the server refused the write
     */
    void write(RecordedWrite write);

    /** Returns the blobs with these ids that this client has written, without absent ones. */
    Map<BlobId, byte[]> read(Collection<BlobId> ids);

    /** Returns the value of a ref, or null if it is absent. */
    byte @Nullable [] readRef(String name);

    /** Deletes everything that this client and the store have written, and closes the connection. */
    @Override
    void close();

    /**
     * Opens the raw client for the engine of a URL.
     *
     * @param url the URL of the store
     * @param tree the name of the tree in that URL; this client writes to names that begin with it
     */
    static RawStore open(StoreUrl url, String tree) {
        return switch (Engine.of(url)) {
            case REDIS_LETTUCE -> RawRedis.withLettuce(host(url, 6379), tree);
            case REDIS_JEDIS -> RawRedis.withJedis(host(url, 6379), tree);
            case ETCD -> new RawEtcd(host(url, 2379), tree);
            case CONSUL -> new RawConsul(host(url, 8500), tree);
            case POSTGRES -> new RawPostgres(url, tree);
            case CASSANDRA -> new RawCassandra(host(url, 9042), url.option("dc", "datacenter1"), tree);
        };
    }

    private static HostPort host(StoreUrl url, int defaultPort) {
        if (url.user() != null || url.password() != null) {
            throw new IllegalArgumentException(
                    "the raw client for " + url + " cannot log in; use a server without authentication");
        }
        return url.hosts(defaultPort).get(0);
    }

    /**
     * Splits a list into parts that are as long as the limits allow, without changing the order. An item above the
     * limit gets a part of its own.
     */
    static <T> List<List<T>> split(List<T> all, int countMax, int bytesMax, ToIntFunction<T> bytes) {
        List<List<T>> parts = new ArrayList<>();
        List<T> part = new ArrayList<>();
        long partBytes = 0;
        for (T item : all) {
            int size = bytes.applyAsInt(item);
            if (!part.isEmpty() && (part.size() == countMax || partBytes + size > bytesMax)) {
                parts.add(part);
                part = new ArrayList<>();
                partBytes = 0;
            }
            part.add(item);
            partBytes += size;
        }
        if (!part.isEmpty()) {
            parts.add(part);
        }
        return parts;
    }

    /** Returns the exception for a write whose ref did not have the expected value. */
    static IllegalStateException comparisonFailed(RecordedWrite write) {
        return new IllegalStateException("ref " + write.ref()
                + "  did not have the expected value; pass all writes of the store to the raw client, in"
                + " their order");
    }
}
