package io.revtree.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the protection of plain secrets in HTTP: logins, caches and the log. */
class RevealingTest {

    private static final String OLT = "/v1/tree/devices/olt-01";

    private final ServedNetwork network;
    private final String admin;

    /** The server lets a request without a token in as an anonymous admin. */
    RevealingTest(@TempDir Path folder) throws IOException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        admin = "Bearer " + tokens.add("ada", Role.ADMIN);
        network = new ServedNetwork(
                ServedNetwork.memory(),
                store -> ServedNetwork.createWithSecrets(store, folder),
                builder -> builder.tokens(tokens)
                        .withoutLogin("anybody")
                        .metrics(new ServerMetrics(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT))));
        network.patch(OLT, "{\"snmp_community\": \"hunter2\"}");
    }

    @AfterEach
    void close() {
        network.close();
    }

    private HttpResponse<String> asAdmin(String target) {
        return network.send(network.to(target).header("Authorization", admin).header("If-None-Match", "*"));
    }

    @Test
    void noCacheKeepsARevealedAnswer() {
        for (String target : List.of(
                OLT + "?", OLT + "?format=yaml&", OLT + "?field=snmp_community&", "/v1/tree/devices?limit=1&")) {
            HttpResponse<String> answer = asAdmin(target + "reveal=true");

            assertThat(answer.body()).as(target).contains("hunter2");
            assertThat(answer.headers().allValues("Cache-Control")).containsExactly("no-store");
            assertThat(answer.headers().firstValue("ETag")).isEmpty();
        }
        assertThat(ServedNetwork.json(asAdmin("/v1/tree/devices?limit=1&reveal"))
                        .get("next")
                        .getAsString())
                .endsWith("&reveal=true");
    }

    @Test
    void aCallerWithoutALoginNeitherRevealsNorTestsAGuessAlsoInASession() {
        String cookie = network.send("POST", "/v1/login", "", "")
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow()
                .split(";", 2)[0];

        assertThat(network.get(OLT + "?reveal=true&at=unknown").statusCode()).isEqualTo(403);
        assertThat(network.send(network.to(OLT + "?reveal=true").header("Cookie", cookie))
                        .statusCode())
                .isEqualTo(403);
        assertThat(network.patch(OLT, "{\"snmp_community\": \"hunter2\"}").body())
                .contains("\"committed\"");
        assertThat(network.get("/v1/caller").body()).contains("\"can_reveal\":false");
        assertThat(asAdmin("/v1/caller").body()).contains("\"can_reveal\":true");
    }

    @Test
    void eachRevealIsOneLineOfTheLogAndIsCounted() {
        network.send(
                "POST",
                "/v1/tree/devices",
                "application/json",
                "{\"id\": \"a\\u2028\\\"b\", \"snmp_community\": \"hunter3\"}");
        PrintStream before = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            asAdmin("/v1/tree/devices?limit=1&reveal=true");
            asAdmin(OLT + "?field=snmp_community&reveal=true");
        } finally {
            System.setErr(before);
        }

        String from = "\"caller\":\"ada\",\"peer\":\"127.0.0.1\",\"request\":\"GET /v1/tree/devices";
        String commit = ",\"commit\":\"" + network.root.refresh().commit().id() + "\"}";
        assertThat(log.toString(UTF_8)
                        .lines()
                        .filter(line -> line.contains("\"event\":\"reveal\""))
                        .map(line -> line.substring(line.indexOf("\"caller\""))))
                .containsExactly(
                        from + "\",\"path\":\"/devices/a\\u2028\\\"b\",\"depth\":0" + commit,
                        from + "/olt-01\",\"path\":\"/devices/olt-01\",\"field\":\"snmp_community\"" + commit);
        assertThat(network.get("/metrics").body()).contains("revtree_server_audit_events_total{event=\"reveal\"} 2.0");
    }

    @Test
    void theChangeIdOfThePagesPreviewHoldsForItsCommit() {
        String edits = "{\"base\": \"" + network.root.refresh().commit().id()
                + "\", \"edits\": [{\"op\": \"put\", \"path\": \"/devices/olt-01\","
                + " \"field\": \"snmp_community\", \"value\": \"hunter3\"}]}";
        HttpResponse<String> preview =
                network.send("POST", "/v1/commits?dry_run&result=/devices/olt-01", "application/json", edits);
        network.patch("/v1/tree/devices/olt-02", "{\"vlan\": 9}");
        String expect = ServedNetwork.json(preview).get("change_id").getAsString();

        assertThat(preview.body()).doesNotContain("hunter");
        assertThat(network.send("POST", "/v1/commits?expect=" + expect, "application/json", edits)
                        .body())
                .contains("\"committed\"");
    }

    @Test
    void theDescriptionOfAPlaceMarksItsSecrets() {
        JsonObject place = ServedNetwork.json(network.get("/v1/schema?path=/devices/olt-01&field=snmp_community"));

        assertThat(place.has("secrets")).isTrue();
        assertThat(place.getAsJsonArray("fields").asList().stream()
                        .filter(field -> field.getAsJsonObject().has("secret")))
                .containsExactly(place.get("field"));
    }
}
