package io.revtree.internal.workflow.reconciler.plan;

import static io.revtree.internal.workflow.reconciler.plan.ModelFleet.DEADLY;
import static io.revtree.internal.workflow.reconciler.plan.ModelFleet.HARMFUL;
import static io.revtree.internal.workflow.reconciler.plan.ModelFleet.HARMFUL_FOR_Y;
import static io.revtree.internal.workflow.reconciler.plan.ModelFleet.KINDS;
import static io.revtree.internal.workflow.reconciler.plan.ModelFleet.REFUSED;
import static io.revtree.internal.workflow.reconciler.plan.ModelFleet.hosts;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of roll-outs, each by one case among twenty hosts with the waves 1,10%,100%. */
class PlannerTest {

    private static final List<String> ALL = hosts(0, 20);
    private static final List<String> CANARY = hosts(0, 1);

    private ModelFleet fleet = fleet(1, 0, false);

    private static ModelFleet fleet(int rings, int tolerance, boolean excusesAbsent) {
        return new ModelFleet(20, rings, "1,10%,100%", tolerance, excusesAbsent);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "1/"})
    void aChangeReachesOneThenATenthThenTheRest(String value) {
        fleet.set(ALL, "a", value);
        assertThat(fleet.run()).containsExactly(1, 1, 18);
    }

    @Test
    void eachValueOfOneCommitMeetsItsOwnCanary() {
        fleet.commit(() -> {
            fleet.edit(hosts(0, 12), "a", "1");
            fleet.edit(hosts(12, 20), "a", HARMFUL);
        });
        fleet.run();
        assertThat(fleet.with(HARMFUL)).containsExactly("h012");
    }

    @ParameterizedTest
    @CsvSource({"b, !harmful", "a, !harmful/"})
    void aCommitThatWaitsBehindAWiderOneMeetsItsOwnCanary(String field, String value) {
        fleet.set(ALL, "a", "1/");
        fleet.set(hosts(10, 20), field, value);
        fleet.run();
        assertThat(fleet.with(HARMFUL)).containsExactly("h010");
    }

    @Test
    void theCommitsOfAScriptAreOneRollout() {
        ALL.forEach(host -> fleet.set(List.of(host), "a", HARMFUL + host));
        assertThat(fleet.run()).containsExactly(1);
    }

    @Test
    void aCommitWithAnotherPlaceAtEachHostIsStagedAsAWhole() {
        fleet.commit(() -> ALL.forEach(host -> fleet.edit(List.of(host), host, "1")));
        assertThat(fleet.run()).containsExactly(1, 1, 18);
    }

    @Test
    void repetitionsAreStaged() {
        fleet.retry(ALL);
        assertThat(fleet.run()).containsExactly(1, 1, 18);
    }

    @Test
    void aMemberThatChangesBeforeItsCallLeavesTheWave() {
        fleet.set(ALL, "a", "1");
        fleet.wave();
        fleet.wave();
        fleet.open(0);
        fleet.set(hosts(3, 20), "b", HARMFUL);
        assertThat(fleet.wave()).containsExactly("h002");
    }

    @Test
    void aHaltHoldsOnlyItsChangesAndPlaces() {
        fleet.set(hosts(0, 5), "a", REFUSED);
        fleet.run();
        fleet.set(hosts(5, 7), "a", "1");
        fleet.set(hosts(7, 20), "b", "1");
        fleet.run();
        assertThat(fleet.behind()).isEqualTo(hosts(1, 7));
    }

    @Test
    void aHaltCountsTheLaterFailuresOfItsWave() {
        fleet = new ModelFleet(20, 1, "3,100%", 0, false);
        fleet.set(ALL, "a", "1");
        fleet.open(0);
        hosts(0, 3).forEach(host -> fleet.planner().handle(host, RolloutEvent.OfDevice.CALL_BEGAN));
        for (String host : hosts(0, 3)) {
            fleet.planner().handle(host, RolloutEvent.OfDevice.CALL_REFUSED);
            fleet.planner().updateHalts();
        }
        assertThat(fleet.state.halts()).extracting(Halt::reason).containsExactly("3 targets failed");
    }

    @Test
    void ofTwoBlockersTheOneGoesFirstThatTakesNoFailedValue() {
        fleet.commit(() -> {
            fleet.edit(hosts(0, 2), "a", REFUSED);
            fleet.edit(hosts(0, 2), "b", "1/");
        });
        fleet.planner()
                .handle(
                        "h000",
                        new RolloutEvent.FailedEarlier(
                                Failure.Cause.CHECK_FAILED,
                                Failure.Handling.BLOCKING,
                                change -> change.place().equals("b")));
        fleet.planner()
                .handle(
                        "h001",
                        new RolloutEvent.FailedEarlier(
                                Failure.Cause.CHECK_FAILED,
                                Failure.Handling.BLOCKING,
                                change -> change.place().equals("a")));
        assertThat(fleet.wave()).containsExactly("h001");
    }

    @Test
    void aToleratedFailureHoldsNothing() {
        fleet = fleet(1, 1, false);
        fleet.commit(() -> {
            fleet.edit(ALL, "a", "1");
            fleet.edit(hosts(1, 2), "a", REFUSED);
        });
        fleet.run();
        assertThat(fleet.behind()).isEmpty();
        assertThat(fleet.state.halts()).isEmpty();
    }

    @Test
    void noToleranceCoversTheCanaryOfASharedValue() {
        fleet = fleet(1, 5, false);
        fleet.commit(() -> {
            fleet.edit(ALL, "b", "1");
            fleet.edit(hosts(8, 16), "a", REFUSED);
        });
        fleet.run();
        assertThat(fleet.with(REFUSED)).containsExactly("h008");
    }

    @Test
    void theCheckGetsTheMembersAndThoseThatPassedWithTheirChanges() {
        fleet.set(hosts(0, 10), "a", "1");
        fleet.set(hosts(19, 20), "b", "1");
        fleet.wave();
        fleet.open();
        assertThat(fleet.state.targetsToCheck()).isEqualTo(hosts(0, 10));
    }

    @Test
    void aRevertNeedsNoWaveAtTheCanaryAndEndsItsWave() {
        fleet.set(ALL, "a", HARMFUL);
        fleet.open();
        fleet.revert();
        assertThat(fleet.behind()).isEmpty();
        assertThat(fleet.state.hasOpenWave()).isFalse();
    }

    @Test
    void theRevertOfOneOfTwoChangesDoesNotWaitForTheSoak() {
        fleet.set(ALL, "b", "1");
        fleet.set(ALL, "a", HARMFUL);
        fleet.open();
        fleet.revert();
        fleet.open();
        assertThat(fleet.with(HARMFUL)).isEmpty();
        assertThat(fleet.state.lastWave()).isOne();
    }

    @Test
    void aRollbackSkipsTheWavesOnlyWithoutAnotherChange() {
        fleet.set(ALL, "a", "1");
        fleet.run();
        fleet.switchOff(CANARY);
        fleet.rollBack();
        fleet.set(CANARY, "b", "1");
        fleet.switchOn(CANARY);
        assertThat(fleet.behind()).isEqualTo(CANARY);
    }

    @Test
    void aGoodChangeThatSharedAFailedCheckGoesOnAfterTheRevert() {
        fleet.set(hosts(0, 12), "a", "1");
        fleet.set(hosts(12, 20), "b", HARMFUL);
        fleet.run();
        fleet.revert();
        fleet.run();
        assertThat(fleet.behind()).isEmpty();
    }

    @Test
    void theRescueOfTheCanaryFreesNoBadValue() {
        fleet.set(ALL, "a", HARMFUL);
        fleet.run();
        fleet.set(CANARY, "a", "1");
        fleet.run();
        assertThat(fleet.with(HARMFUL)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRescueOfTheCanaryProvesNothingForTheRestOfAScript(boolean hasHalted) {
        fleet = new ModelFleet(20, 1, "1,100%", 0, false);
        for (String host : ALL) {
            fleet.set(List.of(host), "a", HARMFUL + host);
            fleet.open();
        }
        if (hasHalted) {
            fleet.close();
        }
        fleet.set(CANARY, "a", "1");
        fleet.run();
        assertThat(fleet.with(HARMFUL)).containsExactly("h001");
    }

    @Test
    void aCanaryThatPassesWithAnOverrideDoesNotProveItsFailedValue() {
        fleet = new ModelFleet(20, 1, "1,100%", 0, false);
        fleet.set(ALL, "a", "1");
        fleet.open();
        fleet.set(CANARY, "b", "overrides a");
        fleet.planner().waves().close("ill");
        fleet.retry(CANARY);
        assertThat(fleet.run()).containsExactly(1, 1, 18);
    }

    @Test
    void aCorrectionThatComesWithAnOverrideGetsAnotherCanary() {
        fleet = new ModelFleet(20, 1, "1,100%", 0, false);
        fleet.set(ALL, "a", HARMFUL);
        fleet.run();
        fleet.commit(() -> {
            fleet.edit(ALL, "a", "1");
            fleet.edit(CANARY, "b", "overrides a");
        });
        assertThat(fleet.run()).containsExactly(1, 1, 18);
    }

    /** Opens the last wave of a change, which has 18 hosts. */
    private void openLastWave() {
        fleet.set(ALL, "a", "1");
        fleet.wave();
        fleet.wave();
        fleet.open();
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "true, 2/", "false, 2", "false, 2/"})
    void theHostsOfAFailedOrInterruptedWaveRecoverInGrowingWaves(boolean hasFailed, String correction) {
        openLastWave();
        if (hasFailed) {
            fleet.planner().waves().close("ill");
        }
        fleet.commit(() -> {
            fleet.edit(ALL, "a", correction);
            fleet.edit(ALL, "b", "may override a");
        });
        assertThat(fleet.run()).hasSizeLessThanOrEqualTo(5);
        assertThat(fleet.behind()).isEmpty();
    }

    @Test
    void theRescueOfAWholeWaveGoesInGrowingWaves() {
        fleet = new ModelFleet(20, 1, "1,50%,100%", 0, false);
        fleet.set(ALL, "a", "1");
        fleet.wave();
        fleet.open();
        fleet.planner().waves().close("ill");
        fleet.set(hosts(1, 10), "b", "overrides a");
        assertThat(fleet.run()).startsWith(1, 4, 4);
    }

    @Test
    void aRecoveryWithAnOverrideProvesNothingForHostsWithoutIt() {
        fleet = new ModelFleet(20, 1, "1,100%", 0, false);
        fleet.set(ALL, "a", "1");
        fleet.wave();
        fleet.open();
        fleet.planner().waves().close("ill");
        fleet.commit(() -> {
            fleet.edit(ALL, "a", "2");
            fleet.edit(hosts(1, 10), "b", "overrides a");
        });
        assertThat(fleet.wave()).containsExactly("h001");
        assertThat(fleet.wave()).isEqualTo(hosts(2, 10));
        assertThat(fleet.wave()).containsExactly("h010");
    }

    @Test
    void aRescueDuringTheSoakReachesTheCanaryAlone() {
        fleet.set(ALL, "a", "1");
        fleet.open();
        fleet.set(CANARY, "b", "overrides a");
        fleet.planner().waves().close("ill");
        fleet.run();
        assertThat(fleet.behind()).isEqualTo(hosts(1, 20));
    }

    @Test
    void theCheckGetsNoPassedTargetThatWaitsForItsRemoval() {
        fleet.set(ALL, "a", "1");
        fleet.wave();
        fleet.open();
        fleet.commit(() -> fleet.tree.remove("h000"));
        assertThat(fleet.state.targetsToCheck()).containsExactly("h001");
    }

    @Test
    void aScriptWaitsForTheRemovalOfItsCanary() {
        fleet.script(ALL, "a", "1");
        fleet.commit(() -> fleet.tree.remove("h000"));
        assertThat(fleet.wave()).isEqualTo(CANARY);
        fleet.run();
        assertThat(fleet.behind()).isEmpty();
    }

    @Test
    void aScriptThatRunsInEveryWaveStarvesNoOtherChange() {
        for (int run = 0; run < 8; run++) {
            for (String host : hosts(0, 3)) {
                fleet.set(List.of(host), "a", run + "/");
            }
            fleet.close();
            fleet.open();
            fleet.set(hosts(3, 20), "b", "1");
        }
        assertThat(fleet.behind()).isSubsetOf(hosts(0, 3));
    }

    @Test
    void aPartialCorrectionIsNotTheCanaryOfTheRestOfAScript() {
        fleet = new ModelFleet(20, 1, "1,100%", 0, false);
        for (String host : ALL) {
            fleet.set(List.of(host), "a", HARMFUL + host);
            fleet.wave();
        }
        List.of("h002", "h001", "h000").forEach(host -> fleet.set(List.of(host), "a", "1/"));
        fleet.run();
        assertThat(fleet.with(HARMFUL)).containsExactly("h003");
    }

    @Test
    void theCorrectionsOfAScriptAreOneRollout() {
        fleet.commit(() -> {
            fleet.edit(ALL, "a", "1/");
            fleet.edit(hosts(19, 20), "a", HARMFUL);
        });
        fleet.run();
        hosts(2, 20).forEach(host -> fleet.set(List.of(host), "a", "2/"));
        assertThat(fleet.run()).containsExactly(1, 1, 16);
    }

    @Test
    void aCommitForTheFailedTargetAloneReachesIt() {
        fleet.set(ALL, "a", REFUSED);
        fleet.run();
        fleet.set(ALL, "c", "1");
        assertThat(fleet.run()).isEmpty();
        fleet.set(CANARY, "b", "1");
        assertThat(fleet.wave()).isEqualTo(CANARY);
    }

    @Test
    void aRetryTriesTheFailedTargetAndNoOther() {
        fleet.set(ALL, "a", HARMFUL);
        fleet.run();
        fleet.retry(CANARY);
        assertThat(fleet.run()).containsExactly(1);
        assertThat(fleet.with(HARMFUL)).isEqualTo(CANARY);
    }

    @Test
    void aChangeThatSharesADeadCanaryWaitsForAnAdmin() {
        fleet.set(ALL, "b", "1");
        fleet.set(ALL, "a", DEADLY);
        fleet.run();
        fleet.revert();
        assertThat(fleet.run()).isEmpty();
        fleet.planner().waves().skip(1);
        assertThat(fleet.run()).containsExactly(1, 18);
    }

    @Test
    void skippingOneRolloutProvesNothingForAnother() {
        fleet.set(ALL, "b", "1");
        fleet.set(ALL, "a", REFUSED);
        fleet.run();
        fleet.planner().waves().skip(1);
        assertThat(fleet.state.passed().counts())
                .containsKey(PendingChangeGroup.ofValue(Change.of(Change.Kind.FIELD, "b", "b", "1")))
                .doesNotContainKey(PendingChangeGroup.ofValue(Change.of(Change.Kind.FIELD, "a", "a", REFUSED)));
    }

    @Test
    void aSilentCanaryThatReturnsWithAnotherValueEndsItsHalt() {
        fleet.set(ALL, "a", "1");
        fleet.open();
        fleet.switchOff(CANARY);
        fleet.set(CANARY, "a", "2");
        fleet.run();
        assertThat(fleet.behind()).hasSize(19);
        fleet.switchOn(CANARY);
        fleet.run();
        assertThat(fleet.behind()).isEmpty();
    }

    @Test
    void aSharedValueWaitsUntilItsOverriddenCanaryIsBack() {
        fleet.set(ALL, "a", "1");
        fleet.open();
        fleet.switchOff(CANARY);
        fleet.set(CANARY, "a", "0");
        assertThat(fleet.run()).isEmpty();
        fleet.switchOn(CANARY);
        assertThat(fleet.run()).containsExactly(1, 1, 17);
    }

    @Test
    void aLostCanaryHoldsOnlyTheScriptOfItsAuthor() {
        fleet.script(hosts(0, 3), "a", DEADLY);
        fleet.run();
        fleet.set(CANARY, "a", "0");
        fleet.set(hosts(3, 20), "a", "1");
        fleet.run();
        assertThat(fleet.behind()).isEqualTo(hosts(1, 3));
    }

    @Test
    void aTargetThatHasRecoveredLeavesItsHalt() {
        fleet = new ModelFleet(20, 1, "2,100%", 0, false);
        fleet.set(ALL, "a", "1/");
        fleet.open();
        fleet.planner().waves().close("ill");
        fleet.switchOff(hosts(0, 2));
        fleet.set(hosts(0, 2), "a", "0");
        fleet.switchOn(CANARY);
        assertThat(fleet.state.halts()).flatMap(Halt::targets).containsExactly("h001");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1"})
    void aValueThatIsWithdrawnInItsSoakAndCommittedAgainWaitsForItsCanary(String meanwhile) {
        fleet.set(ALL, "a", DEADLY);
        fleet.open();
        fleet.set(ALL, "a", meanwhile);
        fleet.run();
        assertThat(fleet.behind()).isEmpty();
        fleet.set(ALL, "a", DEADLY);
        fleet.run();
        assertThat(fleet.with(DEADLY)).isEqualTo(CANARY);
    }

    @Test
    void aRestartEndsTheFreedomOfTargets() {
        fleet.set(ALL, "a", "1");
        ALL.forEach(host -> fleet.planner().handle(host, RolloutEvent.OfAdmin.FREED));
        fleet.planner().restart();
        assertThat(fleet.run()).containsExactly(1, 1, 18);
    }

    @Test
    void theWayBackNeedsNoWaveAfterARestart() {
        fleet.set(ALL, "a", HARMFUL);
        fleet.run();
        fleet.switchOff(CANARY);
        fleet.revert();
        fleet.planner().restart();
        assertThat(fleet.state.targets()).singleElement().matches(RolloutTarget::isFree);
    }

    @Test
    void aChangeThatComesDuringTheSoakDoesNotPassWithTheWave() {
        fleet.set(CANARY, "a", "1");
        fleet.open();
        fleet.set(CANARY, "b", "2");
        assertThat(fleet.planner().waves().close(null)).isTrue();
        assertThat(fleet.state.targets())
                .flatExtracting(RolloutTarget::changes)
                .extracting(Change::place)
                .containsExactly("b");
    }

    @Test
    void aWaveWithoutACallHasPassedNothing() {
        fleet.set(ALL, "a", "1");
        fleet.open(0);
        assertThat(fleet.planner().waves().close(null)).isFalse();
        assertThat(fleet.run()).containsExactly(1, 1, 18);
    }

    @Test
    void skippingASoakPassesTheCanaryAndSkippingNothingSaysSo() {
        fleet.set(ALL, "a", "1");
        fleet.open();
        assertThat(fleet.planner().waves().skip(2)).isFalse();
        assertThat(fleet.planner().waves().skip(1)).isTrue();
        assertThat(fleet.state.targets()).map(RolloutTarget::path).containsExactlyElementsOf(hosts(1, 20));
        assertThat(fleet.state.rollouts())
                .flatExtracting(RolloutRecord::waves)
                .extracting(RolloutRecord.Tally::passed)
                .containsExactly(1L);
    }

    @Test
    void skippingAHaltDoesNotPassACanaryThatHasRefusedTheChange() {
        fleet.set(ALL, "a", REFUSED);
        fleet.run();
        assertThat(fleet.planner().waves().skip(1)).isTrue();
        assertThat(fleet.state.halts()).isEmpty();
        assertThat(fleet.state.target("h000")).matches(canary -> canary.hasFailed(Failure.Cause.REFUSED));
    }

    @Test
    void aRetryDoesNotEndTheStopOfAnAdmin() {
        fleet.set(ALL, "a", "1");
        fleet.wave();
        fleet.planner().stop(1, "stopped by anna");
        fleet.planner().retry(host -> true);
        assertThat(fleet.run()).isEmpty();
        fleet.planner().endHalts();
        fleet.run();
        assertThat(fleet.behind()).isEmpty();
    }

    @Test
    void theOutputOfAFailedCheckIsForgottenForANewSecret() {
        fleet.set(ALL, "a", HARMFUL);
        fleet.run();
        fleet.planner().redact("removed");
        assertThat(fleet.state.halts()).extracting(Halt::error).containsExactly("removed");
    }

    @Test
    void changesNameNoCommitAfterAResetOfTheBranch() {
        fleet.set(CANARY, "a", "1");
        fleet.planner().forgetCommits();
        assertThat(fleet.state.targets())
                .flatExtracting(RolloutTarget::changes)
                .extracting(Change::commit)
                .containsExactly(0L);
    }

    @Test
    void aReadThatACallRevealsPassesWithIt() {
        fleet.set(CANARY, "a", "1");
        fleet.open();
        fleet.set(CANARY, "b", "2");
        fleet.set(CANARY, "c", "3");
        fleet.planner()
                .handle(
                        "h000",
                        new RolloutEvent.AlsoSent(Set.of(
                                Change.of(Change.Kind.FIELD, "b", "b", "2").id())));
        assertThat(fleet.state.targets())
                .flatExtracting(target -> target.stage().sent())
                .extracting(Change::place)
                .containsExactly("a", "b");
    }

    @Test
    void absentHostsHoldNothingAndReturnThroughTheSizes() {
        fleet.switchOff(hosts(0, 19));
        fleet.set(ALL, "a", "1");
        assertThat(fleet.run()).containsExactly(1);
        fleet.switchOn(ALL);
        assertThat(fleet.behind()).hasSize(18);
        assertThat(fleet.run()).containsExactly(18);
    }

    @Test
    void aLaterEditIsNotTheCanaryOfAScriptForAbsentHosts() {
        fleet = new ModelFleet(20, 1, "1,100%", 0, false);
        fleet.switchOff(hosts(1, 20));
        hosts(1, 20).forEach(host -> fleet.set(List.of(host), "a", HARMFUL + host));
        fleet.set(CANARY, "a", "1");
        fleet.run();
        fleet.switchOn(ALL);
        fleet.run();
        assertThat(fleet.with(HARMFUL)).hasSize(1);
    }

    @Test
    void anAbsentHostKeepsNoProofForALaterCommit() {
        fleet.switchOff(CANARY);
        fleet.set(ALL, "a", "1/");
        fleet.run();
        fleet.set(hosts(1, 20), "a", HARMFUL + "/");
        assertThat(fleet.run()).containsExactly(1);
    }

    @ParameterizedTest
    @CsvSource({"false, 10", "true, 0"})
    void theNextRingWaitsForAnAbsentHostUnlessThatIsExcused(boolean excuses, int behind) {
        fleet = fleet(2, 0, excuses);
        fleet.switchOff(CANARY);
        fleet.set(ALL, "a", "1");
        fleet.run();
        assertThat(fleet.behind()).hasSize(behind);
    }

    @Test
    void anAbsentHostDoesNotHoldAnotherCommitInTheNextRing() {
        fleet = fleet(2, 0, false);
        fleet.switchOff(CANARY);
        fleet.set(CANARY, "a", "1");
        fleet.set(hosts(1, 2), "a", "2");
        assertThat(fleet.run()).containsExactly(1);
    }

    @Test
    void aHostThatIsNotInstalledHoldsTheNextRingOnlyForItsLaterChanges() {
        fleet = fleet(2, 0, false);
        fleet.switchOff(hosts(20, 21));
        fleet.set(hosts(20, 21), "a", "1");
        fleet.set(hosts(1, 2), "a", "1");
        fleet.set(hosts(21, 22), "b", "1");
        fleet.run();
        assertThat(fleet.behind()).isEmpty();
        hosts(20, 22).forEach(host -> fleet.set(List.of(host), "c", "1"));
        fleet.run();
        assertThat(fleet.behind()).containsExactly("h021");
    }

    @Test
    void eachKindGetsOneCanaryWhileTheTriedKindsGoOn() {
        fleet = new ModelFleet(20, 1, "1,100%", 0, false).withKinds("w", "w", "x", "y");
        fleet.set(ALL, "a", "1");
        assertThat(fleet.run()).containsExactly(1, 11, 8);
    }

    @Test
    void aHostIsTheCanaryOfAllItsKinds() {
        fleet = new ModelFleet(5, 1, "1,100%", 0, false).withKinds("w", "xy", "x", "wy", "w");
        fleet.set(hosts(0, 5), "a", "1");
        fleet.wave();
        assertThat(fleet.wave()).containsExactly("h001", "h004");
        assertThat(fleet.wave()).containsExactly("h002", "h003");
    }

    @Test
    void aPassCountsForTheKindsThatTheHostHadInItsCall() {
        fleet = new ModelFleet(20, 1, "1,100%", 0, false).withKinds("x", "y");
        fleet.set(ALL, "a", HARMFUL_FOR_Y);
        fleet.open();
        fleet.set(CANARY, KINDS, "y");
        fleet.close();
        assertThat(fleet.wave()).hasSize(11);
    }

    @Test
    void anAbsentKindHoldsNobodyAndReturnsThroughOneCanary() {
        fleet = new ModelFleet(20, 1, "1,100%", 0, false).withKinds("x", "x", "x", "y");
        List<String> absent = List.of("h003", "h007", "h011", "h015", "h019");
        fleet.switchOff(absent);
        fleet.set(ALL, "a", "1");
        assertThat(fleet.run()).containsExactly(1, 14);
        fleet.switchOn(absent);
        assertThat(fleet.behind()).hasSize(4);
        assertThat(fleet.run()).containsExactly(4);
    }

    @Test
    void noToleranceCoversTheCanaryOfAKind() {
        fleet = new ModelFleet(20, 1, "1,100%", 3, false).withKinds("x", "y");
        fleet.set(ALL, "a", "1");
        fleet.wave();
        fleet.open(0);
        fleet.planner().handle("h001", RolloutEvent.OfDevice.CALL_BEGAN);
        fleet.planner().handle("h001", RolloutEvent.OfDevice.CALL_REFUSED);
        fleet.planner().updateHalts();
        assertThat(fleet.state.halts()).flatMap(Halt::targets).containsExactly("h001");
    }

    @Test
    void theHostsOfAFailedWaveRecoverInGrowingWavesInEachKind() {
        fleet = new ModelFleet(20, 1, "1,100%", 0, false).withKinds("x", "y");
        openLastWave();
        fleet.planner().waves().close("ill");
        fleet.commit(() -> {
            fleet.edit(ALL, "a", "2");
            fleet.edit(ALL, "b", "may override a");
        });
        assertThat(fleet.run()).hasSizeLessThanOrEqualTo(5);
        assertThat(fleet.behind()).isEmpty();
    }

    @Test
    void aNewHostIsTheCanaryOnlyIfNoSoundOneIsPresent() {
        fleet.switchOff(ALL);
        fleet.set(hosts(0, 21), "a", "1");
        assertThat(fleet.wave()).containsExactly("h020");
    }

    @Test
    void aNewHostIsNotTheCanaryOfItsKind() {
        fleet = new ModelFleet(20, 1, "1,100%", 0, false).withKinds("x", "y");
        fleet.set(hosts(20, 21), KINDS, "y");
        fleet.set(hosts(0, 21), "a", HARMFUL_FOR_Y);
        fleet.run();
        assertThat(fleet.with(HARMFUL_FOR_Y)).contains("h001").doesNotContain("h020");
    }

    @Test
    void theHaltOfANewHostHoldsOtherAdditionsAndSurvivesFurtherFailures() {
        fleet.set(hosts(20, 21), "b", REFUSED);
        fleet.run();
        fleet.set(hosts(21, 22), "b", "1");
        fleet.set(hosts(0, 22), "a", "1");
        assertThat(fleet.run()).containsExactly(1, 2, 17, 1);
        assertThat(fleet.behind()).containsExactly("h021");
        assertThat(fleet.state.halts()).extracting(Halt::number).containsExactly(1L);
    }

    @Test
    void aNewHostSharesNoCheckWithOthers() {
        fleet.set(hosts(20, 21), "b", HARMFUL);
        fleet.set(ALL, "a", "1");
        fleet.run();
        assertThat(fleet.behind()).isEmpty();
    }

    @Test
    void aFailedNewHostHoldsNoRingThroughOtherNewOnes() {
        fleet = fleet(3, 0, false);
        fleet.set(hosts(22, 23), "b", REFUSED);
        fleet.run();
        fleet.retry(hosts(22, 23));
        fleet.set(hosts(19, 23), "a", "1");
        assertThat(fleet.wave()).containsExactly("h019");
    }

    @Test
    void steadyCommitsInOneRingStarveNoOther() {
        fleet = fleet(2, 0, false);
        fleet.set(ALL, "a", "1");
        for (int i = 0; i < 10; i++) {
            fleet.open();
            fleet.set(CANARY, "b", "v" + i);
            fleet.close();
        }
        assertThat(fleet.behind()).isEqualTo(CANARY);
    }
}
