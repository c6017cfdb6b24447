package io.revtree.server;

import static io.revtree.server.NetworkWithIssuer.DEVICE;
import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.PlainObject;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Protection;
import io.revtree.v1.TreeProtos.GetRequest;
import io.revtree.v1.TreeProtos.Node;
import io.revtree.v1.TreeProtos.WatchEvent;
import io.revtree.v1.TreeProtos.WatchRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Bearer tokens of an OpenID Connect issuer. */
@Timeout(120)
@SuppressWarnings("NullAway.Init") // set before each test
class BearerTokenTest {

    private static final Duration PAUSE = Duration.ofSeconds(10);

    @TempDir
    private Path folder;

    private TokenFile tokens;
    private NetworkWithIssuer sso;
    private TestIssuer issuer;

    @BeforeEach
    void start() {
        tokens = new TokenFile(folder.resolve("tokens"));
        sso = new NetworkWithIssuer(builder -> builder.tokens(tokens));
        issuer = sso.issuer;
    }

    @AfterEach
    void close() {
        sso.close();
    }

    private String anna() {
        return issuer.token("anna", "netops");
    }

    private String anna(Consumer<Map<String, Object>> edit) {
        Map<String, Object> claims = issuer.claims("anna", "netops");
        edit.accept(claims);
        return issuer.sign(claims);
    }

    private void trust(String nameClaim, @Nullable Path keys) {
        sso.issuers = List.of(new Issuer(
                "corp", issuer.url(), "revtree", null, nameClaim, "groups", Issuer.SCOPES, null, keys, null, null));
    }

    private void assertAccepted(String token) {
        HttpResponse<String> answer = sso.read(token);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    private void assertRefused(String token, int status, String reason) {
        HttpResponse<String> answer = sso.read(token);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        assertThat(answer.body()).contains(reason).doesNotContain(token.split("\\.", -1)[1]);
    }

    @Test
    void aTokenProvesANameGroupsAndClaims() {
        String token = anna(claims -> claims.putAll(Map.<String, Object>of(
                "aud", List.of("other", "revtree"),
                "preferred_username", "ben",
                "groups", List.of("/netops", "/sites/a"),
                "realm", Map.<String, Object>of("roles", List.of("x", "y"), "level", 3))));

        HttpResponse<String> made = sso.network.patch(DEVICE, "{\"vlan\": 9}", "Authorization", "Bearer " + token);

        assertThat(json(made).get("author").getAsString()).isEqualTo("corp:anna");
        Identity anna = sso.identities.get(0);
        assertThat(anna.ceiling()).isEqualTo(Identity.Ceiling.WRITE);
        assertThat(anna.groups()).containsOnly("netops", "sites/a");
        assertThat(anna.claims())
                .containsEntry("realm.roles", List.of("x", "y"))
                .containsEntry("realm.level", List.of("3"))
                .doesNotContainKeys("exp", "jti");
    }

    @Test
    void aValidTokenAloneGrantsNothing() {
        assertThat(sso.read(issuer.token("ben")).statusCode()).isEqualTo(403);
        assertThatThrownBy(RevtreeServer.builder(sso.network.root).issuer(issuer.named("corp"))::start)
                .hasMessageContaining("no policy");
    }

    @Test
    void aTokenWithAWrongClaimIsRefusedWithTheReason() {
        long now = issuer.now().getEpochSecond();

        assertRefused(anna(claims -> claims.put("aud", TestIssuer.CLIENT)), 401, "another audience");
        assertRefused(anna(claims -> claims.remove("aud")), 401, "another audience");
        assertRefused(anna(claims -> claims.put("iss", issuer.url() + "/")), 401, "does not trust");
        assertRefused(anna(claims -> claims.remove("iss")), 401, "does not trust");
        assertRefused(anna(claims -> claims.remove("exp")), 401, "no claim exp");
        assertRefused(anna(claims -> claims.put("exp", "never")), 401, "not a well-formed");
        assertRefused(anna(claims -> claims.put("exp", now - 30)), 401, "has expired");
        assertRefused(anna(claims -> claims.put("nbf", now + 31)), 401, "not valid yet");
        assertRefused(anna(claims -> claims.remove("sub")), 401, "no claim sub");
        assertRefused(anna(claims -> claims.put("sub", "anna\nApproved-by: ben")), 401, "no claim sub");
        assertRefused(anna(claims -> claims.put("about", "x".repeat(13_000))), 401, "longer than 16 KiB");
        assertAccepted(anna(claims -> claims.putAll(Map.of("exp", now - 29, "nbf", now + 30))));
    }

    @Test
    void onlyASignatureByAPublishedStrongKeyCounts() throws JOSEException {
        Payload claims = new Payload(issuer.claims("anna", "netops"));
        JWSObject symmetric = new JWSObject(new JWSHeader(JWSAlgorithm.HS256), claims);
        symmetric.sign(new MACSigner(issuer.keys()));
        ECKey own = new ECKeyGenerator(Curve.P_256).generate();
        JWSObject withOwnKey = new JWSObject(
                new JWSHeader.Builder(JWSAlgorithm.ES256)
                        .jwk(own.toPublicJWK())
                        .jwkURL(URI.create(issuer.url() + "/own"))
                        .build(),
                claims);
        withOwnKey.sign(new ECDSASigner(own));
        String[] ofBen = issuer.token("ben").split("\\.", -1);

        assertRefused(new PlainObject(claims).serialize(), 401, "unsigned");
        assertRefused(symmetric.serialize(), 401, "not signed with RSA or ECDSA");
        assertRefused(withOwnKey.serialize(), 401, "not signed by a current key");
        assertRefused(ofBen[0] + "." + claims.toBase64URL() + "." + ofBen[2], 401, "not signed by a current key");
        assertRefused(ofBen[0] + "." + ofBen[1] + ".", 401, "not a well-formed");
        assertRefused("e30.bnVsbA.AA", 401, "not a well-formed");
        assertThat(issuer.requests("/own")).isZero();
    }

    @Test
    void grpcTakesTheSameTokens() {
        GetRequest get = GetRequest.newBuilder().setPath("/devices/olt-01").build();
        try (GrpcClient client = GrpcClient.of(sso.network.server.uri())) {
            Runnable call =
                    () -> client.with("authorization", "Bearer " + anna()).call("Get", get, Node.getDefaultInstance());
            issuer.away(true);
            assertThatThrownBy(call::run).hasMessageStartingWith("UNAVAILABLE: the issuer corp is not available");

            issuer.away(false);
            issuer.advance(PAUSE);
            call.run();

            assertThatThrownBy(() -> client.with("authorization", "Bearer " + anna(claims -> claims.put("exp", 1)))
                            .call("Get", get, Node.getDefaultInstance()))
                    .hasMessageStartingWith("UNAUTHENTICATED: the token has expired");
        }
    }

    @Test
    void anExpiredTokenEndsAWatchOverGrpc() {
        try (GrpcClient client = GrpcClient.of(sso.network.server.uri())) {
            Iterator<WatchEvent> events = client.with("authorization", "Bearer " + anna()).stream(
                    "Watch",
                    WatchRequest.newBuilder().setPattern("/devices/*").build(),
                    WatchEvent.getDefaultInstance());
            assertThat(events.next().getPosition()).isNotEmpty();

            issuer.advance(TestIssuer.LIFETIME.plusSeconds(30));

            assertThatThrownBy(() -> events.forEachRemaining(event -> {})).hasMessageContaining("watch again");
        }
    }

    @Test
    void aTokenWithHundredsOfGroupsFitsTheHeadersOfBothProtocols() {
        String token = issuer.token(
                "anna",
                IntStream.range(0, 300)
                        .mapToObj(i -> i == 0 ? "netops" : new UUID(0, i).toString())
                        .toArray(String[]::new));
        assertThat(token.length()).isGreaterThan(15_000);

        assertAccepted(token);
        try (GrpcClient client = GrpcClient.of(sso.network.server.uri())) {
            client.with("authorization", "Bearer " + token)
                    .call("Get", GetRequest.newBuilder().setPath("/").build(), Node.getDefaultInstance());
        }
    }

    @Test
    void aNewKeyIsFetchedAtMostOnceInAPause() {
        String old = anna();
        assertAccepted(old);
        issuer.rotate();
        assertRefused(anna(), 401, "not signed by a current key");
        assertThat(issuer.requests(TestIssuer.KEYS)).isOne();

        issuer.advance(PAUSE);

        assertAccepted(anna());
        assertAccepted(old);
        assertThat(issuer.requests(TestIssuer.KEYS)).isEqualTo(2);
    }

    @Test
    void aWithdrawnKeyEndsItsWatchAndItsToken() {
        String token = anna(claims -> claims.put("exp", issuer.now().getEpochSecond() + 3_600));
        CompletableFuture<List<String>> watch = sso.watch("Authorization", "Bearer " + token);
        issuer.rotate();
        issuer.withdrawOldKeys();

        issuer.advance(Duration.ofMinutes(5));

        watch.join();
        assertRefused(token, 401, "not signed by a current key");
    }

    @Test
    void aKeyThatWasWithdrawnWhileNobodyCalledDoesNotWorkOnceMore() {
        String token = anna(claims -> claims.put("exp", issuer.now().getEpochSecond() + 3_600));
        assertAccepted(token);
        issuer.rotate();
        issuer.withdrawOldKeys();

        issuer.advance(Duration.ofMinutes(10));

        assertRefused(token, 401, "not signed by a current key");
    }

    @Test
    void knownKeysWorkWhileTheIssuerIsAway() {
        assertThat(issuer.requests(TestIssuer.DISCOVERY)).as("at the start").isZero();
        assertAccepted(anna());
        issuer.away(true);
        issuer.advance(Duration.ofDays(3));

        assertAccepted(anna());
        issuer.rotate();
        assertRefused(anna(), 503, "the issuer corp is not available");
        assertThat(issuer.requests(TestIssuer.DISCOVERY)).isEqualTo(2);
    }

    @Test
    void anIssuerThatHangsHoldsUpNoOtherLogin() throws IOException {
        try (TestIssuer slow = new TestIssuer();
                ServedNetwork impatient = new ServedNetwork(builder -> builder.tokens(tokens)
                        .issuer(slow.named("slow"))
                        .access(caller -> List.of())
                        .issuerTime(slow::now, Duration.ofMillis(20)))) {
            slow.hang(true);

            for (Map.Entry<String, Integer> expected :
                    List.of(Map.entry(slow.token("anna"), 503), Map.entry(tokens.add("root", Role.ADMIN), 200))) {
                assertThat(impatient
                                .send(impatient.to(DEVICE).header("Authorization", "Bearer " + expected.getKey()))
                                .statusCode())
                        .isEqualTo(expected.getValue());
            }
        }
    }

    @Test
    void aFaultyDiscoveryDocumentBringsNoKeys() {
        List<Map<String, String>> faults = List.of(
                Map.of("issuer", issuer.url() + "/other"),
                Map.of("jwks_uri", folder.toUri().toString()),
                Map.of("padding", "x".repeat(1 << 20)));
        for (Map<String, String> fault : faults) {
            issuer.editAnswers(TestIssuer.DISCOVERY, document -> document.putAll(fault));
            issuer.advance(PAUSE);

            assertRefused(anna(), 503, "not available");
        }
        assertThat(issuer.requests(TestIssuer.DISCOVERY)).isEqualTo(faults.size());
        assertThat(issuer.requests(TestIssuer.KEYS)).isZero();
    }

    @Test
    void theServersOwnTokenGoesOnlyToTheHostsOfItsSettings() throws IOException {
        Path own = Files.writeString(folder.resolve("own"), "secret");
        sso.issuers = List.of(new Issuer(
                "corp", issuer.url(), "revtree", null, "sub", "groups", Issuer.SCOPES, null, null, null, own));
        issuer.demandToken("secret");
        assertAccepted(anna());

        try (TestIssuer other = new TestIssuer()) {
            other.demandToken("secret");
            issuer.editAnswers(
                    TestIssuer.DISCOVERY, document -> document.put("jwks_uri", other.url() + TestIssuer.KEYS));
            issuer.advance(PAUSE);

            assertRefused(other.sign(issuer.claims("anna", "netops")), 503, "not available");
            assertThat(other.requests(TestIssuer.KEYS)).isOne();
        }
    }

    @Test
    void anExpiredTokenEndsItsWatchAndItsSession() {
        String bearer = "Bearer " + anna();
        CompletableFuture<List<String>> watch = sso.watch("Authorization", bearer);
        String session = sso.network
                .send("POST", "/v1/login", "", "", "Authorization", bearer)
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow()
                .split(";", -1)[0];
        assertThat(sso.read("Cookie", session).statusCode()).isEqualTo(200);

        issuer.advance(TestIssuer.LIFETIME.plusSeconds(30));
        sso.network.root.remove("/devices/olt-02");

        assertThat(watch.join()).noneMatch(line -> line.contains("olt-02"));
        assertThat(sso.read("Cookie", session).statusCode()).isEqualTo(401);
        assertThat(sso.read("Authorization", bearer).body()).contains("has expired");
    }

    @Test
    void aRemovedIssuerEndsItsWatchesAndTokens() {
        String token = anna();
        CompletableFuture<List<String>> watch = sso.watch("Authorization", "Bearer " + token);

        sso.issuers = List.of(new Issuer("other", URI.create(issuer.url() + "/other"), "revtree", null));

        watch.join();
        assertRefused(token, 401, "does not trust");
    }

    @Test
    void anApprovalCountsOnlyWhileItsIssuerIsTrusted() throws IOException {
        List<String> all = List.of("/**");
        AccessPolicy fourEyes = new AccessPolicy() {
            @Override
            public List<Grant> grants(Identity caller) {
                return List.of(new Grant(all, all, List.of(), all, Grant.ALL_BRANCHES));
            }

            @Override
            public List<Protection> protections() {
                return List.of(new Protection("main", all, 1));
            }
        };
        String walter = "Bearer " + tokens.add("walter", Role.WRITE);
        try (ServedNetwork network = new ServedNetwork(builder -> builder.tokens(tokens)
                .access(fourEyes)
                .issuers(() -> sso.issuers)
                .issuerTime(issuer::now, Duration.ofMinutes(1)))) {
            network.patch(DEVICE + "?propose=true", "{\"vlan\": 9}", "Authorization", walter);
            HttpRequest.Builder review = network.to("/v1/proposals/1").header("Authorization", walter);
            String change = json(network.send(review))
                    .getAsJsonObject("change")
                    .get("change_id")
                    .getAsString();
            network.send(
                    "POST", "/v1/proposals/1/approve?expect=" + change, "", "", "Authorization", "Bearer " + anna());
            assertThat(json(network.send(review)).get("approvals_missing").getAsInt())
                    .isZero();

            sso.issuers = List.of();

            assertThat(json(network.send(review)).get("approvals_missing").getAsInt())
                    .isOne();
        }
    }

    @Test
    void issuersWithOneUrlDifferByAudience() {
        sso.issuers = List.of(new Issuer("lab", issuer.url(), "lab", null), issuer.named("corp"));

        assertAccepted(anna());
        assertAccepted(anna(claims -> claims.put("aud", "lab")));

        assertThat(sso.identities).extracting(Identity::name).containsSubsequence("corp:anna", "lab:anna");
    }

    @Test
    void aTokenOfTheServerCannotHaveTheNameOfAnIssuersUser() throws IOException {
        String token = tokens.add("corp:anna", Role.WRITE);

        assertThat(sso.read(token).body()).contains("reserved for a user of the issuer corp");
        assertAccepted(tokens.add("team:anna", Role.WRITE));

        sso.issuers = List.of();
        assertAccepted(token);
    }

    @Test
    void anEmailAddressIsANameOnlyIfItIsVerified() {
        trust("email", null);

        assertRefused(anna(claims -> claims.put("email", "a@corp.example")), 401, "not verified");
        assertAccepted(anna(
                claims -> claims.putAll(Map.<String, Object>of("email", "a@corp.example", "email_verified", true))));

        assertThat(sso.identities).extracting(Identity::name).containsOnly("corp:a@corp.example");
    }

    @Test
    void keysInAFileNeedNoIssuerAndCanBeRenewed() throws IOException, JOSEException {
        Path file = Files.writeString(folder.resolve("keys.json"), issuer.keys());
        trust("sub", file);
        assertAccepted(anna());
        issuer.rotate();
        String next = anna();
        issuer.rotateTo(new RSAKeyGenerator(1_024, true).keyID("weak").generate());

        Files.writeString(file, issuer.keys());
        issuer.advance(PAUSE);

        assertAccepted(next);
        assertRefused(anna(), 401, "not signed by a current key");
        assertThat(issuer.requests(TestIssuer.DISCOVERY)).isZero();
    }
}
