package io.revtree;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The uses of a simulation's {@linkplain Exemption exemptions} in the runs of one test. Thread-safe. */
public final class ExemptionTable {

    /** One run of a simulation. */
    public interface SeededRun<E extends Exception> {
        void run() throws E;
    }

    private record Row(long uses, long seeds, long firstSeed) {
        static final Row UNUSED = new Row(0, 0, Long.MAX_VALUE);

        Row plus(long seed, long usesOfSeed) {
            return new Row(uses + usesOfSeed, seeds + 1, Math.min(firstSeed, seed));
        }
    }

    /** The uses in the present run. Oracles work in the threads that a run starts, so these inherit the map. */
    private static final ThreadLocal<@Nullable Map<Exemption, Long>> CURRENT = new InheritableThreadLocal<>();

    private final String title;
    private final Map<Exemption, Row> rows = new LinkedHashMap<>();
    private long seeds;

    public ExemptionTable(String title, Exemption[] exemptions) {
        this.title = title;
        for (Exemption exemption : exemptions) {
            rows.put(exemption, Row.UNUSED);
        }
    }

    /** Counts a use for the present run. Outside of {@link #run}, as in the replay of a failure, nothing is counted. */
    static void count(Exemption exemption) {
        Map<Exemption, Long> uses = CURRENT.get();
        if (uses != null) {
            uses.merge(exemption, 1L, Long::sum);
        }
    }

    /** Executes the run of a seed, and adds its uses to the table, also if it fails. */
    public <E extends Exception> void run(long seed, SeededRun<E> run) throws E {
        Map<Exemption, Long> uses = new ConcurrentHashMap<>();
        CURRENT.set(uses);
        try {
            run.run();
        } finally {
            CURRENT.remove();
            add(seed, uses);
        }
    }

    private synchronized void add(long seed, Map<Exemption, Long> uses) {
        seeds++;
        uses.forEach((exemption, count) -> rows.put(
                exemption,
                Objects.requireNonNull(rows.get(exemption), () -> exemption + " is not an exemption of " + title)
                        .plus(seed, count)));
    }

    public synchronized long uses(Exemption exemption) {
        return rows.getOrDefault(exemption, Row.UNUSED).uses;
    }

    /** Prints the table in one piece, since other tests may print at the same time. */
    public void print() {
        System.out.print(this);
    }

    /** Returns a line for each exemption: its uses, the number of seeds that used it, and the lowest of these. */
    @Override
    public synchronized String toString() {
        String line = "%9s %7s %7s  %s\n";
        StringBuilder text = new StringBuilder("Exemptions of " + title + " in " + seeds + " seeds:\n")
                .append(String.format(Locale.ROOT, line, "uses", "seeds", "first", "exemption"));
        rows.forEach((exemption, row) -> text.append(String.format(
                Locale.ROOT,
                line,
                row.uses,
                row.seeds,
                row.seeds == 0 ? "-" : row.firstSeed,
                exemption + ": " + exemption.reason())));
        return text.toString();
    }
}
