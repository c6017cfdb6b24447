package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.Pruned;
import io.revtree.Retention;
import io.revtree.examples.access.Adapter;
import io.revtree.internal.bridge.FailureGroup;
import io.revtree.reconciler.Reconciler;
import io.revtree.service.root.RootService;
import io.revtree.service.summary.NetChange;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The overview names the commits behind failures, and sums up the last hour. */
class OverviewTest {
    private static final int DEVICES = 210;

    private volatile Duration age = Duration.ofHours(3);
    private final KvStore store = ServedNetwork.memory();
    private final ConfigRoot root = ConfigRoot.builder(store)
            .clock(((InstantSource) () -> Instant.now().minus(age)).withZone(ZoneOffset.UTC))
            .create(FailingFleet.network(DEVICES));
    private final FailingFleet fleet = new FailingFleet(root);
    private final RootService tree = new RootService(root, false);
    private final List<Reconciler> started = new ArrayList<>();

    @AfterEach
    void close() {
        started.forEach(Reconciler::close);
        root.close();
        store.close();
    }

    private void start() {
        started.add(fleet.start(builder -> builder.pauseAfterFailures(1_000)));
    }

    private static List<String> lines(List<FailureGroup> groups) {
        return groups.stream()
                .map(group -> group.kind() + " " + group.targets() + " "
                        + group.suspects().stream()
                                .map(each -> each.commit().message() + ":" + each.targets())
                                .toList()
                        + (group.unchanged() > 0 ? " unchanged" : "") + (group.unknown() > 0 ? " unknown" : ""))
                .toList();
    }

    private List<String> settled() {
        fleet.settle();
        return lines(tree.failures());
    }

    private void prune() {
        Pruned _ = root.prune(Retention.lastCommits(2).grace(Duration.ZERO));
    }

    @Test
    void theCauseIsTheCommitThatChangedTheTargetsAndNotTheHeadOfTheCall() {
        start();
        fleet.setVlan("applied", 5, 1, 2);
        assertThat(settled()).isEmpty();
        root.reconcilers().pause("push", "Anna");
        fleet.setVlan("before", 5, 3);
        fleet.setVlan("bad", 4010, 1, 2);
        fleet.setVlan("after", 6, 3);
        root.reconcilers().resume("push");
        assertThat(settled()).containsExactly("CALL 2 [bad:2]");

        root.reconcilers().pause("push", "Anna");
        fleet.setVlan("later", 4011, 1);
        assertThat(lines(tree.failures())).as("before the later commit is sent").containsExactly("CALL 2 [bad:2]");
        root.reconcilers().resume("push");
        assertThat(settled()).containsExactly("CALL 2 [bad:2, later:1]");

        prune();
        fleet.setVlan("after the prune", 7, 3);
        assertThat(settled()).containsExactly("CALL 2 [] unknown");
    }

    @Test
    void aChangedReadIsACauseAlsoIfTheCallFailsBeforeItAndALargeGroupIsSampled() {
        start();
        fleet.dead.add(FailingFleet.path(1));
        fleet.setVendor("bad", "broken");
        assertThat(settled()).containsExactly("CALL 209 [bad:200]", "CALL 1 [bad:1]");
    }

    @Test
    void aFailedRetryHasNoCauseButARevertThatDoesNotHelpKeepsIt() {
        start();
        fleet.setVlan("applied", 5, 1);
        fleet.settle();
        fleet.dead.addAll(List.of(FailingFleet.path(1), FailingFleet.path(2), FailingFleet.path(3)));
        root.reconcilers().retry("push", FailingFleet.path(1));
        root.reconcilers().retry("push", FailingFleet.path(2));
        assertThat(settled()).containsExactly("CALL 2 [] unchanged");

        fleet.setVlan("lock out", 9, 3);
        fleet.settle();
        fleet.setVlan("revert", 0, 3);
        assertThat(settled()).containsExactly("CALL 3 [lock out:1, revert:1] unchanged");
    }

    @Test
    void aFailedCheckHasACauseThoughItsTargetIsApplied() {
        AtomicBoolean isSick = new AtomicBoolean();
        started.add(fleet.start(builder -> builder.waves("1,100%").check(paths -> {
            if (isSick.get()) {
                throw new IOException("packet loss");
            }
        })));
        isSick.set(true);
        fleet.setVendor("bad", "other");
        fleet.by("after").add("/adapters", Adapter.newBuilder().setId("unused").build());
        fleet.await(status -> status.rollouts() != null && status.rollouts().halted() != null);
        assertThat(lines(tree.failures())).containsExactly("WAVE 1 [bad:1]");
        assertThat(tree.failures().get(0).error()).contains("packet loss");
    }

    @Test
    void theBrakeAgainstMassRemovalHasACause() {
        start();
        fleet.by("tidy up")
                .transactVoid(edit -> IntStream.rangeClosed(1, 150).forEach(i -> edit.remove(FailingFleet.path(i))));
        fleet.await(status -> status.paused() != null);
        assertThat(lines(tree.failures())).containsExactly("REMOVAL 150 [tidy up:150]");
    }

    @Test
    void driftHasNoCause() {
        started.add(fleet.start(builder -> builder.observe(
                Duration.ofMillis(10),
                Reconciler.OnDrift.REPORT,
                target -> fleet.dead.contains(target.path()) ? "edited" : null)));
        fleet.dead.add(FailingFleet.path(1));
        fleet.await(status -> status.drifted() == 1);
        assertThat(lines(tree.failures())).containsExactly("DRIFT 1 []");
    }

    @Test
    void theNetChangeBeginsWithTheStateOfThatTimeOrTheOldestOne() {
        fleet.setVlan("old", 5, 1);
        age = Duration.ZERO;
        fleet.setVlan("try", 5, 2);
        fleet.setVlan("revert", 0, 2);
        fleet.setVlan("new", 6, 3, 4);

        assertThat(netChange(1)).isEqualTo("2 after 1");
        assertThat(netChange(4)).as("a younger tree").isEqualTo("3 after 0");
        prune();
        assertThat(netChange(1)).isEqualTo("2 after 3, pruned");
    }

    private String netChange(int hours) {
        NetChange change = NetChange.since(Instant.now().minus(Duration.ofHours(hours)), tree, null);
        return change.changeCount() + " after " + change.from().sequence() + (change.isPruned() ? ", pruned" : "");
    }
}
