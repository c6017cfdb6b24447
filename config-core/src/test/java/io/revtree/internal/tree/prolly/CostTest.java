package io.revtree.internal.tree.prolly;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Rounds;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cost of maps in objects, bytes and store calls. Nothing here measures time. */
@Tag("ci")
class CostTest {

    private static final int RECORDS = 100_000;
    private static final int RECORD_BYTES = 100;

    private static Map<Key, TestValue> records(int count, int seed) {
        Map<Key, TestValue> content = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            content.put(TestMaps.key(i, seed), TestValue.of(i, RECORD_BYTES));
        }
        return content;
    }

    @Test
    void aHundredThousandRecordsAndTheirUpdatesStaySmallForAnyKeys() {
        long objects = 0;
        double updateBytes = 0;
        double updateObjects = 0;
        int seeds = Rounds.of(4);
        for (int seed = 1; seed <= seeds; seed++) {
            try (TestMaps bench = new TestMaps()) {
                Map<Key, TestValue> content = records(RECORDS, seed);
                ProllyMap<TestValue> map = bench.of(content);
                Map<BlobId, byte[]> fresh = bench.write(map, null);
                objects += fresh.size();
                assertThat(fresh.values().stream()
                                        .mapToLong(blob -> blob.length)
                                        .sum()
                                / RECORDS)
                        .isLessThan(140);

                Random random = new Random(seed);
                List<Key> keys = List.copyOf(content.keySet());
                int updates = 1_000;
                for (int i = 0; i < updates; i++) {
                    Key key = keys.get(random.nextInt(keys.size()));
                    ProllyMap<TestValue> next =
                            map.apply(List.of(new MapEdit<>(key, TestValue.of(RECORDS + i, RECORD_BYTES))));
                    ObjectBatch batch = new ObjectBatch();
                    next.collectNew(map, batch);
                    batch.stored();
                    updateBytes += batch.bytes() / (double) updates / seeds;
                    updateObjects += batch.size() / (double) updates / seeds;
                }
            }
        }
        // A commit also writes its node and itself, about 0.6 KB.
        assertThat(objects / seeds).isLessThanOrEqualTo(8_000);
        assertThat(updateBytes).isLessThanOrEqualTo(5_900);
        assertThat(updateObjects).isLessThanOrEqualTo(5);
    }

    @Test
    void anInsertOrRemovalRewritesFewChunks() {
        try (TestMaps bench = new TestMaps()) {
            ProllyMap<TestValue> map = bench.of(records(20_000, 1));
            bench.write(map, null);
            int most = 0;
            double mean = 0;
            int rounds = 1_000;
            for (int i = 0; i < rounds; i++) {
                Key key = TestMaps.key(i % 2 == 0 ? 20_000 + i : i, 1);
                ProllyMap<TestValue> next =
                        map.apply(List.of(new MapEdit<>(key, i % 2 == 0 ? TestValue.of(i, RECORD_BYTES) : null)));
                int written = bench.write(next, map).size();
                most = Math.max(most, written);
                mean += written / (double) rounds;
                map = next;
            }
            assertThat(mean).isLessThan(6);
            assertThat(most).isLessThan(25);
        }
    }

    /** Store that counts reads of blobs. */
    private static KvStore counting(KvStore store, AtomicInteger reads, AtomicInteger blobs) {
        return (KvStore) Proxy.newProxyInstance(
                KvStore.class.getClassLoader(), new Class<?>[] {KvStore.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("readBlobs")) {
                        reads.incrementAndGet();
                        blobs.addAndGet(((Collection<?>) arguments[0]).size());
                    }
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @Test
    void scanningANewMapTakesFewCallsAndReadingAPageOfALargeMapTakesFewBlobs() {
        AtomicInteger reads = new AtomicInteger();
        AtomicInteger blobs = new AtomicInteger();
        try (TestMaps bench = new TestMaps()) {
            ProllyMap<TestValue> fresh = bench.of(records(RECORDS, 1));
            int objects = bench.write(fresh, null).size();
            KvStore counting = counting(bench.store, reads, blobs);

            TestMaps scanning = new TestMaps(counting, ChunkRules.DEFAULT, TestMaps.CACHE_BYTES);
            assertThat(TestMaps.content(scanning.reread(fresh))).hasSize(RECORDS);
            assertThat(blobs).hasValueLessThanOrEqualTo(objects + 5);
            assertThat(reads).hasValueLessThan(objects / 30);

            reads.set(0);
            blobs.set(0);
            TestMaps cacheless = new TestMaps(counting, ChunkRules.DEFAULT, 0);
            assertThat(TestMaps.content(cacheless.reread(fresh))).hasSize(RECORDS);
            assertThat(blobs).hasValueLessThan(objects + objects / 10);
            assertThat(reads).hasValueLessThan(objects / 30);

            reads.set(0);
            blobs.set(0);
            TestMaps paging = new TestMaps(counting, ChunkRules.DEFAULT, TestMaps.CACHE_BYTES);
            MapCursor<TestValue> cursor = paging.reread(fresh).cursorAfter(TestMaps.key(500, 1));
            for (int i = 0; i < 10; i++) {
                assertThat(cursor.next()).isTrue();
            }
            assertThat(blobs).hasValueLessThan(15);
        }
    }

    @Test
    void linkedValuesOfAScanAreReadInBatches() {
        AtomicInteger reads = new AtomicInteger();
        AtomicInteger blobs = new AtomicInteger();
        try (TestMaps bench = new TestMaps()) {
            TreeMap<Key, TestValue> content = new TreeMap<>();
            for (int i = 0; i < 1_000; i++) {
                content.put(TestMaps.key(i, 1), TestValue.of(i, 300));
            }
            ProllyMap<TestValue> fresh = bench.of(content);
            bench.write(fresh, null);
            TestMaps scanning =
                    new TestMaps(counting(bench.store, reads, blobs), ChunkRules.DEFAULT, TestMaps.CACHE_BYTES);
            assertThat(TestMaps.content(scanning.reread(fresh))).isEqualTo(content);
            assertThat(reads).hasValueLessThan(120);
        }
    }

    @Test
    void aDiffReadsOnlyChunksThatDiffer() {
        AtomicInteger reads = new AtomicInteger();
        AtomicInteger blobs = new AtomicInteger();
        try (TestMaps bench = new TestMaps()) {
            ProllyMap<TestValue> map = bench.of(records(RECORDS, 1));
            bench.write(map, null);
            TreeMap<Key, TestValue> edits = new TreeMap<>();
            for (int i = 0; i < 10; i++) {
                edits.put(TestMaps.key(i * 9_999, 1), TestValue.of(-i, 5));
            }
            ProllyMap<TestValue> next = TestMaps.apply(map, new TreeMap<>(edits));
            bench.write(next, map);
            TestMaps other =
                    new TestMaps(counting(bench.store, reads, blobs), ChunkRules.DEFAULT, TestMaps.CACHE_BYTES);
            List<Key> found = new ArrayList<>();
            Iterator<Difference<TestValue>> diff = other.reread(map).diff(other.reread(next));
            diff.forEachRemaining(difference -> found.add(difference.key()));
            assertThat(found).containsExactlyElementsOf(edits.keySet());
            assertThat(blobs).hasValueLessThan(2 * 5 * 10);
            assertThat(reads).hasValueLessThan(40);
        }
    }

    @Test
    void readingEverythingKeepsTheCacheWithinItsBound() {
        long bound = 4 << 20;
        try (TestMaps bench = new TestMaps()) {
            ProllyMap<TestValue> fresh = bench.of(records(RECORDS, 1));
            bench.write(fresh, null);
            TestMaps small = new TestMaps(bench.store, ChunkRules.DEFAULT, bound);
            MapCursor<TestValue> cursor = small.reread(fresh).cursor();
            int count = 0;
            while (cursor.next()) {
                assertThat(cursor.value().body()).hasSize(RECORD_BYTES);
                if (count++ % 1_000 == 0) {
                    assertThat(small.loader.reader().cachedBytes()).isLessThan(bound + 100_000);
                }
            }
            assertThat(count).isEqualTo(RECORDS);
            assertThat(small.loader.reader().cachedBytes()).isGreaterThan(bound / 4);
        }
    }

    @Test
    void writtenObjectsAreNoLongerKeptByTheMap() {
        try (TestMaps bench = new TestMaps(KvStores.open("memory:"), ChunkRules.DEFAULT, 0)) {
            ProllyMap<TestValue> map = bench.of(records(2_000, 1));
            ProllyMap<TestValue> next = map;
            Random random = new Random(1);
            bench.write(map, null);
            for (int i = 0; i < 50; i++) {
                next = map.apply(List.of(new MapEdit<>(TestMaps.key(random.nextInt(2_000), 1), TestValue.of(i, 40))));
                bench.write(next, map);
                map = next;
            }
            List<Object> kept = new ArrayList<>();
            Chunk root = TestMaps.root(next);
            for (int i = 0; i < root.count(); i++) {
                if (root.slot(i) instanceof Chunk chunk) {
                    kept.add(chunk);
                }
            }
            assertThat(kept).isEmpty();
        }
    }
}
