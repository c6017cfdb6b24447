package io.revtree.simulation;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.revtree.ExemptionTable;
import io.revtree.Rounds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random runs of roll-outs. */
class RolloutSimulationTest {

    private static final ExemptionTable EXEMPTIONS = new ExemptionTable("roll-outs", RolloutExemption.values());

    @AfterAll
    static void printExemptions() {
        EXEMPTIONS.print();
    }

    static LongStream seeds() {
        long from = Long.getLong("revtree.seed", 1);
        return LongStream.range(from, from + Rounds.of(48));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aBadChangeReachesOneFirstWaveNoHeldTargetIsCalledAndAllCatchUp(long seed) {
        RolloutSimulation simulation = new RolloutSimulation(seed);

        assertThatCode(() -> EXEMPTIONS.run(seed, simulation::run))
                .as(() -> "seed " + seed + ":\n" + String.join("\n", simulation.steps()))
                .doesNotThrowAnyException();
    }
}
