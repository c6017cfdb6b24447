package io.revtree.simulation;

import static io.revtree.simulation.StagedFleet.BREAKING;
import static io.revtree.simulation.StagedFleet.HARMFUL;
import static io.revtree.simulation.StagedFleet.PUSH;
import static io.revtree.simulation.StagedFleet.REFUSED;
import static io.revtree.simulation.StagedFleet.node;
import static io.revtree.simulation.StagedFleet.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Retention;
import io.revtree.reconciler.PermanentFailure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The beginnings and ends of halts, with the waves of {@link WavesTest}. */
class HaltsTest {

    private final StagedFleet fleet = new StagedFleet();

    @ParameterizedTest
    @ValueSource(ints = {REFUSED, BREAKING, HARMFUL})
    void aBadChangeStaysAtItsCanaryUntilACorrectionHasPassedThere(int bad) throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(bad);
            assertThat(fleet.callsIn(30)).isEqualTo("s0");
            assertThat(fleet.rollouts().open().get(0).causes()).containsExactly(path("s0"));
            fleet.setVlan("s0", 2);
            fleet.root().put(path("t"), node("t", 1));
            assertThat(fleet.callsIn(30)).isEqualTo("s0");
            fleet.setMtu(2000);
            assertThat(fleet.callsIn(9)).isEqualTo("s0");
            assertThat(fleet.rollouts().halted()).isNull();
            assertThat(fleet.callsIn(10)).isEqualTo("s1 s2");
            fleet.callsIn(30);
            assertThat(fleet.reached(2000)).hasSize(11);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {REFUSED, BREAKING, HARMFUL})
    void theCommitsOfAScriptShareOneCanary(int bad) throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            for (int i = 0; i < 10; i++) {
                fleet.setVlan("s" + i, bad);
                fleet.callsIn(4);
            }
            assertThat(fleet.reached(bad)).containsExactly("s0");
        });
    }

    @Test
    void editsOfAFailingCanaryFindNoNewOne() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(BREAKING);
            for (int vlan = 2; vlan < 6; vlan++) {
                assertThat(fleet.callsIn(1)).isEqualTo("s0");
                fleet.setVlan("s0", vlan);
            }
        });
    }

    @Test
    void failuresCountOverAllWaves() throws InterruptedException {
        fleet.run(10, push -> push.tolerate(1), () -> {
            fleet.dead.addAll(List.of("s1", "s5"));
            fleet.setMtu(2000);
            fleet.callsIn(55);
            assertThat(fleet.rollouts().halted()).isNull();
            assertThat(fleet.checks).last().isEqualTo(List.of("s0", "s2", "s3"));
            fleet.callsIn(20);
            assertThat(fleet.rollouts().halted()).contains("2 targets failed or took more than 20s");
        });
    }

    @Test
    void aWaveWithoutASuccessHaltsWhateverIsTolerated() throws InterruptedException {
        fleet.run(10, push -> push.tolerate(5), () -> {
            fleet.setMtu(REFUSED);
            assertThat(fleet.callsIn(30)).isEqualTo("s0");
            assertThat(fleet.rollouts().halted()).contains("before any had succeeded");
        });
    }

    @Test
    void aDeviceThatComesBackEndsItsHaltButStillSoaks() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.dead.add("s0");
            fleet.setMtu(HARMFUL);
            fleet.callsIn(25);
            assertThat(fleet.rollouts().halted()).contains("took more than");
            fleet.dead.clear();
            assertThat(fleet.callsIn(30)).isEqualTo("s0");
            assertThat(fleet.rollouts().halted()).contains("the check failed");
        });
    }

    @Test
    void aTargetThatWasFailingBeforeIsCalledLastAndHaltsNothing() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.dead.add("s0");
            fleet.setVlan("s0", 2);
            fleet.callsIn(25);
            fleet.next();
            fleet.setMtu(2000);
            assertThat(fleet.callsIn(19)).isEqualTo("s1 s2 s3");
            assertThat(fleet.callsIn(10)).isEqualTo("s0 s4 s5 s6 s7 s8 s9");
            assertThat(fleet.rollouts().open().get(0).last()).isEqualTo(1);
            assertThat(fleet.callsIn(30)).isEqualTo("s0");
            assertThat(fleet.rollouts().open()).isEmpty();
        });
    }

    @Test
    void aPauseIsNoRunningTime() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.dead.add("s0");
            fleet.setMtu(2000);
            fleet.callsIn(10);
            fleet.reconcilers().pause(PUSH, "anna");
            fleet.callsIn(30);
            fleet.reconcilers().resume(PUSH);
            fleet.callsIn(8);
            assertThat(fleet.rollouts().halted()).isNull();
            fleet.callsIn(4);
            assertThat(fleet.rollouts().halted()).isNotNull();
        });
    }

    @Test
    void aSilentCheckPassesNothing() throws InterruptedException {
        fleet.run(10, push -> push.check(targets -> fleet.scheduler.rest(TimeUnit.SECONDS.toNanos(30))), () -> {
            fleet.setMtu(2000);
            assertThat(fleet.callsIn(50)).isEqualTo("s0");
            assertThat(fleet.rollouts().open().get(0).error()).isEqualTo("the check timed out after 20s");
        });
    }

    @Test
    void aVerdictOutlastsItsInstanceAndAPrune() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(HARMFUL);
            fleet.callsIn(12);
            fleet.restart(push -> push.waves("1").check(targets -> {}));
            fleet.root().setField("/", "note", "later");
            fleet.root().prune(Retention.lastCommits(1).grace(Duration.ZERO));
            fleet.root().collectGarbage();
            assertThat(fleet.callsIn(40)).isEmpty();
            assertThat(fleet.rollouts().open().get(0).error()).isEqualTo("packets are lost");
        });
    }

    @Test
    void theRestWaitsForTheCheckOfAWaveWhoseDeviceHasComeBack() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.dead.add("s1");
            fleet.setMtu(2000);
            fleet.callsIn(35);
            fleet.devices.put("s2", new StagedFleet.Config(HARMFUL, 2000));
            fleet.dead.clear();
            assertThat(fleet.callsIn(30)).isEqualTo("s1");
        });
    }

    @Test
    void failedCorrectionsDoNotPileUpHalts() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(REFUSED);
            for (int vlan = 2; vlan < 8; vlan++) {
                fleet.setVlan("s0", vlan);
                fleet.callsIn(1);
            }
            assertThat(fleet.rollouts().open()).hasSize(2);
            fleet.setMtu(2000);
            fleet.callsIn(35);
            assertThat(fleet.reconcilers().status(PUSH).hasArrived()).isTrue();
        });
    }

    @Test
    void aRefusedFirstCallOfAMoveHalts() throws InterruptedException {
        fleet.run(10, push -> push.allowMassRemoval(true), () -> {
            fleet.duringCall = target -> {
                if (target.isRemoved()) {
                    throw new PermanentFailure("refused");
                }
            };
            fleet.root().move("/sites/a", "/sites/b");
            assertThat(fleet.callsIn(30)).isEqualTo("-s0 s0");
        });
    }

    @Test
    void aCauseThatMovesOntoAHeldPathCanBeCorrected() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(HARMFUL);
            fleet.callsIn(12);
            fleet.root().remove(path("s3"));
            fleet.callsIn(1);
            fleet.root().move(path("s0"), path("s3"));
            fleet.setMtu(1500);
            fleet.callsIn(35);
            assertThat(fleet.reconcilers().status(PUSH).hasArrived()).isTrue();
        });
    }

    @Test
    void aDeviceThatRefusesEverythingIsNotTheCanaryAgainAfterNext() throws InterruptedException {
        fleet.run(3, push -> push, () -> {
            fleet.duringCall = target -> {
                if (target.path().equals(path("s0"))) {
                    throw new PermanentFailure("refused");
                }
            };
            fleet.setMtu(2000);
            fleet.callsIn(2);
            fleet.reconcilers().stopRollouts(PUSH, "anna");
            assertThat(fleet.rollouts().halted()).contains("1 target failed");
            fleet.next();
            fleet.callsIn(12);
            fleet.setMtu(3000);
            fleet.callsIn(25);

            assertThat(fleet.reached(3000)).containsExactly("s1", "s2");
        });
    }
}
