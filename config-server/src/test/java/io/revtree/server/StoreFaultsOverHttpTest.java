package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigRoot;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import io.revtree.store.tck.ForwardingStore;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class StoreFaultsOverHttpTest {

    private static final String DEVICE = "/v1/tree/devices/olt-01";

    private final FaultyStore store = FaultyStore.over(ServedNetwork.memory(), 1);

    /** The server keeps no deadlines, since its polls would take the faults that are meant for requests. */
    private final ServedNetwork network =
            new ServedNetwork(store, builder -> builder.withoutLogin("anna").keepDeadlines(false));

    @AfterEach
    void close() {
        store.heal();
        network.close();
    }

    private void awaitReadiness(int status) {
        HttpResponse<String> ready = network.get("/readyz");
        while (ready.statusCode() != status) {
            ready = network.get("/readyz");
        }
    }

    @Test
    void aStoreThatIsAwayIsAnsweredWith503UntilItIsBack() {
        store.downFrom(1);

        HttpResponse<String> read = network.get(DEVICE);
        assertThat(read.statusCode()).isEqualTo(503);
        assertThat(read.headers().firstValue("Retry-After")).isPresent();
        assertThat(json(read).get("kind").getAsString()).isEqualTo("TRY_AGAIN");
        assertThat(network.patch(DEVICE, "{\"vlan\": 9}").statusCode()).isEqualTo(503);
        assertThat(network.get("/livez").statusCode()).isEqualTo(200);
        awaitReadiness(503);

        store.heal();
        assertThat(json(network.get(DEVICE)).get("vlan").getAsInt()).isEqualTo(7);
        assertThat(network.patch(DEVICE, "{\"vlan\": 9}").statusCode()).isEqualTo(200);
        awaitReadiness(200);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST   | /v1/tree/notes                | application/json             | {"text": "once"}                                                            | 201
            PUT    | /v1/tree/devices/olt-01       | application/json             | {"id": "olt-01"}                                                            | 200
            PATCH  | /v1/tree/devices/olt-01       | application/merge-patch+json | {"vlan": 9}                                                                 | 200
            DELETE | /v1/tree/devices/olt-01       | ''                           | ''                                                                          | 200
            POST   | /v1/commits                   | application/json             | {"edits": [{"op": "add", "path": "/notes", "value": {"text": "once"}}]}     | 201
            """)
    void aCommitThatHasLandedIsNeverAnsweredWithAFault(
            String method, String path, String type, String body, int status) {
        String before = network.root.head().commit().id().toString();
        store.before(Call.PUBLISH, 1, () -> store.downFrom(1));

        HttpResponse<String> answer = network.send(method, path, type, body);
        store.heal();

        assertThat(answer.statusCode()).isEqualTo(status);
        Commit commit = network.root.refresh().commit();
        assertThat(json(answer).get("id").getAsString()).isEqualTo(commit.id().toString());
        assertThat(commit.parents()).extracting(CommitId::toString).containsExactly(before);
    }

    @Test
    void aCommitWhoseDeadlineCannotBeReadIsAnsweredAsWaiting() {
        KvStore cutOff = new ForwardingStore(store) {
            @Override
            public boolean publish(
                    Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
                boolean hasMoved = super.publish(blobs, ref, expected, next);
                if (ref.equals("heads/main")) {
                    store.downFrom(1);
                }
                return hasMoved;
            }

            @Override
            public void close() {}
        };
        try (ServedNetwork other =
                new ServedNetwork(cutOff, ConfigRoot::load, builder -> builder.withoutLogin("anna"))) {
            HttpResponse<String> answer = other.patch(DEVICE + "?confirm_within=10m", "{\"vlan\": 9}");

            store.heal();
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            assertThat(json(answer).getAsJsonObject("deadline").get("left").getAsDouble())
                    .isEqualTo(600);
        }
    }

    @Test
    void aWatchGoesOnWhenTheStoreIsBack() throws Exception {
        try (RawConnection watch = new RawConnection(network.server.uri())) {
            watch.request("GET /v1/watch?pattern=/devices/*").readTo("id: ");
            store.downFrom(1);
            assertThat(network.get(DEVICE).statusCode()).isEqualTo(503);
            store.heal();
            network.patch(DEVICE, "{\"vlan\": 9}");

            assertThat(watch.readTo("\"vlan\":9")).contains("event: commit");
        }
    }

    @Test
    void aStoreThatDoesNotAnswerHoldsUpRequestsThatNeedItAlone() throws Exception {
        CountDownLatch answers = new CountDownLatch(1);
        int requests = 400;
        for (int nth = 1; nth <= 2 * requests; nth++) {
            store.before(Call.READ_REF, nth, () -> await(answers));
        }
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        List<CompletableFuture<HttpResponse<String>>> reads = new ArrayList<>();
        for (int i = 0; i < requests; i++) {
            reads.add(client.sendAsync(network.to(DEVICE).build(), BodyHandlers.ofString()));
        }
        HttpResponse<String> alive =
                client.send(network.to("/livez").timeout(Duration.ofSeconds(20)).build(), BodyHandlers.ofString());
        answers.countDown();

        assertThat(alive.statusCode()).isEqualTo(200);
        for (CompletableFuture<HttpResponse<String>> read : reads) {
            assertThat(read.get().statusCode()).isIn(200, 503);
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
