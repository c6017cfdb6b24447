package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** History, branches, programs and watches from before a migration that has converted values. */
class HistoryAcrossConversionsTest extends MigratedTrees {

    private static final String[] CHANGES = {
        "-legacy",
        "Dev: enum.t.Mode legacy = 3",
        "-metric",
        "Route: string metric = 2",
        "-note",
        "Dev: .t.Bgp bgp = 20",
        "Bgp: string note = 1"
    };
    private static final Schema NEXT = repackaged(schema(CHANGES));
    private static final Migration MIGRATION =
            Migration.to(NEXT).map("legacy", "x", "MODE_X").move("Dev.note", "bgp.note");

    /** Its types stay, and a second run would take it back. */
    private static final Migration SWAP =
            Migration.to(FIRST).map("legacy", "x", "y").map("legacy", "y", "x");

    private static List<String> paths(List<ConfigChange> changes) {
        return changes.stream().map(ConfigChange::path).toList();
    }

    @Test
    void oldCommitsReadAsTheyDidAndBlameNamesWhoSetAValue() {
        root.setField("/devs/c", "note", "mine");
        Commit noted = root.head().commit();
        root.migrate(MIGRATION);
        root.setField("/devs/c", "mtu", 1);

        assertThat(text(root.at("main~2"), "/devs/c")).isEqualTo("{id:c,note:mine}");
        assertThat(root.blame("/devs/c").get("bgp.note")).isEqualTo(noted);
        assertThat(root.blame("/devs/a").values()).allMatch(commit -> commit.sequence() == 0);
        assertThat(root.history("/devs/*")
                        .map(event -> ((Committed) event).commit().sequence()))
                .containsExactly(3L, 1L, 0L);
    }

    @Test
    void aDiffShowsOnlyWhatPeopleHaveChanged() {
        root.migrate(MIGRATION);
        root.setField("/devs/b", "bgp.note", "later");
        root.remove("/spares/s1");
        root.add("/spares", dev(NEXT, "{id: s3}"));

        assertThat(root.diff("old", "main~3").isEmpty()).isTrue();
        assertThat(paths(root.diff("old", "main").changes())).containsExactly("/devs/b", "/spares/s1", "/spares/s3");
        assertThat(root.diff("main", "old").toString()).contains("bgp.note: \"later\" -> \"n\"");
        assertThat(paths(root.diff("old", "main").changesWithin("/devs", 9))).containsExactly("/devs/b");
        assertThatThrownBy(() -> root.diff("old", "main").toJsonPatch()).isInstanceOf(SchemaMismatchException.class);
    }

    @Test
    void aDiffSeesAValueThatHasItsOldBytesAgain() {
        root.migrate(SWAP);
        root.setField("/devs/b", "legacy", "y");

        assertThat(paths(root.diff("old", "main").changes())).containsExactly("/devs/b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOlderBranchMergesInBothDirections(boolean catchesUp) {
        old.put("/devs/c", dev(FIRST, "{id: c, note: old, legacy: x, hops: [{metric: 4}]}"));
        root.migrate(MIGRATION);
        root.setField("/devs/c", "mtu", 1);
        ConfigBranch into = catchesUp ? old : root;

        assertThat(paths(into.previewMerge(catchesUp ? "main" : "old").changes()))
                .contains("/devs/c")
                .doesNotContain("/devs/a");
        into.merge(catchesUp ? "main" : "old");

        assertThat(text(into, "/devs/c")).isEqualTo("{id:c,legacy:MODE_X,hops:[{metric:4}],mtu:1,bgp:{note:old}}");
        assertThat(into.blame("/devs/c"))
                .hasEntrySatisfying(
                        "bgp.note", commit -> assertThat(commit.message()).startsWith("put"));
    }

    @Test
    void aValueOfAnOlderBranchThatDoesNotFitRefusesAWriteAndNeverARead() {
        old.setField("/devs/c", "legacy", "junk");
        root.migrate(MIGRATION);

        for (Runnable write : List.<Runnable>of(
                () -> root.merge("old"),
                () -> old.merge("main"),
                () -> root.cherryPick("old"),
                () -> root.restore("/devs", "old"))) {
            assertThatThrownBy(write::run)
                    .isInstanceOf(RuleViolationException.class)
                    .hasMessageContainingAll("/devs/c legacy", "'junk'");
        }
        assertThat(root.diff("old", "main").changes()).isEmpty();
        root.restore("/devs/b", "old");
    }

    @Test
    void aValueThatWasMendedBeforeTheMigrationStopsNoMerge() {
        root.setField("/devs/c", "legacy", "junk");
        ConfigBranch work = root.branch("work", "main");
        work.setField("/devs/c", "note", "work");
        root.setField("/devs/c", "legacy", "y");
        root.migrate(MIGRATION);

        root.merge("work");

        assertThat(text(root, "/devs/c")).isEqualTo("{id:c,legacy:y,bgp:{note:work}}");
    }

    @Test
    void aDecisionForTheOlderSideIsRefusedIfThatHasAValueThatDoesNotFit() {
        root.setField("/devs/c", "legacy", "junk");
        root.branch("work", "main").setField("/devs/c", "note", "work");
        root.remove("/devs/c");
        root.migrate(MIGRATION);

        assertThatThrownBy(() -> root.merge("work", conflict -> MergeChoice.THEIRS))
                .hasMessageContainingAll("/devs/c legacy", "'junk'");
        root.merge("work", conflict -> MergeChoice.OURS);
        assertThat(root.exists("/devs/c")).isFalse();
    }

    @Test
    void aDecisionIsRefusedForAnUnfitValueBelowItsNodeButNotForOneBesideIt() {
        root.setField("/devs/c", "legacy", "junk");
        root.setField("/devs/a/hops/0", "metric", -1);
        ConfigBranch work = root.branch("work", "main");
        for (String device : List.of("/devs/a", "/devs/b", "/devs/c")) {
            work.setField(device, "note", "work");
            root.remove(device);
        }
        root.migrate(
                Migration.to(schema("-metric", "Route: uint32 metric = 2", "-legacy", "Dev: enum.t.Mode legacy = 3"))
                        .map("legacy", "x", "MODE_X"));

        assertThatThrownBy(() -> mergeTakingOnly("/devs/a")).hasMessageContaining("/devs/a/hops/0 metric");
        mergeTakingOnly("/devs/b");
        assertThat(text(root.head(), "/devs/b")).contains("note:work");
    }

    private void mergeTakingOnly(String path) {
        root.merge("work", conflict -> conflict.path().equals(path) ? MergeChoice.THEIRS : MergeChoice.OURS);
    }

    @Test
    void aMessageOfAnOldCommitIsNotWrittenBackUnconverted() {
        Schema next = schema("-metric", "Route: sint32 metric = 2");
        root.migrate(Migration.to(next));

        for (ConfigRoot writer : List.of(root, program(next))) {
            ConfigSnapshot before = writer.at("main~1");
            assertThatThrownBy(() -> writer.put("/devs/a", before.getDeep("/devs/a")))
                    .hasMessageContaining("t.Route.metric has another type");
            assertThatThrownBy(() -> writer.setField(
                            "/devs/b",
                            "routes",
                            before.getField("/devs/a", "routes").value()))
                    .hasMessageContaining("t.Route.metric has another type");
        }
    }

    @Test
    void revertCherryPickAndRestoreConvertOnce() {
        root.setField("/devs/b", "legacy", "x");
        old.setField("/devs/c", "legacy", "x");
        root.migrate(SWAP);
        root.setField("/devs/a", "legacy", "z");

        root.revert("main~2");
        root.cherryPick("old");
        root.restore("/devs/a", "old");

        assertThat(List.of("a", "b", "c"))
                .map(id -> root.getField("/devs/" + id, "legacy").value())
                .containsExactly("y", "x", "y");
        assertThatThrownBy(() -> old.cherryPick("main~3")).hasMessageContaining("merge it first");
    }

    @Test
    void aRevertOfSeveralCommitsConvertsEachOnceAndRefusesTheMigration() {
        root.setField("/devs/b", "legacy", "x");
        root.setField("/devs/b", "legacy", "z");
        root.setField("/devs/b", "legacy", "x");
        root.migrate(SWAP);
        root.setField("/devs/b", "legacy", "w");

        assertThatThrownBy(() -> root.prepareRevert(List.of("main", "main~1"), conflict -> MergeChoice.LEAVE))
                .hasMessageContaining(root.at("main~1").commit().id() + " contains a migration");
        var _ = root.prepareRevert(List.of("main~3", "main", "main~2"), conflict -> MergeChoice.LEAVE)
                .submit();

        assertThat(root.getField("/devs/b", "legacy").value()).isEqualTo("y");
    }

    @Test
    void theSameMigrationOnBothSidesMergesAndDifferentOnesDoNot() {
        ConfigBranch other = root.branch("other", "main");
        old.setField("/devs/c", "legacy", "x");
        root.setField("/devs/b", "legacy", "x");
        old.migrate(SWAP);
        root.migrate(SWAP);
        other.migrate(MIGRATION);

        root.merge("old");

        assertThat(List.of("a", "b", "c"))
                .map(id -> root.getField("/devs/" + id, "legacy").value())
                .containsExactly("y", "y", "y");
        assertThatThrownBy(() -> root.merge("other")).hasMessageContaining("different migrations");
        assertThatThrownBy(() -> root.diff("other", "main")).hasMessageContaining("different migrations");
    }

    @Test
    void aBranchWithASchemaOfItsOwnMergesAfterTheSameMigration() {
        Schema wider = schema("Dev: string team = 30");
        old.migrate(Migration.to(wider));
        old.setField("/devs/b", "team", "t");
        root.migrate(SWAP);

        assertThatThrownBy(() -> root.merge("old")).hasMessageContaining("run the same revtree migrate");
        assertThatThrownBy(() -> root.cherryPick("old")).hasMessageContaining("never had");
        old.migrate(Migration.to(wider).map("legacy", "x", "y").map("legacy", "y", "x"));
        root.merge("old");

        assertThat(text(root, "/devs/b")).isEqualTo("{id:b,note:n,legacy:x,team:t}");
    }

    @Test
    void aRunningProgramStopsEvenIfItsTypesStillFit() {
        ConfigRoot running = program(FIRST);
        assertThatThrownBy(() -> running.migrate(SWAP)).hasMessageContaining("a root without a schema");
        root.migrate(SWAP);

        assertThatThrownBy(running::refresh).hasMessageContaining("start it again");
        assertThatThrownBy(() -> running.setField("/devs/b", "note", "lost"))
                .isInstanceOf(SchemaMismatchException.class);
        assertThat(text(program(FIRST), "/devs/b")).isEqualTo("{id:b,note:n,legacy:x}");
    }

    @Test
    void anOlderProgramNeverReadsAMovedFieldAsUnset() {
        root.migrate(Migration.to(schema("-note", "Dev: string remark = 20")).move("note", "remark"));

        assertThatThrownBy(() -> program(FIRST))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContaining("t.Dev.note has moved");
        assertThatThrownBy(() -> root.put("/devs/c", dev(FIRST, "{id: c}")))
                .hasMessageContaining("t.Dev.note has moved");
    }

    @Test
    void aNewerProgramUsesAllOfHistory() {
        old.setField("/devs/c", "note", "old");
        root.migrate(MIGRATION);
        ConfigRoot newer = program(NEXT);
        newer.setField("/devs/b", "bgp.note", "new");

        assertThat(text(newer.at("main~2"), "/devs/b")).isEqualTo("{id:b,note:n,legacy:y}");
        assertThat(paths(newer.diff("main~2", "main").changes())).containsExactly("/devs/b");
        assertThat(newer.blame("/devs/a").values()).allMatch(commit -> commit.sequence() == 0);
        newer.restore("/devs/b", "main~2");
        newer.merge("old");

        assertThat(text(newer, "/devs/b")).isEqualTo("{id:b,legacy:y,bgp:{note:n}}");
        assertThat(text(newer, "/devs/c")).isEqualTo("{id:c,bgp:{note:old}}");
        assertThatThrownBy(() -> newer.branch("old")).isInstanceOf(SchemaMismatchException.class);
    }

    @Test
    void aTransactionFromBeforeIsRefused() {
        try (ConfigTransaction early = root.begin()) {
            early.setField("/devs/c", "legacy", "x");
            root.migrate(SWAP);

            assertThatThrownBy(early::commit).hasMessageContaining("since this transaction began");
        }
        assertThatThrownBy(() -> root.begin("old")).hasMessageContaining("read the newest state");
    }

    @Test
    void aWatchGetsTheConvertedState() throws InterruptedException {
        BlockingQueue<ConfigEvent> live = new LinkedBlockingQueue<>();
        BlockingQueue<ConfigEvent> resumed = new LinkedBlockingQueue<>();
        CommitId before = root.head().commit().id();
        Registration first = root.watch("/devs/*", live::add);
        root.migrate(MIGRATION);
        Registration second = root.watch("/devs/*", before, resumed::add);

        for (BlockingQueue<ConfigEvent> events : List.of(live, resumed)) {
            assertThat(events.poll(1, TimeUnit.MINUTES))
                    .isInstanceOfSatisfying(
                            Resync.class,
                            resync -> assertThat(text(resync.snapshot(), "/devs/a"))
                                    .contains("MODE_X"));
        }
        first.close();
        second.close();
    }

    @Test
    void aHookSeesTheEditsThatAMergeBringsAndNoConversion() {
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        for (String path : List.of("/devs/a", "/devs/b")) {
            Registration _ = root.proxy(path).before(ChangeKind.UPDATE, change -> seen.add(change.path()));
        }
        old.migrate(MIGRATION);
        old.setField("/devs/b", "mtu", 1);
        root.setField("/devs/c", "note", "meanwhile");

        root.merge("old");

        assertThat(seen).containsExactly("/devs/b");
    }
}
