package io.revtree.it.redis;

import static io.revtree.it.Blobs.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.Retention;
import io.revtree.it.Blobs;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.BlobId;
import io.revtree.store.HostPort;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.LayoutMark;
import io.revtree.store.StoreUrl;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** Layouts of keys: that of release 0.1 and the present one. */
@DisplayName("Layouts of trees in Redis")
class LayoutIT {

    private static final byte[] META = bytes("meta as of 0.1");
    private static final byte[] OTHER = bytes("other");

    private final String name = "layout-" + UUID.randomUUID();
    private final Jedis raw = raw();

    private static Jedis raw() {
        HostPort server = StoreUrl.parse(url("x")).hosts(6379).get(0);
        return new Jedis(server.host(), server.port());
    }

    @AfterEach
    void disconnect() {
        raw.close();
    }

    private static String url(String tree) {
        return Stand.shared(Topology.REDIS).url(tree);
    }

    /** Writes blobs as release 0.1 does: the id in 32 bytes, and before the value the last moment, which is empty. */
    private void writeBlobsOld(Map<BlobId, byte[]> blobs) {
        byte[] tag = bytes("{" + name + "}:b:");
        blobs.forEach((id, value) -> raw.set(joined(tag, id.toBytes()), joined(new byte[8], value)));
    }

    private void writeRefOld(String ref, byte[] value) {
        raw.hset(bytes("{" + name + "}:refs"), bytes(ref), value);
    }

    private byte[] refAsStored(String ref) {
        return raw.hget(bytes("{" + name + "}:refs"), bytes(ref));
    }

    private static byte[] joined(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }

    /** Returns the keys of a tree's blobs without the tree's tag, one character for each byte. */
    private Set<String> blobKeys(String tree) {
        String head = "{" + tree + "}:b:";
        return raw.keys(bytes(head + "*")).stream()
                .map(key -> new String(key, StandardCharsets.ISO_8859_1).substring(head.length()))
                .collect(Collectors.toSet());
    }

    private static Map<BlobId, byte[]> blobs(KvStore store) {
        try (Stream<BlobId> ids = store.scanBlobs()) {
            return store.readBlobs(ids.toList());
        }
    }

    @Test
    @DisplayName("a tree of release 0.1 works and keeps its keys, and a copy gets the present ones")
    void aTreeOfTheFirstReleaseContinues() {
        try (KvStore model = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.create(model, Voltha.getDefaultInstance())) {
            for (int i = 0; i < 20; i++) {
                root.add("/adapters", adapter(i, "old"));
            }
            root.tag("first");
            writeBlobsOld(blobs(model));
            model.listRefs("").forEach(this::writeRefOld);
        }
        byte[] meta = refAsStored("meta");
        int written = blobKeys(name).size();

        try (KvStore store = KvStores.open(url(name));
                ConfigRoot root = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            assertThat(root.log()).hasSize(21);
            assertThat(root.get("/adapters/19")).isEqualTo(adapter(19, "old"));
            for (int i = 0; i < 20; i++) {
                root.update("/adapters/" + i, adapter(i, "new"));
            }
            assertThat(blobKeys(name)).hasSizeGreaterThan(written);
            root.prune(Retention.latestAndTagged().grace(Duration.ZERO));
            assertThat(root.collectGarbage().dead()).isPositive();
            assertThat(Maintenance.verify(root).isSound()).isTrue();
            assertThat(root.get("/adapters/19")).isEqualTo(adapter(19, "new"));
        }
        assertThat(blobKeys(name))
                .hasSizeLessThan(written)
                .allSatisfy(key -> assertThat(key).hasSize(BlobId.BYTES));
        assertThat(refAsStored("meta")).isEqualTo(meta);

        String copy = name + "-copy";
        try (KvStore store = KvStores.open(url(name));
                KvStore target = KvStores.open(url(copy))) {
            Maintenance.copy(store, target, progress -> {});
            assertThat(ConfigRoot.verify(target).isSound()).isTrue();
            assertThat(target.readRef("meta")).isEqualTo(meta);
        }
        assertThat(blobKeys(copy)).allSatisfy(key -> assertThat(key).matches("[0-9a-f]{64}"));
    }

    private static Adapter adapter(int id, String version) {
        return Adapter.newBuilder()
                .setId("" + id)
                .setVendor("v".repeat(500))
                .setVersion(version)
                .build();
    }

    @Test
    @DisplayName("a new tree has a mark that makes release 0.1 refuse it, and callers never see the mark")
    void aNewTreeHasTheMarkOfItsLayout() {
        Map<BlobId, byte[]> blobs = Blobs.of(0, 3, 100);
        try (KvStore store = KvStores.open(url(name));
                KvStore beside = KvStores.open(url(name))) {
            assertThat(store.publish(blobs, "meta", null, META)).isTrue();
            assertThat(refAsStored("meta")).isEqualTo(LayoutMark.add(META));
            assertThat(beside.publish(blobs, "meta", null, OTHER)).isFalse();
            assertThat(beside.readRef("meta")).isEqualTo(META);
            assertThat(beside.listRefs(""))
                    .hasEntrySatisfying("meta", value -> assertThat(value).isEqualTo(META));
            assertThat(beside.readBlobs(blobs.keySet())).hasSize(3);

            assertThat(store.compareAndSetRef("meta", OTHER, META)).isFalse();
            assertThat(store.compareAndSetRef("meta", META, OTHER)).isTrue();
            assertThat(refAsStored("meta")).isEqualTo(LayoutMark.add(OTHER));
            assertThat(beside.compareAndSetRef("meta", OTHER, null)).isTrue();
            assertThat(store.readRef("meta")).isNull();
        }
    }

    @Test
    @DisplayName("a tree that release 0.1 creates after the store was opened is found")
    void aTreeCreatedAfterOpeningIsFound() {
        Map<BlobId, byte[]> blobs = Blobs.of(0, 3, 100);
        try (KvStore creator = KvStores.open(url(name));
                KvStore editor = KvStores.open(url(name));
                KvStore lister = KvStores.open(url(name))) {
            writeBlobsOld(blobs);
            writeRefOld("meta", META);

            assertThat(creator.publish(Blobs.of(10, 3, 100), "meta", null, OTHER))
                    .isFalse();
            assertThat(creator.readRef("meta")).isEqualTo(META);
            assertThat(creator.readBlobs(blobs.keySet())).hasSize(3);
            assertThat(Objects.requireNonNull(lister.listRefs("").get("meta"))).isEqualTo(META);
            assertThat(lister.readBlobs(blobs.keySet())).hasSize(3);

            assertThat(editor.compareAndSetRef("meta", META, OTHER)).isTrue();
            assertThat(refAsStored("meta")).isEqualTo(OTHER);
            assertThat(editor.readBlobs(blobs.keySet())).hasSize(3);
        }
    }
}
