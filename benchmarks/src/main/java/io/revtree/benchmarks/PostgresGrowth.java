package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.Retention;
import io.revtree.store.StoreUrl;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Timeout;

/**
 * Measures the size of PostgreSQL's tables and indexes under 100 commits a second to a tree of 10,000 children, with a prune and a
 * collection after every 1,000. Only the server's autovacuum frees space, by default once a minute.
 */
@SuppressWarnings("NullAway.Init") // JMH sets the fields
public class PostgresGrowth extends SideBySide {

    private static final int COMMITS_PER_SECOND = 100;
    private static final int KEPT_COMMITS = 1_000;
    private static final String SIZE =
            "SELECT sum(pg_total_relation_size(oid)) / 1e6 FROM pg_class WHERE relname LIKE 'revtree%' AND relkind = 'r'";

    /** URL of a database without other trees, with {@link EngineStore#TREE} for the name of the tree. */
    @Param("")
    public String postgres;

    /** Duration of the run. */
    @Param("8")
    public int minutes;

    /** Sizes in MB. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Sizes {
        public double written;
        public double peakOfFirstHalf;
        public double peakOfSecondHalf;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                new Goal(
                        "PostgreSQL under steady commits: objects written",
                        "MB",
                        true,
                        Double.NaN,
                        figures -> size(figures, "written")),
                new Goal(
                        "largest tables in the second half",
                        "MB",
                        true,
                        Double.NaN,
                        figures -> size(figures, "peakOfSecondHalf")),
                new Goal(
                        "that relative to the first half",
                        "times",
                        true,
                        1.2,
                        figures -> size(figures, "peakOfSecondHalf") / size(figures, "peakOfFirstHalf")));
    }

    private static double size(Figures figures, String counter) {
        return figures.counter("PostgresGrowth.steady", counter);
    }

    @Benchmark
    @Timeout(time = 1, timeUnit = TimeUnit.DAYS)
    public void steady(Sizes sizes) throws SQLException, InterruptedException {
        Units units = new Units(10_000, 1);
        try (EngineStore engine = EngineStore.open(postgres);
                Connection connection = RawPostgres.connect(StoreUrl.parse(engine.url()));
                PreparedStatement size = connection.prepareStatement(SIZE)) {
            RecordingStore recording = new RecordingStore(engine.store());
            try (ConfigRoot root = units.fill(recording);
                    Committers committer = new Committers(root, units, 1)) {
                long began = System.nanoTime();
                for (int second = 1; second <= minutes * 60; second++) {
                    committer.commit(COMMITS_PER_SECOND);
                    if (second * COMMITS_PER_SECOND % KEPT_COMMITS == 0) {
                        root.prune(Retention.lastCommits(KEPT_COMMITS).grace(Duration.ZERO));
                        root.collectGarbage();
                    }
                    sizes.written += recording.take().stream()
                                    .mapToLong(RecordedWrite::bytes)
                                    .sum()
                            / 1e6;
                    ResultSet row = size.executeQuery();
                    row.next();
                    if (second <= minutes * 30) {
                        sizes.peakOfFirstHalf = Math.max(sizes.peakOfFirstHalf, row.getDouble(1));
                    } else {
                        sizes.peakOfSecondHalf = Math.max(sizes.peakOfSecondHalf, row.getDouble(1));
                    }
                    TimeUnit.NANOSECONDS.sleep(began + TimeUnit.SECONDS.toNanos(second) - System.nanoTime());
                }
            }
        }
    }
}
