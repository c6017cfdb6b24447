package io.revtree.benchmarks;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
 * Runs {@code revtree plan} as a process of its own, on RocksDB, for a folder with one YAML file for each child, of which ten
 * are changed. The time is that from the start of the {@code revtree} script to its end.
 */
@Fork(value = 1, jvmArgs = "-Xmx1g")
@SuppressWarnings("NullAway.Init") // set-up methods set the fields
public class FolderPlans extends SideBySide {

    private static final int CHANGES = 10;
    private static final int RUNS = 3;

    @Param({"10000", "100000"})
    public int files;

    private Path folder;

    /** The mean time of a plan. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Times {
        public double seconds;
    }

    @Setup(Level.Iteration)
    public void export() throws IOException {
        folder = FreshStore.newFolder();
        Units units = new Units(files, 1);
        try (KvStore store = KvStores.open(url())) {
            units.fill(store).close();
        }
        run("export", "--dir", config().toString(), "--split", Units.CONTAINER + "/*");
        for (int i = 0; i < CHANGES; i++) {
            Path file = Path.of(config() + units.path(i * (files / CHANGES)) + ".yaml");
            Files.writeString(file, Files.readString(file).replace("ports: 64", "ports: 48"));
        }
        // The script makes an archive of classes in the background, which later runs use.
        do {
            runPlan();
        } while (Files.exists(CommandStarts.own().resolve("config-cli/target/revtree.jar.jsa.new")));
    }

    @TearDown(Level.Iteration)
    public void drop() {
        FreshStore.delete(folder);
    }

    @Benchmark
    public void plan(Times times) {
        Side side = new Side();
        for (int i = 0; i < RUNS; i++) {
            side.time(1, this::runPlan);
        }
        times.seconds = side.millis() / 1000;
    }

    private void runPlan() {
        List<String> lines = run("plan", config().toString());
        if (lines.stream().filter(line -> line.endsWith("ports: 64 -> 48")).count() != CHANGES) {
            throw new IllegalStateException("the plan does not have the " + CHANGES + " changes: " + lines);
        }
    }

    private Path config() {
        return folder.resolve("config");
    }

    private String url() {
        return "rocksdb:" + folder.resolve("store");
    }

    private List<String> run(String... arguments) {
        return CommandStarts.output(url(), folder, arguments);
    }
}
