package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import com.google.protobuf.Empty;
import com.google.protobuf.FieldMask;
import io.revtree.v1.TreeProtos.Assignments;
import io.revtree.v1.TreeProtos.CommitRequest;
import io.revtree.v1.TreeProtos.CommitResult;
import io.revtree.v1.TreeProtos.Edit;
import io.revtree.v1.TreeProtos.FieldEdit;
import io.revtree.v1.TreeProtos.GetRequest;
import io.revtree.v1.TreeProtos.Node;
import io.revtree.v1.TreeProtos.UndoRequest;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that HTTP and gRPC read, set and undo single values by their field paths. */
class FieldPathsOverServerTest {

    private static final String WEB = "/listeners/web";
    private static final String ROUTES = "filters[0].config.hosts[name=www].routes";

    private final ServedNetwork network = GatewayTree.serve();

    @BeforeEach
    void addListener() {
        network.root.put(WEB, GatewayTree.listener("web", "/a one", "/b two"));
    }

    @AfterEach
    void close() {
        network.close();
    }

    private static String query(String field) {
        return "?path=" + WEB + "&field=" + URLEncoder.encode(field, StandardCharsets.UTF_8);
    }

    private HttpResponse<String> send(String method, String url, String body) {
        return network.send(method, url, "application/json", body);
    }

    private void assertRoutes(String... routes) {
        assertThat(network.root.get(WEB).toByteString())
                .isEqualTo(GatewayTree.listener("web", routes).toByteString());
    }

    @Test
    void httpReadsSetsAppendsRemovesAndUndoesAValue() {
        assertThat(network.get("/v1/tree" + query(ROUTES + "[1].cluster")).body())
                .isEqualTo("\"two\"\n");
        send("PUT", "/v1/tree" + query(ROUTES + "[1].cluster"), "\"null\"");
        send("POST", "/v1/tree" + query(ROUTES), "{\"match\": {\"prefix\": \"/c\"}, \"cluster\": \"three\"}");
        send("DELETE", "/v1/tree" + query(ROUTES + "[0]"), "");
        assertRoutes("/b null", "/c three");
        send("POST", "/v1/undo" + query(ROUTES + "[0].cluster"), "");
        assertRoutes("/b two", "/c three");
        assertThat(network.get("/v1/tree" + query("prot")).body()).contains("did you mean port?");
    }

    @Test
    void anEditOnABaseLandsInTheElementThatWasRead() {
        String base = network.root.head().commit().id().toString();
        network.root.put(WEB, GatewayTree.listener("web", "/new zero", "/a one", "/b two"));

        HttpResponse<String> answer = send("POST", "/v1/commits", """
                {"base": "%s", "edits": [{"op": "put", "path": "%s", "field": "%s[1].cluster", "value": "2"}]}""".formatted(base, WEB, ROUTES));

        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
        assertRoutes("/new zero", "/a one", "/b 2");
    }

    @Test
    void grpcTakesFieldPathsInReadsMasksAssignmentsAndUndo() {
        try (GrpcClient client = GrpcClient.of(network.server.uri())) {
            Edit.Builder masked = Edit.newBuilder()
                    .setPatch(Any.pack(GatewayTree.listener("web", "/b 2")))
                    .setFields(FieldMask.newBuilder().addPaths(ROUTES + "[match.prefix=/b].cluster"));
            commit(client, masked);
            commit(client, Edit.newBuilder().setAssign(Assignments.newBuilder().addValues(ROUTES + "[0].cluster=1")));
            assertRoutes("/a 1", "/b 2");
            masked.setFields(FieldMask.newBuilder().addPaths(ROUTES + "[1].cluster"));
            assertThatThrownBy(() -> commit(client, masked)).hasMessageContaining("has no element 1");

            FieldEdit.Builder first = FieldEdit.newBuilder().setField(ROUTES + "[0]");
            commit(client, Edit.newBuilder().setSet(first.setRemove(Empty.getDefaultInstance())));
            String cluster = ROUTES + "[0].cluster";
            client.call(
                    "Undo",
                    UndoRequest.newBuilder().setPath(WEB).setField(cluster).build(),
                    CommitResult.getDefaultInstance());
            GetRequest get =
                    GetRequest.newBuilder().setPath(WEB).setField(cluster).build();
            assertThat(client.call("Get", get, Node.getDefaultInstance()).getJson())
                    .isEqualTo("\"two\"");
        }
    }

    private static void commit(GrpcClient client, Edit.Builder edit) {
        client.call(
                "Commit",
                CommitRequest.newBuilder().addEdits(edit.setPath(WEB)).build(),
                CommitResult.getDefaultInstance());
    }
}
