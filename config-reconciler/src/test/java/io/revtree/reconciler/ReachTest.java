package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.Region;
import io.revtree.Retention;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.OwnTargets;
import io.revtree.internal.bridge.OwnTargets.OwnTarget;
import io.revtree.internal.bridge.Reach;
import io.revtree.status.TargetStatus.State;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The targets that a change makes due are counted before and after its commit. */
class ReachTest extends Campuses {

    private final ConfigRoot root = create(3);

    /** All switches but s0 read the profile office, and s2 refuses a large MTU. */
    private Reconciler applied() {
        Reconciler push = start(push(root), target -> {
            if (!name(target).equals("s0")
                    && target.view().get("/profiles/office").equals(profile("office", 9000))
                    && name(target).equals("s2")) {
                throw new PermanentFailure("refused");
            }
        });
        arrived(root);
        return push;
    }

    private List<Reach> reachOf(Region readable, Consumer<ConfigTransaction> edits) {
        return reach(root, readable, branch -> branch.prepare(edits));
    }

    private static void raiseMtu(ConfigTransaction edit) {
        edit.setField("/profiles/office", "mtu", 9000);
    }

    @Test
    void eachTargetCountsOnceAndOnlyOnTheBranchOfItsReconciler() {
        applied().close();

        assertThat(reachOf(Region.ALL, edit -> {
                    raiseMtu(edit);
                    edit.move(path("s1"), path("moved"));
                    edit.put(path("new"), device("new", 7));
                }))
                .containsExactly(new Reach("push", 3, 1, 0, 1, false, false));
        assertThat(reachOf(Region.ALL, edit -> edit.remove("/sites/a")))
                .containsExactly(new Reach("push", 3, 0, 3, 0, false, false));
        root.branch("work", "main");
        assertThat(reach(
                        closing(ConfigRoot.builder(store).branch("work").load()),
                        Region.ALL,
                        work -> work.prepare(ReachTest::raiseMtu)))
                .isEmpty();
    }

    @Test
    void aCommitIsBlamedOnlyForItsOwnTargets() {
        applied();
        commitReaching(2, root, branch -> branch.prepare(ReachTest::raiseMtu));
        awaitState(root, "s1", State.APPLIED);
        awaitState(root, "s2", State.FAILED);
        root.remove("/profiles/lab");

        assertThat(own(root, Region.ALL, "main")).isEqualTo(new OwnTargets(false, 0, 0, 0, List.of()));
        assertThat(own(root, Region.ALL, "main~1"))
                .isEqualTo(new OwnTargets(
                        false,
                        2,
                        1,
                        1,
                        List.of(new OwnTarget(path("s2"), State.FAILED), new OwnTarget(path("s1"), State.APPLIED))));
        assertThat(own(root, Region.ALL, "main~2"))
                .extracting(OwnTargets::targets, OwnTargets::waiting)
                .containsExactly(3, 0);
    }

    @Test
    void hiddenTargetsCountOnlyWhileTheyWaitAndTheAnswerSaysSo() {
        applied();
        Region part = root.head().region(List.of("/profiles/**", path("s0")));

        assertThat(reachOf(part, ReachTest::raiseMtu)).containsExactly(new Reach("push", 0, 0, 0, 0, true, false));
        assertThat(reachOf(root.head().region(List.of("/sites/**")), ReachTest::raiseMtu))
                .containsExactly(new Reach("push", 2, 0, 0, 0, false, false));
        root.transactVoid(ReachTest::raiseMtu);
        awaitState(root, "s1", State.APPLIED);
        awaitState(root, "s2", State.FAILED);
        assertThat(own(root, part, "main")).isEqualTo(new OwnTargets(true, 1, 1, 1, List.of()));
    }

    @Test
    void aReadThatIsRecordedAfterTheCommitAddsItsTarget() throws InterruptedException {
        CountDownLatch committed = new CountDownLatch(1);
        start(push(root).concurrency(1), target -> {
            committed.await();
            target.view().get("/profiles/office");
        });
        String _ = nextCall();
        commitReaching(0, root, branch -> branch.prepare(ReachTest::raiseMtu));
        committed.countDown();
        arrived(root);

        assertThat(own(root, Region.ALL, "main").targets()).isPositive();
    }

    @Test
    void aPrunedChangeAndDamagedRecordsAreUnknown() {
        applied().close();
        setVlan(root, "s0", 2);
        root.prune(Retention.latestAndTagged().grace(Duration.ZERO));
        assertThat(Bridge.CORE.ownTargets(
                        root, Region.ALL, "push", List.of(root.head().commit().id())))
                .isEmpty();

        store.listRefs("heads/~reconciler")
                .forEach((ref, value) -> assertThat(store.compareAndSetRef(ref, value, new byte[] {1}))
                        .isTrue());
        assertThat(reachOf(Region.ALL, ReachTest::raiseMtu))
                .containsExactly(new Reach("push", 0, 0, 0, 0, false, true));
    }
}
