package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A root that was loaded without a schema, while another program changes the schema of the tree. */
@SuppressWarnings("try") // registrations are only closed
class SchemaOfEachStateTest {

    private static final Schema FIRST = new ProtoFile("proto3")
            .message("Root", "repeated .t.Svc svcs = 1")
            .message("Svc", "string id = 1", "int32 n = 2", ".t.Limits limits = 3")
            .message("Limits", "int32 cpu = 1")
            .schema()
            .child("t.Root.svcs", "id")
            .build();

    private static final Schema SECOND = grown("svcs", "n", "string owner = 20");

    private final KvStore store = Sample.store();
    private ConfigRoot root;

    /** Returns the first schema with more fields, and with ports as children of a service. */
    private static Schema grown(String container, String number, String owner) {
        return new ProtoFile("proto3")
                .message("Root", "repeated .t.Svc " + container + " = 1")
                .message(
                        "Svc",
                        "string id = 1",
                        "int32 " + number + " = 2",
                        ".t.Limits limits = 3",
                        owner,
                        "repeated .t.Port ports = 21")
                .message("Limits", "int32 cpu = 1", "int32 mem = 2")
                .message("Port", "int32 no = 1")
                .schema()
                .child("t.Root." + container, "id")
                .child("t.Svc.ports", "no")
                .build();
    }

    @BeforeEach
    void open() {
        Message initial = new JsonCodec(FIRST.root()).read("{\"svcs\": [{\"id\": \"a\", \"n\": 1}]}", FIRST.root());
        ConfigRoot.builder(store, FIRST).create(initial).close();
        root = ConfigRoot.load(store);
        root.tag("first");
    }

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private static Message svc(Schema schema, String json) {
        Descriptor type = schema.root().findFieldByNumber(1).getMessageType();
        return new JsonCodec(schema.root()).read(json.replace('\'', '"'), type);
    }

    private static String json(@Nullable Message message) {
        Descriptor type = Objects.requireNonNull(message).getDescriptorForType();
        return new JsonCodec(type).line(message).replace('"', '\'');
    }

    private static List<String> paths(List<ConfigChange> changes) {
        return changes.stream().map(ConfigChange::path).toList();
    }

    /** Gives a branch a schema, and edits it, as another program does. */
    private void elsewhere(String branch, Schema schema, Consumer<ConfigRoot> edits) {
        try (ConfigRoot other = ConfigRoot.builder(store, schema).branch(branch).load()) {
            other.upgradeSchema("schema");
            edits.accept(other);
        }
        root.branch(branch).refresh();
    }

    private void growOn(String branch) {
        elsewhere(
                branch,
                SECOND,
                other -> other.put(
                        "/svcs/a",
                        svc(SECOND, "{'id':'a','n':1,'limits':{'mem':2},'owner':'ops','ports':[{'no':80}]}")));
    }

    @Test
    void readsHaveTheFieldsAndChildrenOfTheNewerSchema() {
        growOn("main");

        assertThat(json(root.get("/svcs/a"))).isEqualTo("{'id':'a','n':1,'limits':{'mem':2},'owner':'ops'}");
        assertThat(root.find("/svcs/*/ports/*").map(FoundNode::path)).containsExactly("/svcs/a/ports/80");
        assertThat(root.blame("/svcs/a")).containsKeys("owner", "limits.mem", "n");
        assertThat(root.log("/svcs/a/ports/80")).hasSize(1);
        assertThat(root.head().schema().root()).isSameAs(root.get("/").getDescriptorForType());
    }

    @Test
    void anOldCommitKeepsItsNames() {
        elsewhere("main", grown("services", "count", "string owner = 20"), other -> {});

        assertThat(json(root.get("/services/a"))).isEqualTo("{'id':'a','count':1}");
        assertThat(root.find("/svcs/*").map(FoundNode::path)).containsExactly("/services/a");
        try (ConfigRoot later = ConfigRoot.load(store)) {
            assertThat(json(later.at("first").get("/svcs/a"))).isEqualTo("{'id':'a','n':1}");
            assertThat(later.at("first").canonicalPath("/services/a")).hasToString("/svcs/a");
        }
    }

    @Test
    void aListenerHearsOfFieldsAndChildrenThatAreNewerThanItself() throws InterruptedException {
        BlockingQueue<ConfigEvent> events = new LinkedBlockingQueue<>();
        try (Registration _ = root.watch("/**", events::add)) {
            growOn("main");

            List<ConfigChange> changes = ((Committed) events.take()).changes();
            assertThat(paths(changes)).containsExactly("/svcs/a", "/svcs/a/ports/80");
            assertThat(changes.get(0).changedFieldPaths()).contains("owner");
        }
    }

    @Test
    void listenersAndHooksFollowAContainerThatIsRenamed() throws InterruptedException {
        BlockingQueue<ConfigEvent> events = new LinkedBlockingQueue<>();
        List<String> hooked = new ArrayList<>();
        Schema renamed = grown("services", "n", "string owner = 20");
        try (Registration _ = root.watch("/svcs/*", events::add);
                Registration unusedHook =
                        root.proxy("/svcs/a").before(ChangeKind.UPDATE, change -> hooked.add(change.path()))) {
            elsewhere("main", renamed, other -> {});
            root.update("/services/a", svc(renamed, "{'id':'a','n':2}"));

            assertThat(paths(((Committed) events.take()).changes())).containsExactly("/services/a");
            assertThat(hooked).containsExactly("/services/a");
        }
    }

    @Test
    void aDifferenceHasTheNewerChildrenInBothDirections() {
        growOn("main");

        assertThat(paths(root.diff("first", "main").changes())).containsExactly("/svcs/a", "/svcs/a/ports/80");
        assertThat(paths(root.diff("main", "first").changes())).containsExactly("/svcs/a", "/svcs/a/ports/80");
        assertThat(root.diff("main", "first").toJsonPatch()).contains("/svcs/0/owner", "/svcs/0/ports");
    }

    @Test
    void branchesThatGiveANumberDifferentTypesAreNotCompared() {
        root.branch("other", "main");
        growOn("main");
        elsewhere("other", grown("svcs", "n", "int32 weight = 20"), other -> {});

        assertThatThrownBy(() -> root.diff("main", "other"))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContaining("field 20");
        assertThatThrownBy(() -> root.restore("/svcs/a", "other")).isInstanceOf(SchemaMismatchException.class);
        assertThat(json(root.branch("other").get("/svcs/a"))).isEqualTo("{'id':'a','n':1}");
    }

    @Test
    void aMessageOfTheOlderSchemaChangesOnlyWhatThatSchemaHas() {
        Schema known = root.head().schema();
        growOn("main");

        root.update("/svcs/a", svc(known, "{'id':'a','n':2,'limits':{'cpu':1}}"));
        root.update(
                "/svcs/a",
                svc(known, "{'limits':{'cpu':3}}"),
                FieldMask.newBuilder().addPaths("limits").build());
        root.put("/svcs/a", svc(FIRST, "{'id':'a','limits':{'cpu':3}}"));
        root.replaceSubtree(
                "/", new JsonCodec(known.root()).read("{\"svcs\":[{\"id\":\"a\",\"limits\":{}}]}", known.root()));

        assertThat(json(root.getDeep("/svcs/a")))
                .isEqualTo("{'id':'a','limits':{'mem':2},'owner':'ops','ports':[{'no':80}]}");
        assertThat(Maintenance.verify(root).faults()).isEmpty();
    }

    @Test
    void aMessageOfTheNewerSchemaReplacesEverything() {
        growOn("main");

        root.replaceSubtree("/svcs/a", svc(SECOND, "{'id':'a'}"));

        assertThat(json(root.getDeep("/svcs/a"))).isEqualTo("{'id':'a'}");
    }

    @Test
    void aTransactionThatIsOlderThanTheSchemaLandsWithAllItsEdits() {
        try (ConfigTransaction transaction = root.begin()) {
            transaction.update("/svcs/a", svc(FIRST, "{'id':'a','n':2}"));
            IntStream.range(0, 3000).forEach(i -> transaction.add("/svcs", svc(FIRST, "{'id':'s" + i + "'}")));
            growOn("main");

            assertThat(transaction.preview().changes()).hasSize(3001);
            transaction.commit();
        }

        assertThat(json(root.getDeep("/svcs/a"))).contains("'n':2", "'owner':'ops'", "'ports':[{'no':80}]");
        assertThat(root.count("/svcs")).isEqualTo(3001);
        assertThat(Maintenance.verify(root).faults()).isEmpty();
    }

    @Test
    void aTransactionOnAnOldCommitCanUseTheNewerSchema() {
        elsewhere("main", SECOND, other -> {});

        try (ConfigTransaction transaction = root.begin("first")) {
            transaction.put("/svcs/b", svc(SECOND, "{'id':'b','ports':[{'no':1}]}"));
            transaction.commit();
        }

        assertThat(root.exists("/svcs/b/ports/1")).isTrue();
    }

    @Test
    void restoreRevertAndCherryPickReachAcrossSchemas() {
        root.branch("old", "main").update("/svcs/a", svc(FIRST, "{'id':'a','n':7}"));
        growOn("main");
        String grown = root.head().commit().id().toString();

        root.cherryPick("old");
        root.revert(grown);
        assertThat(json(root.getDeep("/svcs/a"))).isEqualTo("{'id':'a','n':7}");
        root.restore("/svcs/a", grown);
        root.restore("/svcs/a/ports", "first");

        assertThat(json(root.getDeep("/svcs/a"))).isEqualTo("{'id':'a','n':1,'limits':{'mem':2},'owner':'ops'}");
        assertThat(Maintenance.verify(root).faults()).isEmpty();
    }

    @Test
    void aCommitLeavesTheSchemaOfItsBranchAlone() {
        root.branch("old", "main");
        growOn("main");

        try (ConfigRoot later = ConfigRoot.load(store)) {
            later.branch("old").update("/svcs/a", svc(FIRST, "{'id':'a','n':7}"));

            assertThat(FIRST.changesTo(later.at("old").schema())).isEmpty();
        }
    }

    @Test
    void aMergeBringsTheNewerSchemaAndItsPreviewShowsAllThatComes() {
        root.branch("other", "main");
        growOn("other");
        root.update("/svcs/a", svc(FIRST, "{'id':'a','n':5}"));
        List<String> hooked = new ArrayList<>();

        try (Registration _ =
                root.proxy("/svcs/a").before(ChangeKind.UPDATE, change -> hooked.add(json(change.after())))) {
            assertThat(paths(root.previewMerge("other").changes())).containsExactly("/svcs/a", "/svcs/a/ports/80");
            root.merge("other");
        }

        assertThat(hooked).isNotEmpty().allMatch(after -> after.contains("'owner':'ops'"));
        assertThat(json(root.getDeep("/svcs/a"))).contains("'n':5", "'owner':'ops'", "'ports':[{'no':80}]");
        assertThat(Maintenance.verify(root).faults()).isEmpty();
    }

    @Test
    void writersLoseNothingWhileAMergeChangesTheSchemaBetweenTheirCommits() {
        root.branch("other", "main");
        growOn("other");
        List<CompletableFuture<Void>> writers = IntStream.range(0, 4)
                .mapToObj(writer -> CompletableFuture.runAsync(
                        () -> {
                            for (int i = 0; i < 100; i++) {
                                Message svc = svc(FIRST, "{'id':'" + writer + "x".repeat(200) + i + "'}");
                                root.transactVoid(transaction -> transaction.add("/svcs", svc));
                                if (writer == 0 && i == 50) {
                                    root.merge("other");
                                }
                            }
                        },
                        task -> new Thread(task).start()))
                .toList();
        writers.forEach(CompletableFuture::join);

        assertThat(root.count("/svcs")).isEqualTo(401);
        assertThat(root.exists("/svcs/a/ports/80")).isTrue();
        assertThat(Maintenance.verify(root).faults()).isEmpty();
    }

    @Test
    void theSchemaOfAMessageIsThatOfItsState() {
        growOn("main");

        assertThat(root.schemaOf(root.get("/svcs/a").getDescriptorForType()).root())
                .isSameAs(root.head().schema().root());
        assertThat(root.schemaOf(root.at("first").get("/svcs/a").getDescriptorForType())
                        .root())
                .isSameAs(root.at("first").schema().root());
    }
}
