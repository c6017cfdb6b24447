package io.revtree.store.rocksdb;

import io.revtree.store.StoreException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Prevents a process from opening a store for writing twice.
 *
 * <p>RocksDB's own lock excludes other processes. Within a process, RocksDB compares paths with a list in the memory of
 * its native library. That is not enough: each class loader loads its own copy of the library, and a folder may have
 * several paths. Java's file locks are shared by all class loaders and identify a file under any path.
 *
 * <p>This is a shared file lock. Java does not grant a second overlapping lock to the same process, whatever its kind.
 * Other processes are not affected, so it does no harm that POSIX systems release the lock as soon as the process
 * closes any channel to the file.
 */
final class InProcessLock implements AutoCloseable {

    /** Keeps the locks reachable: Java drops a lock that is garbage collected, but RocksDB stays open. */
    private static final Set<FileLock> HELD = ConcurrentHashMap.newKeySet();

    private final FileLock lock;

    private InProcessLock(FileLock lock) {
        this.lock = lock;
        HELD.add(lock);
    }

    /**
     * Acquires the lock of a folder.
     *
     * @throws StoreException if this process already has the store open, or if the folder cannot be locked
     */
    static InProcessLock acquire(StoreFolder folder) {
        Path file = folder.lockFile();
        try {
            FileChannel channel = FileChannel.open(
                    file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
            FileLock lock = null;
            try {
                lock = channel.tryLock(0, Long.MAX_VALUE, true);
            } finally {
                if (lock == null) {
                    channel.close();
                }
            }
            if (lock == null) {
                throw new StoreException(file + " is locked by a program other than Revtree; stop that program");
            }
            return new InProcessLock(lock);
        } catch (OverlappingFileLockException e) {
            throw RocksDbFaults.alreadyOpen(folder, e);
        } catch (IOException e) {
            throw new StoreException(
                    file + " cannot be locked: " + e.getMessage() + "; use a file system that supports file locks", e);
        }
    }

    @Override
    public void close() {
        HELD.remove(lock);
        try {
            lock.acquiredBy().close();
        } catch (IOException e) {
            // The lock is released nevertheless.
        }
    }
}
