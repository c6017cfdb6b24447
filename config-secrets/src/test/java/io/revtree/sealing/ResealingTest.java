package io.revtree.sealing;

import static io.revtree.sealing.Fleets.A;
import static io.revtree.sealing.Fleets.B;
import static io.revtree.sealing.Fleets.PLAIN;
import static io.revtree.sealing.Fleets.device;
import static io.revtree.sealing.Fleets.everywhere;
import static io.revtree.sealing.Fleets.login;
import static io.revtree.sealing.Fleets.password;
import static io.revtree.sealing.Fleets.refusal;
import static io.revtree.sealing.Fleets.revealed;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Commit;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.Retention;
import io.revtree.RevisionId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A marking or a new key is no change of a value, also for a writer without the private key. */
class ResealingTest {

    private Fleets fleets;

    @BeforeEach
    void open(@TempDir Path folder) {
        fleets = new Fleets(folder);
    }

    @AfterEach
    void close() {
        fleets.close();
    }

    private ConfigRoot create(boolean isMarked) {
        return isMarked ? fleets.create() : fleets.createUnmarked();
    }

    /** Marks the fields if need be, changes the key twice, and returns the first of these commits. */
    private String reseal(ConfigRoot root) {
        fleets.rekey();
        String first = root.refresh().commit().id().toString();
        fleets.rekey();
        root.refresh();
        return first;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("ci")
    void aRevertOrARestoreDoesNotUndoIt(boolean isMarked) {
        ConfigRoot root = create(isMarked);
        root.put(A, everywhere("a", PLAIN));
        String resealing = reseal(root);
        Commit head = root.head().commit();

        assertThat(root.revert(resealing)).isEqualTo(head);
        assertThat(root.restore("/", resealing + "~1")).isEqualTo(head);
        root.remove(B);
        root.restore(B, resealing + "~1");
        assertThat(root.head().revision()).isEqualTo(head.revision());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("ci")
    void revertsCherryPicksAndTransactionsDoNotConflictWithIt(boolean isMarked) {
        ConfigRoot root = create(isMarked);
        root.branch("side", "main").remove(B);
        root.setField(A, "password", "typo");
        root.add("/devices", device("c").addSpares(login("x", PLAIN)).build());
        root.tag("added");
        ConfigTransaction begun = root.begin();
        begun.update(A, device("a").setPassword("right").build());
        reseal(root);

        root.revert("added");
        root.cherryPick("side");
        begun.commit();

        assertThat(root.keys("/devices")).containsExactly("a");
        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo("right");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRevertOfSeveralCommitsNeitherUndoesItNorConflictsWithIt(boolean isMarked) {
        ConfigRoot root = create(isMarked);
        root.setField(A, "password", "right");
        root.setField(A, "password", "typo");
        root.tag("first");
        root.setField(A, "password", "another typo");
        root.tag("second");
        String resealing = reseal(root);
        root.remove(A);

        var _ = root.prepareRevert(List.of("first", resealing, "main", "second"), conflict -> MergeChoice.LEAVE)
                .submit();

        assertThat(revealed(fleets.keyHolder(), A)).isEqualTo("right");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("ci")
    void aMergeCarriesItInBothDirections(boolean isMarked) {
        ConfigRoot root = create(isMarked);
        root.add(A + "/spares", login("first", PLAIN));
        ConfigBranch side = root.branch("side", "main");
        side.remove(B);
        side.add(A + "/spares", login("second", ""));
        reseal(root);
        String text = password(root, A);

        side.merge("main");
        root.merge("side~1");

        assertThat(side.head().revision()).isEqualTo(root.head().revision());
        assertThat(password(side, A)).isEqualTo(text);
        assertThat(root.count(A + "/spares")).isEqualTo(2);
        assertThat(side.restore("/", "side~1").revision()).isEqualTo(root.head().revision());
    }

    @Test
    void branchesThatGotTheNewKeyApartMerge() {
        ConfigRoot root = fleets.create();
        root.branch("side", "main").setField(B, "password", "changed");
        fleets.rekey();
        fleets.with(fleets.marked(), true).branch("side").upgradeSchema("rekey");
        String kept = password(root.refresh(), A);

        root.merge("side");

        assertThat(password(root, A)).isEqualTo(kept);
        assertThat(revealed(fleets.keyHolder(), B)).isEqualTo("changed");
    }

    @Test
    void aValueThatBothSidesChangedStillConflicts() {
        ConfigRoot root = fleets.create();
        root.branch("side", "main").setField(A, "password", "theirs");
        root.setField(A, "password", "ours");
        reseal(root);

        assertThat(root.previewMerge("side").conflicts()).map(Conflict::path).containsExactly(A);
    }

    @Test
    void afterAPruneOnlyTheKeyRecognisesIt() {
        ConfigRoot root = fleets.create();
        root.tag("old");
        reseal(root);
        root.prune(Retention.lastCommits(1));

        assertThat(refusal(() -> root.restore(A, "old")))
                .singleElement()
                .asString()
                .contains("private key");
        assertThat(fleets.keyHolder().restore(A, "old")).isEqualTo(root.head().commit());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRollbackDoesNotUndoItInANodeThatStays(boolean isMarked) {
        ConfigRoot root = create(isMarked);
        root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1)))
                .add("/devices", device("c").setPassword(PLAIN).build());
        reseal(root);
        root.add("/devices/c/spares", login("x", PLAIN));
        RevisionId before = root.head().revision();

        root.confirmations().rollback(null);

        assertThat(root.head().revision()).isEqualTo(before);
    }
}
