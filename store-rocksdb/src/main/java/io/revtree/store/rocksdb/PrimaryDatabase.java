package io.revtree.store.rocksdb;

import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A database that this process reads and writes. No other process can write it meanwhile.
 *
 * <p><b>Failed writes.</b> After a failed write, RocksDB refuses all further writes, even if a full disk has space
 * again. Its log may or may not contain the failed write. Reopening the database settles both, because RocksDB then
 * replays the log as after a crash. So a failed write has an unknown outcome, reads do not show it, and the next write
 * reopens the database before it compares or writes anything.
 *
 * <p><b>The log of an earlier opening.</b> The end of this log may exist only in the system's cache. RocksDB would keep
 * the log as it is and continue in a new one. A power cut could then shorten the old log, and RocksDB ignores all logs
 * after a gap: later commits would be lost. Therefore opening the database writes the log into tables, which are
 * synced. In two cases it syncs the log instead: if a write failed before its sync, and if the disk has no room for the
 * tables. A failed sync is not repeated, because the next one may report success without writing anything. Reopening
 * the database then writes the log into tables, whatever room they need.
 */
final class PrimaryDatabase extends Database {

    private static final Logger LOG = LoggerFactory.getLogger(PrimaryDatabase.class);

    /** The logger of all stores for possible losses, which the command line shows. */
    private static final Logger WARNINGS = LoggerFactory.getLogger("io.revtree.store.settings");

    /** The space that opening a database may need, besides that for the tables made from the log. */
    private static final long OPENING_BYTES = 8L << 20;

    private final long cacheBytes;
    private final InProcessLock lock;

    /**
     * The error of a write that failed since the last opening. Set under the read lock of the handles, cleared under
     * their write lock.
     */
    private volatile @Nullable RocksDBException failure;

    /** True if a sync of the log has failed since the last opening. Written under the write lock of the handles. */
    private volatile boolean syncFailed;

    PrimaryDatabase(StoreFolder folder, long cacheBytes) {
        super(folder);
        this.cacheBytes = cacheBytes;
        lock = InProcessLock.acquire(folder);
        try {
            open();
            MemtableLimit.add(this);
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    @Override
    RocksHandles openHandles() throws RocksDBException {
        RocksDBException failed = failure;
        boolean flushLog = failed == null ? folder().freeBytes() >= openingBytes(true) : mustFlushLog(failed);
        // After a failed write, a torn end of the log is expected.
        boolean isDamaged =
                failed == null && folder().hasAbandonedLog() && RocksHandles.isDamaged(folder(), cacheBytes);
        if (isDamaged) {
            folder().keepLogs();
        }
        RocksHandles handles = RocksHandles.openPrimary(folder(), cacheBytes, flushLog);
        if (isDamaged) { // any other damage has failed the opening
            WARNINGS.warn(
                    "the log of {} is damaged, and the store goes on without the writes after that place, so acknowledged"
                            + " commits may be lost; follow \"Lost writes\" in docs/operations/restoring.md. The old log is kept as *.log.damaged",
                    folder());
        }
        if (!flushLog) {
            syncLogs(handles);
        }
        try {
            folder().writeOwner();
        } catch (IOException e) {
            // Other processes only use this file to name the owner in an error.
            LOG.warn("{} does not name this process as its owner: {}", folder(), e.toString());
        }
        if (failed != null) {
            LOG.info("{} was opened again after a write that failed", folder());
            failure = null;
        }
        syncFailed = false;
        return handles;
    }

    private boolean mustFlushLog(RocksDBException failed) {
        return syncFailed || !RocksDbFaults.isBeforeSync(failed);
    }

    private long openingBytes(boolean flushLog) {
        return OPENING_BYTES + (flushLog ? folder().logBytes() : 0);
    }

    private void syncLogs(RocksHandles handles) {
        try {
            folder().syncLogs();
        } catch (StoreUnavailableException e) {
            syncFailed = true;
            handles.close();
            throw e;
        }
    }

    @Override
    void closeHandles(@Nullable RocksHandles handles) {
        MemtableLimit.remove(this);
        if (handles != null) {
            flushAndClose(handles);
        }
        lock.close();
    }

    private void flushAndClose(RocksHandles handles) {
        try {
            handles.flush(true);
        } catch (RocksDBException e) {
            LOG.warn("{} keeps its last writes in the log until it is opened again: {}", folder(), e.getMessage());
        }
        folder().deleteOwner();
        handles.close();
    }

    @Override
    void prepareWrite() {
        checkOpen();
        RocksHandles stale = handles();
        for (RocksDBException failed = failure; failed != null; failed = failure) {
            reopenAfter(failed, stale);
            stale = handles();
        }
    }

    private void reopenAfter(RocksDBException failed, @Nullable RocksHandles stale) {
        if (RocksDbFaults.isDiskFull(failed)) {
            long freeBytes = folder().freeBytes();
            long neededBytes = openingBytes(mustFlushLog(failed));
            if (freeBytes < neededBytes) {
                throw RocksDbFaults.diskStillFull(folder(), freeBytes, neededBytes);
            }
        }
        reopen(stale);
    }

    @Override
    void write(boolean sync, BatchFiller filler) {
        prepareWrite();
        long bytes = withHandles(handles -> {
            try (WriteBatch batch = new WriteBatch()) {
                fill(batch, handles, filler);
                handles.write(batch, sync);
                return batch.getDataSize();
            } catch (RocksDBException e) {
                if (RocksDbFaults.isDamage(e)) {
                    // A compaction has found the damage. RocksDB then refuses writes before it writes anything.
                    throw RocksDbFaults.damaged(folder(), e);
                }
                failure = e;
                throw RocksDbFaults.writing(folder(), e);
            }
        });
        MemtableLimit.written(bytes);
    }

    /** Returns the memory of writes that only the log has on disk, or 0 if the database is not open. */
    long memtableBytes() {
        return ifOpen(
                handles -> {
                    try {
                        return handles.memtableBytes();
                    } catch (RocksDBException e) {
                        return 0L;
                    }
                },
                0L);
    }

    /** Begins to write the data in memory to tables, and does not wait for the end. */
    void startFlush() {
        ifOpen(
                handles -> {
                    try {
                        handles.flush(false);
                        return true;
                    } catch (RocksDBException e) {
                        // The next write meets the same error, and reports it.
                        LOG.debug("{} was not flushed: {}", folder(), e.getMessage());
                        return false;
                    }
                },
                false);
    }

    @Override
    void prepareScan() {
        startFlush();
    }

    private void fill(WriteBatch batch, RocksHandles handles, BatchFiller filler) {
        try {
            filler.fill(batch, handles);
        } catch (RocksDBException e) {
            throw new StoreException("a batch for " + folder() + " cannot be made: " + e.getMessage(), e);
        }
    }

    /** Returns false, because no other process writes this database. */
    @Override
    boolean refresh() {
        return false;
    }

    @Override
    public String toString() {
        return "rocksdb:" + folder();
    }
}
