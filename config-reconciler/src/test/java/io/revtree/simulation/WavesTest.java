package io.revtree.simulation;

import static io.revtree.simulation.StagedFleet.HARMFUL;
import static io.revtree.simulation.StagedFleet.PUSH;
import static io.revtree.simulation.StagedFleet.node;
import static io.revtree.simulation.StagedFleet.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.CommitId;
import io.revtree.Maintenance;
import io.revtree.status.Rollout;
import io.revtree.status.TargetStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The way of changes through the waves of ten switches: one, two and seven, with a soak of ten seconds. */
class WavesTest {

    private final StagedFleet fleet = new StagedFleet();

    @Test
    void aWavePassesAfterItsSoakAndTheCheckOfAllTargetsSoFar() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(2000);
            assertThat(fleet.callsIn(9)).isEqualTo("s0");
            assertThat(fleet.checks).isEmpty();
            assertThat(fleet.status("s9").state()).isEqualTo(TargetStatus.State.DUE);
            assertThat(fleet.status("s9").held())
                    .isEqualTo(
                            "waits for its wave, after wave 1 of roll-out 1, which soaks until 2026-01-01T00:00:13Z");
            assertThat(fleet.rollouts().held()).isEqualTo(9);
            assertThat(fleet.callsIn(10)).isEqualTo("s1 s2");
            assertThat(fleet.callsIn(10)).isEqualTo("s3 s4 s5 s6 s7 s8 s9");
            assertThat(fleet.checks).containsExactly(List.of("s0"), List.of("s0", "s1", "s2"));
            assertThat(fleet.rollouts().open()).extracting(Rollout::phase).containsExactly(Rollout.Phase.SOAKING);
            assertThat(fleet.callsIn(3)).isEmpty();
            assertThat(fleet.rollouts().open()).isEmpty();
        });
    }

    @Test
    void twoValuesNeverShareAWaveAndUnsetOnesAreLast() throws InterruptedException {
        fleet.run(10, push -> push.waves("100%").waveBy("vlan"), () -> {
            fleet.root().transactVoid(edits -> {
                Map.of("s0", 0, "s1", 10, "s2", 9, "s3", 9)
                        .forEach((name, vlan) -> edits.setField(path(name), "vlan", vlan));
                edits.remove(path("s4"));
            });
            assertThat(fleet.callsIn(9)).isEqualTo("-s4");
            assertThat(fleet.rollouts().open().get(0).waves())
                    .extracting(Rollout.Wave::value)
                    .containsExactly("1", "9", "10", null);
            assertThat(fleet.callsIn(10)).isEqualTo("s2 s3");
            assertThat(fleet.callsIn(10)).isEqualTo("s1");
            assertThat(fleet.callsIn(10)).isEqualTo("s0");
        });
    }

    @Test
    void aSmallEditJoinsTheNextWave() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.root()
                    .put(path("t"), node("t", 1).toBuilder().setProfile("lab").build());
            fleet.callsIn(15);
            fleet.setMtu(2000);
            fleet.callsIn(1);
            fleet.setVlan("t", 2);
            assertThat(fleet.callsIn(8)).isEmpty();
            assertThat(fleet.callsIn(2)).isEqualTo("s1 s2 t");
        });
    }

    @Test
    void aSmallEditIsNotTheCanaryOfAWideChange() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.reconcilers().pause(PUSH, "anna");
            fleet.setVlan("s0", 2);
            fleet.root()
                    .transactVoid(edits ->
                            IntStream.range(1, 10).forEach(i -> edits.setField(path("s" + i), "vlan", HARMFUL)));
            fleet.reconcilers().resume(PUSH);
            assertThat(fleet.callsIn(40)).isEqualTo("s0 s1");
        });
    }

    @Test
    void aHeldTargetIsNotCalledForARetryAndItsEditMeetsACanary() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(2000);
            fleet.callsIn(1);
            fleet.reconcilers().retry(PUSH, path("s7"));
            fleet.setVlan("s8", 2);
            fleet.setVlan("s9", 2);
            assertThat(fleet.callsIn(18)).isEqualTo("s1 s2");
            assertThat(fleet.callsIn(10)).isEqualTo("s3 s4 s5 s6 s7 s8");
            assertThat(fleet.callsIn(10)).isEqualTo("s9");
            assertThat(fleet.devices).containsEntry("s9", new StagedFleet.Config(2, 2000));
        });
    }

    @Test
    void aWaveIsChosenAmongTheTargetsThatAreStillDue() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.root()
                    .transactVoid(edits ->
                            IntStream.range(0, 10).forEach(i -> edits.setField(path("s" + i), "vlan", 2)));
            fleet.callsIn(1);
            fleet.setVlan("s1", 1);
            fleet.setVlan("s2", 1);
            assertThat(fleet.callsIn(18)).isEqualTo("s3 s4");
            assertThat(fleet.callsIn(10)).isEqualTo("s5 s6 s7 s8 s9");
        });
    }

    @Test
    void aChangeOfANodeThatHeldTargetsAreAboutToReadIsStagedToo() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.root()
                    .transactVoid(edits ->
                            IntStream.range(0, 10).forEach(i -> edits.setField(path("s" + i), "profile", "lab")));
            fleet.callsIn(1);
            fleet.root().setField("/profiles/lab", "mtu", HARMFUL);
            fleet.callsIn(50);
            assertThat(fleet.reached(HARMFUL)).hasSize(1);
        });
    }

    @Test
    void theSoakBeginsAgainAfterATakeover() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(2000);
            fleet.callsIn(9);
            fleet.restart();
            assertThat(fleet.callsIn(22)).isEmpty();
            assertThat(fleet.callsIn(9)).isEqualTo("s1 s2");
        });
    }

    @Test
    void nothingSeparatesTheTwoCallsOfAMove() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.duringCall = target -> {
                if (target.movedTo() != null) {
                    fleet.reconcilers().stopRollouts(PUSH, "anna");
                    fleet.setVlan("t", 2);
                }
            };
            fleet.root().move(path("s4"), path("t"));
            assertThat(fleet.callsIn(5)).isEqualTo("-s4 t");
            assertThat(fleet.rollouts().open().get(0).waves())
                    .extracting(Rollout.Wave::targets)
                    .containsExactly(1L);
        });
    }

    @Test
    void aHeldTargetIsNotMovedAndAMergedMoveWaitsForItsWave() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.root().branch("other", "main").move(path("s9"), path("t"));
            fleet.setMtu(2000);
            fleet.callsIn(1);
            assertThatThrownBy(() -> fleet.root().move("/sites/a", "/sites/b"))
                    .hasMessageContaining("revtree rollout push now");
            fleet.root().merge("other", "main");
            assertThat(fleet.callsIn(18)).isEqualTo("s1 s2");
            assertThat(fleet.callsIn(10)).isEqualTo("-s9 s3 s4 s5 s6 s7 s8 t");
        });
    }

    @Test
    void callsBeginOnlyInTheWindowAlsoOverTheChangeToSummerTime() throws InterruptedException {
        fleet.run(10, push -> push.window("Sun 00:30-03:00 Europe/Lisbon"), () -> {
            fleet.setTime("2026-03-29T00:29:50Z");
            fleet.setMtu(2000);
            assertThat(fleet.callsIn(9)).isEmpty();
            assertThat(fleet.status("s0").held())
                    .isEqualTo("waits for the window, which opens at 2026-03-29T00:30:00Z");
            assertThat(fleet.callsIn(2)).isEqualTo("s0");
            fleet.setTime("2026-03-29T01:59:55Z");
            assertThat(fleet.callsIn(4)).isEqualTo("s1 s2");
            assertThat(fleet.callsIn(40)).isEmpty();
            assertThat(fleet.rollouts().windowOpens()).isEqualTo("2026-04-04T23:30:00Z");
            assertThat(fleet.rollouts().open()).extracting(Rollout::phase).containsExactly(Rollout.Phase.CLOSED);
            fleet.setTime("2026-04-04T23:30:00Z");
            assertThat(fleet.callsIn(4)).isEqualTo("s3 s4 s5 s6 s7 s8 s9");
        });
    }

    @Test
    void anInstanceWithoutOptionsFollowsThePolicyOrIsRefused() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            assertThatThrownBy(() -> StagedFleet.push(fleet.root()).start(target -> {}))
                    .hasMessageContainingAll("need a check", "--waves 1,30% --soak 10s");
            fleet.restart(push -> push.waves("2").soak(Duration.ofHours(1)));
            fleet.restart(push -> push);
            fleet.setMtu(2000);
            assertThat(fleet.callsIn(30)).isEqualTo("s0 s1");
            fleet.restart(push -> push.waves("none"));
            assertThat(fleet.callsIn(20)).isEqualTo("s2 s3 s4 s5 s6 s7 s8 s9");
            assertThat(fleet.reconcilers().status(PUSH).rollouts()).isNull();
            assertThat(Maintenance.verify(fleet.root()).isSound()).isTrue();
        });
    }

    @Test
    void anAdminStopsPassesAndFrees() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String shared = fleet.setMtu(2000);
            fleet.callsIn(1);
            fleet.reconcilers().stopRollouts(PUSH, "anna");
            fleet.setVlan("s8", 2);
            String own = fleet.setVlan("s9", 2);
            assertThat(fleet.callsIn(30)).isEmpty();
            assertThat(fleet.rollouts().halted()).contains("stopped by anna");
            assertThat(fleet.reconcilers().free(PUSH, path("s9")).commits())
                    .map(CommitId::toString)
                    .containsExactly(own, shared);
            assertThat(fleet.callsIn(1)).isEqualTo("s9");
            fleet.next();
            assertThatThrownBy(() -> fleet.reconcilers().passWave(PUSH, 1, 1))
                    .hasMessageContaining("no roll-out 1 that is still in that wave");
            assertThat(fleet.callsIn(1)).isEqualTo("s1 s2");
            assertThat(fleet.reconcilers().free(PUSH, "/").freed()).isEqualTo(6);
            assertThat(fleet.callsIn(1)).isEqualTo("s3 s4 s5 s6 s7 s8");
            assertThat(fleet.rollouts().open()).isEmpty();
        });
    }

    @Test
    void anAdminFreesTheFirstRolloutOfANewReconciler() throws InterruptedException {
        fleet.scheduler.run(() -> {
            fleet.create(5);
            fleet.restart(push -> push.waves("1,30%").soak(Duration.ofMinutes(10)));
            assertThat(fleet.callsIn(2)).isEqualTo("s0");
            fleet.reconcilers().free(PUSH, "/");
            assertThat(fleet.callsIn(2)).isEqualTo("s1 s2 s3 s4");
            fleet.kill();
            fleet.root().close();
        });
    }

    @Test
    void freeingATargetDoesNotFreeItsNextChange() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(2000);
            fleet.callsIn(1);
            fleet.reconcilers().pause(PUSH, "anna");
            fleet.reconcilers().free(PUSH, "/");
            fleet.setMtu(HARMFUL);
            fleet.reconcilers().resume(PUSH);
            fleet.callsIn(30);
            assertThat(fleet.reached(HARMFUL)).hasSize(1);
        });
    }

    @Test
    @Tag("ci")
    void eachOfMoreThanAHundredValuesHasItsWave() throws InterruptedException {
        fleet.run(103, push -> push.waveBy("name").soak(Duration.ZERO), () -> {
            fleet.setMtu(2000);
            fleet.callsIn(20);
            assertThat(fleet.checks).hasSize(103);
        });
    }

    @Test
    void aCanaryThatAnAdminHasRescuedProvesNothing() throws InterruptedException {
        fleet.run(10, push -> push.waves("1"), () -> {
            fleet.root()
                    .transactVoid(edits ->
                            IntStream.range(0, 10).forEach(i -> edits.setField(path("s" + i), "vlan", HARMFUL)));
            fleet.callsIn(3);
            fleet.setVlan("s0", 1);
            fleet.reconcilers().free(PUSH, path("s0"));
            assertThat(fleet.callsIn(30)).isEqualTo("s0 s1");
        });
    }

    @Test
    void theWidestChangeGetsACanaryAlsoBehindARemoval() throws InterruptedException {
        fleet.run(10, push -> push.waves("1"), () -> {
            fleet.root().transactVoid(edits -> {
                edits.remove(path("s0"));
                IntStream.range(0, 5).forEach(i -> edits.put(path("n" + i), node("n" + i, HARMFUL)));
            });
            assertThat(fleet.callsIn(30)).isEqualTo("-s0 n0");
        });
    }

    @Test
    void theWidestChangeGetsACanaryAlsoBehindAnotherValue() throws InterruptedException {
        fleet.run(10, push -> push.waves("1").waveBy("profile"), () -> {
            fleet.root().setField(path("s0"), "profile", "lab");
            fleet.callsIn(3);
            fleet.reconcilers().retry(PUSH, path("s0"));
            fleet.setMtu(HARMFUL);
            fleet.callsIn(40);
            assertThat(fleet.reached(HARMFUL)).hasSize(1);
        });
    }

    @Test
    void heldAdditionsDoNotCarryTheChangeOfANewerRollout() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.root()
                    .transactVoid(edits -> IntStream.range(0, 10)
                            .forEach(i -> edits.put(
                                    path("n" + i),
                                    node("n" + i, 1).toBuilder()
                                            .setProfile(i < 3 ? "lab" : "office")
                                            .build())));
            fleet.callsIn(12);
            fleet.setMtu(HARMFUL);
            fleet.callsIn(30);
            assertThat(fleet.reached(HARMFUL)).hasSize(1);
        });
    }

    @Test
    void aTargetIsFreedAlsoWhileItsEarlierCallRuns() throws InterruptedException {
        fleet.run(10, push -> push.window("00:00-01:00 UTC"), () -> {
            fleet.setTime("2026-01-01T00:59:58Z");
            fleet.duringCall = target -> fleet.scheduler.rest(TimeUnit.SECONDS.toNanos(3));
            fleet.setMtu(HARMFUL);
            fleet.callsIn(1);
            fleet.setMtu(2000);
            fleet.reconcilers().free(PUSH, "/");
            fleet.callsIn(8);
            assertThat(fleet.reconcilers().status(PUSH).hasArrived()).isTrue();
        });
    }

    @Test
    void theWayBackGoesBeforeTheCallsOfALargeWave() throws InterruptedException {
        fleet.run(10, push -> push.waves("1").concurrency(1), () -> {
            fleet.duringCall = target -> fleet.scheduler.rest(TimeUnit.SECONDS.toNanos(3));
            fleet.setVlans(0, 10, 2);
            assertThat(fleet.callsIn(18)).isEqualTo("s0 s1 s2");
            fleet.setVlan("s1", 1);

            assertThat(fleet.callsIn(3)).isEqualTo("s1");
        });
    }
}
