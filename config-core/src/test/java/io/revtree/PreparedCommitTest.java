package io.revtree;

import static io.revtree.CommitOutcome.Kind.COMMITTED;
import static io.revtree.CommitOutcome.Kind.FAST_FORWARDED;
import static io.revtree.CommitOutcome.Kind.UNCHANGED;
import static io.revtree.Sample.version;
import static io.revtree.internal.tree.merge.ThreeWayMerge.UNDECIDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.tck.FaultyStore.Call;
import io.revtree.store.tck.FaultyStore.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Prepared commits, and the outcomes that they tell. */
class PreparedCommitTest extends HookedRoots {

    private PreparedCommit setting(String version) {
        return root.prepare(tx -> Sample.set(tx, "1", version));
    }

    @Test
    void aCommitTellsTheHeadOnWhichItLanded() {
        store.before(Call.PUBLISH, 1, () -> Sample.set(other, "2", "faster"));
        CommitOutcome outcome = setting("new").submit();
        assertThat(outcome)
                .isEqualTo(new CommitOutcome(
                        COMMITTED, root.head().commit(), other.head().commit().id()));
    }

    @Test
    void theChangesOfAnOutcomeAreItsOwnAndNeedNoStore() {
        store.before(Call.PUBLISH, 1, () -> Sample.set(other, "2", "faster"));
        CommitOutcome outcome = setting("new").submit();
        Sample.set(root, "3", "later");
        long calls = store.calls();
        assertThat(root.diff(outcome).changes()).extracting(ConfigChange::path).containsExactly("/adapters/1");
        assertThat(store.calls()).isEqualTo(calls);
    }

    @Test
    void theSchemaChangesOfAnOutcomeNeedNoStore() {
        Sample.set(root, "3", "earlier");
        CommitOutcome outcome = setting("new").submit();
        long calls = store.calls();
        assertThat(root.diff(outcome).schemaChanges()).isEmpty();
        assertThat(store.calls()).isEqualTo(calls);
    }

    @Test
    void editsThatRunAgainAfterAConflictKeepTheIdOfTheirTransaction() {
        store.before(Call.PUBLISH, 1, () -> Sample.set(other, "1", "faster"));
        List<TransactionId> ids = new ArrayList<>();
        root.prepare(tx -> {
                    ids.add(tx.id());
                    Sample.set(tx, "1", "new");
                })
                .submit();
        assertThat(ids).hasSize(2).allMatch(root::landed);
    }

    @Test
    void editsThatRunAgainAfterAConflictGiveTheCommitItsMessage() {
        store.before(Call.PUBLISH, 1, () -> Sample.set(other, "1", "faster"));
        PreparedCommit edits = root.prepare(tx -> Sample.set(tx.message("after " + version(tx, "1")), "1", "new"));
        assertThat(edits.submit().commit().message()).isEqualTo("after faster");
    }

    @Test
    void editsThatRunAgainAfterAConflictStillRequireTheirContent() {
        RevisionId read = root.head().revision("/adapters/1", 0);
        store.before(Call.PUBLISH, 1, () -> Sample.set(other, "1", "faster"));
        PreparedCommit edits = root.prepare(tx -> Sample.set(tx.require("/adapters/1", 0, read), "1", "new"));
        assertThatThrownBy(edits::submit).isInstanceOf(MergeConflictException.class);
        assertThat(version(root, "1")).isEqualTo("faster");
    }

    @Test
    void aChangeThatAnotherWriterMadeFirstIsUnchangedAlthoughTheHeadMoved() {
        store.before(Call.PUBLISH, 1, () -> Sample.set(other, "1", "new"));
        CommitOutcome outcome = setting("new").submit();
        Commit theirs = other.head().commit();
        assertThat(outcome).isEqualTo(new CommitOutcome(UNCHANGED, theirs, theirs.id()));
    }

    @Test
    void mergesRevertsAndPicksTellTheirOutcomes() {
        CommitId first = root.head().commit().id();
        ConfigBranch next = root.branch("next", "main");
        Sample.set(next, "1", "a");
        Sample.set(next, "2", "b");
        PreparedCommit merge = root.prepareMerge("next", UNDECIDED);
        assertThat(merge.submit())
                .isEqualTo(new CommitOutcome(FAST_FORWARDED, next.head().commit(), first));
        assertThat(merge.submit().kind()).isEqualTo(UNCHANGED);

        PreparedCommit pick = root.prepareCherryPick("next", UNDECIDED);
        PreparedCommit revert = root.prepareRevert("main", UNDECIDED);
        assertThat(pick.submit().kind()).isEqualTo(UNCHANGED);
        assertThat(revert.submit().kind()).isEqualTo(COMMITTED);
        assertThat(revert.submit().kind())
                .as("it undoes the commit that main named at first")
                .isEqualTo(UNCHANGED);
        assertThat(pick.submit().kind()).isEqualTo(COMMITTED);
        assertThat(root.prepareUpgradeSchema("same").submit().kind()).isEqualTo(UNCHANGED);
    }

    @ParameterizedTest
    @EnumSource(Fault.class)
    void anExpectedFastForwardWhoseAnswerWasLostTellsThatItLanded(Fault fault) {
        CommitId first = root.head().commit().id();
        ConfigBranch next = root.branch("next", "main");
        Sample.set(next, "1", "a");
        ChangeId id = Objects.requireNonNull(root.previewMerge("next").changeId());
        store.fail(Call.PUBLISH, 1, fault);
        assertThat(root.with(CommitOptions.standard().expect(id))
                        .prepareMerge("next", UNDECIDED)
                        .submit())
                .isEqualTo(new CommitOutcome(FAST_FORWARDED, next.head().commit(), first));
    }

    @Test
    void submittedEditsRunAgainAfterAConflict() {
        store.before(Call.PUBLISH, 1, () -> Sample.set(other, "1", "theirs"));
        root.prepare(tx -> Sample.set(tx, "1", version(tx, "1") + " and mine")).submit();
        assertThat(version(root, "1")).isEqualTo("theirs and mine");
    }

    @Test
    void previewedEditsRunOnceOnTheNewestState() {
        Sample.set(other, "1", "theirs");
        ConfigPreview preview = root.prepare(tx -> {
                    calls.add(version(tx, "1"));
                    Sample.set(tx, "1", "mine");
                })
                .preview();
        assertThat(calls).containsExactly("theirs");
        assertThat(preview.changes()).extracting(Sample::version).containsExactly("mine");
        assertThat(root.refresh().commit()).isEqualTo(other.head().commit());
    }

    @Test
    void editsThatCommitByThemselvesCannotTurnAPreviewIntoACommit() {
        PreparedCommit eager = root.prepare(tx -> {
            Sample.set(tx, "1", "new");
            tx.commit();
        });
        assertThatThrownBy(eager::preview).isInstanceOf(IllegalStateException.class);
        assertThat(root.log()).hasSize(1);
        assertThat(eager.submit().kind()).isEqualTo(COMMITTED);
    }

    @Test
    void editsThatCancelChangeNothing() {
        PreparedCommit cancelled = root.prepare(tx -> {
            Sample.set(tx, "1", "new");
            tx.cancel();
        });
        assertThat(cancelled.preview().changes()).isEmpty();
        assertThat(cancelled.submit().kind()).isEqualTo(UNCHANGED);
    }

    @Test
    void aBeforeHookCanNeitherPreviewNorSubmit() {
        before("/adapters/2", ChangeKind.UPDATE, change -> {
            assertThatThrownBy(setting("new")::preview).isInstanceOf(RejectedChangeException.class);
            assertThatThrownBy(setting("new")::submit).isInstanceOf(RejectedChangeException.class);
            calls.add("called");
        });
        Sample.set(root, "2", "new");
        assertThat(calls).containsExactly("called");
    }
}
