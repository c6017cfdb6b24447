package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.protobuf.Any;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.revtree.examples.access.Device;
import io.revtree.v1.TreeProtos;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the routes that plan and apply a folder. */
class FoldersOverHttpTest {

    private static final String OLT = "{\"path\": \"/devices/olt-01\", \"value\": {\"id\": \"olt-01\", \"vlan\": 9}}";

    private final ServedNetwork network;

    FoldersOverHttpTest(@TempDir Path folder) {
        network = new ServedNetwork(
                ServedNetwork.memory(),
                store -> ServedNetwork.createWithSecrets(store, folder),
                builder -> builder.withoutLogin("anna"));
    }

    @AfterEach
    void close() {
        network.close();
    }

    private HttpResponse<String> post(String route, String files) {
        return network.send(
                "POST",
                "/v1/" + route,
                "application/json",
                "{\"name\": \"config\", \"patterns\": [\"/devices/*\"], \"files\": [" + files + "]}");
    }

    @Test
    void filesThatDoNotFitAreRefused() {
        for (String files : new String[] {
            OLT + "," + OLT,
            OLT.replace("/devices/olt-01", "/devices"),
            OLT.replace("/devices/olt-01", "/nothing/olt-01"),
            OLT.replace("/devices/olt-01", "/logicalDevices/olt-01"),
            OLT.replace("/devices/olt-01", "devices//"),
            OLT.replace("/devices/olt-01", "/devices/olt-02"),
            OLT.replace("vlan", "colour"),
            OLT.replace("\"vlan\": 9", "\"snmp_community\": \"correct-horse\"")
        }) {
            HttpResponse<String> refused = post("plan?exact", files);

            assertThat(refused.statusCode()).as("%s: %s", files, refused.body()).isIn(400, 409, 422);
            assertThat(refused.body()).doesNotContain("correct-horse");
        }
        assertThat(post("plan?planned_at=soon", OLT).statusCode()).isEqualTo(400);
    }

    @Test
    void grpcRefusesAPlainSecretAndAnotherTypeToo() {
        Map<Message, String> faults = Map.of(
                Device.newBuilder()
                        .setId("olt-01")
                        .setSnmpCommunity("correct-horse")
                        .build(),
                "snmp_community",
                StringValue.of("correct-horse"),
                "its path has a access.Device");
        try (GrpcClient client = GrpcClient.of(network.server.uri())) {
            faults.forEach((value, words) -> {
                TreeProtos.ApplyRequest.Builder folder = TreeProtos.ApplyRequest.newBuilder()
                        .setName("config")
                        .addPatterns("/devices/*")
                        .setExact(true);
                folder.addFilesBuilder().setPath("/devices/olt-01").setValue(Any.pack(value));

                assertThatThrownBy(() ->
                                client.callWithBytes("Apply", folder.build().toByteArray()))
                        .hasMessageContaining(words)
                        .hasMessageNotContaining("correct-horse");
            });
        }
    }

    @Test
    @Tag("ci")
    void aFolderCanHaveMoreFilesThanACommitHasEdits() {
        String files = IntStream.rangeClosed(0, 10_000)
                .mapToObj(n -> OLT.replace("olt-01", "onu-" + n))
                .collect(joining(","));

        JsonObject plan = json(post("plan?changes=1", files));

        assertThat(plan.get("change_count")).as("%s", plan).hasToString("10001");
        assertThat(plan.getAsJsonArray("changes")).hasSize(1);
    }
}
