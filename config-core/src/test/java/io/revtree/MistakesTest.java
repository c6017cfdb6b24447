package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.FieldMask;
import io.revtree.sample.Device;
import io.revtree.sample.Port;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A call that can only be a mistake throws, and its nearest legitimate call does not. */
class MistakesTest {

    private static final Device OLT = Device.newBuilder()
            .setId("rack/7")
            .addPorts(Port.newBuilder().setPortNo(1))
            .build();
    private static final String OLT_PATH = "/devices/rack%2F7";

    private final KvStore store = Sample.store();
    private final ConfigRoot root =
            ConfigRoot.create(store, Sample.base().toBuilder().addDevices(OLT).build());

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    static Stream<BiPredicate<ConfigRoot, String>> hasAnswer() {
        return Stream.of(
                (root, path) -> root.exists(path),
                (root, path) -> root.head().getIfPresent(path, Port.class) != null,
                (root, path) -> root.transact(tx -> tx.find(path).count() > 0),
                (root, path) -> root.history(path).count() > 0,
                (root, path) -> !root.diff("main", "main").changes(path).isEmpty(),
                (root, path) -> closes(root.watch(path, event -> {})),
                (root, path) -> closes(root.watchState(path, event -> {})),
                (root, path) -> closes(root.watch(path, root.head().commit().id(), event -> {})));
    }

    private static boolean closes(Registration watch) {
        watch.close();
        return false;
    }

    @ParameterizedTest
    @MethodSource("hasAnswer")
    void anUnknownFieldIsRefusedAndAnUnknownKeyIsNot(BiPredicate<ConfigRoot, String> hasAnswer) {
        assertThat(hasAnswer.test(root, "/devices/absent/ports/1")).isFalse();

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> hasAnswer.test(root, "/devices/a/prts/1"))
                    .isInstanceOf(NodeNotFoundException.class)
                    .hasMessageContainingAll("/devices/a/prts/1", "ports");
        }
    }

    @ParameterizedTest
    @MethodSource("hasAnswer")
    void aFieldThatAMigrationHasRemovedIsNoMistake(BiPredicate<ConfigRoot, String> hasAnswer) {
        try (KvStore migrated = Sample.store()) {
            Schema first = MigratedTrees.FIRST;
            ConfigRoot.builder(migrated, first)
                    .create(DynamicMessage.getDefaultInstance(first.root()))
                    .close();
            try (ConfigRoot running = ConfigRoot.load(migrated)) {
                running.migrate(MigratedTrees.dropping("spares"));

                assertThat(hasAnswer.test(running, "/spares/a")).isFalse();
            }
        }
    }

    @Test
    void aPatternWithAWrongKeyOrWithoutItsWildcardIsRefused() {
        assertThat(root.find("/devices/*/ports/1")).hasSize(1);

        assertThatThrownBy(() -> root.find("/devices/*/ports/one")).hasMessageContaining("'one' is not a key");
        assertThatThrownBy(() -> root.log("/devices/*/prts/*")).hasMessageContaining("did you mean /devices/*/ports/*");
        assertThatThrownBy(() -> root.find("/devices")).hasMessageContaining("/devices/* matches its children");
        assertThatThrownBy(() -> root.find("/**/prts/labl")).hasMessageContaining("/**/prts/labl");
    }

    @Test
    void aCheckWithAMistypedPatternAcceptsNoCommit() {
        try (ConfigRoot checked = ConfigRoot.builder(store)
                .check((commit, out) -> commit.changed("/adaptres/*"))
                .load(Voltha.getDefaultInstance())) {
            assertThatThrownBy(() -> Sample.set(checked, "3", "a")).hasMessageContaining("did you mean /adapters/*?");
        }
    }

    @Test
    void aKeyThatIsEncodedTwiceIsNamedAsTheLikelyCause() {
        String twice =
                ConfigPath.format("/devices/{}", root.keys("/devices").toList().get(0));

        assertThatThrownBy(() -> root.get(twice)).hasMessageContaining("encoded twice");
        assertThatThrownBy(() -> root.list(twice + "/ports")).hasMessageContaining("encoded twice");
        assertThatThrownBy(() -> root.get("/devices/100%25")).hasMessageEndingWith("there is no such node");
        try (CapturedLog log = new CapturedLog()) {
            assertThat(root.exists(twice)).isFalse();
            assertThat(root.exists(twice + "x")).isFalse();
            assertThat(log.text()).containsOnlyOnce("encoded twice");
        }
    }

    @Test
    void aPutThatWouldRemoveANodeIsRefused() {
        Device bare =
                root.get(OLT_PATH, Device.class).toBuilder().setVendor("a").build();

        for (Device lacking : List.of(
                bare, bare.toBuilder().addPorts(Port.newBuilder().setPortNo(2)).build())) {
            assertThatThrownBy(() -> root.put(OLT_PATH, lacking))
                    .isInstanceOf(RejectedChangeException.class)
                    .hasMessageContainingAll(OLT_PATH + "/ports/1", "update", "replaceSubtree");
        }
        root.transactVoid(
                tx -> assertThatThrownBy(() -> tx.put(OLT_PATH, bare)).isInstanceOf(RejectedChangeException.class));

        assertThat(root.getDeep(OLT_PATH)).isEqualTo(OLT);
    }

    @Test
    void aPutThatKeepsAllNodesAndReplaceSubtreeAreNot() {
        Device more = OLT.toBuilder().addPorts(Port.newBuilder().setPortNo(2)).build();
        root.put(OLT_PATH, OLT);
        root.put(OLT_PATH, more);
        assertThat(root.getDeep(OLT_PATH)).isEqualTo(more);

        root.replaceSubtree(OLT_PATH, OLT.toBuilder().clearPorts().build());

        assertThat(root.count(OLT_PATH + "/ports")).isZero();
    }

    @Test
    void anEmptyFieldMaskIsRefused() {
        assertThatThrownBy(() -> root.update("/adapters/1", Sample.adapter("1", "x"), FieldMask.getDefaultInstance()))
                .isInstanceOf(InvalidPathException.class)
                .hasMessageContainingAll("/adapters/1", "mask is empty");
    }
}
