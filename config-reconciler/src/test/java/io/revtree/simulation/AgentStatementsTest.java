package io.revtree.simulation;

import static io.revtree.simulation.StagedFleet.PUSH;
import static io.revtree.simulation.StagedFleet.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.campus.Switch;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.ledger.LedgerProtos.Alarm;
import io.revtree.reconciler.Reconciler;
import io.revtree.simulation.ServedFleet.FetchedCall;
import io.revtree.status.TargetStatus.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The check of the records against the statements of agents, in simulated time. */
class AgentStatementsTest {
    private static final AgentStatement FOREIGN = AgentStatement.parse("number=7&commit=" + "a".repeat(64));

    private final StagedFleet tree = new StagedFleet();
    private final ServedFleet fleet = new ServedFleet(tree);

    private @Nullable FetchedCall ask(String name, AgentStatement statement) {
        return fleet.await(1, name, 2, 0, false, statement);
    }

    private FetchedCall apply(String name, AgentStatement statement) {
        FetchedCall call = Objects.requireNonNull(ask(name, statement), "no call");
        assertThat(fleet.report(0, call, 0)).isTrue();
        return call;
    }

    private FetchedCall change(int vlan) {
        tree.setVlan("s0", vlan);
        return fleet.apply(0, "s0");
    }

    private void assertNoCall(String name, AgentStatement statement, State state) {
        fleet.rest(1); // a server that lags would only notice at the next request
        assertThat(ask(name, statement)).isNull();
        assertThat(tree.status(name).state()).isEqualTo(state);
    }

    private List<Alarm> alarms() {
        return Bridge.CORE.events(tree.root()).alarms(PUSH);
    }

    @Test
    void aRestoredTreeSendsNothingUntilARetryAndRaisesOneAlarm() throws InterruptedException {
        fleet.run(2, push -> push, () -> {
            tree.setVlan("s0", 2);
            var dump = fleet.dump();
            tree.setMtu(1600);
            AgentStatement due = fleet.apply(0, "s0").named();
            AgentStatement applied = fleet.apply(0, "s1").named();
            fleet.restore(dump);

            assertNoCall("s0", due, State.DRIFTED);
            assertNoCall("s1", applied, State.DRIFTED);
            String commit = tree.setMtu(1700);
            assertThat(fleet.await(0, "s0", 2, 0, true))
                    .as("a lost file, without a statement")
                    .isNull();
            assertThat(tree.arrival(commit).isComplete()).isFalse();
            assertThat(tree.arrival(commit).halted()).isEqualTo(2);
            assertThat(tree.reconcilers().halted()).containsExactly(PUSH);
            assertThat(tree.reconcilers().status(PUSH).drifted()).isEqualTo(2);
            assertThat(tree.reconcilers().status(PUSH).due()).isZero();
            assertThat(alarms()).hasSize(1);

            assertThat(tree.reconcilers().retryAll(PUSH)).isEqualTo(2);
            FetchedCall call = apply("s1", applied);
            assertThat(call.is("certain")).isFalse();
            assertNoCall("s1", call.named(), State.APPLIED);
        });
    }

    @Test
    void aRetryBeforeTheAgentReturnsLastsUntilAReportAndNoLonger() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            tree.reconcilers().retry(PUSH, "/");
            assertThat(ask("s0", FOREIGN)).as("an answer that is lost").isNotNull();
            fleet.rest(ServedFleet.CALL_SECONDS + 6);
            apply("s0", FOREIGN);
            assertThat(alarms()).isEmpty();
            assertNoCall("s0", FOREIGN, State.DRIFTED);
        });
    }

    @Test
    void aCallOfACopyWithTheSameNumberIsUnknown() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            assertNoCall("s0", change(2).named("commit=" + FOREIGN.commit()), State.DRIFTED);
            assertThat(alarms()).hasSize(1);
        });
    }

    @Test
    void aRestoredHostHasDriftedUntilTheNextChange() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            AgentStatement old = change(2).named();
            change(3);
            assertNoCall("s0", old, State.DRIFTED);
            tree.setVlan("s0", 4);
            assertThat(apply("s0", old).is("certain")).isFalse();
            assertThat(alarms()).isEmpty();
        });
    }

    @Test
    void aReinstalledHostHasDriftedUnlikeAnUpgradedOrAForgetfulOne() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            AgentStatement blank = AgentStatement.parse("lasting=true");
            assertNoCall("s0", blank, State.APPLIED);
            tree.setVlan("s0", 2);
            apply("s0", blank);
            assertNoCall("s0", AgentStatement.parse("process=a"), State.APPLIED);
            assertNoCall("s0", blank, State.DRIFTED);
        });
    }

    @Test
    void aChangedFileIsDriftUntilItIsMendedOrLostAndCostsOneWrite() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            FetchedCall call = change(2);
            assertNoCall("s0", call.named("changed=true"), State.DRIFTED);
            byte[] records = tree.state.ref(Instance.RECORDS);
            assertNoCall("s0", call.named("changed=true"), State.DRIFTED);
            assertThat(tree.state.ref(Instance.RECORDS)).isEqualTo(records);
            assertNoCall("s0", call.named(), State.APPLIED);
            assertNoCall("s0", call.named("changed=true"), State.DRIFTED);
            assertThat(fleet.await(1, "s0", 2, 0, true, call.named("changed=true")))
                    .isNotNull();
        });
    }

    @Test
    void anAgentThatDoesLessGetsNoCallUntilItIsCorrected() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            tree.setVlan("s0", 2);
            FetchedCall call = apply("s0", AgentStatement.parse("effects=3"));
            assertNoCall("s0", AgentStatement.NONE, State.APPLIED);
            assertNoCall("s0", AgentStatement.parse("effects=2"), State.DRIFTED);
            assertThat(tree.status("s0").error()).contains("without its --out");
            assertNoCall("s0", call.named("effects=3"), State.APPLIED);

            String commit = tree.setVlan("s0", 3);
            assertNoCall("s0", call.named("effects=1"), State.RETRYING);
            tree.reconcilers().retry(PUSH, "/");
            tree.reconcilers().retryAll(PUSH);
            assertNoCall("s0", call.named("effects=1"), State.RETRYING);
            assertThat(tree.status("s0").error()).contains("without its program");
            assertThat(tree.arrival(commit).isComplete()).isFalse();

            fleet.rest(30);
            assertNoCall("s0", apply("s0", call.named("effects=3")).named("effects=3"), State.APPLIED);
        });
    }

    @Test
    void aCanaryWhoseAgentDoesLessPassesNoWave() throws InterruptedException {
        fleet.run(2, push -> push.waves("1,100%"), () -> {
            tree.setVlan("s0", 2);
            FetchedCall call = apply("s0", AgentStatement.parse("effects=3"));

            tree.setMtu(1600);

            assertNoCall("s0", call.named("effects=1"), State.RETRYING);
            assertThat(ask("s1", AgentStatement.NONE)).isNull();
        });
    }

    @Test
    void aRetryOfItsPathAcceptsAnAgentThatDoesLessAndOneThatDoesMoreHasDrifted() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            tree.setVlan("s0", 2);
            apply("s0", AgentStatement.parse("effects=3"));

            tree.reconcilers().retry(PUSH, path("s0"));
            FetchedCall call = apply("s0", AgentStatement.parse("effects=1"));

            assertNoCall("s0", call.named("effects=1"), State.APPLIED);
            assertNoCall("s0", call.named("effects=3"), State.DRIFTED);
        });
    }

    @Test
    void twoAgentsAreReportedUnlikeARestart() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            FetchedCall call = change(2);
            assertNoCall("s0", call.named("process=a"), State.APPLIED);
            assertNoCall("s0", call.named("process=b"), State.APPLIED);
            assertNoCall("s0", call.named("process=a"), State.DRIFTED);
            assertNoCall("s0", call.named("process=b"), State.DRIFTED);
            assertThat(tree.status("s0").error()).startsWith("two agents");

            tree.reconcilers().retryAll(PUSH);
            assertNoCall("s0", apply("s0", call.named("process=a")).named("process=a"), State.APPLIED);
        });
    }

    @Test
    void aReconcilerThatIsCreatedAgainKnowsTheCallsOfItsPredecessor() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            AgentStatement last = change(2).named();
            tree.reconcilers().forget(PUSH);
            fleet.register(push -> push);
            fleet.rest(10);
            apply("s0", last);
        });
    }

    @Test
    void aNewTargetKnowsItsRemovalButNoCallOfAnotherTree() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            tree.root().remove(path("s0"));
            AgentStatement removal = fleet.apply(0, "s0").named();
            tree.root().put(path("s0"), StagedFleet.node("s0", 2));
            tree.root().put(path("new"), StagedFleet.node("new", 2));
            apply("s0", removal);
            assertNoCall("new", FOREIGN, State.DRIFTED);
        });
    }

    @Test
    void theUnknownCallOfAPatternHoldsAllOfItsTargetsUnlikeAnEarlierOne() throws InterruptedException {
        fleet.run(2, push -> push, () -> {
            AgentStatement earlier = change(2).named("path=" + path("s0"));
            change(3);
            assertThat(ask("*", earlier)).isNull();
            assertThat(tree.reconcilers().status(PUSH).drifted()).isZero();

            tree.setVlan("s1", 2);
            var dump = fleet.dump();
            AgentStatement later = change(4).named("path=" + path("s0"));
            fleet.restore(dump);
            assertThat(ask("*", later)).isNull();
            assertThat(tree.reconcilers().status(PUSH).drifted()).isEqualTo(2);
        });
    }

    @Test
    void aHeldTargetIsNoCanary() throws InterruptedException {
        fleet.run(2, push -> push.waves("1").soak(Duration.ofSeconds(5)).waveTimeout(Duration.ofSeconds(20)), () -> {
            assertNoCall("s0", FOREIGN, State.DRIFTED);
            tree.setMtu(1600);
            fleet.apply(0, "s1");
            assertNoCall("s0", FOREIGN, State.DRIFTED);
        });
    }

    @Test
    void aCanaryWhoseFileChangesHaltsItsWave() throws InterruptedException {
        fleet.run(2, push -> push.waves("1").soak(Duration.ofSeconds(5)).waveTimeout(Duration.ofSeconds(20)), () -> {
            tree.setMtu(1600);
            assertNoCall("s0", fleet.apply(0, "s0").named("changed=true"), State.DRIFTED);
            assertThat(fleet.await(0, "s1", 30, 0, false)).isNull();
            assertThat(tree.rollouts().halted()).isNotNull();
        });
    }

    @Test
    void aFileThatNoAgentHasWrittenIsDrift() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            AgentStatement foreign = AgentStatement.parse("changed=true");
            assertNoCall("s0", foreign, State.DRIFTED);
            tree.reconcilers().retryAll(PUSH);
            assertNoCall("s0", apply("s0", foreign).named(), State.APPLIED);
        });
    }

    @Test
    void theSecondUnknownCallPausesTheReconcilersWithDriversOnce() throws InterruptedException {
        fleet.run(3, push -> push, () -> {
            List<String> calls = new ArrayList<>();
            try (Reconciler driven = Reconciler.builder(tree.root(), "driven", path("*"), Switch.class)
                    .start(target -> calls.add(target.path()))) {
                assertNoCall("s0", FOREIGN, State.DRIFTED);
                assertThat(tree.reconcilers().status(driven.name()).hasArrived())
                        .isTrue();
                calls.clear();

                assertNoCall("s1", FOREIGN, State.DRIFTED);
                assertThat(tree.reconcilers().status(driven.name()).applied()).isZero();
                assertThat(calls).isEmpty();

                tree.reconcilers().resume(driven.name());
                assertNoCall("s2", FOREIGN, State.DRIFTED);
                assertThat(calls).hasSize(3);
                assertThat(tree.reconcilers().status(driven.name()).hasArrived())
                        .isTrue();
                assertThat(tree.reconcilers().status(PUSH).due()).isZero();
            }
        });
    }
}
