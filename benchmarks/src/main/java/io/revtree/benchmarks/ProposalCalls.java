package io.revtree.benchmarks;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.ConfigObserver;
import io.revtree.ConfigObserver.StoreOperation;
import io.revtree.ConfigRoot;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** The store calls of each request in the life of a proposal, on a warm server. Each is a round trip to a networked store. */
@Fork(value = 1, jvmArgs = "-Xmx1g")
public class ProposalCalls extends SideBySide {

    private static final int PROPOSALS = 3;

    private static final String ACCESS = """
            rules:
              - {who: ["token:anna", "token:ben"], write: ["/**"], approve: ["/**"]}
            protect:
              - {branch: main, paths: ["/units/**"], approvals: 1}
            """;

    private final AtomicInteger count = new AtomicInteger();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** The calls for the last proposal. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class CallsByRequest {
        public double propose;
        public double review;
        public double approve;
        public double land;
    }

    @Benchmark
    public void fromOpeningToLanding(CallsByRequest calls) throws IOException, InterruptedException {
        Path folder = FreshStore.newFolder();
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        String anna = tokens.add("anna", Role.WRITE);
        String ben = tokens.add("ben", Role.WRITE);
        Path access = Files.writeString(folder.resolve("access.yaml"), ACCESS);
        try (KvStore store = KvStores.open(FreshStore.MEMORY)) {
            BusyWriter.UNITS.fill(store).close();
            try (ConfigRoot root = ConfigRoot.builder(store)
                            .follow(false)
                            .observer(counter())
                            .load();
                    RevtreeServer server = RevtreeServer.builder(root)
                            .tokens(tokens)
                            .access(AccessFile.open(access, root))
                            .keepDeadlines(false)
                            .start()) {
                for (int id = 1; id <= PROPOSALS; id++) {
                    String proposal = server.uri() + "/v1/proposals/" + id;
                    String node = server.uri() + "/v1/tree" + BusyWriter.UNITS.path(0);
                    send(anna, "PATCH", node + "?propose=true", "{\"ports\": " + id + "}");
                    calls.propose = count.getAndSet(0);
                    String change = send(ben, "GET", proposal, "")
                            .getAsJsonObject("change")
                            .get("change_id")
                            .getAsString();
                    calls.review = count.getAndSet(0);
                    send(ben, "POST", proposal + "/approve?expect=" + change, "");
                    calls.approve = count.getAndSet(0);
                    send(anna, "POST", proposal + "/land", "");
                    calls.land = count.getAndSet(0);
                }
            }
        } finally {
            FreshStore.delete(folder);
        }
    }

    private ConfigObserver counter() {
        return new ConfigObserver() {
            @Override
            public void storeCalled(StoreOperation operation, Duration time, @Nullable Throwable fault) {
                count.incrementAndGet();
            }
        };
    }

    private JsonObject send(String token, String method, String url, String body)
            throws IOException, InterruptedException {
        HttpResponse<String> answer = http.send(
                HttpRequest.newBuilder(URI.create(url))
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", "application/merge-patch+json")
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() / 100 != 2) {
            throw new IllegalStateException(answer + ": " + answer.body());
        }
        return JsonParser.parseString(answer.body()).getAsJsonObject();
    }
}
