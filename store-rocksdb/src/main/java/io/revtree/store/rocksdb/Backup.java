package io.revtree.store.rocksdb;

import io.revtree.store.KvStore;
import io.revtree.store.StoreException;
import io.revtree.store.internal.BackupTagger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.ServiceLoader;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies an open database to a new folder, which can be opened as a store. RocksDB calls such a copy a checkpoint.
 *
 * <p>The folder gets its name last, after all checksums were compared. So a folder of that name never has only a part of
 * a backup.
 */
final class Backup {

    private static final Logger LOG = LoggerFactory.getLogger(Backup.class);
    private static final long CACHE_BYTES = 1L << 20;

    /**
     * Beginnings of the refs that a backup leaves out. A reconciler without its lease is paused, and so does not send an old state to its
     * devices. Old deadlines would roll back commits that were confirmed since.
     */
    private static final List<String> LEFT_OUT = List.of("leases/", "heads/~deadlines", "tags/~deadline/");

    private final Database database;

    Backup(Database database) {
        this.database = database;
    }

    void writeTo(Path target) {
        Path folder = target.toAbsolutePath().normalize();
        Path parent = folder.getParent();
        if (parent == null || Files.exists(folder)) {
            throw new StoreException(folder + " exists already; name a new folder for the backup");
        }
        try {
            Files.createDirectories(parent);
            Path unfinished = Files.createTempDirectory(parent, folder.getFileName() + ".unfinished-");
            try (var temporary = new TemporaryFolder(unfinished)) {
                StoreFolder copy = new StoreFolder(temporary.path().resolve("store"));
                checked(database, handles -> handles.checkpoint(copy.path()));
                copy.writeMarker();
                boolean hasTooMuch;
                Database written = new SecondaryDatabase(copy, CACHE_BYTES);
                try (KvStore store = RocksDbStore.open(written, true)) {
                    checked(written, RocksHandles::verifyChecksums);
                    hasTooMuch = LEFT_OUT.stream()
                            .anyMatch(prefix -> !store.listRefs(prefix).isEmpty());
                }
                if (hasTooMuch) {
                    removeLeftOut(copy);
                }
                Files.move(copy.path(), folder, StandardCopyOption.ATOMIC_MOVE);
            }
            StoreFolder.force(parent);
            if (sharesFileSystem(folder)) {
                LOG.warn(
                        "The backup {} shares the files of {}, and is lost with them; copy it to another disk",
                        folder,
                        database.folder());
            }
        } catch (IOException e) {
            throw new StoreException(
                    "a backup cannot be written to " + folder + ": " + e + "; check the disk and the permissions", e);
        }
    }

    private boolean sharesFileSystem(Path backup) {
        try {
            return Files.getFileStore(backup)
                    .equals(Files.getFileStore(database.folder().path()));
        } catch (IOException e) {
            return false; // some containers hide their mounts
        }
    }

    private static void removeLeftOut(StoreFolder copy) {
        try (KvStore written = RocksDbStore.open(new PrimaryDatabase(copy, CACHE_BYTES), true)) {
            ServiceLoader.load(BackupTagger.class, Backup.class.getClassLoader())
                    .forEach(tagger -> tagger.tagUnconfirmed(written));
            for (String prefix : LEFT_OUT) {
                written.listRefs(prefix).forEach((ref, value) -> {
                    boolean _ = written.compareAndSetRef(ref, value, null);
                });
            }
        }
    }

    private interface Step {
        void run(RocksHandles handles) throws RocksDBException;
    }

    private void checked(Database opened, Step step) {
        opened.withHandles(handles -> {
            try {
                step.run(handles);
                return true;
            } catch (RocksDBException e) {
                throw RocksDbFaults.backup(database.folder(), e);
            }
        });
    }
}
