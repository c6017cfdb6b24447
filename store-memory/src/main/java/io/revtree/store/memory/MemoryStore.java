package io.revtree.store.memory;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.RefHints;
import io.revtree.store.RefSubscription;
import io.revtree.store.Refs;
import io.revtree.store.StoreException;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Store that keeps blobs and refs in the heap. Several handles in one JVM can share the same content. */
final class MemoryStore implements KvStore {

    /** Limits far below the heap's size, so that programs tested on this store also work on persistent ones. */
    private static final StoreLimits LIMITS = new StoreLimits(16 << 20, 1 << 16, 64 << 20);

    private final String url;
    private final Content content;
    private final Runnable release;
    private final RefHints hints = new RefHints();
    private volatile boolean closed;

    MemoryStore(String url, Content content, Runnable release) {
        this.url = url;
        this.content = content;
        this.release = release;
        content.listeners.add(hints);
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        content.listeners.remove(hints);
        hints.close();
        release.run();
    }

    @Override
    public boolean isShared() {
        return false;
    }

    @Override
    public StoreLimits limits() {
        return LIMITS;
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        checkOpen();
        Map<BlobId, byte[]> found = new HashMap<>();
        for (BlobId id : ids) {
            Blob blob = content.blobs.get(id);
            if (blob != null) {
                found.put(id, blob.bytes);
            }
        }
        return found;
    }

    @Override
    public void writeBlobs(Map<BlobId, byte[]> blobs) {
        checkOpen();
        LIMITS.check(blobs);
        content.write(blobs);
    }

    @Override
    public StoreMoment moment() {
        checkOpen();
        return new StoreMoment(content.clock.incrementAndGet());
    }

    @Override
    public void deleteBlobs(Collection<BlobId> ids, StoreMoment before) {
        checkOpen();
        for (BlobId id : ids) {
            content.blobs.computeIfPresent(id, (same, blob) -> blob.writtenAt < before.value() ? null : blob);
        }
    }

    @Override
    public Stream<BlobId> scanBlobs() {
        checkOpen();
        return content.blobs.keySet().stream().peek(id -> checkOpen());
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        checkOpen();
        return content.refs.get(Refs.checkName(name));
    }

    @Override
    public Map<String, byte[]> listRefs(String prefix) {
        checkOpen();
        Map<String, byte[]> found = new HashMap<>();
        for (Map.Entry<String, byte[]> ref :
                content.refs.tailMap(Refs.checkPrefix(prefix), true).entrySet()) {
            if (!ref.getKey().startsWith(prefix)) {
                break;
            }
            found.put(ref.getKey(), ref.getValue());
        }
        return found;
    }

    @Override
    public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        return publish(Map.of(), name, expected, next);
    }

    @Override
    public boolean publish(Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
        checkOpen();
        LIMITS.check(blobs);
        Refs.checkName(ref);
        Refs.checkValue(expected);
        Refs.checkValue(next);
        content.write(blobs);
        return content.move(ref, expected, next);
    }

    @Override
    public RefSubscription watchRefs(String prefix, Consumer<String> hint) {
        checkOpen();
        return hints.add(prefix, hint);
    }

    private void checkOpen() {
        if (closed) {
            throw new StoreException("this handle of the store " + url + " is closed; open another");
        }
    }

    /**
     * Content that several handles can share.
     *
     * <p>A counter serves as the store's clock: {@link MemoryStore#moment} increments it, and each
     * blob records its value at the last write.
     */
    static final class Content {

        private final ConcurrentMap<BlobId, Blob> blobs = new ConcurrentHashMap<>();
        private final ConcurrentNavigableMap<String, byte[]> refs =
                new ConcurrentSkipListMap<>(); // changed under its own lock
        private final AtomicLong clock = new AtomicLong();
        private final List<RefHints> listeners = new CopyOnWriteArrayList<>();

        void write(Map<BlobId, byte[]> batch) {
            long now = clock.get();
            for (Map.Entry<BlobId, byte[]> entry : batch.entrySet()) {
                // Of two concurrent writes the one with the later time is kept, whichever arrives here last.
                blobs.merge(
                        entry.getKey(),
                        new Blob(entry.getValue(), now),
                        (existing, added) -> existing.writtenAt > added.writtenAt ? existing : added);
            }
        }

        boolean move(String name, byte @Nullable [] expected, byte @Nullable [] next) {
            synchronized (refs) {
                if (!Refs.matches(refs.get(name), expected)) {
                    return false;
                }
                if (next == null) {
                    refs.remove(name);
                } else {
                    refs.put(name, next);
                }
            }
            listeners.forEach(hints -> hints.changed(name));
            return true;
        }
    }

    /** Value of a blob, and the clock's time at its last write. */
    private static final class Blob {

        private final byte[] bytes;
        private final long writtenAt;

        Blob(byte[] bytes, long writtenAt) {
            this.bytes = bytes;
            this.writtenAt = writtenAt;
        }
    }
}
