package io.revtree.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Several stores of one process")
@Tag("ci")
class SeveralStoresTest {

    private static final long MIB = 1L << 20;
    private static final long CACHE_BYTES = 3 * MIB;
    private static final int BLOBS_PER_MIB = 16;

    @TempDir
    Path folder;

    private final List<PrimaryDatabase> databases = new ArrayList<>();
    private final List<KvStore> stores = new ArrayList<>();

    private KvStore open(String name) {
        PrimaryDatabase database = new PrimaryDatabase(StoreFolder.forWriting(folder.resolve(name), true), CACHE_BYTES);
        databases.add(database);
        KvStore store = RocksDbStore.open(database, false);
        stores.add(store);
        return store;
    }

    @AfterEach
    void close() {
        stores.forEach(KvStore::close);
    }

    private static Map<BlobId, byte[]> mebibyte(int number) {
        Random random = new Random(number);
        Map<BlobId, byte[]> blobs = new HashMap<>();
        for (int i = 0; i < BLOBS_PER_MIB; i++) {
            byte[] content = new byte[(int) MIB / BLOBS_PER_MIB];
            random.nextBytes(content);
            blobs.put(BlobId.of(random.nextLong(), number, 0, i), content);
        }
        return blobs;
    }

    @Test
    @DisplayName(
            "share one limit for new data in memory: the one with the most writes it to its disk, even if it is idle")
    void shareALimitForNewData() {
        int mebibytes = 40;
        for (int number = 0; number < 4; number++) {
            KvStore store = open("store" + number);
            for (int i = 0; i < mebibytes; i++) {
                store.writeBlobs(mebibyte(i));
            }
        }
        long memoryBytes =
                databases.stream().mapToLong(PrimaryDatabase::memtableBytes).sum();
        assertThat(memoryBytes).isLessThan(MemtableLimit.BYTES_MAX + 8 * MIB);
        for (KvStore store : stores) {
            assertThat(store.scanBlobs()).hasSize(mebibytes * BLOBS_PER_MIB);
        }
    }

    @Test
    @DisplayName("share one cache, which their data together cannot exceed")
    void shareACache() {
        for (String name : List.of("a", "b")) {
            KvStore store = open(name);
            for (int i = 0; i < 4; i++) {
                store.writeBlobs(mebibyte(i));
            }
            store.close();
        }
        try (SharedCache cache = SharedCache.open(CACHE_BYTES)) {
            for (String name : List.of("a", "b")) {
                KvStore store = open(name);
                for (int i = 0; i < 4; i++) {
                    assertThat(store.readBlobs(mebibyte(i).keySet())).hasSize(BLOBS_PER_MIB);
                }
            }
            assertThat(cache.cache().getUsage()).isBetween(CACHE_BYTES / 2, CACHE_BYTES);
        }
    }
}
