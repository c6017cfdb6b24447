package io.revtree.benchmarks;

import io.revtree.store.StoreUrl;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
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
            atLeast(
                    "transaction of one update of 100,000 by one thread, memory",
                    "commits/s",
                    40_000,
                    figures -> concurrent(figures, "memory:", "onePerSecond")),
            atLeast("eight threads relative to that", "times", 1.2, figures -> concurrent(figures, "memory:", "ratio")),
            atLeast(
                    "eight threads on a tree each relative to that",
                    "times",
                    Double.NaN,
                    figures -> concurrent(figures, "memory:", "ratioOfApart")),
            atLeast(
                    "one thread while everything is watched, relative to nothing watched",
                    "times",
                    0.9,
                    figures -> figures.counter("WatchedUpdates.watchedBesideAlone", "ratio")),
            atLeast(
                    "RocksDB synced: eight threads relative to one",
                    "times",
                    2,
                    figures -> concurrent(figures, "rocksdb:", "ratio")),
            atLeast(
                    "RocksDB synced: eight threads relative to eight raw ones",
                    "times",
                    0.9,
                    figures -> concurrent(figures, "rocksdb:", "ratioToRaw")),
            atLeast(
                    "store with 5 ms for each call: 32 threads relative to one",
                    "times",
                    20,
                    figures -> figures.counter("SlowStoreUpdates.oneThreadBesideMany", "ratio")),
            atMost(
                    "99th percentile of the commits of these 32 threads",
                    "ms",
                    60,
                    figures -> figures.counter("SlowStoreUpdates.oneThreadBesideMany", "many99thMillis")),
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
            atMost("get by string path, warm", "µs", 1, figures -> figures.score("Reads.get") / 1_000),
            atMost(
                    "calls of a store until a new process has read one of 100,000",
                    "calls",
                    2,
                    figures -> figures.counter("FirstCalls.readAndCommit", "callsUntilRead")),
            atMost(
                    "calls of a store until it has committed too",
                    "calls",
                    Double.NaN,
                    figures -> figures.counter("FirstCalls.readAndCommit", "callsUntilCommitted")),
            atMost("deep get of 100,000", "ms", 150, figures -> figures.score("Reads.getDeep")),
            atMost("diff of 10 in 100,000, warm", "ms", 0.3, figures -> figures.score("Diffs.warm") / 1_000),
            atMost(
                    "diff of 10 in 100,000, empty cache, RocksDB",
                    "ms",
                    1.5,
                    figures -> figures.score("Diffs.emptyCache") / 1_000),
            atMost("merge of 10 and 10 in 100,000, warm", "ms", 2, figures -> figures.score("Merges.merge") / 1_000),
            atMost(
                    "open 1,000,000 to the first read, RocksDB",
                    "ms",
                    100,
                    figures -> figures.score("Openings.firstRead")),
            atMost(
                    "first commit of a new process, RocksDB",
                    "ms",
                    Double.NaN,
                    figures -> figures.counter("FirstCommits.besideArchive", "millis")),
            atMost(
                    "that relative to another checkout",
                    "times",
                    Double.NaN,
                    figures -> figures.counter("FirstCommits.besideArchive", "millis")
                            / figures.counter("FirstCommits.besideArchive", "otherMillis")),
            atMost(
                    "that with an archive of classes, relative to without",
                    "times",
                    0.5,
                    figures -> figures.counter("FirstCommits.besideArchive", "ratio")),
            atMost("revtree --version, as a process", "ms", 150, figures -> starts(figures, "--version")),
            atMost(
                    "revtree get, as a process on RocksDB",
                    "ms",
                    450,
                    figures -> starts(figures, "get /devices/olt-01")),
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

    private static final List<Goal> SERVER = Stream.of(
                    calls("over HTTP: ", "served"), calls("the same in process: ", "own"), servedEtcd())
            .flatMap(goals -> goals)
            .toList();

    private static final List<Goal> REDIS_CLIENTS = List.of(
            redisClients("updates by one thread", "one"),
            redisClients("updates by 32 threads", "many"),
            redisClients("100,000 added in one commit", "adds"),
            redisClients("all 100,000 read with nothing in memory", "reads"));

    private static final List<Goal> WRITERS = List.of(
            atMost("16 writers of 4 threads, store 2 ms away: refused", "commits", 0, writers("refused")),
            atMost("their longest wait", "ms", 1_000, writers("longestMillis")),
            atLeast("the slowest of them, relative to an equal share", "times", 0.5, writers("leastShare")),
            atLeast("all of them together", "commits/s", Double.NaN, writers("perSecond")),
            atLeast("that relative to one of them alone", "times", 0.7, writers("ratio")));

    static final List<Goal> ALL = Stream.of(
                    EMBEDDED.stream(),
                    LongHistory.goals(),
                    IndexedUpdates.goals(),
                    LeafDiffs.goals(),
                    RuledCommits.goals(),
                    SealedImports.goals(),
                    Migrations.goals(),
                    BulkCommands.goals(),
                    Rollbacks.goals(),
                    GrantedCalls.goals(),
                    OpenProposals.goals(),
                    RedisReach.goals(),
                    RedisReconcilers.goals(),
                    RedisWaves.goals(),
                    RedisAgents.goals(),
                    PostgresGrowth.goals(),
                    Stream.of(1_000, 100_000)
                            .flatMap(children -> Stream.concat(checks(children, false), checks(children, true))),
                    WRITERS.stream(),
                    SERVER.stream(),
                    Stream.of(1_000, 10_000).flatMap(Goal::largeTree),
                    Arrays.stream(Engine.values()).flatMap(Goal::figuresOf),
                    REDIS_CLIENTS.stream())
            .flatMap(goals -> goals)
            .toList();

    private static Stream<Goal> largeTree(int tags) {
        return Stream.of(
                largeTree(tags, "set a tag", "store calls", 10, "tagCalls"),
                largeTree(tags, "read for that", "KB", 1, "tagKilobytes"),
                largeTree(tags, "create a branch", "store calls", 15, "branchCalls"),
                largeTree(tags, "read for that", "KB", 5, "branchKilobytes"),
                largeTree(tags, "merge a recent branch", "store calls", 60, "mergeCalls"),
                largeTree(tags, "read for that", "KB", 100, "mergeKilobytes"),
                largeTree(tags, "list all tags", "store calls", 15, "listCalls"),
                largeTree(tags, "read for that", "KB", Double.NaN, "listKilobytes"),
                largeTree(tags, "diff of one child among all added", "store calls", 20, "placeDiffCalls"),
                largeTree(tags, "read for that", "KB", 20, "placeDiffKilobytes"),
                largeTree(tags, "diff of 20,000 added children", "store calls", 100, "importDiffCalls"),
                largeTree(tags, "read for that", "KB", Double.NaN, "importDiffKilobytes"),
                largeTree(tags, "a commit that matches one of the watches", "ms", Double.NaN, "oneWatchMillis"),
                largeTree(tags, "a commit that matches all watches", "ms", Double.NaN, "allWatchesMillis"));
    }

    private static Goal largeTree(int tags, String job, String unit, double bound, String counter) {
        return atMost(
                number(tags) + " tags and watches: " + job,
                unit,
                bound,
                figures -> figures.counter("LargeTrees.smallJobs", counter, "tags=" + tags));
    }

    private static ToDoubleFunction<Figures> writers(String counter) {
        return figures -> figures.counter("ContendingWriters.besideOne", counter, "writers=16x4");
    }

    private static Stream<Goal> checks(int children, boolean transactions) {
        String name = (transactions ? "transactions" : "edits") + " of one of " + number(children) + ": ";
        Function<String, ToDoubleFunction<Figures>> counter = wanted -> figures -> figures.counter(
                "CheckedCommits.besideRelease", wanted, "children=" + children, "transactions=" + transactions);
        return Stream.of(
                atLeast(name + "without checks", "commits/s", Double.NaN, counter.apply("uncheckedPerSecond")),
                atLeast(name + "relative to the other release", "times", 0.97, counter.apply("ratioToRelease")),
                atLeast(name + "with one check, relative to none", "times", Double.NaN, counter.apply("checkedRatio")),
                atMost(name + "time of that check", "µs", Double.NaN, counter.apply("checkMicros")));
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

    private static Stream<Goal> calls(String name, String side) {
        return Stream.of(
                calls(name + "reads by 32 clients", "reads/s", "read", side + "PerSecond"),
                calls(name + "99th percentile of these", "ms", "read", side + "99thMillis"),
                calls(name + "processor time of a read", "µs", "read", side + "CpuMicros"),
                calls(name + "commits by 32 clients", "commits/s", "commit", side + "PerSecond"),
                calls(name + "99th percentile of these", "ms", "commit", side + "99thMillis"),
                calls(name + "processor time of a commit", "µs", "commit", side + "CpuMicros"),
                calls(name + "a commit and its event, median", "ms", "event", side + "MedianMillis"),
                calls(name + "99th percentile of these", "ms", "event", side + "99thMillis"));
    }

    private static Goal calls(String what, String unit, String benchmark, String counter) {
        return atMost(what, unit, Double.NaN, figures -> figures.counter("ServedCalls." + benchmark, counter));
    }

    private static Stream<Goal> servedEtcd() {
        return Stream.of(
                servedEtcd("commits beside puts of etcd's gateway", "times", 0.4, "commitRatio"),
                servedEtcd("reads beside those of the gateway", "times", 2, "readRatio"),
                servedEtcd("commits", "commits/s", Double.NaN, "commits"),
                servedEtcd("longest of these", "ms", Double.NaN, "longestCommitMillis"),
                servedEtcd("commits of one field of one node", "commits/s", Double.NaN, "oneNodeCommits"),
                servedEtcd("longest of these", "ms", Double.NaN, "longestOneNodeMillis"),
                servedEtcd("reads", "reads/s", Double.NaN, "reads"));
    }

    private static Goal servedEtcd(String what, String unit, double bound, String counter) {
        return atLeast(
                "server on etcd, 32 clients: " + what,
                unit,
                bound,
                figures -> figures.counter("ServedEtcd.besideGateway", counter));
    }

    private static Goal redisClients(String what, String counter) {
        return atLeast(
                "Redis, " + what + ": Jedis relative to Lettuce",
                "times",
                Double.NaN,
                figures -> figures.where("children", "100000"::equals)
                        .counter("RedisClients.jedisBesideLettuce", counter));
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

    private static double concurrent(Figures figures, String store, String counter) {
        return figures.counter("ConcurrentUpdates.oneThreadBesideEight", counter, "store=" + store);
    }

    private static double verifies(Figures figures, int commits, String counter) {
        return figures.counter(
                "Verifies.plainBesideCompressed", counter, "store=" + FreshStore.ROCKSDB, "commits=" + commits);
    }

    private static double starts(Figures figures, String command) {
        return figures.counter("CommandStarts.besideOther", "millis", "command=" + command);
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
