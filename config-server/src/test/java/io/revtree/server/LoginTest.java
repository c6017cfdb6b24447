package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.KvStore;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoginTest {

    private static final String DEVICE = "/v1/tree/devices/olt-01";

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path folder;

    @SuppressWarnings("NullAway.Init") // set before each test
    private TokenFile tokens;

    @SuppressWarnings("NullAway.Init") // set before each test
    private ServedNetwork network;

    @BeforeEach
    void start() {
        tokens = new TokenFile(folder.resolve("tokens"));
        network = new ServedNetwork(builder -> builder.tokens(tokens).origin("https://console.example"));
    }

    @AfterEach
    void close() {
        network.close();
    }

    private static String bearer(String token) {
        return "Bearer " + token;
    }

    @Test
    void aCallerWithoutATokenIsRefused() {
        HttpResponse<String> refused = network.get(DEVICE);

        assertThat(refused.statusCode()).isEqualTo(401);
        assertThat(refused.headers().firstValue("WWW-Authenticate")).contains("Bearer");
        assertThat(network.send(network.to(DEVICE).header("Authorization", bearer("revtree_wrong")))
                        .statusCode())
                .isEqualTo(401);
        assertThat(network.get("/livez").statusCode()).isEqualTo(200);
    }

    @Test
    void theRoleOfATokenLimitsItsCaller() throws IOException {
        String reader = tokens.add("rita", Role.READ);
        String writer = tokens.add("walter", Role.WRITE);

        assertThat(network.send(network.to(DEVICE).header("Authorization", bearer(reader)))
                        .statusCode())
                .isEqualTo(200);
        assertThat(network.patch(DEVICE, "{\"vlan\": 9}", "Authorization", bearer(reader))
                        .statusCode())
                .isEqualTo(403);
        HttpResponse<String> made = network.patch(DEVICE, "{\"vlan\": 9}", "Authorization", bearer(writer));
        assertThat(json(made).get("author").getAsString()).isEqualTo("walter");
    }

    @Test
    void aCallerCannotWriteUnderAnotherName() throws IOException {
        String writer = tokens.add("walter", Role.WRITE);

        HttpResponse<String> refused =
                network.patch(DEVICE + "?author=anna", "{\"vlan\": 9}", "Authorization", bearer(writer));

        assertThat(refused.statusCode()).isEqualTo(400);
    }

    @Test
    void aRemovedTokenEndsAtOnce() throws IOException {
        String reader = tokens.add("rita", Role.READ);
        assertThat(network.send(network.to(DEVICE).header("Authorization", bearer(reader)))
                        .statusCode())
                .isEqualTo(200);

        assertThat(tokens.remove("rita")).isTrue();

        assertThat(network.send(network.to(DEVICE).header("Authorization", bearer(reader)))
                        .statusCode())
                .isEqualTo(401);
    }

    @Test
    void theSessionOfABrowserEndsWithItsToken() throws IOException {
        String token = tokens.add("walter", Role.WRITE);
        HttpRequest.Builder read = network.to(DEVICE).header("Cookie", session(network, token));
        assertThat(network.send(read).statusCode()).isEqualTo(200);

        assertThat(tokens.add("walter", Role.READ)).isNotEqualTo(token);

        assertThat(network.send(read).statusCode()).isEqualTo(401);
    }

    @Test
    void loggingOutEndsThatSessionAlone() throws IOException {
        String token = tokens.add("rita", Role.READ);
        String leaving = session(network, token);
        String staying = session(network, token);

        assertThat(network.send("DELETE", "/v1/login", "", "", "Cookie", leaving)
                        .statusCode())
                .as("without the header of the page")
                .isEqualTo(403);
        HttpResponse<String> logout = logOut(network, leaving);

        assertThat(logout.headers().firstValue("Set-Cookie").orElseThrow()).contains("Max-Age=0");
        assertThat(network.send(network.to(DEVICE).header("Cookie", leaving)).statusCode())
                .isEqualTo(401);
        assertThat(network.send(network.to(DEVICE).header("Cookie", staying)).statusCode())
                .isEqualTo(200);
    }

    @Test
    void aSessionBeginsNoOtherOne() throws IOException {
        String cookie = session(network, tokens.add("rita", Role.READ));

        HttpResponse<String> again = network.send("POST", "/v1/login", "", "", "Cookie", cookie, "Revtree-Page", "1");

        assertThat(again.statusCode()).isEqualTo(204);
        assertThat(again.headers().firstValue("Set-Cookie")).isEmpty();
    }

    @Test
    void aWatchSendsNoEventAfterItsSession() throws IOException {
        String cookie = session(network, tokens.add("rita", Role.READ));
        try (RawConnection watch = new RawConnection(network.server.uri())) {
            watch.request("GET /v1/watch?pattern=/devices/*", "Cookie: " + cookie, "Connection: close")
                    .readTo("\r\n\r\n");

            assertThat(logOut(network, cookie).statusCode()).isEqualTo(204);
            network.root.remove("/devices/olt-01");

            assertThat(watch.readAll()).doesNotContain("olt-01");
        }
    }

    @Timeout(value = 60, threadMode = ThreadMode.SEPARATE_THREAD) // heart-beats keep the client reading
    @Test
    void aWatchWithoutEventsEndsWithItsToken() throws IOException {
        String token = tokens.add("rita", Role.READ);
        try (ServedNetwork open =
                        new ServedNetwork(builder -> builder.tokens(tokens).beatMillis(10));
                RawConnection watch = new RawConnection(open.server.uri())) {
            watch.request("GET /v1/watch?pattern=/devices/*", "Authorization: " + bearer(token), "Connection: close");
            assertThat(watch.status()).isEqualTo(200);

            assertThat(tokens.remove("rita")).isTrue();

            assertThat(watch.readAll()).doesNotContain("event:");
        }
    }

    /** Logs a browser in, and returns its cookie. */
    private static String session(ServedNetwork network, String token) {
        HttpResponse<String> login = network.send("POST", "/v1/login", "", "", "Authorization", bearer(token));
        String given = login.headers().firstValue("Set-Cookie").orElseThrow();
        return given.substring(0, given.indexOf(';'));
    }

    private static HttpResponse<String> logOut(ServedNetwork network, String cookie) {
        return network.send("DELETE", "/v1/login", "", "", "Cookie", cookie, "Revtree-Page", "1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET /v1/watch?pattern=/devices/*", "POST /v1/store/watch"})
    void aWatchSendsNoEventAfterItsToken(String request) throws IOException {
        KvStore store = ServedNetwork.memory();
        String token = tokens.add("anna", Role.ADMIN);
        try (ServedNetwork open = new ServedNetwork(
                        store, builder -> builder.tokens(tokens).store(store));
                RawConnection watch = new RawConnection(open.server.uri())) {
            watch.request(request, "Authorization: " + bearer(token), "Content-Length: 4", "Connection: close")
                    .send("\0\0\0\0")
                    .readTo("\r\n\r\n");

            assertThat(tokens.remove("anna")).isTrue();
            var _ = open.root.tag("hidden");
            open.root.remove("/devices/olt-01");

            assertThat(watch.readAll()).doesNotContain("hidden", "olt-01");
        }
    }

    @Test
    void aTokenFileThatOthersCanReadIsNotUsed() throws IOException {
        String reader = tokens.add("rita", Role.READ);
        Path file = folder.resolve("tokens");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(Files.readString(file)).doesNotContain(reader);

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        assertThat(network.send(network.to(DEVICE).header("Authorization", bearer(reader)))
                        .statusCode())
                .isEqualTo(500);
    }

    @Test
    void pagesOfOtherSitesAreRefused() throws IOException {
        String reader = tokens.add("rita", Role.READ);

        assertThat(network.send(network.to(DEVICE)
                                .header("Authorization", bearer(reader))
                                .header("Origin", "https://evil.example"))
                        .statusCode())
                .isEqualTo(403);
        assertThat(network.send(network.to(DEVICE)
                                .header("Authorization", bearer(reader))
                                .header("Origin", "https://console.example"))
                        .statusCode())
                .isEqualTo(200);
    }

    /** A browser asks before it sends a token, and shows a script only what has the header. */
    @Test
    void browsersLetThePagesOfANamedSiteIn() throws IOException {
        String reader = tokens.add("rita", Role.READ);
        HttpResponse<String> allowed = network.send(
                "OPTIONS",
                DEVICE,
                "",
                "",
                "Origin",
                "https://console.example",
                "Access-Control-Request-Method",
                "PATCH",
                "Access-Control-Request-Headers",
                "authorization,content-type,if-match");

        assertThat(allowed.statusCode()).isEqualTo(204);
        assertThat(allowed.headers().firstValue("Access-Control-Allow-Origin")).contains("https://console.example");
        assertThat(allowed.headers().firstValue("Access-Control-Allow-Methods").orElseThrow())
                .contains("PATCH");
        assertThat(allowed.headers().firstValue("Access-Control-Allow-Headers").orElseThrow())
                .contains("Authorization", "Content-Type", "If-Match");
        for (String path : List.of(DEVICE, "/v1/tree/devices/absent")) {
            HttpResponse<String> answer = network.send(network.to(path)
                    .header("Authorization", bearer(reader))
                    .header("Origin", "https://console.example"));
            assertThat(answer.headers().firstValue("Access-Control-Allow-Origin"))
                    .contains("https://console.example");
            assertThat(answer.headers()
                            .firstValue("Access-Control-Expose-Headers")
                            .orElseThrow())
                    .contains("ETag", "Revtree-Commit");
        }
    }

    @Test
    void browsersKeepThePagesOfOtherSitesOut() {
        HttpResponse<String> refused = network.send(
                "OPTIONS", DEVICE, "", "", "Origin", "https://evil.example", "Access-Control-Request-Method", "GET");

        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(refused.headers().map()).doesNotContainKey("access-control-allow-origin");
    }

    @Test
    void theLinkOfTheCommandLineLogsOneBrowserIn() {
        String link = network.server
                .loginUri("anna")
                .toString()
                .substring(network.server.uri().toString().length());
        HttpResponse<String> first = network.get(link);
        assertThat(first.statusCode()).isEqualTo(303);
        String given = first.headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(given).contains("HttpOnly").contains("SameSite=Strict");
        String cookie = given.substring(0, given.indexOf(';'));

        assertThat(network.get(link).statusCode()).isEqualTo(401);
        assertThat(network.send(network.to(DEVICE).header("Cookie", cookie)).statusCode())
                .isEqualTo(200);
        assertThat(network.patch(DEVICE, "{\"vlan\": 9}", "Cookie", cookie).statusCode())
                .isEqualTo(403);
        assertThat(json(network.patch(DEVICE, "{\"vlan\": 9}", "Cookie", cookie, "Revtree-Page", "1"))
                        .get("author")
                        .getAsString())
                .isEqualTo("anna");
    }

    @Test
    void otherMachinesNeedProtection() {
        assertThatThrownBy(() -> new ServedNetwork(builder -> builder.address("0.0.0.0")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("TLS");
        assertThatThrownBy(() -> new ServedNetwork(
                        builder -> builder.address("0.0.0.0").behindProxy().withoutLogin("anna")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("unsafe");
        assertThatThrownBy(
                        () -> new ServedNetwork(builder -> builder.behindProxy().withoutLogin("anna")))
                .as("a proxy lets others in at a local address")
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("unsafe");
    }

    @Test
    void aServerBehindAProxyIsOpenToOthers() {
        assertThat(network.server.isOpenToOthers()).isFalse();
        try (ServedNetwork proxied = new ServedNetwork(RevtreeServer.Builder::behindProxy)) {
            assertThat(proxied.server.isOpenToOthers()).isTrue();
        }
    }

    @Test
    void aNameOfAnotherSiteIsRefused() throws IOException {
        try (Socket socket =
                new Socket(network.server.uri().getHost(), network.server.uri().getPort())) {
            socket.getOutputStream()
                    .write("GET /livez HTTP/1.1\r\nHost: evil.example\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 403");
        }
    }
}
