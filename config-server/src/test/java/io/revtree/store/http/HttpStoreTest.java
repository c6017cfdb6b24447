package io.revtree.store.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.RefHints;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnacknowledgedWriteException;
import io.revtree.store.UnknownOutcomeException;
import io.revtree.store.tck.ForwardingStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The client of a served store behind a proxy that falls silent, or answers by itself. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HttpStoreTest {

    private static final String PREFIX = "/my config";
    private static final String BASE = PREFIX + "/v1/store/";
    private static final Duration SHORT = Duration.ofMillis(200);

    private final KvStore served = KvStores.open("memory:");
    private final HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String url = "http://127.0.0.1:" + proxy.getAddress().getPort() + PREFIX.replace(" ", "%20");

    HttpStoreTest() throws IOException {
        proxy.createContext(BASE, exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                String operation = exchange.getRequestURI().getPath().substring(BASE.length());
                new StoreService(served)
                        .answer(operation, exchange.getRequestBody(), exchange.getResponseBody(), () -> true);
            }
        });
        proxy.start();
    }

    @AfterEach
    void close() {
        proxy.stop(0);
        served.close();
    }

    private void on(String operation, HttpHandler answer) {
        proxy.createContext(BASE + operation, answer);
    }

    /** Begins an answer, and leaves it open. */
    private static void begin(HttpExchange exchange, int status, int... bytes) throws IOException {
        exchange.getRequestBody().readAllBytes();
        exchange.sendResponseHeaders(status, 0);
        for (int next : bytes) {
            exchange.getResponseBody().write(next);
        }
        exchange.getResponseBody().flush();
    }

    /** Opens the store with a short timeout, which the opening itself can exceed on a busy machine. */
    private KvStore impatient() {
        while (true) {
            try {
                return KvStores.open(url + "?requestTimeout=200ms");
            } catch (StoreUnavailableException e) {
                assertThat(e).hasMessageContaining("answer");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/"})
    void aServerUnderAPathIsReached(String end) {
        try (KvStore store = KvStores.open(url + end)) {
            assertThat(store.compareAndSetRef("heads/x", null, new byte[1])).isTrue();
        }
        assertThat(served.readRef("heads/x")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 503})
    void aReadWhoseAnswerStopsEnds(int status) {
        on("refs", exchange -> begin(exchange, status, StoreFrames.OK, StoreFrames.NEXT));

        try (KvStore store = impatient()) {
            assertThatThrownBy(() -> store.listRefs("")).isInstanceOf(StoreUnavailableException.class);
        }
    }

    @Test
    void aScanThatStopsEnds() {
        on("scan", exchange -> begin(exchange, 200, StoreFrames.OK, StoreFrames.NEXT));

        try (KvStore store = impatient()) {
            assertThatThrownBy(() -> {
                        try (Stream<BlobId> ids = store.scanBlobs()) {
                            ids.forEach(id -> {});
                        }
                    })
                    .isInstanceOf(StoreUnavailableException.class);
        }
    }

    @Test
    void aWriteWhoseAnswerStopsHasAnUnknownOutcome() {
        on("move", exchange -> begin(exchange, 200, StoreFrames.OK));

        try (KvStore store = impatient()) {
            assertThatThrownBy(() -> store.compareAndSetRef("heads/x", null, new byte[1]))
                    .isInstanceOf(UnknownOutcomeException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnknownOutcomeOfTheServersStoreKeepsItsKind(boolean isUnacknowledged) {
        UnknownOutcomeException fault = isUnacknowledged
                ? new UnacknowledgedWriteException("no replica", null)
                : new UnknownOutcomeException("no answer");
        StoreService service = new StoreService(new ForwardingStore(served) {
            @Override
            public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
                throw fault;
            }
        });
        on("move", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                service.answer("move", exchange.getRequestBody(), exchange.getResponseBody(), () -> true);
            }
        });

        try (KvStore store = KvStores.open(url)) {
            assertThatThrownBy(() -> store.compareAndSetRef("heads/x", null, new byte[1]))
                    .hasSameClassAs(fault)
                    .hasMessage(fault.getMessage());
        }
    }

    @Test
    void aWriteThatNobodyReadsEnds() {
        on("write", exchange -> {});

        try (KvStore store = impatient()) {
            Map<BlobId, byte[]> blobs = Map.of(BlobId.of(new byte[BlobId.BYTES]), new byte[16 << 20]);
            assertThatThrownBy(() -> store.writeBlobs(blobs)).isInstanceOf(UnknownOutcomeException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hintsComeBackAfterASilence(boolean hasBegun) {
        AtomicInteger connections = new AtomicInteger();
        on("watch", exchange -> {
            if (connections.incrementAndGet() > 1) {
                begin(exchange, 200, StoreFrames.OK, StoreFrames.NEXT, 0, 0, 0, 1, 'x');
            } else if (hasBegun) {
                begin(exchange, 200, StoreFrames.OK);
            }
        });
        CompletableFuture<String> hinted = new CompletableFuture<>();
        RefHints hints = new RefHints();
        var _ = hints.add("x", hinted::complete);
        StoreClient client = new StoreClient(
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build(),
                URI.create(url + "/v1/store/"),
                null,
                SHORT,
                url);

        try (HintReader reader = new HintReader(client, hints, SHORT)) {
            reader.start();

            assertThat(hinted.join()).isEqualTo("x");
        } finally {
            hints.close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "413, client_max_body_size",
        "403, a proxy",
        "404, port and path",
        "502, a proxy",
        "503, a proxy",
        "302, https://login.example/",
        "200, a web page"
    })
    void theAnswerOfAProxyIsNamedWithoutItsHtml(int status, String expected) {
        on("move", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().add("Content-Type", "text/html");
                exchange.getResponseHeaders().add("Location", "https://login.example/?state=secret");
                begin(exchange, status);
                exchange.getResponseBody().write("<html><body>nginx</body></html>".getBytes(StandardCharsets.UTF_8));
            }
        });

        try (KvStore store = KvStores.open(url)) {
            assertThatThrownBy(() -> store.compareAndSetRef("heads/x", null, new byte[1]))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining(expected)
                    .hasMessageNotContainingAny("<", "secret", "this version", "token");
        }
    }
}
