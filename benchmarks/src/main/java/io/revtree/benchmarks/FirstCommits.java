package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.benchmarks.proto.Fleet;
import io.revtree.benchmarks.proto.Unit;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures the time from the start of {@code main} to the first commit on RocksDB, in a new process. It compares that with
 * the same program started with an archive of its classes.
 */
@Fork(value = 3, jvmArgs = "-Xmx64m")
@SuppressWarnings("NullAway.Init") // set-up methods set the fields
public class FirstCommits extends SideBySide {

    private static final int RUNS = 10;

    private Path folder;

    /** Results of the comparison. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Times {
        public double millis;
        public double archiveMillis;
        public double ratio;
    }

    /** The measured program, which prints its time in nanoseconds. */
    public static final class Program {

        private Program() {}

        public static void main(String[] arguments) {
            long start = System.nanoTime();
            try (KvStore store = KvStores.open(arguments[0]);
                    ConfigRoot root = ConfigRoot.open(store, Fleet.getDefaultInstance())) {
                root.put(
                        "/units/a",
                        Unit.newBuilder().setId("a").setChanges(start).build());
                System.out.println(System.nanoTime() - start);
            }
        }
    }

    @Setup(Level.Iteration)
    public void prepare() throws IOException, InterruptedException {
        folder = FreshStore.newFolder();
        run("-XX:ArchiveClassesAtExit=" + archive());
    }

    @TearDown(Level.Iteration)
    public void drop() {
        FreshStore.delete(folder);
    }

    @Benchmark
    public void besideArchive(Times times) throws IOException, InterruptedException {
        for (int i = 0; i < RUNS; i++) {
            times.millis += run("-Xshare:auto") / RUNS;
            times.archiveMillis += run("-XX:SharedArchiveFile=" + archive()) / RUNS;
        }
        times.ratio = times.archiveMillis / times.millis;
    }

    private Path archive() {
        return folder.resolve("classes.jsa");
    }

    /** Runs the program, and returns its time in milliseconds. */
    private double run(String option) throws IOException, InterruptedException {
        ProcessBuilder program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        option,
                        "-Xlog:disable",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName(),
                        FreshStore.ROCKSDB + folder.resolve("store"))
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        Process process = program.start();
        String nanos = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = process.waitFor();
        if (code != 0) {
            throw new IllegalStateException(program.command() + " ended with exit code " + code);
        }
        return Long.parseLong(nanos.strip()) / 1e6;
    }
}
