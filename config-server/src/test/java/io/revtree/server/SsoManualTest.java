package io.revtree.server;

import static io.revtree.server.NetworkWithIssuer.DEVICE;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.store.KvStore;
import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The access files of docs/operations/sso.md, with tokens of the documented shapes. The test's issuer stands at all of their addresses. */
@SuppressWarnings("NullAway.Init") // set before the tests
@Tag("ci")
class SsoManualTest {

    private static final Path TLS = Path.of("src/test/resources/io/revtree/server/tls");
    private static final String CLUSTER = "https://kubernetes.default.svc.cluster.local";

    private static JWK rsa;

    @TempDir
    private Path folder;

    @BeforeAll
    static void generateKey() throws JOSEException {
        rsa = new RSAKeyGenerator(2_048).keyID("rsa").generate();
    }

    /** Returns the first access file that begins with an issuer. */
    private static String example(String issuer) throws IOException {
        return Pattern.compile("(?s)```yaml\n(issuers:\n  " + issuer + ":.*?)```")
                .matcher(Files.readString(Path.of("../docs/operations/sso.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private ServedNetwork serve(String accessFile, TestIssuer issuer) throws IOException {
        Path file = Files.writeString(folder.resolve("access.yaml"), accessFile);
        issuer.rotateTo(rsa);
        KvStore store = ServedNetwork.memory();
        ConfigRoot root = ConfigRoot.create(
                store,
                Network.newBuilder()
                        .addDevices(Device.newBuilder().setId("olt-01"))
                        .build());
        AccessFile access = AccessFile.open(file, root);
        assertThat(access.issuers())
                .as("no address of the manual is called")
                .allMatch(one -> Objects.requireNonNullElse(one.keysUrl(), one.url())
                        .toString()
                        .startsWith(issuer.url().toString()));
        return new ServedNetwork(
                store, same -> root, builder -> builder.access(access).issuerTime(issuer::now, Duration.ofMinutes(1)));
    }

    /** Returns the statuses of a read and of a write. */
    private static List<Integer> statuses(ServedNetwork network, String token) {
        String bearer = "Bearer " + token;
        return List.of(
                network.send(network.to(DEVICE).header("Authorization", bearer)).statusCode(),
                network.patch(DEVICE, "{\"vlan\": 9}", "Authorization", bearer).statusCode());
    }

    private static String ofPod(TestIssuer issuer, String namespace, String account) {
        Map<String, Object> claims = issuer.claims("system:serviceaccount:" + namespace + ":" + account);
        claims.keySet().retainAll(List.of("sub", "exp", "iat", "jti"));
        claims.put("iss", CLUSTER);
        claims.put("aud", List.of("revtree"));
        claims.put("nbf", issuer.now().getEpochSecond());
        claims.put(
                "kubernetes.io",
                Map.<String, Object>of(
                        "namespace", namespace,
                        "pod", Map.of("name", account + "-0", "uid", "1"),
                        "serviceaccount", Map.of("name", account, "uid", "2")));
        return issuer.sign(claims);
    }

    private static String ofJob(TestIssuer issuer, String repositoryId, String ref, String event) {
        Map<String, Object> claims = issuer.claims("repo:corp/network:ref:" + ref);
        claims.keySet().retainAll(List.of("iss", "sub", "exp", "iat", "jti"));
        claims.putAll(Map.of(
                "aud",
                "https://config.example",
                "repository",
                "corp/network",
                "repository_id",
                repositoryId,
                "ref",
                ref,
                "head_ref",
                "",
                "event_name",
                event));
        return issuer.sign(claims);
    }

    @Test
    void theGroupOfTheFirstExampleWrites() throws IOException {
        try (TestIssuer issuer = new TestIssuer();
                ServedNetwork network = serve(
                        example("corp")
                                .replace(
                                        "https://login.example/realms/corp",
                                        issuer.url().toString()),
                        issuer)) {
            assertThat(statuses(network, issuer.token("anna", "/netops"))).containsExactly(200, 200);
            assertThat(statuses(network, issuer.token("carl", "/guests"))).containsExactly(403, 403);
        }
    }

    @Test
    void podsLogInWithKeysThatNeedTheClustersAuthorityAndAToken() throws IOException {
        TlsSettings tls = TlsSettings.of(StoreUrl.parse(
                "https://localhost?cert=" + TLS.resolve("first.crt") + "&key=" + TLS.resolve("first.key")));
        Path authority = Files.copy(TLS.resolve("second.crt"), folder.resolve("ca.crt"));
        Path ownToken = Files.writeString(folder.resolve("token"), "expired\n");
        try (TestIssuer issuer = new TestIssuer(InstantSource.system(), tls.context());
                ServedNetwork network = serve(
                        example("cluster")
                                .replace(
                                        "https://kubernetes.default.svc/openid/v1/jwks", issuer.url() + TestIssuer.KEYS)
                                .replace("/var/run/secrets/kubernetes.io/serviceaccount", folder.toString()),
                        issuer)) {
            issuer.demandToken("renewed");
            String provisioner = ofPod(issuer, "network", "provisioner");
            assertThat(statuses(network, provisioner)).containsOnly(503);
            assertThat(issuer.requests(TestIssuer.KEYS))
                    .as("with another authority")
                    .isZero();

            Files.writeString(authority, Files.readString(TLS.resolve("first.crt")));
            issuer.advance(Duration.ofSeconds(10));
            assertThat(statuses(network, provisioner)).containsOnly(503);

            Files.writeString(ownToken, "renewed\n");
            issuer.advance(Duration.ofSeconds(10));
            assertThat(statuses(network, provisioner)).containsExactly(200, 200);
            assertThat(statuses(network, ofPod(issuer, "monitoring", "default")))
                    .containsExactly(200, 403);
            assertThat(statuses(network, ofPod(issuer, "other", "provisioner"))).containsExactly(403, 403);
        }
    }

    @Test
    void onlyPushesToMainOfOneRepositoryWrite() throws IOException {
        String main = "refs/heads/main";
        try (TestIssuer issuer = new TestIssuer();
                ServedNetwork network = serve(
                        example("github")
                                .replace(
                                        "https://token.actions.githubusercontent.com",
                                        issuer.url().toString()),
                        issuer)) {
            assertThat(statuses(network, ofJob(issuer, "74", main, "push"))).containsExactly(200, 200);
            assertThat(statuses(network, ofJob(issuer, "74", "refs/heads/lab", "push")))
                    .containsExactly(200, 403);
            assertThat(statuses(network, ofJob(issuer, "74", main, "pull_request_target")))
                    .containsExactly(200, 403);
            assertThat(statuses(network, ofJob(issuer, "75", main, "push"))).containsExactly(403, 403);
        }
    }
}
