package io.revtree.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ExemptionTable;
import io.revtree.Rounds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link ProductSimulation}, with the properties {@code revtree.sim.*} of the other simulations. */
class ProductSimulationTest {
    private static final @Nullable Long ONLY = Long.getLong("revtree.sim.seed");
    private static final int SEEDS = ONLY != null ? 1 : Rounds.of(Rounds.areFull() ? 240 : 80);
    private static final long FROM = ONLY != null ? ONLY : Long.getLong("revtree.seed", 1);

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS) // for any number of seeds; the scheduler ends a run that hangs
    void allPromisesHoldWhereFeaturesMeet(@TempDir Path folder) throws Exception {
        ProductSimulation simulation = new ProductSimulation(folder);
        ExemptionTable exemptions = new ExemptionTable("the whole product", ProductExemption.values());
        for (long seed = FROM; seed < FROM + SEEDS; seed++) {
            List<Step> script = ProductSimulation.script(seed);
            String name = "-Drevtree.sim.seed=" + seed;
            exemptions.run(seed, () -> check(simulation, script, name));
        }
        exemptions.print();
        if (SEEDS >= 60) {
            assertThat(simulation.succeeded())
                    .as("steps that are not always refused")
                    .contains(Action.values());
        }
    }

    private static void check(ProductSimulation simulation, List<Step> script, String name)
            throws InterruptedException, IOException {
        ProductSimulation.Failure failure = simulation.run(script);
        if (failure != null) {
            ProductSimulation.Failure shortest = simulation.shrink(script, failure);
            throw new AssertionError(name + " fails:\n" + shortest, shortest.cause());
        }
    }
}
