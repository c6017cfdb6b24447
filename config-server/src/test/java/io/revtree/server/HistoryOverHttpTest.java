package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.revtree.Maintenance.Collected;
import io.revtree.Pruned;
import io.revtree.Retention;
import io.revtree.examples.access.AdminState;
import io.revtree.examples.access.Device;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryOverHttpTest {

    private static final String JSON = "application/json";

    private final ServedNetwork network = new ServedNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    private void vlan(int vlan) {
        assertThat(network.patch("/v1/tree/devices/olt-01?message=vlan+" + vlan, "{\"vlan\": " + vlan + "}")
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void severalEditsAreOneCommit() {
        HttpResponse<String> made = network.send("POST", "/v1/commits", JSON, """
                {"message": "rebuild", "edits": [
                  {"op": "patch", "path": "/devices/olt-01", "value": {"vlan": 1}},
                  {"op": "add", "path": "/devices", "value": {"id": "olt-03"}},
                  {"op": "put", "path": "/devices/olt-04", "value": {"id": "olt-04"}},
                  {"op": "remove", "path": "/devices/olt-02"}]}""");

        assertThat(made.statusCode()).as(made.body()).isEqualTo(201);
        assertThat(json(made).get("change_count").getAsInt()).isEqualTo(4);
        assertThat(network.root.refresh().keys("/devices")).containsExactly("olt-01", "olt-03", "olt-04");
    }

    @Test
    void aCommitOnAnOldStateIsMergedOrConflicts() {
        String base = network.root.head().commit().id().toString();
        vlan(9);

        HttpResponse<String> merged = network.send(
                "POST",
                "/v1/commits",
                JSON,
                "{\"base\": \"" + base
                        + "\", \"edits\": [{\"op\": \"patch\", \"path\": \"/devices/olt-02\", \"value\": {\"vlan\": 2}}]}");
        HttpResponse<String> refused = network.send(
                "POST",
                "/v1/commits",
                JSON,
                "{\"base\": \"" + base
                        + "\", \"edits\": [{\"op\": \"patch\", \"path\": \"/devices/olt-01\", \"value\": {\"vlan\": 2}}]}");

        assertThat(merged.statusCode()).isEqualTo(201);
        assertThat(refused.statusCode()).isEqualTo(409);
        JsonObject conflict = json(refused).getAsJsonArray("conflicts").get(0).getAsJsonObject();
        assertThat(conflict.get("path").getAsString()).isEqualTo("/devices/olt-01");
        assertThat(conflict.getAsJsonObject("base").get("vlan").getAsInt()).isEqualTo(7);
        assertThat(conflict.getAsJsonObject("ours").get("vlan").getAsInt()).isEqualTo(9);
        assertThat(conflict.getAsJsonObject("theirs").get("vlan").getAsInt()).isEqualTo(2);
    }

    @Test
    void historyIsReadAndPutBack() {
        vlan(8);
        vlan(9);

        JsonObject log = json(network.get("/v1/log?path=/devices/olt-01&limit=1"));
        assertThat(log.getAsJsonArray("commits")
                        .get(0)
                        .getAsJsonObject()
                        .get("message")
                        .getAsString())
                .isEqualTo("vlan 9");
        JsonObject older = json(network.get(log.get("next").getAsString()));
        assertThat(older.getAsJsonArray("commits")
                        .get(0)
                        .getAsJsonObject()
                        .get("message")
                        .getAsString())
                .isEqualTo("vlan 8");
        JsonObject blame = json(network.get("/v1/blame?path=/devices/olt-01")).getAsJsonObject("fields");
        assertThat(blame.getAsJsonObject("vlan").get("message").getAsString()).isEqualTo("vlan 9");
        JsonObject diff = json(network.get("/v1/diff?from=main~2&to=main"));
        assertThat(diff.get("change_count").getAsInt()).isEqualTo(1);

        assertThat(network.send("POST", "/v1/restore?path=/devices/olt-01&rev=main~2", "", "")
                        .statusCode())
                .isEqualTo(200);
        assertThat(network.root.refresh().get("/devices/olt-01", Device.class).getVlan())
                .isEqualTo(7);
    }

    @Test
    void aCommitIsShownWhoseParentWasPruned() {
        vlan(8);
        Pruned pruned = network.root.prune(Retention.latestAndTagged().grace(Duration.ZERO));
        Collected collected = network.root.collectGarbage();
        assertThat(pruned.dropped() + collected.dead()).isPositive();

        JsonObject commit = json(network.get("/v1/commits/main"));

        assertThat(commit.get("message").getAsString()).isEqualTo("vlan 8");
        assertThat(commit.has("changes")).isFalse();
    }

    @Test
    void aLogTellsWhatEachCommitChanged() {
        vlan(8);
        network.root.transactVoid(transaction -> {
            transaction.add("/devices", Device.newBuilder().setId("olt-08").build());
            transaction.add("/devices", Device.newBuilder().setId("olt-09").build());
        });

        assertThat(changedPaths("/v1/log?changes=5"))
                .startsWith(List.of("/devices/olt-08", "/devices/olt-09"), List.of("/devices/olt-01"))
                .endsWith(List.of());
        assertThat(changedPaths("/v1/log?changes=1").get(0)).containsExactly("/devices/olt-08");
        assertThat(changedPaths("/v1/log?changes=5&path=/devices/olt-09").get(0))
                .containsExactly("/devices/olt-09");

        Pruned _ = network.root.prune(Retention.latestAndTagged().grace(Duration.ZERO));
        assertThat(changedPaths("/v1/log?changes=5")).hasSize(1);
    }

    private List<List<String>> changedPaths(String url) {
        return json(network.get(url)).getAsJsonArray("commits").asList().stream()
                .map(commit -> commit.getAsJsonObject().getAsJsonArray("changes").asList().stream()
                        .map(change -> change.getAsJsonObject().get("path").getAsString())
                        .toList())
                .toList();
    }

    @Test
    void branchesAndTagsAreSetByName() {
        assertThat(network.send("PUT", "/v1/branches/trial", "", "").statusCode())
                .isEqualTo(200);
        assertThat(network.send("PUT", "/v1/tags?name=a/b&at=main", "", "").statusCode())
                .isEqualTo(200);
        assertThat(network.patch("/v1/tree/devices/olt-01?branch=trial", "{\"vlan\": 5}")
                        .statusCode())
                .isEqualTo(200);

        assertThat(json(network.get("/v1/tree/devices/olt-01?at=a/b"))
                        .get("vlan")
                        .getAsInt())
                .isEqualTo(7);
        JsonObject preview = json(network.send("POST", "/v1/merge?rev=trial&dry_run=true", "", ""));
        assertThat(preview.get("change_count").getAsInt()).isEqualTo(1);
        assertThat(network.send("POST", "/v1/merge?rev=trial", "", "").statusCode())
                .isEqualTo(200);
        assertThat(json(network.get("/v1/tree/devices/olt-01")).get("vlan").getAsInt())
                .isEqualTo(5);
        assertThat(network.send("DELETE", "/v1/branches/trial", "", "").statusCode())
                .isEqualTo(204);
        assertThat(network.get("/v1/branches/trial").statusCode()).isEqualTo(404);
    }

    @Test
    void onlyAListOfTagsTakesALimitOfOneOrMore() {
        network.root.tag("v1");

        assertThat(network.get("/v1/tags?limit=0").statusCode()).isEqualTo(400);
        assertThat(network.get("/v1/tags/v1?limit=1").statusCode()).isEqualTo(400);
    }

    @Test
    void aDiffEndsAtItsLimit() {
        network.root.tag("full");
        network.root.transactVoid(tx -> tx.keys("/devices").toList().forEach(key -> tx.remove("/devices/" + key)));

        assertThat(json(network.get("/v1/diff?from=full")).getAsJsonArray("changes"))
                .hasSizeGreaterThan(1);
        assertThat(json(network.get("/v1/diff?from=full&limit=1")).getAsJsonArray("changes"))
                .hasSize(1);
        assertThat(network.get("/v1/diff?from=full&limit=1&json_patch=true").statusCode())
                .isEqualTo(400);
    }

    @Test
    void thePagesOfAContainerComeWithoutATagOnRequest() {
        network.root.add("/devices", Device.newBuilder().setId("last").build());
        var first = network.get("/v1/tree/devices?limit=1&etag=false");

        assertThat(first.headers().firstValue("ETag")).isEmpty();
        assertThat(network.get(json(first).get("next").getAsString()).headers().firstValue("ETag"))
                .isEmpty();
        assertThat(network.get("/v1/tree/devices?limit=1").headers().firstValue("ETag"))
                .isPresent();
    }

    @Test
    void aLargeCommitIsShownInPartAndCounted() {
        network.root.transactVoid(transaction -> {
            for (int i = 0; i < 1_234; i++) {
                transaction.add(
                        "/devices", Device.newBuilder().setId("onu-" + i).build());
            }
        });

        JsonObject commit = json(network.get("/v1/commits/main"));
        JsonObject diff = json(network.get("/v1/diff?from=main~1"));

        assertThat(commit.get("change_count").getAsInt()).isEqualTo(1_234);
        assertThat(commit.getAsJsonArray("changes")).hasSize(1_000);
        assertThat(diff.get("change_count").getAsInt()).isEqualTo(1_234);
        assertThat(diff.getAsJsonArray("changes")).hasSize(1_234);
    }

    @Test
    void nodesAreFoundByPattern() {
        JsonObject found = json(network.get("/v1/find?pattern=/devices/*&limit=1"));
        JsonObject rest = json(network.get(found.get("next").getAsString()));

        assertThat(found.getAsJsonArray("items")
                        .get(0)
                        .getAsJsonObject()
                        .get("path")
                        .getAsString())
                .isEqualTo("/devices/olt-01");
        assertThat(rest.getAsJsonArray("items")
                        .get(0)
                        .getAsJsonObject()
                        .get("path")
                        .getAsString())
                .isEqualTo("/devices/olt-02");
        assertThat(network.get("/v1/find?pattern=/devcies/*").statusCode()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource({
        "vlan=7, 1",
        "vlan=8&where=admin_state=ENABLED, 1",
        "vlan=null, 0",
        "admin_state=null, 1",
        "labels.site=Faro, 1",
        "labels.site=null, 1",
        "ipv4_address=10.0.0.1, 1",
        "mac_address=null, 2",
        "id=olt-01, 1"
    })
    void nodesAreFoundByValue(String where, int count) {
        Device _ = network.root.edit(
                "/devices/olt-02",
                Device.class,
                device -> device.toBuilder()
                        .setAdminState(AdminState.ENABLED)
                        .putLabels("site", "Faro")
                        .setIpv4Address("10.0.0.1")
                        .build());
        JsonObject found = json(network.get("/v1/find?pattern=/devices/*&where=" + where));
        assertThat(found.getAsJsonArray("items")).hasSize(count);
    }
}
