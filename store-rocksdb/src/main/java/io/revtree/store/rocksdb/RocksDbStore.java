package io.revtree.store.rocksdb;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.RefHints;
import io.revtree.store.RefSubscription;
import io.revtree.store.Refs;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * A store in a RocksDB database. Each publish is one batch, which RocksDB logs and syncs as a whole.
 *
 * <p><b>Refs.</b> A publish locks the name of its ref from the comparison until the batch is written. Publishes of
 * different refs, and writes of blobs, run concurrently, and RocksDB syncs them together. Readers take no lock: RocksDB
 * shows a batch only after its sync, so whatever is read of a ref is durable.
 *
 * <p><b>Moments.</b> A moment is a number that only {@link #moment} increases, durably. Each blob is stored with the
 * last moment issued before its write. So writes cost no counting, and a write that begins after a moment was issued is
 * stored with that moment or a later one, even in another process or after a crash.
 *
 * <p><b>Deletes.</b> {@link DeleteGuard} keeps a delete from removing blobs that are written meanwhile. Deletes are not
 * synced: if a power cut undoes one, the next garbage collection repeats it.
 */
final class RocksDbStore implements KvStore {

    private static final StoreLimits LIMITS = new StoreLimits(16L << 20, 1 << 16, 64L << 20);
    private static final int READ_BATCH = 256;
    private static final int DELETE_BATCH = 256;
    private static final int REF_LOCKS = 64;
    private static final byte[] MOMENT = "moment".getBytes(StandardCharsets.UTF_8);

    private final Database database;
    private final boolean sync;
    private final RefHints hints = new RefHints();
    private final List<Lock> refLocks = IntStream.range(0, REF_LOCKS)
            .<Lock>mapToObj(i -> new ReentrantLock())
            .toList();
    private final DeleteGuard deleteGuard = new DeleteGuard();

    private final Object momentLock = new Object();
    private volatile long moment; // written under momentLock

    private RocksDbStore(Database database, boolean sync, long moment) {
        this.database = database;
        this.sync = sync;
        this.moment = moment;
    }

    /** Opens the store in a database. Closing the store closes the database. */
    static RocksDbStore open(Database database, boolean sync) {
        try {
            byte[] moment = database.read(handles -> handles.get(ColumnFamily.META, MOMENT));
            return new RocksDbStore(database, sync, moment == null ? 0 : StoredBlob.moment(moment));
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    @Override
    public void close() {
        hints.close();
        database.close();
    }

    /** Writes a backup to a folder; see {@link RocksDbStoreProvider#backup}. */
    void backup(Path folder) {
        database.prepareWrite();
        new Backup(database).writeTo(folder);
    }

    @Override
    public boolean isShared() {
        return database instanceof SecondaryDatabase;
    }

    @Override
    public StoreLimits limits() {
        database.checkOpen();
        return LIMITS;
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        database.checkOpen();
        Map<BlobId, byte[]> found = new HashMap<>(ids.size() * 2);
        List<BlobId> missing = readInto(found, ids);
        if (!missing.isEmpty() && database.refresh()) {
            readInto(found, missing);
        }
        return found;
    }

    /** Adds the blobs with these ids to a map, and returns the ids of missing ones. */
    private List<BlobId> readInto(Map<BlobId, byte[]> found, Collection<BlobId> ids) {
        List<BlobId> missing = new ArrayList<>();
        for (List<BlobId> batch : split(ids, READ_BATCH)) {
            List<byte @Nullable []> values = database.read(handles -> handles.get(ColumnFamily.BLOBS, keys(batch)));
            for (int i = 0; i < batch.size(); i++) {
                byte[] value = values.get(i);
                if (value == null) {
                    missing.add(batch.get(i));
                } else {
                    found.put(batch.get(i), StoredBlob.content(value));
                }
            }
        }
        return missing;
    }

    @Override
    public void writeBlobs(Map<BlobId, byte[]> blobs) {
        LIMITS.check(blobs);
        write(blobs, (batch, handles) -> {});
    }

    @Override
    public StoreMoment moment() {
        synchronized (momentLock) {
            long next = moment + 1;
            try {
                database.write(
                        true,
                        (batch, handles) ->
                                handles.put(batch, ColumnFamily.META, MOMENT, StoredBlob.encode(new byte[0], next)));
            } catch (UnknownOutcomeException e) {
                throw new StoreUnavailableException("no moment was given, ask again: " + e.getMessage(), e);
            }
            moment = next;
            return new StoreMoment(next);
        }
    }

    @Override
    public void deleteBlobs(Collection<BlobId> ids, StoreMoment before) {
        database.prepareWrite();
        deleteGuard.delete(
                split(ids, DELETE_BATCH),
                batch -> database.read(handles -> writtenBefore(handles, batch, before)),
                old -> database.write(false, (batch, handles) -> {
                    for (BlobId id : old) {
                        handles.delete(batch, ColumnFamily.BLOBS, id.toBytes());
                    }
                }));
    }

    private static List<BlobId> writtenBefore(RocksHandles handles, List<BlobId> ids, StoreMoment before)
            throws RocksDBException {
        List<BlobId> old = new ArrayList<>();
        byte[] moment = new byte[StoredBlob.MOMENT_BYTES];
        for (BlobId id : ids) {
            if (handles.readStart(ColumnFamily.BLOBS, id.toBytes(), moment)
                    && StoredBlob.moment(moment) < before.value()) {
                old.add(id);
            }
        }
        return old;
    }

    @Override
    public Stream<BlobId> scanBlobs() {
        database.refresh();
        database.prepareScan();
        return StreamSupport.stream(new RocksDbBlobScan(database), false);
    }

    @Override
    public List<BlobId> listBlobs(String prefix, int limit) {
        // Shorter than an id, so that it sorts before all ids with the prefix.
        int bytes = Math.min((prefix.length() + 1) / 2, BlobId.BYTES - 1);
        byte[] before = HexFormat.of().parseHex(prefix + "0", 0, 2 * bytes);
        database.refresh();
        return database.read(handles -> handles.keysAfter(ColumnFamily.BLOBS, before, limit)).stream()
                .map(BlobId::of)
                .filter(id -> id.toString().startsWith(prefix))
                .toList();
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        byte[] key = utf8(Refs.checkName(name));
        database.refresh();
        return readStoredRef(key);
    }

    private byte @Nullable [] readStoredRef(byte[] key) {
        return database.read(handles -> handles.get(ColumnFamily.REFS, key));
    }

    @Override
    public Map<String, byte[]> listRefs(String prefix) {
        byte[] keyPrefix = utf8(Refs.checkPrefix(prefix));
        database.refresh();
        return database.read(handles -> {
            Map<String, byte[]> refs = new HashMap<>();
            handles.forEachWithPrefix(
                    ColumnFamily.REFS,
                    keyPrefix,
                    (key, value) -> refs.put(new String(key, StandardCharsets.UTF_8), value));
            return refs;
        });
    }

    @Override
    public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        return publish(Map.of(), name, expected, next);
    }

    @Override
    public boolean publish(Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
        LIMITS.check(blobs);
        byte[] key = utf8(Refs.checkName(ref));
        Refs.checkValue(expected);
        Refs.checkValue(next);
        boolean changes = !Refs.matches(expected, next);
        Lock lock = refLocks.get(Math.floorMod(ref.hashCode(), REF_LOCKS));
        lock.lock();
        try {
            database.prepareWrite();
            if (!Refs.matches(readStoredRef(key), expected)) {
                return false;
            }
            write(blobs, (batch, handles) -> {
                if (changes) {
                    setRef(batch, handles, key, next);
                }
            });
        } finally {
            lock.unlock();
        }
        if (changes) {
            hints.changed(ref);
        }
        return true;
    }

    private static void setRef(WriteBatch batch, RocksHandles handles, byte[] key, byte @Nullable [] next)
            throws RocksDBException {
        if (next == null) {
            handles.delete(batch, ColumnFamily.REFS, key);
        } else {
            handles.put(batch, ColumnFamily.REFS, key, next);
        }
    }

    /** Writes blobs, and whatever else a filler adds, as one batch. */
    private void write(Map<BlobId, byte[]> blobs, Database.BatchFiller filler) {
        deleteGuard.write(blobs.keySet(), () -> {
            long lastMoment = moment;
            database.write(sync, (batch, handles) -> {
                for (Map.Entry<BlobId, byte[]> blob : blobs.entrySet()) {
                    byte[] stored = StoredBlob.encode(blob.getValue(), lastMoment);
                    handles.put(batch, ColumnFamily.BLOBS, blob.getKey().toBytes(), stored);
                }
                filler.fill(batch, handles);
            });
        });
    }

    @Override
    public RefSubscription watchRefs(String prefix, Consumer<String> hint) {
        database.checkOpen();
        return hints.add(prefix, hint);
    }

    private static List<byte[]> keys(List<BlobId> ids) {
        return ids.stream().map(BlobId::toBytes).toList();
    }

    private static <T> List<List<T>> split(Collection<T> all, int size) {
        List<T> list = List.copyOf(all);
        return IntStream.range(0, (list.size() + size - 1) / size)
                .mapToObj(i -> list.subList(i * size, Math.min(list.size(), (i + 1) * size)))
                .toList();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return database.toString();
    }
}
