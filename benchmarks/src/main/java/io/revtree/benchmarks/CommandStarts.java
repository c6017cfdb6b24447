package io.revtree.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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
 * Runs a short command of the command line as a process of its own, on a tree with 1,000 devices on RocksDB, and compares
 * it with the same command of another checkout. The time is that from the start of the {@code revtree} script to its end.
 */
@Fork(value = 3, jvmArgs = "-Xmx64m")
@SuppressWarnings("NullAway.Init") // set-up methods set the fields
public class CommandStarts extends SideBySide {

    private static final int RUNS = 20;
    private static final int WARMUP_RUNS = 3;

    /** The command. A {@code #} in it becomes another number for each run. */
    @Param({"--version", "get /devices/olt-01", "set /devices/olt-01 vlan=#", "log /devices/olt-01"})
    public String command;

    /** The folder of the other checkout; none by default. */
    @Param("")
    public String other;

    private Path folder;
    private int number;

    /** Results of the comparison. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Times {
        public double millis;
        public double otherMillis;
        public double ratio;
    }

    /** Returns the checkout whose command line is measured. */
    public static Path own() {
        return Path.of(
                Objects.requireNonNull(System.getenv("REVTREE_CHECKOUT"), "benchmarks/run sets REVTREE_CHECKOUT"));
    }

    @Setup(Level.Iteration)
    public void fill() {
        folder = FreshStore.newFolder();
        warmUp(own());
        if (!other.isEmpty()) {
            warmUp(Path.of(other));
        }
    }

    private void warmUp(Path checkout) {
        run(checkout, List.of("demo", store(checkout)));
        if (Files.exists(checkout.resolve("config-rules"))) {
            // The demonstration leaves rules on, which an older checkout does not have.
            run(checkout, List.of("schema", "--no-rules"));
        }
        int runs = 0;
        // The script makes an archive of classes in the background, which later runs use.
        while (runs++ < WARMUP_RUNS || Files.exists(checkout.resolve("config-cli/target/revtree.jar.jsa.new"))) {
            runCommand(checkout);
        }
    }

    @TearDown(Level.Iteration)
    public void drop() {
        FreshStore.delete(folder);
    }

    @Benchmark
    public void besideOther(Times times) {
        Side ownSide = new Side();
        Side otherSide = new Side();
        for (int i = 0; i < RUNS; i++) {
            ownSide.time(1, () -> runCommand(own()));
            if (!other.isEmpty()) {
                otherSide.time(1, () -> runCommand(Path.of(other)));
            }
        }
        times.millis = ownSide.millis();
        times.otherMillis = otherSide.millis();
        times.ratio = times.millis / times.otherMillis;
    }

    private void runCommand(Path checkout) {
        number = number % 4000 + 1;
        run(checkout, List.of(command.replace("#", Integer.toString(number)).split(" ", -1)));
    }

    private String store(Path checkout) {
        return folder.resolve(checkout.equals(own()) ? "own" : "other").toString();
    }

    private void run(Path checkout, List<String> arguments) {
        List<String> program =
                new ArrayList<>(List.of(checkout.resolve("revtree").toString()));
        program.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(program)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("REVTREE_STORE", "rocksdb:" + store(checkout) + "/store");
        try {
            int code = builder.start().waitFor();
            if (code != 0) {
                throw new IllegalStateException(program + " ended with exit code " + code);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs a command, and returns the lines of its stdout and stderr. */
    static List<String> output(String store, Path folder, String... arguments) {
        List<String> program = new ArrayList<>(List.of(own().resolve("revtree").toString()));
        program.addAll(List.of(arguments));
        Path output = folder.resolve("output.txt");
        ProcessBuilder builder =
                new ProcessBuilder(program).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("REVTREE_STORE", store);
        try {
            int code = builder.start().waitFor();
            if (code != 0) {
                throw new IllegalStateException(
                        program + " ended with exit code " + code + ": " + Files.readString(output));
            }
            return Files.readAllLines(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
