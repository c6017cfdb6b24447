package io.revtree.store.consul;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.RefHints;
import io.revtree.store.RefSubscription;
import io.revtree.store.Refs;
import io.revtree.store.StoreException;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store in Consul's KV. A publish is one transaction if it fits into one.
 *
 * <p><b>Moments.</b> Consul counts its writes, and each key has the index of its last write. A moment is the index of a write that
 * the store makes for this purpose: writes that ended before it have lower indexes, and writes that begin after it have higher
 * ones. Consul ignores a write that changes nothing, so each blob is written with a number that is used once.
 *
 * <p><b>Refs.</b> A compare-and-set names the index at which this handle last saw the ref, without reading the ref first. If Consul
 * refuses it, the store reads the ref. If the value differs from the expected one, the result is false. Otherwise the index was out
 * of date, and the store tries again with the right one.
 */
final class ConsulStore implements KvStore {

    /**
     * A blob must fit into a transaction of 512 KiB, in base64 and with the longest key. A batch is about forty transactions at most, and
     * Consul keeps all of them in memory.
     */
    static final StoreLimits LIMITS = new StoreLimits(380 * 1024, 4096, 16 << 20);

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.store.settings");

    private static final byte[] NOTHING = new byte[0];
    private static final int READ_BATCH = Transaction.OPERATIONS_MAX / 2;
    private static final int ATTEMPTS_MAX = 8;

    private final ConsulHttp http;
    private final KeyLayout layout;
    private final ParallelCalls calls = new ParallelCalls();
    private final RefCache cache = new RefCache();
    private final RefHints hints = new RefHints();
    private final ConsulRefWatch watch;
    private final AtomicLong nonces = new AtomicLong(new SecureRandom().nextLong());

    private ConsulStore(ConsulUrl url, @Nullable OkHttpClient shared) {
        http = new ConsulHttp(url, shared);
        layout = new KeyLayout(http, url.prefix());
        watch = new ConsulRefWatch(http, layout, hints);
    }

    /**
     * Opens the store with this URL, and checks that the refs can be read.
     *
     * @param shared the client of the application, which stays open; null for an own one
     */
    static ConsulStore open(ConsulUrl url, @Nullable OkHttpClient shared) {
        ConsulStore store = new ConsulStore(url, shared);
        try {
            store.http.read(store.layout.forReading().refs());
            if (store.http.isInDevMode()) {
                LOG.warn(
                        "Consul at {} runs with -dev, so it loses all commits when it stops; start it with -server and"
                                + " -data-dir instead",
                        url);
            }
            return store;
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    @Override
    public void close() {
        watch.stop();
        hints.close();
        http.close();
        watch.close();
        calls.close();
    }

    @Override
    public StoreLimits limits() {
        return LIMITS;
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        http.checkOpen();
        ConsulKeys keys = layout.forReading();
        Map<BlobId, byte[]> found = new ConcurrentHashMap<>();
        readInto(found, keys, List.copyOf(new LinkedHashSet<>(ids)), false);
        List<BlobId> absent =
                ids.stream().filter(id -> !found.containsKey(id)).distinct().toList();
        if (!absent.isEmpty()) {
            // A new leader may lack them for a moment. A transaction omits keys that the token may not read, so the
            // first one is read by itself, which fails in that case.
            ConsulEntry first = http.read(keys.blob(absent.get(0)));
            if (first != null) {
                found.put(absent.get(0), first.value());
            }
            readInto(found, keys, absent.subList(1, absent.size()), true);
        }
        return found;
    }

    private void readInto(Map<BlobId, byte[]> found, ConsulKeys keys, List<BlobId> ids, boolean consistently) {
        calls.each(split(ids, READ_BATCH), some -> {
            for (ConsulEntry entry : entries(keys, some, consistently)) {
                BlobId id = keys.blobId(entry.key());
                if (id != null) {
                    found.put(id, entry.value());
                }
            }
        });
    }

    private List<ConsulEntry> entries(ConsulKeys keys, List<BlobId> ids, boolean consistently) {
        return http.read(
                ids.stream().map(id -> ConsulOperation.getTree(keys.blob(id))).toList(), consistently);
    }

    @Override
    public void writeBlobs(Map<BlobId, byte[]> blobs) {
        http.checkOpen();
        LIMITS.check(blobs);
        if (!blobs.isEmpty()) {
            write(Transaction.split(puts(layout.forWriting(), blobs), List.of()));
        }
    }

    private List<ConsulOperation> puts(ConsulKeys keys, Map<BlobId, byte[]> blobs) {
        List<ConsulOperation> puts = new ArrayList<>(blobs.size());
        blobs.forEach((id, value) -> puts.add(ConsulOperation.set(keys.blob(id), nonce(), value)));
        return puts;
    }

    private void write(List<List<ConsulOperation>> transactions) {
        calls.each(transactions, http::put);
    }

    private long nonce() {
        return nonces.getAndIncrement() & Long.MAX_VALUE;
    }

    @Override
    public StoreMoment moment() {
        ConsulKeys keys = layout.forWriting();
        try {
            List<ConsulEntry> written = http.put(List.of(ConsulOperation.set(keys.moment(), nonce(), NOTHING)));
            return new StoreMoment(written.get(0).index());
        } catch (UnknownOutcomeException e) {
            throw new StoreUnavailableException("no moment was given, ask again: " + e.getMessage(), e);
        }
    }

    @Override
    public void deleteBlobs(Collection<BlobId> ids, StoreMoment before) {
        http.checkOpen();
        ConsulKeys keys = layout.forReading();
        calls.each(split(List.copyOf(new LinkedHashSet<>(ids)), READ_BATCH), some -> {
            List<ConsulOperation> deletes = entries(keys, some, true).stream()
                    .filter(entry -> entry.index() < before.value() && keys.blobId(entry.key()) != null)
                    .map(entry -> ConsulOperation.deleteCas(entry.key(), entry.index()))
                    .toList();
            if (!deletes.isEmpty() && http.putIf(deletes) == null) {
                // One of them has been written again. It stays, and the others are deleted one by one.
                deletes.forEach(delete -> http.putIf(List.of(delete)));
            }
        });
    }

    @Override
    public Stream<BlobId> scanBlobs() {
        ConsulKeys keys = layout.forReading();
        List<String> folders = http.keys(keys.blobs(), true);
        if (folders.isEmpty()) {
            http.read(keys.blobs()); // fails if the token may not read; the list would only be empty
        }
        return folders.stream()
                .filter(keys::isFolder)
                .flatMap(folder -> http.keys(folder, false).stream())
                .peek(key -> http.checkOpen())
                .map(keys::blobId)
                .filter(Objects::nonNull)
                .map(Objects::requireNonNull);
    }

    @Override
    public List<BlobId> listBlobs(String prefix, int limit) {
        ConsulKeys keys = layout.forReading();
        return http.keys(keys.folder(prefix), false).stream()
                .map(keys::blobId)
                .filter(id -> id != null && id.toString().startsWith(prefix))
                .map(Objects::requireNonNull)
                .limit(limit)
                .toList();
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        Refs.checkName(name);
        http.checkOpen();
        RefCache.CachedRef current = read(layout.forReading(), name);
        return current == null ? null : current.value();
    }

    private RefCache.@Nullable CachedRef read(ConsulKeys keys, String name) {
        ConsulEntry entry = http.read(keys.ref(name));
        if (entry == null) {
            cache.remove(name);
            return null;
        }
        return cache.put(name, entry.index(), entry.value());
    }

    @Override
    public Map<String, byte[]> listRefs(String prefix) {
        Refs.checkPrefix(prefix);
        http.checkOpen();
        ConsulKeys keys = layout.forReading();
        Map<String, byte[]> found = new HashMap<>();
        for (ConsulEntry entry : http.readAll(keys.ref(prefix))) {
            String name = keys.refName(entry.key());
            if (name != null) {
                found.put(name, entry.value());
            }
        }
        if (found.isEmpty()) {
            http.read(keys.refs()); // as in scanBlobs
        }
        return found;
    }

    @Override
    public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        return publish(Map.of(), name, expected, next);
    }

    @Override
    public boolean publish(Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
        http.checkOpen();
        LIMITS.check(blobs);
        Refs.checkName(ref);
        Refs.checkValue(expected);
        Refs.checkValue(next);
        ConsulKeys keys = layout.forWriting();
        Long index = indexOf(keys, ref, expected);
        if (index == null) {
            return false;
        }
        List<List<ConsulOperation>> transactions =
                Transaction.split(puts(keys, blobs), move(keys.ref(ref), index, expected, next));
        List<ConsulOperation> last = transactions.get(transactions.size() - 1);
        writeAhead(transactions.subList(0, transactions.size() - 1), ref);
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            if (written(last, ref, next)) {
                return true;
            }
            RefCache.CachedRef current = read(keys, ref);
            if (!Refs.matches(current == null ? null : current.value(), expected)) {
                return false;
            }
            last = withMove(last, move(keys.ref(ref), current == null ? 0 : current.index(), expected, next));
        }
        throw new StoreUnavailableException("ref " + ref + " of " + http + " was moved away and back " + ATTEMPTS_MAX
                + " times while it was to be moved; try again");
    }

    /** Returns the index of the last write of a ref with this value, 0 for an absent one; null if the ref has another value. */
    private @Nullable Long indexOf(ConsulKeys keys, String ref, byte @Nullable [] expected) {
        if (expected == null) {
            return 0L;
        }
        RefCache.CachedRef last = cache.get(ref);
        if (last == null || !Refs.matches(last.value(), expected)) {
            last = read(keys, ref);
        }
        return last != null && Refs.matches(last.value(), expected) ? last.index() : null;
    }

    private void writeAhead(List<List<ConsulOperation>> transactions, String ref) {
        try {
            write(transactions);
        } catch (UnknownOutcomeException e) {
            throw new StoreUnavailableException(
                    "ref " + ref + " was not moved, since it is unknown whether its blobs were written: "
                            + e.getMessage(),
                    e);
        }
    }

    private boolean written(List<ConsulOperation> operations, String ref, byte @Nullable [] next) {
        List<ConsulEntry> written;
        try {
            written = http.putIf(operations);
        } catch (StoreException e) {
            cache.remove(ref);
            throw e;
        }
        if (written == null) {
            return false;
        }
        if (next == null) {
            cache.remove(ref);
        } else {
            cache.put(ref, written.get(written.size() - 1).index(), next);
        }
        return true;
    }

    /** Returns the operations that move a ref from one value to another, or check it if both are equal. */
    private static List<ConsulOperation> move(
            String key, long index, byte @Nullable [] expected, byte @Nullable [] next) {
        if (next == null && expected == null) {
            return List.of(ConsulOperation.checkNotExists(key));
        }
        if (next == null) {
            // Deleting an absent key succeeds. The check makes one of two concurrent callers fail.
            return List.of(ConsulOperation.checkIndex(key, index), ConsulOperation.deleteCas(key, index));
        }
        return Refs.matches(expected, next)
                ? List.of(ConsulOperation.checkIndex(key, index))
                : List.of(ConsulOperation.cas(key, index, next));
    }

    private static List<ConsulOperation> withMove(List<ConsulOperation> operations, List<ConsulOperation> move) {
        List<ConsulOperation> replaced = new ArrayList<>(operations.subList(0, operations.size() - move.size()));
        replaced.addAll(move);
        return replaced;
    }

    @Override
    public RefSubscription watchRefs(String prefix, Consumer<String> hint) {
        http.checkOpen();
        RefSubscription registration = hints.add(prefix, hint);
        watch.start(prefix);
        return registration;
    }

    private static <T> List<List<T>> split(List<T> all, int size) {
        List<List<T>> parts = new ArrayList<>();
        for (int i = 0; i < all.size(); i += size) {
            parts.add(all.subList(i, Math.min(all.size(), i + size)));
        }
        return parts;
    }

    @Override
    public String toString() {
        return http.toString();
    }
}
