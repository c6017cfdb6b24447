package io.revtree.benchmarks;

import io.revtree.benchmarks.BusyWriter.Tally;
import io.revtree.benchmarks.ContendingWriters.Shares;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;

/** The work of {@link ContendingWriters} on a database server, with a real process for each writer. */
@SuppressWarnings("NullAway.Init") // JMH sets the parameters
public class EngineWriters extends SideBySide {

    /** URL of the server, with {@link EngineStore#TREE} for the name of the tree. */
    @Param("")
    public String url;

    /** Number of processes, and of threads in each. */
    @Param("2x4")
    public String writers;

    @Benchmark
    public void besideOne(Shares shares) throws IOException, InterruptedException {
        Tally alone = run(1).get(0);
        shares.set(run(ContendingWriters.roots(writers)), alone);
    }

    private List<Tally> run(int count) throws IOException, InterruptedException {
        List<Process> processes = new ArrayList<>();
        try (EngineStore engine = EngineStore.open(url)) {
            BusyWriter.UNITS.fill(engine.store()).close();
            for (int i = 0; i < count; i++) {
                processes.add(start(engine.url(), i, count));
            }
            for (Process process : processes) {
                String unused = line(process);
            }
            for (Process process : processes) {
                process.getOutputStream().close();
            }
            List<Tally> tallies = new ArrayList<>();
            for (Process process : processes) {
                tallies.add(Tally.parse(line(process)));
                process.waitFor();
            }
            return tallies;
        } finally {
            processes.forEach(Process::destroyForcibly);
        }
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
                        Integer.toString(ContendingWriters.threads(writers)))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static String line(Process process) throws IOException {
        return Objects.requireNonNull(process.inputReader().readLine(), "a writer has ended early");
    }
}
