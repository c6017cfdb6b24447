package io.revtree.benchmarks;

import java.io.File;
import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Commits single updates in memory with one thread: without checks, with one check, and with the library of another
 * release.
 *
 * <p>Each side has a class loader of its own, so that the compiler of one learns nothing from the others. A ratio is the
 * median over the turns, because a pause of the shared garbage collector hits whichever side is running.
 */
public class CheckedCommits extends SideBySide {

    private static final int TURN_COMMITS = 1_000;

    /** Turns before new trees are created, because a store grows with every commit. */
    private static final int TURNS_PER_TREE = 30;

    private static final int WARMUP_TREES_MAX = 12;

    /** The compiler has settled once it works for less than one part in so many of the time. */
    private static final int SETTLED_PARTS = 10;

    @Param({"1000", "100000"})
    public int children;

    @Param({"false", "true"})
    public boolean transactions;

    /** Number of measured commits of each side, after a warm-up. */
    @Param("90000")
    public int commits;

    /** The {@code revtree.jar} of another release; without one, this build is compared with itself, to show the noise. */
    @Param("")
    public String release = "";

    /** Results of the comparison. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Rates {
        public double uncheckedPerSecond;
        public double ratioToRelease;
        public double checkedRatio;
        public double checkMicros;
    }

    @Benchmark
    public void besideRelease(Rates rates) throws Exception {
        try (Build unchecked = new Build("", false);
                Build checked = new Build("", true);
                Build other = new Build(release, false)) {
            List<Build> builds = List.of(unchecked, checked, other);
            warmUp(builds);
            takeTurns(builds, Math.max(1, commits / (TURN_COMMITS * TURNS_PER_TREE)));
            rates.uncheckedPerSecond = 1e3 / unchecked.medianMillis();
            rates.ratioToRelease = unchecked.medianRatioTo(other);
            rates.checkedRatio = checked.medianRatioTo(unchecked);
            rates.checkMicros = (1 / rates.checkedRatio - 1) * unchecked.medianMillis() * 1e3;
        }
    }

    /** Takes turns until the compiler has settled. Until then, the side that it serves first is ahead. */
    private void warmUp(List<Build> builds) throws Exception {
        CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        boolean settled = false;
        for (int tree = 0; tree < WARMUP_TREES_MAX && !settled; tree++) {
            long compiledMillis = compiler.getTotalCompilationTime();
            long beganNanos = System.nanoTime();
            takeTurns(builds, 1);
            settled = (compiler.getTotalCompilationTime() - compiledMillis) * SETTLED_PARTS
                    < (System.nanoTime() - beganNanos) / 1_000_000;
        }
        builds.forEach(build -> build.turns.clear());
    }

    private void takeTurns(List<Build> builds, int trees) throws Exception {
        for (int tree = 0; tree < trees; tree++) {
            List<IntConsumer> loops = new ArrayList<>();
            for (Build build : builds) {
                loops.add(build.newLoop(children, transactions));
            }
            for (int turn = 0; turn < TURNS_PER_TREE; turn++) {
                for (int place = 0; place < builds.size(); place++) {
                    int next = (turn + place) % builds.size();
                    Side side = new Side();
                    side.time(TURN_COMMITS, () -> loops.get(next).accept(TURN_COMMITS));
                    builds.get(next).turns.add(side);
                }
            }
            for (IntConsumer loop : loops) {
                ((AutoCloseable) loop).close();
            }
        }
    }

    /** One side: its own copy of the library, and the times of its turns. */
    private static final class Build implements AutoCloseable {

        private final URLClassLoader loader;
        private final boolean checked;
        private final List<Side> turns = new ArrayList<>();

        /** @param jar comes before the classes of this build; empty for none */
        Build(String jar, boolean checked) throws IOException {
            List<URL> urls = new ArrayList<>();
            for (String entry :
                    (jar + File.pathSeparator + System.getProperty("java.class.path")).split(File.pathSeparator, -1)) {
                if (!entry.isEmpty()) {
                    urls.add(Path.of(entry).toRealPath().toUri().toURL());
                }
            }
            this.loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
            this.checked = checked;
        }

        IntConsumer newLoop(int children, boolean transactions) throws ReflectiveOperationException {
            return (IntConsumer) loader.loadClass(CommitLoop.class.getName())
                    .getConstructor(int.class, boolean.class, boolean.class)
                    .newInstance(children, transactions, checked);
        }

        double medianMillis() {
            return median(turns.stream().mapToDouble(Side::millis).toArray());
        }

        double medianRatioTo(Build other) {
            return median(IntStream.range(0, turns.size())
                    .mapToDouble(turn -> turns.get(turn).ratioTo(other.turns.get(turn)))
                    .toArray());
        }

        private static double median(double[] values) {
            Arrays.sort(values);
            return values[values.length / 2];
        }

        @Override
        public void close() throws IOException {
            loader.close();
        }
    }
}
