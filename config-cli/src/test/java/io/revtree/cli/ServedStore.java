package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.reconciler.Reconciler;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A server in this JVM for the store that a shell has filled. It has the file {@code key} beside the store, if there is one. */
final class ServedStore implements AutoCloseable {

    final ConfigRoot root;

    private final Path folder;
    private final TokenFile tokens;
    private final KvStore store;
    private final RevtreeServer server;

    /** @param access the access file; null to go by roles alone */
    ServedStore(CommandLineRun shell, @Nullable Path access) throws IOException {
        folder = shell.store().resolveSibling("");
        tokens = new TokenFile(folder.resolve("tokens"));
        String _ = tokens.add("nobody", Role.READ); // a server needs a token to start
        store = KvStores.open("rocksdb:" + shell.store());
        Path key = folder.resolve("key");
        ConfigRoot.Builder tree = ConfigRoot.builder(store);
        root = (Files.exists(key) ? tree.keyring(Keyring.read(key)) : tree).load();
        RevtreeServer.Builder serving = TestServers.builder(root).port(0).tokens(tokens);
        server = (access == null ? serving : serving.access(AccessFile.open(access, root))).start();
    }

    /** Returns a shell whose variables name the server and a new token. */
    CommandLineRun shell(String name, Role role) throws IOException {
        return new CommandLineRun(folder)
                .with("REVTREE_STORE", "")
                .with("REVTREE_SERVER", server.uri().toString())
                .with("REVTREE_TOKEN", tokens.add(name, role));
    }

    /** Sends JSON with the role write, and returns the status. */
    int put(String path, String json) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(server.uri().resolve("/v1/tree" + path))
                .header("Authorization", "Bearer " + tokens.add("script", Role.WRITE))
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(json))
                .build();
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    /** Runs a reconciler until no target is due. */
    void reconcile(String name, String pattern) {
        try (Reconciler running =
                Reconciler.builder(root, name, pattern, Message.class).start(target -> {})) {
            long began = System.nanoTime();
            while (root.reconcilers().status(name).due() > 0) {
                assertThat(Duration.ofNanos(System.nanoTime() - began))
                        .as("%s", running.problem())
                        .isLessThan(Duration.ofMinutes(2));
                LockSupport.parkNanos(2_000_000);
            }
        }
    }

    @Override
    public void close() {
        try (store;
                root) {
            server.close();
        }
    }
}
