package io.revtree.internal.tree.prolly;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.internal.proto.key.Key;
import io.revtree.internal.tree.object.Envelope;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Store in memory with maps for tests. */
final class TestMaps implements AutoCloseable {

    static final long CACHE_BYTES = 64L << 20;

    final KvStore store;
    final ChunkLoader<TestValue> loader;

    TestMaps() {
        this(KvStores.open("memory:"), ChunkRules.DEFAULT, CACHE_BYTES);
    }

    TestMaps(KvStore store, ChunkRules rules, long cacheBytes) {
        this.store = store;
        this.loader = new ChunkLoader<>(new ObjectReader(store, cacheBytes), rules, new TestValue.Codec());
    }

    @Override
    public void close() {
        store.close();
    }

    /** Opens the same store with an empty cache. */
    TestMaps reopened() {
        return new TestMaps(store, loader.rules(), CACHE_BYTES);
    }

    static Key key(String text) {
        return Key.of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a key of 16 bytes for a number. The seed spreads the keys. */
    static Key key(int number, int seed) {
        return key(String.format("dev-%06x%06d", (number * 0x9E3779B1 + seed * 0x85EBCA6B) >>> 8, number));
    }

    ProllyMap<TestValue> empty() {
        return ProllyMap.empty(loader);
    }

    ProllyMap<TestValue> of(Map<Key, TestValue> content) {
        return apply(empty(), new TreeMap<>(content));
    }

    /** Applies edits: keys with values, or with null to remove them. */
    static ProllyMap<TestValue> apply(ProllyMap<TestValue> map, NavigableMap<Key, @Nullable TestValue> edits) {
        List<MapEdit<TestValue>> list = new ArrayList<>();
        edits.forEach((key, value) -> list.add(new MapEdit<>(key, value)));
        return map.apply(list);
    }

    /** Writes new objects and returns them. */
    Map<BlobId, byte[]> write(ProllyMap<TestValue> map, @Nullable ProllyMap<TestValue> beside) {
        ObjectBatch batch = new ObjectBatch();
        map.collectNew(beside, batch);
        if (batch.size() > 0) {
            store.writeBlobs(batch.blobs());
        }
        batch.stored();
        return batch.blobs();
    }

    /** Opens the map from its stored root, as another process does. */
    ProllyMap<TestValue> reread(ProllyMap<TestValue> map) {
        if (map.isEmpty()) {
            return empty();
        }
        if (map.rootLocation() instanceof RootLocation.Inside inside) {
            byte[] body = inside.body();
            assertThat(ProllyMap.linksTakenBy(body, 0, body.length))
                    .isEqualTo(inside.links().size());
            return ProllyMap.inside(loader, body, 0, body.length, inside.links());
        }
        return ProllyMap.linked(loader, ((RootLocation.Linked) map.rootLocation()).id());
    }

    static NavigableMap<Key, TestValue> content(ProllyMap<TestValue> map) {
        NavigableMap<Key, TestValue> content = new TreeMap<>();
        MapCursor<TestValue> cursor = map.cursor();
        while (cursor.next()) {
            assertThat(content.put(cursor.key(), cursor.value())).isNull();
        }
        return content;
    }

    /** Returns the root chunk of a map that is not empty. */
    static Chunk root(ProllyMap<TestValue> map) {
        Chunk root = map.root();
        if (root == null) {
            throw new AssertionError("the map is empty");
        }
        return root;
    }

    static List<String> faults(ProllyMap<TestValue> map) {
        List<String> faults = new ArrayList<>();
        FormCheck.check(map, faults::add);
        return faults;
    }

    /** Identifies the map by the bytes of its root or by its id. */
    static Object identity(ProllyMap<TestValue> map) {
        if (map.isEmpty()) {
            return "empty";
        }
        return map.rootLocation() instanceof RootLocation.Inside inside
                ? List.of(
                        BlobId.of(new byte[32]), new String(inside.body(), StandardCharsets.ISO_8859_1), inside.links())
                : ((RootLocation.Linked) map.rootLocation()).id();
    }

    /** Returns the ids of all objects of a map, by a walk over every chunk. */
    Set<BlobId> reachable(ProllyMap<TestValue> map) {
        Set<BlobId> ids = new HashSet<>();
        Chunk root = map.root();
        if (root != null) {
            addReachable(root, ids);
            if (root.fitsInside()) {
                ids.remove(root.id());
            }
        }
        return ids;
    }

    private void addReachable(Chunk chunk, Set<BlobId> ids) {
        ids.add(chunk.id());
        for (int i = 0; i < chunk.count(); i++) {
            if (chunk.level() > 0) {
                addReachable(loader.child(chunk, i), ids);
            } else if (chunk.isLinked(i)) {
                ids.add(chunk.linkOf(i));
            }
        }
    }

    static void assertHashesToItsId(BlobId id, byte[] stored) {
        assertThat(Envelope.idOf(stored)).isEqualTo(id);
    }
}
