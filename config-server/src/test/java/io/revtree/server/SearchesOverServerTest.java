package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.v1.TreeProtos.LogRequest;
import io.revtree.v1.TreeProtos.LogResponse;
import io.revtree.v1.TreeProtos.SearchRequest;
import io.revtree.v1.TreeProtos.SearchResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The search for a text, the search for a message, and the divergence of branches, in HTTP and gRPC. */
class SearchesOverServerTest {

    private final ServedNetwork network = new ServedNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void aSearchGoesOnInTheStateInWhichItBegan() {
        JsonObject first = json(network.get("/v1/search?text=OLT-0&path=/devices&limit=1"));
        network.root.remove("/devices/olt-02");

        assertThat(first.get("after").getAsString()).isEqualTo("/devices/olt-01");
        assertThat(json(network.get(first.get("next").getAsString()))).isEqualTo(JsonParser.parseString("""
                {"items": [{"path": "/devices/olt-02", "field": "id", "value": "olt-02", "count": 1}], "searched": 1}"""));
    }

    @Test
    void grpcSearchesValuesAndMessages() {
        network.patch("/v1/tree/devices/olt-01?message=Ticket+12", "{\"vlan\": 9}");
        try (GrpcClient client = GrpcClient.of(network.server.uri())) {
            SearchRequest request =
                    SearchRequest.newBuilder().setText("OLT-0").setLimit(1).build();
            SearchResponse first = client.call("Search", request, SearchResponse.getDefaultInstance());
            SearchResponse second = client.call("Search", first.getNext(), SearchResponse.getDefaultInstance());
            LogRequest log = LogRequest.newBuilder().setMessage("ticket").build();

            assertThat(first.getMatches(0).getValue()).isEqualTo("olt-01");
            assertThat(second.getMatches(0).getPath()).isEqualTo("/devices/olt-02");
            assertThat(second.hasNext()).isFalse();
            assertThat(client.call("Log", log, LogResponse.getDefaultInstance()).getCommitsCount())
                    .isEqualTo(1);
        }
    }

    @Test
    void theNextPageOfALogKeepsItsMessage() {
        network.patch("/v1/tree/devices/olt-01?message=Ticket+12", "{\"vlan\": 9}");
        network.patch("/v1/tree/devices/olt-01?message=Ticket+13", "{\"vlan\": 10}");
        String next =
                json(network.get("/v1/log?message=ticket&limit=1")).get("next").getAsString();

        assertThat(json(network.get(next)).has("next")).isFalse();
    }

    @Test
    void theDivergenceOfSomeRevisionsIsCountedInOneRequest() {
        network.root.branch("rollout", "main").remove("/devices/olt-02");
        network.root.remove("/devices/olt-01");

        assertThat(json(network.get("/v1/divergence?rev=rollout&rev=main~1")).get("items"))
                .isEqualTo(JsonParser.parseString("""
                [{"rev": "rollout", "ahead": 1, "behind": 1, "ahead_exact": true, "behind_exact": true, "merged": false},
                 {"rev": "main~1", "ahead": 0, "behind": 1, "ahead_exact": true, "behind_exact": true, "merged": true}]"""));
        assertThat(network.get("/v1/divergence?rev=main" + "&rev=main".repeat(50))
                        .statusCode())
                .isEqualTo(400);
    }
}
