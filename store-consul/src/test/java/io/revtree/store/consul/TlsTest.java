package io.revtree.store.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A store in Consul over TLS")
@Tag("ci")
class TlsTest {

    private static final char[] PASSWORD = "password".toCharArray();

    @TempDir
    static Path folder;

    private HttpsServer server;

    @BeforeAll
    static void makeCertificates() throws GeneralSecurityException, IOException, InterruptedException {
        makePem("server", "RSA");
        makePem("client", "EC");
    }

    /** A server that trusts the certificate of "client" only, and whose own is for 127.0.0.1. */
    @BeforeEach
    void start() throws GeneralSecurityException, IOException {
        SSLContext context = SSLContext.getInstance("TLS");
        KeyManagerFactory identity = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        identity.init(keys("server"), PASSWORD);
        TrustManager trust = TlsSettings.of(StoreUrl.parse("consuls://x/t?ca=" + folder.resolve("client.pem")))
                .trustManager();
        context.init(identity.getKeyManagers(), new TrustManager[] {trust}, null);
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters own = context.getDefaultSSLParameters();
                own.setNeedClientAuth(true);
                parameters.setSSLParameters(own);
            }
        });
        server.createContext("/", ScriptedServer::answerWithGuard);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private String url(String options) {
        return "consuls://127.0.0.1:" + server.getAddress().getPort() + "/t" + options;
    }

    @Test
    @DisplayName("opens with the authority and the client's certificate from PEM files")
    void opensWithPemFiles() {
        try (KvStore store = KvStores.open(url("?ca=" + folder.resolve("server.pem") + "&cert="
                + folder.resolve("client.pem") + "&key=" + folder.resolve("client.key")))) {
            assertThat(store.readRef("heads/main")).isNull();
        }
    }

    @Test
    @DisplayName("says what is wrong when the server is not trusted")
    void saysWhenTheServerIsNotTrusted() {
        for (String options : List.of("", "?ca=" + folder.resolve("client.pem"))) {
            assertThatThrownBy(() -> KvStores.open(url(options)))
                    .isExactlyInstanceOf(StoreException.class)
                    .hasMessageContaining("127.0.0.1:" + server.getAddress().getPort())
                    .hasMessageContaining("option ca");
        }
    }

    @Test
    @DisplayName("does not open without the certificate that the server asks for, nor without TLS")
    void doesNotOpenWithoutACertificate() {
        assertThatThrownBy(() -> KvStores.open(url("?requestTimeout=1s&ca=" + folder.resolve("server.pem"))))
                .isInstanceOf(StoreException.class);
        assertThatThrownBy(() -> KvStores.open(url("?requestTimeout=1s").replace("consuls:", "consul:")))
                .isInstanceOf(StoreException.class);
    }

    @Test
    @DisplayName("reports a server that closes the connection during the handshake as unavailable")
    void aHandshakeThatIsCutOffMayPass() throws IOException {
        try (ServerSocket closing = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread accepting = new Thread(() -> {
                try {
                    while (true) {
                        closing.accept().close();
                    }
                } catch (IOException e) {
                    // The socket is closed.
                }
            });
            accepting.start();
            assertThatThrownBy(() ->
                            KvStores.open("consuls://127.0.0.1:" + closing.getLocalPort() + "/t?requestTimeout=1s"))
                    .isInstanceOf(StoreUnavailableException.class);
        }
    }

    @Test
    @DisplayName("uses the HTTP client of an application with its TLS settings, and leaves it open")
    void usesTheClientOfAnApplication() throws IOException {
        TlsSettings settings = TlsSettings.of(StoreUrl.parse("x://h?ca=" + folder.resolve("server.pem") + "&cert="
                + folder.resolve("client.pem") + "&key=" + folder.resolve("client.key")));
        UsedSockets sockets = new UsedSockets();
        OkHttpClient client = new OkHttpClient.Builder()
                .eventListener(sockets)
                .sslSocketFactory(settings.context().getSocketFactory(), settings.trustManager())
                .build();
        try (KvStore store = ConsulStoreProvider.open(StoreUrl.parse(url("")), client)) {
            assertThat(store.readRef("heads/main")).isNull();
            sockets.assertNoDelay();
        }
        Request request =
                new Request.Builder().url(url("").replace("consuls", "https")).build();
        try (Response response = client.newCall(request).execute()) {
            assertThat(response.code()).isEqualTo(404);
        }
        assertThatThrownBy(() -> ConsulStoreProvider.open(StoreUrl.parse(url("?ca=x")), client))
                .isInstanceOf(InvalidStoreUrlException.class)
                .hasMessageContaining("in the client");
    }

    private static void makePem(String name, String algorithm)
            throws IOException, InterruptedException, GeneralSecurityException {
        Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-alias",
                        name,
                        "-keyalg",
                        algorithm,
                        "-dname",
                        "CN=" + name,
                        "-ext",
                        "san=ip:127.0.0.1",
                        "-validity",
                        "2",
                        "-storetype",
                        "PKCS12",
                        "-keystore",
                        folder.resolve(name + ".p12").toString(),
                        "-storepass",
                        new String(PASSWORD))
                .inheritIO()
                .start();
        assertThat(keytool.waitFor()).isZero();
        KeyStore keys = keys(name);
        Files.writeString(
                folder.resolve(name + ".pem"),
                pem("CERTIFICATE", keys.getCertificate(name).getEncoded()));
        Files.writeString(
                folder.resolve(name + ".key"),
                pem("PRIVATE KEY", keys.getKey(name, PASSWORD).getEncoded()));
    }

    private static KeyStore keys(String name) throws IOException, GeneralSecurityException {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(folder.resolve(name + ".p12"))) {
            keys.load(in, PASSWORD);
        }
        return keys;
    }

    private static String pem(String what, byte[] der) {
        return "-----BEGIN " + what + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + what
                + "-----\n";
    }
}
