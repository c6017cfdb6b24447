package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.Retention;
import io.revtree.v1.TreeProtos.BlameRequest;
import io.revtree.v1.TreeProtos.BlameResponse;
import io.revtree.v1.TreeProtos.Change;
import io.revtree.v1.TreeProtos.DiffRequest;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Differences and blame by leaf, in HTTP and gRPC. */
class LeavesOverServerTest {

    private static final String ROUTES = "filters[0].config.hosts[0].routes";

    private final ServedNetwork network = GatewayTree.serve();

    @BeforeEach
    void removeOneRouteAndChangeAnother() {
        GatewayTree.commit(network.root, "Anna", "Add", "web", "/old legacy", "/ home", "/shop web");
        GatewayTree.commit(network.root, "Ben", "Change", "web", "/ home", "/shop canary");
    }

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void aChangeKeepsItsFieldsAndHasItsLeaves() {
        JsonObject change = lastChange();

        assertThat(change.get("fields")).hasToString("[\"filters\"]");
        assertThat(change.get("leaves"))
                .isEqualTo(JsonParser.parseString("""
                [{"path": "/listeners/web", "field": "%1$s[0]", "kind": "REMOVED",
                  "before": {"field": "%1$s[0]", "pointer": "%2$s/0", "value": {"match": {"prefix": "/old"}, "cluster": "legacy"}}},
                 {"path": "/listeners/web", "field": "%1$s[1].cluster", "kind": "CHANGED",
                  "before": {"field": "%1$s[2].cluster", "pointer": "%2$s/2/cluster", "value": "web"},
                  "after": {"field": "%1$s[1].cluster", "pointer": "%2$s/1/cluster", "value": "canary"}}]""".formatted(ROUTES, "/filters/0/config/hosts/0/routes")));
    }

    @Test
    void manyLeavesAreCountedAndTheFirstOnesListed() {
        GatewayTree.commit(
                network.root,
                "Anna",
                "Fill",
                "web",
                IntStream.range(0, 1200).mapToObj(i -> "/" + i + " c").toArray(String[]::new));

        assertThat(lastChange().get("leaf_count").getAsInt()).isEqualTo(1202);
        assertThat(lastChange().getAsJsonArray("leaves")).hasSize(1000);
    }

    @Test
    void aBlameNamesEachCommitOnce() {
        JsonObject blame = json(network.get("/v1/blame?path=/listeners/web&leaves=true"));
        JsonObject last = blame.getAsJsonArray("leaves")
                .asList()
                .get(blame.getAsJsonArray("leaves").size() - 1)
                .getAsJsonObject();

        assertThat(blame.getAsJsonObject("fields").keySet()).contains("filters");
        assertThat(blame.getAsJsonObject("commits").size()).isEqualTo(2);
        assertThat(last.get("field").getAsString()).isEqualTo(ROUTES + "[1].cluster");
        assertThat(last.get("commit").getAsString())
                .isEqualTo(network.root.head().commit().id().toString());
        assertThat(network.get("/v1/blame?path=/listeners/web&field=prot").body())
                .contains("did you mean port?");
    }

    @Test
    void grpcHasLeavesOnRequest() {
        try (GrpcClient client = GrpcClient.of(network.server.uri())) {
            DiffRequest.Builder diff = DiffRequest.newBuilder().setFrom("main~1");
            BlameRequest request = BlameRequest.newBuilder()
                    .setPath("/listeners/web")
                    .setField(ROUTES + "[cluster=canary]")
                    .build();
            BlameResponse blame = client.call("Blame", request, BlameResponse.getDefaultInstance());

            assertThat(client.call("Diff", diff.build(), Change.getDefaultInstance())
                            .getLeavesList())
                    .isEmpty();
            assertThat(client.call("Diff", diff.setLeaves(true).build(), Change.getDefaultInstance())
                            .getLeaves(1)
                            .getAfter()
                            .getJson())
                    .isEqualTo("\"canary\"");
            assertThat(blame.getLeavesList())
                    .extracting(
                            leaf -> blame.getCommitsOrThrow(leaf.getCommit()).getAuthor())
                    .containsExactly("Anna", "Ben");
        }
    }

    @Test
    void anOriginAfterPrunedCommitsIsMarked() {
        network.root.prune(Retention.lastCommits(2));

        JsonObject blame = json(network.get("/v1/blame?path=/listeners/web&leaves=true"));
        for (String member : List.of("fields", "commits")) {
            assertThat(blame.getAsJsonObject(member).asMap().values())
                    .map(JsonElement::getAsJsonObject)
                    .allMatch(commit -> commit.has("inexact")
                            == commit.get("author").getAsString().equals("Anna"));
        }
        assertThat(blame.getAsJsonArray("leaves"))
                .map(leaf -> leaf.getAsJsonObject().has("inexact"))
                .endsWith(true, false);
        assertThat(network.get("/v1/log?path=/listeners/web").body()).containsOnlyOnce("inexact");
        assertThat(network.get("/v1/log").body()).doesNotContain("inexact");
        try (GrpcClient client = GrpcClient.of(network.server.uri())) {
            BlameRequest.Builder request = BlameRequest.newBuilder().setPath("/listeners/web");
            assertThat(client.call("Blame", request.build(), BlameResponse.getDefaultInstance())
                            .getFieldsMap()
                            .values())
                    .allMatch(
                            commit -> commit.getInexact() == commit.getAuthor().equals("Anna"));
            assertThat(client.call("Blame", request.setLeaves(true).build(), BlameResponse.getDefaultInstance())
                            .getLeavesList())
                    .map(leaf -> leaf.getInexact())
                    .endsWith(true, false);
        }
    }

    private JsonObject lastChange() {
        return json(network.get("/v1/diff?from=main~1"))
                .getAsJsonArray("changes")
                .get(0)
                .getAsJsonObject();
    }
}
