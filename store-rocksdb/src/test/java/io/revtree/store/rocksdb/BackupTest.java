package io.revtree.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A backup of an open store")
class BackupTest {

    @TempDir
    Path folder;

    private Path store;
    private Path backup;

    @BeforeEach
    void name() {
        store = folder.resolve("store");
        backup = folder.resolve("backups/monday");
    }

    private static void assertWhole(KvStore store, long from, long to) {
        assertThat(SampleCommits.last(store, "main")).isBetween(from, to);
        for (long number = 1; number <= SampleCommits.last(store, "main"); number++) {
            assertThat(store.readBlobs(SampleCommits.blobs("main", number).keySet()))
                    .containsExactlyInAnyOrderEntriesOf(SampleCommits.blobs("main", number));
        }
    }

    @Test
    @DisplayName("made while a thread commits has all earlier commits, each whole, and replaces the lost store")
    @Tag("ci")
    void isMadeWhileTheStoreIsWritten() throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        AtomicLong acknowledged = new AtomicLong();
        AtomicBoolean ends = new AtomicBoolean();
        long before;
        long after;
        try (KvStore open = KvStores.open("rocksdb:" + store)) {
            Future<?> writer = thread.submit(() -> {
                while (!ends.get()) {
                    assertThat(SampleCommits.publish(open, "main", acknowledged.get() + 1))
                            .isTrue();
                    acknowledged.incrementAndGet();
                }
            });
            while (acknowledged.get() < 50) {
                Thread.onSpinWait();
            }
            before = acknowledged.get();
            RocksDbStoreProvider.backup(open, backup);
            after = acknowledged.get() + 1;
            ends.set(true);
            writer.get();
            assertWhole(open, acknowledged.get(), acknowledged.get());
        } finally {
            thread.shutdownNow();
        }

        Files.move(store, folder.resolve("lost"));
        Files.move(backup, store);
        try (KvStore restored = KvStores.open("rocksdb:" + store)) {
            assertWhole(restored, before, after);
            assertThat(SampleCommits.publish(restored, "main", SampleCommits.last(restored, "main") + 1))
                    .isTrue();
        }
    }

    @Test
    @DisplayName("does not change with the store, nor the store with it")
    void isIndependentOfTheStore() {
        try (KvStore open = KvStores.open("rocksdb:" + store)) {
            SampleCommits.publish(open, "main", 1);
            RocksDbStoreProvider.backup(open, backup);
            open.deleteBlobs(SampleCommits.blobs("main", 1).keySet(), open.moment());
            SampleCommits.publish(open, "main", 2);
            try (KvStore copy = KvStores.open("rocksdb:" + backup)) {
                assertWhole(copy, 1, 1);
                copy.deleteBlobs(SampleCommits.blobs("main", 2).keySet(), copy.moment());
            }
            assertThat(SampleCommits.last(open, "main")).isEqualTo(2);
            assertThat(open.readBlobs(SampleCommits.blobs("main", 2).keySet())).hasSize(7);
        }
    }

    @Test
    @DisplayName("has no leases, so that the reconcilers of a restored store are paused")
    void hasNoLeases() {
        try (KvStore open = KvStores.open("rocksdb:" + store)) {
            SampleCommits.publish(open, "main", 1);
            assertThat(open.compareAndSetRef("leases/reconciler/push", null, new byte[] {1}))
                    .isTrue();
            RocksDbStoreProvider.backup(open, backup);
            assertThat(open.listRefs("leases/")).hasSize(1);
        }
        try (KvStore copy = KvStores.open("rocksdb:" + backup + "?readonly=true")) {
            assertThat(copy.listRefs("leases/")).isEmpty();
            assertWhole(copy, 1, 1);
        }
    }

    @Test
    @DisplayName("has no deadlines, so that a restored store takes no commit back")
    void hasNoDeadlines() {
        List<String> refs = List.of("heads/~deadlines", "tags/~deadline/1/since");
        try (KvStore open = KvStores.open("rocksdb:" + store)) {
            SampleCommits.publish(open, "main", 1);
            assertThat(refs).allMatch(ref -> open.compareAndSetRef(ref, null, new byte[] {1}));
            RocksDbStoreProvider.backup(open, backup);
            assertThat(open.listRefs("").keySet()).containsAll(refs);
        }
        try (KvStore copy = KvStores.open("rocksdb:" + backup + "?readonly=true")) {
            assertThat(copy.listRefs("").keySet()).doesNotContainAnyElementsOf(refs);
            assertWhole(copy, 1, 1);
        }
    }

    @Test
    @DisplayName("is refused if a table is damaged, and leaves no files behind")
    void isRefusedIfATableIsDamaged() throws Exception {
        try (KvStore open = KvStores.open("rocksdb:" + store)) {
            SampleCommits.publish(open, "main", 1);
        }
        try (Stream<Path> files = Files.list(store)) {
            for (Path table :
                    files.filter(file -> file.toString().endsWith(".sst")).toList()) {
                byte[] bytes = Files.readAllBytes(table);
                bytes[10] ^= 1;
                Files.write(table, bytes);
            }
        }
        try (KvStore open = KvStores.open("rocksdb:" + store)) {
            assertThatThrownBy(() -> RocksDbStoreProvider.backup(open, backup))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining(store + " is damaged");
            assertThat(backup.getParent()).isEmptyDirectory();
        }
    }

    @Test
    @DisplayName("is refused if its folder exists, or if the store is another one or only open for reading")
    void isRefusedIfItCannotBeMade() throws Exception {
        Files.createDirectories(backup);
        try (KvStore open = KvStores.open("rocksdb:" + store)) {
            assertThatThrownBy(() -> RocksDbStoreProvider.backup(open, backup))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining(backup + " exists already");
            assertThatThrownBy(() -> RocksDbStoreProvider.backup(open, store.resolve("REVTREE/x")))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("cannot be written");
        }
        try (KvStore reader = KvStores.open("rocksdb:" + store + "?readonly=true")) {
            assertThatThrownBy(() -> RocksDbStoreProvider.backup(reader, folder.resolve("x")))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("readonly=true");
        }
        try (KvStore other = new io.revtree.store.tck.ForwardingStore(KvStores.open("rocksdb:" + store)) {}) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> RocksDbStoreProvider.backup(other, folder.resolve("x")))
                    .withMessageContaining("ConfigRoot.copy");
        }
    }
}
