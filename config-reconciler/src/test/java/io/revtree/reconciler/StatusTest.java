package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.ConfigRoot;
import io.revtree.FaultKind;
import io.revtree.campus.Port;
import io.revtree.campus.Site;
import io.revtree.status.Arrival;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.status.TargetStatus.State;
import io.revtree.status.Unsent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The answers for operators. */
class StatusTest extends Campuses {

    private ConfigRoot appliedAndStopped(int switches) {
        ConfigRoot root = create(switches);
        Reconciler push = start(push(root), target -> target.view().get("/profiles/office"));
        arrived(root);
        push.close();
        return root;
    }

    private static List<Long> waiting(ConfigRoot root, String... revisions) {
        return root.reconcilers().arrivals("push", List.of(revisions)).stream()
                .map(Arrival::waiting)
                .toList();
    }

    @Test
    void theStatusFollowsTheTreeWithoutAnInstanceAndWritesNothing() {
        ConfigRoot root = appliedAndStopped(3);
        setVlan(root, "s0", 2);
        var first = root.head().commit();
        setVlan(root, "new", 2);
        root.remove(path("s1"));
        Map<String, byte[]> refs = store.listRefs("");

        ReconcilerStatus status = status(root);

        assertThat(List.of(status.targets(), status.due(), status.failing())).containsExactly(4L, 3L, 0L);
        assertThat(status.oldestDue()).isEqualTo(first.time());
        assertThat(status.instance()).isNull();
        assertThat(root.reconcilers().targets("push", TargetQuery.ALL))
                .extracting(TargetStatus::path, TargetStatus::state, TargetStatus::isRemoved)
                .containsExactly(
                        tuple(path("new"), State.DUE, false),
                        tuple(path("s0"), State.DUE, false),
                        tuple(path("s1"), State.DUE, true),
                        tuple(path("s2"), State.APPLIED, false));
        assertThat(store.listRefs("")).usingRecursiveComparison().isEqualTo(refs);
    }

    @Test
    void targetsComeInPagesAndByPlace() {
        ConfigRoot root = appliedAndStopped(12);
        root.add(
                "/sites",
                Site.newBuilder().setName("a2").addSwitches(device("t", 1)).build());
        setVlan(root, "s10", 2);

        assertThat(paths(root, new TargetQuery("/sites/a", false, path("s0"), 3)))
                .containsExactly(path("s1"), path("s10"), path("s11"));
        assertThat(paths(root, new TargetQuery(path("s1"), false, null, 9))).containsExactly(path("s1"));
        assertThat(paths(root, new TargetQuery(path("s1"), true, null, 9))).isEmpty();
        assertThat(paths(root, new TargetQuery("/sites/a", true, null, 9))).containsExactly(path("s10"));
        assertThat(paths(root, TargetQuery.PENDING.after(path("s10")))).containsExactly("/sites/a2/switches/t");
    }

    private static List<String> paths(ConfigRoot root, TargetQuery query) {
        return root.reconcilers().targets("push", query).stream()
                .map(TargetStatus::path)
                .toList();
    }

    @Test
    void unsentChangesAreThoseSinceTheAppliedState() {
        ConfigRoot root = appliedAndStopped(1);
        assertThat(root.reconcilers().unsent("push", path("s0"))).isEqualTo(new Unsent(List.of(), List.of()));
        setVlan(root, "s0", 2);
        root.add(path("s0") + "/ports", Port.newBuilder().setNumber(7).build());
        root.put("/profiles/office", profile("office", 9000));

        Unsent unsent = root.reconcilers().unsent("push", path("s0"));

        assertThat(unsent.changes())
                .extracting(ConfigChange::path, ConfigChange::kind)
                .containsExactly(tuple(path("s0"), ChangeKind.UPDATE), tuple(path("s0") + "/ports/7", ChangeKind.ADD));
        assertThat(unsent.changedReads()).containsExactly("/profiles/office");
    }

    @Test
    void aChangedReadStaysUnsentWhileItsCallsFail() {
        ConfigRoot root = appliedAndStopped(1);
        root.put("/profiles/office", profile("office", 9000));
        start(push(root).backoff(Duration.ofMillis(1), Duration.ofMillis(1)), target -> {
            target.view().get("/profiles/office");
            throw target.attempt() < 2 ? new IllegalStateException("busy") : new PermanentFailure("refused");
        });
        awaitState(root, "s0", State.FAILED);

        assertThat(root.reconcilers().unsent("push", path("s0")).changedReads()).containsExactly("/profiles/office");
    }

    @Test
    void aCommitWaitsOnlyForTheTargetsThatItOrAnEarlierOneChanged() {
        ConfigRoot root = appliedAndStopped(3);
        root.put("/profiles/lab", profile("lab", 1));
        setVlan(root, "s0", 2);
        root.put("/profiles/lab", profile("lab", 2));
        setVlan(root, "s1", 2);
        setVlan(root, "s0", 3);
        root.put("/profiles/office", profile("office", 2));

        assertThat(waiting(root, "main~6", "main~5", "main~4", "main~3", "main~2", "main~1", "main"))
                .containsExactly(0L, 0L, 1L, 1L, 2L, 2L, 3L);
    }

    @Test
    void theHaltOfTheFirstCallsHoldsNoUnrelatedCommit() {
        ConfigRoot root = create(2);
        start(push(root).waves("1"), target -> {
            throw new PermanentFailure("refused");
        });
        await(() -> !root.reconcilers().halted().isEmpty());
        root.setField("/", "note", "unrelated");

        assertThat(root.reconcilers().arrivals("push", List.of("main~1", "main")))
                .extracting(Arrival::halted)
                .containsExactly(2L, 0L);
    }

    @Test
    void aLaterCommitThatFailsDoesNotHoldUpAnEarlierOne() throws Exception {
        ConfigRoot root = create(2);
        start(push(root), target -> {
            if (target.wanted().getVlan() == 4095) {
                throw new PermanentFailure("refused");
            }
        });
        arrived(root);
        setVlan(root, "s0", 2);
        setVlan(root, "s1", 4095);
        awaitState(root, "s1", State.FAILED);

        assertThat(root.reconcilers().await("push", "main~1", HANG).isComplete())
                .isTrue();
        assertThat(root.reconcilers().await("push", "main", Duration.ofMillis(20)))
                .isEqualTo(
                        new Arrival(root.head().commit().id(), true, 2, 1, 1, null, 0, List.of(path("s1")), List.of()));
    }

    @Test
    void aCommitOfAnotherBranchArrivesWithItsMerge() {
        ConfigRoot root = appliedAndStopped(2);
        root.branch("work", "main").put(path("s0"), device("s0", 2));
        root.put("/profiles/lab", profile("lab", 1));
        assertThat(root.reconcilers().arrivals("push", List.of("work")).get(0).isOnBranch())
                .isFalse();

        root.merge("work");
        setVlan(root, "s1", 2);

        assertThat(waiting(root, "work", "main")).containsExactly(1L, 2L);
    }

    @Test
    void unknownReconcilersAndTargetsAreNamed() {
        ConfigRoot root = appliedAndStopped(1);

        assertThatThrownBy(() -> root.reconcilers().pause("puhs", "anna"))
                .hasMessage("there is no reconciler 'puhs'; there are push")
                .extracting(FaultKind::of)
                .isEqualTo(FaultKind.NOT_FOUND);
        assertThatThrownBy(() -> root.reconcilers().retry("push", "/profiles"))
                .hasMessageContaining("/profiles is not a target");
        assertThat(root.reconcilers().target("push", path("none"))).isNull();
    }
}
