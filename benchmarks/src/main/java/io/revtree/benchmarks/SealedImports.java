package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.benchmarks.proto.Depot;
import io.revtree.benchmarks.proto.Line;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Timeout;

/** The life of a tree with a secret in each child: its import, commits, revealing and a new key, beside a tree without secrets. */
@Fork(
        value = 1,
        jvmArgs = {Heap.INITIAL_SIZE, Heap.MAXIMUM_SIZE, Heap.COLLECTOR, Heap.PRE_TOUCH})
@Timeout(time = 30, timeUnit = TimeUnit.MINUTES)
public class SealedImports extends SideBySide {

    private static final int TURNS = 40;
    private static final int TURN_COMMITS = 100;
    private static final double BUSY_CORES = 0.75 * Runtime.getRuntime().availableProcessors();

    @Param(FreshStore.MEMORY)
    public String store = FreshStore.MEMORY;

    @Param("100000")
    public int children;

    private final SplittableRandom random = new SplittableRandom(1);

    /** Times for all children, and rates of commits relative to the tree without secrets. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Results {
        public double plainImportMillis;
        public double importMillis;

        /** Processor time of the process per wall time, during that import. */
        public double importCores;

        /** An import of what a read returned, as from an export. */
        public double sealedImportMillis;

        public double revealMillis;
        public double rekeyMillis;
        public double rekeyCores;

        /** The slowest of the commits that another root makes meanwhile, ten in a second, as another process would. */
        public double longestWaitMillis;

        /** Commits that change a field beside the secret. */
        public double besideRatio;

        public double secretRatio;
    }

    static Stream<Goal> goals() {
        String store = FreshStore.MEMORY;
        String name = "secrets in 100000 nodes, " + store + " ";
        Function<String, ToDoubleFunction<Figures>> counter =
                wanted -> figures -> figures.counter("SealedImports.life", wanted, "store=" + store, "children=100000");
        return Stream.of(
                new Goal(name + "import without secrets", "ms", true, Double.NaN, counter.apply("plainImportMillis")),
                new Goal(name + "import of plain values", "ms", true, Double.NaN, counter.apply("importMillis")),
                new Goal(name + "cores of that import", "times", false, BUSY_CORES, counter.apply("importCores")),
                new Goal(name + "import of sealed texts", "ms", true, Double.NaN, counter.apply("sealedImportMillis")),
                new Goal(name + "revealing all", "ms", true, Double.NaN, counter.apply("revealMillis")),
                new Goal(name + "new key", "ms", true, Double.NaN, counter.apply("rekeyMillis")),
                new Goal(name + "cores for the new key", "times", false, BUSY_CORES, counter.apply("rekeyCores")),
                new Goal(name + "longest wait meanwhile", "ms", true, Double.NaN, counter.apply("longestWaitMillis")),
                new Goal(name + "commits beside a secret", "times", false, Double.NaN, counter.apply("besideRatio")),
                new Goal(name + "commits of a secret", "times", false, Double.NaN, counter.apply("secretRatio")));
    }

    @Benchmark
    public void life(Results results) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("revtree-keys-");
        Keyring keys = Keyring.generate(folder.resolve("key"));
        try (FreshStore one = FreshStore.open(store);
                FreshStore other = FreshStore.open(store);
                FreshStore third = FreshStore.open(store);
                ConfigRoot plain = ConfigRoot.create(one.store(), Depot.getDefaultInstance());
                ConfigRoot sealed = create(other, keys);
                ConfigRoot copy = create(third, keys)) {
            // Warm up.
            Stream.of(plain, sealed, copy).forEach(root -> root.replaceSubtree("/", depot(children / 20)));
            Stream.of(plain, sealed, copy).forEach(root -> root.replaceSubtree("/", Depot.getDefaultInstance()));

            Depot depot = depot(children);
            results.plainImportMillis = millis(() -> plain.put("/", depot));
            results.importMillis = millis(() -> results.importCores = cores(() -> sealed.put("/", depot)));
            Depot exported = sealed.get("/", -1, Depot.class);
            results.sealedImportMillis = millis(() -> copy.put("/", exported));
            for (int round = 0; round < 2; round++) {
                results.besideRatio = ratio(plain, sealed, "plan");
                results.secretRatio = ratio(plain, sealed, "address");
            }

            Keyring newer = keys.withNewKey();
            try (ConfigRoot holder = ConfigRoot.builder(other.store(), schema(newer))
                    .keyring(newer)
                    .load()) {
                results.revealMillis = millis(() -> holder.head().revealed().list("/lines"));
                CompletableFuture<Double> rekeying = CompletableFuture.supplyAsync(
                        () -> millis(() -> results.rekeyCores = cores(() -> holder.upgradeSchema("rekey"))),
                        Thread.ofPlatform()::start);
                results.longestWaitMillis = longestWait(sealed, rekeying);
                results.rekeyMillis = rekeying.join();
            }
        } finally {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            Files.delete(folder);
        }
    }

    private static ConfigRoot create(FreshStore fresh, Keyring keys) {
        return ConfigRoot.builder(fresh.store(), schema(keys)).create(Depot.getDefaultInstance());
    }

    private static Schema schema(Keyring keys) {
        return Schema.builder(Depot.getDefaultInstance())
                .secret("revtree.benchmarks.Line.address")
                .sealWith(keys.publicKey())
                .build();
    }

    private static double millis(Runnable work) {
        System.gc();
        Side side = new Side();
        side.time(1, work);
        return side.millis();
    }

    private static double cores(Runnable work) {
        long before = processorMillis();
        Side side = new Side();
        side.time(1, work);
        return (processorMillis() - before) / side.millis();
    }

    private static long processorMillis() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    }

    private double longestWait(ConfigRoot root, Future<?> until) throws InterruptedException {
        double longest = 0;
        while (!until.isDone()) {
            TimeUnit.MILLISECONDS.sleep(100);
            Side commit = new Side();
            commit.time(1, () -> root.setField("/lines/" + id(random.nextInt(children)), "plan", id(random.nextInt())));
            longest = Math.max(longest, commit.millis());
        }
        return longest;
    }

    private double ratio(ConfigRoot plain, ConfigRoot sealed, String field) {
        Side without = new Side();
        Side with = new Side();
        for (int turn = 0; turn < TURNS; turn++) {
            without.time(TURN_COMMITS, () -> change(plain, field));
            with.time(TURN_COMMITS, () -> change(sealed, field));
        }
        return with.ratioTo(without);
    }

    private void change(ConfigRoot root, String field) {
        for (int i = 0; i < TURN_COMMITS; i++) {
            root.setField("/lines/" + id(random.nextInt(children)), field, id(random.nextInt()));
        }
    }

    private static Depot depot(int count) {
        Depot.Builder depot = Depot.newBuilder();
        for (int i = 0; i < count; i++) {
            depot.addLines(Line.newBuilder()
                    .setId(id(i))
                    .setVlan(1 + i % 4094)
                    .setAddress(id(-i))
                    .setDescription("the line of customer number " + i + ", second floor"));
        }
        return depot.build();
    }

    private static String id(int index) {
        return HexFormat.of().toHexDigits(index * 0x9E3779B97F4A7C15L);
    }
}
