package io.revtree.sealing;

import static io.revtree.sealing.Fleets.A;
import static io.revtree.sealing.Fleets.B;
import static io.revtree.sealing.Fleets.PLAIN;
import static io.revtree.sealing.Fleets.device;
import static io.revtree.sealing.Fleets.login;
import static io.revtree.sealing.Fleets.revealed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.DeadlineException;
import io.revtree.MergeChoice;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.sealing.fleet.Device;
import io.revtree.sealing.fleet.Login;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A resealing that a merge or another write takes from the history never keeps a waiting commit from being rolled back. */
class MergesOverDeadlinesTest {

    private static final CommitOptions WAITING = CommitOptions.standard().confirmWithin(Duration.ofHours(1));

    private Fleets fleets;

    @BeforeEach
    void open(@TempDir Path folder) {
        fleets = new Fleets(folder);
    }

    @AfterEach
    void close() {
        fleets.close();
    }

    /** Creates the tree with the branch "side". A resealing is a rekey if the tree is marked, and else a mark. */
    private void create(boolean isMarked) {
        (isMarked ? fleets.create() : fleets.createUnmarked()).branch("side", "main");
        fleets.keys = fleets.keys.withNewKey();
    }

    private void reseal(String branch) {
        fleets.with(fleets.marked(), true).branch(branch).upgradeSchema("reseal");
    }

    private String waiting(Consumer<ConfigBranch> edit) {
        ConfigRoot root = fleets.writer();
        edit.accept(root.with(WAITING));
        return root.head().commit().id().toString();
    }

    private String waitingPassword(String path) {
        return waiting(main -> main.setField(path, "password", "bad"));
    }

    private void rollBack(String commit) {
        fleets.writer().confirmations().rollback(commit);
    }

    private void assertRefused(String merged, String waiting) {
        ConfigRoot root = fleets.keyHolder();
        Commit head = root.head().commit();
        assertThatThrownBy(() -> root.merge(merged))
                .isInstanceOf(DeadlineException.class)
                .hasMessageContainingAll(waiting, "confirm it or roll it back", "rekey");
        assertThat(root.refresh().commit()).isEqualTo(head);
    }

    /** Gives "side" and "main" one key and one mark, but two texts for the password that waits on "main". The history links neither. */
    private String resealedOnBothBranches(boolean isMarked) {
        create(isMarked);
        reseal("side");
        String commit = waitingPassword(A);
        fleets.keyHolder().merge("main", "side");
        reseal("main");
        fleets.keyHolder().merge("main", "side");
        return commit;
    }

    private void assertRefusedUntilRollback(String waiting, Consumer<ConfigRoot> write) {
        ConfigRoot root = fleets.writer();
        assertThatThrownBy(() -> write.accept(root))
                .isInstanceOf(DeadlineException.class)
                .hasMessageContainingAll(waiting, "confirm it or roll it back", "set the secret on this branch");
        assertRollsBackPassword(waiting);
    }

    private void assertRollsBackPassword(String commit) {
        rollBack(commit);
        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo(PLAIN + "-a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMergeThatResealsAWaitingSecretIsRefusedUntilTheRollback(boolean isMarked) {
        create(isMarked);
        reseal("side");
        String commit = waitingPassword(A);

        assertRefused("side", commit);
        assertThat(fleets.keyHolder().branch("main").previewMerge("side").violations())
                .singleElement()
                .asString()
                .contains(commit);

        assertRollsBackPassword(commit);
        assertThat(fleets.keyHolder().merge("side").parents()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMergeThatResealsAnAddedNodePassesOnceTheBranchItselfIsResealed(boolean isMarked) {
        create(isMarked);
        reseal("side");
        String commit = waiting(main ->
                main.add("/devices", device("c").addUsers(login("anna", "bad")).build()));
        assertRefused("side", commit);

        reseal("main");
        fleets.keyHolder().merge("side");
        rollBack(commit);

        assertThat(fleets.writer().keys("/devices")).containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachOfTwoWaitingCommitsStopsTheMerge(boolean isMarked) {
        create(isMarked);
        reseal("side");
        String first = waitingPassword(A);
        String second = waitingPassword(B);

        assertRefused("side", first);
        fleets.writer().confirmations().confirm(first);
        assertRefused("side", second);
    }

    @Test
    void aSecretThatAnotherRollbackHasUncoveredStopsTheMerge() {
        create(true);
        reseal("side");
        String first = waitingPassword(A);
        String second = waiting(main -> main.setField(A, "password", "worse"));

        assertRefused("side", second);
        rollBack(second);
        assertRefused("side", first);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMergedSideThatSetsTheSameSecretWins(boolean isMarked) {
        create(isMarked);
        fleets.writer().branch("side").setField(A, "password", "chosen");
        reseal("side");
        String commit = waitingPassword(A);

        fleets.keyHolder().merge("side", conflict -> MergeChoice.THEIRS);
        rollBack(commit);

        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo("chosen");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMergedSideThatSetsAnotherFieldIsStillRefused(boolean isMarked) {
        create(isMarked);
        fleets.writer().branch("side").setField(A, "note", "merged");
        reseal("side");

        assertRefused("side", waitingPassword(A));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMergeThatResealsOnlyOtherValuesPasses(boolean isMarked) {
        create(isMarked);
        reseal("side");
        String commit = waiting(main -> main.transactVoid(edit -> {
            edit.setField(A, "note", "risky");
            edit.setField(B, "password", "bad");
            edit.add("/devices", device("c").build());
        }));
        fleets.writer().setField(B, "password", "later");

        fleets.keyHolder().merge("side");
        rollBack(commit);

        assertThat(fleets.writer().keys("/devices")).containsExactly("a", "b");
        assertThat(fleets.writer().get(A, Device.class).getNote()).isEmpty();
        assertThat(revealed(fleets.keyHolder(), B)).isEqualTo("later");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBranchThatHasResealedTheWaitingSecretIsRefusedUntilItSetsAnother(boolean isMarked) {
        create(isMarked);
        String commit = waitingPassword(A);
        fleets.writer().branch("late", "main");
        reseal("late");
        fleets.writer().setField(B, "note", "moved on");
        assertRefused("late", commit);

        fleets.writer().branch("late").setField(A, "password", "chosen");
        fleets.keyHolder().merge("late");
        rollBack(commit);

        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo("chosen");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBranchThatHasResealedTheWaitingSecretByCatchingUpIsRefused(boolean isMarked) {
        create(isMarked);
        reseal("side");
        String commit = waitingPassword(A);
        fleets.keyHolder().merge("main", "side");

        assertRefused("side", commit);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBranchThatHasResealedTheWaitingSecretByAMergeIsRefused(boolean isMarked) {
        create(isMarked);
        reseal("side");
        String commit = waitingPassword(A);
        fleets.writer().branch("late", "main");
        fleets.keyHolder().merge("side", "late");

        assertRefused("late", commit);
    }

    @Test
    void aFastForwardIsRefusedOnlyIfAMergeOnItsWayHasResealed() {
        // The rules of a fleet would make a merge of each fast-forward.
        Schema.Builder schema = Schema.builder(Login.getDefaultInstance());
        ConfigRoot root =
                fleets.kept(ConfigRoot.builder(fleets.store, schema.build()).create(login("anna", PLAIN)));
        root.branch("side", "main");
        root.with(WAITING).setField("/", "password", "bad");
        String commit = root.head().commit().id().toString();
        root.branch("merging", "main");
        root.branch("marking", "main");
        ConfigRoot holder = fleets.with(schema.secret("fleet.Login.password").sealWith(fleets.keys.publicKey()), true);
        holder.branch("side").upgradeSchema("mark");
        Commit marking = holder.branch("marking").upgradeSchema("mark");
        root.merge("side", "merging");

        assertThatThrownBy(() -> root.merge("merging"))
                .isInstanceOf(DeadlineException.class)
                .hasMessageContaining(commit);
        assertThat(root.merge("marking")).isEqualTo(marking);

        root.confirmations().rollback(commit);
        assertThat(holder.refresh().reveal("/", Login.class).getPassword()).isEqualTo(PLAIN);
    }

    @Test
    void aPlainMergeMayResealTheWaitingMergeThatItConfirms() {
        create(true);
        fleets.writer().branch("side").setField(A, "password", "chosen");
        String commit = waiting(main -> main.merge("side"));
        reseal("side");

        fleets.keyHolder().merge("side");

        assertThatThrownBy(() -> rollBack(commit)).isInstanceOf(DeadlineException.class);
        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo("chosen");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMergeThatBringsOnlyAnotherTextIsRefused(boolean isMarked) {
        String commit = resealedOnBothBranches(isMarked);
        assertThat(fleets.keyHolder().branch("main").previewMerge("side").violations())
                .singleElement()
                .asString()
                .contains(commit);

        assertRefusedUntilRollback(commit, main -> main.merge("side"));

        fleets.keyHolder().merge("side", conflict -> MergeChoice.OURS);
    }

    @Test
    void aMergeWithADeadlineThatBringsAnotherTextIsRefused() {
        assertRefusedUntilRollback(
                resealedOnBothBranches(true), main -> main.with(WAITING).merge("side"));
    }

    @Test
    void aMergeOfABranchThatHasMergedAnotherTextIsRefused() {
        String commit = resealedOnBothBranches(true);
        fleets.writer().branch("late", "main");
        fleets.writer().merge("side", "late");

        assertRefusedUntilRollback(commit, main -> main.merge("late"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoreOfAnotherTextIsRefused(boolean isMarked) {
        assertRefusedUntilRollback(resealedOnBothBranches(isMarked), main -> main.restore(A, "side"));
    }

    @Test
    void aTransactionThatRestoresAnotherTextIsRefused() {
        assertRefusedUntilRollback(
                resealedOnBothBranches(true), main -> main.transactVoid(edit -> edit.restore(A, "side")));
    }

    @Test
    void aRestoreFromABranchWithItsOwnRekeyIsRefused() {
        create(true);
        String commit = waitingPassword(A);
        fleets.writer().branch("late", "main");
        reseal("late");
        reseal("main");

        assertRefusedUntilRollback(commit, main -> main.restore(A, "late"));
    }

    @Test
    void aCherryPickOfAnotherTextIsRefused() {
        String commit = resealedOnBothBranches(true);
        fleets.writer().branch("late", "main");
        fleets.writer().merge("side", "late");

        assertRefusedUntilRollback(commit, main -> main.cherryPick("late"));
    }

    @Test
    void aRevertThatBringsAnotherTextIsRefused() {
        String commit = resealedOnBothBranches(true);
        fleets.writer().branch("side").restore(A, "main");

        assertRefusedUntilRollback(commit, main -> main.revert("side"));
    }

    @Test
    void aRestoreOfTheFirstTextIsRefusedIfItsKeyHasReturned() {
        fleets.create();
        Schema.Builder first = fleets.marked();
        String commit = waitingPassword(A);
        fleets.rekey();
        fleets.with(first, true).upgradeSchema("return to the first key");

        assertRefusedUntilRollback(commit, main -> main.restore(A, commit));
    }

    @Test
    void aRevertToTheFirstTextIsRefusedIfAnotherRollbackHasResealedIt() {
        create(true);
        String first = waitingPassword(A);
        String second = waiting(main -> main.setField(A, "password", "worse"));
        reseal("main");
        fleets.keyHolder().confirmations().rollback(second);

        assertRefusedUntilRollback(first, main -> main.revert(second, conflict -> MergeChoice.THEIRS));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCommitOfEditsWithANewKeyOrMarkIsRefused(boolean isMarked) {
        create(isMarked);
        String commit = waitingPassword(A);

        try (ConfigTransaction edits = Bridge.CORE.beginUpgrade(
                fleets.keyHolder(), "main", fleets.marked().build())) {
            edits.setField(A, "note", "with the schema");
            assertThatThrownBy(edits::commit)
                    .isInstanceOf(DeadlineException.class)
                    .hasMessageContainingAll(commit, "rekey");
        }
    }

    @Test
    void aMergedMarkIsRefusedAlthoughItsValuesAreSealedEarlyForAHook() {
        create(false);
        fleets.writer().branch("side").setField(A, "note", "merged");
        reseal("side");
        String commit = waitingPassword(A);
        ConfigRoot root = fleets.keyHolder();
        root.proxy(A).before(ChangeKind.UPDATE, change -> {});

        assertThatThrownBy(() -> root.merge("side"))
                .isInstanceOf(DeadlineException.class)
                .hasMessageContaining(commit);
    }

    @Test
    void aBranchThatHasCaughtUpMaySetASecretThatNobodyHasResealed() {
        create(true);
        fleets.writer().branch("side").setField(B, "note", "own");
        String commit = waitingPassword(A);
        fleets.writer().merge("main", "side");
        fleets.writer().branch("side").setField(A, "password", "chosen");

        fleets.writer().merge("side");
        rollBack(commit);

        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo("chosen");
    }

    @Test
    void aResealedSecretMayBeRevertedOrRestoredToItsFormerValue() {
        String commit = resealedOnBothBranches(true);

        assertThat(fleets.keyHolder()
                        .prepareRevert(commit, conflict -> MergeChoice.LEAVE)
                        .preview()
                        .violations())
                .isEmpty();
        fleets.keyHolder().restore(A, commit + "~1");

        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo(PLAIN + "-a");
    }

    @Test
    void aRestoreThatKeepsTheResealedSecretPasses() {
        String commit = resealedOnBothBranches(true);
        fleets.writer().setField(A, "note", "later");
        fleets.writer().setField(B, "password", "later");

        fleets.writer().restore("/devices", commit);

        assertRollsBackPassword(commit);
    }

    @Test
    void aMergeOfAnotherTextPassesOnceTheSecretIsSetAgain() {
        String commit = resealedOnBothBranches(true);
        fleets.writer().setField(A, "password", "bad");

        fleets.writer().merge("side", conflict -> MergeChoice.THEIRS);
        rollBack(commit);

        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo("bad");
    }
}
