package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that a proxy offers below a path, such as {@code https://host/net/config/}. */
class PathPrefixTest {

    private static final String FORWARDED = "X-Forwarded-Prefix";

    private static HttpResponse<String> get(ServedNetwork network, String fromHost, String... headers) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(network.server.uri().resolve(fromHost));
        return network.send(headers.length == 0 ? request : request.headers(headers));
    }

    private static String next(HttpResponse<String> page) {
        return json(page).get("next").getAsString();
    }

    private static ServedNetwork below(String prefix) {
        return new ServedNetwork(builder -> builder.withoutLogin("anna").pathPrefix(prefix));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/net/config", ""})
    void linksHaveThePrefixWhetherTheProxyStripsItOrNot(String sent) {
        try (ServedNetwork network = below("/net/config/")) {
            network.patch("/v1/tree/devices/olt-01", "{\"vlan\": 9}");

            for (String list :
                    new String[] {"/v1/tree/devices?limit=1", "/v1/log?limit=1", "/v1/find?pattern=/devices/*&limit=1"
                    }) {
                String next = next(get(network, sent + list));

                assertThat(next).startsWith("/net/config/v1/");
                assertThat(get(network, next).statusCode()).isEqualTo(200);
            }
        }
    }

    @Test
    void aNewNodeIsFoundAtItsLocationAndKeepsItsEscapes() {
        try (ServedNetwork network = below("net")) {
            String location = network.send("POST", "/v1/tree/devices", "application/json", "{\"id\": \"a/b\"}")
                    .headers()
                    .firstValue("Location")
                    .orElseThrow();

            assertThat(location).isEqualTo("/net/v1/tree/devices/a%2Fb");
            assertThat(json(get(network, location)).get("id").getAsString()).isEqualTo("a/b");
        }
    }

    @Test
    void thePageAndItsLoginAreBelowThePrefix() {
        try (ServedNetwork network = below("/net")) {
            URI login = network.server.loginUri("anna");

            assertThat(login.getPath()).isEqualTo("/net/login");
            assertThat(network.send(HttpRequest.newBuilder(login)).statusCode()).isEqualTo(303);
            assertThat(get(network, "/net?at=main").headers().firstValue("Location"))
                    .contains("/net/?at=main");
            assertThat(get(network, "/net/").body()).contains("<html");
            assertThat(get(network, "/network/v1/log").statusCode()).isEqualTo(404);
            assertThat(get(network, "/net/v1/openapi.json").body()).contains("\"servers\": [{\"url\": \"/net\"}]");
        }
    }

    @Test
    void aProxyCanNameThePrefixThatItStripped() {
        try (ServedNetwork network = new ServedNetwork()) {
            assertThat(next(get(network, "/v1/tree/devices?limit=1", FORWARDED, "/net/")))
                    .startsWith("/net/v1/tree/");
            assertThat(next(get(network, "/v1/tree/devices?limit=1", FORWARDED, "/")))
                    .startsWith("/v1/tree/");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"//other.example", "/a/../b", "/a b", "/a?b", "/a\"b", "https://host/net", "/v1", "/tree"})
    void aPrefixThatIsNotAPlainPathOfItsOwnIsRefused(String prefix) {
        try (ServedNetwork network = new ServedNetwork()) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> RevtreeServer.builder(network.root).pathPrefix(prefix))
                    .withMessageContaining("such as /revtree");
        }
    }

    @Test
    void aHeaderCannotLeadLinksToAnotherHost() {
        try (ServedNetwork network = new ServedNetwork()) {
            HttpResponse<String> refused = get(network, "/v1/tree/devices?limit=1", FORWARDED, "//other.example");

            assertThat(next(refused)).startsWith("/v1/tree/");
        }
    }
}
