package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.examples.access.Device;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import java.io.IOException;
import java.net.SocketException;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("ci")
class ServerStopTest {

    private final FaultyStore store = FaultyStore.over(ServedNetwork.memory(), 1);
    private final ServedNetwork network = new ServedNetwork(
            store, builder -> builder.withoutLogin("anna").keepDeadlines(false).stopIdleMillis(1_000));

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void aStoppingServerFinishesRequestsThatTakeLongerThanItsUnusedConnectionsLive() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch answer = new CountDownLatch(1);
        store.before(Call.READ_REF, 1, () -> {
            begun.countDown();
            await(answer);
        });
        try (RawConnection slow = new RawConnection(network.server.uri());
                RawConnection unused = new RawConnection(network.server.uri())) {
            slow.request("GET /v1/tree/devices/olt-01");
            begun.await();
            unused.request("GET /livez").readTo("ok\n"); // later, so that its time runs out later

            CompletableFuture<Void> stop =
                    CompletableFuture.runAsync(network.server::close, Thread.ofPlatform()::start);
            assertThat(unused.readAll()).isEmpty(); // the server has closed it, as nobody uses it
            answer.countDown();

            assertThat(slow.status()).isEqualTo(200);
            assertThat(slow.readTo("olt-01")).isNotEmpty();
            stop.join();
        } finally {
            answer.countDown();
        }
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.SECONDS)
    void aWatcherThatReadsNothingDoesNotDelayTheStop() throws IOException {
        try (RawConnection stuck = new RawConnection(network.server.uri())) {
            stuck.request("GET /v1/watch?pattern=/devices/*").readTo("id: ");
            String text = "x".repeat(1 << 20);
            for (int i = 0; i < 10; i++) {
                network.root.update(
                        "/devices/olt-01",
                        Device.newBuilder()
                                .setId("olt-01")
                                .setVlan(i)
                                .putLabels("text", text)
                                .build());
            }

            network.server.close();
        }
    }

    @Test
    void anEventThatIsBeingSentArrivesWholeBeforeTheStop() throws IOException {
        try (ServedNetwork patient =
                new ServedNetwork(builder -> builder.withoutLogin("anna").stopIdleMillis(60_000))) {
            URI server = patient.server.uri();
            CompletableFuture<Void> stop;
            try (RawConnection slow = new RawConnection(server)) {
                slow.request("GET /v1/watch?pattern=/devices/*", "Connection: close")
                        .readTo("id: ");
                patient.root.add(
                        "/devices",
                        Device.newBuilder()
                                .setId("large")
                                .putLabels("text", "x".repeat(8 << 20) + "the end")
                                .build());
                slow.readTo("xxx");

                stop = CompletableFuture.runAsync(patient.server::close, Thread.ofPlatform()::start);
                awaitClosedPort(server);

                assertThat(slow.readAll().contains("the end"))
                        .as("the event is whole")
                        .isTrue();
            }
            stop.join();
        }
    }

    private static void awaitClosedPort(URI server) throws IOException {
        try {
            while (true) {
                new RawConnection(server).close();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
            }
        } catch (SocketException refused) {
            // The server has ended its watches before it closed the port.
        }
    }

    @Test
    void aRequestThatTakesTooLongDoesNotKeepTheServerFromStopping() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch answer = new CountDownLatch(1);
        FaultyStore hanging = FaultyStore.over(ServedNetwork.memory(), 1);
        try (ServedNetwork impatient = new ServedNetwork(
                        hanging,
                        builder -> builder.withoutLogin("anna")
                                .keepDeadlines(false)
                                .stopMillis(1));
                RawConnection slow = new RawConnection(impatient.server.uri())) {
            hanging.before(Call.READ_REF, 1, () -> {
                begun.countDown();
                await(answer);
            });
            slow.request("GET /v1/tree/devices/olt-01");
            begun.await();

            impatient.server.close();

            assertThat(slow.readAll()).isEmpty();
            answer.countDown();
        } finally {
            answer.countDown();
        }
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.SECONDS)
    void watchesEndWhileCommitsGoOn() throws Exception {
        try (RawConnection watch = new RawConnection(network.server.uri())) {
            watch.request("GET /v1/watch?pattern=/devices/*").readTo("id: ");
            CompletableFuture<String> read = CompletableFuture.supplyAsync(
                    () -> {
                        try {
                            return watch.readAll();
                        } catch (IOException e) {
                            return "";
                        }
                    },
                    Thread.ofPlatform()::start);
            CompletableFuture<Void> commits = CompletableFuture.runAsync(
                    () -> {
                        for (int i = 1; !read.isDone(); i++) {
                            network.root.update(
                                    "/devices/olt-01",
                                    Device.newBuilder()
                                            .setId("olt-01")
                                            .setVlan(i)
                                            .build());
                        }
                    },
                    Thread.ofPlatform()::start);
            network.server.close();
            read.join();
            commits.join();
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
