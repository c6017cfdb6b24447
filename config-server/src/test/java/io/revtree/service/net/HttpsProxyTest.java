package io.revtree.service.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.server.TestIssuer;
import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class HttpsProxyTest {

    private static final String TLS = "src/test/resources/io/revtree/server/tls/first";

    /** Only the text is checked; nothing connects. */
    @ParameterizedTest
    @CsvSource({
        "https://login.example, '', true",
        "https://login.example, 'gin.example,login.example:8443', true",
        "https://login.example, 'other, LOGIN.example', false",
        "https://login.example, .example, false",
        "https://login.example, *.example:443, false",
        "https://login.example, *, false",
        "https://192.0.2.130, 192.0.2.128/25, false",
        "https://192.0.2.127, 192.0.2.128/25, true",
        "https://[2001:db8::1], 2001:db8::1, false",
        "https://localhost, '', false",
        "http://login.example, '', false"
    })
    void theVariablesChooseTheHostsThatGoThroughTheProxy(URI address, String exceptions, boolean isProxied)
            throws IOException {
        HttpsProxy proxy = new HttpsProxy(Map.of("https_proxy", "proxy.example:3128", "NO_PROXY", exceptions));

        assertThat(proxy.proxyFor(address)).isEqualTo(isProxied ? URI.create("http://proxy.example:3128") : null);
    }

    @Test
    void theProxyIsAskedFirstAndAFailureNamesBothWays() throws IOException {
        SSLContext tls = TlsSettings.of(
                        StoreUrl.parse("https://localhost?ca=" + TLS + ".crt&cert=" + TLS + ".crt&key=" + TLS + ".key"))
                .context();
        try (TestIssuer issuer = new TestIssuer(InstantSource.system(), tls);
                ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            HttpsProxy proxy = new HttpsProxy(Map.of("HTTPS_PROXY", "http://127.0.0.1:" + port.getLocalPort()));
            URI keys = issuer.url().resolve(TestIssuer.KEYS);
            CompletableFuture<String> asked =
                    CompletableFuture.supplyAsync(() -> refuseOne(port), Thread.ofPlatform()::start);

            assertThat(proxy.connect(
                                    keys,
                                    http -> ((HttpsURLConnection) http).setSSLSocketFactory(tls.getSocketFactory()))
                            .getResponseCode())
                    .isEqualTo(200);
            assertThat(asked)
                    .succeedsWithin(Duration.ofMinutes(1))
                    .asString()
                    .startsWith("CONNECT " + keys.getAuthority());

            HttpsProxy wrong = new HttpsProxy(Map.of("HTTPS_PROXY", "http://anna:top secret@"));
            assertThatThrownBy(() -> wrong.connect(keys, untrusting -> {}))
                    .hasMessageContainingAll("HTTPS_PROXY", "must have the form", "directly")
                    .hasMessageNotContaining("secret");
        }
    }

    private static String refuseOne(ServerSocket port) {
        try (Socket client = port.accept()) {
            var head = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            client.getOutputStream().write("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n".getBytes(UTF_8));
            return head.get(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
