package io.revtree.benchmarks;

import io.revtree.store.StoreUrl;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Goal for one figure of the benchmarks.
 *
 * @param what the name of the figure
 * @param unit the unit of the bound and the figure
 * @param atMost whether the bound is an upper limit; otherwise it is a lower one
 * @param bound the bound, NaN for a figure without a goal
 * @param measured returns the figure from the results of a run, NaN if its benchmark did not run
 */
record Goal(String what, String unit, boolean atMost, double bound, ToDoubleFunction<Figures> measured) {

    private static final List<Goal> EMBEDDED = List.of(
            atLeast("update of one of 1,000, memory", "commits/s", Double.NaN, figures -> updates(figures, 1_000)),
            atLeast("update of one of 100,000, memory", "commits/s", 40_000, figures -> updates(figures, 100_000)),
            atLeast(
                    "update of one of 1,000,000, memory",
                    "commits/s",
                    Double.NaN,
                    figures -> updates(figures, 1_000_000)),
            atLeast(
                    "the same, relative to 1,000",
                    "times",
                    0.5,
                    figures -> updates(figures, 1_000_000) / updates(figures, 1_000)),
            atLeast(
                    "update of one of 100,000, RocksDB synced",
                    "commits/s",
                    Double.NaN,
                    figures -> onRocksDb(figures, true, "revtreePerSecond")),
            atLeast(
                    "raw synced WriteBatches with the same data",
                    "commits/s",
                    Double.NaN,
                    figures -> onRocksDb(figures, true, "rawPerSecond")),
            atLeast("the former relative to the latter", "times", 0.8, figures -> onRocksDb(figures, true, "ratio")),
            atLeast(
                    "update of one of 100,000, RocksDB without sync",
                    "commits/s",
                    Double.NaN,
                    figures -> onRocksDb(figures, false, "revtreePerSecond")),
            atLeast(
                    "that relative to raw WriteBatches with the same data",
                    "times",
                    0.6,
                    figures -> onRocksDb(figures, false, "ratio")),
            atMost(
                    "written by a commit of one update",
                    "bytes",
                    6_500,
                    figures -> figures.mean("WrittenSizes.singleUpdate", "bytes")),
            atMost(
                    "written by a commit of one update",
                    "objects",
                    7,
                    figures -> figures.mean("WrittenSizes.singleUpdate", "objects")),
            atMost(
                    "written by 100,000 fresh records",
                    "objects",
                    8_000,
                    figures -> figures.mean("WrittenSizes.freshTree", "objects")),
            atLeast("100,000 added in one commit, memory", "records/s", 300_000, figures -> adds(figures, "memory:")),
            atLeast("100,000 added in one commit, RocksDB", "records/s", 150_000, figures -> adds(figures, "rocksdb:")),
            atMost(
                    "first commit of a new process, RocksDB",
                    "ms",
                    Double.NaN,
                    figures -> figures.counter("FirstCommits.besideArchive", "millis")),
            atMost(
                    "that with an archive of classes, relative to without",
                    "times",
                    0.5,
                    figures -> figures.counter("FirstCommits.besideArchive", "ratio")),
            atMost("revtree plan for 10,000 files, as a process", "s", 5, figures -> plans(figures, 10_000)),
            atMost(
                    "the same for 100,000 files, relative to 10,000",
                    "times",
                    10,
                    figures -> plans(figures, 100_000) / plans(figures, 10_000)),
            atMost(
                    "collect 100,000 dead of 1,000,000 objects, RocksDB, in a heap of 256 MB",
                    "s",
                    30,
                    figures -> figures.score("GarbageCollections.collect")),
            atMost(
                    "collect 1,000,000 dead of 10,000,000 objects, RocksDB, in a heap of 512 MB",
                    "s",
                    Double.NaN,
                    figures -> figures.score("LargeCollections.collect", "objects=10000000")),
            atLeast(
                    "verify, RocksDB, 100,000 records",
                    "MB of uncompressed objects per second of CPU time",
                    100,
                    figures -> verifies(figures, 0, "plainMegabytesPerCpuSecond")),
            atLeast(
                    "the same with 20,000 commits",
                    "MB/s",
                    100,
                    figures -> verifies(figures, 20_000, "plainMegabytesPerCpuSecond")),
            atLeast(
                    "the same compressed",
                    "MB/s",
                    Double.NaN,
                    figures -> verifies(figures, 20_000, "compressedMegabytesPerCpuSecond")),
            atLeast(
                    "updates with compression relative to without, RocksDB synced",
                    "times",
                    Double.NaN,
                    figures -> figures.counter("Compressed.plainBesideCompressed", "ratio", "store=rocksdb:")),
            atLeast(
                    "commits during a collection, relative to without",
                    "times",
                    0.7,
                    figures -> figures.counter("GarbageCollections.commitsBesideACollection", "ratio")),
            atLeast(
                    "all of 1,000,000 by pages in a heap of 128 MB",
                    "records/s",
                    Double.NaN,
                    figures -> 1_000_000 * 1_000 / figures.score("SmallHeap.readAllByPages")));

    private static final List<Goal> WRITERS = List.of(
            atMost("16 writers of 4 threads, store 2 ms away: refused", "commits", 0, writers("refused")),
            atMost("their longest wait", "ms", 1_000, writers("longestMillis")),
            atLeast("the slowest of them, relative to an equal share", "times", 0.5, writers("leastShare")),
            atLeast("all of them together", "commits/s", Double.NaN, writers("perSecond")),
            atLeast("that relative to one of them alone", "times", 0.7, writers("ratio")));

    static final List<Goal> ALL = Stream.of(
                    EMBEDDED.stream(),
                    LongHistory.goals(),
                    OldBranches.goals(),
                    RuledCommits.goals(),
                    InheritedValues.goals(),
                    SealedImports.goals(),
                    Migrations.goals(),
                    BulkCommands.goals(),
                    GitExports.goals(),
                    PrintedInventory.goals(),
                    Rollbacks.goals(),
                    GrantedCalls.goals(),
                    FleetCounts.goals(),
                    RedisReach.goals(),
                    RedisReconcilers.goals(),
                    RedisWaves.goals(),
                    RedisIdentities.goals(),
                    RedisAgents.goals(),
                    PostgresGrowth.goals(),
                    WRITERS.stream(),
                    GrpcReads.goals(),
                    LiveClients.goals(),
                    ServedEtcd.goals(),
                    EngineWriters.goals(),
                    Arrays.stream(Engine.values()).flatMap(Goal::figuresOf))
            .flatMap(goals -> goals)
            .toList();

    private static ToDoubleFunction<Figures> writers(String counter) {
        return figures -> figures.counter("ContendingWriters.besideOne", counter, "writers=16x4");
    }

    private static Stream<Goal> figuresOf(Engine engine) {
        String name = engine.label() + ": ";
        return Stream.of(
                atLeast(
                        name + "update of one of 100,000 by one thread",
                        "commits/s",
                        Double.NaN,
                        figures -> updates(figures, engine, "onePerSecond")),
                atLeast(
                        name + "that relative to the raw client",
                        "times",
                        engine == Engine.CASSANDRA ? 0.6 : 0.8,
                        figures -> updates(figures, engine, "ratioToRaw")),
                atLeast(name + "32 threads relative to one", "times", 5, figures -> updates(figures, engine, "ratio")),
                atLeast(
                        name + "32 threads relative to the raw client with the same batches",
                        "times",
                        engine == Engine.POSTGRES ? 0.8 : Double.NaN,
                        figures -> updates(figures, engine, "manyRatioToRaw")),
                atLeast(
                        name + "100,000 added in one commit",
                        "records/s",
                        Double.NaN,
                        figures -> imports(figures, engine, "addedPerSecond")),
                atLeast(
                        name + "that relative to the raw client",
                        "times",
                        0.5,
                        figures -> imports(figures, engine, "ratioToRaw")),
                atLeast(
                        name + "the same for a million",
                        "times",
                        0.5,
                        figures -> figuresOf(figures, engine, "1000000")
                                .counter("EngineImports.addBesideRaw", "ratioToRaw")),
                atMost(
                        name + "its time relative to the same commit in memory",
                        "times",
                        engine.isRedis() || engine == Engine.ETCD ? 1.1 : Double.NaN,
                        figures -> imports(figures, engine, "timeRelativeToMemory")),
                atMost(
                        name + "all 100,000 read with nothing in memory",
                        "ms",
                        engine.isRedis() ? 2_000 : Double.NaN,
                        figures -> imports(figures, engine, "coldReadMillis")));
    }

    private static Goal atLeast(String what, String unit, double bound, ToDoubleFunction<Figures> measured) {
        return new Goal(what, unit, false, bound, measured);
    }

    private static Goal atMost(String what, String unit, double bound, ToDoubleFunction<Figures> measured) {
        return new Goal(what, unit, true, bound, measured);
    }

    private static double updates(Figures figures, int children) {
        return 1e6 / figures.score("SingleUpdates.commit", "children=" + children, "store=memory:");
    }

    private static double updates(Figures figures, Engine engine, String counter) {
        return figuresOf(figures, engine, "100000").counter("EngineUpdates.oneThreadBesideRawAndMany", counter);
    }

    private static double imports(Figures figures, Engine engine, String counter) {
        return figuresOf(figures, engine, "100000").counter("EngineImports.addBesideRaw", counter);
    }

    private static Figures figuresOf(Figures figures, Engine engine, String children) {
        // Each goal is for one size, so results of a trial run do not count.
        return figures.where("children", children::equals)
                .where("url", url -> Engine.of(StoreUrl.parse(url)) == engine);
    }

    private static double onRocksDb(Figures figures, boolean sync, String counter) {
        return figures.counter("RocksDbUpdates.besideRaw", counter, "sync=" + sync);
    }

    private static double verifies(Figures figures, int commits, String counter) {
        return figures.counter(
                "Verifies.plainBesideCompressed", counter, "store=" + FreshStore.ROCKSDB, "commits=" + commits);
    }

    private static double plans(Figures figures, int files) {
        return figures.counter("FolderPlans.plan", "seconds", "files=" + files);
    }

    private static double adds(Figures figures, String store) {
        return 1e6 / figures.score("BulkAdds.add", "store=" + store);
    }

    /** Returns a row of the Markdown table of results, or an empty string if the figure was not measured. */
    String row(Figures figures) {
        double figure = measured.applyAsDouble(figures);
        if (Double.isNaN(figure)) {
            return "";
        }
        boolean reached = atMost ? figure <= bound : figure >= bound;
        String goal = (atMost ? "at most " : "at least ") + number(bound);
        return "| " + what + ", " + unit
                + " | " + (Double.isNaN(bound) ? "" : goal)
                + " | " + number(figure)
                + " | " + (Double.isNaN(bound) ? "" : reached ? "yes" : "no") + " |";
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value < 20 ? "%.2f" : "%,.0f", value);
    }
}
