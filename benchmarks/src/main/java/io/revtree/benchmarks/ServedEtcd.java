package io.revtree.benchmarks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Reads and patches devices of the example network through {@code revtree serve} on etcd, by 32 clients, beside reads and
 * puts of values of the same size through the HTTP gateway of that etcd.
 *
 * <p>The server is a process of its own, which the {@code revtree} script starts. The sides take turns in blocks.
 */
// The load generator needs little, and must leave the processors to the compiler of the server.
@Fork(
        value = 1,
        jvmArgs = {"-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"})
@SuppressWarnings("NullAway.Init") // set-up methods set the fields
public class ServedEtcd extends SideBySide {

    private static final int CLIENTS = 32;
    private static final int ROUNDS = 4;
    private static final int BLOCK_MILLIS = 1_000;
    private static final int PAIR_WARMUP_MILLIS = 70_000;
    private static final int PAIR_BLOCK_MILLIS = 3_000;

    /** Size of a device as JSON. */
    private static final int VALUE_BYTES = 400;

    private static final List<String> DEVICES = IntStream.range(0, 960)
            .mapToObj(i -> String.format(Locale.ROOT, "/v1/tree/devices/onu-%02d-%02d", i / 48 + 1, i % 48 + 1))
            .toList();

    /** The URL of an etcd, with {@code {tree}} for the name of the tree. */
    @Param("")
    public String etcd;

    /** Time under load before the comparison with the gateway. The server's compiler shares the processors with that load. */
    @Param("15")
    public int warmupSeconds;

    private Path folder;
    private EngineStore engine;
    private final List<Process> servers = new ArrayList<>();

    /** Results of both sides. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Rates {
        public double reads;
        public double gatewayReads;
        public double readRatio;
        public double commits;
        public double gatewayPuts;
        public double commitRatio;
        public double longestCommitMillis;

        /** Commits when all clients patch the same field of one device. */
        public double oneNodeCommits;

        public double longestOneNodeMillis;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                goal("commits beside puts of etcd's gateway", "times", 0.4, "besideGateway", "commitRatio"),
                goal("reads beside those of the gateway", "times", 2, "besideGateway", "readRatio"),
                goal("commits", "commits/s", Double.NaN, "besideGateway", "commits"),
                goal("longest of these", "ms", Double.NaN, "besideGateway", "longestCommitMillis"),
                goal("commits of one field of one node", "commits/s", Double.NaN, "besideGateway", "oneNodeCommits"),
                goal("longest of these", "ms", Double.NaN, "besideGateway", "longestOneNodeMillis"),
                goal("reads", "reads/s", Double.NaN, "besideGateway", "reads"),
                goal("two servers beside one", "times", 0.8, "twoServers", "ratio"),
                goal("their longest commit", "ms", 500, "twoServers", "longestMillis"));
    }

    private static Goal goal(String what, String unit, double bound, String benchmark, String counter) {
        return new Goal(
                "server on etcd, 32 clients: " + what,
                unit,
                unit.equals("ms"),
                bound,
                figures -> figures.counter("ServedEtcd." + benchmark, counter));
    }

    @Setup(Level.Iteration)
    public void fill() throws IOException, InterruptedException {
        folder = FreshStore.newFolder();
        engine = EngineStore.open(etcd);
        run("demo", folder.resolve("demo").toString());
        run("copy", "--from", "rocksdb:" + folder.resolve("demo/store"), "--to", engine.url());
    }

    private InetSocketAddress serve() throws IOException {
        Process server = revtree("serve", "--store", engine.url(), "--listen", "127.0.0.1:0", "--no-login")
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        folder.resolve("requests.log").toFile()))
                .start();
        servers.add(server);
        String url = server.inputReader(StandardCharsets.UTF_8).readLine();
        if (url == null) {
            throw new IllegalStateException("revtree serve did not start; see " + folder.resolve("requests.log"));
        }
        return new InetSocketAddress(
                InetAddress.getLoopbackAddress(), URI.create(url).getPort());
    }

    private void run(String... arguments) throws IOException, InterruptedException {
        Process command = revtree(arguments)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        if (command.waitFor() != 0) {
            throw new IllegalStateException("revtree " + arguments[0] + " has failed");
        }
    }

    private ProcessBuilder revtree(String... arguments) {
        List<String> command =
                new ArrayList<>(List.of(CommandStarts.own().resolve("revtree").toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("XDG_CONFIG_HOME", folder.toString()); // for the file of tokens
        return builder;
    }

    @TearDown(Level.Iteration)
    public void drop() throws InterruptedException {
        for (Process server : servers) {
            server.waitFor();
        }
        engine.close();
        FreshStore.delete(folder);
    }

    @Benchmark
    public void besideGateway(Rates rates) throws IOException {
        InetSocketAddress served = serve();
        HttpLoad reads = new HttpLoad(served, i -> HttpLoad.request("GET", DEVICES.get(0), "", ""));
        HttpLoad commits = new HttpLoad(served, i -> patch(DEVICES.get((int) (i % DEVICES.size())), "a" + i));
        HttpLoad oneNode = new HttpLoad(served, i -> patch(DEVICES.get(0), "b" + i));
        String value = base64("v".repeat(VALUE_BYTES));
        HttpLoad gatewayPuts = gateway("put", DEVICES.size(), ", \"value\": \"" + value + "\"");
        HttpLoad gatewayReads = gateway("range", 1, "");
        List<HttpLoad> all = List.of(gatewayPuts, commits, gatewayReads, reads, oneNode);
        try {
            for (int second = 0; second < warmupSeconds; second++) {
                reads.run(CLIENTS, 300);
                commits.run(CLIENTS, 600);
                oneNode.run(CLIENTS, 100);
            }
            all.forEach(HttpLoad::reset);
            for (int round = 0; round < ROUNDS; round++) {
                all.forEach(load -> load.run(CLIENTS, BLOCK_MILLIS));
            }
        } finally {
            servers.forEach(Process::destroy); // JMH does not tear down after a failure
        }
        rates.reads = reads.perSecond();
        rates.gatewayReads = gatewayReads.perSecond();
        rates.readRatio = rates.reads / rates.gatewayReads;
        rates.commits = commits.perSecond();
        rates.gatewayPuts = gatewayPuts.perSecond();
        rates.commitRatio = rates.commits / rates.gatewayPuts;
        rates.longestCommitMillis = commits.longestMillis();
        rates.oneNodeCommits = oneNode.perSecond();
        rates.longestOneNodeMillis = oneNode.longestMillis();
    }

    /** Two servers with half of the clients each, beside one with all. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Pair {
        public double perSecond;
        public double ratio;
        public double longestMillis;
    }

    @Benchmark
    public void twoServers(Pair pair) throws IOException {
        try {
            List<InetSocketAddress> both = List.of(serve(), serve());
            List<HttpLoad> together = List.of(patches(both.get(0), 0, "a"), patches(both.get(1), 1, "a"));
            HttpLoad alone = patches(both.get(0), 0, "b");
            runTogether(together, PAIR_WARMUP_MILLIS);
            together.forEach(HttpLoad::reset);
            for (int round = 0; round < ROUNDS; round++) {
                alone.run(CLIENTS, PAIR_BLOCK_MILLIS);
                runTogether(together, PAIR_BLOCK_MILLIS);
            }
            pair.perSecond = together.stream().mapToDouble(HttpLoad::perSecond).sum();
            pair.ratio = pair.perSecond / alone.perSecond();
            pair.longestMillis =
                    together.stream().mapToDouble(HttpLoad::longestMillis).max().orElseThrow();
        } finally {
            servers.forEach(Process::destroy);
        }
    }

    /** Returns patches of every second device. */
    private static HttpLoad patches(InetSocketAddress server, int first, String prefix) {
        return new HttpLoad(server, i -> patch(DEVICES.get((int) ((first + 2 * i) % DEVICES.size())), prefix + i));
    }

    private static void runTogether(List<HttpLoad> loads, int millis) {
        loads.stream()
                .map(load -> CompletableFuture.runAsync(
                        () -> load.run(CLIENTS / loads.size(), millis), run -> new Thread(run).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static String patch(String device, String version) {
        return HttpLoad.request(
                "PATCH", device, "application/merge-patch+json", "{\"firmware_version\": \"" + version + "\"}");
    }

    /** Returns calls of the gateway for some keys in turn. The keys begin with the tree's name, and are deleted with it. */
    private HttpLoad gateway(String call, int keys, String members) {
        List<String> requests = IntStream.range(0, keys)
                .mapToObj(key -> "{\"key\": \"" + base64(engine.tree() + "-gateway/" + key) + "\"" + members + "}")
                .map(body -> HttpLoad.request("POST", "/v3/kv/" + call, "application/json", body))
                .toList();
        URI address = URI.create(engine.url());
        return new HttpLoad(
                new InetSocketAddress(address.getHost(), address.getPort() < 0 ? 2379 : address.getPort()),
                i -> requests.get((int) (i % keys)));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
