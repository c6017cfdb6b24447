package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.sample.Adapter;
import io.revtree.sample.Flow;
import io.revtree.sample.Flows;
import io.revtree.sample.LogicalDevice;
import io.revtree.sample.LogicalPort;
import io.revtree.sample.Voltha;
import io.revtree.sample.VolthaLike;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A state within a region answers as a real tree does that has only the visible nodes. The model works on plain messages. */
class RegionPropertiesTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    private static final List<String> PATTERNS = List.of(
            "/",
            "/adapters/*",
            "/adapters/1",
            "/adapters/2/**",
            "/logical_devices/*",
            "/logical_devices/0",
            "/logical_devices/1/**",
            "/logical_devices/*/ports/*",
            "/logical_devices/*/ports/2",
            "/logical_devices/2/ports/**",
            "/logical_devices/*/flows",
            "/**/ports/0",
            "/*/3/**",
            "/notes/*");

    static IntStream seeds() {
        return IntStream.range(FIRST_SEED, FIRST_SEED + Rounds.of(240));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void readsHashesDifferencesAndLogsAreThoseOfTheVisibleTree(int seed) {
        Random random = new Random(seed);
        List<String> patterns = patterns(random);
        Voltha first = tree(random);
        try (KvStore store = Sample.store();
                KvStore modelStore = Sample.store();
                ConfigRoot root = ConfigRoot.create(store, first);
                ConfigRoot model = ConfigRoot.create(modelStore, visible(first, patterns))) {
            Region region = root.head().region(patterns);
            for (int i = 0; i < 4; i++) {
                String before = root.head().toString();
                String modelBefore = model.head().toString();
                Voltha next = edited(root.get("/", -1, Voltha.class), random);
                root.replaceSubtree("/", next);
                model.replaceSubtree("/", visible(next, patterns));

                ConfigSnapshot state = root.head().within(region);
                assertSameReads(state, model.head());
                ConfigDiff diff = root.diff(before, "main").within(region);
                assertThat(diff.changes())
                        .isEqualTo(model.diff(modelBefore, "main").changes());
                assertThat(diff.toJsonPatch())
                        .isEqualTo(model.diff(modelBefore, "main").toJsonPatch());
                assertThat(state.log().filter(commit -> commit.sequence() > 0).count())
                        .isEqualTo(model.head().commit().sequence());
            }
        }
    }

    private static void assertSameReads(ConfigSnapshot state, ConfigSnapshot model) {
        assertThat(state.get("/", -1)).isEqualTo(model.get("/", -1));
        assertThat(state.find("/**").toList()).isEqualTo(model.find("/**").toList());
        for (int depth = -1; depth < 3; depth++) {
            assertThat(state.revision("/", depth)).isEqualTo(model.revision("/", depth));
            assertThat(state.revision("/logical_devices", depth)).isEqualTo(model.revision("/logical_devices", depth));
        }
        for (String container : List.of("/adapters", "/logical_devices", "/notes")) {
            PageRequest page = new PageRequest("1", 2, "");
            assertThat(state.count(container)).isEqualTo(model.count(container));
            assertThat(state.keys(container, page)).isEqualTo(model.keys(container, page));
            assertThat(state.exists(container + "/1")).isEqualTo(model.exists(container + "/1"));
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aReplacementOfTheVisiblePartKeepsTheRest(int seed) {
        Random random = new Random(seed);
        List<String> patterns = patterns(random);
        Voltha first = tree(random);
        try (KvStore store = Sample.store();
                ConfigRoot root = ConfigRoot.create(store, first)) {
            Region region = root.head().region(patterns);
            ConfigBranch partial = root.with(CommitOptions.standard().guardedBy(new TestGuard(region, Region.ALL)));

            partial.transactVoid(edit -> edit.replaceSubtree("/", visible(first, patterns)));
            assertThat(root.head().commit().sequence()).isZero();

            Voltha wanted = visible(tree(random), patterns);
            assertThat(root.head().within(region).firstHidden("/", wanted)).isNull();
            partial.transactVoid(edit -> edit.replaceSubtree("/", wanted));
            assertThat(root.head().within(region).get("/", -1)).isEqualTo(wanted);
            assertOnlyVisibleChanges(root, root.head().commit().sequence(), patterns);

            long sequence = root.head().commit().sequence();
            partial.transactVoid(edit -> edit.restore("/", "main~" + sequence));
            assertThat(root.head().within(region).get("/", -1)).isEqualTo(visible(first, patterns));
        }
    }

    /** A hidden node only comes as the key above a visible one, and only goes with a visible one above it. */
    private static void assertOnlyVisibleChanges(ConfigRoot root, long commits, List<String> patterns) {
        List<ConfigChange> changes = root.diff("main~" + commits, "main").changes();
        assertThat(changes)
                .filteredOn(
                        change -> !matches(patterns, change.path() + (change.kind() == ChangeKind.LIST ? "/0" : "")))
                .allMatch(change -> change.kind() == ChangeKind.ADD
                        ? change.changedFieldPaths().equals(List.of("id"))
                        : changes.stream()
                                .anyMatch(above -> above.kind() == ChangeKind.REMOVE
                                        && change.path().startsWith(above.path() + "/")
                                        && matches(patterns, above.path())));
    }

    private static List<String> patterns(Random random) {
        return random.ints(1 + random.nextInt(3), 0, PATTERNS.size())
                .mapToObj(PATTERNS::get)
                .toList();
    }

    private static Voltha tree(Random random) {
        Voltha.Builder tree = Voltha.newBuilder().setInstanceId("i" + random.nextInt(2));
        for (int i = 0; i < 4; i++) {
            if (random.nextBoolean()) {
                tree.addAdapters(Adapter.newBuilder().setId("" + i).setVersion("v" + random.nextInt(2)));
            }
            if (random.nextInt(4) > 0) {
                tree.addLogicalDevices(device("" + i, random));
            }
            if (random.nextInt(4) == 0) {
                tree.addNotes(Sample.note("n" + random.nextInt(2)));
            }
        }
        return tree.build();
    }

    private static LogicalDevice device(String id, Random random) {
        LogicalDevice.Builder device = LogicalDevice.newBuilder().setId(id).setDatapathId(random.nextInt(2));
        for (int i = 0; i < 3; i++) {
            if (random.nextBoolean()) {
                device.addPorts(
                        LogicalPort.newBuilder().setId("" + i).setDeviceId("d".repeat(random.nextInt(2) * 300)));
            }
        }
        if (random.nextBoolean()) {
            device.setFlows(Flows.newBuilder().addItems(Flow.newBuilder().setCookie(random.nextInt(2))));
        }
        return device.build();
    }

    /** Returns another tree, or the same one with one other device. */
    private static Voltha edited(Voltha tree, Random random) {
        if (tree.getLogicalDevicesCount() == 0 || random.nextBoolean()) {
            return tree(random);
        }
        int at = random.nextInt(tree.getLogicalDevicesCount());
        return tree.toBuilder()
                .setLogicalDevices(at, device(tree.getLogicalDevices(at).getId(), random))
                .build();
    }

    private static Voltha visible(Voltha tree, List<String> patterns) {
        return (Voltha) Objects.requireNonNullElse(visible(tree, "", patterns), Voltha.getDefaultInstance());
    }

    private static @Nullable Message visible(Message node, String path, List<String> patterns) {
        boolean isMatch = matches(patterns, path);
        boolean exists = isMatch;
        Message.Builder shown = node.newBuilderForType();
        for (FieldDescriptor field : node.getAllFields().keySet()) {
            if (!field.getOptions().hasExtension(VolthaLike.childNode)) {
                if (isMatch || field.getName().equals("id")) {
                    shown.setField(field, node.getField(field));
                }
                continue;
            }
            for (Object each : field.isRepeated() ? (List<?>) node.getField(field) : List.of(node.getField(field))) {
                Message child = (Message) each;
                FieldDescriptor id = child.getDescriptorForType().findFieldByName("id");
                String key = !field.isRepeated() ? "" : id == null ? "/any" : "/" + child.getField(id);
                Message part = visible(child, path + "/" + field.getName() + key, patterns);
                if (part != null) {
                    exists = true;
                    var _ = field.isRepeated() ? shown.addRepeatedField(field, part) : shown.setField(field, part);
                }
            }
        }
        return exists ? shown.build() : null;
    }

    private static boolean matches(List<String> patterns, String path) {
        List<String> expressions = new ArrayList<>();
        patterns.forEach(each -> expressions.add(
                each.replace("/**", "#").replace("*", "[^/]+").replace("#", "(/.+)?") + (each.equals("/") ? "?" : "")));
        return expressions.stream().anyMatch(path::matches);
    }
}
