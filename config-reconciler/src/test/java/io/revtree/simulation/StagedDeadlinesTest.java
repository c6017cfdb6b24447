package io.revtree.simulation;

import static io.revtree.simulation.StagedFleet.BREAKING;
import static io.revtree.simulation.StagedFleet.HARMFUL;
import static io.revtree.simulation.StagedFleet.OFFICE;
import static io.revtree.simulation.StagedFleet.PUSH;
import static io.revtree.simulation.StagedFleet.REFUSED;
import static io.revtree.simulation.StagedFleet.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.Keyring;
import io.revtree.status.DeadlineStatus.State;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
            fleet.callsIn(16);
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

    @ParameterizedTest
    @CsvSource({
        "/profiles/office, false",
        "/profiles/office, true",
        "/sites/a/switches/s0, false",
        "/sites/a/switches/s0, true"
    })
    @Tag("ci")
    void aRollbackEndsTheHaltOfADeadCanaryAcrossAResealing(String withSecret, boolean isRekeying, @TempDir Path folder)
            throws InterruptedException {
        Keyring keys = Keyring.generate(folder.resolve("key"));
        fleet.run(10, push -> push.sealed(true), () -> {
            fleet.root().setField(withSecret, "password", "hunter2");
            if (isRekeying) {
                fleet.seal(keys);
            }
            fleet.callsIn(45);
            fleet.dead.add("s0");
            String commit = fleet.commitWithin(600, null, edits -> edits.setField(OFFICE, "mtu", 2000));
            assertThat(fleet.callsIn(25)).isEqualTo("s0");
            fleet.seal(keys.withNewKey());
            fleet.callsIn(2);
            assertThat(fleet.rollouts().halted()).isNotNull();

            fleet.root().confirmations().rollback(commit);
            fleet.callsIn(2);
            assertThat(fleet.rollouts().halted()).isNull();
            fleet.dead.clear();
            fleet.callsIn(45);
            assertThat(fleet.reconcilers().status(PUSH).hasArrived()).isTrue();
            assertThat(fleet.reached(2000)).isEmpty();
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

    @ParameterizedTest
    @ValueSource(ints = {REFUSED, HARMFUL})
    void aCommitIsNotTakenBackForALaterOneThatFailsAtItsCanary(int bad) throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String commit = tryMtu(2000);
            fleet.callsIn(12);
            fleet.setVlan("s0", bad);
            fleet.callsIn(20);
            assertThat(fleet.rollouts().halted()).isNotNull();
            fleet.setVlan("s0", 1);
            fleet.callsIn(12);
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
            assertThat(fleet.status("s9").held()).isNotNull();
            fleet.setMtu(1500);
            assertThat(fleet.callsIn(1)).isEqualTo("s0 s9");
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

    @Test
    void theRollbackOfARevertDoesNotSpreadTheHaltedChange() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(HARMFUL);
            fleet.callsIn(12);
            fleet.commitWithin(5, null, edits -> edits.setField(OFFICE, "mtu", 1500));
            fleet.callsIn(30);
            assertThat(fleet.reached(HARMFUL)).hasSize(1);
        });
    }

    @Test
    void theRollbackOfACorrectionStagesTheValueThatTargetsHaveSkipped() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(HARMFUL);
            fleet.callsIn(12);
            String commit = fleet.commitWithin(600, null, edits -> edits.setField(OFFICE, "mtu", 2000));
            fleet.callsIn(35);
            assertThat(fleet.reached(2000)).hasSize(10);
            fleet.root().confirmations().rollback(commit);
            fleet.callsIn(30);
            assertThat(fleet.reached(HARMFUL)).containsExactly("s0");
        });
    }

    @Test
    void aRollbackDoesNotWaitForAnotherValueThatCameInTheSameCall() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.reconcilers().pause(PUSH, "anna");
            fleet.setVlans(0, 10, 2);
            String commit = tryMtu(2000);
            fleet.reconcilers().resume(PUSH);
            fleet.callsIn(22);
            fleet.root().confirmations().rollback(commit);
            fleet.callsIn(1);

            assertThat(fleet.devices.values()).containsOnly(new StagedFleet.Config(2, 1500));
        });
    }

    @Test
    void aLostRollbackWhoseTargetIsEditedJoinsARollout() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.duringCall = target -> fleet.scheduler.rest(TimeUnit.SECONDS.toNanos(3));
            String commit = fleet.commitWithin(600, null, edits -> edits.setField(path("s0"), "vlan", 2));
            fleet.callsIn(20);
            fleet.root().confirmations().rollback(commit);
            fleet.callsIn(1);
            fleet.restart();
            fleet.setVlan("s0", 3);
            fleet.callsIn(35);
            assertThat(fleet.reconcilers().status(PUSH).hasArrived()).isTrue();
        });
    }

    @Test
    void aCallThatIsLostInATakeoverTakesNothingBack() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.duringCall = target -> fleet.scheduler.rest(TimeUnit.SECONDS.toNanos(3));
            String commit = tryMtu(2000);
            fleet.callsIn(1);
            fleet.restart();
            fleet.setVlan("s0", 3);
            fleet.callsIn(85);
            assertThat(state(commit)).isEqualTo(State.CONFIRMED);
        });
    }

    @Test
    void movesAndRemovalsAreRolledBackOutsideOfTheWindow() throws InterruptedException {
        fleet.run(10, push -> push.window("00:00-01:00 UTC"), () -> {
            fleet.setTime("2026-01-01T00:59:45Z");
            fleet.commitWithin(30, null, edits -> edits.move(path("s0"), path("t")));
            fleet.commitWithin(30, null, edits -> edits.remove(path("s1")));
            assertThat(fleet.callsIn(29)).isEqualTo("-s0 -s1 t");
            assertThat(fleet.callsIn(3)).isEqualTo("-t s0 s1");
        });
    }
}
