package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.Commit;
import io.revtree.examples.access.Device;
import io.revtree.server.http.Reply;
import io.revtree.v1.TreeProtos.CommitResult;
import io.revtree.v1.TreeProtos.MergeRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A conditional header of a write holds, or is refused. */
class PreconditionsTest {

    private static final String NODE = "/v1/tree/devices/olt-01";
    private static final String DATE = "Thu, 01 Jan 2026 00:00:00 GMT";

    private final ServedNetwork network = new ServedNetwork();

    @BeforeEach
    void makeSecondCommit() {
        network.patch(NODE, "{\"vlan\": 1}");
    }

    @AfterEach
    void close() {
        network.close();
    }

    private String tag(String path) {
        return network.get(path).headers().firstValue("ETag").orElseThrow();
    }

    private int status(String method, String path, String... headers) {
        return network.send(method, path, "", "", headers).statusCode();
    }

    @Test
    void aTagIsOnlyCreatedWithIfNoneMatch() {
        assertThat(status("PUT", "/v1/tags/v1?at=main~1", "If-None-Match", "*")).isEqualTo(200);
        assertThat(status("PUT", "/v1/tags/v1?at=main", "If-None-Match", "*")).isEqualTo(412);
        assertThat(status("DELETE", "/v1/tags/v1", "If-None-Match", "*")).isEqualTo(412);

        assertThat(network.root.tags())
                .containsEntry("v1", network.root.at("main~1").commit());
    }

    @Test
    void aTagIsMovedOrDeletedOnlyFromTheCommitThatWasRead() {
        assertThat(status("PUT", "/v1/tags/v1", "If-Match", "*")).isEqualTo(412);
        network.root.tag("v1", "main~1");
        String read = tag("/v1/tags/v1");
        assertThat(status("GET", "/v1/tags/v1", "If-None-Match", read)).isEqualTo(304);

        HttpResponse<String> moved = network.send("PUT", "/v1/tags/v1?at=main", "", "", "If-Match", read);

        assertThat(moved.headers().firstValue("ETag")).contains(tag("/v1/tags/v1"));
        assertThat(status("PUT", "/v1/tags/v1?at=main~1", "If-Match", read)).isEqualTo(412);
        assertThat(status("DELETE", "/v1/tags/v1", "If-Match", read)).isEqualTo(412);
        assertThat(network.root.tags()).containsEntry("v1", network.root.head().commit());
        assertThat(status("DELETE", "/v1/tags/v1", "If-Match", tag("/v1/tags/v1")))
                .isEqualTo(204);
    }

    @Test
    void aBranchWithNewCommitsIsNotDeleted() {
        assertThat(status("PUT", "/v1/branches/lab", "If-Match", "*")).isEqualTo(412);
        assertThat(status("PUT", "/v1/branches/lab", "If-None-Match", "*")).isEqualTo(200);
        assertThat(status("PUT", "/v1/branches/lab", "If-None-Match", "*")).isEqualTo(412);
        String read = tag("/v1/branches/lab");
        network.patch(NODE + "?branch=lab", "{\"vlan\": 2}");

        assertThat(status("DELETE", "/v1/branches/lab", "If-Match", read)).isEqualTo(412);
        assertThat(status("DELETE", "/v1/branches/lab", "If-Match", tag("/v1/branches/lab")))
                .isEqualTo(204);
    }

    @Test
    void writesWithoutAnEntityTagRefuseConditionsAndNameTheirOwn() {
        Commit before = network.root.head().commit();
        String edits = "{\"edits\": [{\"op\": \"remove\", \"path\": \"/devices/olt-02\"}]}";
        Map.of("If-Match", tag(NODE), "If-None-Match", "*", "If-Unmodified-Since", DATE)
                .forEach((header, value) -> {
                    for (String route : List.of(
                            "commits",
                            "restore?path=/&rev=main~1",
                            "merge?rev=main",
                            "revert?rev=main",
                            "cherry-pick?rev=main")) {
                        HttpResponse<String> response = network.send(
                                "POST",
                                "/v1/" + route,
                                Reply.JSON,
                                route.equals("commits") ? edits : "",
                                header,
                                value);
                        assertThat(response.statusCode()).as(route).isEqualTo(400);
                        assertThat(response.body()).contains(header, "base", "require");
                    }
                });
        try (GrpcClient client = GrpcClient.of(network.server.uri())) {
            MergeRequest revert = MergeRequest.newBuilder().setRev("main").build();
            assertThatThrownBy(() -> client.with("if-match", tag(NODE))
                            .call("Revert", revert, CommitResult.getDefaultInstance()))
                    .hasMessageStartingWith("INVALID_ARGUMENT");
        }
        assertThat(network.root.head().commit()).isEqualTo(before);
    }

    @Test
    void aDateIsNotACondition() {
        assertThat(status("DELETE", NODE, "If-Unmodified-Since", DATE)).isEqualTo(400);
        assertThat(status("PUT", "/v1/tags/v1", "If-Unmodified-Since", DATE)).isEqualTo(400);
    }

    @Test
    void aReadWithAnOutdatedIfMatchFails() {
        String read = tag(NODE);
        assertThat(status("GET", NODE, "If-Match", read)).isEqualTo(200);
        network.patch(NODE, "{\"vlan\": 2}");
        assertThat(status("GET", NODE, "If-Match", read)).isEqualTo(412);
    }

    @Test
    void aTagHoldsWithWhatProxiesAddAndOnAnyLineOfTheHeader() {
        int vlan = 1;
        for (String suffix : List.of("-gzip", "--gzip", "-br", "-zstd")) {
            String tag = tag(NODE).replaceFirst("\"$", suffix + "\"");
            assertThat(status("GET", NODE, "If-None-Match", tag)).isEqualTo(304);
            network.patch(NODE, "{\"vlan\": " + ++vlan + "}", "If-Match", "\"other\"", "If-Match", "W/" + tag);
            assertThat(network.root.get("/devices/olt-01", Device.class).getVlan())
                    .isEqualTo(vlan);
        }
    }

    @Test
    void aTagThatTheServerNeverGaveIsNotCalledAChange() {
        network.root.tag("v1");
        for (String path : List.of(NODE, "/v1/tags/v1")) {
            HttpResponse<String> response = network.send("DELETE", path, "", "", "If-Match", "\"5f2-abc\"");
            assertThat(response.statusCode()).isEqualTo(412);
            assertThat(response.body()).contains("not an entity tag that this server gives");
        }
    }
}
