package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.examples.access.Port;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes that begin on the same commit as that of another server, which lands first. */
class ConcurrentWritesTest {

    private static final String JSON = "application/json";
    private static final String DEVICE = "/v1/tree/devices/olt-01";

    private static final Device OTHERS = Device.newBuilder()
            .setId("olt-01")
            .setVlan(7)
            .putLabels("site", "Faro")
            .addPorts(Port.newBuilder().setPortNo(5))
            .build();

    private final FaultyStore store = FaultyStore.over(ServedNetwork.memory(), 1);
    private final ServedNetwork network = new ServedNetwork(store, builder -> builder.withoutLogin("anna"));
    private final ConfigRoot other = ConfigRoot.builder(store).follow(false).load(Network.getDefaultInstance());

    @AfterEach
    void close() {
        other.close();
        network.close();
    }

    /** Has the other server put a device while the next request commits. */
    private void putMeanwhile(Device device) {
        store.before(Call.PUBLISH, 1, () -> other.put("/devices/" + device.getId(), device));
    }

    private Device device(String id) {
        return network.root.refresh().get("/devices/" + id, -1, Device.class);
    }

    @Test
    void aPutReplacesWhatAnotherOneHasPut() {
        putMeanwhile(OTHERS);

        assertThat(network.send("PUT", DEVICE, JSON, "{\"id\": \"olt-01\", \"vlan\": 8}")
                        .statusCode())
                .isEqualTo(200);

        Device device = device("olt-01");
        assertThat(device.getVlan()).isEqualTo(8);
        assertThat(device.getLabelsMap()).isEmpty();
        assertThat(device.getPortsList())
                .as("what a read of own fields does not show")
                .hasSize(1);
    }

    @Test
    void aPatchLandsOnWhatAnotherOneHasSetAndItsAnswerShowsThat() {
        putMeanwhile(OTHERS);

        String answer = network.send("PATCH", DEVICE, "application/merge-patch+json", "{\"vlan\": 8}")
                .body();

        assertThat(device("olt-01")).isEqualTo(OTHERS.toBuilder().setVlan(8).build());
        assertThat(answer).contains("\"vlan\":7", "\"vlan\":8");
    }

    @Test
    void aPutOfAllReplacesTheChildrenToo() {
        putMeanwhile(OTHERS);

        assertThat(network.send(
                                "PUT",
                                DEVICE + "?depth=all",
                                JSON,
                                "{\"id\": \"olt-01\", \"vlan\": 8, \"ports\": [{\"port_no\": 6}]}")
                        .statusCode())
                .isEqualTo(200);

        assertThat(device("olt-01"))
                .isEqualTo(Device.newBuilder()
                        .setId("olt-01")
                        .setVlan(8)
                        .addPorts(Port.newBuilder().setPortNo(6))
                        .build());
    }

    @Test
    void twoPutsThatCreateANodeAreNotJoined() {
        putMeanwhile(OTHERS.toBuilder().setId("olt-09").build());

        assertThat(network.send("PUT", "/v1/tree/devices/olt-09", JSON, "{\"id\": \"olt-09\", \"model\": \"x\"}")
                        .statusCode())
                .isEqualTo(200);

        Device device = device("olt-09");
        assertThat(device.getModel()).isEqualTo("x");
        assertThat(device.getLabelsMap()).isEmpty();
    }

    @Test
    void aPutInACommitOfSeveralEditsReplacesToo() {
        putMeanwhile(OTHERS);

        assertThat(network.send("POST", "/v1/commits", JSON, """
                                {"edits": [
                                    {"op": "put", "path": "/devices/olt-01", "value": {"id": "olt-01", "vlan": 8}},
                                    {"op": "put", "path": "/devices/olt-01", "value": {"id": "olt-01", "vlan": 9}}]}""").statusCode()).isEqualTo(201);

        Device device = device("olt-01");
        assertThat(device.getVlan()).isEqualTo(9);
        assertThat(device.getLabelsMap()).isEmpty();
    }

    @Test
    void aPutOnAnEarlierCommitIsMerged() {
        String base = network.root.head().commit().id().toString();
        other.put("/devices/olt-01", OTHERS);

        assertThat(network.send("POST", "/v1/commits", JSON, """
                                {"base": "%s", "edits": [
                                    {"op": "put", "path": "/devices/olt-01", "value": {"id": "olt-01", "vlan": 8}}]}""".formatted(base))
                        .statusCode())
                .isEqualTo(201);

        Device device = device("olt-01");
        assertThat(device.getVlan()).isEqualTo(8);
        assertThat(device.getLabelsMap()).containsEntry("site", "Faro");
    }

    @Test
    void aTagHoldsUntilTheCommit() {
        String tag = network.get(DEVICE).headers().firstValue("ETag").orElseThrow();
        putMeanwhile(OTHERS);

        HttpResponse<String> refused = network.patch(DEVICE, "{\"vlan\": 8}", "If-Match", tag);

        assertThat(refused.statusCode()).isEqualTo(412);
        assertThat(json(refused).get("kind").getAsString()).isEqualTo("CONFLICT");
        assertThat(device("olt-01")).isEqualTo(OTHERS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUT", "PATCH"})
    void theConditionThatANodeExistsStaysTrueWhenOthersChangeIt(String method) {
        putMeanwhile(OTHERS.toBuilder().setVlan(6).build());

        String type = method.equals("PUT") ? JSON : "application/merge-patch+json";
        assertThat(network.send(method, DEVICE, type, "{\"id\": \"olt-01\", \"vlan\": 8}", "If-Match", "*")
                        .statusCode())
                .isEqualTo(200);

        assertThat(device("olt-01").getVlan()).isEqualTo(8);
    }
}
