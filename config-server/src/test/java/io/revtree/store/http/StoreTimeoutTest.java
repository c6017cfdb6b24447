package io.revtree.store.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.revtree.store.UnknownOutcomeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that the timeout of a request ends with the headers of its answer. Since Java 26, that of {@code HttpRequest} does not. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StoreTimeoutTest {

    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private InputStream send(int port) {
        Duration timeout = Duration.ofMillis(300);
        return new StoreClient(http, URI.create("http://127.0.0.1:" + port + "/"), null, timeout, "the store")
                .send(StoreRoute.SCAN, out -> {}, timeout, Duration.ofMinutes(1));
    }

    @Test
    void anAnswerThatHasBegunOutlastsALaterRequestThatTimesOut() throws IOException {
        AtomicReference<OutputStream> rest = new AtomicReference<>(OutputStream.nullOutputStream());
        HttpServer server = HttpServer.create(ANY_PORT, 0);
        server.createContext("/", exchange -> {
            rest.set(exchange.getResponseBody());
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(StoreFrames.OK);
            exchange.getResponseBody().flush();
        });
        server.start();
        try (InputStream answer = begun(server.getAddress().getPort())) {
            timeOut();

            rest.get().write(7);
            rest.get().close();
            assertThat(answer.readAllBytes()).containsExactly(7);
        } finally {
            server.stop(0);
        }
    }

    /** Sends requests until one is answered in time, which the first may not be on a busy machine. */
    private InputStream begun(int port) {
        while (true) {
            try {
                return send(port);
            } catch (UnknownOutcomeException e) {
                assertThat(e).hasMessageContaining("gave no answer");
            }
        }
    }

    /** Sends a request that gets no answer, and returns when the client has closed its connection. */
    private void timeOut() throws IOException {
        try (ServerSocketChannel silent = ServerSocketChannel.open().bind(ANY_PORT)) {
            silent.configureBlocking(false);
            SocketChannel connection = null;
            while (connection == null) { // a busy machine may not even connect in time
                assertThatThrownBy(() -> send(silent.socket().getLocalPort())).hasMessageContaining("timed out");
                connection = silent.accept();
            }
            try (InputStream request = connection.socket().getInputStream()) {
                request.transferTo(OutputStream.nullOutputStream());
            }
        }
    }
}
