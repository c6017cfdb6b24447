package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import io.revtree.status.DeadlineStatus.State;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.tck.FaultyStore.Call;
import io.revtree.store.tck.ForwardingStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A commit with a deadline waits for one decision, which every process sees. */
class ConfirmedCommitsTest extends WaitingCommits {
    @Test
    void aConfirmedCommitStays() {
        String id = waitingVersion("2");
        assertThat(bob().unconfirmed()).singleElement().satisfies(status -> {
            assertThat(status.commit()).hasToString(id);
            assertThat(status.author()).isEqualTo("anna");
            assertThat(status.left()).isPositive().isLessThanOrEqualTo(TEN_MINUTES);
        });

        assertThat(bob().confirm(id.substring(0, 8)).reason()).isEqualTo("confirmed by bob");

        assertThat(later(60).confirmations().settle()).isEmpty();
        assertThat(other.refresh().commit().id()).hasToString(id);
        assertThat(bob().unconfirmed()).isEmpty();
        assertThat(deadlineTags()).isEmpty();
    }

    @Test
    void aRecordedCommitThatIsWrittenBetweenTwoReadsIsNotTakenForDamage() {
        BlobId id = BlobId.of(HexFormat.of().parseHex(waitingVersion("2")));
        Sample.set(root, "1", "later");
        KvStore racing = new ForwardingStore(store) {
            private boolean isWritten;

            @Override
            public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
                Map<BlobId, byte[]> found = new HashMap<>(super.readBlobs(ids));
                if (!isWritten) {
                    isWritten = found.remove(id) != null;
                }
                return found;
            }
        };

        assertThat(open(ConfigRoot.builder(racing)).confirmations().unconfirmed())
                .hasSize(1);
    }

    @Test
    void anUnconfirmedCommitIsTakenBackOnceByItsAuthor() {
        String id = waitingVersion("2");
        assertThat(later(9).confirmations().settle()).isEmpty();

        List<DeadlineStatus> ended = later(11).confirmations().settle();

        assertThat(version()).isEmpty();
        assertThat(result(ended.get(0)).author()).isEqualTo("anna");
        assertThat(result(ended.get(0)).message()).isEqualTo("not confirmed within 10m: " + id);
        assertThat(later(12).confirmations().settle()).isEmpty();
        assertThat(other.refresh().commit().sequence()).isEqualTo(2);
        assertThat(deadlineTags()).isEmpty();
    }

    @Test
    void theRootOfACommitKeepsItsDeadline() throws InterruptedException {
        CountDownLatch commits = new CountDownLatch(2);
        root.watch("/adapters/0", event -> commits.countDown());

        Sample.set(root.with(CommitOptions.standard().confirmWithin(Duration.ofSeconds(1))), "0", "2");

        commits.await();
        assertThat(version()).isEmpty();
    }

    @Test
    void theExampleOfTheManualConfirmsItsCommit() throws IOException {
        CommitOptions careful = CommitOptions.standard().confirmWithin(Duration.ofMinutes(10));
        root.with(careful).setField("/adapters/0", "version", "2.0");

        Confirmations confirmations = root.confirmations();
        DeadlineStatus waiting = confirmations.unconfirmed().get(0);
        confirmations.confirm(waiting.commit());

        assertThat(bob().status("main").state()).isEqualTo(State.CONFIRMED);
        String example = Files.readString(Path.of("../docs/guides/confirming.md"))
                .split("## Library", -1)[1]
                .split("```(java)?", -1)[1];
        assertThat(Files.readString(Path.of("src/test/java/io/revtree/ConfirmedCommitsTest.java")))
                .containsIgnoringWhitespaces(example);
    }

    @Test
    void nothingWaitsIfNothingChanged() {
        waitingVersion("");

        assertThat(bob().unconfirmed()).isEmpty();
        assertThat(store.readRef("heads/~deadlines")).isNull();
    }

    @Test
    void theLoserIsToldWhatHappened() {
        String confirmed = waitingVersion("2");
        bob().confirm(confirmed);
        String takenBack = waitingVersion("3");
        CommitId wayBack = bob().rollback(takenBack).result();

        assertThatThrownBy(() -> root.confirmations().rollback(confirmed))
                .isInstanceOf(DeadlineException.class)
                .hasMessageContaining("it stays (confirmed by bob)");
        assertThatThrownBy(() -> root.confirmations().confirm(takenBack))
                .hasMessageContaining("was rolled back by commit " + wayBack + " (rolled back by bob)")
                .matches(fault -> FaultKind.of(fault) == FaultKind.CONFLICT);
        assertThatThrownBy(() -> root.confirmations().extend(takenBack, TEN_MINUTES))
                .isInstanceOf(DeadlineException.class);
        assertThat(root.confirmations().rollback(takenBack).result()).isEqualTo(wayBack);
        assertThat(version()).isEqualTo("2");
    }

    @Test
    void aRootSeesTheWayBackThatAnotherProcessMadeFirst() {
        String id = waitingVersion("2");
        ConfigRoot slower = later(0);
        bob().rollback(id);

        CommitId wayBack = slower.confirmations().rollback(id).result();

        assertThat(slower.head().commit().id()).isEqualTo(wayBack);
    }

    @Test
    void aRootSeesTheMergeThatAnotherProcessConfirmedFirst() {
        Sample.set(root.branch("next", "main"), "0", "2");
        String id = root.with(ANNA).merge("next").id().toString();
        ConfigRoot slower = later(0);
        bob().confirm(id);

        CommitId merge = slower.confirmations().confirm(id).result();

        assertThat(slower.head().commit().id()).isEqualTo(merge);
    }

    @Test
    void aConfirmationNamesTheMergeThatAnotherProcessHasAddedButNotYetRecorded() {
        Sample.set(root.branch("next", "main"), "0", "2");
        String id = root.with(ANNA).merge("next").id().toString();
        root.close(); // with its keeper
        ConfigRoot second = later(0);
        List<DeadlineStatus> answers = new ArrayList<>();
        // The decision and the merge commit are published before the end of the record.
        store.before(Call.PUBLISH, 3, () -> {
            Sample.set(second, "1", "3");
            answers.add(second.confirmations().confirm(id));
        });

        answers.add(bob().confirm(id));

        Commit merge = other.at("main~1").commit();
        assertThat(merge.parents()).hasSize(2);
        assertThat(answers).extracting(DeadlineStatus::result).containsExactly(merge.id(), merge.id());
    }

    @Test
    void aConfirmationDoesNotNameTheMergeOfSomebodyElse() {
        Sample.set(root.branch("next", "main"), "0", "2");
        String id = root.with(ANNA).merge("next").id().toString();
        assertThat(root.merge("next").parents()).hasSize(2);

        assertThat(bob().confirm(id).result()).isNull();
    }

    @Test
    void anOverdueCommitCanBeConfirmedUntilSomebodyTakesItBack() {
        String id = waitingVersion("2");
        ConfigRoot late = later(30);
        assertThat(late.confirmations().status(id).isOverdue()).isTrue();

        assertThat(late.confirmations().confirm(id).state()).isEqualTo(State.CONFIRMED);
    }

    @Test
    void aDeadlineMovesToAtMostADayAfterTheCommit() {
        String id = waitingVersion("2");
        DeadlineStatus first = bob().status(id);

        assertThat(bob().extend(id, TEN_MINUTES).deadline())
                .isEqualTo(first.deadline().plus(TEN_MINUTES));
        assertThat(later(15).confirmations().settle()).isEmpty();
        assertThat(later(60).confirmations().extend(id, TEN_MINUTES).left())
                .isBetween(Duration.ofMinutes(5), TEN_MINUTES);
        assertThat(bob().extend(id, Duration.ofDays(400)).deadline())
                .isEqualTo(first.deadline().minus(TEN_MINUTES).plus(Duration.ofDays(1)));
        assertThatThrownBy(() -> bob().extend(id, TEN_MINUTES)).hasMessageContaining("at most 24h");
    }

    @Test
    void withoutAnIdTheCallersOnlyCommitIsMeant() {
        String first = waitingVersion("2");
        assertThatThrownBy(() -> bob().confirm(null))
                .hasMessageContaining("no commit of bob")
                .hasMessageContaining(first.substring(0, 12));
        String second = waitingVersion("3");
        assertThatThrownBy(() -> other.confirmations("anna").rollback(null))
                .hasMessageContainingAll("2 commits of anna", first.substring(0, 12), second.substring(0, 12));

        bob().confirm("main");

        assertThat(other.confirmations("anna").confirm(null).commit()).hasToString(first);
    }

    @Test
    void aVetoLeavesTheCommitWaitingAndItIsTriedAgain() {
        String id = waitingVersion("2");
        root.close();
        ConfigRoot late = later(11);
        Registration veto = late.proxy("/adapters/0").before(ChangeKind.UPDATE, change -> {
            throw new IllegalStateException("frozen");
        });

        assertThat(late.confirmations().settle()).isEmpty();
        assertThat(bob().status(id).problem()).contains("frozen");
        assertThat(bob().unconfirmed()).singleElement().matches(DeadlineStatus::isOverdue);

        veto.close();
        assertThat(late.confirmations().settle()).singleElement().matches(status -> status.problem() == null);
        assertThat(version()).isEmpty();
    }

    @Test
    void aCommitWhoseWayBackWasVetoedCanBeConfirmed() {
        String id = waitingVersion("2");
        before("/adapters/0", ChangeKind.UPDATE, change -> {
            throw new IllegalStateException("frozen");
        });
        assertThatThrownBy(() -> root.confirmations().rollback(id)).isInstanceOf(RejectedChangeException.class);

        assertThat(bob().confirm(id).state()).isEqualTo(State.CONFIRMED);

        assertThat(later(11).confirmations().settle()).isEmpty();
        assertThat(version()).isEqualTo("2");
    }

    @Test
    void aMergeCountsAsMergedOnceItIsConfirmed() {
        ConfigBranch next = root.branch("next", "main");
        Sample.set(next, "0", "2");
        CommitId merged = next.head().commit().id();

        Commit waits = root.with(ANNA).merge("next");
        assertThat(waits.parents()).hasSize(1).doesNotContain(merged);
        root.deleteBranch("next", Duration.ZERO);
        other.prune(NEWEST);
        other.collectGarbage();
        Commit merge = result(bob().confirm(waits.id().toString()));

        assertThat(merge.parents()).containsExactly(waits.id(), merged);
        assertThat(merge.revision()).isEqualTo(waits.revision());
        assertThat(Maintenance.verify(other).faults()).isEmpty();
    }

    @Test
    void aMergeThatWasTakenBackComesAgain() {
        Sample.set(root.branch("next", "main"), "0", "2");
        Commit waits = root.with(ANNA).merge("next");
        assertThat(root.with(ANNA).merge("next")).isEqualTo(waits);
        bob().rollback(waits.id().toString());
        assertThat(version()).isEmpty();

        root.merge("next");

        assertThat(version()).isEqualTo("2");
    }

    @Test
    void aMergeThatSomebodyMakesForGoodIsNotTakenBack() {
        ConfigBranch next = root.branch("next", "main");
        Sample.set(next, "0", "2");
        root.with(ANNA).merge("next");
        Sample.set(next, "1", "2");
        assertThatThrownBy(() -> root.with(ANNA).merge("next"))
                .hasMessageContaining("confirm it or roll it back first");

        root.merge("next");

        assertThat(later(11).confirmations().settle())
                .singleElement()
                .matches(status -> status.state() == State.CONFIRMED);
        assertThat(version()).isEqualTo("2");
    }

    @Test
    void aWaitingCommitReturnsWithItsDeletedBranch() {
        ConfigBranch next = root.branch("next", "main");
        Sample.set(next.with(ANNA), "0", "2");
        Sample.set(next, "1", "2");
        String head = next.head().commit().id().toString();
        root.deleteBranch("next");
        other.prune(NEWEST);
        assertThat(later(11).confirmations().settle()).isEmpty();
        assertThat(bob().unconfirmed()).isEmpty();

        other.branch("next", head);

        assertThat(later(11).confirmations().settle()).hasSize(1);
        assertThat(Sample.version(other.at("next"), "0")).isEmpty();
        assertThat(Sample.version(other.at("next"), "1")).isEqualTo("2");
    }

    @Test
    void theRecordLapsesWithABranchThatIsGoneForGood() {
        Sample.set(root.branch("next", "main").with(ANNA), "0", "2");
        root.deleteBranch("next", Duration.ZERO);

        assertThat(bob().settle()).isEmpty();

        assertThat(deadlineTags()).isEmpty();
    }

    @Test
    void aPruneReleasesTheHistoryOfARecordThatHasLapsed() {
        Sample.set(root.branch("next", "main").with(ANNA), "0", "2");
        root.close();
        other.deleteBranch("next", Duration.ZERO);
        Sample.set(other, "1", "2");

        assertThat(other.prune(NEWEST).kept()).isEqualTo(1);
    }

    @Test
    void aCommitThatLosesTheHeadIsRecordedAnew() {
        before("/adapters/0", ChangeKind.UPDATE, change -> {
            if (calls.isEmpty()) {
                calls.add("race");
                Sample.set(other, "1", "first");
            }
        });

        bob().rollback(waitingVersion("2"));

        assertThat(version()).isEmpty();
        assertThat(Sample.version(other, "1")).isEqualTo("first");
        assertThat(deadlineTags()).isEmpty();
    }

    @Test
    void theOutcomeOfACollectedCommitIsFoundByItsFirstDigits() {
        String id = waitingVersion("2");
        bob().rollback(id);
        other.prune(NEWEST);
        other.collectGarbage();

        assertThat(later(0).confirmations().status(id.substring(0, 6)).state()).isEqualTo(State.TAKEN_BACK);
    }

    @Test
    @Tag("ci")
    void onlyTheLastHundredOutcomesAreRemembered() {
        String first = waitingVersion("first");
        bob().confirm(first);
        for (int i = 0; i < 100; i++) {
            assertThat(bob().status(first).hasEnded()).isTrue();
            bob().confirm(waitingVersion("v" + i));
        }

        assertThatThrownBy(() -> bob().status(first)).hasMessageContaining("does not wait for a confirmation");
    }

    @Test
    void someCommitsCannotHaveADeadline() {
        assertThatThrownBy(() -> root.with(ANNA).upgradeSchema("new")).hasMessageContaining("changes the schema");
        assertThatThrownBy(() -> ANNA.confirmWithin(Duration.ofHours(25))).hasMessageContaining("at most 24h, not 25h");
        before("/adapters/0", ChangeKind.UPDATE, change -> Sample.set(root.with(ANNA), "1", "joined"));
        assertThatThrownBy(() -> Sample.set(root, "0", "2")).isInstanceOf(RejectedChangeException.class);

        try (KvStore old = Sample.store()) {
            VersionOne.create(old, Sample.base()).close();
            try (ConfigRoot first = ConfigRoot.builder(old).keepDeadlines(true).load(Sample.base())) {
                PreparedCommit edit = first.with(ANNA).prepare(tree -> Sample.set(tree, "0", "2"));
                assertThatThrownBy(edit::preview).hasMessageContaining("revtree upgrade");
                assertThatThrownBy(edit::submit).hasMessageContaining("revtree upgrade");
                assertThat(first.confirmations().settle()).isEmpty();
                assertThat(first.confirmations().keeper()).isNull();
            }
        }
    }

    @Test
    void theRollbacksOfTheLastDayAreListedLatestFirst() {
        String first = waitingVersion("2");
        String second = waitingVersion("3");
        bob().confirm(waitingVersion("4"));
        bob().rollback(second);
        bob().rollback(first);

        assertThat(bob().takenBack()).map(status -> status.commit().toString()).containsExactly(first, second);
        assertThat(later(25 * 60).confirmations().takenBack()).isEmpty();
    }

    @Test
    void aProcessThatSawAConfirmationRepeatsItAfterTheStoreHasLostIt() {
        String id = waitingVersion("2");
        root.close();
        Map<String, byte[]> snapshot = store.listRefs("");
        Confirmations witness = later(11).confirmations();
        witness.confirm(id);

        snapshot.forEach((ref, value) -> assertThat(store.compareAndSetRef(ref, store.readRef(ref), value))
                .isTrue());

        assertThat(witness.settle()).extracting(DeadlineStatus::state).containsExactly(State.CONFIRMED);
        assertThat(other.refresh().commit().id()).hasToString(id);
    }
}
