package io.revtree.simulation;

import static io.revtree.simulation.StagedFleet.OFFICE;
import static io.revtree.simulation.StagedFleet.PUSH;
import static io.revtree.simulation.StagedFleet.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.campus.Switch;
import io.revtree.reconciler.Reconciler;
import io.revtree.simulation.ServedFleet.FetchedCall;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Roll-outs through agents, in simulated time. Server 0 holds the lease. */
class AgentWavesTest {

    private final StagedFleet tree = new StagedFleet();
    private final ServedFleet fleet = new ServedFleet(tree);

    private static Reconciler.Builder<Switch> inWaves(Reconciler.Builder<Switch> push) {
        return push.waves("1").waveTimeout(Duration.ofSeconds(20));
    }

    @Test
    void aCommitIsConfirmedAfterItsWaves() throws InterruptedException {
        fleet.run(2, AgentWavesTest::inWaves, () -> {
            tree.commitWithin(600, PUSH, edits -> edits.setField(OFFICE, "mtu", 1600));
            assertThat(fleet.poll(1, "s1")).isNull();
            fleet.apply(1, "s0");
            fleet.apply(1, "s1");
            fleet.rest(3);
            assertThat(tree.root().confirmations().unconfirmed()).isEmpty();
            assertThat(tree.reconcilers().status(PUSH).hasArrived()).isTrue();
        });
    }

    @Test
    void aServerWithoutTheLeaseHaltsAFailingWave() throws InterruptedException {
        fleet.run(3, AgentWavesTest::inWaves, () -> {
            tree.setMtu(1600);
            fleet.apply(1, "s0");
            FetchedCall call = fleet.fetch(1, "s1");
            fleet.kill(0);
            fleet.report(1, call, 65);
            assertThat(fleet.poll(1, "s2")).isNull();
        });
    }

    @Test
    void aFallBackHaltsEvenIfItsWaveHasPassedUntilItIsCorrected() throws InterruptedException {
        fleet.run(2, AgentWavesTest::inWaves, () -> {
            tree.setMtu(1600);
            fleet.report(1, fleet.apply(0, "s0"), null);
            assertThat(fleet.poll(0, "s1")).isNull();
            assertThat(tree.rollouts().halted()).contains("has fallen back");

            tree.setMtu(1700);
            fleet.apply(0, "s0");
            assertThat(fleet.apply(0, "s1").config()).isEqualTo(new StagedFleet.Config(1, 1700));
        });
    }

    @Test
    void anAbsentCanaryHaltsUntilItReturns() throws InterruptedException {
        fleet.run(2, AgentWavesTest::inWaves, () -> {
            tree.setMtu(1600);
            fleet.rest(22);
            assertThat(tree.rollouts().halted()).contains("1 target failed");
            assertThat(tree.status("s0").error()).contains("no agent has fetched");
            assertThat(fleet.poll(1, "s1")).isNull();
            fleet.apply(1, "s0");
            assertThat(fleet.poll(1, "s1")).isNotNull();
        });
    }

    @Test
    void anAbsentCanaryGoesLastWithTheNextChange() throws InterruptedException {
        fleet.run(3, AgentWavesTest::inWaves, () -> {
            tree.setMtu(1600);
            fleet.rest(22);
            tree.setMtu(1700);
            assertThat(fleet.poll(1, "s2")).isNull();
            fleet.apply(1, "s1");
            fleet.apply(1, "s2");
            fleet.rest(1);
            assertThat(tree.rollouts().open()).isEmpty();
        });
    }

    @Test
    void aFreedCanaryIsReplacedByAnother() throws InterruptedException {
        fleet.run(3, AgentWavesTest::inWaves, () -> {
            tree.setMtu(1600);
            fleet.rest(22);
            tree.reconcilers().free(PUSH, path("s0"));
            assertThat(fleet.poll(1, "s2")).isNull();
            assertThat(fleet.poll(1, "s1")).isNotNull();
        });
    }

    @Test
    void aLostStateComesAtOnceUnlessItsTargetIsHeld() throws InterruptedException {
        fleet.run(3, AgentWavesTest::inWaves, () -> {
            tree.setVlan("s0", 2);
            tree.setVlan("s1", 2);
            assertThat(fleet.await(1, "s1", 2, 0, true)).isNull();
            assertThat(Objects.requireNonNull(fleet.await(1, "s2", 2, 0, true)).is("certain"))
                    .isFalse();
        });
    }

    @Test
    void aLostStateWaitsForTheWindow() throws InterruptedException {
        fleet.run(1, push -> inWaves(push).window("02:00-04:00 UTC"), () -> {
            assertThat(fleet.await(1, "s0", 2, 0, true)).isNull();
            tree.setTime("2026-01-01T02:00:00Z");
            assertThat(fleet.poll(1, "s0")).isNotNull();
        });
    }

    @Test
    void agentsThatWereAllAbsentKeepTheirWaves() throws InterruptedException {
        fleet.run(4, AgentWavesTest::inWaves, () -> {
            tree.setMtu(1600);
            fleet.apply(0, "s0");
            fleet.rest(22);
            tree.root()
                    .transactVoid(edits ->
                            Stream.of("s1", "s2", "s3").forEach(name -> edits.setField(path(name), "vlan", 2)));
            fleet.rest(1);
            fleet.report(0, fleet.fetch(0, "*"), 65);
            assertThat(fleet.poll(0, "*")).isNull();
        });
    }

    @Test
    void theEditOfOneKnownAbsentAgentBlocksNothing() throws InterruptedException {
        fleet.run(2, AgentWavesTest::inWaves, () -> {
            tree.setVlan("s0", 2);
            fleet.rest(22);
            tree.setVlan("s0", 3);
            fleet.rest(1);
            tree.setVlan("s1", 3);
            assertThat(fleet.poll(0, "s1")).isNotNull();
        });
    }

    @Test
    void noToleranceCoversTheFallBackOfTheOnlyCanary() throws InterruptedException {
        fleet.run(3, push -> inWaves(push).tolerate(1), () -> {
            tree.setMtu(1600);
            fleet.report(1, fleet.apply(0, "s0"), null);
            assertThat(fleet.poll(0, "s1")).isNull();
        });
    }
}
