package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.standardwebhooks.Webhook;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToIntFunction;

/** An HTTP server on this machine that records notifications. */
final class WebhookInbox implements AutoCloseable {

    static final String SECRET = "whsec_" + "c2VjcmV0".repeat(4);

    record Post(String path, Map<String, List<String>> headers, String body) {
        JsonObject json() {
            return JsonParser.parseString(body).getAsJsonObject();
        }

        /** Returns the data, once the library of Standard Webhooks has accepted the signature. */
        JsonObject verified(String secret) {
            assertThatCode(() -> new Webhook(secret).verify(body, headers)).doesNotThrowAnyException();
            return json().getAsJsonObject("data");
        }
    }

    final List<Post> posts = new CopyOnWriteArrayList<>();
    volatile ToIntFunction<Post> status = post -> 204;
    private final HttpServer server;

    WebhookInbox() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::receive);
        server.start();
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            Map<String, List<String>> headers = new HashMap<>();
            exchange.getRequestHeaders().forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values));
            Post post = new Post(
                    exchange.getRequestURI().getPath(),
                    headers,
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            int answer = status.applyAsInt(post);
            posts.add(post);
            exchange.getResponseHeaders().add("Location", url("/elsewhere"));
            exchange.sendResponseHeaders(answer, -1);
        }
    }

    String url(String path) {
        return "http://localhost:" + server.getAddress().getPort() + path;
    }

    /** Waits for the first request to a path. */
    Post first(String path) {
        RunningCommand.await(() -> posts.stream().anyMatch(post -> post.path.equals(path)), posts::toString);
        return posts.stream().filter(post -> post.path.equals(path)).findFirst().orElseThrow();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
