package io.revtree.store.rocksdb;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The native handles of an open database. Thread-safe, except that a call during or after {@link #close} crashes the
 * JVM. {@link Database} prevents such calls.
 */
final class RocksHandles implements AutoCloseable {

    private static final int CHECKS_MAX = 3;

    private final DatabaseOptions options;
    private final RocksDB db;
    private final Map<ColumnFamily, ColumnFamilyHandle> families = new EnumMap<>(ColumnFamily.class);
    private final WriteOptions synced = new WriteOptions().setSync(true);
    private final WriteOptions unsynced = new WriteOptions().setSync(false);
    private final ReadOptions scanOptions =
            new ReadOptions().setFillCache(false).setTotalOrderSeek(true);

    private RocksHandles(DatabaseOptions options, RocksDB db, List<ColumnFamilyHandle> handles) {
        this.options = options;
        this.db = db;
        for (ColumnFamily family : ColumnFamily.values()) {
            families.put(family, handles.get(families.size()));
        }
    }

    /**
     * Opens a database for reading and writing. Creates it if it does not exist.
     *
     * @param flushLog see {@link DatabaseOptions#forPrimary}
     */
    static RocksHandles openPrimary(StoreFolder folder, long cacheBytes, boolean flushLog) throws RocksDBException {
        DatabaseOptions options = new DatabaseOptions(cacheBytes);
        return open(
                options,
                handles -> RocksDB.open(
                        options.forPrimary(flushLog), folder.toString(), options.columnFamilies(), handles));
    }

    /**
     * Opens a database that another process may have open for writing.
     *
     * @param temporaryFolder where RocksDB logs its messages; each reader needs its own
     */
    static RocksHandles openSecondary(StoreFolder folder, Path temporaryFolder, long cacheBytes)
            throws RocksDBException {
        DatabaseOptions options = new DatabaseOptions(cacheBytes);
        return open(
                options,
                handles -> RocksDB.openAsSecondary(
                        options.forSecondary(),
                        folder.toString(),
                        temporaryFolder.toString(),
                        options.columnFamilies(),
                        handles));
    }

    /**
     * Throws if the database lacks a table. A secondary instance would take that for a compaction under way, and silently show the last
     * state of which it finds all tables. A plain read-only instance refuses it, and reads no log if it is given an empty folder for these.
     */
    static void checkTables(StoreFolder folder, Path temporaryFolder, long cacheBytes) throws RocksDBException {
        String lastFault = null;
        for (int attempt = 0; attempt < CHECKS_MAX; attempt++) {
            try {
                probe(folder, cacheBytes, options -> options.setWalDir(temporaryFolder.toString()));
                return;
            } catch (RocksDBException e) {
                // A table that the writer has just deleted is not asked for again.
                if (RocksDbFaults.isDamage(e) && Objects.equals(e.getMessage(), lastFault)) {
                    throw e;
                }
                lastFault = e.getMessage();
            }
        }
    }

    /**
     * Returns whether the database is damaged otherwise than by a log that ends early. A writer does not tell: it replays a log up to the
     * damage, and drops the rest.
     */
    static boolean isDamaged(StoreFolder folder, long cacheBytes) {
        try {
            probe(
                    folder,
                    cacheBytes,
                    options -> options.setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords));
            return false;
        } catch (RocksDBException e) {
            return RocksDbFaults.isDamage(e);
        }
    }

    /** Opens the database without writing to it, and closes it again. */
    private static void probe(StoreFolder folder, long cacheBytes, UnaryOperator<DBOptions> settings)
            throws RocksDBException {
        DatabaseOptions options = new DatabaseOptions(cacheBytes);
        open(
                        options,
                        handles -> RocksDB.openReadOnly(
                                settings.apply(options.forSecondary()),
                                folder.toString(),
                                options.columnFamilies(),
                                handles))
                .close();
    }

    private interface Opener {
        /** Opens RocksDB, and adds a handle for each column family to the list. */
        RocksDB open(List<ColumnFamilyHandle> handles) throws RocksDBException;
    }

    private static RocksHandles open(DatabaseOptions options, Opener opener) throws RocksDBException {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try {
            return new RocksHandles(options, opener.open(handles), handles);
        } catch (RocksDBException e) {
            options.close();
            throw e;
        }
    }

    byte @Nullable [] get(ColumnFamily family, byte[] key) throws RocksDBException {
        return db.get(handle(family), key);
    }

    /** Returns the values of these keys in the same order, with null for each absent key. */
    @SuppressWarnings("NullAway") // the types of RocksDB do not say that an element may be null
    List<byte @Nullable []> get(ColumnFamily family, List<byte[]> keys) throws RocksDBException {
        List<byte @Nullable []> values =
                new ArrayList<>(db.multiGetAsList(Collections.nCopies(keys.size(), handle(family)), keys));
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i) == null) {
                // The key is absent or could not be read. Reading it alone throws in the second case.
                values.set(i, get(family, keys.get(i)));
            }
        }
        return values;
    }

    /**
     * Copies the first bytes of a value into a buffer, as many as fit.
     *
     * @return false if the key is absent
     */
    boolean readStart(ColumnFamily family, byte[] key, byte[] buffer) throws RocksDBException {
        return db.get(handle(family), key, buffer) != RocksDB.NOT_FOUND;
    }

    /**
     * Returns the next keys in byte order.
     *
     * @param last the key before the first one to return, or null to begin with the first key
     */
    List<byte[]> keysAfter(ColumnFamily family, byte @Nullable [] last, int max) throws RocksDBException {
        List<byte[]> keys = new ArrayList<>(max);
        try (RocksIterator entries = db.newIterator(handle(family), scanOptions)) {
            if (last == null) {
                entries.seekToFirst();
            } else {
                entries.seek(Arrays.copyOf(last, last.length + 1)); // the smallest key greater than the last one
            }
            for (; entries.isValid() && keys.size() < max; entries.next()) {
                keys.add(entries.key());
            }
            entries.status();
        }
        return keys;
    }

    /** Passes all entries whose keys have this prefix to a consumer, in byte order. */
    void forEachWithPrefix(ColumnFamily family, byte[] prefix, BiConsumer<byte[], byte[]> consumer)
            throws RocksDBException {
        try (RocksIterator entries = db.newIterator(handle(family), scanOptions)) {
            for (entries.seek(prefix); entries.isValid() && startsWith(entries.key(), prefix); entries.next()) {
                consumer.accept(entries.key(), entries.value());
            }
            entries.status();
        }
    }

    private static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    void put(WriteBatch batch, ColumnFamily family, byte[] key, byte[] value) throws RocksDBException {
        batch.put(handle(family), key, value);
    }

    void delete(WriteBatch batch, ColumnFamily family, byte[] key) throws RocksDBException {
        batch.delete(handle(family), key);
    }

    /** Writes a batch atomically. If it is to be synced, readers see it only after that. */
    void write(WriteBatch batch, boolean sync) throws RocksDBException {
        if (batch.count() > 0) {
            db.write(sync ? synced : unsynced, batch);
        }
    }

    /**
     * Writes the data in memory to tables, so that the next opening has no log to replay.
     *
     * @param wait whether to return only when the tables are written
     */
    void flush(boolean wait) throws RocksDBException {
        try (FlushOptions options = new FlushOptions().setWaitForFlush(wait).setAllowWriteStall(!wait)) {
            db.flush(options, List.copyOf(families.values()));
        }
    }

    /** Copies the database to a new folder, as it is now. On the same file system, both share the tables. */
    void checkpoint(Path folder) throws RocksDBException {
        try (Checkpoint checkpoint = Checkpoint.create(db)) {
            checkpoint.createCheckpoint(folder.toString());
        }
    }

    /** Reads all tables and compares their checksums. */
    void verifyChecksums() throws RocksDBException {
        db.verifyChecksum();
    }

    /** Returns the memory of writes that are neither in tables nor on the way there. */
    long memtableBytes() throws RocksDBException {
        return db.getAggregatedLongProperty("rocksdb.cur-size-active-mem-table");
    }

    /** Makes the latest writes of the other process visible. Only for a secondary database. */
    void catchUpWithPrimary() throws RocksDBException {
        db.tryCatchUpWithPrimary();
    }

    private ColumnFamilyHandle handle(ColumnFamily family) {
        return Objects.requireNonNull(families.get(family));
    }

    @Override
    public void close() {
        families.values().forEach(ColumnFamilyHandle::close);
        db.close();
        synced.close();
        unsynced.close();
        scanOptions.close();
        options.close();
    }
}
