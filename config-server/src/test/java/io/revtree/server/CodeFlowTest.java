package io.revtree.server;

import static io.revtree.server.NetworkWithIssuer.DEVICE;
import static io.revtree.server.ServedNetwork.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The login of the page at an issuer, with the redirects and cookies that a browser would follow. */
@Timeout(120)
class CodeFlowTest {

    private static final Duration EXPIRY = TestIssuer.LIFETIME.plusSeconds(30);

    private final NetworkWithIssuer sso = new NetworkWithIssuer(builder -> builder.pathPrefix("/revtree"));
    private final TestIssuer issuer = sso.issuer;
    private final ServedNetwork network = sso.network;

    /** A browser that the issuer has sent back, with the cookie of its flow. */
    private record Return(String callback, String cookie) {}

    @BeforeEach
    void logInAtTheIssuer() {
        issuer.logIn("anna", "netops");
    }

    @AfterEach
    void close() {
        sso.close();
    }

    private Return authorize(String next) {
        HttpResponse<String> start = network.get("/login/start?issuer=corp&next=" + URLEncoder.encode(next, UTF_8));
        HttpResponse<String> authorized = network.send(HttpRequest.newBuilder(location(start)));
        return new Return(location(authorized).toString(), cookie(start, "revtree_flow"));
    }

    private HttpResponse<String> finish(Return browser) {
        return network.send(HttpRequest.newBuilder(URI.create(browser.callback)).header("Cookie", browser.cookie));
    }

    private String logIn() {
        return cookie(finish(authorize("/")), "revtree_session");
    }

    private int status(String session) {
        return sso.read("Cookie", session).statusCode();
    }

    private CompletableFuture<Integer> statusAt(RevtreeServer server, String session) {
        HttpRequest read = HttpRequest.newBuilder(URI.create(server.uri() + DEVICE))
                .header("Cookie", session)
                .build();
        return network.client
                .sendAsync(read, HttpResponse.BodyHandlers.discarding())
                .thenApply(HttpResponse::statusCode);
    }

    private static String logOf(Runnable action) {
        PrintStream before = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            action.run();
        } finally {
            System.setErr(before);
        }
        return log.toString(UTF_8);
    }

    private String logOfRefusedLogin() {
        return logOf(() -> assertFails(finish(authorize("/")), "/?login=refused"));
    }

    /** Puts the issuer in force with further settings of an access file. */
    private void trust(Path folder, String settings) throws IOException {
        String text = "issuers:\n  corp: {url: '%s', client: revtree-login, %s}\nrules: []\n"
                .formatted(issuer.url(), settings);
        sso.issuers = AccessFile.open(Files.writeString(folder.resolve("access.yaml"), text), network.root)
                .issuers();
    }

    private static URI location(HttpResponse<String> redirect) {
        return redirect.uri().resolve(redirect.headers().firstValue("Location").orElseThrow());
    }

    private static String cookie(HttpResponse<String> response, String name) {
        return response.headers().allValues("Set-Cookie").stream()
                .filter(cookie -> cookie.startsWith(name))
                .map(cookie -> cookie.split(";", -1)[0])
                .findFirst()
                .orElse("");
    }

    private void assertFails(HttpResponse<String> response, String place) {
        assertThat(location(response)).hasToString(network.server.uri() + place);
        assertThat(cookie(response, "revtree_session")).isEmpty();
    }

    @Test
    void theFlowEndsInASessionAtThePlaceWhereItBegan() {
        HttpResponse<String> done = finish(authorize("/tree/devices/a%2Fb?branch=lab#vlan"));
        String session = cookie(done, "revtree_session");

        assertThat(location(done)).hasToString(network.server.uri() + "/tree/devices/a%2Fb?branch=lab#vlan");
        assertThat(cookie(done, "revtree_flow")).isEqualTo("revtree_flow=");
        assertThat(network.patch(DEVICE, "{\"vlan\": 9}", "Cookie", session).statusCode())
                .as("without the header of the page")
                .isEqualTo(403);
        assertThat(json(network.patch(DEVICE, "{\"vlan\": 9}", "Cookie", session, "Revtree-Page", "1"))
                        .get("author")
                        .getAsString())
                .isEqualTo("corp:anna");

        network.send("DELETE", "/v1/login", "", "", "Cookie", session, "Revtree-Page", "1");
        assertThat(status(session)).isEqualTo(401);
    }

    @Test
    void onlyIssuersWithAClientAreOffered() {
        sso.issuers = List.of(issuer.named("corp"), new Issuer("pods", issuer.url(), "pods", null));

        assertThat(network.get("/login/issuers").body())
                .isEqualToIgnoringWhitespace(
                        "{'issuers': [{'name': 'corp', 'url': '%s', 'client': 'revtree-login', 'scopes': ['openid', 'profile']}]}"
                                .formatted(issuer.url())
                                .replace('\'', '"'));
        assertThat(network.get("/login/start?issuer=pods").statusCode()).isEqualTo(404);
    }

    @Test
    void theBrowserReturnsOnlyToThePage() {
        for (String next : List.of(
                "https://other.example/", "//other.example", "/\\other.example", "/../app", "/%2E./app", "/a\r\nb")) {
            assertThat(location(finish(authorize(next)))).as(next).hasToString(network.server.uri() + "/");
        }
        assertThat(network.get("/login/start?issuer=corp&prefix=//other.example")
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void aCallbackWorksOnlyInItsBrowserForItsIssuerAndOnce() {
        sso.issuers = List.of(issuer.named("corp"), issuer.named("lab"));
        Return own = authorize("/log");

        assertFails(finish(new Return(own.callback, "theme=dark")), "/?login=stale");
        assertFails(finish(new Return(own.callback, "revtree_flow=broken")), "/?login=stale");
        assertFails(finish(new Return(own.callback, authorize("/").cookie)), "/?login=stale");
        assertFails(finish(new Return(own.callback.replace("/corp?", "/lab?"), own.cookie)), "/?login=stale");
        assertThat(issuer.requests(TestIssuer.TOKEN)).isZero();

        assertThat(status(cookie(finish(own), "revtree_session"))).isEqualTo(200);
        assertFails(finish(own), "/log?login=refused");
    }

    @Test
    void anIdTokenOfAnotherLoginClientOrIssuerIsRefused() {
        List<Consumer<Map<String, Object>>> faults = List.of(
                claims -> claims.put("nonce", "other"),
                claims -> claims.remove("nonce"),
                claims -> claims.put("aud", TestIssuer.AUDIENCE),
                claims -> claims.put("azp", "other"),
                claims -> claims.put("iss", issuer.url() + "/other"));
        for (Consumer<Map<String, Object>> fault : faults) {
            issuer.editIdTokens(fault);

            assertFails(finish(authorize("/log?at=main#top")), "/log?at=main&login=refused#top");
        }
    }

    @Test
    void thePageLearnsThatTheIssuerIsAwayOrTheUserDeclined() {
        issuer.away(true);
        assertFails(network.get("/login/start?issuer=corp&next=/log"), "/log?login=away");

        issuer.away(false);
        issuer.advance(Duration.ofSeconds(10));
        Return browser = authorize("/log");
        issuer.away(true);
        assertFails(finish(browser), "/log?login=away");

        issuer.away(false);
        issuer.deny();
        assertFails(finish(authorize("/log")), "/log?login=denied");
    }

    @Test
    void aSessionOutlivesItsTokensAndGetsNewGroups() {
        String session = logIn();
        issuer.advance(EXPIRY);
        assertThat(status(session)).isEqualTo(200);
        CompletableFuture<List<String>> watch = sso.watch("Cookie", session);

        issuer.logIn("anna", "guests");
        issuer.advance(TestIssuer.LIFETIME.dividedBy(2));

        watch.join();
        assertThat(status(session)).isEqualTo(403);
        assertThat(issuer.requests(TestIssuer.TOKEN)).isEqualTo(3);
    }

    @Test
    void aRefusedRefreshEndsTheSessionBeforeItsToken() {
        String session = logIn();
        CompletableFuture<List<String>> watch = sso.watch("Cookie", session);

        issuer.revoke();
        issuer.advance(TestIssuer.LIFETIME.dividedBy(2));

        watch.join();
        assertThat(status(session)).isEqualTo(401);
    }

    @Test
    void aSessionThatCannotBeRefreshedEndsWithItsToken() {
        String session = logIn();
        issuer.editAnswers(TestIssuer.TOKEN, answer -> answer.remove("refresh_token"));
        String withoutRefresh = logIn();
        issuer.away(true);
        issuer.advance(TestIssuer.LIFETIME);
        assertThat(List.of(status(session), status(withoutRefresh))).containsOnly(200);

        issuer.advance(Duration.ofSeconds(30));

        assertThat(List.of(status(session), status(withoutRefresh))).containsOnly(401);
        issuer.away(false);
        assertThat(status(session)).isEqualTo(401);
    }

    @Test
    void aRefreshWithoutAnIdTokenLeavesTheSessionToItsToken() {
        String session = logIn();
        issuer.editAnswers(TestIssuer.TOKEN, answer -> answer.remove("id_token"));
        issuer.advance(TestIssuer.LIFETIME.dividedBy(2));
        assertThat(status(session)).isEqualTo(200);
        issuer.advance(Duration.ofSeconds(10));

        while (issuer.requests(TestIssuer.TOKEN) < 3) { // a further refresh begins only after the end of the first
            assertThat(status(session)).isEqualTo(200);
        }
        issuer.advance(EXPIRY);
        assertThat(status(session)).isEqualTo(401);
    }

    @Test
    void aRefreshCannotChangeTheUserOrOutliveTheIssuer() {
        String session = logIn();
        issuer.editIdTokens(claims -> claims.put("sub", "ben"));
        issuer.advance(EXPIRY);
        assertThat(status(session)).isEqualTo(401);

        issuer.logIn("ben", "netops");
        String ofBen = logIn();
        assertThat(status(ofBen)).isEqualTo(200);
        sso.issuers = List.of();
        assertThat(status(ofBen)).isEqualTo(401);
    }

    @Test
    void behindAProxyTheCallbackAndTheCookieAreForTls() {
        try (NetworkWithIssuer proxied = new NetworkWithIssuer(RevtreeServer.Builder::behindProxy)) {
            ServedNetwork server = proxied.network;

            HttpResponse<String> start =
                    server.send(server.to("/login/start?issuer=corp").header("X-Forwarded-Prefix", "/config"));

            assertThat(URLDecoder.decode(location(start).getRawQuery(), UTF_8).split("&", -1))
                    .contains("redirect_uri=https://" + server.server.uri().getAuthority()
                            + "/config/login/callback/corp");
            assertThat(start.headers().firstValue("Set-Cookie").orElseThrow())
                    .startsWith("__Host-revtree_flow=")
                    .endsWith("; Max-Age=900; Path=/; HttpOnly; SameSite=Lax; Secure");
        }
    }

    @Test
    void theAuditLogHasLoginsAndTheReasonsOfFailures() {
        Return browser = authorize("/");

        assertThat(logOf(() -> {
                    finish(browser);
                    finish(browser);
                }))
                .containsSubsequence("\"login\"", "\"corp:anna\"", "\"issuer\"", "\"refusal\"", "invalid_grant")
                .doesNotContain("code=", "eyJ");
    }

    @Test
    void anAccountThatWouldHaveTwoNamesIsRefused(@TempDir Path folder) throws IOException {
        issuer.editIdTokens(claims -> claims.put("sub", "00u1"));
        assertThat(logOfRefusedLogin()).contains("corp:00u1", "corp:anna", "name-claim");

        trust(folder, "audience: revtree, name-claim: preferred_username");
        assertThat(status(logIn())).isEqualTo(200);

        trust(folder, "audience: revtree-login");
        assertThat(status(logIn())).isEqualTo(200);
        assertThat(sso.read(issuer.token("anna", "netops")).statusCode()).isEqualTo(401);

        sso.issuers = List.of(sso.issuers.get(0), new Issuer("api", issuer.url(), "revtree", null));
        assertThat(logOfRefusedLogin()).contains("corp:00u1", "api:anna");

        trust(folder, "audience: only-for-the-shell, shell-client: revtree-shell");
        assertThat(logOfRefusedLogin()).contains("corp:00u1", "corp:anna");
    }

    @Test
    void twoClientsNeedANameThatIsTheSameForBoth(@TempDir Path folder) throws IOException {
        issuer.editAnswers(TestIssuer.DISCOVERY, json -> json.put("subject_types_supported", List.of("pairwise")));
        assertThat(status(logIn())).isEqualTo(200);

        trust(folder, "audience: revtree-shell, shell-client: revtree-shell");
        assertThat(logOfRefusedLogin()).contains("another sub for each client");

        trust(folder, "audience: revtree-shell, shell-client: revtree-shell, name-claim: preferred_username");
        assertThat(status(logIn())).isEqualTo(200);
    }

    @Test
    void aConfidentialClientSendsItsSecretInTheFormOrElseInTheHeader(@TempDir Path folder) throws IOException {
        issuer.refuseGrants(form -> "s3+cret".equals(form.get("client_secret")) ? "" : "invalid_request");
        Path secret = Files.writeString(folder.resolve("secret"), "outdated");
        trust(folder, "audience: revtree, client-secret-file: secret");
        assertThat(logOfRefusedLogin())
                .contains("invalid_request", "See rule 7.")
                .doesNotContain("outdated");

        Files.writeString(secret, "s3+cret\n");
        String session = logIn();
        String basic = "Basic " + Base64.getEncoder().encodeToString("revtree-login:s3%2Bcret".getBytes(UTF_8));
        issuer.refuseGrants(form -> basic.equals(form.get("Authorization")) ? "" : "invalid_client");
        issuer.advance(EXPIRY);

        assertThat(status(session)).isEqualTo(200);
        assertThat(network.get("/login/issuers").body()).doesNotContain("cret");
    }

    @Test
    void aRefreshRepeatsTheScopesUnlessTheIssuerHasGrantedFewer() {
        String session = logIn();
        issuer.refuseGrants(form -> "openid profile".equals(form.get("scope")) ? "" : "invalid_request");
        issuer.advance(EXPIRY);
        assertThat(status(session)).isEqualTo(200);

        issuer.refuseGrants(form -> form.containsKey("scope") ? "invalid_scope" : "");
        issuer.advance(EXPIRY);
        assertThat(status(session)).isEqualTo(200);
    }

    @Test
    void aRefreshThatIsRefusedForItsFormLeavesTheSessionToItsToken() {
        String session = logIn();
        issuer.refuseGrants(form -> "invalid_request");
        issuer.advance(TestIssuer.LIFETIME.dividedBy(2));
        assertThat(status(session)).isEqualTo(200);
        issuer.advance(TestIssuer.LIFETIME.dividedBy(2));

        while (issuer.requests(TestIssuer.TOKEN) < 3) { // a further refresh begins only after the end of the first
            assertThat(status(session)).isEqualTo(200);
        }
        issuer.advance(EXPIRY);
        assertThat(status(session)).isEqualTo(401);
    }

    @Test
    void anIssuerThatNeverVerifiesAddressesNeedsAnotherNameClaim(@TempDir Path folder) throws IOException {
        trust(folder, "audience: revtree, name-claim: email");
        issuer.editIdTokens(claims -> claims.put("email", "anna@corp.example"));

        assertThat(logOfRefusedLogin())
                .contains("no claim email_verified", "name-claim")
                .doesNotContain("verify it");
    }

    @Test
    void serversShareASessionAndUseEachRefreshTokenOnce() throws IOException {
        String session = logIn();
        try (RevtreeServer other = sso.another()) {
            assertThat(statusAt(other, session).join()).isEqualTo(200);
            for (int round = 1; round <= 4; round++) {
                issuer.advance(EXPIRY);
                assertThat(List.of(statusAt(other, session), statusAt(network.server, session)))
                        .map(CompletableFuture::join)
                        .containsOnly(200);
                assertThat(issuer.requests(TestIssuer.TOKEN)).isEqualTo(1 + round);
            }
        }
        issuer.advance(EXPIRY);
        try (RevtreeServer restarted = sso.another()) {
            assertThat(statusAt(restarted, session).join()).isEqualTo(200);

            network.send("DELETE", "/v1/login", "", "", "Cookie", session, "Revtree-Page", "1");
            assertThat(statusAt(restarted, session).join()).isEqualTo(401);
        }
    }

    @Test
    void aSessionIsNotResumedWithOtherSettings(@TempDir Path folder) throws IOException {
        String session = logIn();
        trust(folder, "audience: revtree, name-claim: preferred_username");

        try (RevtreeServer restarted = sso.another()) {
            assertThat(statusAt(restarted, session).join()).isEqualTo(401);
        }
    }
}
