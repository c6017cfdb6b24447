package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.FoundNode;
import io.revtree.benchmarks.proto.Backbone;
import io.revtree.benchmarks.proto.District;
import io.revtree.benchmarks.proto.Preset;
import io.revtree.benchmarks.proto.Router;
import io.revtree.service.TreeState;
import io.revtree.service.request.Search;
import io.revtree.service.root.RootService;
import io.revtree.store.KvStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Searches and edits of a fleet with five layers and rules, in a heap of 1 GB. Hosts get their role and their groups at random. */
@Fork(
        value = 3,
        jvmArgs = {"-Xms1g", "-Xmx1g", Heap.COLLECTOR})
public class InheritedValues extends SideBySide {

    private static final String ROUTERS = "/districts/*/routers/*";
    private static final int PRESETS = 20;
    private static final int FEW = 40;
    private static final int ROUNDS = 4;
    private static final int EDITS = 300;

    @Param(FreshStore.ROCKSDB)
    public String store = FreshStore.ROCKSDB;

    @Param("100000")
    public int hosts = 100_000;

    /** Means of all rounds but the first. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Costs {
        public double plainSearchMillis;
        public double searchRatio;

        /** The same by a root that has nothing in its cache. */
        public double coldSearchRatio;

        /** The first edit of a group by a root, which builds the index of references. */
        public double firstEditMillis;

        public double fewHeirsMillis;

        /** Relative to a tree of 1,000 hosts. */
        public double fewHeirsRatio;

        public double importMillis;

        /** An edit of the defaults, relative to the import. */
        public double allHeirsRatio;

        /** The longest commit of a second root during such an edit, and the time of the edit itself then. */
        public double longestWaitMillis;

        public double contendedMillis;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                goal("plain search", "ms", Double.NaN, "plainSearchMillis"),
                goal("effective search", "times", 3, "searchRatio"),
                goal("effective search, cold", "times", 3, "coldSearchRatio"),
                goal("first edit of a group", "ms", Double.NaN, "firstEditMillis"),
                goal("edit with 40 heirs", "ms", Double.NaN, "fewHeirsMillis"),
                goal("beside 1,000 hosts", "times", 1.2, "fewHeirsRatio"),
                goal("import", "ms", Double.NaN, "importMillis"),
                goal("edit that all inherit, beside the import", "times", 1, "allHeirsRatio"),
                goal("the same beside another writer", "ms", Double.NaN, "contendedMillis"),
                goal("longest wait of that writer", "ms", Double.NaN, "longestWaitMillis"));
    }

    private static Goal goal(String name, String unit, double wanted, String counter) {
        return new Goal(
                "inheritance: " + name,
                unit,
                true,
                wanted,
                figures -> figures.counter("InheritedValues.fleet", counter));
    }

    @Benchmark
    public void fleet(Costs costs) {
        Map<String, Side> sides = new HashMap<>();
        for (int round = 0; round < ROUNDS; round++) {
            if (round == 1) {
                sides.clear();
                costs.longestWaitMillis = 0;
            }
            try (FreshStore large = FreshStore.open(store);
                    FreshStore small = FreshStore.open(store)) {
                measure(large.store(), small.store(), name -> sides.computeIfAbsent(name, first -> new Side()), costs);
            }
        }
    }

    private void measure(KvStore large, KvStore small, Function<String, Side> side, Costs costs) {
        fill(large, hosts, side.apply("import"));
        fill(small, 1_000, new Side());
        for (String kind : List.of("plain", "effective")) {
            try (ConfigRoot root = ConfigRoot.load(large)) {
                for (String heat : List.of("cold ", "", "")) {
                    side.apply(heat + kind).time(1, () -> search(root, kind.equals("effective")));
                }
            }
        }
        try (ConfigRoot root = ConfigRoot.load(large);
                ConfigRoot reference = ConfigRoot.load(small)) {
            side.apply("first").time(1, () -> root.setField("/groups/few", "mtu", 999));
            reference.setField("/groups/few", "mtu", 999);
            IntStream.range(1_000, 1_000 + EDITS).forEach(mtu -> {
                side.apply("few").time(1, () -> root.setField("/groups/few", "mtu", mtu));
                side.apply("reference").time(1, () -> reference.setField("/groups/few", "mtu", mtu));
            });
            side.apply("all").time(1, () -> root.setField("/defaults", "mtu", 1400));
            Runnable contended = () -> side.apply("contended").time(1, () -> root.setField("/defaults", "mtu", 1300));
            costs.longestWaitMillis = Math.max(costs.longestWaitMillis, longestWaitDuring(contended, large));
        }
        costs.plainSearchMillis = side.apply("plain").millis();
        costs.searchRatio = side.apply("plain").ratioTo(side.apply("effective"));
        costs.coldSearchRatio = side.apply("cold plain").ratioTo(side.apply("cold effective"));
        costs.firstEditMillis = side.apply("first").millis();
        costs.fewHeirsMillis = side.apply("few").millis();
        costs.fewHeirsRatio = side.apply("reference").ratioTo(side.apply("few"));
        costs.importMillis = side.apply("import").millis();
        costs.allHeirsRatio = side.apply("import").ratioTo(side.apply("all"));
        costs.contendedMillis = side.apply("contended").millis();
    }

    private static void search(ConfigRoot root, boolean isEffective) {
        TreeState state = new RootService(root, false).at(null);
        try (Stream<FoundNode> found =
                (isEffective ? state.effective() : state).find(new Search(ROUTERS, List.of("firmware=25.3"), null))) {
            if ((found.count() > 0) != isEffective) {
                throw new IllegalStateException("only inherited values have this firmware");
            }
        }
    }

    /** The other writer shares only the store, like another process. */
    private static double longestWaitDuring(Runnable edit, KvStore store) {
        try (ConfigRoot other = ConfigRoot.load(store)) {
            other.setField("/districts/d0/routers/r0", "description", "first");
            CompletableFuture<Void> running = CompletableFuture.runAsync(edit, Thread.ofPlatform()::start);
            double longest = 0;
            while (!running.isDone()) {
                Side commit = new Side();
                commit.time(
                        1, () -> other.setField("/districts/d0/routers/r0", "description", "at " + System.nanoTime()));
                longest = Math.max(longest, commit.millis());
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
            running.join();
            return longest;
        }
    }

    /** Commits the layers, and then times the commit of the hosts, from messages in memory. */
    private static void fill(KvStore store, int hosts, Side importing) {
        Backbone.Builder net = Backbone.newBuilder()
                .setDefaults(Preset.newBuilder()
                        .setMtu(1500)
                        .setFirmware("24.0")
                        .addDns("10.0.0.53")
                        .addDns("10.0.1.53"))
                .addGroups(Preset.newBuilder().setName("few"));
        for (int i = 0; i < PRESETS; i++) {
            net.addRoles(Preset.newBuilder().setName("role" + i).setFirmware("25." + i))
                    .addGroups(Preset.newBuilder().setName("model" + i).setOffload(i % 2 == 0))
                    .addGroups(Preset.newBuilder().setName("team" + i).setSyslog("log" + i + ".example.net"));
        }
        try (ConfigRoot root = ConfigRoot.create(store, net.build())) {
            SplittableRandom random = new SplittableRandom(1);
            for (int i = 0; i < hosts; i++) {
                District.Builder district = i % 100 == 0
                        ? net.addDistrictsBuilder().setName("d" + i / 100).setZone("zone" + i / 100)
                        : net.getDistrictsBuilder(i / 100);
                district.addRouters(Router.newBuilder()
                        .setName("r" + i)
                        .setRole("role" + random.nextInt(PRESETS))
                        .addGroups("model" + random.nextInt(PRESETS))
                        .addGroups(i % (hosts / FEW) == 0 ? "few" : "team" + random.nextInt(PRESETS))
                        .setAddress("fd00::" + Integer.toHexString(i))
                        .setDescription("the router on roof number " + i));
            }
            Backbone all = net.build();
            importing.time(1, () -> root.put("/", all));
        }
    }
}
