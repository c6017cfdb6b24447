package io.revtree.simulation;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.revtree.ExemptionTable;
import io.revtree.Rounds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random runs with agents. */
class AgentSimulationTest {

    private static final ExemptionTable UNNAMED = new ExemptionTable("agents", AgentExemption.values());
    private static final ExemptionTable NAMED =
            new ExemptionTable("agents that name their calls", AgentExemption.values());

    @AfterAll
    static void printExemptions() {
        UNNAMED.print();
        NAMED.print();
    }

    static LongStream seeds() {
        long from = Long.getLong("revtree.seed", 1);
        return LongStream.range(from, from + Rounds.of(24));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void callsNeverOverlapAppliedIsTrueAndAllCatchUp(long seed) {
        run(seed, new AgentSimulation(seed, false), UNNAMED);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void onlyARestoreHoldsAgentsThatNameTheirCalls(long seed) {
        run(seed, new AgentSimulation(seed, true), NAMED);
    }

    private static void run(long seed, AgentSimulation simulation, ExemptionTable exemptions) {
        assertThatCode(() -> exemptions.run(seed, simulation::run))
                .as(() -> "seed " + seed + ":\n" + String.join("\n", simulation.steps()))
                .doesNotThrowAnyException();
    }
}
