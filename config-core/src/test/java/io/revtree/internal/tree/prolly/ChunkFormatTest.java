package io.revtree.internal.tree.prolly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.internal.tree.object.GoldenFile;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.store.BlobId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class ChunkFormatTest {

    private static Map<Key, TestValue> numbered(int count, int length) {
        Map<Key, TestValue> content = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            content.put(TestMaps.key(String.format("key-%05d", i)), TestValue.of(i, length));
        }
        return content;
    }

    @Test
    void theFormatOfChunksNeverChanges() {
        try (TestMaps bench = new TestMaps()) {
            ProllyMap<TestValue> leaf = bench.of(Map.of(
                    Key.of(new byte[0]),
                    new TestValue("inside".getBytes(StandardCharsets.UTF_8)),
                    TestMaps.key("a"),
                    new TestValue(new byte[0]),
                    TestMaps.key("b"),
                    TestValue.of(1, LeafValue.INSIDE_BYTES_MAX),
                    TestMaps.key("c"),
                    TestValue.of(2, LeafValue.INSIDE_BYTES_MAX + 1)));
            GoldenFile.check("chunk-leaf", TestMaps.root(leaf).stored());
            ProllyMap<TestValue> inner = bench.of(numbered(100, 10));
            GoldenFile.check("chunk-inner", TestMaps.root(inner).stored());
        }
    }

    @Test
    void theBoundariesOfChunksNeverChange() {
        try (TestMaps bench = new TestMaps()) {
            ByteWriter ids = new ByteWriter();
            for (int count : new int[] {1, 8, 9, 32, 33, 100, 1_000, 10_000}) {
                Chunk root = TestMaps.root(bench.of(numbered(count, 20)));
                ids.raw(root.id().toBytes());
            }
            GoldenFile.check("container-roots", ids.toByteArray());
        }
    }

    @Test
    void aRootOfUpTo256BytesWithItsLinksIsStoredInsideItsNode() {
        try (TestMaps bench = new TestMaps()) {
            // level, count, key, length, body
            ProllyMap<TestValue> at256 = bench.of(Map.of(TestMaps.key("k".repeat(59)), TestValue.of(1, 192)));
            assertThat(TestMaps.root(at256).insideBytes()).isEqualTo(256);
            assertThat(at256.rootLocation()).isInstanceOf(RootLocation.Inside.class);
            ProllyMap<TestValue> at257 = bench.of(Map.of(TestMaps.key("k".repeat(60)), TestValue.of(1, 192)));
            assertThat(at257.rootLocation()).isInstanceOf(RootLocation.Linked.class);
            // level, count, then key, no body, link
            ProllyMap<TestValue> linked = bench.of(Map.of(TestMaps.key("k".repeat(220)), TestValue.of(1, 193)));
            assertThat(TestMaps.root(linked).insideBytes()).isEqualTo(2 + 2 + 220 + 1 + 32);
            assertThat(linked.rootLocation()).isInstanceOf(RootLocation.Linked.class);
        }
    }

    @Test
    void aRootStoredInTheWrongPlaceIsDamage() {
        try (TestMaps bench = new TestMaps()) {
            ProllyMap<TestValue> small = bench.of(numbered(3, 5));
            StoredObject object = StoredObject.encode(
                    ObjectKind.CHUNK, List.of(), ((RootLocation.Inside) small.rootLocation()).body());
            bench.store.writeBlobs(Map.of(object.id(), object.stored()));
            assertThatThrownBy(() -> ProllyMap.linked(bench.loader, object.id()).size())
                    .isInstanceOf(CorruptObjectException.class)
                    .hasMessageContaining("inside");
            byte[] large = TestMaps.root(bench.of(numbered(8, 40))).body();
            assertThatThrownBy(() -> ProllyMap.inside(bench.loader, large, 0, large.length, List.of()))
                    .isInstanceOf(CorruptObjectException.class)
                    .hasMessageContaining("at most 256");
        }
    }

    @Test
    void aRootWithASingleLowerChunkIsDamage() {
        try (TestMaps bench = new TestMaps()) {
            ProllyMap<TestValue> map = bench.of(numbered(30, 50));
            bench.write(map, null);
            ByteWriter body = new ByteWriter();
            Key last = TestMaps.content(map).lastKey();
            body.u8(TestMaps.root(map).level() + 1);
            body.uvarint(1);
            body.bytes(last.bytes());
            body.uvarint(map.size());
            byte[] bytes = body.toByteArray();
            assertThatThrownBy(() -> ProllyMap.inside(
                            bench.loader,
                            bytes,
                            0,
                            bytes.length,
                            List.of(TestMaps.root(map).id())))
                    .isInstanceOf(CorruptObjectException.class)
                    .hasMessageContaining("single entry");
        }
    }

    @Test
    void aLowerChunkThatContradictsTheChunkAboveIsDamage() {
        try (TestMaps bench = new TestMaps()) {
            ProllyMap<TestValue> map = bench.of(numbered(60, 50));
            bench.write(map, null);
            Chunk root = TestMaps.root(map);
            for (int wrong = 0; wrong < 3; wrong++) {
                byte[] bytes = inner(root, wrong);
                ProllyMap<TestValue> damaged = ProllyMap.inside(bench.loader, bytes, 0, bytes.length, links(root));
                assertThatThrownBy(() -> TestMaps.content(damaged))
                        .as("wrong in way %d", wrong)
                        .isInstanceOf(CorruptObjectException.class)
                        .hasMessageContaining("not what the chunk above it says");
                assertThat(TestMaps.faults(damaged)).isNotEmpty();
            }
        }
    }

    /** Returns the body of an inner chunk with a wrong level, count or key. */
    private static byte[] inner(Chunk chunk, int wrong) {
        ByteWriter body = new ByteWriter();
        body.u8(chunk.level() + (wrong == 0 ? 1 : 0));
        body.uvarint(chunk.count());
        for (int i = 0; i < chunk.count(); i++) {
            byte[] key = chunk.key(i).bytes();
            body.bytes(wrong == 2 && i == 0 ? Arrays.copyOf(key, key.length + 1) : key);
            body.uvarint(chunk.sizeOf(i) + (wrong == 1 && i == 0 ? 1 : 0));
        }
        return body.toByteArray();
    }

    private static List<BlobId> links(Chunk chunk) {
        List<BlobId> links = new ArrayList<>();
        for (int i = 0; i < chunk.linkCount(); i++) {
            links.add(chunk.link(i));
        }
        return links;
    }

    @Test
    void chunksWithWrongBoundariesAreFound() {
        ChunkRules other = new ChunkRules(ChunkRules.DEFAULT.leaf(), ChunkRules.DEFAULT.inner(), 1, 2);
        try (TestMaps bench = new TestMaps();
                TestMaps salted = new TestMaps(bench.store, other, TestMaps.CACHE_BYTES)) {
            ProllyMap<TestValue> map = bench.of(numbered(500, 20));
            bench.write(map, null);
            assertThat(TestMaps.faults(map)).isEmpty();
            assertThat(TestMaps.content(salted.reread(map))).hasSize(500);
            assertThat(TestMaps.faults(salted.reread(map)))
                    .isNotEmpty()
                    .allSatisfy(fault -> assertThat(fault).containsAnyOf("should end", "should go on"));
        }
    }

    @Property(tries = 1500)
    void damagedBytesAreRefusedOrGiveAReadableChunk(@ForAll long seed) {
        Random random = new Random(seed);
        try (TestMaps bench = new TestMaps()) {
            StoredObject object = StoredObject.encode(ObjectKind.CHUNK, links(random), mutatedBody(bench, random));
            bench.store.writeBlobs(Map.of(object.id(), object.stored()));
            readAll(bench, ProllyMap.linked(bench.loader, object.id()));
            byte[] body = Arrays.copyOfRange(object.body(), object.bodyFrom(), object.bodyTo());
            try {
                assertThat(ProllyMap.linksTakenBy(body, 0, body.length)).isBetween(0, body.length);
                readAll(bench, ProllyMap.inside(bench.loader, body, 0, body.length, object.links()));
            } catch (CorruptObjectException e) {
                assertThat(e.getMessage()).isNotEmpty();
            }
        }
    }

    private static void readAll(TestMaps bench, ProllyMap<TestValue> map) {
        try {
            map.get(TestMaps.key("key-00003"));
            assertThat(TestMaps.content(map)).hasSize((int) map.size());
            TestMaps.apply(map, new TreeMap<>(Map.of(TestMaps.key("key-00003"), TestValue.of(9, 9))));
            bench.of(numbered(5, 5)).diff(map).forEachRemaining(difference -> {});
        } catch (CorruptObjectException e) {
            assertThat(e.getMessage()).isNotEmpty();
        }
    }

    private static List<BlobId> links(Random random) {
        List<BlobId> links = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            links.add(BlobId.of(random.nextLong(), 0, 0, i));
        }
        return links;
    }

    private static byte[] mutatedBody(TestMaps bench, Random random) {
        byte[] body;
        if (random.nextInt(6) == 0) {
            body = new byte[random.nextInt(60)];
            random.nextBytes(body);
        } else {
            body = TestMaps.root(bench.of(numbered(1 + random.nextInt(60), random.nextInt(220))))
                    .body();
        }
        for (int i = random.nextInt(3); i > 0 && body.length > 0; i--) {
            body[random.nextInt(Math.min(body.length, 40))] = (byte) random.nextInt();
        }
        return random.nextInt(4) == 0 ? Arrays.copyOf(body, random.nextInt(body.length + 4)) : body;
    }
}
