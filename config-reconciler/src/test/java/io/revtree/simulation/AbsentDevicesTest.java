package io.revtree.simulation;

import static io.revtree.simulation.StagedFleet.HARMFUL;
import static io.revtree.simulation.StagedFleet.OFFICE;
import static io.revtree.simulation.StagedFleet.PUSH;
import static io.revtree.simulation.StagedFleet.node;
import static io.revtree.simulation.StagedFleet.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.reconciler.TargetAbsent;
import io.revtree.status.DeadlineStatus;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.TargetStatus;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Devices that their driver does not reach, in the waves of {@link WavesTest}. */
class AbsentDevicesTest {

    private final StagedFleet fleet = new StagedFleet();

    private DeadlineStatus deadline(String commit) {
        return fleet.root().confirmations().status(commit);
    }

    @Test
    void noWaveAndNoBrakeWaitsForAnAbsentDevice() throws InterruptedException {
        fleet.run(10, push -> push.pauseAfterFailures(1), () -> {
            fleet.off.add("s0");
            fleet.setMtu(2000);

            assertThat(fleet.callsIn(5)).isEqualTo("s1");
            fleet.callsIn(30);
            assertThat(fleet.reconcilers().status(PUSH))
                    .extracting(ReconcilerStatus::due, ReconcilerStatus::absent, ReconcilerStatus::failing)
                    .containsExactly(1L, 1L, 0L);
            assertThat(fleet.status("s0").state()).isEqualTo(TargetStatus.State.DUE);
            assertThat(fleet.rollouts().open()).isEmpty();
            fleet.off.clear();
            assertThat(fleet.callsIn(16)).isEqualTo("s0");
            assertThat(fleet.reconcilers().status(PUSH).hasArrived()).isTrue();
        });
    }

    @Test
    void aFleetThatReturnsAtOnceHasOneCanary() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.off.addAll(fleet.devices.keySet());
            fleet.setMtu(HARMFUL);
            fleet.callsIn(10);
            fleet.off.clear();
            fleet.callsIn(60);

            assertThat(fleet.reached(HARMFUL)).hasSize(1);
        });
    }

    @Test
    void aChangeThatIsRevertedDuringAnAbsenceNeedsNoCall() throws InterruptedException {
        fleet.run(2, push -> push, () -> {
            fleet.off.addAll(List.of("s0", "t"));
            fleet.root().transactVoid(edits -> {
                edits.setField(path("s0"), "vlan", 2);
                edits.put(path("t"), node("t", 1));
            });
            fleet.callsIn(10);
            fleet.root().revert("main");
            fleet.callsIn(1);

            assertThat(fleet.reconcilers().status(PUSH).hasArrived()).isTrue();
        });
    }

    @Test
    void aDeviceThatItsChangeHasCutOffIsNotAbsent() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.duringCall = target -> fleet.off.add(StagedFleet.name(target.path()));
            fleet.setMtu(StagedFleet.BREAKING);

            assertThat(fleet.callsIn(60)).isEqualTo("s0");
            assertThat(fleet.status("s0").isAbsent()).isFalse();
            fleet.reconcilers().retryAll(PUSH);
            assertThat(fleet.callsIn(60)).isEmpty();
            assertThat(fleet.rollouts().halted()).contains("is absent");
        });
    }

    @Test
    void aDeadlineNamesTheAbsentTargetThatItHasWaitedFor() throws InterruptedException {
        fleet.run(3, push -> push, () -> {
            fleet.off.add("s0");
            String commit = fleet.commitWithin(40, PUSH, edits -> edits.setField(OFFICE, "mtu", 2000));
            fleet.callsIn(5);
            assertThat(fleet.arrival(commit).stragglers()).containsExactly(path("s0"));
            fleet.callsIn(40);

            assertThat(deadline(commit).reason()).contains("not confirmed within 40s", path("s0"));
            assertThat(fleet.reconcilers().status(PUSH).hasArrived()).isTrue();
        });
    }

    @Test
    void anExcusedTargetIsNamedUnlessNoOtherHasPassed() throws InterruptedException {
        fleet.run(3, push -> push.excuseAbsent(true), () -> {
            fleet.off.add("s0");
            String shared = fleet.commitWithin(600, PUSH, edits -> edits.setField(OFFICE, "mtu", 2000));
            String own = fleet.commitWithin(600, PUSH, edits -> edits.setField(path("s0"), "vlan", 2));
            fleet.callsIn(30);

            assertThat(deadline(shared).reason()).contains("applied by push", path("s0"));
            assertThat(fleet.arrival(shared).isComplete()).isTrue();
            assertThat(fleet.arrival(shared).excused()).containsExactly(path("s0"));
            assertThat(deadline(own).state()).isEqualTo(DeadlineStatus.State.WAITING);
            assertThat(fleet.arrival(own).isComplete()).isFalse();
        });
    }

    @Test
    void aRetryTakesADeviceThatHasPassedAndIsOffOutOfTheCheck() throws InterruptedException {
        fleet.run(
                10,
                push -> push.check(
                        targets -> assertThat(targets).noneMatch(path -> fleet.off.contains(StagedFleet.name(path)))),
                () -> {
                    fleet.setMtu(2000);
                    fleet.callsIn(12);
                    fleet.off.add("s0");
                    fleet.callsIn(10);
                    fleet.reconcilers().retry(PUSH, path("s0"));
                    fleet.callsIn(1);
                    fleet.reconcilers().retryAll(PUSH);
                    fleet.callsIn(25);

                    assertThat(fleet.reached(2000)).hasSize(10);
                    assertThat(fleet.rollouts().halted()).isNull();
                });
    }

    @Test
    void absentDevicesTakeTurnsAtTheOnlySeat() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            Set<String> silent = new TreeSet<>(fleet.devices.keySet());
            fleet.duringCall = target -> {
                if (silent.contains(StagedFleet.name(target.path()))) {
                    fleet.scheduler.rest(TimeUnit.SECONDS.toNanos(3));
                    throw new TargetAbsent("no answer");
                }
            };
            fleet.setMtu(2000);
            fleet.callsIn(60);
            silent.remove("s9");
            fleet.callsIn(60);

            assertThat(fleet.reached(2000)).containsExactly("s9");
        });
    }

    @Test
    void theMoveOfAnAbsentDeviceIsNoOpenRollout() throws InterruptedException {
        fleet.run(2, push -> push, () -> {
            fleet.off.add("s0");
            fleet.root().move(path("s0"), path("t"));

            assertThat(fleet.callsIn(15)).isEmpty();
            assertThat(fleet.status("t").isAbsent()).isTrue();
            assertThat(fleet.rollouts().open()).isEmpty();
            fleet.off.clear();
            assertThat(fleet.callsIn(30)).isEqualTo("-s0 t");
            assertThat(fleet.reconcilers().status(PUSH).hasArrived()).isTrue();
        });
    }

    @Test
    void aRenamedDeviceWhoseOldNameIsGoneIsNotExcusedAndNamesTheWayOn() throws InterruptedException {
        fleet.run(3, push -> push.excuseAbsent(true), () -> {
            fleet.off.add("s0");
            fleet.root().move(path("s0"), path("t"));
            fleet.callsIn(15);
            String commit = fleet.commitWithin(
                    600, PUSH, edits -> List.of("s1", "t").forEach(name -> edits.setField(path(name), "vlan", 2)));

            assertThat(fleet.callsIn(60)).isEqualTo("s1");
            assertThat(deadline(commit).state()).isEqualTo(DeadlineStatus.State.WAITING);
            assertThat(fleet.arrival(commit).stragglers()).containsExactly(path("t"));
            assertThat(fleet.status("t").held())
                    .contains("waits for the removal of " + path("s0"), "retry push " + path("s0") + " --give-up");

            fleet.reconcilers().giveUp(PUSH, path("s0"));

            assertThat(fleet.callsIn(60)).isEqualTo("t");
            assertThat(deadline(commit).state()).isEqualTo(DeadlineStatus.State.CONFIRMED);
        });
    }
}
