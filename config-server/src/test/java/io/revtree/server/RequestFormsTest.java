package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.protobuf.Any;
import io.revtree.examples.access.Device;
import io.revtree.server.http.Reply;
import io.revtree.v1.TreeProtos.CommitRequest;
import io.revtree.v1.TreeProtos.CommitResult;
import io.revtree.v1.TreeProtos.Edit;
import io.revtree.v1.TreeProtos.FindRequest;
import io.revtree.v1.TreeProtos.FindResponse;
import io.revtree.v1.TreeProtos.ListRequest;
import io.revtree.v1.TreeProtos.ListResponse;
import io.revtree.v1.TreeProtos.MergeRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Requests with names that are encoded, empty, mistyped or left out. */
class RequestFormsTest {

    private static final String NODE = "/v1/tree/devices/olt-01";

    private final ServedNetwork network = new ServedNetwork();
    private final GrpcClient client = GrpcClient.of(network.server.uri());

    @AfterEach
    void close() {
        client.close();
        network.close();
    }

    @Test
    void aRevisionOrANameInTheUrlIsDecoded() {
        String first = network.root.head().commit().id().toString();
        network.root.branch("feature/x", "main");
        network.root.tag("rel/1");
        network.patch(NODE, "{\"vlan\": 1}");

        for (String path : List.of(
                "commits/main%7E1",
                "commits/feature%2Fx", "commits/feature/x", "branches/feature%2Fx", "tags/rel%2F1")) {
            assertThat(network.get("/v1/" + path).body()).as(path).startsWith("{\"id\":\"" + first);
        }
    }

    @Test
    void aNameInTheUrlAndAnotherInTheQueryAreRefused() {
        network.root.tag("a");
        network.root.tag("b");

        assertThat(network.send("DELETE", "/v1/tags/a?name=b", "", "").statusCode())
                .isEqualTo(400);
        assertThat(network.root.tags()).containsOnlyKeys("a", "b");
    }

    @Test
    void aTakeThatDecidesNothingIsRefused() {
        network.root.branch("lab", "main");
        network.patch(NODE + "?branch=lab", "{\"vlan\": 1}");
        network.patch(NODE, "{\"vlan\": 2}");

        for (String action : List.of("merge?", "merge?dry_run&", "revert?", "cherry-pick?")) {
            HttpResponse<String> response =
                    network.send("POST", "/v1/" + action + "rev=lab&take=ours&take=theirs:/devices/OLT-01", "", "");
            assertThat(response.statusCode()).as(action).isEqualTo(400);
            assertThat(response.body()).contains("decides nothing", "/devices/olt-01");
        }
        MergeRequest merge = MergeRequest.newBuilder()
                .setRev("lab")
                .addTake("ours")
                .addTake("theirs:/devices/olt-02")
                .build();
        assertThatThrownBy(() -> client.call("Merge", merge, CommitResult.getDefaultInstance()))
                .hasMessageStartingWith("INVALID_ARGUMENT");

        network.send("POST", "/v1/merge?rev=lab&take=ours&take=theirs:/devices/olt-01", "", "");
        assertThat(network.root.get("/devices/olt-01", Device.class).getVlan()).isOne();
    }

    @Test
    void pagesGoOnAfterTheEmptyKey() {
        network.root.add("/devices", Device.getDefaultInstance());

        ListRequest list =
                ListRequest.newBuilder().setPath("/devices").setLimit(1).build();
        ListResponse listed = client.call("List", list, ListResponse.getDefaultInstance());
        assertThat(listed.getItems(0).getKey()).isEmpty();
        listed = client.call("List", listed.getNext(), listed);
        assertThat(listed.getItems(0).getKey()).isEqualTo("olt-01");

        FindRequest find =
                FindRequest.newBuilder().setPattern("/devices/*").setLimit(1).build();
        FindResponse found = client.call("Find", find, FindResponse.getDefaultInstance());
        assertThat(client.call("Find", found.getNext(), found).getNodes(0).getPath())
                .isEqualTo("/devices/olt-01");

        for (String first : List.of("/v1/tree/devices?limit=1", "/v1/find?pattern=/devices/*&limit=1")) {
            JsonObject page = ServedNetwork.json(network.get(first));
            page = ServedNetwork.json(network.get(page.get("next").getAsString()));
            assertThat(page.get("items").toString()).as(first).contains("olt-01");
        }
    }

    @Test
    void aCommitWithoutAMessageNamesItsEditsButNoValues() {
        List<String> messages = new ArrayList<>();
        String edits =
                "{\"edits\": [{\"op\": \"add\", \"path\": \"/devices\", \"value\": {\"id\": \"x\", \"vendor\": \"secret\"}},"
                        + " {\"op\": \"remove\", \"path\": \"/devices/olt-02\"}]}";
        for (HttpResponse<String> response : List.of(
                network.patch(NODE, "{\"vendor\": \"secret\"}"),
                network.send("POST", "/v1/commits", Reply.JSON, edits),
                network.send("POST", "/v1/restore?path=/devices/olt-01&rev=main~2", "", ""))) {
            messages.add(ServedNetwork.json(response).get("message").getAsString());
        }
        Edit.Builder patch = Edit.newBuilder()
                .setPath("/devices/x")
                .setPatch(Any.pack(Device.newBuilder().setModel("secret").build()));
        messages.add(client.call(
                        "Commit", CommitRequest.newBuilder().addEdits(patch).build(), CommitResult.getDefaultInstance())
                .getCommit()
                .getMessage());

        assertThat(messages)
                .containsExactly(
                        "update /devices/olt-01",
                        "add to /devices, remove /devices/olt-02",
                        "restore /devices/olt-01",
                        "update /devices/x");
    }
}
