package io.revtree.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ExemptionTable;
import io.revtree.Rounds;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random runs of reconcilers against a model. {@code revtree.sim.seed} runs a single seed and prints its whole trace.
 */
class ReconcilerSimulationTest {

    private static final int SEEDS = Rounds.of(46);
    private static final long FROM = Long.getLong("revtree.seed", 1);
    private static final int LAST_LINES = 60;

    @Test
    void devicesCatchUpAndTheStatusTellsTheTruthWhateverFails() throws InterruptedException {
        ExemptionTable exemptions = new ExemptionTable("reconcilers", ReconcilerExemption.values());
        Long only = Long.getLong("revtree.sim.seed");
        if (only != null) {
            exemptions.run(only, () -> replay(only, Integer.MAX_VALUE));
            exemptions.print();
            return;
        }
        for (long seed = FROM; seed < FROM + SEEDS; seed++) {
            long current = seed;
            try {
                exemptions.run(current, () -> ReconcilerSimulation.run(current, new Trace(false)));
            } catch (AssertionError e) {
                replay(seed, LAST_LINES);
                throw new AssertionError("seed " + seed + " fails only at times: " + e.getMessage(), e);
            }
        }
        exemptions.print();
    }

    /** Runs a seed, and prints the last lines of its trace. */
    private static void replay(long seed, int linesMax) throws InterruptedException {
        Trace trace = new Trace(true);
        try {
            ReconcilerSimulation.run(seed, trace);
        } catch (AssertionError e) {
            throw new AssertionError("-Drevtree.sim.seed=" + seed + " fails: " + e.getMessage(), e);
        } finally {
            List<String> lines = trace.lines();
            lines.stream().skip(Math.max(0, lines.size() - linesMax)).forEach(System.out::println);
        }
    }

    @Test
    @Tag("ci")
    void aSeedGivesTheSameRunCallByCall() throws InterruptedException {
        for (long seed = FROM; seed < FROM + Rounds.of(8); seed++) {
            Trace first = new Trace(true);
            Trace second = new Trace(true);
            ReconcilerSimulation.run(seed, first);
            ReconcilerSimulation.run(seed, second);
            assertThat(second.lines()).as("seed %d", seed).isEqualTo(first.lines());
        }
    }
}
