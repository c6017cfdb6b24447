package io.revtree.simulation;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.revtree.Rounds;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random runs with pasted remedies. */
class RemedySimulationTest {

    private static final Map<RemedySimulation.Count, Integer> COUNTS = new EnumMap<>(RemedySimulation.Count.class);

    @AfterAll
    static void printCounts() {
        System.out.println("Remedies in " + seeds().count() + " seeds: " + COUNTS);
    }

    static LongStream seeds() {
        long from = Long.getLong("revtree.seed", 1);
        return LongStream.range(from, from + Rounds.of(24));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theFirstRemediesGetTheFleetHealthyAndRemoveNoTarget(long seed) {
        RemedySimulation simulation = new RemedySimulation(seed);

        assertThatCode(() -> simulation.run().forEach((count, number) -> COUNTS.merge(count, number, Integer::sum)))
                .as(() -> "seed " + seed + ":\n" + String.join("\n", simulation.steps()))
                .doesNotThrowAnyException();
    }
}
