package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.benchmarks.proto.Fleet;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Times {@code export --git} as a process with a heap of 512 MB, and then Git's import of its stream. The history on RocksDB has 10,000
 * commits on 10,000 nodes. Each changes one node at random, and every tenth one the root, whose file leaves all other nodes out.
 */
@Fork(value = 1, jvmArgs = "-Xmx1g")
@SuppressWarnings("NullAway.Init") // set-up methods set the fields
public class GitExports extends SideBySide {

    private static final int NODES = 10_000;
    private static final int COMMITS = 10_000;

    private Path folder;

    /** The times of the two processes. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Times {
        public double exportSeconds;
        public double gitSeconds;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                goal("export --git of 10,000 commits on 10,000 nodes", 60, "exportSeconds"),
                goal("git fast-import of that stream", Double.NaN, "gitSeconds"));
    }

    private static Goal goal(String what, double limit, String counter) {
        return new Goal(what, "s", true, limit, figures -> figures.counter("GitExports.intoGit", counter));
    }

    @Setup(Level.Iteration)
    public void commit() {
        folder = FreshStore.newFolder();
        Units units = new Units(NODES, 1);
        SplittableRandom random = new SplittableRandom(1);
        try (KvStore store = KvStores.open(store());
                ConfigRoot root = units.fill(store)) {
            for (int commit = 1; commit <= COMMITS; commit++) {
                if (commit % 10 == 0) {
                    root.update(
                            "/", Fleet.newBuilder().setName("fleet " + commit).build());
                } else {
                    int unit = random.nextInt(NODES);
                    root.update(units.path(unit), units.unit(unit, commit));
                }
            }
        }
    }

    @TearDown(Level.Iteration)
    public void drop() {
        FreshStore.delete(folder);
    }

    @Benchmark
    public void intoGit(Times times) throws IOException, InterruptedException {
        String repository = folder.resolve("git").toString();
        Path stream = folder.resolve("stream");
        Path count = folder.resolve("count");
        seconds(new ProcessBuilder("git", "init", "--bare", "--quiet", repository));

        ProcessBuilder export =
                new ProcessBuilder(CommandStarts.own().resolve("revtree").toString(), "export", "--git");
        export.environment().putAll(Map.of("REVTREE_STORE", store(), "REVTREE_JAVA_OPTS", "-Xmx512m"));
        times.exportSeconds = seconds(export.redirectOutput(stream.toFile()));
        times.gitSeconds = seconds(
                new ProcessBuilder("git", "-C", repository, "fast-import", "--quiet").redirectInput(stream.toFile()));

        seconds(new ProcessBuilder("git", "-C", repository, "rev-list", "--count", "main")
                .redirectOutput(count.toFile()));
        if (Integer.parseInt(Files.readString(count).strip()) < COMMITS) {
            throw new IllegalStateException(
                    "Git has only " + Files.readString(count).strip() + " commits");
        }
    }

    private static double seconds(ProcessBuilder command) throws IOException, InterruptedException {
        long start = System.nanoTime();
        if (command.redirectError(ProcessBuilder.Redirect.INHERIT).start().waitFor() != 0) {
            throw new IllegalStateException(String.join(" ", command.command()) + " failed");
        }
        return (System.nanoTime() - start) / 1e9;
    }

    private String store() {
        return FreshStore.ROCKSDB + folder.resolve("store");
    }
}
