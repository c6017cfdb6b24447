package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.tck.ForwardingStore;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A request that waits for a store, an issuer or the log stalls no other connection, also if a selector's thread runs it. */
@Isolated("it replaces the error stream")
class FrozenPartsTest {

    private static final String READ = "GET /v1/tree/devices/olt-01";

    /** Together with the quick ones, they reach each selector. */
    private static final int CONNECTIONS = 8;

    private volatile CompletableFuture<Boolean> thaw = CompletableFuture.completedFuture(true);

    @Test
    void aFrozenStoreStallsNoOtherConnection() throws IOException {
        ForwardingStore store = new ForwardingStore(ServedNetwork.memory()) {
            @Override
            public byte @Nullable [] readRef(String name) {
                thaw.join();
                return super.readRef(name);
            }
        };
        try (ServedNetwork network = new ServedNetwork(store, builder -> builder.withoutLogin("anna"))) {
            thaw = new CompletableFuture<>();

            assertOthersAreAnswered(network.server.uri(), () -> thaw.complete(true));
        }
    }

    @Test
    void aFrozenIssuerStallsNoOtherConnection() throws IOException {
        try (NetworkWithIssuer served = new NetworkWithIssuer(builder -> builder)) {
            String login = "Authorization: Bearer " + served.issuer.token("anna", "netops");
            served.issuer.hang(true);

            assertOthersAreAnswered(served.network.server.uri(), () -> served.issuer.hang(false), login);
        }
    }

    @Test
    @Tag("ci")
    void aFrozenReaderOfTheLogStallsNoRequestAndLearnsHowManyLinesItHasMissed() throws IOException {
        String longPath = "/v1/tree/devices/" + "x".repeat(10_000);
        int requests = LogQueue.CHARACTERS_MAX / longPath.length() + 100; // and more than the server has threads
        Process process = ChildJvm.start(
                List.of(
                        "-Dorg.slf4j.simpleLogger.log.io.revtree.server.requests=info",
                        "-Dorg.slf4j.simpleLogger.logFile=System.out"),
                SmallHeapServer.class);
        try (BufferedReader log = process.inputReader(StandardCharsets.UTF_8)) {
            URI server = URI.create(log.lines()
                    .filter(line -> line.startsWith("http://"))
                    .findFirst()
                    .orElseThrow());

            for (int i = 0; i < requests; i++) {
                assertThat(status(server, "GET " + longPath)).isBetween(400, 404);
            }
            assertThat(status(server, "GET /v1/tree")).isEqualTo(200);
            // One refusal waits for the log. The others do not, or they would take all threads.
            List<RawConnection> refused = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                refused.add(new RawConnection(server).send("GET /v1/tree HTTP/1.1\r\nHost: other\r\n\r\n"));
            }
            assertThat(status(server, "GET /v1/tree")).isEqualTo(200);
            for (RawConnection connection : refused) {
                connection.close();
            }

            assertThat(log.lines().anyMatch(line -> line.matches(".* \\d+ requests have no line in this log.*")))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void aFrozenLogOfAReloadStallsNoOtherReaderOfTheAccessFile(@TempDir Path folder) throws Exception {
        Path path = Files.writeString(folder.resolve("access.yaml"), "rules: []");
        PrintStream before = System.err;
        CompletableFuture<Boolean> logging = new CompletableFuture<>();
        try (ServedNetwork network = new ServedNetwork()) {
            AccessFile file = AccessFile.open(path, network.root);
            Files.writeString(path, "rules: broken");
            thaw = new CompletableFuture<>();
            System.setErr(new PrintStream(before) {
                @Override
                public void println(@Nullable String line) {
                    logging.complete(true);
                    thaw.join();
                }
            });
            try {
                new Thread(file::get).start();
                logging.get(1, TimeUnit.MINUTES);

                assertThat(CompletableFuture.supplyAsync(file::problems, Thread.ofPlatform()::start)
                                .get(20, TimeUnit.SECONDS))
                        .isNotEmpty();
            } finally {
                System.setErr(before);
                thaw.complete(true);
            }
        }
    }

    /** Sends reads that wait, each after quick ones, so that a selector expects it to be quick too. */
    private static void assertOthersAreAnswered(URI server, Runnable release, String... headers) throws IOException {
        List<RawConnection> waiting = new ArrayList<>();
        try {
            for (int i = 0; i < CONNECTIONS; i++) {
                for (int quick = 0; quick < 5; quick++) {
                    assertThat(status(server, "GET /livez")).isEqualTo(200);
                }
                waiting.add(new RawConnection(server).request(READ, headers));
            }
        } finally {
            release.run();
        }
        for (RawConnection connection : waiting) {
            try (connection) {
                assertThat(connection.status()).isEqualTo(200);
            }
        }
    }

    private static int status(URI server, String request) throws IOException {
        try (RawConnection connection = new RawConnection(server)) {
            return connection.request(request, "Connection: close").status();
        }
    }
}
