package io.revtree.store.tck;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.RefHints;
import io.revtree.store.RefSubscription;
import io.revtree.store.Refs;
import io.revtree.store.StoreException;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Smallest store that fulfils the contract: maps, a counter and one lock. It tests the contract tests themselves, both
 * as it is and in subclasses with a fault.
 */
class TinyStore implements KvStore {

    static final StoreLimits LIMITS = new StoreLimits(StoreLimits.BLOB_BYTES_LEAST, 1_000, 1 << 20);

    /** Content that several handles share, guarded by its own lock. */
    static final class Content {
        final Map<BlobId, byte[]> blobs = new HashMap<>();
        final Map<BlobId, Long> writeTimes = new HashMap<>();
        final Map<String, byte[]> refs = new HashMap<>();
        final Set<RefHints> listeners = new CopyOnWriteArraySet<>();
        final Set<BlobId> damaged = new HashSet<>();
        volatile boolean wasRestarted;
        long clock;

        /** Lets all calls wait for a moment. */
        boolean restart() {
            synchronized (this) {
                wasRestarted = true;
                LockSupport.parkNanos(20_000_000);
            }
            return true;
        }

        boolean damage(BlobId id) {
            return damaged.add(id);
        }
    }

    final Content content;
    final RefHints hints = new RefHints();
    private volatile boolean closed;

    TinyStore(Content content) {
        this.content = content;
        content.listeners.add(hints);
    }

    void checkOpen() {
        if (closed) {
            throw new StoreException("this handle is closed; open another");
        }
    }

    @Override
    public void close() {
        closed = true;
        content.listeners.remove(hints);
        hints.close();
    }

    @Override
    public StoreLimits limits() {
        return LIMITS;
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        checkOpen();
        synchronized (content) {
            if (ids.stream().anyMatch(content.damaged::contains)) {
                throw new StoreException("a blob is damaged; restore it from a backup");
            }
            return ids.stream()
                    .filter(content.blobs::containsKey)
                    .distinct()
                    .collect(Collectors.toMap(id -> id, id -> Objects.requireNonNull(content.blobs.get(id))));
        }
    }

    @Override
    public void writeBlobs(Map<BlobId, byte[]> blobs) {
        checkOpen();
        LIMITS.check(blobs);
        synchronized (content) {
            blobs.forEach((id, value) -> {
                content.blobs.put(id, value);
                content.writeTimes.put(id, content.clock);
            });
        }
    }

    @Override
    public StoreMoment moment() {
        checkOpen();
        synchronized (content) {
            return new StoreMoment(++content.clock);
        }
    }

    @Override
    public void deleteBlobs(Collection<BlobId> ids, StoreMoment before) {
        checkOpen();
        synchronized (content) {
            for (BlobId id : ids) {
                if (isBefore(id, before)) {
                    content.blobs.remove(id);
                }
            }
        }
    }

    final boolean isBefore(BlobId id, StoreMoment moment) {
        synchronized (content) {
            return content.writeTimes.getOrDefault(id, 0L) < moment.value();
        }
    }

    @Override
    public Stream<BlobId> scanBlobs() {
        checkOpen();
        synchronized (content) {
            return new LinkedHashSet<>(content.blobs.keySet()).stream().peek(id -> checkOpen());
        }
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        checkOpen();
        Refs.checkName(name);
        synchronized (content) {
            return content.refs.get(name);
        }
    }

    @Override
    public Map<String, byte[]> listRefs(String prefix) {
        checkOpen();
        Refs.checkPrefix(prefix);
        Map<String, byte[]> found = new HashMap<>();
        synchronized (content) {
            content.refs.forEach((name, value) -> {
                if (name.startsWith(prefix)) {
                    found.put(name, value);
                }
            });
        }
        return found;
    }

    @Override
    public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        checkOpen();
        Refs.checkName(name);
        Refs.checkValue(expected);
        Refs.checkValue(next);
        synchronized (content) {
            if (!Arrays.equals(content.refs.get(name), expected)) {
                return false;
            }
            set(name, next);
        }
        notifyListeners(name);
        return true;
    }

    final void set(String name, byte @Nullable [] next) {
        synchronized (content) {
            if (next == null) {
                content.refs.remove(name);
            } else {
                content.refs.put(name, next);
            }
        }
    }

    final void notifyListeners(String name) {
        content.listeners.forEach(each -> each.changed(name));
    }

    @Override
    public RefSubscription watchRefs(String prefix, Consumer<String> hint) {
        checkOpen();
        return hints.add(prefix, hint);
    }
}
