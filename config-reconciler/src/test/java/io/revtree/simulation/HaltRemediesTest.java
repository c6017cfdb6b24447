package io.revtree.simulation;

import static io.revtree.simulation.StagedFleet.BREAKING;
import static io.revtree.simulation.StagedFleet.HARMFUL;
import static io.revtree.simulation.StagedFleet.OFFICE;
import static io.revtree.simulation.StagedFleet.PUSH;
import static io.revtree.simulation.StagedFleet.REFUSED;
import static io.revtree.simulation.StagedFleet.node;
import static io.revtree.simulation.StagedFleet.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.MergeChoice;
import io.revtree.Retention;
import io.revtree.campus.Site;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.status.Rollout;
import io.revtree.status.RolloutHalt;
import io.revtree.status.RolloutHalt.CommitSummary;
import io.revtree.status.RolloutHalt.Remedy;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The suspects and the remedies that halts name, with the waves of {@link WavesTest}. */
class HaltRemediesTest {

    private final StagedFleet fleet = new StagedFleet();
    private final PastingOperator operator = new PastingOperator(fleet);

    @ParameterizedTest
    @ValueSource(ints = {REFUSED, BREAKING, HARMFUL})
    void aHaltNamesItsCommitAndItsRevertAndOffersARetryOnlyAfterACheck(int bad) throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String commit = StagedFleet.commit(
                    fleet.root().with(CommitOptions.standard().author("anna")), edits -> {
                        edits.setField(OFFICE, "mtu", bad);
                        edits.message("jumbo frames\n\nfor the backup");
                    });
            fleet.callsIn(30);

            assertThat(halt().suspects()).singleElement().satisfies(suspect -> {
                assertThat(suspect.commit()).hasToString(commit);
                assertThat(List.of(suspect.author(), suspect.subject(), suspect.paths()))
                        .containsExactly("anna", "jumbo frames", List.of(OFFICE));
            });
            assertThat(halt().causes()).containsExactly(path("s0"));
            assertThat(halt().error()).containsAnyOf("refused", "broken", "packets are lost");
            assertThat(halt().held()).isEqualTo(9);
            assertThat(commands())
                    .isEqualTo(
                            bad == HARMFUL
                                    ? List.of(revert(commit), "retry push " + path("s0"))
                                    : List.of(revert(commit)));
            assertThat(fleet.status("s5").held()).isEqualTo("waits for the end of a halt in roll-out 1 of " + OFFICE);
            assertRecoversByOnePaste();
        });
    }

    @Test
    void aBadCorrectionIsRevertedTogetherWithTheValueThatItReplaced() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String first = fleet.setVlans(0, 10, REFUSED);
            fleet.callsIn(5);
            String second = fleet.setVlans(0, 10, HARMFUL);
            fleet.callsIn(30);

            assertThat(commands()).startsWith(revert(second, first));
            assertRecoversByOnePaste();
        });
    }

    @Test
    void aCommitAndItsRevertInAnotherPlaceAreNotSuspect() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.reconcilers().pause(PUSH, "olga");
            String withdrawn = fleet.setMtu(2000);
            String bad = fleet.setVlan("s0", REFUSED);
            fleet.root().revert(withdrawn);
            StagedFleet.commit(fleet.root(), edits -> edits.setField(path("s0"), "password", "new"));
            String last = fleet.root().head().commit().id().toString();
            fleet.reconcilers().resume(PUSH);
            fleet.callsIn(5);

            assertThat(ids(halt().suspects())).containsExactly(last, bad);
        });
    }

    @Test
    void anEarlierRemedyThatHasBroughtABadValueBackIsNotReverted() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.reconcilers().pause(PUSH, "olga");
            String hidden = fleet.setVlan("s0", REFUSED);
            List<String> later = List.of(fleet.setVlan("s0", 2), fleet.setMtu(HARMFUL));
            fleet.root().prepareRevert(later, conflict -> MergeChoice.LEAVE).submit();
            fleet.reconcilers().resume(PUSH);
            fleet.callsIn(5);

            assertThat(commands()).containsExactly(revert(hidden));
            assertRecoversByOnePaste();
        });
    }

    @Test
    void aRevertOfSeveralCommitsIsTakenBackOnlyWhereItHasFailed() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.reconcilers().pause(PUSH, "olga");
            fleet.setVlan("s5", REFUSED);
            String good = fleet.setVlan("s5", 2);
            fleet.reconcilers().resume(PUSH);
            fleet.callsIn(30);
            fleet.root()
                    .prepareRevert(List.of(good, fleet.setMtu(HARMFUL)), conflict -> MergeChoice.LEAVE)
                    .submit();
            fleet.callsIn(30);

            assertThat(halt().note()).endsWith("would bring back all the commits that it has reverted");
            assertThat(operator.pasteFirst().command()).startsWith("restore " + path("s5"));
            fleet.callsIn(30);
            assertThat(fleet.devices).containsEntry("s5", new StagedFleet.Config(2, 1500));
        });
    }

    @Test
    void aFailedCheckOfTwoRolloutsNamesBothCommitsAndEachRolloutItsOwnTarget() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.reconcilers().pause(PUSH, "olga");
            String bad = fleet.setVlans(0, 5, HARMFUL);
            String good = StagedFleet.commit(fleet.root(), edits -> edits.setField(path("s7"), "password", "new"));
            fleet.reconcilers().resume(PUSH);
            fleet.callsIn(30);

            assertThat(halt().title()).isEqualTo("roll-outs 1, 2 of password, vlan: the check failed");
            assertThat(ids(halt().suspects())).containsExactly(good, bad);
            assertThat(fleet.rollouts().open())
                    .extracting(Rollout::causes)
                    .containsExactly(List.of(path("s0")), List.of(path("s7")));
        });
    }

    @Test
    void aFailedCheckNamesTheCommitsThatPassedBeforeAndTheirRevertIsNotHeld() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String earlier = fleet.setVlans(0, 10, 2);
            fleet.callsIn(60);
            fleet.checkFails = true;
            String innocent = fleet.setMtu(2000);
            fleet.callsIn(30);

            assertThat(ids(halt().passedBefore())).containsExactly(earlier);
            assertThat(commands())
                    .containsExactly(revert(innocent), revert(innocent, earlier), "retry push " + path("s0"));

            fleet.checkFails = false;
            operator.paste(halt().remedies().get(1));
            fleet.callsIn(60);
            assertThat(fleet.devices.values()).containsOnly(new StagedFleet.Config(1, 1500));
        });
    }

    @Test
    void aCheckThatFailsAgainAfterTheRevertOffersTheCommitThatHadPassed() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String earlier = fleet.setVlans(0, 10, 2);
            fleet.callsIn(60);
            fleet.checkFails = true;
            fleet.setMtu(2000);
            fleet.callsIn(30);
            Remedy checkAgain = halt().remedies().get(2);
            assertThat(halt().note()).contains("check it again");
            operator.pasteFirst();
            fleet.callsIn(10);
            operator.paste(checkAgain);
            fleet.callsIn(30);

            assertThat(commands()).startsWith(revert(earlier));
            fleet.checkFails = false;
            assertRecoversByOnePaste();
        });
    }

    @Test
    void aScriptWithAValueForEachTargetCanBeRevertedAsAWhole() throws InterruptedException {
        fleet.run(4, push -> push, () -> {
            List<String> script =
                    List.of(fleet.setVlan("s0", REFUSED), fleet.setVlan("s1", BREAKING), fleet.setVlan("s2", HARMFUL));
            fleet.callsIn(5);

            assertThat(commands())
                    .containsExactly(revert(script.get(0)), revert(script.get(2), script.get(1), script.get(0)));
        });
    }

    @Test
    void aHeldRevertIsNamedAndTheFirstRemedyFreesIt() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String earlier = fleet.setVlans(0, 10, 2);
            fleet.callsIn(60);
            fleet.setMtu(HARMFUL);
            fleet.callsIn(30);
            fleet.root().revert(earlier);

            assertThat(fleet.callsIn(30)).isEmpty();
            assertThat(ids(halt().heldCommits()))
                    .containsExactly(fleet.root().head().commit().id().toString());
            assertRecoversByOnePaste();
        });
    }

    @Test
    void aWaitingCommitIsRolledBackUntilItIsConfirmed() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.reconcilers().pause(PUSH, "olga");
            String waiting = fleet.commitWithin(600, null, edits -> edits.setField(OFFICE, "mtu", REFUSED));
            String other = fleet.setVlan("s0", 2);
            fleet.reconcilers().resume(PUSH);
            fleet.callsIn(5);
            assertThat(commands()).containsExactly("rollback " + waiting.substring(0, 12), revert(other));

            fleet.root().confirmations().confirm(waiting);
            assertThat(commands()).containsExactly(revert(other, waiting));
        });
    }

    @Test
    void aRevertThatMeetsALaterEditKeepsIt() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String bad = fleet.setVlans(0, 10, REFUSED);
            fleet.callsIn(5);
            fleet.setVlan("s9", 7);

            assertThat(commands()).startsWith(revert(bad) + " --take ours");
            operator.pasteFirst();
            fleet.callsIn(60);
            assertThat(fleet.devices.values())
                    .extracting(StagedFleet.Config::vlan)
                    .containsOnly(1, 7);
        });
    }

    @Test
    void aCommitThatAddsATargetIsTakenBackOnlyWhereItHasFailed() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String before = fleet.root().head().commit().id().toString();
            StagedFleet.commit(fleet.root(), edits -> {
                edits.setField(OFFICE, "mtu", REFUSED);
                edits.put(path("t"), node("t", 1));
            });
            fleet.callsIn(5);

            assertThat(halt().note()).contains("would remove " + path("t"));
            assertThat(commands()).containsExactly("restore " + OFFICE + " " + before.substring(0, 12));
            assertRecoversByOnePaste();
            assertThat(fleet.devices).containsKey("t");
        });
    }

    @Test
    void noRevertRemovesTheTargetOfAnotherReconciler() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            Reconciler.builder(fleet.root(), "sites", "/sites/*", Site.class)
                    .start(site -> {})
                    .close();
            StagedFleet.commit(fleet.root(), edits -> {
                edits.setField(OFFICE, "mtu", REFUSED);
                edits.put("/sites/b", Site.newBuilder().setName("b").build());
            });
            fleet.callsIn(5);

            assertThat(halt().note()).contains("would remove /sites/b");
            assertThat(halt().remedies()).extracting(Remedy::action).containsExactly("restore");
        });
    }

    @Test
    void aNewTargetThatFailsIsRetriedAndNotRemoved() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.root().put(path("t"), node("t", REFUSED));
            fleet.callsIn(5);

            assertThat(halt().note()).startsWith(path("t") + " is new or moved");
            assertThat(commands()).containsExactly("retry push " + path("t"));
        });
    }

    @Test
    void theRestOfAScriptIsRevertedAfterItsFirstCommit() throws InterruptedException {
        fleet.run(4, push -> push, () -> {
            List<String> script = IntStream.range(0, 4)
                    .mapToObj(i -> fleet.setVlan("s" + i, REFUSED))
                    .toList();
            fleet.callsIn(5);
            assertThat(operator.pasteFirst().command()).isEqualTo(revert(script.get(0)));
            fleet.callsIn(5);

            assertThat(halt().suspects()).isEmpty();
            assertThat(commands()).startsWith(revert(script.get(3), script.get(2), script.get(1)));
            assertRecoversByOnePaste();
            assertThat(fleet.reached(REFUSED)).containsExactly("s0");
        });
    }

    @Test
    void aRefusalOfAChangeThatOthersHavePassedCanBeRetried() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.duringCall = target -> {
                if (target.path().equals(path("s5"))) {
                    throw new PermanentFailure("the disk is full");
                }
            };
            String good = fleet.setMtu(2000);
            fleet.callsIn(60);
            assertThat(commands()).containsExactly(revert(good), "retry push " + path("s5"));

            fleet.duringCall = target -> {};
            operator.paste(halt().remedies().get(1));
            fleet.callsIn(30);
            assertThat(fleet.reached(2000)).hasSize(10);
        });
    }

    @Test
    void aPassInAnotherKindNeitherSuggestsARetryNorShiftsTheBlame() throws InterruptedException {
        fleet.run(4, push -> push.waves("1,100%").canaryPer("profile"), () -> {
            StagedFleet.commit(
                    fleet.root(),
                    edits -> List.of("s2", "s3").forEach(name -> edits.setField(path(name), "profile", "lab")));
            fleet.callsIn(40);
            fleet.duringCall = target -> {
                if (target.wanted().getProfile().equals("lab")
                        && target.wanted().getVlan() == 7) {
                    throw new PermanentFailure("the lab has no such VLAN");
                }
            };
            String bad = fleet.setVlans(0, 4, 7);
            fleet.callsIn(3);
            String good = fleet.commitWithin(600, PUSH, edits -> edits.setField("/profiles/lab", "mtu", 2000));
            fleet.callsIn(30);

            assertThat(ids(halt().suspects())).containsExactly(good, bad);
            assertThat(fleet.arrival(good).takenBackBy()).isNull();
            fleet.root().confirmations().rollback(good);
            fleet.callsIn(30);
            assertThat(commands()).containsExactly(revert(bad));
        });
    }

    @Test
    void aTargetThatReturnsAfterManyCommitsDoesNotHaveThemReverted() throws InterruptedException {
        fleet.run(2, push -> push, () -> {
            fleet.off.add("s1");
            for (int mtu = 2000; mtu < 2011; mtu++) {
                fleet.setMtu(mtu);
                fleet.callsIn(25);
            }
            fleet.off.clear();
            fleet.checkFails = true;
            fleet.callsIn(40);

            assertThat(halt().note()).contains("more than 10 commits");
            assertThat(commands()).containsExactly("retry push " + path("s1"));
        });
    }

    @Test
    void theRemovalOfADeadDeviceCanBeGivenUp() throws InterruptedException {
        fleet.run(4, push -> push, () -> {
            fleet.dead.add("s1");
            String removal = StagedFleet.commit(fleet.root(), edits -> edits.remove(path("s1")));
            fleet.callsIn(30);
            assertThat(commands()).containsExactly(revert(removal), "retry push " + path("s1") + " --give-up");

            operator.paste(halt().remedies().get(1));
            fleet.callsIn(5);
            assertThat(fleet.rollouts().halts()).isEmpty();
        });
    }

    @Test
    void aStopOffersTheRevertAndTheNextWave() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String commit = fleet.setMtu(2000);
            fleet.callsIn(5);
            fleet.reconcilers().stopRollouts(PUSH, "olga");

            assertThat(halt().suspects()).isEmpty();
            assertThat(commands()).containsExactly(revert(commit), "rollout push next --number 1");
        });
    }

    @Test
    void aHaltWhoseCommitIsPrunedSaysThatNoRevertHelps() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            fleet.setMtu(REFUSED);
            fleet.callsIn(5);
            IntStream.range(0, 3).forEach(i -> fleet.root().setField("/", "note", "n" + i));
            fleet.root().prune(Retention.lastCommits(1).grace(Duration.ZERO));
            fleet.root().collectGarbage();

            assertThat(halt().note()).contains("commit correct values");
            assertThat(halt().remedies()).extracting(Remedy::action).containsExactly("retry", "rollout");
        });
    }

    @Test
    void theTargetsBehindAFailingCanaryNameItAndTheTimeOut() throws InterruptedException {
        fleet.run(10, push -> push, () -> {
            String bad = fleet.setVlan("s0", BREAKING);
            fleet.callsIn(2);
            StagedFleet.commit(fleet.root(), edits -> edits.setField(path("s5"), "password", "new"));
            fleet.callsIn(2);

            assertThat(fleet.status("s5").held())
                    .matches("waits for its wave, after wave 1 of roll-out 1, which waits for " + path("s0")
                            + " until 2026-\\S+Z; that target is failing with commit " + bad.substring(0, 12) + ", .*");
        });
    }

    @Test
    void peopleSeeThePositionsOfTheSizesHoweverManyWavesTheseTake() throws InterruptedException {
        fleet.run(10, push -> push.waves("1,100%").tolerate(1), () -> {
            fleet.setMtu(HARMFUL);
            fleet.callsIn(15);
            for (int i = 0; i < 2; i++) {
                fleet.reconcilers().retryAll(PUSH);
                fleet.callsIn(15);
            }
            Rollout rollout = fleet.rollouts().open().get(0);

            assertThat(rollout.wave()).isEqualTo(3);
            assertThat(rollout.steps())
                    .containsExactly(
                            new Rollout.Step(1, 1, 0, 1, null, true), new Rollout.Step(2, 9, 0, 0, null, false));
        });
    }

    private void assertRecoversByOnePaste() {
        operator.pasteFirst();
        fleet.callsIn(60);
        assertThat(fleet.rollouts().halts()).isEmpty();
        assertThat(fleet.reconcilers().status(PUSH).hasArrived()).isTrue();
        assertThat(fleet.devices.values()).containsOnly(new StagedFleet.Config(1, 1500));
    }

    private RolloutHalt halt() {
        assertThat(fleet.rollouts().halts()).hasSize(1);
        return fleet.rollouts().halts().get(0);
    }

    private List<String> commands() {
        return halt().remedies().stream().map(Remedy::command).toList();
    }

    private static String revert(String... commits) {
        return Stream.of(commits).map(id -> id.substring(0, 12)).collect(Collectors.joining(" ", "revert ", ""));
    }

    private static List<String> ids(List<CommitSummary> commits) {
        return commits.stream().map(each -> each.commit().toString()).toList();
    }
}
