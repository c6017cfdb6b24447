package io.revtree.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys and certificates in the folder {@code tls} were made with OpenSSL 3, for this test alone. */
@DisplayName("TLS settings")
class TlsSettingsTest {

    private static final Path FILES = Path.of("src/test/resources/io/revtree/store/tls");

    @TempDir
    Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "rsa-pkcs8.pem, rsa",
        "rsa-pkcs1.pem, rsa",
        "rsa-encrypted.pem, rsa",
        "ec-pkcs8.pem, ec",
        "ec-sec1.pem, ec",
        "ed25519-pkcs8.pem, ed25519",
    })
    @DisplayName("accept a private key in each form that OpenSSL writes")
    @Tag("ci")
    void acceptEachFormOfAKey(String key, String name) throws IOException {
        String options = "&cert=" + FILES.resolve(name + ".crt") + "&key=" + FILES.resolve(key);
        assertThat(clientSeenWith(settings(options + "&keyPassword=swordfish").context()))
                .isEqualTo("CN=" + name);
    }

    @Test
    @DisplayName("accept a PKCS#12 file, and a PEM file that holds certificate and key")
    void acceptOneFileForBoth() throws IOException {
        String store = "&keystore=" + FILES.resolve("rsa.p12") + "&keystorePassword=swordfish";
        assertThat(clientSeenWith(settings(store).context())).isEqualTo("CN=rsa");

        Path both = folder.resolve("both.pem");
        Files.writeString(
                both,
                Files.readString(FILES.resolve("ec-sec1.pem")) + "a comment\n"
                        + Files.readString(FILES.resolve("ec.crt")));
        assertThat(clientSeenWith(settings("&cert=" + both + "&key=" + both).context()))
                .isEqualTo("CN=ec");
    }

    @ParameterizedTest(name = "{0} for {1}")
    @CsvSource({
        "ec-sec1.pem, rsa, not that of the certificate",
        "rsa-pkcs1.pem, ec, not that of the certificate",
        "rsa-encrypted.pem, rsa, option keyPassword",
        "rsa-old.pem, rsa, openssl pkcs8 -topk8",
        "rsa.crt, rsa, there is none",
    })
    @DisplayName("refuse a key that cannot be used, and say why")
    void refuseAKeyThatCannotBeUsed(String key, String name, String why) {
        String options = "&cert=" + FILES.resolve(name + ".crt") + "&key=" + FILES.resolve(key);
        assertThatThrownBy(() -> settings(options))
                .isInstanceOf(InvalidStoreUrlException.class)
                .hasMessageContaining("option key ")
                .hasMessageContaining(why);
    }

    @Test
    @DisplayName("present a renewed certificate on new connections, once its key is there too")
    @Tag("ci")
    void presentARenewedCertificate() throws IOException {
        renew("rsa.crt", "client.crt");
        renew("rsa-pkcs1.pem", "client.key");
        SSLContext context = settings("&cert=" + folder.resolve("client.crt") + "&key=" + folder.resolve("client.key"))
                .context();
        assertThat(clientSeenWith(context)).isEqualTo("CN=rsa");

        renew("ec.crt", "client.crt");
        assertThat(clientSeenWith(context)).isEqualTo("CN=rsa");
        renew("ec-sec1.pem", "client.key");
        assertThat(clientSeenWith(context)).isEqualTo("CN=ec");
    }

    @Test
    @DisplayName("trust the authorities that the file names when a connection is made")
    @Tag("ci")
    void trustRenewedAuthorities() throws IOException {
        renew("ec.crt", "ca.crt");
        SSLContext context = TlsSettings.of(StoreUrl.parse("x://h?ca=" + folder.resolve("ca.crt") + "&cert="
                        + FILES.resolve("rsa.crt") + "&key=" + FILES.resolve("rsa-pkcs8.pem")))
                .context();
        assertThatThrownBy(() -> clientSeenWith(context)).isInstanceOf(SSLException.class);

        renew("rsa.crt", "ca.crt");
        assertThat(clientSeenWith(context)).isEqualTo("CN=rsa");
        Files.delete(folder.resolve("ca.crt"));
        assertThat(clientSeenWith(context)).as("while the file is missing").isEqualTo("CN=rsa");
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"ca", "cert", "key"})
    @DisplayName("name a damaged file, and keep using the last good one")
    @Tag("ci")
    void nameADamagedFile(String option) throws IOException {
        renew("rsa.crt", "ca");
        renew("rsa.crt", "cert");
        renew("rsa-pkcs8.pem", "key");
        StoreUrl url = StoreUrl.parse("x://h?ca=" + folder.resolve("ca") + "&cert=" + folder.resolve("cert") + "&key="
                + folder.resolve("key"));
        SSLContext context = TlsSettings.of(url).context();

        Path file = folder.resolve(option);
        Files.writeString(file, Files.readString(file).replaceFirst("...\n-----END", "\n-----END"));
        assertThat(clientSeenWith(context)).isEqualTo("CN=rsa");
        assertThatThrownBy(() -> TlsSettings.of(url))
                .isInstanceOf(InvalidStoreUrlException.class)
                .hasMessageContaining("option " + option + " ");
    }

    private void renew(String from, String to) throws IOException {
        Files.copy(FILES.resolve(from), folder.resolve(to), StandardCopyOption.REPLACE_EXISTING);
    }

    private static TlsSettings settings(String options) {
        return TlsSettings.of(StoreUrl.parse("x://h?ca=" + FILES.resolve("rsa.crt") + options));
    }

    /** Connects to a server with the certificate {@code rsa}, and returns the client's name as the server sees it. */
    private String clientSeenWith(SSLContext client) throws IOException {
        Path trusted = folder.resolve("trusted.crt");
        Files.writeString(
                trusted,
                Files.readString(FILES.resolve("rsa.crt"))
                        + Files.readString(FILES.resolve("ec.crt"))
                        + Files.readString(FILES.resolve("ed25519.crt")));
        SSLContext context = TlsSettings.of(StoreUrl.parse("x://h?ca=" + trusted + "&cert=" + FILES.resolve("rsa.crt")
                        + "&key=" + FILES.resolve("rsa-pkcs8.pem")))
                .context();
        try (SSLServerSocket server = (SSLServerSocket)
                context.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server.setNeedClientAuth(true);
            CompletableFuture<String> seen = CompletableFuture.supplyAsync(
                    () -> {
                        try (SSLSocket accepted = (SSLSocket) server.accept()) {
                            accepted.getOutputStream().write(1);
                            return accepted.getSession().getPeerPrincipal().getName();
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    },
                    Thread.ofPlatform()::start);
            try (SSLSocket socket = (SSLSocket)
                    client.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), server.getLocalPort())) {
                assertThat(socket.getInputStream().read()).isOne();
            }
            return seen.join();
        }
    }
}
