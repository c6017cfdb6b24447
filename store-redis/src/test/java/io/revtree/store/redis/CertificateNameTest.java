package io.revtree.store.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import javax.net.ServerSocketFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("If a server's certificate has its name, but not its IP address, a store")
@SuppressWarnings("NullAway.Init") // set before all tests
@Tag("ci")
class CertificateNameTest {

    private static final String PASSWORD = "changeit";

    private static ServerSocketFactory sockets;
    private static Path certificate;

    @BeforeAll
    static void makeCertificate(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("keys.p12");
        Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-keystore",
                        file.toString(),
                        "-storetype",
                        "PKCS12",
                        "-storepass",
                        PASSWORD,
                        "-alias",
                        "server",
                        "-dname",
                        "CN=server",
                        "-keyalg",
                        "EC",
                        "-ext",
                        "san=dns:localhost")
                .inheritIO()
                .start();
        assertThat(keytool.waitFor()).isZero();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(file)) {
            keys.load(in, PASSWORD.toCharArray());
        }
        sockets = sockets(keys);
        String encoded = Base64.getMimeEncoder(64, new byte[] {'\n'})
                .encodeToString(keys.getCertificate("server").getEncoded());
        certificate = Files.writeString(
                folder.resolve("server.crt"),
                "-----BEGIN CERTIFICATE-----\n" + encoded + "\n-----END CERTIFICATE-----\n");
    }

    private static ServerSocketFactory sockets(KeyStore keys) throws GeneralSecurityException {
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context.getServerSocketFactory();
    }

    /** Starts a server that is a sentinel, a master and a Cluster node, and names itself by its IP address. */
    private static ScriptedServer server(String mode) throws IOException {
        ScriptedServer[] own = new ScriptedServer[1];
        own[0] = new ScriptedServer((connection, command) -> answer(mode, own[0].port(), command), sockets);
        return own[0];
    }

    private static String answer(String mode, int port, List<String> command) {
        String address = ScriptedServer.text("127.0.0.1");
        return switch (command.get(0)) {
            case "HELLO" ->
                ScriptedServer.master(command).replace("$10\r\nstandalone", "$" + mode.length() + "\r\n" + mode);
            case "CLUSTER" -> "*1\r\n*3\r\n:0\r\n:16383\r\n*2\r\n" + address + ":" + port + "\r\n";
            case "SENTINEL" -> "*2\r\n" + address + ScriptedServer.text(String.valueOf(port));
            default -> ScriptedServer.master(command);
        };
    }

    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource({"redis-cluster, jedis", "redis-cluster, lettuce", "redis-sentinel, jedis", "redis-sentinel, lettuce"})
    @DisplayName("accepts the name in the URL for a node that is announced by its address:")
    void acceptsTheNameInTheUrl(String scheme, String client) throws IOException {
        try (ScriptedServer server = server(scheme.equals("redis-cluster") ? "cluster" : "standalone");
                KvStore store = KvStores.open(scheme + "://localhost:" + server.port() + "/x?tls=true&ca=" + certificate
                        + "&client=" + client)) {
            assertThat(store.readRef("heads/main")).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jedis", "lettuce"})
    @DisplayName("accepts the name in tlsName for a server that the URL names by its address:")
    void acceptsTheNameInTheOption(String client) throws IOException {
        try (ScriptedServer server = server("standalone")) {
            String url = "rediss://127.0.0.1:" + server.port() + "/x?ca=" + certificate + "&client=" + client;
            try (KvStore store = KvStores.open(url + "&tlsName=localhost")) {
                assertThat(store.readRef("heads/main")).isNull();
            }
            for (String wrong : List.of(url, url + "&tlsName=other.example")) {
                assertThatThrownBy(() -> KvStores.open(wrong))
                        .isInstanceOf(StoreException.class)
                        .isNotInstanceOf(StoreUnavailableException.class)
                        .hasMessageContaining("tlsName");
            }
        }
    }
}
