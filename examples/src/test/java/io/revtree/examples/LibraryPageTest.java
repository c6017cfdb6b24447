package io.revtree.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.reconciler.Reconciler;
import io.revtree.status.Arrival;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of the library in its guide and in the README, and checks that the pages show the same code. */
class LibraryPageTest {

    private static final Path LIBRARY = Path.of("../docs/guides/library.md");
    private static final Path THIS_FILE = Path.of("src/test/java/io/revtree/examples/LibraryPageTest.java");

    @Test
    void theExamplesWork(@TempDir Path folder) {
        String url = "rocksdb:" + folder.resolve("inventory");
        // begin of the first example
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.open(store, Network.getDefaultInstance())) {
            root.add(
                    "/adapters",
                    Adapter.newBuilder().setId("olt-xgs").setVersion("2.0").build());
            root.tag("before-upgrade");
            root.update(
                    "/adapters/olt-xgs",
                    Adapter.newBuilder().setId("olt-xgs").setVersion("2.1").build());
            root.diff("before-upgrade", "main").changes(); // what changed?
            root.restore("/adapters/olt-xgs", "before-upgrade"); // undo it, for this adapter alone
            // end of the first example

            assertThat(root.get("/adapters/olt-xgs", Adapter.class).getVersion())
                    .isEqualTo("2.0");
            // begin of the second example
            try (ConfigTransaction tx = root.begin()) { // closing without a commit cancels
                Adapter adapter = tx.get("/adapters/olt-xgs", Adapter.class);
                tx.update(
                        "/adapters/olt-xgs",
                        adapter.toBuilder().setVersion("2.1").build());
                tx.message("upgrade the XGS adapter").commit();
            }

            Network before = root.at("before-upgrade").getDeep("/", Network.class); // the whole tree as it was
            // end of the second example

            assertThat(before.getAdapters(0).getVersion()).isEqualTo("2.0");
            assertThat(root.diff("before-upgrade", "main").changes())
                    .singleElement()
                    .satisfies(change -> assertThat(change.path()).isEqualTo("/adapters/olt-xgs"));
        }
    }

    @Test
    void thePageShowsTheTestedExamples() throws IOException {
        String[] blocks = Files.readString(LIBRARY).split("```java\n", -1);

        assertThat(testedExample("first") + "}")
                .isEqualToIgnoringWhitespace(between(blocks[1], "", "```\n").replace("\"rocksdb:./inventory\"", "url"));
        assertThat(testedExample("second")).isEqualToIgnoringWhitespace(between(blocks[2], "", "```\n"));
    }

    @Test
    void theControllerOfTheReadmeConfiguresBothDevices(@TempDir Path folder) throws Exception {
        String url = "rocksdb:" + folder.resolve("inventory");
        Map<String, Device> devices = new ConcurrentHashMap<>();
        // begin of the README example
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.open(store, Network.getDefaultInstance());
                Reconciler push = Reconciler.builder(root, "push", "/devices/*", Device.class)
                        .start(target -> {
                            if (target.isRemoved()) {
                                devices.remove(target.path());
                            } else {
                                devices.put(target.path(), target.wanted());
                            }
                        })) {
            root.transactVoid(tx -> {
                tx.add(
                        "/devices",
                        Device.newBuilder().setId("olt-01").setVlan(7).build());
                tx.add(
                        "/devices",
                        Device.newBuilder().setId("olt-02").setVlan(7).build());
            });
            Arrival arrival = root.reconcilers().await(push.name(), "main", Duration.ofMinutes(1));
            // end of the README example
            assertThat(arrival.isComplete()).isTrue();
            assertThat(devices).containsOnlyKeys("/devices/olt-01", "/devices/olt-02");
        }

        String shown = between(Files.readString(Path.of("../README.md")), "```java\n", "```\n");
        assertThat(testedExample("README") + "}")
                .isEqualToIgnoringWhitespace(shown.replace("\"rocksdb:./inventory\"", "url"));
    }

    private static String testedExample(String which) throws IOException {
        return between(
                Files.readString(THIS_FILE),
                "// begin of the " + which + " example\n",
                "// end of the " + which + " example\n");
    }

    private static String between(String text, String begin, String end) {
        int from = text.indexOf(begin) + begin.length();
        return text.substring(from, text.indexOf(end, from));
    }
}
