package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.TlsChannelCredentials;
import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import io.revtree.v1.TreeProtos.GetRequest;
import io.revtree.v1.TreeProtos.Node;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys and certificates in the folder {@code tls} were made with OpenSSL 3, for this test alone. */
class TlsTest {

    private static final Path FILES = Path.of("src/test/resources/io/revtree/server/tls");
    private static final String DEVICE = "/v1/tree/devices/olt-01";

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path folder;

    @SuppressWarnings("NullAway.Init") // set before each test
    private ServedNetwork network;

    @BeforeEach
    void start() throws IOException {
        Files.writeString(
                folder.resolve("both.crt"),
                Files.readString(FILES.resolve("first.crt")) + Files.readString(FILES.resolve("second.crt")));
        install("first");
        network = new ServedNetwork(builder ->
                builder.withoutLogin("anna").tls(folder.resolve("server.crt"), folder.resolve("server.key")));
    }

    @AfterEach
    void close() {
        network.close();
    }

    private void install(String name) throws IOException {
        for (String type : List.of(".crt", ".key")) {
            Files.copy(
                    FILES.resolve(name + type), folder.resolve("server" + type), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /**
     * Returns a response to a client that has no connection yet, and trusts both certificates.
     *
     * @param options further options for TLS
     */
    private HttpResponse<String> get(HttpClient.Version version, String options, String... headers)
            throws IOException, InterruptedException {
        TlsSettings settings =
                TlsSettings.of(StoreUrl.parse("https://localhost?ca=" + folder.resolve("both.crt") + options));
        HttpRequest.Builder request = network.to(DEVICE);
        return HttpClient.newBuilder()
                .sslContext(settings.context())
                .version(version)
                .build()
                .send((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofString());
    }

    private static String certificate(HttpResponse<String> response) throws IOException {
        return response.sslSession().orElseThrow().getPeerPrincipal().getName();
    }

    @Test
    void aClientChoosesTheVersionOfHttp() throws Exception {
        assertThat(network.server.uri().getScheme()).isEqualTo("https");
        for (HttpClient.Version version : List.of(HttpClient.Version.HTTP_1_1, HttpClient.Version.HTTP_2)) {
            HttpResponse<String> response = get(version, "");

            assertThat(response.version()).isEqualTo(version);
            assertThat(response.body()).contains("olt-01");
        }
    }

    @Test
    void grpcWorksOverTls() throws IOException {
        GetRequest request = GetRequest.newBuilder().setPath("/devices/olt-01").build();
        try (GrpcClient client = GrpcClient.of(
                network.server.uri(),
                TlsChannelCredentials.newBuilder()
                        .trustManager(FILES.resolve("first.crt").toFile())
                        .build())) {
            assertThat(client.call("Get", request, Node.getDefaultInstance()).getCommit())
                    .isNotEmpty();
        }
    }

    @Test
    void newConnectionsUseARenewedCertificate() throws Exception {
        assertThat(certificate(get(HttpClient.Version.HTTP_2, ""))).isEqualTo("CN=first");

        install("second");

        assertThat(certificate(get(HttpClient.Version.HTTP_2, ""))).isEqualTo("CN=second");
    }

    @Test
    void aClientCertificateHasTheRoleOfTheTokenOfItsName() throws Exception {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        network.close();
        network = new ServedNetwork(builder -> builder.tls(FILES.resolve("first.crt"), FILES.resolve("first.key"))
                .clientCertificates(FILES.resolve("second.crt"), tokens));
        String second = "&cert=" + FILES.resolve("second.crt") + "&key=" + FILES.resolve("second.key");

        assertThat(get(HttpClient.Version.HTTP_2, "").statusCode()).isEqualTo(401);
        assertThat(get(HttpClient.Version.HTTP_2, second).statusCode())
                .as("without a token of that name")
                .isEqualTo(401);

        assertThat(tokens.add("second", Role.READ)).isNotEmpty();

        assertThat(get(HttpClient.Version.HTTP_2, second).statusCode()).isEqualTo(200);
        assertThat(get(HttpClient.Version.HTTP_1_1, second).statusCode()).isEqualTo(200);
        assertThat(get(HttpClient.Version.HTTP_2, second, "Authorization", "Bearer unknown")
                        .statusCode())
                .as("with a token, which decides")
                .isEqualTo(401);
    }

    @Test
    void aFileThatIsNoCertificateIsNamed() {
        Path wrong = FILES.resolve("first.key");

        assertThatThrownBy(() -> new ServedNetwork(
                        builder -> builder.withoutLogin("anna").tls(wrong, wrong)))
                .hasMessageContaining(wrong.toString());
    }

    @Test
    void tlsAloneDoesNotReplaceALogin() {
        Path certificate = FILES.resolve("first.crt");

        assertThatThrownBy(() -> new ServedNetwork(builder -> builder.address("0.0.0.0")
                        .tls(certificate, FILES.resolve("first.key"))
                        .withoutLogin("anna")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("unsafe");
    }
}
