package io.revtree.internal.workflow.apply;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigException;
import io.revtree.MergeChoice;
import io.revtree.Retention;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.folder.PreparedApply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A folder among rollbacks, prunes, other checkouts and other folders: it finds its base, or is refused. */
class UncertainBasesTest extends Applying {

    private static final CommitOptions WAITING = CommitOptions.standard().confirmWithin(Duration.ofMinutes(10));

    private String waiting(ApplyOptions options, MergeChoice side) {
        return prepare(root.with(WAITING), options, side).submit().commit().id().toString();
    }

    private PreparedApply prepare(Folder folder) {
        return root.prepareApply(folder, PRUNE, conflict -> MergeChoice.LEAVE, done -> {});
    }

    private void assertRefused(Folder folder, String... words) {
        assertThatThrownBy(prepare(folder)::submit)
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(words);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hotfixesThatAnExactApplyUndidAreDriftAgainAfterItsRollback(boolean isAppliedBetween) {
        hotfix(A, 99);
        other.add("/listeners", listener("c", 1));
        String made = waiting(new ApplyOptions(true, true, false), MergeChoice.LEAVE);
        if (isAppliedBetween) {
            edit(B, 2);
            apply();
        }
        pruneAll();

        other.confirmations().rollback(made);

        assertThat(plan(root, PRUNE)).containsExactly("drift UPDATE " + A, "drift ADD " + C);
        assertThat(report().isEdited()).isFalse();
    }

    @Test
    void aDecidedConflictIsOpenAgainAfterARollback() {
        hotfix(A, 99);
        edit(A, 2);

        other.confirmations().rollback(waiting(PRUNE, MergeChoice.THEIRS));

        assertThat(plan()).containsExactly("conflict " + A + " port");
    }

    @Test
    void aFolderWithoutABaseGainsNoneByAnApplyThatIsTakenBack() {
        exported = null;
        edit(A, 2);

        other.confirmations().rollback(waiting(EXACT, MergeChoice.LEAVE));

        assertRefused(folder(), A, "rolled back", "--exact");
        apply(EXACT);
        edit(A, 3);
        assertThat(plan()).containsExactly("UPDATE " + A);
    }

    @Test
    void anEditIsNotDriftAfterTheMergeOfItsApplyIsTakenBack() {
        edit(A, 2);
        prepare(root.branch("lab", "main")).submit();
        root.with(WAITING).merge("lab");

        other.confirmations().rollback(root.head().commit().id().toString());

        assertThat(plan()).containsExactly("UPDATE " + A);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anOlderApplyDoesNotStandInForAPrunedExport(int graceHours) {
        apply();
        hotfix(A, 9);
        other.add("/listeners", listener("c", 1));
        export(LISTENERS);
        hotfix(A, 1);
        other.remove(C);
        files.remove(B);

        other.prune(Retention.lastCommits(1).grace(Duration.ofHours(graceHours)));

        assertRefused(folder(), A, B, C, "pruned");
    }

    @Test
    void anExportedHotfixDoesNotReturnWhenAnEarlierApplyIsTakenBack() {
        edit(B, 2);
        String made = waiting(PRUNE, MergeChoice.LEAVE);
        hotfix(A, 9);
        export(LISTENERS);
        root.folders().keepExport("config", requireNonNull(exported), patterns);
        hotfix(A, 1);

        other.confirmations().rollback(made);

        assertRefused(folder(), "(" + A + ")");
    }

    @Test
    void anExportOfAnotherBranchBringsItsChangesAndKeepsHotfixes() {
        ConfigBranch lab = root.branch("lab", "main");
        lab.setField(A, "port", 7);
        exported = lab.head().commit().id();
        edit(A, 7);
        hotfix(B, 99);

        assertThat(plan()).containsExactly("UPDATE " + A, "drift UPDATE " + B);
    }

    @Test
    void anExportIsNotTheBaseOfFilesThatWereAppliedUnderAnotherName() {
        edit(A, 2);
        apply();
        edit(A, 1);

        assertRefused(new Folder("renamed", patterns, exported, files), A, "another name");
    }

    @Test
    void anExportIsNotTheBaseOfFilesWhoseApplyWasForgotten() {
        edit(A, 2);
        apply();
        edit(A, 1);

        root.folders().forget("config");

        assertRefused(folder(), A, "forgotten");
        export(LISTENERS);
        edit(A, 1);
        assertThat(plan()).containsExactly("UPDATE " + A);
    }

    @Test
    void anOlderCheckoutDoesNotUndoTheApplyOfANewerOne() {
        Folder older = folder();
        other.add("/spares", listener("x", 1));
        export(LISTENERS);
        edit(A, 2);
        apply();

        assertRefused(older, A, "another export");
    }

    @Test
    void anOlderCheckoutDoesNotRepeatItsEditOverAHotfix() {
        edit(A, 2);
        apply();
        Folder older = folder();
        hotfix(A, 1);
        export(LISTENERS);
        apply();

        assertRefused(older, A, "another export");
    }

    @Test
    void anExportThatGitHasMergedWithAnAppliedEditTakesFurtherEdits() {
        hotfix(B, 99);
        var nightly = other.head().commit().id();
        edit(A, 2);
        apply();
        exported = nightly;
        edit(B, 99);
        edit(C, 1);

        assertThat(plan()).containsExactly("ADD " + C);
    }

    @Test
    void theBaseOfAnotherFolderWithTheSameNameIsNotUsed() {
        export(A);
        edit(A, 2);
        apply();

        assertRefused(new Folder("config", List.of(C), null, Map.of(C, listener("c", 1))), C, "same name");
    }

    @Test
    void aDefaultValueConflictsInANodeThatBothAdded() {
        other.add("/listeners", listener("c", 1));
        files.put(C, file(C).setPort(0).putLabels("team", "web").build());

        assertThat(plan()).contains("conflict " + C + " port");
        prepare(root, PRUNE, MergeChoice.THEIRS).submit();

        assertThat(other.refresh().get(C)).isEqualTo(files.get(C));
    }

    @Test
    void aNodeWhoseFileHasMovedToAnotherFolderStaysUntilThatOneRemovesIt() {
        apply();
        prepare(new Folder("second", patterns, null, Map.of(B, files.remove(B))))
                .submit();

        PreparedApply first = prepare(folder());
        first.submit();

        assertThat(other.refresh().exists(B)).isTrue();
        assertThat(first.report().handedOver()).containsExactly(B);
        prepare(new Folder("second", patterns, null, Map.of(C, listener("c", 1))))
                .submit();
        assertThat(other.refresh().exists(B)).isFalse();
    }
}
