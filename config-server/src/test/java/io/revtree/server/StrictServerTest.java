package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Edits of READ_ONLY fields, with and without the setting that refuses them. */
class StrictServerTest {

    private static final String JSON = "application/json";
    private static final String NODE = "/v1/tree/devices/olt-01";

    @Test
    void anOrdinaryServerAcceptsThem() {
        try (ServedNetwork network = new ServedNetwork()) {
            assertThat(network.patch(NODE, "{\"firmware_version\": \"2\"}").statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void aStrictServerRefusesThemByEveryEditOfAnExistingNode() {
        try (ServedNetwork network =
                new ServedNetwork(builder -> builder.withoutLogin("anna").strict())) {
            String device = "{\"id\": \"olt-01\", \"firmware_version\": \"2\"}";

            assertThat(List.of(
                            network.patch(NODE, device),
                            network.patch(NODE + "?dry_run=true", device),
                            network.send("PUT", NODE, JSON, device),
                            network.send("PUT", "/v1/tree?depth=all", JSON, "{\"devices\": [" + device + "]}"),
                            network.send(
                                    "POST",
                                    "/v1/commits",
                                    JSON,
                                    "{\"base\": \"main\", \"edits\": [{\"op\": \"patch\", \"path\": \"/devices/olt-01\", \"value\": "
                                            + device + "}]}")))
                    .extracting(HttpResponse::body)
                    .allMatch(problem -> problem.contains("READ_ONLY fields: firmware_version"));
            assertThat(network.root.log()).hasSize(1);
            assertThat(network.patch(NODE, "{\"vlan\": 9}").statusCode()).isEqualTo(200);
            assertThat(network.send("POST", "/v1/tree/devices", JSON, device.replace("olt-01", "new"))
                            .statusCode())
                    .isEqualTo(201);
        }
    }
}
