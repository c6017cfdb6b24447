package io.revtree.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("On a full disk")
@Tag("ci")
class FullDiskTest {

    private static final int DISK_MEGABYTES = 48;

    @TempDir
    Path folder;

    private Path disk;
    private Path ballast;

    @BeforeEach
    void mountASmallDisk() throws Exception {
        disk = Files.createDirectory(folder.resolve("disk"));
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=" + DISK_MEGABYTES + "m", "tmpfs", disk.toString()),
                "only root can mount a small disk");
        ballast = Files.write(disk.resolve("ballast"), new byte[16 << 20]);
    }

    @AfterEach
    void unmount() throws Exception {
        run("umount", disk.toString());
    }

    private static boolean run(String... command) throws InterruptedException {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    @DisplayName(
            "a write has an unknown outcome, later writes are refused, reads work, and writes work again once there is space")
    void writesAgainOnceThereIsSpace() throws Exception {
        String url = "rocksdb:" + disk.resolve("store");
        long last = 0;
        try (KvStore store = KvStores.open(url)) {
            Throwable fault = null;
            while (fault == null) {
                long next = last + 1;
                fault = catchThrowable(() -> SampleCommits.publish(store, "main", next));
                last = fault == null ? next : last;
            }
            assertThat(fault)
                    .isInstanceOf(UnknownOutcomeException.class)
                    .message()
                    .contains(disk.resolve("store").toString(), "disk is full", "free some space");
            assertThatThrownBy(() -> store.writeBlobs(SampleCommits.blob("refused")))
                    .isInstanceOf(StoreUnavailableException.class)
                    .message()
                    .contains(disk.resolve("store").toString(), "disk is full", "free some space");
            assertThat(SampleCommits.last(store, "main")).isEqualTo(last);
            assertThat(store.readBlobs(SampleCommits.blobs("main", last).keySet()))
                    .hasSize(7);

            Files.delete(ballast);
            store.writeBlobs(SampleCommits.blob("accepted"));
            assertThat(SampleCommits.last(store, "main")).isBetween(last, last + 1);
            last = SampleCommits.last(store, "main");
            for (int i = 0; i < 500; i++) {
                assertThat(SampleCommits.publish(store, "main", ++last)).isTrue();
            }
        }
        try (KvStore store = KvStores.open(url)) {
            assertThat(SampleCommits.last(store, "main")).isEqualTo(last);
            for (long number = 1; number <= last; number++) {
                assertThat(store.readBlobs(SampleCommits.blobs("main", number).keySet()))
                        .as("commit %s of %s", number, last)
                        .hasSize(7);
            }
        }
    }

    @Test
    @DisplayName("a moment is not given, which leaves no write in doubt")
    void givesNoMoment() throws Exception {
        try (KvStore store = KvStores.open("rocksdb:" + disk.resolve("store"))) {
            fillDisk();
            Throwable fault = null;
            while (fault == null) { // the last page of the log has some room
                fault = catchThrowable(store::moment);
            }
            assertThat(fault).isInstanceOf(StoreUnavailableException.class).hasMessageContaining("disk is full");
        }
    }

    @Test
    @DisplayName("a log whose sync has failed is not synced again, but written into tables")
    void aFailedSyncIsNotRepeated() throws Exception {
        Path folder = disk.resolve("store");
        Path more = Files.write(disk.resolve("more"), new byte[16 << 20]);
        try (KvStore store = KvStores.open("rocksdb:" + folder)) {
            long last = fill(store);
            Files.delete(ballast);
            Files.delete(more);
            // A log that cannot be synced, for the store; RocksDB ignores the name.
            Path broken = Files.createSymbolicLink(folder.resolve("broken.log"), folder.resolve("nowhere"));
            assertThatThrownBy(() -> store.writeBlobs(SampleCommits.blob("refused")))
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining("cannot be synced");
            Files.delete(broken);
            store.writeBlobs(SampleCommits.blob("accepted"));
            assertThat(new StoreFolder(folder).logBytes()).isLessThan(1 << 20);
            assertThat(SampleCommits.last(store, "main")).isBetween(last, last + 1);
        }
    }

    /** Commits until the disk is full. Returns the number of the last commit that was acknowledged. */
    private static long fill(KvStore store) {
        for (long last = 0; ; last++) {
            long next = last + 1;
            if (catchThrowable(() -> SampleCommits.publish(store, "main", next)) != null) {
                return last;
            }
        }
    }

    private Path fillDisk() throws IOException {
        long free = Files.getFileStore(disk).getUsableSpace();
        Path filler = disk.resolve("filler");
        try (var out = Files.newOutputStream(filler)) {
            for (long written = 0; written < free; written += 4096) {
                out.write(new byte[4096]);
            }
        }
        return filler;
    }

    @Test
    @DisplayName("a store opens with less free space than the size of its log, and has all acknowledged commits")
    void opensWithLessFreeSpaceThanItsLog() throws Exception {
        String url = "rocksdb:" + disk.resolve("store");
        long last;
        try (KvStore store = KvStores.open(url)) {
            last = fill(store);
        }
        Files.delete(ballast);
        try (KvStore store = KvStores.open(url)) {
            assertThat(Files.getFileStore(disk).getUsableSpace())
                    .isLessThan(new StoreFolder(disk.resolve("store")).logBytes());
            assertThat(SampleCommits.last(store, "main")).isBetween(last, last + 1);
            assertThat(SampleCommits.publish(store, "main", SampleCommits.last(store, "main") + 1))
                    .isTrue();
            assertThat(store.readBlobs(SampleCommits.blobs("main", last).keySet()))
                    .hasSize(7);
        }
    }

    @Test
    @DisplayName("a store is not created, and the exception says why")
    void isNotCreated() throws Exception {
        Path filler = fillDisk();
        assertThatThrownBy(() -> KvStores.open("rocksdb:" + disk.resolve("store")))
                .isInstanceOf(io.revtree.store.StoreException.class)
                .message()
                .contains(disk.resolve("store").toString(), "free");
        Files.delete(filler);
        KvStores.open("rocksdb:" + disk.resolve("store")).close();
    }
}
