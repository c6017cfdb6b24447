package io.revtree.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that the timeout limits silence, and not a whole response, as that of {@code HttpRequest} does since Java 26. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClientTimeoutTest {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final Duration SHORT = Duration.ofMillis(300);
    private static final Duration LONG = Duration.ofMinutes(1);

    private final ClientSettings settings = new ClientSettings(List.of("http://127.0.0.1"));
    private final HttpServer server = HttpServer.create(ANY_PORT, 0);
    private final AtomicReference<OutputStream> stream = new AtomicReference<>(OutputStream.nullOutputStream());

    ClientTimeoutTest() throws IOException {
        settings.timeout = SHORT;
        server.createContext("/", exchange -> {
            stream.set(exchange.getResponseBody());
            exchange.getResponseHeaders().add("Content-Type", "application/vnd.revtree.live");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().flush();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aStreamOutlastsALaterRequestThatTimesOut() throws Exception {
        try (LiveBody body = begun(LONG)) {
            timeOut();

            stream.get().write('x');
            stream.get().close();
            assertThat(body.await(() -> {})).hasMessageContaining("has ended");
            assertThat(body.unparsed()).isEqualTo(ByteString.copyFromUtf8("x"));
        }
    }

    @Test
    void aSilentStreamEnds() throws Exception {
        try (LiveBody body = begun(SHORT)) {
            assertThat(body.await(() -> {})).hasMessageContaining("silent");
        }
    }

    private LiveBody open(int port, Duration silence) throws IOException, InterruptedException {
        LiveBody body = new LiveBody(silence, new Semaphore(0), bytes -> bytes);
        settings.connector.open(settings, "http://127.0.0.1:" + port, "/", body);
        return body;
    }

    /** Sends requests until one is answered in time, which the first may not be on a busy machine. */
    private LiveBody begun(Duration silence) throws InterruptedException {
        while (true) {
            try {
                return open(server.getAddress().getPort(), silence);
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("no server answers");
            }
        }
    }

    /** Sends a request that gets no answer, and returns when the client has closed its connection. */
    private void timeOut() throws IOException {
        try (ServerSocketChannel silent = ServerSocketChannel.open().bind(ANY_PORT)) {
            silent.configureBlocking(false);
            SocketChannel connection = null;
            while (connection == null) { // a busy machine may not even connect in time
                assertThatThrownBy(() -> open(silent.socket().getLocalPort(), LONG))
                        .hasMessageContaining("no server answers");
                connection = silent.accept();
            }
            try (InputStream request = connection.socket().getInputStream()) {
                request.transferTo(OutputStream.nullOutputStream());
            }
        }
    }
}
