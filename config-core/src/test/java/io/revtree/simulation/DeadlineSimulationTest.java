package io.revtree.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ExemptionTable;
import io.revtree.Rounds;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random runs of commits with deadlines against a model.
 * {@code revtree.sim.seed} runs a single seed and prints each store call.
 */
class DeadlineSimulationTest {

    /** Enough to reach each situation several times. */
    private static final int SEEDS_LEAST = 40;

    private static final int SEEDS = Rounds.of(4 * SEEDS_LEAST);
    private static final long FROM = Long.getLong("revtree.seed", 1);

    @Test
    void confirmedCommitsStayAndAllOthersAreTakenBackOnceWithoutLosingAChange() throws InterruptedException {
        ExemptionTable exemptions = new ExemptionTable("deadlines", DeadlineExemption.values());
        Long only = Long.getLong("revtree.sim.seed");
        if (only != null) {
            Trace trace = new Trace(true);
            try {
                exemptions.run(only, () -> DeadlineSimulation.run(only, trace, new Trace(false), situation -> {}));
            } finally {
                trace.lines().forEach(System.out::println);
                exemptions.print();
            }
            return;
        }
        Map<Situation, Integer> reached = new EnumMap<>(Situation.class);
        List<String> failures = new ArrayList<>();
        AssertionError first = null;
        for (long seed = FROM; seed < FROM + SEEDS; seed++) {
            Trace story = new Trace(true);
            long current = seed;
            try {
                exemptions.run(
                        current,
                        () -> DeadlineSimulation.run(
                                current, new Trace(false), story, each -> reached.merge(each, 1, Integer::sum)));
            } catch (AssertionError e) {
                if (first == null) {
                    story.lines().forEach(System.out::println);
                }
                failures.add("-Drevtree.sim.seed=" + seed + " fails: " + e.getMessage());
                first = first == null ? e : first;
            }
        }
        System.out.println(SEEDS + " simulations of deadlines reached " + reached);
        exemptions.print();
        if (first != null) {
            throw new AssertionError(String.join("\n", failures), first);
        }
        if (SEEDS >= SEEDS_LEAST) {
            assertThat(reached).containsKeys(Situation.values());
        }
    }

    @Test
    @Tag("ci")
    void aSeedGivesTheSameRunCallByCall() throws InterruptedException {
        for (long seed = FROM; seed < FROM + Rounds.of(8); seed++) {
            Trace first = new Trace(true);
            Trace second = new Trace(true);
            DeadlineSimulation.run(seed, first, new Trace(false), situation -> {});
            DeadlineSimulation.run(seed, second, new Trace(false), situation -> {});
            assertThat(second.lines()).as("seed %d", seed).isEqualTo(first.lines());
        }
    }
}
