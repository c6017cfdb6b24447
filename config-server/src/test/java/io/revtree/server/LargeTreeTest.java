package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.examples.access.Port;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server whose heap is far smaller than the messages of its tree, and which ends when the heap is full. */
class LargeTreeTest {

    private static final int PORTS = 49;
    private static final String PATCH = "application/merge-patch+json";

    /** Between the commits beside an export, which would otherwise take a processor for as long as it lasts. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private URI uri = URI.create("");

    @TempDir
    Path folder;

    @Test
    @Tag("full")
    void aServerWith48MegabytesServes150000Nodes() throws Exception {
        serve(3_000, "-Xmx48m");
    }

    @Test
    @Tag("full")
    void aServerWith256MegabytesServesAMillionNodes() throws Exception {
        serve(20_000, "-Xmx256m");
    }

    private void serve(int devices, String heap) throws Exception {
        String store = "rocksdb:" + folder;
        fill(store, devices);
        Process server = ChildJvm.start(
                List.of(heap, "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError"), LargeTreeServer.class, store);
        try {
            uri = URI.create(server.inputReader().readLine());
            exportBesideOthers(devices);
            readChanges(devices * (1L + PORTS));
            revertBesideAWatch(devices * (1L + PORTS));
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private static void fill(String url, int devices) {
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.create(store, Network.getDefaultInstance())) {
            root.tag("empty");
            Network.Builder network = Network.newBuilder();
            for (int i = 0; i < devices; i++) {
                Device.Builder device = Device.newBuilder().setId("olt-" + i);
                for (int port = 1; port <= PORTS; port++) {
                    device.addPorts(Port.newBuilder()
                            .setPortNo(port)
                            .setLabel("line-" + i + "-" + port)
                            .setMaxMbps(10_000));
                }
                network.addDevices(device);
            }
            root.replaceSubtree("/", network.build());
            root.tag("import");
        }
    }

    private void exportBesideOthers(int devices) throws Exception {
        String all = "/v1/tree?depth=all&at=import";
        long _ = readAndCommit(0); // loads their classes
        FutureTask<Long> export = new FutureTask<>(() -> count("port_no", to(all)));
        long longest = 0;
        int rounds = 0;
        try (InputStream unread = open(to(all))) {
            assertThat(unread.read()).isEqualTo('{');
            long began = System.nanoTime();
            new Thread(export).start();
            do {
                longest = Math.max(longest, readAndCommit(++rounds));
                LockSupport.parkNanos(PAUSE.toNanos());
            } while (!export.isDone());
            System.out.printf(
                    "exported %d nodes in %d ms, beside %d reads and as many commits; the longest took %d ms%n",
                    devices * (1 + PORTS), (System.nanoTime() - began) / 1_000_000, rounds, longest / 1_000_000);
        }
        long ports = (long) devices * PORTS;
        assertThat(export.get()).isEqualTo(ports);
        assertThat(count("port_no", to(all + "&format=yaml"))).isEqualTo(ports);
        assertThat(count("@schema", to(all).header("Revtree-Values", "binary"))).isOne();
    }

    /** Returns the longer of the two times, in nanoseconds. */
    private long readAndCommit(int round) throws Exception {
        long began = System.nanoTime();
        assertThat(count("olt-1", to("/v1/tree/devices/olt-1"))).isOne();
        long read = System.nanoTime();
        HttpRequest.Builder patch = to("/v1/tree")
                .header("Content-Type", PATCH)
                .method("PATCH", BodyPublishers.ofString("{\"name\": \"n" + round + "\"}"));
        assertThat(count("UPDATE", patch)).isOne();
        return Math.max(read - began, System.nanoTime() - read);
    }

    private void readChanges(long nodes) throws Exception {
        assertThat(count("ADD", to("/v1/commits/import?changes=all"))).isEqualTo(nodes);
        assertThat(count("REMOVE", post("/v1/revert?rev=import&dry_run=true&changes=all")))
                .isEqualTo(nodes);
        assertThat(http.send(to("/v1/diff?from=empty&json_patch=true").build(), BodyHandlers.ofString())
                        .body())
                .contains("413", "larger heap");
    }

    private void revertBesideAWatch(long nodes) throws Exception {
        try (InputStream first = open(to("/v1/watch?pattern=/devices/**"));
                InputStream all = open(to("/v1/watch?pattern=/devices/**&changes=all"))) {
            assertThat(count("change_count\":" + nodes, post("/v1/revert?rev=import")))
                    .isOne();

            assertThat(line("data:", first)).contains("\"change_count\":" + nodes);
            assertThat(line("event:", all)).isEqualTo("event: state");
        }
    }

    private static String line(String beginning, InputStream events) {
        return new BufferedReader(new InputStreamReader(events, StandardCharsets.UTF_8))
                .lines()
                .filter(line -> line.startsWith(beginning))
                .findFirst()
                .orElseThrow();
    }

    private HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create(uri + path));
    }

    private HttpRequest.Builder post(String path) {
        return to(path).POST(BodyPublishers.noBody());
    }

    private InputStream open(HttpRequest.Builder request) throws Exception {
        HttpResponse<InputStream> response = http.send(request.build(), BodyHandlers.ofInputStream());
        assertThat(response.statusCode()).as("%s", response.uri()).isEqualTo(200);
        return response.body();
    }

    /** Returns how often an answer has a text, without keeping the answer. */
    private long count(String text, HttpRequest.Builder request) throws Exception {
        long count = 0;
        try (InputStream answer = open(request)) {
            String end = "";
            for (byte[] part = answer.readNBytes(1 << 16); part.length > 0; part = answer.readNBytes(1 << 16)) {
                String read = end + new String(part, StandardCharsets.ISO_8859_1);
                for (int at = read.indexOf(text); at >= 0; at = read.indexOf(text, at + 1)) {
                    count++;
                }
                end = read.substring(Math.max(0, read.length() - text.length() + 1));
            }
        }
        return count;
    }
}
