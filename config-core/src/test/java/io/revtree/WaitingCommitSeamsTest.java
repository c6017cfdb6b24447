package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.sample.Adapter;
import io.revtree.sample.Device;
import io.revtree.sample.Port;
import io.revtree.status.DeadlineStatus;
import io.revtree.store.BlobId;
import io.revtree.store.tck.ForwardingStore;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Waiting commits beside moves, damage and other processes. */
class WaitingCommitSeamsTest extends WaitingCommits {
    @Test
    void aNodeDoesNotMoveWhileACommitThatChangedItWaits() {
        String id = waitingVersion("2");
        other.refresh();

        assertThatThrownBy(() -> other.move("/adapters/0", "/adapters/z"))
                .hasMessageContainingAll("/adapters/0", id, "confirm it");
        assertThatThrownBy(() -> other.branch("lab", "main").move("/adapters/0", "/adapters/z"))
                .hasMessageContaining(id);
        other.move("/adapters/1", "/adapters/y");
        bob().confirm(id);
        other.move("/adapters/0", "/adapters/z");
        assertThat(Sample.version(other, "z")).isEqualTo("2");
    }

    @Test
    void aNodeDoesNotMoveAwayFromAChildThatMayReturn() {
        root.add(
                "/devices",
                Device.newBuilder()
                        .setId("a")
                        .addPorts(Port.newBuilder().setPortNo(1))
                        .build());
        String id = waiting(edit -> edit.remove("/devices/a/ports/1"));

        assertThatThrownBy(() -> root.move("/devices/a", "/devices/z")).hasMessageContaining(id);
    }

    @Test
    void aNodeDoesNotTakeTheKeyOfOneThatMayReturn() {
        String id = waiting(edit -> edit.remove("/adapters/1"));

        assertThatThrownBy(() -> root.move("/adapters/0", "/adapters/1")).hasMessageContaining(id);
    }

    private String waitingMove() {
        return waiting(edit -> {
            edit.move("/adapters/0", "/adapters/z");
            Sample.set(edit, "1", "risky");
        });
    }

    private List<String> keysOfTheMove() {
        return other.refresh()
                .keys("/adapters")
                .filter(Set.of("0", "y", "z")::contains)
                .toList();
    }

    @Test
    void aMoveStaysIfItsNodeWasEditedSince() {
        String id = waitingMove();
        Sample.set(root, "z", "later");

        Commit rollback = result(bob().rollback(id));

        assertThat(keysOfTheMove()).containsExactly("z");
        assertThat(Sample.version(other, "z")).isEqualTo("later");
        assertThat(Sample.version(other, "1")).isEmpty();
        assertThat(rollback.message()).containsOnlyOnce("/adapters/z");
    }

    @Test
    void aMovedNodeThatWasRemovedSinceDoesNotReturn() {
        String id = waitingMove();
        root.remove("/adapters/z");

        bob().rollback(id);

        assertThat(keysOfTheMove()).isEmpty();
    }

    @Test
    void aMovedNodeSurvivesIfItsOldKeyWasTakenSince() {
        String id = waitingMove();
        root.add("/adapters", Adapter.newBuilder().setId("0").setVersion("new").build());

        bob().rollback(id);

        assertThat(keysOfTheMove()).containsExactly("0", "z");
        assertThat(version()).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMoveAndAnEditOfItsNodeAreTakenBackInEitherOrder(boolean isMoveFirst) {
        String move = waitingMove();
        String edit = waiting(later -> Sample.set(later, "z", "later"));

        bob().rollback(isMoveFirst ? move : edit);
        assertThat(keysOfTheMove()).containsExactly("z");
        bob().rollback(isMoveFirst ? edit : move);

        assertThat(keysOfTheMove()).containsExactly("0");
        assertThat(version()).isEmpty();
    }

    @Test
    void aMoveThatStaysKeepsTheEarlierMovesOfItsNode() {
        String first = waitingMove();
        String second = waiting(edit -> {
            edit.add(
                    "/adapters",
                    edit.get("/adapters/z", Adapter.class).toBuilder()
                            .setId("y")
                            .build());
            edit.remove("/adapters/z");
        });
        Sample.set(root, "y", "later");

        bob().rollback(second);
        bob().rollback(first);

        assertThat(keysOfTheMove()).containsExactly("y");
    }

    @Test
    void aMoveThatWasTakenBackIsNotMadeAgain() {
        String unrelated = waiting(edit -> Sample.set(edit, "2", "risky"));
        bob().rollback(waitingMove());
        String edit = waiting(both -> {
            Sample.set(both, "0", "risky");
            Sample.set(both, "2", "riskier");
        });
        bob().rollback(unrelated);

        bob().rollback(edit);

        assertThat(keysOfTheMove()).containsExactly("0");
        assertThat(version()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lab", "lab~1"})
    void damageOnOneBranchLeavesTheDeadlinesOfOthersAlone(String revision) {
        ConfigBranch lab = root.branch("lab", "main");
        Sample.set(lab.with(ANNA), "1", "risky");
        String onLab = lab.head().commit().id().toString();
        Sample.set(lab, "2", "plain");
        String onMain = waitingVersion("2");
        BlobId damaged = BlobId.parse(root.at(revision).commit().id().toString());
        ConfigRoot keeper = open(ConfigRoot.builder(new ForwardingStore(store) {
                    @Override
                    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
                        Map<BlobId, byte[]> found = new HashMap<>(super.readBlobs(ids));
                        found.replace(damaged, new byte[] {1, 2, 3});
                        return found;
                    }
                })
                .clock(Clock.offset(Clock.systemUTC(), Duration.ofHours(1))));

        keeper.move("/adapters/3", "/adapters/z");
        keeper.confirmations().settle();

        assertThat(version()).isEmpty();
        assertThat(keeper.confirmations().status(onMain).state()).isEqualTo(DeadlineStatus.State.TAKEN_BACK);
        assertThat(keeper.confirmations().unconfirmed()).singleElement().satisfies(status -> {
            assertThat(status.problem()).contains("branch 'lab'");
            assertThat(status.isOverdue()).isTrue();
        });
        assertThatThrownBy(() -> keeper.confirmations().rollback(onLab)).hasMessageContaining("branch 'lab'");
    }

    @Test
    @Timeout(60)
    @Tag("ci")
    void aKeeperIsToldOfEachEndWhoeverRecordsIt() throws InterruptedException {
        bob().rollback(waitingVersion("before its start"));
        String overdue = waitingVersion("overdue");
        root.close();
        BlockingQueue<String> told = new LinkedBlockingQueue<>();
        open(ConfigRoot.builder(store)
                .clock(Clock.offset(Clock.systemUTC(), Duration.ofHours(1)))
                .keepDeadlines(true)
                .observer(new ConfigObserver() {
                    @Override
                    public void deadlineEnded(String branch, CommitId commit, boolean isConfirmed) {
                        told.add(commit + " " + isConfirmed);
                    }
                }));
        assertThat(told.take()).isEqualTo(overdue + " false");

        root = later(0);
        String confirmed = waitingVersion("2");
        bob().confirm(confirmed);
        String takenBack = waitingVersion("3");
        bob().rollback(takenBack);

        assertThat(List.of(told.take(), told.take()))
                .containsExactlyInAnyOrder(confirmed + " true", takenBack + " false");
    }

    @Test
    void aKeeperThatStopsNamesTheCommitsThatStillWait() {
        ConfigRoot keeper = open(ConfigRoot.builder(store).keepDeadlines(true));
        String confirmed = waitingVersion("2");
        bob().confirm(confirmed);
        String waiting = waitingVersion("3");

        try (CapturedLog log = new CapturedLog()) {
            keeper.close();
            assertThat(log.text()).contains("stops while commit " + waiting).doesNotContain(confirmed);
        }
    }
}
