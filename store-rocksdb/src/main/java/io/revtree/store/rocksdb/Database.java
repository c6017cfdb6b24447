package io.revtree.store.rocksdb;

import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The database of a store, as opened by this process. Thread-safe.
 *
 * <p>A call of a closed native handle would crash the JVM. Therefore each call holds the read lock of
 * {@code handlesLock}, and whoever closes or reopens the database holds its write lock.
 */
abstract class Database implements AutoCloseable {

    /** Reads something from an open database. */
    interface Reader<R extends @Nullable Object> {
        R read(RocksHandles handles) throws RocksDBException;
    }

    /** Adds puts and deletes to a batch. */
    interface BatchFiller {
        void fill(WriteBatch batch, RocksHandles handles) throws RocksDBException;
    }

    /** Error from linking the native library. A second attempt of RocksDB would only wait 10 s and give no reason. */
    private static volatile @Nullable UnsatisfiedLinkError linkError;

    private final StoreFolder folder;
    private final ReentrantReadWriteLock handlesLock = new ReentrantReadWriteLock();

    /** Null if the database is closed, or could not be reopened. Written under the write lock. */
    private volatile @Nullable RocksHandles handles;

    private volatile boolean closed; // written under the write lock

    Database(StoreFolder folder) {
        this.folder = folder;
    }

    /** Opens RocksDB. Called for the first opening and for each reopening. */
    abstract RocksHandles openHandles() throws RocksDBException;

    /**
     * Closes RocksDB for good.
     *
     * @param handles null if RocksDB is not open
     */
    abstract void closeHandles(@Nullable RocksHandles handles);

    /**
     * Makes the database ready for a write. If an earlier write failed, its outcome is settled when this returns.
     *
     * @throws StoreException if the database cannot be written
     */
    abstract void prepareWrite();

    /**
     * Writes a batch atomically.
     *
     * @param sync whether to return only when this batch and all earlier writes are on disk
     */
    abstract void write(boolean sync, BatchFiller filler);

    /**
     * Makes everything that any process has written until now visible to later reads.
     *
     * @return whether there may be new data
     */
    abstract boolean refresh();

    /** Prepares for {@link RocksHandles#keysAfter}, which sorts the new data that is still in memory for each call. */
    abstract void prepareScan();

    final StoreFolder folder() {
        return folder;
    }

    final <R extends @Nullable Object> R read(Reader<R> reader) {
        return withHandles(open -> {
            try {
                return reader.read(open);
            } catch (RocksDBException e) {
                throw RocksDbFaults.reading(folder, e);
            }
        });
    }

    /** Calls a function with the handles, and keeps them open until it returns. */
    final <R extends @Nullable Object> R withHandles(Function<RocksHandles, R> function) {
        RocksHandles open = lockHandles();
        try {
            return function.apply(open);
        } finally {
            handlesLock.readLock().unlock();
        }
    }

    /**
     * Calls a function with the handles, unless the database is closed, or is being opened or closed. Never waits.
     *
     * @return the result, or the other value if the function was not called
     */
    final <R> R ifOpen(Function<RocksHandles, R> function, R otherwise) {
        if (!handlesLock.readLock().tryLock()) {
            return otherwise;
        }
        try {
            RocksHandles open = handles;
            return open == null ? otherwise : function.apply(open);
        } finally {
            handlesLock.readLock().unlock();
        }
    }

    /** Takes the read lock and returns the handles. Reopens the database first if that failed before. */
    private RocksHandles lockHandles() {
        if (handles == null) {
            reopen(null);
        }
        handlesLock.readLock().lock();
        RocksHandles open = handles;
        if (open == null) {
            handlesLock.readLock().unlock();
            throw RocksDbFaults.closed(folder);
        }
        return open;
    }

    final void checkOpen() {
        if (closed) {
            throw RocksDbFaults.closed(folder);
        }
    }

    /** Opens the database for the first time. Called by the constructors of subclasses. */
    final void open() {
        loadLibrary();
        handlesLock.writeLock().lock();
        try {
            handles = openHandles();
        } catch (RocksDBException e) {
            throw RocksDbFaults.opening(folder, e);
        } finally {
            handlesLock.writeLock().unlock();
        }
    }

    final @Nullable RocksHandles handles() {
        return handles;
    }

    /**
     * Closes the handles and opens the database again. Does nothing if another thread has already done so.
     *
     * @param stale the handles that the caller wants to replace
     * @throws StoreUnavailableException if the database cannot be opened; the next call tries again
     */
    final void reopen(@Nullable RocksHandles stale) {
        handlesLock.writeLock().lock();
        try {
            checkOpen();
            if (handles != stale) {
                return;
            }
            handles = null;
            if (stale != null) {
                stale.close();
            }
            handles = openHandles();
        } catch (RocksDBException e) {
            throw RocksDbFaults.reopening(folder, e);
        } finally {
            handlesLock.writeLock().unlock();
        }
    }

    @SuppressWarnings("StaticAssignmentOfThrowable") // later loads fail with less said
    private static void loadLibrary() {
        UnsatisfiedLinkError known = linkError;
        if (known != null) {
            throw RocksDbFaults.loading(known);
        }
        try {
            NativeLibrary.load();
        } catch (RuntimeException | UnsatisfiedLinkError e) {
            if (e instanceof UnsatisfiedLinkError error) {
                linkError = error;
            }
            throw RocksDbFaults.loading(e);
        }
    }

    @Override
    public final void close() {
        handlesLock.writeLock().lock();
        try {
            if (!closed) {
                closed = true;
                RocksHandles open = handles;
                handles = null;
                closeHandles(open);
            }
        } finally {
            handlesLock.writeLock().unlock();
        }
    }

    @Override
    public abstract String toString();
}
