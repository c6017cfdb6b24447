package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.sample.Adapter;
import io.revtree.sample.Device;
import io.revtree.sample.Port;
import io.revtree.store.KvStore;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mistakes with string paths that cannot be refused are logged. */
class PathWarningsTest {

    private static final Device OLT = Device.newBuilder()
            .setId("rack/7")
            .addPorts(Port.newBuilder().setPortNo(1))
            .build();
    private static final String OLT_PATH = "/devices/rack%2F7";

    private final KvStore store = Sample.store();
    private final ConfigRoot root =
            ConfigRoot.create(store, Sample.base().toBuilder().addDevices(OLT).build());
    private final CapturedLog log = new CapturedLog();

    @AfterEach
    void close() {
        log.close();
        root.close();
        store.close();
    }

    static Stream<BiFunction<ConfigRoot, String, Boolean>> hasAnswer() {
        return Stream.of(
                (root, path) -> root.exists(path),
                (root, path) -> root.head().getIfPresent(path, Port.class) != null,
                (root, path) -> root.transact(tx -> tx.find(path).count() > 0),
                (root, path) -> root.head().findAfter(path, "/").count() > 0,
                (root, path) -> root.history(path).count() > 0,
                (root, path) -> !root.diff("main", "main").changes(path).isEmpty());
    }

    @ParameterizedTest
    @MethodSource("hasAnswer")
    void anEmptyAnswerForAnUnknownFieldIsLoggedOnceForAllKeys(BiFunction<ConfigRoot, String, Boolean> hasAnswer) {
        assertThat(hasAnswer.apply(root, "/devices/absent/ports/1")).isFalse();
        assertThat(log.text()).isEmpty();

        for (String path : List.of("/devices/a/prts/1", "/devices/b/prts/2", "/devices/a/prts/1")) {
            assertThat(hasAnswer.apply(root, path)).isFalse();
        }
        assertThat(log.text().lines()).singleElement().asString().contains("/devices/a/prts/1", "ports");
    }

    @Test
    void aPatternWithAWrongKeyOrWithoutItsWildcardIsLogged() {
        assertThat(root.find("/devices/*/ports/1")).hasSize(1);
        assertThat(root.find("/devices/*/ports/one")).isEmpty();
        assertThat(root.find("/devices")).isEmpty();
        assertThat(root.find("/**/prts/labl")).isEmpty();

        assertThat(log.text()).contains("'one' is not a key", "/devices/* matches its children", "/**/prts/labl");
    }

    @Test
    void theHistoryOfAContainerHasTheChangesOfItsChildren() {
        Sample.set(root, "1", "a");
        root.add("/notes", Sample.note("a"));
        root.remove(OLT_PATH + "/ports/1");

        assertThat(root.history("/adapters"))
                .hasSize(2)
                .isEqualTo(root.history("/adapters/*").toList());
        assertThat(root.history("/devices/*/ports")).hasSize(2);
        assertThat(root.history("/notes")).hasSize(1);
        assertThat(root.history("/devices/*")).hasSize(1);
        assertThat(log.text()).isEmpty();
    }

    @Test
    void aKeyThatIsEncodedTwiceIsNamedAsTheLikelyCause() {
        String twice =
                ConfigPath.format("/devices/{}", root.keys("/devices").toList().get(0));

        assertThatThrownBy(() -> root.get(twice)).hasMessageContaining("encoded twice");
        assertThatThrownBy(() -> root.list(twice + "/ports")).hasMessageContaining("encoded twice");
        assertThatThrownBy(() -> root.get("/devices/100%25")).hasMessageEndingWith("there is no such node");
        assertThat(root.exists(twice)).isFalse();
        assertThat(root.exists(twice + "x")).isFalse();
        assertThat(log.text()).containsOnlyOnce("encoded twice");
    }

    @Test
    void aPutThatRemovesAllChildrenIsLoggedOnce() {
        for (int i = 0; i < 2; i++) {
            root.put(OLT_PATH, OLT);
            root.put(
                    OLT_PATH,
                    root.get(OLT_PATH, Device.class).toBuilder().setVendor("a").build());
        }

        assertThat(root.count(OLT_PATH + "/ports")).isZero();
        assertThat(log.text().lines()).singleElement().asString().contains(OLT_PATH, "update", "replaceSubtree");
    }

    @Test
    void otherReplacementsAreNotLogged() {
        Device bare = OLT.toBuilder().clearPorts().build();
        root.put(
                "/adapters/1",
                root.get("/adapters/1", Adapter.class).toBuilder()
                        .setVendor("a")
                        .build());
        root.put(
                OLT_PATH,
                bare.toBuilder().addPorts(Port.newBuilder().setPortNo(2)).build());
        root.replaceSubtree(NodePath.of(OLT_PATH, Device.class), bare);
        root.put(OLT_PATH, bare.toBuilder().setVendor("a").build());

        assertThat(log.text()).isEmpty();
    }
}
