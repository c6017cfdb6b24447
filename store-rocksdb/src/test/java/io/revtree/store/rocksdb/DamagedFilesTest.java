package io.revtree.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A RocksDB store with a changed byte in each table")
@Tag("ci")
class DamagedFilesTest {

    private static final int COMMITS = 20;

    /** A position in the first block of a table, which has the first keys. */
    private static final int DAMAGED_OFFSET = 10;

    @TempDir
    Path folder;

    private final Set<BlobId> ids = new HashSet<>();

    @BeforeEach
    void damage() throws Exception {
        try (KvStore store = KvStores.open("rocksdb:" + folder)) {
            for (int number = 1; number <= COMMITS; number++) {
                assertThat(SampleCommits.publish(store, "main", number)).isTrue();
                ids.addAll(SampleCommits.blobs("main", number).keySet());
            }
        }
        for (Path table : tables()) {
            byte[] bytes = Files.readAllBytes(table);
            bytes[DAMAGED_OFFSET] ^= 1;
            Files.write(table, bytes);
        }
    }

    private List<Path> tables() throws Exception {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".sst")).toList();
        }
    }

    private void assertDamaged(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isExactlyInstanceOf(StoreException.class)
                .message()
                .contains("the database at " + folder + " is damaged", ".sst", "restore it from a backup");
    }

    @Test
    @DisplayName("reports damage when it reads there, and never a missing blob")
    void reportsDamage() {
        try (KvStore store = KvStores.open("rocksdb:" + folder)) {
            assertDamaged(() -> store.readBlobs(ids));
            assertDamaged(() -> store.scanBlobs().forEach(id -> {}));
            assertDamaged(() -> store.readRef(SampleCommits.ref("main")));
            assertDamaged(() -> store.listRefs(""));
            assertDamaged(() -> SampleCommits.publish(store, "main", COMMITS + 1));
        }
    }

    @Test
    @DisplayName("reports damage to a reader with readonly=true")
    void reportsDamageToReaders() {
        try (KvStore store = KvStores.open("rocksdb:" + folder + "?readonly=true")) {
            assertDamaged(() -> store.readBlobs(ids));
            assertDamaged(() -> store.readRef(SampleCommits.ref("main")));
        }
    }

    @Test
    @DisplayName("deletes no blob if it cannot read when the blob was written")
    void deletesNoBlobOfUnknownAge() {
        try (KvStore store = KvStores.open("rocksdb:" + folder)) {
            assertDamaged(() -> store.deleteBlobs(ids, store.moment()));
            assertDamaged(() -> store.readBlobs(ids));
        }
    }

    @Test
    @DisplayName("refuses all writes after RocksDB has found the damage in a compaction")
    void refusesWritesAfterCompactionFindsDamage() {
        AtomicInteger written = new AtomicInteger();
        // Each opening with a write leaves a table, and RocksDB merges four tables.
        for (int opened = 1; opened < 4; opened++) {
            try (KvStore store = KvStores.open("rocksdb:" + folder)) {
                store.writeBlobs(SampleCommits.blob("blob " + written.incrementAndGet()));
            }
        }
        try (KvStore store = KvStores.open("rocksdb:" + folder)) {
            ThrowingCallable write = () -> store.writeBlobs(SampleCommits.blob("blob " + written.incrementAndGet()));
            Throwable fault = null;
            while (fault == null) {
                fault = catchThrowable(write);
            }
            assertDamaged(write);
            assertThat(store.readBlobs(List.of(SampleCommits.id("blob 1")))).hasSize(1);
        }
    }

    @Test
    @DisplayName("still reads undamaged blobs")
    void readsUndamagedBlobs() {
        try (KvStore store = KvStores.open("rocksdb:" + folder)) {
            BlobId last = ids.stream()
                    .max(java.util.Comparator.comparing(BlobId::toString))
                    .orElseThrow();
            assertThat(store.readBlobs(List.of(last, SampleCommits.id("absent"))))
                    .containsOnlyKeys(last);
        }
    }
}
