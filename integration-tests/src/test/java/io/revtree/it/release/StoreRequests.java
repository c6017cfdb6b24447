package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.revtree.it.stand.Eventually;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.RefSubscription;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Proxy between the store {@code http:} and a server, which notes the requests as the lines of a conversation. */
final class StoreRequests {

    /** The code of success, and one hint with its mark and length. */
    private static final int WATCH_BYTES = 2 + Integer.BYTES + PredictableStore.HINT.length();

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final ServedRelease server;
    private final Client client;

    private StoreRequests(ServedRelease server, Client client) {
        this.server = server;
        this.client = client;
    }

    /** Returns the requests that the client of this build sends for each operation of a store. */
    static List<String> ofThisBuild(ServedRelease server) throws IOException {
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (Client client = server.client("http")) {
            StoreRequests requests = new StoreRequests(server, client);
            proxy.createContext("/", requests::forward);
            proxy.start();
            try (KvStore store = KvStores.open(
                    "http://localhost:" + proxy.getAddress().getPort() + "?token=ida&requestTimeout=5s")) {
                callEachOperation(store);
            }
            return List.copyOf(requests.lines);
        } finally {
            proxy.stop(0);
        }
    }

    private static void callEachOperation(KvStore store) {
        BlobId one = BlobId.of(1, 2, 3, 4);
        BlobId two = BlobId.of(5, 6, 7, 8);
        BlobId three = BlobId.of(-1, -2, -3, -4);
        byte[] first = {1, 0, -1};
        byte[] second = {2};
        store.writeBlobs(new TreeMap<>(Map.of(one, first, two, second)));
        assertThat(store.readBlobs(List.of(one, two, three))).containsOnlyKeys(one, two);
        assertThat(store.readRef("heads/main")).isNull();
        assertThat(store.compareAndSetRef("heads/main", null, first)).isTrue();
        assertThat(store.compareAndSetRef("heads/main", second, first)).isFalse();
        assertThat(store.publish(Map.of(three, first), "heads/main", first, second))
                .isTrue();
        assertThat(store.publish(Map.of(), "heads/main", null, first)).isFalse();
        assertThat(store.readRef("heads/main")).isEqualTo(second);
        assertThat(store.compareAndSetRef("tags/é", null, first)).isTrue();
        assertThat(store.listRefs("")).hasSize(2);
        assertThat(store.compareAndSetRef("tags/é", first, null)).isTrue();
        assertThat(store.listRefs("tags/")).isEmpty();
        store.deleteBlobs(List.of(one), store.moment());
        assertThat(store.scanBlobs()).containsExactlyInAnyOrder(two, three);
        PredictableStore.FAULTS.forEach(
                name -> assertThatThrownBy(() -> store.readRef(name)).isInstanceOf(RuntimeException.class));
        List<String> hints = new CopyOnWriteArrayList<>();
        RefSubscription watch = store.watchRefs("heads/", hints::add);
        Eventually.holds("the hint arrives", () -> hints.contains(PredictableStore.HINT));
        watch.close();
    }

    private void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            String line = exchange.getRequestMethod() + " " + exchange.getRequestURI()
                    + " | As: ida | Content-Type: "
                    + exchange.getRequestHeaders().getFirst("Content-Type")
                    + " | Bytes: "
                    + HexFormat.of().formatHex(exchange.getRequestBody().readAllBytes())
                    + (exchange.getRequestURI().toString().endsWith("/watch") ? " | Events: " + WATCH_BYTES : "");
            boolean isRetry = !lines.isEmpty() && lines.get(lines.size() - 1).equals(line);
            if (!isRetry) {
                lines.add(line);
            }
            JsonObject answer = client.send(ScriptLine.parse(line, server));
            exchange.sendResponseHeaders(answer.get("status").getAsInt(), 0);
            exchange.getResponseBody()
                    .write(HexFormat.of().parseHex(answer.get("body").getAsString()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
