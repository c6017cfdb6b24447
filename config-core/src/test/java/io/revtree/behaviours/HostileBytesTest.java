package io.revtree.behaviours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.revtree.Commit;
import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.FoundNode;
import io.revtree.Maintenance;
import io.revtree.Maintenance.CollectOptions;
import io.revtree.Registration;
import io.revtree.Retention;
import io.revtree.RevisionNotFoundException;
import io.revtree.Rounds;
import io.revtree.internal.commit.refs.ExpiringRef;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.sample.Device;
import io.revtree.sample.Note;
import io.revtree.sample.Port;
import io.revtree.sample.Region;
import io.revtree.sample.Voltha;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Arbitrary bytes in place of stored ones. Every read ends, and at worst with the documented exception.
 */
@Tag("ci")
class HostileBytesTest {

    private static final int FAULTS = Rounds.of(300);

    private final long seed = Long.getLong("revtree.seed", 1);
    private final SplittableRandom random = new SplittableRandom(seed);
    private KvStore store;
    private List<BlobId> ids;
    private String everything;

    @BeforeEach
    void writeATree() {
        store = KvStores.open("memory:");
        Voltha.Builder tree = TreeTestBase.base().toBuilder();
        for (int i = 0; i < 60; i++) {
            tree.addAdapters(TreeTestBase.adapter("adapter " + i, "v".repeat(i)));
        }
        for (int i = 0; i < 3; i++) {
            Device.Builder device = tree.addDevicesBuilder().setId("device " + i);
            for (int port = 0; port < 40; port++) {
                device.addPorts(Port.newBuilder().setPortNo(port).setLabel("port"));
            }
        }
        tree.addNotesBuilder().setText("x".repeat(300_000));
        tree.getInventoryBuilder().addRegions(region(5));
        try (ConfigRoot root = ConfigRoot.create(store, tree.build())) {
            root.tag("first");
            root.remove("/adapters/adapter 7");
            root.add("/notes", Note.newBuilder().setText("note").build());
            root.update(
                    "/devices/device 1/ports/3", Port.newBuilder().setPortNo(3).build());
        }
        try (Stream<BlobId> found = store.scanBlobs()) {
            ids = found.sorted().toList();
        }
        everything = readEverything(store);
    }

    private static Region region(int depth) {
        Region.Builder region = Region.newBuilder().setName("r" + depth).setOperator("o".repeat(200));
        return depth == 0
                ? region.build()
                : region.addRegions(region(depth - 1)).build();
    }

    @AfterEach
    void close() {
        store.close();
    }

    /** Reads everything into one string, with a cache too small to hide a change. */
    private static String readEverything(KvStore store) {
        StringBuilder read = new StringBuilder();
        try (ConfigRoot root = ConfigRoot.builder(store).cacheBytes(0).load(Voltha.getDefaultInstance())) {
            List<Commit> log = root.log().toList();
            for (Commit commit : log) {
                read.append(commit);
                read.append(root.at(commit.id().toString()).getDeep("/"));
            }
            read.append(root.diff("first", "main").changes());
            read.append(root.tags()).append(root.branches());
            read.append(root.log("/adapters").toList()).append(root.blame("/"));
            try (Stream<FoundNode> found = root.find("/**")) {
                found.forEach(read::append);
            }
        }
        return read.toString();
    }

    @Test
    void changedObjectsAreFoundByTheirHash() {
        int damaged = 0;
        for (int i = 0; i < FAULTS; i++) {
            BlobId id = ids.get(random.nextInt(ids.size()));
            byte[] bytes = mutate(blob(id));
            if (Arrays.equals(bytes, blob(id))) {
                continue;
            }
            try {
                String read = readEverything(TamperedStore.with(store, id, bytes));
                // Objects that nobody needs are never read. Others cannot have been read as something else.
                assertThat(read).as("seed %s, mutation %s of %s", seed, i, id).isEqualTo(everything);
            } catch (CorruptObjectException e) {
                damaged++;
            } catch (RuntimeException | Error e) {
                fail("seed " + seed + ", mutation " + i + " of " + id, e);
            }
        }
        assertThat(damaged).isGreaterThan(FAULTS / 2);
    }

    /** The hashes are right all the way up to the branch, as an attacker could leave them. */
    @Test
    void changedObjectsWithRightHashesAreFoundByTheirForm() {
        Map<BlobId, StoredObject> objects = ForgedStore.objects(store);
        int damaged = 0;
        for (int i = 0; i < 2 * FAULTS; i++) {
            StoredObject victim = Objects.requireNonNull(objects.get(ids.get(random.nextInt(ids.size()))));
            if (victim.kind() == ObjectKind.PART) {
                continue;
            }
            String where = "seed " + seed + ", forgery " + i + " of " + victim;
            KvStore forged = forged(objects, victim);
            boolean sound = ConfigRoot.verify(forged).isSound();
            try {
                readEverything(forged);
            } catch (CorruptObjectException e) {
                damaged++;
                assertThat(sound).as(where).isFalse();
            } catch (ConfigException e) {
                // A forged schema may be valid, but not fit the program.
                if (victim.kind() != ObjectKind.SCHEMA) {
                    fail(where, e);
                }
            } catch (RuntimeException | Error e) {
                fail(where, e);
            }
        }
        assertThat(damaged).isGreaterThan(FAULTS / 2);
    }

    /**
     * Returns the same store with another body or other links in one object, and every object above it pointing to the
     * new ids.
     */
    private KvStore forged(Map<BlobId, StoredObject> objects, StoredObject victim) {
        byte[] body = ForgedStore.body(victim);
        List<BlobId> links = new ArrayList<>(victim.links());
        switch (random.nextInt(6)) {
            case 0 -> links.add(ids.get(random.nextInt(ids.size())));
            case 1 -> {
                if (links.isEmpty()) {
                    body = mutate(body);
                } else {
                    links.set(random.nextInt(links.size()), ids.get(random.nextInt(ids.size())));
                }
            }
            default -> body = mutate(body);
        }
        return ForgedStore.of(store, objects, victim.id(), StoredObject.encode(victim.kind(), links, body));
    }

    @Test
    void changedRefsAreFound() {
        inPlaceOfRefs(tampered -> {});
    }

    /**
     * The tree has cuts, an epoch, a pin and a grace period. Collections and prunes must accept what verification
     * accepts.
     */
    @Test
    void changedRefsOfAPrunedTreeAreFound() {
        try (ConfigRoot root = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            for (int i = 0; i < 12; i++) {
                root.remove("/adapters/adapter " + (10 + i));
            }
            root.tag("moved", "main~3");
            root.tag("moved", "main~6");
            Registration _ = root.pin("main~8", Duration.ofDays(1));
            root.prune(Retention.lastCommits(2));
            root.prune(Retention.latestAndTagged().grace(Duration.ZERO));
            root.collectGarbage();
        }
        assertThat(store.listRefs("").keySet()).contains("gc", "shallow").hasSizeGreaterThan(6);
        inPlaceOfRefs(tampered -> {
            try (ConfigRoot root = ConfigRoot.load(tampered, Voltha.getDefaultInstance())) {
                Maintenance.collectGarbage(root, CollectOptions.standard().withDryRun(true));
                root.previewPrune(Retention.latestAndTagged());
            }
        });
    }

    /** Shifted bytes of an id can read as further fields. */
    @Test
    void aGraceWithContradictoryFieldsIsFound() {
        String name = ExpiringRef.name(Long.MAX_VALUE);
        List<BlobId> missing = List.of(BlobId.of(new byte[BlobId.BYTES], 0));
        for (ExpiringRef grace : List.of(
                new ExpiringRef(missing, true, true, ""),
                new ExpiringRef(missing, true, false, "old"),
                new ExpiringRef(List.of(), false, false, "old"))) {
            assertThat(store.compareAndSetRef(name, store.readRef(name), grace.value()))
                    .isTrue();

            assertThat(ConfigRoot.verify(store).faults())
                    .as("%s", grace)
                    .anyMatch(fault -> fault.problem().contains(name + " is damaged"));
        }
    }

    private void inPlaceOfRefs(Consumer<KvStore> more) {
        Map<String, byte[]> refs = store.listRefs("");
        List<String> names = refs.keySet().stream().sorted().toList();
        for (int i = 0; i < FAULTS; i++) {
            String name = names.get(random.nextInt(names.size()));
            byte[] bytes = mutate(Objects.requireNonNull(refs.get(name)));
            KvStore tampered = new TamperedStore(store, Map.of(), Set.of(), Map.of(name, bytes));
            boolean sound = ConfigRoot.verify(tampered).isSound();
            try {
                readEverything(tampered);
                more.accept(tampered);
            } catch (CorruptObjectException | UnreadableTreeException | RevisionNotFoundException e) {
                assertThat(e.getMessage()).isNotBlank();
                // A branch or tag may have moved to another commit, which is not damage that a store could show.
                assertThat(sound && e instanceof CorruptObjectException)
                        .as("seed %s, mutation %s of the ref %s", seed, i, name)
                        .isFalse();
            } catch (RuntimeException | Error e) {
                fail("seed " + seed + ", mutation " + i + " of the ref " + name, e);
            }
        }
    }

    @Test
    void missingObjectsAreFound() {
        for (BlobId id : ids) {
            try {
                assertThat(readEverything(TamperedStore.without(store, id))).isEqualTo(everything);
            } catch (CorruptObjectException e) {
                assertThat(e).hasMessageContaining(id.toString());
            }
        }
    }

    private byte[] blob(BlobId id) {
        return Objects.requireNonNull(store.readBlobs(List.of(id)).get(id));
    }

    /** Returns the bytes with some bits, bytes or ranges changed, removed or inserted. */
    private byte[] mutate(byte[] original) {
        byte[] bytes = original.clone();
        int at = bytes.length == 0 ? 0 : random.nextInt(bytes.length);
        int length = random.nextInt(1, 9);
        switch (random.nextInt(bytes.length == 0 ? 1 : 7)) {
            case 0 -> bytes = splice(bytes, at, 0, randomBytes(length));
            case 1 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
            case 2 -> bytes[at] = (byte) random.nextInt();
            case 3 -> bytes[at] = (byte) (random.nextBoolean() ? 0xff : 0);
            case 4 -> bytes = Arrays.copyOf(bytes, at);
            case 5 -> bytes = splice(bytes, at, length, new byte[0]);
            default -> bytes = splice(bytes, at, 0, Arrays.copyOfRange(bytes, at, at + length));
        }
        return random.nextInt(4) == 0 ? mutate(bytes) : bytes;
    }

    private byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static byte[] splice(byte[] bytes, int at, int removed, byte[] put) {
        int from = Math.min(bytes.length, at + removed);
        return ByteBuffer.allocate(at + put.length + bytes.length - from)
                .put(bytes, 0, at)
                .put(put)
                .put(bytes, from, bytes.length - from)
                .array();
    }
}
