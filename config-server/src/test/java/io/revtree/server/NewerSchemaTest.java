package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.AnyProto;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DynamicMessage;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.store.KvStore;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that goes on running while another program gives the tree a newer schema. */
class NewerSchemaTest {

    private static final String JSON = "application/json";
    private static final String EXTRA = "{\"@type\":\"type.googleapis.com/app.Extra\",\"text\":\"x\"}";

    private final KvStore store = ServedNetwork.memory();
    private final ServedNetwork served =
            new ServedNetwork(store, NewerSchemaTest::create, builder -> builder.withoutLogin("anna"));

    private static ConfigRoot create(KvStore store) {
        Schema first = schema(false);
        ConfigRoot.builder(store, first)
                .create(DynamicMessage.getDefaultInstance(first.root()))
                .close();
        return ConfigRoot.load(store);
    }

    /** Returns a root with services. The newer version renames a field, and adds a field, children and a type. */
    private static Schema schema(boolean isNewer) {
        DescriptorProto.Builder svc = message("Svc", text("id", 1), text(isNewer ? "label" : "name", 2))
                .addField(within("settings", 3, ".google.protobuf.Any"));
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder()
                .setName("app.proto")
                .setPackage("app")
                .setSyntax("proto3")
                .addDependency("google/protobuf/any.proto")
                .addMessageType(message("Root", many("svcs", 1, ".app.Svc")));
        if (isNewer) {
            svc.addField(text("owner", 20)).addField(many("ports", 21, ".app.Port"));
            file.addMessageType(message("Port", text("id", 1))).addMessageType(message("Extra", text("text", 1)));
        }
        Schema.Builder schema = Schema.builder(
                        FileDescriptorSet.newBuilder()
                                .addFile(AnyProto.getDescriptor().toProto())
                                .addFile(file.addMessageType(svc))
                                .build(),
                        "app.Root")
                .child("app.Root.svcs", "id");
        return (isNewer ? schema.child("app.Svc.ports", "id") : schema).build();
    }

    private static DescriptorProto.Builder message(String name, FieldDescriptorProto.Builder... fields) {
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(name);
        Stream.of(fields).forEach(message::addField);
        return message;
    }

    private static FieldDescriptorProto.Builder text(String name, int number) {
        return FieldDescriptorProto.newBuilder()
                .setName(name)
                .setNumber(number)
                .setType(FieldDescriptorProto.Type.TYPE_STRING);
    }

    private static FieldDescriptorProto.Builder within(String name, int number, String type) {
        return text(name, number)
                .setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
                .setTypeName(type);
    }

    private static FieldDescriptorProto.Builder many(String name, int number, String type) {
        return within(name, number, type).setLabel(FieldDescriptorProto.Label.LABEL_REPEATED);
    }

    @BeforeEach
    void addAService() {
        served.send("POST", "/v1/tree/svcs", JSON, "{\"id\": \"a\", \"name\": \"first\"}");
        served.root.tag("old");
    }

    @AfterEach
    void close() {
        served.close();
    }

    private void upgrade(String branch) {
        try (ConfigRoot other =
                ConfigRoot.builder(store, schema(true)).branch(branch).load()) {
            other.upgradeSchema("schema");
        }
    }

    private String body(String path) {
        return json(served.get(path)).toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1", "v1alpha"})
    void reflectionKnowsTheNewTypesAndFields(String version) {
        try (GrpcClient client = GrpcClient.of(served.server.uri())) {
            Predicate<String> isKnown = symbol -> client.ask(
                            "grpc.reflection." + version + ".ServerReflection/ServerReflectionInfo",
                            ServerReflectionRequest.newBuilder()
                                    .setFileContainingSymbol(symbol)
                                    .build(),
                            ServerReflectionResponse.getDefaultInstance())
                    .hasFileDescriptorResponse();
            assertThat(isKnown).accepts("app.Svc", "app.Svc.name").rejects("app.Extra", "app.Svc.owner");

            upgrade("main");

            assertThat(isKnown).accepts("app.Extra", "app.Svc.owner", "revtree.v1.Tree.Get");
        }
    }

    @Test
    void theFirstWriteAfterTheUpgradeCanUseIt() {
        upgrade("main");

        HttpResponse<String> added = served.send("POST", "/v1/tree/svcs/a/ports", JSON, "{\"id\": \"80\"}");

        assertThat(added.statusCode()).as(added.body()).isEqualTo(201);
        assertThat(added.headers().firstValue("Location")).contains("/v1/tree/svcs/a/ports/80");
    }

    @Test
    void aCommitOnAnOlderBaseCanUseIt() {
        upgrade("main");

        HttpResponse<String> made = served.send("POST", "/v1/commits", JSON, """
                {"base": "old", "edits": [{"op": "add", "path": "/svcs/a/ports", "value": {"id": "80"}}]}""");

        assertThat(made.statusCode()).as(made.body()).isEqualTo(201);
        assertThat(body("/v1/tree/svcs/a?depth=all")).contains("\"ports\":[{\"id\":\"80\"}]");
    }

    @Test
    void everyAnswerHasTheSchemaOfItsState() {
        upgrade("main");

        String patched = served.patch("/v1/tree/svcs/a", "{\"owner\": \"ops\", \"settings\": " + EXTRA + "}")
                .body();

        assertThat(patched).contains("\"owner\":\"ops\"", EXTRA);
        assertThat(body("/v1/tree/svcs/a")).contains("\"label\":\"first\"", "\"owner\":\"ops\"", EXTRA);
        assertThat(body("/v1/tree/svcs/a?at=old")).isEqualTo("{\"id\":\"a\",\"name\":\"first\"}");
        assertThat(body("/v1/find?pattern=/svcs/*&where=owner=ops")).contains("/svcs/a");
        assertThat(body("/v1/find?pattern=/svcs/*&where=name=first&at=old")).contains("/svcs/a");
        assertThat(body("/v1/blame?path=/svcs/a")).contains("\"owner\":");
        assertThat(body("/v1/diff?from=main&to=old")).contains("\"owner\":\"ops\"", EXTRA);
        assertThat(body("/v1/log?changes=5")).contains("\"owner\":\"ops\"", "\"name\":\"first\"");
    }

    @Test
    void eachBranchHasItsOwnSchema() {
        served.root.branch("next", "main");
        upgrade("next");

        assertThat(served.send("POST", "/v1/tree/svcs/a/ports?branch=next", JSON, "{\"id\": \"80\"}")
                        .statusCode())
                .isEqualTo(201);
        assertThat(served.patch("/v1/tree/svcs/a", "{\"owner\": \"ops\"}").statusCode())
                .isEqualTo(400);
        assertThat(body("/v1/tree/svcs/a/ports?at=next")).contains("\"key\":\"80\"");
        assertThat(body("/v1/find?pattern=/svcs/*/ports/*&at=next")).contains("/svcs/a/ports/80");
        assertThat(body("/v1/log?at=next&path=/svcs/a/ports&changes=1")).contains("/svcs/a/ports/80");
        assertThat(body("/v1/diff?from=next&to=main&path=/svcs/a/ports")).contains("/svcs/a/ports/80");
        assertThat(served.send("POST", "/v1/merge?rev=next&dry_run=true", "", "")
                        .body())
                .contains("/svcs/a/ports/80");
    }

    @Test
    void anOpenWatchSendsFieldsAndChildrenThatAreNewerThanItself() throws Exception {
        try (Stream<String> lines = served.client
                .send(served.to("/v1/watch?pattern=/svcs/**").build(), BodyHandlers.ofLines())
                .body()) {
            upgrade("main");
            served.send(
                    "PUT",
                    "/v1/tree/svcs/a?depth=all",
                    JSON,
                    "{\"id\": \"a\", \"settings\": " + EXTRA + ", \"ports\": [{\"id\": \"80\"}]}");
            served.patch("/v1/tree/svcs/a", "{\"settings\": null}");

            assertThat(lines.filter(line -> line.contains("\"changes\""))
                            .findFirst()
                            .orElseThrow())
                    .contains(EXTRA, "/svcs/a/ports/80");
        }
    }

    @Test
    void aNewWatchCanNameChildrenOfTheNewerSchema() {
        upgrade("main");

        assertThat(served.send("HEAD", "/v1/watch?pattern=/svcs/*/ports/*", "", "")
                        .statusCode())
                .isEqualTo(200);
    }
}
