package io.revtree.simulation;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.revtree.Rounds;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random runs with agents. The system property {@code revtree.sim.seeds} sets the number of seeds, and {@code revtree.sim.from} the first. */
class AgentSimulationTest {

    static LongStream seeds() {
        long from = Long.getLong("revtree.sim.from", Long.getLong("revtree.seed", 1));
        return LongStream.range(from, from + Integer.getInteger("revtree.sim.seeds", Rounds.of(24)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void callsNeverOverlapAppliedIsTrueAndAllCatchUp(long seed) {
        run(seed, new AgentSimulation(seed, false));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void onlyARestoreHoldsAgentsThatNameTheirCalls(long seed) {
        run(seed, new AgentSimulation(seed, true));
    }

    private static void run(long seed, AgentSimulation simulation) {

        assertThatCode(simulation::run)
                .as(() -> "seed " + seed + ":\n" + String.join("\n", simulation.steps()))
                .doesNotThrowAnyException();
    }
}
