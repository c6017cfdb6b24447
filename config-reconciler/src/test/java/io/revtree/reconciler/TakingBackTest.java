package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.Retention;
import io.revtree.campus.Campus;
import io.revtree.campus.Profile;
import io.revtree.campus.Switch;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.status.Deadline;
import io.revtree.status.DeadlineStatus;
import io.revtree.status.TargetStatus.State;
import io.revtree.store.KvStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Running reconcilers and commits with a deadline: who decides, and what holds the way back. */
class TakingBackTest extends Campuses {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final int BAD = 666;

    private final Map<String, Integer> vlans = new ConcurrentHashMap<>();

    @Test
    void aRunningReconcilerConfirmsTheCommitOfAProcessThatHasEnded() {
        ConfigRoot root = create(2);
        start(root).close();
        String commit;
        try (ConfigRoot other = ConfigRoot.load(store, Campus.getDefaultInstance())) {
            whenApplied(other).put(path("s0"), device("s0", 2));
            commit = other.head().commit().id().toString();
        }

        start(root);

        assertThat(ended(root, commit).state()).isEqualTo(DeadlineStatus.State.CONFIRMED);
    }

    @Test
    void aRefusedCommitIsTakenBackThroughThePauseThatItCaused() {
        ConfigRoot root = create(3);
        start(push(root).pauseAfterFailures(1), target -> {
            if (name(target).equals("s1")) {
                refuseBad(target);
            }
            vlans.put(name(target), target.wanted().getVlan());
        });
        arrived(root);

        whenApplied(root).transactVoid(edits -> {
            edits.put(path("s0"), device("s0", BAD));
            edits.put(path("s1"), device("s1", BAD));
        });

        await(() -> root.confirmations().unconfirmed().isEmpty());
        assertThat(root.head().commit().message()).startsWith("push failed permanently: ");
        assertThat(arrived(root)).containsExactly("s0", "s0", "s1", "s1");
        assertThat(vlans.values()).containsOnly(1);
        assertThat(status(root).paused()).contains("too many targets failed").doesNotContain("rolled back");
    }

    @Test
    void theWayBackIsRetriedWhileOtherTargetsStayHeld() {
        ConfigRoot root = create(2);
        Semaphore retries = new Semaphore(0);
        Duration quick = Duration.ofMillis(1);
        start(push(root).pauseAfterFailures(1).backoff(quick, quick), target -> {
            refuseBad(target);
            if (!target.isCertain() && target.applied() != null) {
                if (target.attempt() == 1) {
                    throw new IllegalStateException("no route");
                }
                retries.acquire();
            }
        });
        arrived(root);
        waiting(root).put(path("s0"), device("s0", BAD));
        await(() -> status(root).paused() != null);
        setVlan(root, "s1", 2);

        root.confirmations().rollback(null);

        await(() -> status(root, "s0").attempts() == 2);
        assertThat(status(root).paused()).endsWith("rolled back are not held (1 left)");
        retries.release();
        awaitState(root, "s0", State.APPLIED);
        assertThat(calls()).containsExactly("s0", "s0", "s0");
        assertThat(status(root, "s1").state()).isEqualTo(State.DUE);
    }

    @Test
    void theWayBackPassesTheRateAfterARestartLaterCommitsAndAPrune() {
        ConfigRoot root = create(6);
        Reconciler first = start(root);
        waiting(root).transactVoid(edits -> List.of("s3", "s4", "s5").forEach(s -> edits.put(path(s), device(s, 2))));
        arrived(root);
        first.close();
        root.confirmations().rollback(null);
        List.of("s0", "s1", "s2", "s5").forEach(name -> setVlan(root, name, 3));
        root.prune(Retention.latestAndTagged().grace(Duration.ZERO));
        root.collectGarbage();

        start(push(root).concurrency(1).callsPerSecond(0.001), target -> vlans.put(name(target), vlans.size()));

        await(() -> status(root).due() == 2);
        assertThat(vlans).isEqualTo(Map.of("s3", 0, "s4", 1, "s5", 2, "s0", 3));
    }

    @Test
    void removalsOfTheWayBackDoNotEngageTheBrake() {
        ConfigRoot root = create(2);
        start(root);
        waiting(root)
                .transactVoid(edits ->
                        IntStream.range(2, 12).forEach(i -> edits.put(path("s" + i), device("s" + i, 1))));
        arrived(root);

        root.confirmations().rollback(null);

        assertThat(arrived(root)).hasSize(10).allMatch(call -> call.startsWith("-"));
        assertThat(status(root).paused()).isNull();
    }

    @Test
    void aMassRemovalByALaterCommitStaysHeldAlsoForTargetsOfTheWayBack() {
        ConfigRoot root = create(10);
        Reconciler first = start(push(root), this::readOffice);
        waiting(root).put("/profiles/office", profile("office", 9000));
        arrived(root);
        first.close();
        root.confirmations().rollback(null);
        root.transactVoid(edits -> IntStream.range(0, 9).forEach(i -> edits.remove(path("s" + i))));

        start(push(root).concurrency(1), this::readOffice);

        awaitState(root, "s9", State.APPLIED);
        assertThat(calls()).containsExactly("s9");
        assertThat(status(root).paused()).contains("9 of 10");
    }

    @Test
    void aTargetWhoseOpenCallHasReadTheCommitReturnsToo() throws InterruptedException {
        ConfigRoot root = create(0);
        Semaphore ends = new Semaphore(0);
        waiting(root).put("/profiles/office", profile("office", 9000));
        setVlan(root, "s0", 1);
        start(push(root).callsPerSecond(0.001), target -> {
            readOffice(target);
            ends.acquire();
        });
        nextCall();

        root.confirmations().rollback(null);
        ends.release(2);

        assertThat(arrived(root)).containsExactly("s0");
        assertThat(vlans).containsEntry("s0", 1500);
    }

    @Test
    void thePauseOfAnOperatorOnTopOfABrakeHoldsTheWayBack() {
        ConfigRoot root = create(1);
        Reconciler first = start(push(root).pauseAfterFailures(1), TakingBackTest::refuseBad);
        waiting(root).put(path("s0"), device("s0", BAD));
        await(() -> status(root).paused() != null);
        calls();

        root.reconcilers().pause("push", "anna");
        root.confirmations().rollback(null);
        first.close();

        assertThatNoCallCanBegin(root);
        assertThat(status(root).paused()).doesNotContain("rolled back");
        root.reconcilers().resume("push");
        start(root);
        assertThat(arrived(root)).containsExactly("s0");
    }

    @Test
    void thePauseOfACopyHoldsTheWayBack() {
        ConfigRoot root = create(1);
        start(root);
        arrived(root);
        KvStore other = newStore();
        Maintenance.copy(store, other, progress -> {});
        ConfigRoot copy = closing(ConfigRoot.load(other, Campus.getDefaultInstance()));
        start(copy).close();
        waiting(copy).put(path("s0"), device("s0", 2));

        copy.confirmations().rollback(null);

        assertThatNoCallCanBegin(copy);
    }

    private void assertThatNoCallCanBegin(ConfigRoot root) {
        var _ = Bridge.CORE
                .register(root, "push", SWITCHES, "main", Switch.class, InstanceOptions.STORED, null)
                .edit(
                        false,
                        edit -> assertThat(edit.calls().begin(List.of(path("s0")), HANG))
                                .isEmpty());
        assertThat(status(root, "s0").state()).isEqualTo(State.DUE);
        assertThat(calls()).isEmpty();
    }

    private void readOffice(Target<Switch> target) {
        vlans.put(
                name(target),
                target.view().get("/profiles/office", Profile.class).getMtu());
    }

    private static void refuseBad(Target<Switch> target) {
        if (target.wanted().getVlan() == BAD) {
            throw new PermanentFailure("refused");
        }
    }

    private static ConfigBranch waiting(ConfigRoot root) {
        return root.with(CommitOptions.standard().confirmWithin(HOUR));
    }

    private static ConfigBranch whenApplied(ConfigRoot root) {
        return root.with(CommitOptions.standard().deadline(new Deadline(HOUR, "push")));
    }

    private static DeadlineStatus ended(ConfigRoot root, String commit) {
        await(() -> root.confirmations().status(commit).hasEnded());
        return root.confirmations().status(commit);
    }
}
