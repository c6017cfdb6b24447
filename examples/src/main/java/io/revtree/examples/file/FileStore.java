package io.revtree.examples.file;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.RefHints;
import io.revtree.store.RefSubscription;
import io.revtree.store.Refs;
import io.revtree.store.StoreException;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;

/**
 * Store in a single file, which H2's MVStore reads and writes.
 *
 * <p>The file has three maps: blobs, refs, and the clock. The clock is a counter that {@link #moment} increments. Each
 * blob is stored after the clock's value at its last write, so that a delete can leave out newer blobs.
 */
final class FileStore implements KvStore {

    private static final StoreLimits LIMITS = new StoreLimits(16 << 20, 1 << 10, 64 << 20);

    private final RefHints hints = new RefHints();
    private final String path;
    private final MVStore file;
    private final MVMap<String, byte[]> blobs;
    private final MVMap<String, byte[]> refs;
    private final MVMap<String, Long> clockMap;

    FileStore(String path) {
        this.path = path;
        file = call(
                () -> new MVStore.Builder().fileName(path).autoCommitDisabled().open());
        blobs = file.openMap("blobs");
        refs = file.openMap("refs");
        clockMap = file.openMap("counts");
    }

    /**
     * Calls the file and translates its exceptions. MVStore closes the file when the thread is interrupted, so an
     * interrupt takes effect only after the call.
     */
    private <T extends @Nullable Object> T call(Supplier<T> work) {
        boolean interrupted = Thread.interrupted();
        try {
            return work.get();
        } catch (MVStoreException e) {
            throw new StoreException(
                    path + " cannot be used; check that no other process has it open and that the disk is not full: "
                            + e,
                    e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private synchronized <T extends @Nullable Object> T use(Supplier<T> work) {
        if (file.isClosed()) {
            throw new StoreException("this handle of the store in " + path + " is closed; open another");
        }
        return call(work);
    }

    private void write(Runnable change) {
        boolean _ = use(() -> {
            change.run();
            file.commit();
            file.sync();
            return true;
        });
    }

    @Override
    public synchronized void close() {
        hints.close();
        file.close();
    }

    @Override
    public boolean isShared() {
        return false; // MVStore locks the file
    }

    @Override
    public StoreLimits limits() {
        return LIMITS;
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        Map<BlobId, byte[]> found = new HashMap<>();
        for (BlobId id : ids) {
            byte[] clockAndValue = use(() -> blobs.get(id.toString()));
            if (clockAndValue != null) {
                found.put(id, Arrays.copyOfRange(clockAndValue, Long.BYTES, clockAndValue.length));
            }
        }
        return found;
    }

    private long clock() {
        return clockMap.getOrDefault("moment", 0L);
    }

    @Override
    public void writeBlobs(Map<BlobId, byte[]> newBlobs) {
        LIMITS.check(newBlobs);
        write(() -> newBlobs.forEach((id, bytes) -> blobs.put(
                id.toString(),
                ByteBuffer.allocate(Long.BYTES + bytes.length)
                        .putLong(clock())
                        .put(bytes)
                        .array())));
    }

    @Override
    public synchronized StoreMoment moment() {
        write(() -> clockMap.put("moment", clock() + 1));
        return new StoreMoment(clock());
    }

    @Override
    public void deleteBlobs(Collection<BlobId> ids, StoreMoment before) {
        write(() -> ids.forEach(id -> blobs.computeIfPresent(
                id.toString(),
                (key, clockAndValue) ->
                        ByteBuffer.wrap(clockAndValue).getLong() < before.value() ? null : clockAndValue)));
    }

    @Override
    public Stream<BlobId> scanBlobs() {
        return use(() -> blobs.keySet().stream()).map(id -> use(() -> BlobId.parse(id)));
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        byte[] current = use(() -> refs.get(Refs.checkName(name)));
        return current == null ? null : current.clone();
    }

    @Override
    public Map<String, byte[]> listRefs(String prefix) {
        String checked = Refs.checkPrefix(prefix);
        Map<String, byte[]> found = use(() -> new HashMap<>(refs));
        found.keySet().removeIf(name -> !name.startsWith(checked));
        return found;
    }

    @Override
    public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        Refs.checkValue(expected);
        Refs.checkValue(next);
        synchronized (this) {
            if (!Refs.matches(readRef(name), expected)) {
                return false;
            }
            write(() -> refs.compute(name, (key, current) -> next == null ? null : next.clone()));
        }
        hints.changed(name);
        return true;
    }

    @Override
    public RefSubscription watchRefs(String prefix, Consumer<String> hint) {
        return use(() -> hints.add(prefix, hint));
    }
}
