package io.revtree.benchmarks;

import io.revtree.benchmarks.BusyWriter.Tally;
import io.revtree.benchmarks.ContendingWriters.Shares;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** The work of {@link ContendingWriters} on a database server, with a real process for each writer. One and all take turns. */
@Fork(value = 1, jvmArgs = "-Xmx1g")
@SuppressWarnings("NullAway.Init") // JMH sets the parameters
public class EngineWriters extends SideBySide {
    static final int BLOCK_SECONDS = 2;
    private static final int WARMUP_BLOCKS = 12;
    private static final int ROUNDS = 6;

    /** URL of the server, with {@link EngineStore#TREE} for the name of the tree. */
    @Param("")
    public String url;

    /** Number of processes, and of threads in each. */
    @Param("2x4")
    public String writers;

    /** The switch that makes each update a transaction, which reads the head first. */
    @Param("false")
    public boolean transacts;

    /** The comparison with one process that has the threads of all, whose commits then share each write. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class United {
        public double ratioToUnited;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                goal("beside one of them", "times", 0.8, "ratio"),
                goal("beside one with all their threads", "times", 0.8, "ratioToUnited"),
                goal("longest commit", "ms", 500, "longestMillis"));
    }

    private static Goal goal(String what, String unit, double bound, String counter) {
        return new Goal(
                "processes together: " + what,
                unit,
                unit.equals("ms"),
                bound,
                figures -> figures.counter("EngineWriters.besideOne", counter));
    }

    @Benchmark
    public void besideOne(Shares shares, United united) throws IOException {
        int count = ContendingWriters.roots(writers);
        List<Process> processes = new ArrayList<>();
        try (EngineStore engine = EngineStore.open(url)) {
            BusyWriter.UNITS.fill(engine.store()).close();
            for (int i = 0; i < count; i++) {
                processes.add(start(engine.url(), i, count));
            }
            measure(processes, ContendingWriters.threads(writers), shares, united);
        } finally {
            processes.forEach(Process::destroyForcibly);
        }
    }

    private static void measure(List<Process> processes, int threads, Shares shares, United united) throws IOException {
        for (int i = 0; i < WARMUP_BLOCKS; i++) {
            List<Tally> _ = block(processes, threads);
        }
        List<Tally> alone = new ArrayList<>();
        List<Tally> inOne = new ArrayList<>();
        List<List<Tally>> together = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            List<Process> one = List.of(processes.get(round % processes.size()));
            together.add(block(processes, threads));
            inOne.addAll(block(one, threads * processes.size()));
            alone.addAll(block(one, threads));
        }
        List<Tally> each = IntStream.range(0, processes.size())
                .mapToObj(i ->
                        Tally.sum(together.stream().map(round -> round.get(i)).toList()))
                .toList();
        shares.set(each, Tally.sum(alone), ROUNDS * BLOCK_SECONDS);
        united.ratioToUnited =
                Tally.sum(each).commits() / (double) Tally.sum(inOne).commits();
    }

    private static List<Tally> block(List<Process> processes, int threads) throws IOException {
        for (Process process : processes) {
            process.outputWriter().append(threads + "\n").flush();
        }
        List<Tally> tallies = new ArrayList<>();
        for (Process process : processes) {
            tallies.add(Tally.parse(line(process)));
        }
        return tallies;
    }

    private Process start(String tree, int number, int count) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        BusyWriter.class.getName(),
                        tree,
                        Integer.toString(number),
                        Integer.toString(count),
                        Boolean.toString(transacts))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static String line(Process process) throws IOException {
        return Objects.requireNonNull(process.inputReader().readLine(), "a writer has ended early");
    }
}
