package io.revtree.simulation;

import static io.revtree.simulation.StagedFleet.HARMFUL;
import static io.revtree.simulation.StagedFleet.OFFICE;
import static io.revtree.simulation.StagedFleet.PUSH;
import static io.revtree.simulation.StagedFleet.REFUSED;
import static io.revtree.simulation.StagedFleet.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigTransaction;
import io.revtree.Keyring;
import io.revtree.campus.Port;
import io.revtree.reconciler.Reconciler;
import io.revtree.reconciler.WaveCheck;
import io.revtree.status.DeadlineStatus;
import io.revtree.status.Rollout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The changes that targets carry, as real commits make them, in the waves of {@link WavesTest}. */
class CarriedChangesTest {

    private static final String LAB = "/profiles/lab";

    private final StagedFleet fleet = new StagedFleet();

    private static Consumer<ConfigTransaction> toLab(int from) {
        return edits -> IntStream.range(from, 10).forEach(i -> edits.setField(path("s" + i), "profile", "lab"));
    }

    private void moveHalfToLab() {
        fleet.root().transactVoid(toLab(5));
        fleet.callsIn(35);
    }

    @Test
    void eachProfileOfOneCommitMeetsItsOwnCanary() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            moveHalfToLab();
            fleet.root().transactVoid(edits -> {
                edits.setField(OFFICE, "mtu", 2000);
                edits.setField(LAB, "mtu", HARMFUL);
            });
            fleet.callsIn(60);

            assertThat(fleet.reached(HARMFUL)).containsExactly("s5");
            Rollout halted = fleet.rollouts().open().get(0);
            assertThat(halted.carries()).contains(LAB);
            assertThat(halted.heldPlaces()).containsExactly("/profiles");
            fleet.root().setField(LAB, "mtu", 1400);
            fleet.callsIn(40);
            assertThat(fleet.reconcilers().status(PUSH).hasArrived()).isTrue();
        });
    }

    @Test
    void commitsThatNoInstanceHasSeenKeepTheirOwnCanaries() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.restart();
            for (int first : List.of(0, 5)) {
                fleet.root()
                        .transactVoid(edits -> IntStream.range(first, 10)
                                .forEach(i -> edits.setField(path("s" + i), "password", first + " for s" + i)));
            }
            fleet.callsIn(70);

            assertThat(fleet.checks.stream()
                            .map(checked -> checked.stream()
                                    .filter(name -> name.compareTo("s5") >= 0)
                                    .count())
                            .filter(count -> count > 0))
                    .startsWith(1L, 2L);
        });
    }

    @Test
    void aScriptDoesNotRideOnTheEditOfAnotherAuthor() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setVlan("s0", 2);
            fleet.callsIn(2);
            for (int i = 0; i < 10; i++) {
                fleet.root()
                        .with(CommitOptions.standard().author(i < 3 ? "anna" : "ben"))
                        .setField(path("s" + i), "password", "for s" + i);
            }

            assertThat(fleet.callsIn(20)).isEqualTo("s0 s1 s2");
            assertThat(fleet.callsIn(10)).isEqualTo("s3");
        });
    }

    @Test
    void aScriptForDevicesThatAreOffHasOneCanary() throws InterruptedException {
        fleet.run(5, push -> push, () -> {
            for (int i = 0; i < 5; i++) {
                fleet.off.add("s" + i);
                fleet.setVlan("s" + i, 10 + i);
                fleet.callsIn(2);
            }
            fleet.off.clear();

            assertThat(fleet.callsIn(9).split(" ")).singleElement().isNotEqualTo("");
            fleet.callsIn(45);
            assertThat(fleet.reconcilers().status(PUSH).hasArrived()).isTrue();
        });
    }

    /** Commits a VLAN of its own for each switch, with a deadline. A call cuts its switch off. */
    private void runDeadlyScript(int pauseSeconds) {
        fleet.duringCall = target -> fleet.dead.add(StagedFleet.name(target.path()));
        for (int i = 0; i < 5; i++) {
            int host = i;
            fleet.commitWithin(300, PUSH, edits -> edits.setField(path("s" + host), "vlan", 10 + host));
            fleet.callsIn(pauseSeconds);
        }
        fleet.callsIn(120);
    }

    @Test
    void theRollbacksOfAScriptDoNotCutOffOneDeviceAfterAnother() throws InterruptedException {
        fleet.run(5, push -> push, () -> {
            runDeadlyScript(8);
            assertThat(fleet.dead).containsExactly("s0");
            assertThat(fleet.rollouts().halted()).isNotNull();

            fleet.callsIn(200);
            assertThat(fleet.dead).containsExactly("s0");
            assertThat(fleet.rollouts().halted()).isNull();
        });
    }

    @ParameterizedTest
    @CsvSource({"1, 1, true", "1, 1, false", "0, 1, true", "1, 2, true"})
    void withdrawingAScriptDuringItsSoakCutsOffNoFurtherDevice(int step, int corrected, boolean seemsAbsent)
            throws InterruptedException {
        fleet.run(5, push -> push, () -> {
            Set<String> cutOff = seemsAbsent ? fleet.off : fleet.dead;
            IntConsumer script = value -> IntStream.range(0, 5).forEach(i -> {
                fleet.setVlan("s" + i, value + (value < 10 ? 0 : step * i));
                fleet.callsIn(1);
                fleet.devices.forEach((name, config) -> {
                    if (config.vlan() >= 10) {
                        cutOff.add(name);
                    }
                });
            });
            script.accept(10);
            script.accept(corrected);
            fleet.callsIn(60);

            assertThat(cutOff).containsExactly("s0");
            assertThat(fleet.rollouts().halted()).isNull();
            assertThat(fleet.devices).containsEntry("s4", new StagedFleet.Config(corrected, 1500));
        });
    }

    @Test
    void aCanaryThatIsGoneWhenItsValueIsWithdrawnHaltsTheRestOfItsScript() throws InterruptedException {
        fleet.run(3, push -> push, () -> {
            IntStream.range(0, 3).forEach(i -> fleet.setVlan("s" + i, 10 + i));
            fleet.callsIn(2);
            fleet.off.add("s0");
            fleet.setVlan("s0", 1);
            assertThat(fleet.callsIn(30)).isEmpty();
            assertThat(fleet.rollouts().open())
                    .anyMatch(rollout -> rollout.causes().equals(List.of(path("s0"))));

            fleet.reconcilers().retryAll(PUSH);
            assertThat(fleet.callsIn(2)).isEqualTo("s1");
        });
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aValueThatIsRevertedInItsSoakAndCommittedAgainWaitsForItsLostCanary(boolean seemsAbsent)
            throws InterruptedException {
        WaveCheck ping = targets -> assertThat(targets).noneMatch(path -> fleet.off.contains(StagedFleet.name(path)));
        fleet.run(3, push -> push.check(ping), () -> {
            Set<String> cutOff = seemsAbsent ? fleet.off : fleet.dead;
            fleet.setMtu(90);
            assertThat(fleet.callsIn(2)).isEqualTo("s0");
            cutOff.add("s0");
            fleet.setMtu(1500);
            fleet.callsIn(20);
            assertThat(fleet.rollouts().halted()).isNull();
            fleet.setMtu(90);
            fleet.callsIn(90);
            assertThat(fleet.reached(90)).containsExactly("s0");
            assertThat(fleet.rollouts().halted()).isNotNull();
            cutOff.clear();
            fleet.reconcilers().retryAll(PUSH);
            fleet.callsIn(90);
            assertThat(fleet.reached(90)).containsExactly("s0", "s1", "s2");
        });
    }

    @Test
    void aScriptThatIgnoresItsRollbacksHaltsAtTheSecondLostDevice() throws InterruptedException {
        fleet.run(5, push -> push, () -> {
            runDeadlyScript(40);
            assertThat(fleet.dead).containsExactly("s0", "s1");
            assertThat(fleet.rollouts().halted()).isNotNull();
        });
    }

    @Test
    void theRestOfAScriptGoesOnWhenItsCanaryIsBack() throws InterruptedException {
        fleet.run(5, push -> push, () -> {
            runDeadlyScript(8);
            fleet.duringCall = target -> {};
            fleet.dead.clear();

            assertThat(fleet.callsIn(9)).isEqualTo("s0 s1");
        });
    }

    @Test
    void theSameValueAtAnotherPortIsAnotherChange() throws InterruptedException {
        fleet.run(10, push -> push.waves("1"), () -> {
            IntConsumer addPort = number -> fleet.root()
                    .transactVoid(edits -> IntStream.range(0, 10)
                            .forEach(i -> edits.put(
                                    path("s" + i) + "/ports/" + number,
                                    Port.newBuilder().setNumber(number).build())));
            IntConsumer lockPort = number -> fleet.root()
                    .transactVoid(edits -> IntStream.range(number, 10)
                            .forEach(i -> edits.setField(path("s" + i) + "/ports/" + number, "password", "locked")));
            addPort.accept(1);
            addPort.accept(2);
            fleet.callsIn(40);
            lockPort.accept(1);
            assertThat(fleet.callsIn(5)).isEqualTo("s1");
            lockPort.accept(2);

            assertThat(fleet.callsIn(10)).isEqualTo("s2");
            assertThat(fleet.rollouts().open().get(0).carries()).containsExactly("ports.password");
        });
    }

    @Test
    void aNewReferenceCarriesNoHaltedProfile() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            moveHalfToLab();
            fleet.root().setField(LAB, "mtu", HARMFUL);
            fleet.callsIn(12);
            String commit = StagedFleet.commit(fleet.root(), toLab(0));

            assertThat(fleet.callsIn(40)).isEmpty();
            assertThat(fleet.arrival(commit).halted()).isEqualTo(5);
            assertThat(fleet.status("s0").held()).endsWith("a halt in roll-out 2 of /profiles/lab");
            fleet.root().setField(LAB, "mtu", 2000);
            fleet.callsIn(60);
            assertThat(fleet.reached(2000)).hasSize(10);
        });
    }

    @Test
    void theRollbackOfACorrectionInAnotherFieldDoesNotSpreadTheMistake() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(HARMFUL);
            fleet.callsIn(12);
            fleet.off.add("s9");
            fleet.commitWithin(50, PUSH, toLab(0));
            fleet.callsIn(45);
            assertThat(fleet.reached(1400)).hasSize(9);
            fleet.callsIn(60);

            assertThat(fleet.devices.values())
                    .filteredOn(config -> config.has(HARMFUL))
                    .hasSize(1);
        });
    }

    @Test
    void theRollbackOfARemovalDoesNotSpreadAHaltedValue() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setVlans(0, 4, HARMFUL);
            fleet.callsIn(12);
            fleet.commitWithin(50, null, edits -> IntStream.range(0, 4).forEach(i -> edits.remove(path("s" + i))));
            fleet.callsIn(100);

            assertThat(fleet.reached(HARMFUL)).hasSize(1);
        });
    }

    @Test
    void aRevertEndsTheSoakOfItsMistake() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(HARMFUL);
            fleet.callsIn(2);
            fleet.root().revert("main");

            assertThat(fleet.callsIn(1)).isEqualTo("s0");
            assertThat(fleet.rollouts().open()).isEmpty();
        });
    }

    @Test
    void aCommitArrivesOnlyWithItsCheckAndARetryChecksAgain() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String commit = fleet.setVlan("s9", HARMFUL);
            fleet.callsIn(5);
            assertThat(fleet.arrival(commit).isComplete()).isFalse();
            fleet.callsIn(10);
            assertThat(fleet.arrival(commit).halted()).isOne();
            assertThat(fleet.reconcilers().status(PUSH).hasArrived()).isFalse();
            assertThat(fleet.reconcilers().halted()).containsExactly(PUSH);

            fleet.restart(push -> push.waves("1").check(targets -> {}));
            assertThat(fleet.reconcilers().retryAll(PUSH)).isOne();
            fleet.callsIn(25);
            assertThat(fleet.arrival(commit).isComplete()).isTrue();
        });
    }

    @ParameterizedTest
    @EnumSource(Reconciler.OnDrift.class)
    void aDriftedCanaryDoesNotPass(Reconciler.OnDrift response) throws InterruptedException {
        fleet.run(
                10,
                push -> push.observe(
                        Duration.ofSeconds(2),
                        response,
                        target -> target.wanted().getVlan() == 2 ? "the VLAN is gone" : null),
                () -> {
                    fleet.setVlans(0, 10, 2);

                    assertThat(fleet.callsIn(60)).isEqualTo("s0");
                    assertThat(fleet.rollouts().halted()).contains("1 target failed");
                });
    }

    @Test
    void anEditInOneRingWaitsForTheWaveOfAnother() throws InterruptedException {
        fleet.run(10, push -> push.waves("100%").waveBy("profile"), () -> {
            moveHalfToLab();
            fleet.setMtu(2000);
            fleet.callsIn(1);
            fleet.setVlan("s9", 2);

            assertThat(fleet.callsIn(8)).isEmpty();
            assertThat(fleet.callsIn(3)).isEqualTo("s9");
        });
    }

    @Test
    void aRefusedEditOfOneTargetTakesOnlyItsOwnCommitBack() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String good = fleet.commitWithin(600, PUSH, edits -> edits.setField(OFFICE, "mtu", 2000));
            fleet.callsIn(5);
            String bad = fleet.commitWithin(600, PUSH, edits -> edits.setField(path("s1"), "vlan", REFUSED));
            fleet.callsIn(60);

            assertThat(Stream.of(good, bad)
                            .map(commit ->
                                    fleet.root().confirmations().status(commit).state()))
                    .containsExactly(DeadlineStatus.State.CONFIRMED, DeadlineStatus.State.TAKEN_BACK);
        });
    }

    @Test
    void anotherEditOfAProfileGivesItsDeadlyValueNoFurtherCanary() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(HARMFUL);
            fleet.callsIn(12);
            fleet.off.add("s0");
            fleet.root().setField(OFFICE, "password", "new");

            assertThat(fleet.callsIn(40)).isEmpty();
            assertThat(fleet.rollouts().halted()).isNotNull();
            fleet.setMtu(2000);
            fleet.callsIn(40);
            assertThat(fleet.reached(2000)).hasSize(9);
        });
    }

    @Test
    void aStopEndsWhenItsRevertHasArrived() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(2000);
            fleet.callsIn(12);
            fleet.reconcilers().stopRollouts(PUSH, "anna");
            fleet.root().revert("main");

            assertThat(fleet.callsIn(15)).isEqualTo("s0 s1 s2");
            assertThat(fleet.rollouts().open()).isEmpty();
        });
    }

    @Test
    void aFreedTargetThatChangesAgainCanHalt() throws InterruptedException {
        fleet.run(2, push -> push, () -> {
            fleet.off.add("s1");
            fleet.setMtu(2000);
            fleet.callsIn(12);
            fleet.reconcilers().free(PUSH, path("s1"));
            fleet.callsIn(1);
            fleet.setVlan("s1", REFUSED);
            fleet.off.clear();
            fleet.callsIn(10);

            assertThat(fleet.rollouts().open()).flatMap(Rollout::carries).containsExactly(OFFICE, "vlan");
        });
    }

    @Test
    @Tag("ci")
    void aRekeyingIsNoChangeOfAHeldTarget(@TempDir Path folder) throws InterruptedException {
        Keyring keys = Keyring.generate(folder.resolve("key"));
        fleet.run(2, push -> push.sealed(true), () -> {
            fleet.root().setField(path("s1"), "password", "hunter2");
            fleet.seal(keys);
            fleet.callsIn(15);
            fleet.setVlans(0, 2, REFUSED);
            fleet.callsIn(2);
            fleet.seal(keys.withNewKey());
            fleet.setVlans(0, 2, 2);
            fleet.callsIn(15);

            assertThat(fleet.rollouts().open()).flatMap(Rollout::carries).containsExactly("vlan");
        });
    }
}
