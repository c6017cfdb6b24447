package io.revtree.benchmarks;

import io.revtree.benchmarks.proto.Line;
import io.revtree.reconciler.Reconciler;
import io.revtree.server.login.TokenList;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Timeout;

/** Waiting agents at {@code revtree serve} with a heap of 512 MB, on Redis with a long history. One rule grants each token its target. */
@Fork(
        value = 1,
        jvmArgs = {"-Xmx512m", "-XX:+UseSerialGC"})
@Timeout(time = 30, timeUnit = TimeUnit.MINUTES)
public class RedisAgents extends SideBySide {

    /** With the pauses between them, these changes last longer than a wait, so some meet the whole fleet's next requests. */
    private static final int CHANGES = 600;

    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** A URL with {@code {tree}}, as for the other engines. */
    @Param("")
    public String redis = "";

    @Param("10000")
    public int agents;

    @Param("200")
    public int concurrency;

    @Param("1")
    public int servers;

    /** The times from the beginning of a commit, the calls that a restart causes, and an agent's memory. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class AgentTimes {
        public double sharedSeconds;
        public double p99Millis;
        public double longestMillis;
        public double callsAfterRestart;
        public double agentMegabytes;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                goal("a shared change is reported applied by all", "s", 15, "sharedSeconds"),
                goal("one change reaches its agent, 99th percentile", "ms", 100, "p99Millis"),
                goal("the same, slowest", "ms", Double.NaN, "longestMillis"),
                goal("calls after a kill of the servers", "calls", 0, "callsAfterRestart"),
                goal("resident memory of revtree agent after a call", "MB", 100, "agentMegabytes"));
    }

    private static Goal goal(String what, String unit, double limit, String counter) {
        return new Goal(
                "agents on Redis: " + what,
                unit,
                true,
                limit,
                figures -> figures.counter("RedisAgents.fleet", counter));
    }

    @Benchmark
    public void fleet(AgentTimes results) throws IOException {
        Path folder = FreshStore.newFolder();
        List<String> keys = IntStream.rangeClosed(0, agents)
                .mapToObj(i -> ReconciledDepot.line(i).getId())
                .toList();
        writeLogins(folder, keys);
        List<InetSocketAddress> addresses = freeAddresses();
        try (ReconciledDepot depot = new ReconciledDepot(redis, agents, 10_000);
                AgentLoad fleet = new AgentLoad(addresses, keys.subList(0, agents))) {
            Reconciler.builder(depot.writer(), ReconciledDepot.NAME, ReconciledDepot.LINES, Line.class)
                    .concurrency(concurrency)
                    .collectGarbage(false)
                    .registerForAgents(List.of("/plans"), false);
            serve(addresses, depot, folder);
            fleet.runUntil(() -> fleet.reports() == agents);

            long began = System.nanoTime();
            depot.changeAll();
            fleet.runUntil(() -> fleet.reports() == 2L * agents);
            results.sharedSeconds = (System.nanoTime() - began) / 1e9;
            depot.awaitRecorded();

            changeOneByOne(depot, fleet, results);

            long calls = fleet.calls();
            killPrograms();
            fleet.runUntil(() -> fleet.idle() == 0);
            serve(addresses, depot, folder);
            fleet.runUntil(() -> fleet.idle() == agents);
            results.callsAfterRestart = (double) (fleet.calls() - calls);

            Line own = ReconciledDepot.line(agents);
            depot.writer().add("/lines", own);
            results.agentMegabytes = residentMegabytes(addresses.get(0), own.getId(), folder);
        } finally {
            killPrograms();
            FreshStore.delete(folder);
        }
    }

    private static void changeOneByOne(ReconciledDepot depot, AgentLoad fleet, AgentTimes results) throws IOException {
        double[] millis = new double[CHANGES];
        for (int i = 0; i < CHANGES; i++) {
            long calls = fleet.calls();
            long began = System.nanoTime();
            depot.changeOne();
            fleet.runUntil(() -> fleet.calls() > calls);
            millis[i] = (System.nanoTime() - began) / 1e6;
            fleet.runUntil(() -> fleet.reports() == fleet.calls() && System.nanoTime() - began >= INTERVAL_NANOS);
        }
        Arrays.sort(millis);
        results.p99Millis = millis[CHANGES * 99 / 100];
        results.longestMillis = millis[CHANGES - 1];
    }

    private static double residentMegabytes(InetSocketAddress server, String key, Path folder) throws IOException {
        ProcessBuilder command = new ProcessBuilder(
                CommandStarts.own().resolve("revtree").toString(),
                "agent",
                ReconciledDepot.NAME,
                "/lines/" + key,
                "--fall-back",
                "2m",
                "--",
                "true");
        command.environment()
                .putAll(Map.of(
                        "REVTREE_SERVER",
                        "http://localhost:" + server.getPort(),
                        "REVTREE_TOKEN",
                        key,
                        "STATE_DIRECTORY",
                        folder.toString()));
        Process agent = command.start();
        if (agent.errorReader().lines().noneMatch(line -> line.endsWith("applied"))) {
            throw new IllegalStateException("the agent has ended without a call");
        }
        return Files.readAllLines(Path.of("/proc/" + agent.pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmRSS"))
                .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024 / 1e6)
                .findFirst()
                .orElseThrow();
    }

    private static void writeLogins(Path folder, List<String> keys) throws IOException {
        Path tokens = Files.write(
                folder.resolve("tokens"),
                keys.stream()
                        .map(key -> "read " + TokenList.hash(key) + " host-" + key)
                        .toList());
        Files.setPosixFilePermissions(tokens, PosixFilePermissions.fromString("rw-------"));
        Files.writeString(
                folder.resolve("access.yaml"),
                "rules: [{who: 'token:host-{name}', drive: {push: '/lines/{name}'}, read: '/plans/**'}]");
    }

    /** The ports are below those of outgoing connections, one of which would take that of a killed server. */
    private List<InetSocketAddress> freeAddresses() {
        return IntStream.range(20_000, 30_000)
                .mapToObj(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .filter(RedisAgents::isFree)
                .limit(servers)
                .toList();
    }

    private static boolean isFree(InetSocketAddress address) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(address);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void serve(List<InetSocketAddress> addresses, ReconciledDepot depot, Path folder)
            throws IOException {
        for (InetSocketAddress address : addresses) {
            String port = Integer.toString(address.getPort());
            ProcessBuilder server = new ProcessBuilder(
                            CommandStarts.own().resolve("revtree").toString(),
                            "serve",
                            "--store",
                            depot.url(),
                            "--listen",
                            port,
                            "--tokens",
                            "tokens",
                            "--access",
                            "access.yaml")
                    .directory(folder.toFile())
                    .redirectError(folder.resolve(port + ".log").toFile());
            server.environment().put("REVTREE_JAVA_OPTS", "-Xmx512m -XX:+ExitOnOutOfMemoryError");
            if (server.start().getInputStream().read() < 0) {
                throw new IllegalStateException(
                        "the server has not started: " + Files.readString(folder.resolve(port + ".log")));
            }
        }
    }

    private static void killPrograms() {
        ProcessHandle.current().children().forEach(each -> {
            each.destroyForcibly();
            each.onExit().join();
        });
    }
}
