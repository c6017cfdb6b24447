package io.revtree.simulation;

import static io.revtree.simulation.StagedFleet.OFFICE;
import static io.revtree.simulation.StagedFleet.PUSH;
import static io.revtree.simulation.StagedFleet.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.CapturedLog;
import io.revtree.campus.Switch;
import io.revtree.reconciler.Reconciler;
import io.revtree.simulation.ServedFleet.FetchedCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
            assertThat(tree.rollouts().halted()).contains("of /profiles/office", "revtree revert ");

            tree.setMtu(1700);
            fleet.apply(0, "s0");
            assertThat(fleet.apply(0, "s1").config()).isEqualTo(new StagedFleet.Config(1, 1700));
        });
    }

    @Test
    void aShortSoakWaitsForTheFallBackOfAnAgentThatMissedTheAnswerToItsReport() throws InterruptedException {
        fleet.run(2, push -> inWaves(push).soak(Duration.ofSeconds(1)), () -> {
            tree.setMtu(1600);
            FetchedCall call = Objects.requireNonNull(fleet.await(0, "s0", 2, 15, false));
            fleet.report(0, call, 0);
            assertThat(fleet.await(0, "s1", 15, 15, false)).isNull();

            fleet.report(0, call, null);
            assertThat(fleet.await(0, "s1", 15, 15, false)).isNull();
            assertThat(tree.rollouts().halted()).contains("of /profiles/office");
        });
    }

    @Test
    void aServerWarnsOnceOfAgentsThatFallBackInWavesWithoutASoak() throws InterruptedException {
        fleet.run(2, push -> push, () -> {
            assertThat(warningsOfTwoRequests(20)).as("without waves").isZero();
            fleet.register(push -> inWaves(push).soak(Duration.ofSeconds(1)));
            assertThat(warningsOfTwoRequests(20)).as("with a soak").isZero();
            fleet.register(AgentWavesTest::inWaves);
            assertThat(warningsOfTwoRequests(0)).as("without a fall-back").isZero();
            assertThat(warningsOfTwoRequests(20)).isOne();
        });
    }

    private long warningsOfTwoRequests(int fallBackSeconds) {
        fleet.rest(2); // the server learns of new settings
        try (CapturedLog log = new CapturedLog()) {
            assertThat(fleet.await(0, "s0", 2, fallBackSeconds, false)).isNull();
            assertThat(fleet.await(0, "s1", 2, fallBackSeconds, false)).isNull();
            return log.text().lines().filter(line -> line.contains("NO SOAK")).count();
        }
    }

    @Test
    void aCanaryThatNeverFetchesIsAbsentAndHaltsNothing() throws InterruptedException {
        fleet.run(2, AgentWavesTest::inWaves, () -> {
            tree.setMtu(1600);
            fleet.rest(22);

            assertThat(tree.rollouts().halted()).isNull();
            assertThat(tree.status("s0").isAbsent()).isTrue();
            assertThat(tree.status("s0").error()).isNull();
            fleet.apply(1, "s1");
            fleet.apply(1, "s0");
            assertThat(tree.status("s0").isAbsent()).isFalse();
        });
    }

    @Test
    void aHostWithoutAnAgentHoldsNoOtherChange() throws InterruptedException {
        fleet.run(2, AgentWavesTest::inWaves, () -> {
            tree.root().put(path("new"), StagedFleet.node("new", 2));
            fleet.rest(1);
            tree.setVlan("s1", 2);

            fleet.apply(1, "s1");
            fleet.rest(1);
            assertThat(tree.rollouts().open()).isEmpty();
            assertThat(tree.reconcilers().status(PUSH).absent()).isOne();
            fleet.apply(0, "new");
        });
    }

    @Test
    void anAgentIsAbsentAfterNinetySecondsUnlessItWaitsAtAnyServer() throws InterruptedException {
        fleet.run(2, push -> push, () -> {
            assertThat(fleet.await(1, "s1", 80, 0, false)).isNull();
            assertThat(tree.reconcilers().status(PUSH).absent()).isZero();
            assertThat(fleet.await(1, "s1", 200, 0, false)).isNull();

            assertThat(tree.status("s0").isAbsent()).isTrue();
            assertThat(tree.status("s1").isAbsent()).isFalse();
            assertThat(tree.reconcilers().status(PUSH).hasArrived()).isTrue();
            assertThat(fleet.poll(1, "*")).isNull();
            assertThat(tree.reconcilers().status(PUSH).absent()).isZero();
        });
    }

    @Test
    void aCanaryThatFallsSilentDoesNotPassUntilItReturns() throws InterruptedException {
        fleet.run(2, push -> inWaves(push).soak(Duration.ofSeconds(10)), () -> {
            tree.setMtu(1600);
            fleet.apply(1, "s0");
            assertThat(fleet.await(1, "s0", 60, 0, false))
                    .as("a connection that the dead host has left open")
                    .isNull();
            assertThat(fleet.await(1, "s1", 100, 0, false)).isNull();
            assertThat(tree.rollouts().halted()).contains("1 target failed");

            assertThat(fleet.await(1, "s0", 60, 0, false)).isNull();
            assertThat(tree.rollouts().halted()).isNull();
            assertThat(fleet.poll(0, "s1")).isNull();
            assertThat(fleet.poll(1, "s0")).isNull();
            fleet.apply(0, "s1");
        });
    }

    @Test
    void agentsThatAskEveryFewMinutesAreServedInWaves() throws InterruptedException {
        fleet.run(4, push -> push.waves("1").soak(Duration.ofSeconds(10)), () -> {
            fleet.rest(100);
            tree.setMtu(1600);
            List<Integer> served = new ArrayList<>();
            for (int minute = 0; minute < 12; minute++) {
                FetchedCall call = fleet.poll(minute % 2, "s" + minute % 4);
                if (call != null) {
                    served.add(minute);
                    fleet.report(0, call, 0);
                }
                fleet.rest(58);
            }

            assertThat(served).hasSize(4).startsWith(0, 5);
            assertThat(tree.rollouts().halted()).isNull();
        });
    }

    @Test
    void anAdminGivesUpTheRemovalOfAHostThatIsGone() throws InterruptedException {
        fleet.run(2, AgentWavesTest::inWaves, () -> {
            assertThatThrownBy(() -> tree.reconcilers().giveUp(PUSH, path("s0")))
                    .hasMessageContaining("remove the node first");
            tree.root().remove(path("s0"));
            fleet.rest(1);

            assertThat(tree.reconcilers().giveUp(PUSH, "/")).isOne();
            assertThat(tree.reconcilers().status(PUSH).hasArrived()).isTrue();
            assertThat(tree.rollouts().open()).isEmpty();
            assertThat(fleet.poll(0, "s0")).isNull();
        });
    }

    @Test
    void aFreedCanaryIsReplacedByAnother() throws InterruptedException {
        fleet.run(3, AgentWavesTest::inWaves, () -> {
            tree.setMtu(1600);
            fleet.rest(2);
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

    @Test
    void givingUpADeadCanaryFreesNoBadValue() throws InterruptedException {
        fleet.run(3, push -> inWaves(push).soak(Duration.ofSeconds(5)), () -> {
            tree.setMtu(1600);
            fleet.apply(0, "s0");
            fleet.rest(30);
            tree.root().remove(path("s0"));
            fleet.rest(1);
            tree.reconcilers().giveUp(PUSH, path("s0"));

            assertThat(fleet.poll(0, "s1")).isNull();
            assertThat(tree.rollouts().halted()).isNotNull();
        });
    }

    @Test
    void aCommitArrivesWhenItsAgentHasAskedAfterTheSoak() throws InterruptedException {
        fleet.run(1, push -> inWaves(push).soak(Duration.ofSeconds(5)), () -> {
            String commit = tree.setMtu(1600);
            fleet.apply(0, "s0");
            fleet.rest(8);

            assertThat(tree.arrival(commit).isComplete()).isFalse();
            assertThat(fleet.poll(1, "s0")).isNull();
            assertThat(tree.arrival(commit).isComplete()).isTrue();
        });
    }
}
