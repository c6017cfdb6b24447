package io.revtree.store.rocksdb;

import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Translates errors of RocksDB into exceptions that say what is wrong and what to do. */
final class RocksDbFaults {

    private static final String FREE_SPACE =
            "the disk is full; free some space there, then the store works again without a restart";

    private static final String DISK_OR_FILES =
            "; check its disk, and how many files this process may open (ulimit -n)";

    private RocksDbFaults() {}

    static StoreException loading(Throwable e) {
        String text = String.valueOf(e.getMessage());
        return new StoreException(
                "RocksDB's native library cannot be loaded on this machine: " + text
                        + (text.contains("libstdc++")
                                ? "; install libstdc++ (on Alpine: apk add libstdc++)"
                                : "; it is unpacked into java.io.tmpdir, which must be writable and may not be mounted"
                                        + " noexec"),
                e);
    }

    static StoreException opening(StoreFolder folder, RocksDBException e) {
        String text = String.valueOf(e.getMessage());
        if (text.contains("lock hold by current process")) {
            return alreadyOpen(folder, e);
        }
        // InProcessLock has locked a file in the same folder, so the file system supports locks. On POSIX systems and
        // on Windows, RocksDB words this error differently.
        if (text.contains("While lock file") || text.contains("Failed to create lock file")) {
            return new StoreUnavailableException(
                    folder + " is held by " + folder.owner()
                            + "; if that process serves the tree, go through it with --server URL, or, for a"
                            + " command that needs the store itself, as an admin with"
                            + " --store 'http://HOST:PORT?token=${env:REVTREE_TOKEN}'; otherwise stop it,"
                            + " or open the store only for reading",
                    e);
        }
        if (text.contains("Column family not found")) {
            return unfinished(folder, e);
        }
        if (isDiskFull(e)) {
            return new StoreUnavailableException(
                    folder + " cannot be opened: the disk is full; free some space there", e);
        }
        if (isDamage(e)) {
            return damaged(folder, e);
        }
        return new StoreException(folder + " cannot be opened: " + text + "; check its permissions and its disk", e);
    }

    static StoreException alreadyOpen(StoreFolder folder, Exception e) {
        return new StoreException(
                folder
                        + " is open in this process already, perhaps in another application; use that store, or close it first",
                e);
    }

    /** Returns the exception for reading a store that another process is creating, or was killed while creating. */
    static StoreUnavailableException unfinished(StoreFolder folder, @Nullable Exception e) {
        return new StoreUnavailableException(
                folder + " is a store whose creation is not finished; try again, or open it for writing to finish it",
                e);
    }

    static StoreException reading(StoreFolder folder, RocksDBException e) {
        return isDamage(e)
                ? damaged(folder, e)
                : new StoreUnavailableException(folder + " cannot be read: " + e.getMessage() + DISK_OR_FILES, e);
    }

    static StoreException backup(StoreFolder folder, RocksDBException e) {
        return isDamage(e)
                ? damaged(folder, e)
                : new StoreUnavailableException(
                        "no backup of " + folder + " was made: " + e.getMessage()
                                + "; check the disks of both folders and their free space",
                        e);
    }

    static UnknownOutcomeException writing(StoreFolder folder, RocksDBException e) {
        return new UnknownOutcomeException(
                "a write to " + folder + " failed: "
                        + (isDiskFull(e) ? FREE_SPACE : e.getMessage() + "; check its disk")
                        + "; it may have been written or not",
                e);
    }

    /** Returns the exception for a write refused because an earlier one met a full disk and space is still short. */
    static StoreUnavailableException diskStillFull(StoreFolder folder, long freeBytes, long neededBytes) {
        return new StoreUnavailableException("nothing can be written to " + folder + ": " + FREE_SPACE + " ("
                + freeBytes + " bytes are free, " + neededBytes + " are needed)");
    }

    /** Returns the exception for a failed reopening. Unless the database is damaged, the next call tries again. */
    static StoreException reopening(StoreFolder folder, RocksDBException e) {
        StoreException fault = opening(folder, e);
        return isDamage(e)
                ? fault
                : new StoreUnavailableException(
                        fault.getMessage() + "; it was open before, and the next call tries again", e);
    }

    static StoreException closed(StoreFolder folder) {
        return new StoreException("the store at " + folder + " is closed; open it again");
    }

    static StoreException readOnly(StoreFolder folder) {
        return new StoreException(
                folder + " was opened with readonly=true; open it without this option to write or to back it up");
    }

    static StoreException damaged(StoreFolder folder, RocksDBException e) {
        return new StoreException(
                "the database at " + folder + " is damaged: " + e.getMessage() + "; restore it from a backup", e);
    }

    static boolean isDiskFull(RocksDBException e) {
        Status status = e.getStatus();
        return status != null && status.getSubCode() == Status.SubCode.NoSpace;
    }

    /** Returns whether a write failed before RocksDB tried to sync it. */
    static boolean isBeforeSync(RocksDBException e) {
        return String.valueOf(e.getMessage()).startsWith("While appending to file");
    }

    static boolean isDamage(RocksDBException e) {
        Status status = e.getStatus();
        return status != null && status.getCode() == Status.Code.Corruption;
    }
}
