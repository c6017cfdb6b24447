package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.revtree.internal.fault.NotAContainerException;
import io.revtree.sample.Adapter;
import io.revtree.sample.Card;
import io.revtree.sample.Device;
import io.revtree.sample.HealthStatus;
import io.revtree.sample.Inventory;
import io.revtree.sample.Note;
import io.revtree.sample.Port;
import io.revtree.sample.Profile;
import io.revtree.sample.Region;
import io.revtree.sample.Serial;
import io.revtree.sample.Toggle;
import io.revtree.sample.Voltha;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.tck.ForwardingStore;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Reads and edits by typed paths. */
class TypedPathsTest {

    private static final NodePath<Voltha> ROOT = NodePath.of("/", Voltha.class);
    private static final ContainerPath<Adapter> ADAPTERS = ContainerPath.of("/adapters", Adapter.class);
    private static final ContainerPath<Device> DEVICES = ROOT.children("devices", Device.class);
    private static final NodePath<Inventory> INVENTORY = ROOT.single("inventory", Inventory.class);
    private static final NodePath<Device> OLT = DEVICES.child("rack/7");
    private static final ContainerPath<Port> PORTS = OLT.children("ports", Port.class);

    private final KvStore store = Sample.store();
    private final ConfigRoot root = ConfigRoot.create(
            store,
            Sample.base().toBuilder()
                    .addDevices(Device.newBuilder()
                            .setId("rack/7")
                            .addPorts(port(1))
                            .addPorts(port(2)))
                    .build());

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private static Port port(int number) {
        return Port.newBuilder().setPortNo(number).build();
    }

    @Test
    void everyViewReadsNodesAndContainers() {
        try (ConfigTransaction tx = root.begin();
                ConfigProxy proxy = root.proxy(ROOT)) {
            for (ConfigView view : List.of(root, root.head(), tx, proxy, root.strict())) {
                assertThat(view.get(OLT).getPortsList()).isEmpty();
                assertThat(view.getDeep(OLT).getPortsList()).hasSize(2);
                assertThat(view.getIfPresent(PORTS.child(2))).contains(port(2));
                assertThat(view.getIfPresent(PORTS.child(3))).isEmpty();
                assertThat(view.exists(OLT)).isTrue();
                assertThat(view.exists(DEVICES.child("rack"))).isFalse();
                assertThat(view.list(PORTS)).containsExactly(port(1), port(2));
                assertThat(view.stream(PORTS)).containsExactly(port(1), port(2));
                assertThat(view.list(PORTS, PageRequest.after(PORTS.child(1), 5)))
                        .containsExactly(port(2));
                assertThat(view.count(PORTS)).isEqualTo(2);
                assertThat(view.find(DEVICES.each().each("ports", Port.class)))
                        .containsExactly(Map.entry(PORTS.child(1), port(1)), Map.entry(PORTS.child(2), port(2)));
            }
        }
    }

    @Test
    void onlyReplaceSubtreeRemovesTheChildrenOfANodeThatStays() {
        root.transactVoid(tx -> {
            tx.update(OLT, tx.get(OLT).toBuilder().setVendor("a").build());
            tx.edit(OLT, device -> device.toBuilder().setModel("b").build());
            tx.setField(OLT, "type", "c");
            tx.add(PORTS, port(3));
            tx.remove(PORTS.child(1));
        });

        Device olt = root.get(OLT);
        assertThat(olt.getVendor() + olt.getModel() + olt.getType()).isEqualTo("abc");
        assertThat(root.list(PORTS)).containsExactly(port(2), port(3));
        assertThatThrownBy(() -> root.update(OLT, root.getDeep(OLT))).isInstanceOf(TypeMismatchException.class);

        root.replaceSubtree(OLT, olt.toBuilder().addPorts(port(9)).build());
        assertThat(root.list(PORTS)).containsExactly(port(9));
    }

    @Test
    void inAProxyPathsBeginAtItsNode() {
        ContainerPath<Port> ports = ContainerPath.of("/ports", Port.class);
        try (ConfigProxy olt = root.proxy(OLT);
                ConfigTransaction tx = olt.begin()) {
            tx.remove(ports.child(1));
            tx.commit();

            assertThat(olt.find(ports.each())).containsExactly(Map.entry(ports.child(2), port(2)));
            assertThat(olt.get(NodePath.of("/", Device.class)).getId()).isEqualTo("rack/7");
            assertThatThrownBy(() -> olt.exists(OLT))
                    .isInstanceOf(TypeMismatchException.class)
                    .hasMessageStartingWith("/devices/rack%2F7: holds sample.Device");
        }
    }

    @Test
    void anUnsetSingleChildIsAbsentUntilItIsEdited() {
        NodePath<Region> backup = INVENTORY
                .children("regions", Region.class)
                .child("eu")
                .children("regions", Region.class)
                .child("regions")
                .single("backup", Region.class);
        root.add(
                INVENTORY.children("regions", Region.class),
                Region.newBuilder()
                        .setName("eu")
                        .addRegions(Region.newBuilder().setName("regions"))
                        .build());
        assertThat(root.getIfPresent(backup)).isEmpty();

        root.setField(backup, "operator", "anna");

        assertThat(root.getIfPresent(backup).map(Region::getOperator)).contains("anna");
    }

    @Test
    void aContainerWithoutKeysHasPositions() {
        ContainerPath<Note> notes = ROOT.children("notes", Note.class);
        root.add(notes, Sample.note("a"));
        root.add(notes, Sample.note("b"));
        root.remove(notes.child(0));

        assertThat(root.find(notes.each())).containsExactly(Map.entry(notes.child(0), Sample.note("b")));
    }

    /** Checks that a key leads to its child, and that the tree returns an equal path for it. */
    private <M extends Message> void assertFound(ContainerPath<M> container, M child, Object key, Object... more) {
        root.add(container, child);
        NodePath<M> path = container.child(key, more);

        assertThat(root.get(path)).isEqualTo(child);
        assertThat(root.find(path)).containsExactly(Map.entry(path, child));
        assertThat(root.find(container.each())).contains(Map.entry(path, child));
        assertThat(root.get(path.toString())).isEqualTo(child);
    }

    @Test
    void everyKeyIsTakenAsItsGetterReturnsIt() {
        for (String id : List.of("", "*", "**", "..", "a/b", "a,b", "a%2Fb", "100%", "\n", "ü", "-1")) {
            assertFound(ADAPTERS, Sample.adapter(id), id);
            assertThat(ADAPTERS.child(id).key()).isEqualTo(id);
        }
        assertFound(PORTS, port(-5), -5);
        assertFound(INVENTORY.children("toggles", Toggle.class), Toggle.getDefaultInstance(), false);
        Serial serial = Serial.newBuilder().setNumber(-2).build();
        assertFound(INVENTORY.children("serials", Serial.class), serial, serial.getNumber());
        Card card = Card.newBuilder().setShelf("a,b").setSlot(3).build();
        assertFound(INVENTORY.children("cards", Card.class), card, card.getShelf(), card.getSlot());
    }

    @Test
    void anEnumKeyIsItsConstantItsDescriptorOrItsNumber() {
        ContainerPath<Profile> profiles = INVENTORY.children("profiles", Profile.class);
        Profile gold = Profile.newBuilder().setKind(Profile.Kind.GOLD).build();
        Profile newer = Profile.newBuilder().setKindValue(77).build();
        var field = Profile.getDescriptor().findFieldByName("kind");

        assertFound(profiles, gold, gold.getKind());
        assertFound(profiles, newer, newer.getKindValue());

        assertThat(root.get(profiles.child(gold.getKindValue()))).isEqualTo(gold);
        assertThat(root.get(profiles.child(gold.getField(field)))).isEqualTo(gold);
        assertThat(root.get(profiles.child(newer.getField(field)))).isEqualTo(newer);
        assertThatThrownBy(() -> profiles.child(newer.getKind())).hasMessageContaining("UNRECOGNIZED is not a key");
    }

    @Test
    void aValueThatIsNeverAKeyOrAWildcardIsRefusedAtOnce() {
        assertThatThrownBy(() -> PORTS.child(port(1))).hasMessageContaining("not a io.revtree.sample.Port");
        assertThatThrownBy(() -> ContainerPath.of("/devices/*/ports", Port.class))
                .isInstanceOf(InvalidPathException.class);
    }

    @Test
    void aPathThatTheSchemaCannotHaveIsRefusedAlsoWhereNothingExists() {
        NodePath<Device> absent = DEVICES.child("absent");
        Map<NodePath<?>, Class<? extends ConfigException>> wrong = Map.of(
                ContainerPath.of("/adaptres", Adapter.class).child("0"), NodeNotFoundException.class,
                absent.single("location", Message.class), NodeNotFoundException.class,
                ROOT.single("adapters/0", Adapter.class), NodeNotFoundException.class,
                ContainerPath.of("/adapters", Device.class).child("absent"), TypeMismatchException.class,
                NodePath.of("/devices/a", Adapter.class)
                                .children("ports", Port.class)
                                .child(1),
                        TypeMismatchException.class,
                absent.single("ports", Port.class), TypeMismatchException.class,
                ROOT.children("health", HealthStatus.class).child("a"), NotAContainerException.class,
                absent.children("ports", Port.class).child("one"), InvalidPathException.class,
                INVENTORY.children("cards", Card.class).child("a"), InvalidPathException.class);
        List<Consumer<NodePath<?>>> uses = List.of(
                root::exists,
                root::getIfPresent,
                root::find,
                root::remove,
                root::proxy,
                path -> root.head().exists(path),
                path -> root.watch(path, event -> {}).close());

        wrong.forEach((path, fault) -> uses.forEach(
                use -> assertThatThrownBy(() -> use.accept(path), "%s", path).isInstanceOf(fault)));
        assertThatThrownBy(() -> root.list(ContainerPath.of("/notes", Port.class)))
                .hasMessageStartingWith("/notes: holds sample.Note");
    }

    @Test
    void theCheckReadsNoNode() {
        root.add(ADAPTERS, Sample.large("large", "1"));
        root.setField(OLT, "vendor", "v".repeat(1000));
        AtomicInteger reads = new AtomicInteger();
        KvStore counting = new ForwardingStore(store) {
            @Override
            public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
                reads.incrementAndGet();
                return super.readBlobs(ids);
            }
        };
        try (ConfigRoot cold = ConfigRoot.load(counting, Voltha.getDefaultInstance())) {
            reads.set(0);

            assertThatThrownBy(() -> cold.exists(PORTS.child("one"))).isInstanceOf(InvalidPathException.class);
            assertThat(reads).hasValue(0);

            assertThat(cold.exists(PORTS.child(1))).isTrue();
            assertThat(reads).hasPositiveValue();
        }
    }

    @Test
    void aRootWithoutGeneratedClassesTakesTheClassMessage() {
        try (ConfigRoot dynamic = ConfigRoot.load(store)) {
            assertThat(dynamic.list(ContainerPath.of("/adapters", Message.class)))
                    .hasSize(5);
            assertThatThrownBy(() -> dynamic.count(ADAPTERS)).hasMessageContaining("open the root with a generated");
        }
    }

    @Test
    void aViewOfTheProgramsOwnGetsTypedPathsThroughItsStringMethods() {
        ConfigView own = (ConfigView) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ConfigView.class},
                (self, method, arguments) -> method.isDefault()
                        ? InvocationHandler.invokeDefault(self, method, arguments)
                        : method.invoke(root, arguments));

        assertThat(own.find(PORTS.each()).map(Map.Entry::getKey)).containsExactly(PORTS.child(1), PORTS.child(2));
    }

    @Test
    void aContainerFindsItsChildAboveANode() {
        assertThat(DEVICES.childContaining(PORTS.child(1))).isEqualTo(OLT);
        assertThat(DEVICES.childContaining(OLT)).isEqualTo(OLT);
        assertThatThrownBy(() -> ADAPTERS.childContaining(OLT)).hasMessageContaining("not in the container /adapters");
    }
}
