package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One browser, which sends all cookies of a host to each server on it. */
class SessionsTest {

    private final TokenFile tokens;
    private final ServedNetwork first;
    private final ServedNetwork second;
    private final Map<String, String> jar = new LinkedHashMap<>();

    SessionsTest(@TempDir Path folder) {
        tokens = new TokenFile(folder.resolve("tokens"));
        first = new ServedNetwork(builder -> builder.tokens(tokens));
        second = new ServedNetwork(builder -> builder.tokens(tokens));
    }

    @AfterEach
    void close() {
        first.close();
        second.close();
    }

    private String cookies() {
        return jar.entrySet().stream().map(Object::toString).collect(Collectors.joining("; "));
    }

    private void keep(String setCookie) {
        String[] cookie = setCookie.split(";", 2)[0].split("=", 2);
        if (setCookie.contains("Max-Age=0")) {
            jar.remove(cookie[0]);
        } else {
            jar.put(cookie[0], cookie[1]);
        }
    }

    private void logIn(ServedNetwork network, String name, Role role) throws IOException {
        String token = "Bearer " + tokens.add(name, role);
        network.send("POST", "/v1/login", "", "", "Authorization", token, "Cookie", cookies(), "Revtree-Page", "1")
                .headers()
                .allValues("Set-Cookie")
                .forEach(this::keep);
    }

    private HttpResponse<String> caller(ServedNetwork network, String... headers) {
        var request = network.to("/v1/caller").header("Cookie", cookies());
        return network.send(headers.length == 0 ? request : request.headers(headers));
    }

    @Test
    void loginsAndLogoutsAtOneServerLeaveThoseOfAnother() throws IOException {
        logIn(first, "anna", Role.ADMIN);
        logIn(second, "bert", Role.READ);
        assertThat(caller(first).body()).contains("anna");
        assertThat(caller(second).body()).contains("bert");

        second.send("DELETE", "/v1/login", "", "", "Cookie", cookies(), "Revtree-Page", "1")
                .headers()
                .allValues("Set-Cookie")
                .forEach(this::keep);

        assertThat(jar).hasSize(1);
        assertThat(caller(first).body()).contains("anna");
        assertThat(caller(second).statusCode()).isEqualTo(401);
    }

    @Test
    void serversBehindOneHostAndPortHaveCookiesOfTheirOwn() throws IOException {
        String token = "Authorization: Bearer " + tokens.add("anna", Role.READ);
        for (ServedNetwork network : new ServedNetwork[] {first, second}) {
            try (RawConnection proxy = new RawConnection(network.server.uri())) {
                proxy.send("POST /v1/login HTTP/1.1\r\nHost: localhost:443\r\n" + token + "\r\n\r\n")
                        .readTo("Set-Cookie: ");
                keep(proxy.readTo("\r\n"));
            }
        }

        assertThat(caller(first).statusCode()).isEqualTo(200);
        assertThat(caller(second).statusCode()).isEqualTo(200);
    }

    @Test
    void cookiesOfServersThatAreGoneDoNotPileUp() throws IOException {
        for (int i = 0; i < 50; i++) {
            jar.put("revtree_session_" + i, "gone");
        }
        jar.put("theme", "dark");

        logIn(first, "anna", Role.READ);

        assertThat(jar).hasSize(21).containsKeys("theme", "revtree_session_49");
        assertThat(caller(first).statusCode()).isEqualTo(200);
    }

    @Test
    void aTokenDecidesAlsoBesideACookie() throws IOException {
        logIn(first, "anna", Role.ADMIN);

        HttpResponse<String> reader = caller(first, "Authorization", "Bearer " + tokens.add("rita", Role.READ));

        assertThat(json(reader).get("role").getAsString()).isEqualTo("read");
        assertThat(json(reader).get("session").getAsBoolean()).isFalse();
        assertThat(caller(first, "Authorization", "Bearer unknown").statusCode())
                .isEqualTo(401);
        assertThat(caller(first, "Authorization", "Bearer").statusCode()).isEqualTo(401);
    }

    @Test
    void thePasswordForAProxyIsNotAToken() throws IOException {
        logIn(first, "anna", Role.ADMIN);

        assertThat(caller(first, "Authorization", "Basic YTpi").body()).contains("anna");
    }

    @Test
    void aLoginWithAnotherTokenReplacesTheSession() throws IOException {
        logIn(first, "anna", Role.ADMIN);
        String before = cookies();

        logIn(first, "rita", Role.READ);

        assertThat(caller(first).body()).contains("rita");
        assertThat(first.send(first.to("/v1/caller").header("Cookie", before)).statusCode())
                .isEqualTo(401);
    }
}
