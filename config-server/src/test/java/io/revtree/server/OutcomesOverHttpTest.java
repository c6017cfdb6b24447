package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.revtree.ConfigRoot;
import io.revtree.Violation;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.store.KvStore;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The outcome, the change id and the violations in the answers of all routes that commit. */
class OutcomesOverHttpTest {

    private static final String OLT = "/devices/olt-01";

    private volatile boolean isFrozen;

    private final ServedNetwork network =
            new ServedNetwork(ServedNetwork.memory(), this::create, builder -> builder.withoutLogin("anna"));

    record Write(String method, String url, String body) {}

    private ConfigRoot create(KvStore store) {
        ConfigRoot root = ConfigRoot.builder(store)
                .check((commit, out) -> {
                    if (isFrozen) {
                        out.add(new Violation(OLT, "vlan", "freeze", "wait until Monday"));
                    }
                })
                .create(Network.newBuilder()
                        .addDevices(device("olt-01", 7))
                        .addDevices(device("olt-02", 8))
                        .build());
        root.branch("lab", "main").update("/devices/olt-02", device("olt-02", 20));
        root.update(OLT, device("olt-01", 10));
        return root;
    }

    private static Device device(String id, int vlan) {
        return Device.newBuilder().setId(id).setVlan(vlan).build();
    }

    @AfterEach
    void close() {
        network.close();
    }

    private static List<Write> writes() {
        return List.of(
                new Write("PUT", "/v1/tree?path=" + OLT, "{\"id\": \"olt-01\"}"),
                new Write("PATCH", "/v1/tree?path=" + OLT, "{\"vlan\": 9}"),
                new Write("POST", "/v1/tree?path=/devices", "{\"id\": \"olt-03\"}"),
                new Write("DELETE", "/v1/tree?path=" + OLT, ""),
                new Write(
                        "POST",
                        "/v1/commits?branch=main",
                        "{\"edits\": [{\"op\": \"assign\", \"path\": \"" + OLT + "\", \"value\": [\"vlan=9\"]}]}"),
                new Write("POST", "/v1/merge?rev=lab", ""),
                new Write("POST", "/v1/cherry-pick?rev=lab", ""),
                new Write("POST", "/v1/revert?rev=main", ""),
                new Write("POST", "/v1/restore?rev=main~1&path=" + OLT, ""),
                new Write("POST", "/v1/undo?path=" + OLT, ""));
    }

    private HttpResponse<String> send(Write write, String more) {
        String type = write.method().equals("PATCH") ? "application/merge-patch+json" : "application/json";
        return network.send(write.method(), write.url() + more, type, write.body());
    }

    @ParameterizedTest
    @MethodSource("writes")
    void aWriteLandsOnlyIfChecksAllowItAndItsChangeIsTheExpectedOne(Write write) {
        isFrozen = true;
        JsonObject preview = json(send(write, "&dry_run=true"));
        HttpResponse<String> refused = send(write, "");
        isFrozen = false;
        HttpResponse<String> unexpected = send(write, "&expect=" + "0".repeat(64));

        assertThat(preview.get("outcome").getAsString()).isEqualTo("previewed");
        assertThat(refused.statusCode()).isEqualTo(422);
        for (JsonObject answer : List.of(preview, json(refused))) {
            assertThat(answer.get("violation_count").getAsInt()).isEqualTo(1);
            assertThat(answer.get("violations").toString())
                    .isEqualTo(
                            "[{\"path\":\"/devices/olt-01\",\"field\":\"vlan\",\"rule\":\"freeze\",\"message\":\"wait until Monday\"}]");
        }
        assertThat(unexpected.statusCode()).isEqualTo(409);
        for (String member : List.of("change_id", "changes", "change_count")) {
            assertThat(json(unexpected).get(member)).isNotNull().isEqualTo(preview.get(member));
        }
        assertThat(json(unexpected).getAsJsonArray("violations")).isEmpty();
        assertThat(network.root.log()).hasSize(2);

        JsonObject made = json(send(write, "&expect=" + preview.get("change_id").getAsString()));

        assertThat(made.get("outcome").getAsString()).isEqualTo("committed");
        assertThat(made.get("changes")).isEqualTo(preview.get("changes"));
    }

    @Test
    void aWriteWithoutAChangeSaysSo() {
        JsonObject answer = json(network.patch("/v1/tree" + OLT, "{\"vlan\": 10}"));

        assertThat(answer.get("outcome").getAsString()).isEqualTo("unchanged");
        assertThat(answer.get("committed").getAsBoolean()).isFalse();
    }

    @Test
    void aDryRunWithConflictsHasNoChangeIdUntilTheyAreDecided() {
        network.root.update("/devices/olt-02", device("olt-02", 21));
        String url = "/v1/merge?rev=lab&dry_run=true";
        String decided =
                "{\"decisions\": [{\"path\": \"/devices/olt-02\", \"field\": \"vlan\", \"side\": \"theirs\"}]}";

        assertThat(json(network.send("POST", url, "", "")).keySet())
                .contains("violations")
                .doesNotContain("change_id");
        assertThat(json(network.send("POST", url, "application/json", decided)).keySet())
                .contains("change_id");
    }

    @Test
    void anUndoNamesTheCommitThatItTakesBack() {
        String newest = network.root.head().commit().id().toString();

        JsonObject undo = json(network.send("POST", "/v1/undo", "", ""));
        HttpResponse<String> again = network.send("POST", "/v1/undo", "", "");

        assertThat(undo.getAsJsonObject("undone").get("id").getAsString()).isEqualTo(newest);
        assertThat(network.root.get(OLT, Device.class).getVlan()).isEqualTo(7);
        assertThat(again.statusCode()).isEqualTo(409);
        assertThat(json(again).get("reason").getAsString()).isEqualTo("NOTHING_TO_UNDO");
    }
}
