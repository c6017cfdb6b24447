package io.revtree.simulation;

import static io.revtree.simulation.StagedFleet.BREAKING;
import static io.revtree.simulation.StagedFleet.HARMFUL;
import static io.revtree.simulation.StagedFleet.OFFICE;
import static io.revtree.simulation.StagedFleet.PUSH;
import static io.revtree.simulation.StagedFleet.REFUSED;
import static io.revtree.simulation.StagedFleet.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.status.DeadlineStatus.State;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commits with a deadline, and their rollbacks, in the waves of {@link WavesTest}. */
class StagedDeadlinesTest {

    private final StagedFleet fleet = new StagedFleet();

    private String tryMtu(int mtu) {
        return fleet.commitWithin(600, PUSH, edits -> edits.setField(OFFICE, "mtu", mtu));
    }

    private State state(String commit) {
        return fleet.root().confirmations().status(commit).state();
    }

    @Test
    void aCommitIsConfirmedWhenItsLastWaveHasPassed() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String commit = tryMtu(2000);
            fleet.callsIn(29);
            assertThat(state(commit)).isEqualTo(State.WAITING);
            fleet.callsIn(3);
            assertThat(state(commit)).isEqualTo(State.CONFIRMED);
        });
    }

    @Test
    void aToleratedTargetStillHasToApplyTheCommit() throws InterruptedException {
        fleet.run(10, push -> push.tolerate(1), () -> {
            fleet.dead.add("s9");
            String commit = tryMtu(2000);
            fleet.callsIn(55);
            assertThat(fleet.rollouts().open()).isEmpty();
            assertThat(state(commit)).isEqualTo(State.WAITING);
            fleet.dead.clear();
            fleet.callsIn(6);
            assertThat(state(commit)).isEqualTo(State.CONFIRMED);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {REFUSED, BREAKING, HARMFUL})
    void aHaltTakesItsCommitBackAndEnds(int bad) throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String commit = tryMtu(bad);
            assertThat(fleet.callsIn(23)).isEqualTo("s0");
            assertThat(fleet.root().confirmations().status(commit).reason())
                    .startsWith(bad == REFUSED ? "push failed permanently" : "push halted its roll-out");
            assertThat(fleet.devices.values()).containsOnly(new StagedFleet.Config(1, 1500));
            assertThat(fleet.rollouts().open()).isEmpty();
        });
    }

    @Test
    void aCorrectionIsNotTakenBackForTheHaltThatItEnds() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(HARMFUL);
            fleet.callsIn(12);
            String commit = tryMtu(2000);
            fleet.callsIn(45);
            assertThat(state(commit)).isEqualTo(State.CONFIRMED);
        });
    }

    @Test
    void aCommitIsNotTakenBackForALaterOneThatFailsAtItsCanary() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String commit = tryMtu(2000);
            fleet.callsIn(12);
            fleet.setVlan("s0", REFUSED);
            fleet.callsIn(20);
            assertThat(fleet.rollouts().halted()).isNotNull();
            assertThat(state(commit)).isEqualTo(State.CONFIRMED);
        });
    }

    @Test
    void aDeadlineThatSoaksOrWindowCannotMeetIsRefused() throws InterruptedException {
        fleet.run(10, push -> push.window("00:00-01:00 UTC"), () -> {
            assertThatThrownBy(() -> fleet.commitWithin(30, PUSH, edits -> edits.setField(OFFICE, "mtu", 2000)))
                    .hasMessageContainingAll("within 30s", "more than 30s", "longer deadline");
            fleet.commitWithin(15, PUSH, edits -> edits.move(path("s0"), path("t")));
            assertThat(fleet.callsIn(20)).isEqualTo("-s0 t");
            fleet.setTime("2026-01-01T00:59:45Z");
            assertThatThrownBy(() -> tryMtu(2000)).hasMessageContainingAll("more than 23h", "window");
        });
    }

    @Test
    void aRollbackWaitsForNoWaveAndNoWindow() throws InterruptedException {
        fleet.run(10, push -> push.window("00:00-01:00 UTC"), () -> {
            fleet.setTime("2026-01-01T00:59:45Z");
            fleet.commitWithin(30, null, edits -> edits.setField(OFFICE, "mtu", 2000));
            assertThat(fleet.callsIn(29)).isEqualTo("s0 s1 s2");
            assertThat(fleet.callsIn(3)).isEqualTo("s0 s1 s2");
            assertThat(fleet.reconcilers().status(PUSH).hasArrived()).isTrue();
        });
    }

    @Test
    void aRollbackDoesNotCarryAHeldChange() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String commit = fleet.commitWithin(600, null, edits -> edits.setField(path("s9"), "vlan", 2));
            fleet.callsIn(12);
            fleet.setMtu(2000);
            fleet.callsIn(1);
            fleet.root().confirmations().rollback(commit);
            assertThat(fleet.callsIn(2)).isEmpty();
            assertThat(fleet.rollouts().halted()).contains("holds a rollback at 1 target");
            fleet.setMtu(1500);
            assertThat(fleet.callsIn(1)).isEqualTo("s9");
            assertThat(fleet.rollouts().halted()).isNull();
        });
    }

    @Test
    void aRollbackDuringTheCallOfTheCanaryFollowsAtOnce() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.duringCall = target -> fleet.scheduler.rest(TimeUnit.SECONDS.toNanos(2));
            String commit = tryMtu(2000);
            fleet.callsIn(1);
            fleet.root().confirmations().rollback(commit);
            assertThat(fleet.callsIn(4)).isEqualTo("s0");
            assertThat(fleet.reconcilers().status(PUSH).hasArrived()).isTrue();
            assertThat(fleet.rollouts().open()).isEmpty();
        });
    }
}
