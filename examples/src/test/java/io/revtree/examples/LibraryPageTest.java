package io.revtree.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.ContainerPath;
import io.revtree.NodePath;
import io.revtree.Registration;
import io.revtree.TypedChange;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.reconciler.Reconciler;
import io.revtree.status.Arrival;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of the library in its guides and in the README, and checks that the pages show the same code. */
@Timeout(300)
class LibraryPageTest {

    private static final Path THIS_FILE = Path.of("src/test/java/io/revtree/examples/LibraryPageTest.java");

    static final ContainerPath<Adapter> ADAPTERS = ContainerPath.of("/adapters", Adapter.class);
    static final ContainerPath<Device> DEVICES = ContainerPath.of("/devices", Device.class);

    @Test
    void theFirstProgramPrintsWhatTheGuideShowsAtEachRun(@TempDir Path folder) throws IOException {
        String page = Files.readString(Path.of("../docs/guides/library.md"));
        for (int run = 0; run < 2; run++) {
            StringWriter printed = new StringWriter();
            firstProgram("rocksdb:" + folder.resolve("inventory"), new PrintWriter(printed));
            assertThat(page).containsIgnoringNewLines("com.example.Main" + printed + "```");
        }
        String shown = page.split("main\\(String\\[] args\\) \\{", -1)[1].split("}\n```", -1)[0];
        assertThat(Files.readString(THIS_FILE))
                .containsIgnoringWhitespaces(
                        shown.replace("\"rocksdb:./inventory\"", "url").replace("System.out", "out"));
    }

    private static void firstProgram(String url, PrintWriter out) {
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.open(store, Network.getDefaultInstance())) {
            NodePath<Adapter> xgs = ADAPTERS.child("olt-xgs");
            if (!root.exists(xgs)) {
                root.add(
                        ADAPTERS,
                        Adapter.newBuilder().setId("olt-xgs").setVersion("2.0").build());
            }
            root.tag("before-upgrade");

            root.edit(xgs, adapter -> adapter.toBuilder().setVersion("2.1").build());
            out.println(root.diff("before-upgrade", "main"));

            root.restore(xgs, "before-upgrade"); // for this adapter alone
            out.println("restored: " + root.get(xgs).getVersion());
        }
    }

    @Test
    void theControllerOfTheReadmeConfiguresBothDevices(@TempDir Path folder) throws Exception {
        String url = "rocksdb:" + folder.resolve("inventory");
        Map<String, Device> devices = new ConcurrentHashMap<>();
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.open(store, Network.getDefaultInstance());
                Reconciler push = Reconciler.builder(root, "push", DEVICES.each())
                        .start(target -> {
                            if (target.isRemoved()) {
                                devices.remove(target.node().key());
                            } else {
                                devices.put(target.node().key(), target.wanted());
                            }
                        })) {
            root.transactVoid(tx -> {
                int vlan = tx.stream(DEVICES).mapToInt(Device::getVlan).max().orElse(0) + 1;
                tx.add(
                        DEVICES,
                        Device.newBuilder().setId("olt-01").setVlan(vlan).build());
                tx.add(
                        DEVICES,
                        Device.newBuilder().setId("olt-02").setVlan(vlan).build());
            });
            Arrival arrival = root.reconcilers().await(push.name(), "main", Duration.ofMinutes(1));

            assertThat(arrival.isComplete()).isTrue();
            assertThat(devices).containsOnlyKeys("olt-01", "olt-02");
            assertThat(devices.values()).extracting(Device::getVlan).containsOnly(1);
        }
        assertIsTested("README.md", 1);
    }

    @Test
    @SuppressWarnings("ThreadPriorityCheck") // the loop waits for a condition, and yields only to spare the processor
    void theListenerOfTheGuideKeepsAllDevices() throws Exception {
        Map<NodePath<Device>, Device> cache = new ConcurrentHashMap<>();
        Device first = Device.newBuilder().setId("a/1").build();
        Device second = Device.newBuilder().setId("a/2").build();
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.create(
                        store, Network.newBuilder().addDevices(first).build())) {
            Registration watching = root.watchState(DEVICES.each(), event -> {
                if (event.isResync()) {
                    cache.clear();
                }
                for (TypedChange<Device> change : event.changes()) {
                    cache.compute(change.path(), (path, old) -> change.after().orElse(null));
                }
            });
            root.add(DEVICES, second);
            root.remove(DEVICES.child("a/1"));
            while (!root.head().commit().id().equals(root.position(watching))) {
                Thread.yield();
            }

            assertThat(cache).isEqualTo(Map.of(DEVICES.child("a/2"), second));
        }
        assertIsTested("docs/guides/watching.md", 1);
    }

    /** Checks that this file has each paragraph of a block of Java. A test goes on before the last brace of an example. */
    private static void assertIsTested(String page, int block) throws IOException {
        String shown = Files.readString(Path.of("..", page))
                .split("```java\n", -1)[block]
                .split("(?m)^(}\n)?```", -1)[0]
                .replace("\"rocksdb:./inventory\"", "url");
        assertThat(Files.readString(THIS_FILE)).containsIgnoringWhitespaces(shown.split("\n\n", -1));
    }
}
