package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.revtree.server.http.Reply;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A search over HTTP understands a condition as the shell does, or refuses it. */
class FindOverHttpTest {

    private final ServedNetwork site = PageSchema.serve();
    private final ServedNetwork network = new ServedNetwork();

    @AfterEach
    void close() {
        site.close();
        network.close();
    }

    private static HttpResponse<String> find(ServedNetwork server, String pattern, String where) {
        return server.get("/v1/find?pattern=" + pattern + "&where=" + URLEncoder.encode(where, StandardCharsets.UTF_8));
    }

    private static List<String> paths(HttpResponse<String> found) {
        return json(found).getAsJsonArray("items").asList().stream()
                .map(item -> item.getAsJsonObject().get("path").getAsString())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"True", "1", "yes"})
    void anotherWordForTrueNeverMeansFalse(String word) {
        site.send("POST", "/v1/tree/cables", Reply.JSON, "{\"id\": \"on\", \"shielded\": true}");
        site.send("POST", "/v1/tree/cables", Reply.JSON, "{\"id\": \"off\", \"shielded\": false}");

        assertThat(paths(find(site, "/cables/*", "shielded=true"))).containsExactly("/cables/on");
        assertThat(find(site, "/cables/*", "shielded=" + word).statusCode()).isEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource({"vlna=7, vlna", "vlan=x, vlan", "vlan<>1, operators", "admin_state=disabled, DISABLED", "vlan, vlan"})
    void aConditionThatIsNotUnderstoodIsRefused(String where, String named) {
        HttpResponse<String> refused = find(network, "/devices/*", where);

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(json(refused).get("detail").getAsString()).contains(named);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/find?pattern=/devices/*&", "/v1/tree/devices?"})
    void allPagesHaveTheNativeForm(String url) {
        String first = network.get(url + "limit=1&native=true").body();
        String next =
                JsonParser.parseString(first).getAsJsonObject().get("next").getAsString();

        assertThat(List.of(first, network.get(next).body()))
                .allSatisfy(page -> assertThat(page).contains(":\"\"").doesNotContain("ports"));
        assertThat(network.get(url + "limit=1").body()).doesNotContain(":\"\"", "native");
    }

    @Test
    void aNodeHasTheNativeFormInJsonAndYaml() {
        assertThat(network.get("/v1/tree/devices/olt-01?native=true").body())
                .contains(": \"\"")
                .doesNotContain("ports");
        assertThat(network.get("/v1/tree/devices/olt-01?native=true&format=yaml&depth=all")
                        .body())
                .contains(": \"\"", "ports:");
    }

    @Test
    void aDryRunChecksTheConditionsAndFindsNothing() {
        String dryRun = "/v1/find?dry_run=true&pattern=/devices/*&where=";

        assertThat(paths(network.get(dryRun + "vlan%3D7"))).isEmpty();
        assertThat(network.get(dryRun + "vlna%3D7").statusCode()).isEqualTo(400);
    }

    @Test
    void aValueCanBeJson() {
        network.patch("/v1/tree/devices/olt-02", "{\"labels\": {\"site\": \"Faro\"}}");

        assertThat(paths(find(network, "/devices/*", "labels={\"site\": \"Faro\"}")))
                .containsExactly("/devices/olt-02");
    }
}
