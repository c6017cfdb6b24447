package io.revtree.simulation;

import static io.revtree.simulation.StagedFleet.BREAKING;
import static io.revtree.simulation.StagedFleet.HARMFUL;
import static io.revtree.simulation.StagedFleet.PUSH;
import static io.revtree.simulation.StagedFleet.REFUSED;
import static io.revtree.simulation.StagedFleet.node;
import static io.revtree.simulation.StagedFleet.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.status.Rollout;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new switch among nine sound ones, with the waves of {@link WavesTest}. Its name sorts first. */
class NewTargetsTest {

    /** The three waves of a change take this long if no time-out comes between them. */
    private static final int ROLLOUT_SECONDS = 2 * StagedFleet.SOAK_SECONDS + 4;

    private static final List<String> SOUND =
            IntStream.range(0, 9).mapToObj(i -> "s" + i).toList();

    private final StagedFleet fleet = new StagedFleet();

    private void add(int vlan) {
        fleet.root().put(path("new"), node("new", vlan));
    }

    private void assertOnlyTheAdditionIsHalted() {
        assertThat(fleet.rollouts().open()).singleElement().satisfies(rollout -> {
            assertThat(rollout.phase()).isEqualTo(Rollout.Phase.HALTED);
            assertThat(rollout.carries()).containsExactly("new targets");
            assertThat(rollout.causes()).containsExactly(path("new"));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {REFUSED, BREAKING, HARMFUL})
    void aNewTargetThatFailsHoldsNoOtherChange(int bad) throws InterruptedException {
        fleet.run(SOUND.size(), push -> push, () -> {
            add(bad);
            assertThat(fleet.callsIn(30)).isEqualTo("new");
            assertOnlyTheAdditionIsHalted();

            fleet.setMtu(2000);
            fleet.callsIn(ROLLOUT_SECONDS);
            assertThat(fleet.reached(2000)).containsAll(SOUND);
            fleet.callsIn(25);
            assertOnlyTheAdditionIsHalted();

            fleet.root().revert("main");
            fleet.callsIn(ROLLOUT_SECONDS);
            assertThat(SOUND).allMatch(name -> new StagedFleet.Config(1, 1500).equals(fleet.devices.get(name)));
            fleet.callsIn(25);
            assertOnlyTheAdditionIsHalted();

            fleet.setVlan("s3", 7);
            assertThat(fleet.callsIn(2)).contains("s3");

            fleet.setVlan("new", 1);
            fleet.callsIn(40);
            assertThat(fleet.rollouts().open()).isEmpty();
            assertThat(fleet.reconcilers().status(PUSH).hasArrived()).isTrue();
        });
    }

    @Test
    void aNewTargetThatHasTimedOutCostsNoFurtherTimeOut() throws InterruptedException {
        fleet.run(SOUND.size(), push -> push, () -> {
            add(BREAKING);
            fleet.callsIn(30);
            fleet.setMtu(2000);
            fleet.callsIn(ROLLOUT_SECONDS + StagedFleet.SOAK_SECONDS);

            fleet.setVlan("s3", 7);
            assertThat(fleet.callsIn(2)).contains("s3");
        });
    }

    @Test
    void aChangeOvertakesANewTargetThatIsStillRetrying() throws InterruptedException {
        fleet.run(SOUND.size(), push -> push, () -> {
            add(BREAKING);
            fleet.callsIn(2);

            fleet.setMtu(2000);
            fleet.callsIn(ROLLOUT_SECONDS);

            assertThat(fleet.reached(2000)).containsExactlyElementsOf(SOUND);
            fleet.callsIn(40);
            assertOnlyTheAdditionIsHalted();
        });
    }

    @Test
    void aBadValueThatComesWithAnAdditionMeetsASoundCanary() throws InterruptedException {
        fleet.run(SOUND.size(), push -> push, () -> {
            StagedFleet.commit(fleet.root(), edits -> {
                edits.put(path("new"), node("new", 1));
                edits.setField(StagedFleet.OFFICE, "mtu", HARMFUL);
            });

            assertThat(fleet.callsIn(60)).isEqualTo("s0");
        });
    }

    @Test
    void anAdditionIsNotRolledBackAtOnceForAFailureThatALaterCommitMayHaveCaused() throws InterruptedException {
        fleet.run(SOUND.size(), push -> push, () -> {
            fleet.reconcilers().pause(PUSH, "admin");
            fleet.commitWithin(600, PUSH, edits -> edits.put(path("new"), node("new", 1)));
            fleet.setVlan("new", HARMFUL);
            fleet.reconcilers().resume(PUSH);
            fleet.callsIn(30);

            assertOnlyTheAdditionIsHalted();
            assertThat(fleet.root().confirmations().unconfirmed()).hasSize(1);
        });
    }
}
