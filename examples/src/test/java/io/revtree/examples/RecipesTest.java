package io.revtree.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ChangeId;
import io.revtree.Commit;
import io.revtree.CommitOptions;
import io.revtree.CommitOutcome;
import io.revtree.CommitResult;
import io.revtree.ConfigBranch;
import io.revtree.ConfigChange;
import io.revtree.ConfigPreview;
import io.revtree.ConfigProxy;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.ContainerPath;
import io.revtree.LogQuery;
import io.revtree.MergeChoice;
import io.revtree.NodePath;
import io.revtree.RevisionId;
import io.revtree.Schema;
import io.revtree.TypedChange;
import io.revtree.TypedEvent;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.examples.access.Port;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the code of the manual's recipes, and checks that the page shows the same code. */
class RecipesTest {

    private static final Logger log = LoggerFactory.getLogger(RecipesTest.class);

    private static final Path PAGE = Path.of("../docs/guides/recipes.md");
    private static final Path THIS_FILE = Path.of("src/test/java/io/revtree/examples/RecipesTest.java");

    static final ContainerPath<Adapter> ADAPTERS = ContainerPath.of("/adapters", Adapter.class);
    static final ContainerPath<Device> DEVICES = ContainerPath.of("/devices", Device.class);
    static final NodePath<Adapter> OLT = ADAPTERS.child("olt");

    private static final Network INITIAL = Network.newBuilder()
            .addAdapters(Adapter.newBuilder().setId("olt").setVersion("2.0"))
            .addDevices(Device.newBuilder()
                    .setId("onu-1")
                    .addPorts(Port.newBuilder().setPortNo(1))
                    .addPorts(Port.newBuilder().setPortNo(2)))
            .build();

    @Test
    void theRecipesWork() {
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.open(store, INITIAL)) {
            root.edit(OLT, adapter -> adapter.toBuilder().setVersion("2.1").build());
            assertThat(version(root)).isEqualTo("2.1");

            Adapter edited = Adapter.newBuilder().setId("olt").setVersion("2.2").build();
            String read = root.head().commit().id().toString();
            try (ConfigTransaction tx = root.begin(read)) {
                tx.update(OLT, edited);
                tx.commit(); // merged with what others changed meanwhile
            }
            assertThat(version(root)).isEqualTo("2.2");

            RevisionId etag = root.head().revision(OLT, 0);
            root.transactVoid(tx -> {
                tx.require(OLT, 0, etag);
                tx.update(OLT, edited);
            });

            ConfigBranch asAnna =
                    root.with(CommitOptions.standard().author("anna").message("ticket 4711"));
            asAnna.update(OLT, edited);

            ConfigBranch next = root.branch("next", "main");
            next.add(ADAPTERS, Adapter.newBuilder().setId("onu").build());
            root.merge("next", conflict -> MergeChoice.THEIRS);
            assertThat(root.exists("/adapters/onu")).isTrue();

            Commit version = root.blame(OLT).get("version");
            assertThat(version).extracting(Commit::author).isNotEqualTo("");

            root.transactVoid(tx -> tx.find(DEVICES.each().each("ports", Port.class))
                    .forEach(port -> {
                        String device = DEVICES.childContaining(port.getKey()).key();
                        tx.setField(
                                port.getKey(),
                                "label",
                                device + " port " + port.getValue().getPortNo());
                    }));
            assertThat(root.list("/devices/onu-1/ports", Port.class))
                    .extracting(Port::getLabel)
                    .containsExactly("onu-1 port 1", "onu-1 port 2");

            ContainerPath<Port> ports = ContainerPath.of("/ports", Port.class);
            try (ConfigProxy device = root.proxy(DEVICES.child("onu-1"))) {
                device.edit(
                        ports.child(1),
                        port -> port.toBuilder().setLabel("uplink").build());
                device.with(CommitOptions.standard().author("anna")).remove(ports.child(2));
            }
            assertThat(root.list("/devices/onu-1/ports", Port.class))
                    .singleElement()
                    .satisfies(port -> assertThat(port.getLabel()).isEqualTo("uplink"));
        }
    }

    @Test
    void thePreviewedChangeLands() {
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.open(store, Inventory.network())) {
            Consumer<ConfigTransaction> edits = tx -> tx.remove("/devices/onu-01-00");
            ConfigPreview preview = root.prepare(edits).preview(); // changes, conflicts, violations

            ChangeId reviewed = Objects.requireNonNull(preview.changeId());
            CommitOutcome outcome = root.with(CommitOptions.standard().expect(reviewed))
                    .prepare(edits)
                    .submit();

            assertThat(outcome.kind()).isEqualTo(CommitOutcome.Kind.COMMITTED);
            assertThat(root.diff(outcome.previous().toString(), "main").changes())
                    .isEqualTo(preview.changes());
        }
    }

    @Test
    void theHistoryOfADeviceHasTheChangesOfItsPorts() {
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.open(store, Inventory.network())) {
            root.with(CommitOptions.standard().author("anna")).setField("/devices/olt-01/ports/1", "label", "uplink");

            TypedEvent.Page<Device> page =
                    root.history(DEVICES.child("olt-01").deep(), LogQuery.ALL.withAuthors("anna"), 50);
            for (TypedEvent<Device> event : page.events()) {
                event.changes()
                        .forEach(change -> log.info("{}: {}", event.commit().message(), change.details()));
            }

            assertThat(page.events())
                    .flatMap(TypedEvent::changes)
                    .flatMap(TypedChange::details)
                    .map(ConfigChange::path)
                    .containsExactly("/devices/olt-01/ports/1");
        }
    }

    @Test
    void aDeviceIsFoundByItsSerialNumber() {
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root =
                        ConfigRoot.builder(store, Inventory.schemaWithRules()).open(Inventory.network())) {
            String serial = root.get(DEVICES.child("onu-01-00")).getSerialNumber();

            Optional<Device> owner = root.findBy(DEVICES, "serial_number", serial);

            assertThat(owner).map(Device::getId).contains("onu-01-00");
        }
    }

    @Test
    void aRebaseDecidesAConflictForTheTransaction() {
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.open(store, INITIAL)) {
            String read = root.head().commit().id().toString();
            root.setField("/adapters/olt", "version", "2.1");
            Adapter edited = Adapter.newBuilder().setId("olt").setVersion("2.2").build();

            try (ConfigTransaction tx = root.begin(read)) {
                tx.update(OLT, edited);
                tx.rebase("main", conflict -> MergeChoice.THEIRS); // the edits of this transaction win
                tx.commit();
            }

            assertThat(version(root)).isEqualTo("2.2");
        }
    }

    @Test
    void anEarlierStateIsReadByRevisionAndByTime() {
        Clock past = Clock.fixed(Instant.parse("2025-01-01T00:00:00Z"), ZoneOffset.UTC);
        try (KvStore store = KvStores.open("memory:")) {
            ConfigRoot.builder(store, Schema.of(INITIAL))
                    .clock(past)
                    .open(INITIAL)
                    .close();
            try (ConfigRoot root = ConfigRoot.load(store, INITIAL)) {
                root.setField("/adapters/olt", "version", "2.1");
                root.setField("/adapters/olt", "version", "2.2");

                Adapter previous = root.at("main~1").get(OLT);
                Adapter atIncident =
                        root.at(Instant.parse("2025-06-01T12:00:00Z")).get(OLT);

                assertThat(previous.getVersion()).isEqualTo("2.1");
                assertThat(atIncident.getVersion()).isEqualTo("2.0");
            }
        }
    }

    private static int allocate(ConfigRoot root, String id) {
        CommitResult<Integer> vlan = root.commit(tx -> {
            Set<Integer> used = tx.stream(DEVICES).map(Device::getVlan).collect(Collectors.toSet());
            int free = IntStream.rangeClosed(1, 4094)
                    .filter(each -> !used.contains(each))
                    .findFirst()
                    .orElseThrow();
            tx.add(DEVICES, Device.newBuilder().setId(id).setVlan(free).build());
            return free;
        });
        assertThat(root.at(vlan.commit().orElseThrow().id())
                        .get(DEVICES.child(id))
                        .getVlan())
                .isEqualTo(vlan.value());
        return vlan.value();
    }

    @Test
    void concurrentAllocationsOfTwoRootsGetDifferentNumbers() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot one = ConfigRoot.open(store, INITIAL);
                ConfigRoot other = ConfigRoot.open(store, INITIAL)) {
            List<Callable<Integer>> calls = IntStream.range(0, 16)
                    .<Callable<Integer>>mapToObj(i -> () -> allocate(i % 2 == 0 ? one : other, "rack/" + i))
                    .toList();

            assertThat(threads.invokeAll(calls))
                    .map(Future::get)
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.rangeClosed(1, 16).boxed().toList());
        } finally {
            threads.shutdown();
        }
    }

    private static String version(ConfigRoot root) {
        return root.get(OLT).getVersion();
    }

    @Test
    void thePageShowsTheTestedCode() throws IOException {
        String tested = withoutSpace(Files.readString(THIS_FILE));
        List<String> shown = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(PAGE))
                .results()
                .map(block -> withoutSpace(block.group(1)))
                .toList();
        assertThat(shown)
                .hasSizeGreaterThan(10)
                .allSatisfy(code -> assertThat(tested).contains(code));

        String proxy = Files.readString(PAGE.resolveSibling("proxies.md")).split("```(java)?", -1)[1];
        assertThat(tested).contains(withoutSpace(proxy));
    }

    private static String withoutSpace(String code) {
        return code.replaceAll("\\s", "");
    }
}
