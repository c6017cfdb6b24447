package io.revtree.store.rocksdb;

import io.revtree.store.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A read-only view of a database that another process may write meanwhile. RocksDB calls this a secondary instance.
 *
 * <p>The view shows the database as of the last {@link #refresh}, which reads the new part of the writer's log and
 * tables. It may show a write that the writer has not yet synced. It takes no lock and writes nothing into the store's
 * folder.
 */
final class SecondaryDatabase extends Database {

    private static final Logger LOG = LoggerFactory.getLogger(SecondaryDatabase.class);

    /** A temporary folder for the messages that RocksDB logs. Deleted on close. */
    final TemporaryFolder temporaryFolder;

    private final long cacheBytes;
    private volatile Instant asOf = Instant.EPOCH;

    SecondaryDatabase(StoreFolder folder, long cacheBytes) {
        super(folder);
        this.cacheBytes = cacheBytes;
        try {
            temporaryFolder = new TemporaryFolder(Files.createTempDirectory("revtree-reader-"));
        } catch (IOException e) {
            throw new StoreException("a reader of " + folder + " needs a folder in java.io.tmpdir: " + e, e);
        }
        try {
            open();
        } catch (StoreException e) {
            temporaryFolder.close();
            throw e;
        }
        LOG.info("{}", this);
    }

    @Override
    RocksHandles openHandles() throws RocksDBException {
        Instant begin = Instant.now();
        RocksHandles.checkTables(folder(), temporaryFolder.path(), cacheBytes);
        RocksHandles handles = RocksHandles.openSecondary(folder(), temporaryFolder.path(), cacheBytes);
        asOf = begin;
        return handles;
    }

    @Override
    void closeHandles(@Nullable RocksHandles handles) {
        if (handles != null) {
            handles.close();
        }
        temporaryFolder.close();
    }

    @Override
    void prepareWrite() {
        throw RocksDbFaults.readOnly(folder());
    }

    @Override
    void write(boolean sync, BatchFiller filler) {
        throw RocksDbFaults.readOnly(folder());
    }

    /** Does nothing, because only the writer can move data from memory to tables. */
    @Override
    void prepareScan() {}

    @Override
    synchronized boolean refresh() {
        Instant begin = Instant.now();
        RocksHandles stale = handles();
        try {
            read(handles -> {
                handles.catchUpWithPrimary();
                return true;
            });
            asOf = begin;
        } catch (StoreException e) {
            // The writer may have deleted a file before it was read here. Reopening finds the present files.
            LOG.debug("{} is opened again: {}", this, e.getMessage());
            reopen(stale);
        }
        return true;
    }

    @Override
    public String toString() {
        return "rocksdb:" + folder() + " (read only, as of " + asOf + ")";
    }
}
