package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.sample.Adapter;
import io.revtree.sample.Flow;
import io.revtree.sample.Flows;
import io.revtree.sample.LogicalDevice;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The function of a transaction that is not serializable runs again after an equal change, and not after an unrelated one. */
class LostUpdateTest {

    private static final String FLOWS = "/logical_devices/a/flows";
    private static final Voltha BASE = Sample.base().toBuilder()
            .addLogicalDevices(LogicalDevice.newBuilder()
                    .setId("a")
                    .setFlows(Flows.newBuilder()
                            .addItems(flow(1))
                            .addItems(flow(2))
                            .addItems(flow(3))))
            .addNotes(Sample.note("first"))
            .addNotes(Sample.note("second"))
            .build();
    private static final Schema DEEP =
            Schema.builder(Voltha.getDescriptor()).deepMerge(true).build();

    private final KvStore store = Sample.store();
    private final ConfigRoot root =
            ConfigRoot.builder(store, DEEP).serializable(false).create(BASE);
    private final ConfigRoot other = ConfigRoot.load(store, BASE);

    @AfterEach
    void close() {
        other.close();
        root.close();
        store.close();
    }

    private static Flow flow(int cookie) {
        return Flow.newBuilder().setCookie(cookie).build();
    }

    private static Consumer<ConfigEditor> flows(Consumer<Flows.Builder> change) {
        return to -> {
            Flows.Builder flows = to.get(FLOWS, Flows.class).toBuilder();
            change.accept(flows);
            to.update(FLOWS, flows.build());
        };
    }

    private static Consumer<ConfigEditor> adapter(Consumer<Adapter.Builder> change) {
        return to -> {
            Adapter.Builder adapter = to.get("/adapters/1", Adapter.class).toBuilder();
            change.accept(adapter);
            to.update("/adapters/1", adapter.build());
        };
    }

    /** A change, and another one of the same node or container that merges with it. */
    private static Arguments near(String name, Consumer<ConfigEditor> change, Consumer<ConfigEditor> unrelated) {
        return Arguments.argumentSet(name, change, unrelated);
    }

    static Stream<Arguments> changes() {
        return Stream.of(
                near("a field", adapter(a -> a.setVersion("2")), adapter(a -> a.setVendor("other"))),
                near(
                        "a nested field",
                        adapter(a -> a.getConfigBuilder().clearLogLevel()),
                        adapter(a -> a.setVendor("other"))),
                near(
                        "a new child",
                        to -> to.put("/adapters/x", Sample.adapter("x")),
                        to -> to.add("/adapters", Sample.adapter("y"))),
                near(
                        "a removal",
                        to -> to.replaceSubtree(
                                "/logical_devices/a",
                                LogicalDevice.newBuilder().setId("a").build()),
                        to -> to.remove("/adapters/1")),
                near("a new element", flows(all -> all.addItems(flow(4))), flows(all -> all.removeItems(0))),
                near(
                        "a map entry in an element",
                        flows(all -> all.getItemsBuilder(1).putMatch("vlan", "7")),
                        flows(all -> all.getItemsBuilder(1).putMatch("port", "1"))),
                near(
                        "a child without a key",
                        to -> to.add("/notes", Sample.note("third")),
                        to -> to.setField("/notes/0", "author", "bo")));
    }

    /** Returns how often a function runs if others commit during its first run. */
    private int runs(Consumer<ConfigEditor> function, Consumer<ConfigEditor> meanwhile) {
        int[] runs = {0};
        root.transactVoid(tx -> {
            function.accept(tx);
            if (++runs[0] == 1) {
                other.transactVoid(meanwhile::accept);
            }
        });
        return runs[0];
    }

    @ParameterizedTest
    @MethodSource("changes")
    void anEqualChangeRunsTheFunctionAgain(Consumer<ConfigEditor> change) {
        assertThat(runs(change, change)).isEqualTo(2);
    }

    @ParameterizedTest
    @MethodSource("changes")
    void anEqualChangeAmongOthersRunsTheFunctionAgain(Consumer<ConfigEditor> change, Consumer<ConfigEditor> unrelated) {
        assertThat(runs(change, change.andThen(unrelated))).isEqualTo(2);
    }

    @ParameterizedTest
    @MethodSource("changes")
    void anUnrelatedChangeMerges(Consumer<ConfigEditor> change, Consumer<ConfigEditor> unrelated) {
        assertThat(runs(change, unrelated)).isOne();
    }

    @Test
    void aFunctionThatCommitsByItselfRunsAgainToo() {
        Consumer<ConfigEditor> increment = adapter(a -> a.setVersion(a.getVersion() + "+"));
        int[] runs = {0};
        Commit commit = root.transact(tx -> {
            increment.accept(tx);
            if (++runs[0] == 1) {
                increment.accept(other);
            }
            return tx.commit();
        });
        assertThat(Sample.version(root.at(commit.id().toString()), "1")).isEqualTo("++");
    }

    @Test
    void setFieldClaimsOnlyItsFieldUnlessTheNodeWasRead() {
        Consumer<ConfigEditor> ours = to -> to.setField("/adapters/1", "version", "ours");
        assertThat(runs(ours, adapter(a -> a.setVendor("1")))).isOne();
        assertThat(runs(ours, adapter(a -> a.setVersion("theirs"))))
                .as("although it had the value")
                .isEqualTo(2);
        assertThat(Sample.version(root, "1")).isEqualTo("ours");

        Consumer<ConfigEditor> two =
                adapter(a -> a.setVendor(a.getVendor() + "+")).andThen(to -> Sample.set(to, "2", "theirs"));
        assertThat(runs(ours.andThen(to -> to.get("/adapters/2")), two)).isOne();
        assertThat(runs(ours.andThen(to -> to.keys("/adapters").close()), two)).isOne();
        assertThat(runs(ours.andThen(to -> to.get("/adapters/1")), two)).isEqualTo(2);
        assertThat(runs(ours.andThen(to -> to.list("/adapters")), two)).isEqualTo(2);
        assertThat(runs(ours.andThen(to -> to.find("/*/1").close()), two)).isEqualTo(2);
    }

    @Test
    void afterBeginEqualChangesAreOneUnlessTheyClaimTheirField() {
        try (ConfigTransaction updating = root.begin();
                ConfigTransaction claiming = root.begin()) {
            Sample.set(updating, "1", "same");
            claiming.setField("/adapters/1", "version", "same");
            Sample.set(other, "1", "same");
            assertThat(updating.submit().kind()).isEqualTo(CommitOutcome.Kind.UNCHANGED);
            assertThatThrownBy(claiming::commit).isInstanceOf(MergeConflictException.class);
        }
    }

    @Test
    void aWriteThroughTheRootHidesNoChangeOfOthers() {
        Consumer<ConfigEditor> increment = adapter(a -> a.setVersion(a.getVersion() + "+"));
        assertThat(runs(increment.andThen(to -> root.add("/notes", Sample.note("audit"))), increment))
                .isEqualTo(2);
        assertThat(Sample.version(root, "1")).isEqualTo("++");
    }
}
