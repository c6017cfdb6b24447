package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.store.KvStore;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Branches whose schemas have changed since they parted, in a root that was loaded without a schema. */
class SchemasOfBranchesTest {

    private static final Schema FIRST = schema("ON", "n").build();

    private final KvStore store = Sample.store();
    private final ConfigRoot root = create();

    private static Schema.Builder schema(String on, String number, String... more) {
        return new ProtoFile("proto3")
                .enumeration("Mode", ("UNSET " + on).split(" ", -1))
                .message(
                        "Root",
                        Stream.concat(
                                        Stream.of("repeated .t.Item items = 1", "int32 " + number + " = 2"),
                                        Stream.of(more))
                                .toArray(String[]::new))
                .message("Item", "enum.t.Mode mode = 1", "string text = 2")
                .schema()
                .child("t.Root.items", "mode");
    }

    private ConfigRoot create() {
        ConfigRoot.builder(store, FIRST)
                .create(DynamicMessage.getDefaultInstance(FIRST.root()))
                .close();
        ConfigRoot loaded = ConfigRoot.load(store);
        loaded.branch("other", "main");
        return loaded;
    }

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private void upgrade(String branch, Schema.Builder schema) {
        try (ConfigRoot program =
                ConfigRoot.builder(store, schema.build()).branch(branch).load()) {
            program.upgradeSchema("schema");
        }
        root.branch(branch).refresh();
    }

    private static Message item(String text) {
        Descriptor type = FIRST.root().findFieldByName("items").getMessageType();
        return new JsonCodec(type).read("{\"mode\": \"ON\", \"text\": \"" + text + "\"}", type);
    }

    @Test
    void aMergeTakesTheSchemaOfTheSideThatChangedIt() {
        Schema.Builder renamed = schema("ON", "count");
        upgrade("other", renamed);
        root.add("/items", item("diverged"));

        root.merge("other");

        assertThat(root.head().schema().changesTo(renamed.build())).isEmpty();
    }

    @Test
    void anAnnotationThatWasRemovedDoesNotComeBackWithAnOlderBranch() {
        upgrade("main", schema("ON", "n").readOnly("t.Root.n"));
        root.branch("old", "main").add("/items", item("diverged"));
        upgrade("main", schema("ON", "n"));

        root.merge("old");

        assertThat(root.head().schema().changesTo(FIRST)).isEmpty();
    }

    @Test
    void aMergeThatWouldDropOneSidesChangeOfTheSchemaIsRefused() {
        upgrade("main", schema("ON", "count").readOnly("t.Root.count"));
        upgrade("other", schema("ON", "n", "string owner = 20"));

        assertThatThrownBy(() -> root.merge("other"))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContainingAll("is now called count", "revtree schema");

        Schema.Builder both = schema("ON", "count", "string owner = 20").readOnly("t.Root.count");
        upgrade("main", both);
        root.merge("other");
        assertThat(root.head().schema().changesTo(both.build())).isEmpty();
    }

    @Test
    void twoNewFieldsOrValuesWithOneNumberAreNotMergedAsOne() {
        upgrade("main", schema("ON AUTO", "n", "string owner = 20"));
        upgrade("other", schema("ON OFF", "n", "string password = 20"));

        assertThatThrownBy(() -> root.merge("other"))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContainingAll("t.Root.password = 20", "t.Mode.OFF = 2");
    }

    @Test
    void childrenDoNotComeToABranchThatCouldNotShowThem() {
        Schema.Builder newer = schema("ON", "n", "repeated .t.Item spares = 20").child("t.Root.spares", "mode");
        upgrade("other", newer);
        root.branch("other").add("/spares", item("hidden"));

        assertThatThrownBy(() -> root.prepareCherryPick("other", conflict -> MergeChoice.LEAVE)
                        .preview())
                .hasMessageContaining("t.Root.spares");
        assertThatThrownBy(() -> root.restore("/", "other")).hasMessageContaining("t.Root.spares");
        try (ConfigTransaction transaction = root.begin()) {
            transaction.add("/items", item("own"));
            assertThatThrownBy(() -> transaction.restore("/", "other")).hasMessageContaining("t.Root.spares");
            assertThat(transaction.count("/items")).isEqualTo(1);
        }

        root.branch("other").add("/items", item("visible"));
        root.cherryPick("other");
        root.restore("/items", "other");
        assertThat(root.count("/items")).isEqualTo(1);
    }

    @Test
    void aKeyThatIsARenamedEnumValueIsFollowed() throws InterruptedException {
        root.add("/items", item("first"));
        root.tag("old");
        BlockingQueue<ConfigEvent> events = new LinkedBlockingQueue<>();
        Registration watch = root.watch("/items/ON", events::add);
        upgrade("main", schema("ENABLED", "n"));

        root.update("/items/ON", item("second"));

        assertThat(((Committed) events.take()).changes().get(0).path()).isEqualTo("/items/ENABLED");
        assertThat(root.at("old").exists("/items/ENABLED")).isTrue();
        watch.close();
    }
}
