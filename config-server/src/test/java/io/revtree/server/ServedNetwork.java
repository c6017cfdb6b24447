package io.revtree.server;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A small network in memory with a server before it, and a client that sends paths as they are. */
final class ServedNetwork implements AutoCloseable {

    private static final AtomicInteger NAMES = new AtomicInteger();

    final KvStore store;
    final ConfigRoot root;
    final HttpClient client = HttpClient.newHttpClient();
    final RevtreeServer server;

    ServedNetwork() {
        this(builder -> builder.withoutLogin("anna"));
    }

    ServedNetwork(UnaryOperator<RevtreeServer.Builder> settings) {
        this(memory(), settings);
    }

    ServedNetwork(KvStore store, UnaryOperator<RevtreeServer.Builder> settings) {
        this(store, ServedNetwork::create, settings);
    }

    /** Serves another tree. */
    ServedNetwork(KvStore store, Function<KvStore, ConfigRoot> tree, UnaryOperator<RevtreeServer.Builder> settings) {
        this.store = store;
        this.root = tree.apply(store);
        try {
            String name = System.getProperty("revtree.pictures") == null ? "" : "production";
            server = settings.apply(RevtreeServer.builder(root).treeName(name).stopIdleMillis(1))
                    .start();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static ConfigRoot create(KvStore store) {
        return ConfigRoot.create(store, network());
    }

    private static Network network() {
        return Network.newBuilder()
                .setName("north")
                .addDevices(Device.newBuilder().setId("olt-01").setVlan(7))
                .addDevices(Device.newBuilder().setId("olt-02").setVlan(8))
                .build();
    }

    /** Creates a network in which the SNMP community of a device is a secret, and opens it with a new key in a folder. */
    static ConfigRoot createWithSecrets(KvStore store, Path folder) {
        Keyring keys = Keyring.generate(folder.resolve("tree.key"));
        Schema schema = Schema.builder(Network.getDefaultInstance())
                .secret(Device.getDescriptor().getFullName() + ".snmp_community")
                .sealWith(keys.publicKey())
                .build();
        return ConfigRoot.builder(store, schema).keyring(keys).create(network());
    }

    /** Opens an empty store in memory. */
    static KvStore memory() {
        return KvStores.open("memory:server-" + NAMES.incrementAndGet());
    }

    HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create(server.uri() + path));
    }

    /** Sends a request, and fails if the answer differs from its description. */
    HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
            DescribedAnswers.check(response, response.body());
            return response;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    HttpResponse<String> get(String path) {
        return send(to(path));
    }

    HttpResponse<String> send(String method, String path, String type, String body, String... headers) {
        HttpRequest.Builder request = to(path).method(method, BodyPublishers.ofString(body));
        if (!type.isEmpty()) {
            request.header("Content-Type", type);
        }
        return send(headers.length == 0 ? request : request.headers(headers));
    }

    HttpResponse<String> patch(String path, String body, String... headers) {
        return send("PATCH", path, "application/merge-patch+json", body, headers);
    }

    static JsonObject json(HttpResponse<String> response) {
        return JsonParser.parseString(response.body()).getAsJsonObject();
    }

    @Override
    public void close() {
        server.close();
        root.close();
        store.close();
    }
}
