package io.revtree.benchmarks;

import com.sun.management.OperatingSystemMXBean;
import io.revtree.ConfigRoot;
import io.revtree.benchmarks.proto.Backbone;
import io.revtree.benchmarks.proto.District;
import io.revtree.benchmarks.proto.Preset;
import io.revtree.benchmarks.proto.Router;
import io.revtree.reconciler.Reconciler;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** The request behind the web interface's picture of the fleet, for 100,000 applied routers in 50 districts, of which a team reads five. */
@Fork(
        value = 1,
        jvmArgs = {"-Xms1g", "-Xmx1g", Heap.COLLECTOR})
public class FleetCounts extends SideBySide {

    private static final int DISTRICTS = 50;
    private static final int ROUTERS = 2_000;
    private static final int ROLES = 20;
    private static final int REPETITIONS = 50;
    private static final double GOAL_MILLIS = 2_000;

    private static final String ACCESS = """
            rules:
              - who: ["token:team"]
                read: ["/defaults", "/roles/**", "/districts/d0/**", "/districts/d1/**", "/districts/d2/**", "/districts/d3/**", "/districts/d4/**"]
            """;

    private static @Nullable KvStore shared;

    @Param({"admin", "team"})
    public String caller = "admin";

    /** The firmware is inherited from the role. */
    @Param({"container", "firmware"})
    public String by = "container";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** The times of one request. The processor time is that of the whole process, with its compiler and its collector. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class FleetTimes {
        /** The first one to a server that has just opened the tree. */
        public double coldMillis;

        public double coldProcessorMillis;
        public double afterCommitMillis;
        public double afterCommitProcessorMillis;
        public double unchangedMillis;
    }

    static Stream<Goal> goals() {
        return Stream.of("admin", "team")
                .flatMap(caller -> Stream.of("container", "firmware")
                        .map(by -> new Goal(
                                "fleet of 100,000, cold: " + caller + ", by " + by,
                                "ms",
                                true,
                                GOAL_MILLIS,
                                figures -> figures.counter(
                                        "FleetCounts.picture", "coldMillis", "caller=" + caller, "by=" + by))));
    }

    @Benchmark
    public void picture(FleetTimes times) throws IOException, InterruptedException {
        Path folder = FreshStore.newFolder();
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        String token = tokens.add(caller, caller.equals("admin") ? Role.ADMIN : Role.READ);
        Path access = Files.writeString(folder.resolve("access.yaml"), ACCESS);
        try (ConfigRoot root = ConfigRoot.builder(filled()).follow(false).load();
                RevtreeServer server = RevtreeServer.builder(root)
                        .tokens(tokens)
                        .access(AccessFile.open(access, root))
                        .start()) {
            var unusedStart = time(server.uri() + "/v1/caller", token);
            String url = server.uri() + "/v1/fleet" + (by.equals("container") ? "" : "?by=" + by);
            Cost cold = time(url, token);
            times.coldMillis = cold.millis;
            times.coldProcessorMillis = cold.processorMillis;
            root.setField("/districts/d0/routers/r0", "description", caller + by);
            Cost afterCommit = time(url, token);
            times.afterCommitMillis = afterCommit.millis;
            times.afterCommitProcessorMillis = afterCommit.processorMillis;
            for (int i = 0; i < REPETITIONS; i++) {
                times.unchangedMillis += time(url, token).millis / REPETITIONS;
            }
        } finally {
            FreshStore.delete(folder);
        }
    }

    /** Returns the store, which the cases share if they run in one JVM, as with {@code -f 0}. */
    private static KvStore filled() throws InterruptedException {
        if (shared == null) {
            shared = KvStores.open(FreshStore.MEMORY);
            fill(shared);
        }
        return shared;
    }

    private static void fill(KvStore store) throws InterruptedException {
        Backbone.Builder tree =
                Backbone.newBuilder().setDefaults(Preset.newBuilder().setMtu(1500));
        for (int role = 0; role < ROLES; role++) {
            tree.addRoles(Preset.newBuilder().setName("role" + role).setFirmware("24." + role));
        }
        for (int district = 0; district < DISTRICTS; district++) {
            District.Builder routers = tree.addDistrictsBuilder().setName("d" + district);
            for (int i = 0; i < ROUTERS; i++) {
                routers.addRouters(Router.newBuilder().setName("r" + i).setRole("role" + i % ROLES));
            }
        }
        try (ConfigRoot root = ConfigRoot.builder(store).follow(false).create(tree.build());
                Reconciler push = Reconciler.builder(root, "push", "/districts/*/routers/*", Router.class)
                        .concurrency(256)
                        .collectGarbage(false)
                        .start(target -> {})) {
            if (!root.reconcilers()
                    .await(push.name(), "main", Duration.ofMinutes(10))
                    .isComplete()) {
                throw new IllegalStateException("the routers were not applied");
            }
        }
    }

    private record Cost(double millis, double processorMillis) {}

    private Cost time(String url, String token) throws IOException, InterruptedException {
        OperatingSystemMXBean process = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long processorNanos = process.getProcessCpuTime();
        long began = System.nanoTime();
        HttpResponse<String> answer = http.send(
                HttpRequest.newBuilder(URI.create(url))
                        .header("Authorization", "Bearer " + token)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            throw new IllegalStateException(answer + ": " + answer.body());
        }
        return new Cost((System.nanoTime() - began) / 1e6, (process.getProcessCpuTime() - processorNanos) / 1e6);
    }
}
