package io.revtree.simulation;

import static io.revtree.simulation.ServedFleet.CALL_SECONDS;
import static io.revtree.simulation.StagedFleet.OFFICE;
import static io.revtree.simulation.StagedFleet.PUSH;
import static io.revtree.simulation.StagedFleet.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DynamicMessage;
import io.revtree.Retention;
import io.revtree.Schema;
import io.revtree.campus.Campus;
import io.revtree.campus.Profile;
import io.revtree.simulation.ServedFleet.FetchedCall;
import io.revtree.status.TargetStatus.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The calls of agents at two servers, in simulated time. Server 0 holds the lease. */
class AgentCallsTest {

    private final StagedFleet tree = new StagedFleet();
    private final ServedFleet fleet = new ServedFleet(tree);

    @Test
    void anyServerTakesAReportAlsoTwiceAndAfterAKill() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            tree.setMtu(1600);
            FetchedCall call = fleet.fetch(0, "s0");
            fleet.kill(0);
            assertThat(fleet.report(1, call, 0)).isTrue();
            assertThat(fleet.report(1, call, 0)).isTrue();
            assertThat(tree.status("s0").state()).isEqualTo(State.APPLIED);

            tree.setMtu(1700);
            assertThat(fleet.fetch(1, "s0").is("certain"))
                    .as("a call without the lease")
                    .isTrue();
        });
    }

    @Test
    void aServerInAnOlderProgramDeliversTheFieldsThatItLacksOnce() throws InterruptedException {
        FileDescriptorSet.Builder files = Schema.of(Campus.getDefaultInstance()).files().toBuilder();
        files.getFileBuilder(files.getFileCount() - 1)
                .getMessageTypeBuilder(Profile.getDescriptor().getIndex())
                .removeField(Profile.getDescriptor().findFieldByName("mtu").getIndex());
        Schema older = Schema.of(files.build(), Campus.getDescriptor().getFullName());
        fleet.run(1, push -> push, () -> {
            tree.prototype = DynamicMessage.getDefaultInstance(older.root());
            fleet.restart(1);
            tree.setMtu(1600);

            FetchedCall call = fleet.apply(1, "s0");
            fleet.rest(5);

            assertThat(fleet.poll(1, "s0")).isNull();
            assertThat(call.config()).isEqualTo(new StagedFleet.Config(1, 1600));
        });
    }

    @Test
    void anAbsentAgentTakesNoSlotAndDelaysNoAddition() throws InterruptedException {
        fleet.run(3, push -> push.concurrency(1), () -> {
            tree.setMtu(1600);
            tree.root().transactVoid(edits -> {
                edits.remove(path("s1"));
                edits.put(path("new"), StagedFleet.node("new", 1));
            });
            assertThat(fleet.apply(1, "new").input().has("moved_from")).isFalse();
            fleet.apply(0, "s2");
            assertThat(tree.reconcilers().status(PUSH).notFetched()).isEqualTo(2);
            assertThat(tree.status("s0").notFetched()).isTrue();

            assertThat(fleet.apply(0, "s1").is("removed")).isTrue();
            assertThat(tree.status("new").state()).isEqualTo(State.APPLIED);
        });
    }

    @Test
    void theServersShareTheSlotsAndKeepTwoAgentsOfATargetApart() throws InterruptedException {
        fleet.run(3, push -> push.concurrency(2), () -> {
            tree.setMtu(1600);
            FetchedCall first = fleet.fetch(0, "s0");
            assertThat(fleet.poll(1, "s0")).isNull();
            fleet.fetch(1, "s1");
            assertThat(fleet.poll(1, "s2")).isNull();
            fleet.report(0, first, 0);
            assertThat(fleet.poll(1, "s2")).isNotNull();
        });
    }

    @Test
    void theServersShareTheRate() throws InterruptedException {
        fleet.run(2, push -> push.callsPerSecond(0.1), () -> {
            tree.setMtu(1600);
            fleet.rest(1);
            fleet.apply(0, "s0");
            fleet.rest(1);
            assertThat(fleet.poll(1, "s1")).isNull();
            fleet.rest(8);
            assertThat(fleet.poll(1, "s1")).isNotNull();
        });
    }

    @Test
    void failingTargetsLeaveHalfOfTheSlots() throws InterruptedException {
        fleet.run(3, push -> push.concurrency(2), () -> {
            tree.setMtu(1600);
            fleet.report(0, fleet.fetch(0, "s0"), 1);
            fleet.report(0, fleet.fetch(0, "s1"), 1);
            assertThat(fleet.poll(0, "s0")).as("the backoff").isNull();
            fleet.rest(2);
            fleet.fetch(0, "s0");
            assertThat(fleet.poll(0, "s1")).isNull();
            assertThat(fleet.poll(0, "s2")).isNotNull();
        });
    }

    @Test
    void aTargetThatKeepsChangingDoesNotStarveTheOthersOfAPattern() throws InterruptedException {
        fleet.run(2, push -> push, () -> {
            tree.setMtu(1600);
            String first = fleet.apply(0, "*").path();
            tree.setMtu(1700);
            fleet.rest(1);
            assertThat(fleet.fetch(0, "*").path()).isNotEqualTo(first);
        });
    }

    @Test
    void waitingAndRestartsCauseNoCallAndWriteOnlyOnceAMinute() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            fleet.rest(12);
            byte[] records = tree.state.ref(Instance.RECORDS);
            fleet.restart(1);
            assertThat(fleet.await(1, "s0", 30, 0, false)).isNull();
            assertThat(fleet.await(0, "unknown", 10, 0, true)).isNull();
            assertThat(tree.state.ref(Instance.RECORDS)).isNotNull().isEqualTo(records);
            Instant seen = tree.status("s0").lastSeen();
            fleet.rest(25);
            assertThat(tree.status("s0").lastSeen()).isAfter(seen);
        });
    }

    @Test
    void aLateReportNeverCountsAndRepeatsANewerCall() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            tree.setMtu(1600);
            FetchedCall late = fleet.fetch(0, "s0");
            fleet.rest(CALL_SECONDS + 4);
            assertThat(tree.status("s0").error()).contains("has not reported within 9s");
            assertThat(fleet.report(1, late, 0)).isFalse();

            FetchedCall next = fleet.fetch(1, "s0");
            assertThat(fleet.report(1, late, 0)).isFalse();
            fleet.report(1, next, 0);
            assertThat(fleet.apply(1, "s0").is("certain")).isFalse();

            assertThat(fleet.report(1, late, 0)).isFalse();
            assertThat(tree.status("s0").state()).isEqualTo(State.DUE);
        });
    }

    @Test
    void aReportCountsForTheStateOfItsCall() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            tree.setMtu(1600);
            FetchedCall call = fleet.fetch(0, "s0");
            tree.setMtu(1700);
            fleet.restart(1);
            assertThat(fleet.report(1, call, 0)).isTrue();
            assertThat(fleet.fetch(1, "s0").config()).isEqualTo(new StagedFleet.Config(1, 1700));
        });
    }

    @Test
    void aCallWhoseCommitIsCollectedIsMadeAgain() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            tree.setMtu(1600);
            FetchedCall call = fleet.fetch(0, "s0");
            IntStream.range(0, 3).forEach(i -> tree.root().setField("/", "note", "edit " + i));
            tree.root().prune(Retention.lastCommits(1).grace(Duration.ZERO));
            tree.root().collectGarbage();
            fleet.restart(1);
            assertThat(fleet.report(1, call, 0)).isFalse();
            assertThat(fleet.fetch(1, "s0").is("certain")).isFalse();
        });
    }

    @Test
    void theTimeOutIncludesTheFallBackWhoseFailureHoldsAfterIt() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            tree.setMtu(1600);
            FetchedCall call = Objects.requireNonNull(fleet.await(0, "s0", 2, 20, false));
            fleet.rest(CALL_SECONDS + 19);
            assertThat(tree.status("s0").state()).isEqualTo(State.RUNNING);
            fleet.rest(2);
            assertThat(tree.status("s0").state()).isEqualTo(State.RETRYING);

            assertThat(fleet.report(1, call, null)).isTrue();
            assertThat(fleet.await(0, "s0", 20, 20, true)).isNull();
            assertThat(tree.status("s0").error()).contains("fell back");
        });
    }

    @Test
    void aFallBackAfterARecordedSuccessTakesItsCommitBack() throws InterruptedException {
        fleet.run(2, push -> push, () -> {
            tree.commitWithin(600, PUSH, edits -> edits.setField(OFFICE, "mtu", 1600));
            FetchedCall call = fleet.apply(0, "s0");
            assertThat(fleet.report(1, call, null)).isTrue();
            assertThat(fleet.report(1, call, 0))
                    .as("a success that was still under way")
                    .isFalse();
            fleet.rest(3);

            FetchedCall back = fleet.apply(1, "s0");
            assertThat(back.config()).isEqualTo(new StagedFleet.Config(1, 1500));
            assertThat(List.of(back.is("rollback"), back.is("certain"))).containsExactly(true, false);
            assertThat(tree.reconcilers().status(PUSH).hasArrived()).isTrue();
        });
    }

    @Test
    void aCallWithAChangeAfterARollbackMayFallBack() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            tree.commitWithin(3, null, edits -> edits.setField(OFFICE, "mtu", 1600));
            fleet.apply(0, "s0");
            fleet.rest(6);
            tree.setVlan("s0", 2);
            assertThat(fleet.fetch(0, "s0").is("rollback")).isFalse();
        });
    }

    @Test
    void aBrakeHoldsAtEveryServerExceptForARollback() throws InterruptedException {
        fleet.run(2, push -> push.pauseAfterFailures(1), () -> {
            tree.setVlan("s1", 2);
            tree.commitWithin(600, PUSH, edits -> edits.setField(path("s0"), "vlan", 2));
            fleet.kill(0);
            fleet.report(1, fleet.fetch(1, "s0"), 65);
            assertThat(fleet.poll(1, "s1")).isNull();
            assertThat(tree.status("s1").notFetched()).isFalse();
            assertThat(fleet.fetch(1, "s0").is("rollback")).isTrue();
        });
    }

    @Test
    void aForgottenReconcilerStaysGoneAndANewOneBeginsUnpaused() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            tree.reconcilers().forget(PUSH);
            fleet.rest(20);
            assertThat(tree.reconcilers().list()).isEmpty();

            fleet.register(push -> push);
            long number = fleet.apply(1, "s0").number();
            tree.reconcilers().forget(PUSH);
            fleet.register(push -> push);
            fleet.rest(1);
            assertThat(fleet.apply(1, "s0").number()).isGreaterThan(number);
        });
    }

    @Test
    void movesDriversAndChecksAreRefused() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            assertThatThrownBy(() -> tree.root().move(path("s0"), path("s9")))
                    .hasMessageContaining("know their targets by path");
            assertThatThrownBy(() -> tree.root().move("/sites/a", "/sites/b"))
                    .hasMessageContaining("know their targets by path");
            assertThatThrownBy(() -> StagedFleet.push(tree.root()).start(target -> {}))
                    .hasMessageContaining("is run by the servers");
            assertThatThrownBy(() -> fleet.register(push -> push.waves("1").check(targets -> {})))
                    .hasMessageContaining("has no check");
            tree.root().move("/profiles/lab", "/profiles/test");
        });
    }

    @Test
    void aCallWithAnUnsentChangeBeforeARollbackMayFallBack() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            tree.commitWithin(3, null, edits -> edits.setField(OFFICE, "mtu", 1600));
            fleet.apply(0, "s0");
            tree.setVlan("s0", 2);
            fleet.rest(6);
            assertThat(fleet.fetch(0, "s0").is("rollback")).isFalse();
        });
    }

    @Test
    void twoRollbacksInOneCallAreARollbackAlsoInItsRetry() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            tree.commitWithin(3, null, edits -> edits.setField(OFFICE, "mtu", 1600));
            tree.commitWithin(4, null, edits -> edits.setField(path("s0"), "vlan", 2));
            fleet.apply(0, "s0");
            fleet.rest(7);
            fleet.report(0, fleet.fetch(0, "s0"), 1);
            fleet.rest(4);
            assertThat(fleet.fetch(0, "s0").is("rollback")).isTrue();
        });
    }

    @Test
    void aFallBackHoldsAfterAStaleReport() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            tree.setMtu(1600);
            FetchedCall stale = fleet.apply(0, "s0");
            tree.setMtu(1700);
            FetchedCall call = fleet.fetch(0, "s0");
            assertThat(fleet.report(0, stale, 1)).isFalse();
            fleet.report(0, call, null);
            assertThat(tree.status("s0").state()).isEqualTo(State.FAILED);
        });
    }

    @Test
    void aFallBackTakesItsCommitBackWhileItsCallIsRepeated() throws InterruptedException {
        fleet.run(1, push -> push, () -> {
            tree.commitWithin(600, PUSH, edits -> edits.setField(OFFICE, "mtu", 1600));
            FetchedCall call = fleet.fetch(0, "s0");
            fleet.rest(CALL_SECONDS + 4);
            fleet.fetch(1, "s0");
            assertThat(fleet.report(0, call, null)).isTrue();
            fleet.rest(3);
            assertThat(tree.root().confirmations().unconfirmed()).isEmpty();
        });
    }
}
