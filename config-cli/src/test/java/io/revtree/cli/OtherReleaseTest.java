package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.server.RevtreeServer;
import io.revtree.server.TestServers;
import io.revtree.service.Release;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command line works only with a server of its release. A proxy gives the server of this build another version. */
class OtherReleaseTest {

    private static final String OWN = Release.of(Release.VERSION);

    private final KvStore store = KvStores.open("memory:");
    private final ConfigRoot root = ConfigRoot.builder(store)
            .open(Network.newBuilder()
                    .addDevices(Device.newBuilder().setId("a"))
                    .build());
    private final RevtreeServer server =
            TestServers.builder(root).port(0).withoutLogin("anna").start();
    private final HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final HttpClient client = HttpClient.newHttpClient();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Path folder;
    private final CommandLineRun revtree;

    /** Null for a server that names no version. */
    private volatile @Nullable String version;

    OtherReleaseTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        proxy.createContext("/", this::forward);
        proxy.start();
        revtree = new CommandLineRun(folder)
                .with("REVTREE_STORE", "")
                .with("REVTREE_SERVER", "http://127.0.0.1:" + proxy.getAddress().getPort());
    }

    @AfterEach
    void close() {
        try (store;
                root;
                server;
                client) {
            proxy.stop(0);
        }
    }

    private void forward(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        requests.add(path);
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://" + server.uri().getAuthority() + exchange.getRequestURI()))
                .method(
                        exchange.getRequestMethod(),
                        HttpRequest.BodyPublishers.ofByteArray(
                                exchange.getRequestBody().readAllBytes()));
        exchange.getRequestHeaders().forEach((name, values) -> {
            if (name.startsWith("Revtree-") || name.equalsIgnoreCase("Content-Type")) {
                request.header(name, values.getFirst());
            }
        });
        HttpResponse<String> response = client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        JsonObject answer = JsonParser.parseString(response.body()).getAsJsonObject();
        if (path.equals("/v1/state") && answer.remove("version") != null && version != null) {
            answer.addProperty("version", version);
        }
        byte[] body = answer.toString().getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.getResponseHeaders()
                    .add(
                            "Content-Type",
                            response.headers().firstValue("Content-Type").orElseThrow());
            exchange.sendResponseHeaders(response.statusCode(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get /devices/a",
                "set /devices/a vlan=7",
                "tag t",
                "branch -d work",
                "land 1",
                "confirm main",
                "pause push",
                "status",
                "watch /**",
                "export --split /devices/* --dir DIR"
            })
    void aServerWithoutAVersionGetsOnlyOneRead(String command) {
        revtree.run(command.replace("DIR", folder.resolve("config").toString()).split(" ", -1))
                .fails(3, "Revtree 0.6 or earlier, but this command line is of " + OWN + ";", "upgrade the older one");

        assertThat(requests).containsExactly("/v1/state");
    }

    @Test
    void aLaterReleaseIsNamedEvenIfItsNumberBeginsAlike() {
        version = OWN + "0.1";

        revtree.run("set", "/devices/a", "vlan=7").fails(3, "Revtree " + OWN + "0, but this command line is of " + OWN);

        assertThat(requests).containsExactly("/v1/state");
    }

    @ParameterizedTest
    @ValueSource(strings = {".0", ".17", ".1-SNAPSHOT", "-rc1"})
    void anotherVersionOfTheSameReleaseWorks(String rest) {
        version = OWN + rest;

        assertThat(revtree.run("set", "/devices/a", "vlan=7").commit())
                .isEqualTo(root.head().commit().id().toString());
    }

    @Test
    void theBuildHasFilledInItsVersion() {
        assertThat(OWN).matches("\\d+\\.\\d+");
    }
}
