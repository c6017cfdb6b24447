package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.FieldMask;
import io.revtree.sample.Adapter;
import io.revtree.sample.Flows;
import io.revtree.sample.LogicalDevice;
import io.revtree.sample.LogicalPort;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The commits of others that make a serializable transaction run again: exactly those that change something that it depends on. */
class SerializableTest {

    private static final String DEVICE = "/logical_devices/a";
    private static final Voltha BASE = Sample.base().toBuilder()
            .addLogicalDevices(device("a").toBuilder().addPorts(port("1")).setFlows(Flows.getDefaultInstance()))
            .addLogicalDevices(device("b"))
            .addNotes(Sample.note("first"))
            .addNotes(Sample.note("second"))
            .build();

    private static final Map<String, Consumer<ConfigEditor>> WRITES = new LinkedHashMap<>();

    static {
        WRITES.put("root", to -> to.setField("/", "version", "2"));
        WRITES.put("a.id", to -> to.setField(DEVICE, "datapath_id", 7L));
        WRITES.put("a.root", to -> to.setField(DEVICE, "root_device_id", "x"));
        WRITES.put("port", to -> to.setField(DEVICE + "/ports/1", "device_id", "x"));
        WRITES.put("+port", to -> to.add(DEVICE + "/ports", port("2")));
        WRITES.put("-a", to -> to.remove(DEVICE));
        WRITES.put("b", to -> to.setField("/logical_devices/b", "datapath_id", 7L));
        WRITES.put("+c", to -> to.add("/logical_devices", device("c")));
        WRITES.put("note", to -> to.setField("/notes/1", "text", "x"));
    }

    private final KvStore store = Sample.store();
    private final ConfigRoot root = ConfigRoot.builder(store).serializable(true).create(BASE);
    private final ConfigRoot other = ConfigRoot.load(store, BASE);

    @AfterEach
    void close() {
        other.close();
        root.close();
        store.close();
    }

    private static LogicalDevice device(String id) {
        return LogicalDevice.newBuilder().setId(id).build();
    }

    private static LogicalPort port(String id) {
        return LogicalPort.newBuilder().setId(id).build();
    }

    private static Arguments call(String name, String reruns, Consumer<ConfigTransaction> call) {
        return Arguments.argumentSet(name, reruns, call);
    }

    static Stream<Arguments> calls() {
        String all = "/logical_devices";
        FieldMask id = FieldMask.newBuilder().addPaths("datapath_id").build();
        return Stream.of(
                call("nothing", "", tx -> {}),
                call("get", "a.id a.root -a", tx -> tx.get(DEVICE)),
                call(
                        "get by the strict editor",
                        "a.id a.root -a",
                        tx -> tx.strict().get(DEVICE)),
                call("getField", "a.id a.root -a", tx -> tx.getField(DEVICE, "datapath_id")),
                call("getDeep", "a.id a.root port +port -a", tx -> tx.getDeep(DEVICE)),
                call("get to a depth", "root a.id a.root -a b +c note", tx -> tx.get("/", 1)),
                call("get of an unset child", "-a", tx -> tx.get(DEVICE + "/flow_groups")),
                call("get of an absent node", "+c", tx -> tx.get(all + "/c")),
                call("getIfPresent", "+c", tx -> tx.getIfPresent(all + "/c", LogicalDevice.class)),
                call("revision", "a.id a.root -a", tx -> tx.revision(DEVICE, 0)),
                call("exists", "-a", tx -> tx.exists(DEVICE)),
                call("exists of an absent node", "+port", tx -> tx.exists(DEVICE + "/ports/2")),
                call("exists outside the schema", "", tx -> tx.exists("/typo/a")),
                call("keys", "-a +c", tx -> tx.keys(all).close()),
                call("a page of keys", "-a +c", tx -> tx.keys(all, PageRequest.first(1))),
                call("count", "+port -a", tx -> tx.count(DEVICE + "/ports")),
                call("list", "a.id a.root -a b +c", tx -> tx.list(all)),
                call("list to a depth", "a.id a.root port +port -a b +c", tx -> tx.list(all, 1)),
                call("a page", "a.id a.root -a b +c", tx -> tx.list(all, PageRequest.first(1))),
                call(
                        "stream",
                        "port +port -a",
                        tx -> tx.stream(DEVICE + "/ports").close()),
                call("find", "port +port -a", tx -> tx.find(all + "/*/ports/*").close()),
                call(
                        "find of one key",
                        "+port",
                        tx -> tx.find(all + "/**/ports/2").close()),
                call("find in a list", "note", tx -> tx.find("/notes/*").close()),
                call("get in a list", "note", tx -> tx.get("/notes/0")),
                call("update to the same value", "a.id a.root -a", tx -> tx.update(DEVICE, device("a"))),
                call("masked update", "a.id -a", tx -> tx.update(DEVICE, device("a"), id)),
                call("setField", "a.id -a", tx -> tx.setField(DEVICE, "datapath_id", 7L)),
                call(
                        "put of the same node",
                        "a.id a.root port +port -a",
                        tx -> tx.replaceSubtree(DEVICE, BASE.getLogicalDevices(0))),
                call("restore", "a.id a.root port +port -a", tx -> tx.restore(DEVICE, "main")),
                call("add", "+c", tx -> tx.add(all, device("c"))),
                call("refused add", "-a", tx -> tx.add(all, device("a"))),
                call("refused put", "+c", tx -> tx.put(all + "/c/ports/1", port("1"))),
                call("refused edit", "+c", tx -> tx.edit(all + "/c", LogicalDevice.class, same -> same)),
                call("refused remove", "+c", tx -> tx.remove(all + "/c")));
    }

    @ParameterizedTest
    @MethodSource("calls")
    void aFunctionRunsAgainAfterTheWritesThatConcernIt(String reruns, Consumer<ConfigTransaction> call) {
        List<String> seen = new ArrayList<>();
        WRITES.forEach((name, write) -> {
            String branch = "b" + root.branches().size();
            int[] runs = {0};
            root.branch(branch, "main").transactVoid(tx -> {
                try {
                    call.accept(tx);
                } catch (NodeNotFoundException | DuplicateKeyException e) {
                    // a refusal tells the function something too
                }
                Sample.set(tx, "1", "ours");
                if (++runs[0] == 1) {
                    write.accept(other.branch(branch));
                }
            });
            if (runs[0] > 1) {
                seen.add(name);
            }
        });
        assertThat(String.join(" ", seen)).isEqualTo(reruns);
    }

    @Test
    void afterBeginAnOutdatedReadIsAConflictAtItsPlace() {
        try (ConfigProxy proxy = root.proxy(DEVICE);
                ConfigTransaction tx = proxy.begin()) {
            tx.add("/ports", port("n" + tx.count("/ports")));
            other.add(DEVICE + "/ports", port("x"));
            assertThat(tx.preview().conflicts()).extracting(Conflict::path).containsExactly(DEVICE + "/ports");
            assertThatThrownBy(tx::commit)
                    .isInstanceOf(MergeConflictException.class)
                    .hasMessageContaining("data on which this transaction depends (" + DEVICE + "/ports)");
        }
        assertThat(root.keys(DEVICE + "/ports")).containsExactly("1", "x");
    }

    @Test
    void theReadsOfABeforeHookCount() {
        try (ConfigProxy adapter = root.proxy("/adapters/1");
                ConfigProxy device = root.proxy(DEVICE)) {
            adapter.before(
                    ChangeKind.UPDATE,
                    change -> assertThat(device.count("/ports")).isPositive());
            try (ConfigTransaction tx = root.begin()) {
                Sample.set(tx, "1", "needs a port");
                other.remove(DEVICE + "/ports/1");
                assertThatThrownBy(tx::commit).isInstanceOf(MergeConflictException.class);
            }
        }
    }

    @Test
    void aTransactionOnAnEarlierRevisionMergesUnlessItsOwnOptionsSayOtherwise() {
        String read = root.head().commit().id().toString();
        Sample.set(other, "1", "theirs");
        Adapter form = Sample.adapter("1").toBuilder().setVendor("ours").build();
        try (ConfigTransaction tx =
                root.with(CommitOptions.standard().serializable()).begin(read)) {
            tx.update("/adapters/1", form);
            assertThatThrownBy(tx::commit).isInstanceOf(MergeConflictException.class);
        }
        try (ConfigTransaction tx = root.begin(read)) {
            tx.update("/adapters/1", form);
            tx.commit();
        }
        assertThat(root.get("/adapters/1"))
                .isEqualTo(form.toBuilder().setVersion("theirs").build());
    }

    @Test
    void aRebaseRefusesAnOutdatedRead() {
        try (ConfigTransaction tx = root.begin()) {
            Sample.set(tx, "2", Sample.version(tx, "1") + " copied");
            Sample.set(other, "1", "theirs");
            assertThatThrownBy(() -> tx.rebase("main", conflict -> MergeChoice.THEIRS))
                    .isInstanceOf(MergeConflictException.class);
        }
    }
}
