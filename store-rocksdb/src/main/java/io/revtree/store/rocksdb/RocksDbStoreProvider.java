package io.revtree.store.rocksdb;

import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.KvStore;
import io.revtree.store.KvStoreProvider;
import io.revtree.store.StoreException;
import io.revtree.store.StoreOption;
import io.revtree.store.StoreUrl;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * Opens {@code rocksdb:PATH}, a folder on this machine with one durable store. Creates the store if it does not exist,
 * except with {@code create=false}.
 *
 * <p>Only one process can have a store open for writing, and only once. Any number of processes can read it meanwhile
 * with {@code readonly=true}. A reader sees the state as of its last read of a ref; its {@code toString} names that
 * time.
 *
 * <p>Open stores take memory outside the heap: the {@code cache}, which all stores of a process with the same size
 * share, and up to about 200 MB for the new data of all of them.
 */
public final class RocksDbStoreProvider implements KvStoreProvider {

    private static final long CACHE_BYTES = 64L << 20;
    private static final long CACHE_BYTES_MIN = 1L << 20;
    private static final long CACHE_BYTES_MAX = 1L << 40;

    @Override
    public Set<String> schemes() {
        return Set.of("rocksdb");
    }

    @Override
    public List<StoreOption> options() {
        return List.of(
                new StoreOption(
                        "sync",
                        "whether a write returns only when it is on disk; without it, a power cut may lose the last writes",
                        "true"),
                new StoreOption("create", "whether to create the store if it does not exist", "true"),
                new StoreOption(
                        "readonly",
                        "whether to open the store for reading only, also while another process writes it",
                        "false"),
                new StoreOption("cache", "size of the read cache, in memory outside the heap", "64MiB"));
    }

    @Override
    public KvStore open(StoreUrl url) {
        Path path = path(url);
        long cacheBytes = url.bytes("cache", CACHE_BYTES, CACHE_BYTES_MIN, CACHE_BYTES_MAX);
        boolean sync = url.flag("sync", true);
        Database database = url.flag("readonly", false)
                ? new SecondaryDatabase(StoreFolder.forReading(path), cacheBytes)
                : new PrimaryDatabase(StoreFolder.forWriting(path, url.flag("create", true)), cacheBytes);
        return RocksDbStore.open(database, sync);
    }

    /**
     * Makes a backup of a store that this process has open, while it is read and written. The backup is a store of its
     * own, with everything that was acknowledged before the call: to restore it, put the folder in the place of the lost
     * one, or open it with {@code rocksdb:FOLDER}. All checksums are compared before this method returns. The
     * refs {@code leases/…} are left out, so that the reconcilers of a restored tree are paused. So are deadlines: a commit that
     * waits for its confirmation is permanent in the backup, and gets the tag {@code unconfirmed/ID} if {@code config-core} is present.
     *
     * <p>On the file system of the store, the backup shares the store's files, and takes little space at first. Only a
     * folder on another disk survives the loss of the disk.
     *
     * @param store the store, as {@link io.revtree.store.KvStores#open KvStores.open} has returned it
     * @param folder the folder for the backup, which must not exist; missing parents are created
     * @throws IllegalArgumentException if the store is not a RocksDB store
     * @throws StoreException if the folder exists or cannot be written, or if the store is damaged, closed, or open only
     *     for reading
     */
    public static void backup(KvStore store, Path folder) {
        if (!(store instanceof RocksDbStore opened)) {
            throw new IllegalArgumentException(store + " is not a RocksDB store; copy its tree with ConfigRoot.copy");
        }
        opened.backup(folder);
    }

    private static Path path(StoreUrl url) {
        if (url.hasAuthority()) {
            throw new InvalidStoreUrlException(
                    url + " names a host, but a RocksDB store is a folder of this machine; write"
                            + " rocksdb:./folder or rocksdb:/path/to/folder");
        }
        String path = url.path();
        if (path.isEmpty()) {
            throw new InvalidStoreUrlException(
                    url + " names no folder; write rocksdb:./folder or rocksdb:/path/to/folder");
        }
        try {
            return Path.of(path).toAbsolutePath().normalize();
        } catch (InvalidPathException e) {
            throw new InvalidStoreUrlException(
                    "the path of " + url + " is not valid on this system: " + e.getMessage(), e);
        }
    }
}
