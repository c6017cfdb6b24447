package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.tck.FaultyStore.Call;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Merges, reverts, restores and blame with states from before a migration. */
class HistoryAcrossMigrationsTest extends MigratedTrees {

    private static final Migration MIGRATION = dropping("legacy", "metric", "spares");

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOlderBranchMergesInBothDirections(boolean catchesUp) {
        old.remove("/devs/b");
        old.setField("/devs/a", "routes[0].to", "new");
        old.add("/devs/a/hops", message(FIRST.typesOf("/devs/*/hops/*").get(0), "{to: j}"));
        root.migrate(MIGRATION);
        root.setField("/devs/a", "note", "main");
        ConfigBranch into = catchesUp ? old : root;

        into.merge(catchesUp ? "main" : "old");

        assertThat(text(into, "/"))
                .isEqualTo("{devs:[{id:a,note:main,routes:[{to:new},{to:s}],hops:[{to:h},{to:i},{to:j}]},{id:c}]}");
        assertThat(root.diff("main", into.name()).schemaChanges()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEditOfADroppedFieldConflictsAndEitherDecisionDropsIt(boolean catchesUp) {
        old.setField("/devs/a", "routes[1].metric", 9);
        old.setField("/devs/b", "legacy", "z");
        old.add("/devs", dev(FIRST, "{id: d, legacy: z, note: kept}"));
        old.remove("/spares/s1");
        root.migrate(MIGRATION);
        ConfigBranch into = catchesUp ? old : root;
        String from = catchesUp ? "main" : "old";

        List<Conflict> conflicts = into.previewMerge(from).conflicts();

        assertThat(conflicts)
                .extracting(conflict -> conflict.path() + " " + conflict.field())
                .containsExactly("/ spares", "/devs/a routes.metric", "/devs/b legacy", "/devs/d legacy");
        Conflict.Values values = conflicts.get(2).values();
        assertThat(Objects.requireNonNull(values.base()).json()).isEqualTo("\"y\"");
        assertThat(Objects.requireNonNull(catchesUp ? values.ours() : values.theirs())
                        .json())
                .isEqualTo("\"z\"");
        assertThat(catchesUp ? values.theirs() : values.ours()).isNull();
        assertThatThrownBy(() -> into.merge(from)).isInstanceOf(MergeConflictException.class);

        into.merge(from, conflict -> MergeChoice.THEIRS);
        assertThat(text(into, "/"))
                .contains("{id:b,note:n}", "{id:d,note:kept}")
                .doesNotContain("unknown");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDecisionAgainstADroppedMemberOfAOneofIsRefusedSinceItWouldLeaveTheOneofEmpty(boolean catchesUp) {
        String[] more = {
            "Dev: oneof line string phone = 20", "Route: oneof via string gw = 3", "Route: oneof via string port = 4"
        };
        Schema wider = schema(more);
        program(wider).put("/devs/c", dev(wider, "{id: c, serial: keep, routes: [{gw: keep}]}"));
        ConfigBranch older = root.branch("older", "main");
        older.put("/devs/c", dev(wider, "{id: c, note: n, phone: p, routes: [{port: p}]}"));
        root.migrate(Migration.to(schema(more[1])));
        root.branch("migrated", "main");
        ConfigBranch into = catchesUp ? older : root;
        ConfigBranch second = root.branch("second", into.name());
        String from = catchesUp ? "migrated" : "older";

        second.merge(from, conflict -> catchesUp ? MergeChoice.OURS : MergeChoice.THEIRS);

        assertThatThrownBy(() -> into.merge(from, conflict -> catchesUp ? MergeChoice.THEIRS : MergeChoice.OURS))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContainingAll("/devs/c", "oneof");
        assertThat(text(second, "/devs/c")).isEqualTo("{id:c,note:n,routes:[{}]}");
    }

    @Test
    void clearingADroppedFieldIsNoConflict() {
        old.setField("/devs/b", "legacy", "");
        old.remove("/spares/s1");
        old.remove("/spares/s2");
        root.migrate(MIGRATION);

        assertThat(root.previewMerge("old").conflicts()).isEmpty();
    }

    @Test
    void aValueThatTheMigratingBranchNeverSawIsNotDroppedInSilence() {
        old.migrate(Migration.to(schema("-unused")));
        root.setField("/devs/c", "unused", "in use by now");

        assertThatThrownBy(() -> root.merge("old")).hasMessageContaining("/devs/c unused");
    }

    @Test
    void theSameMigrationOnBothSidesMergesAndDifferentOnesDoNot() {
        ConfigBranch other = root.branch("other", "main");
        old.setField("/devs/b", "note", "old");
        old.migrate(MIGRATION);
        other.migrate(dropping("unused"));
        root.migrate(MIGRATION);

        root.merge("old");

        assertThat(text(root, "/devs/b")).isEqualTo("{id:b,note:old}");
        assertThatThrownBy(() -> root.merge("other"))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContainingAll("different migrations", "t.Dev.unused", "t.Dev.legacy", "cherry-pick");
    }

    @Test
    void aFieldThatTheOlderBranchHasAddedSurvives() {
        closing(ConfigRoot.builder(store, schema("Dev: string team = 20"))
                        .branch("old")
                        .load())
                .setField("/devs/b", "team", "blue");
        root.migrate(MIGRATION);

        root.merge("old");

        assertThat(text(root, "/devs/b")).isEqualTo("{id:b,note:n,team:blue}");
        assertThatThrownBy(() -> program(FIRST).setField("/devs/b", "legacy", "z"))
                .hasMessageContaining("has removed");
    }

    @Test
    void aFieldThatTheOlderBranchHasAddedWithAFreedNumberRefusesTheMerge() {
        // Another message has had the same number since the merge base.
        String inherited = "Route: string tag = 20";
        program(schema(inherited)).upgradeSchema("tag");
        old.merge("main");
        closing(ConfigRoot.builder(store, schema(inherited, "Dev: string team = 20"))
                        .branch("old")
                        .load())
                .upgradeSchema("team");
        program(schema(inherited, "Dev: string trial = 20")).upgradeSchema("trial");
        root.migrate(Migration.to(FIRST));

        assertThatThrownBy(() -> root.merge("old")).hasMessageContainingAll("t.Dev.team = 20", "removed trial");
    }

    @Test
    void severalMergeBasesAreAllConverted() {
        old.setField("/devs/a", "note", "old");
        root.setField("/devs/c", "legacy", "main");
        root.tag("crossed", "main");
        root.merge("old");
        old.merge("crossed");
        old.remove("/devs/b");
        old.remove("/devs/c");
        root.migrate(MIGRATION);

        assertThat(root.previewMerge("old").conflicts())
                .extracting(Conflict::path)
                .isEmpty();
        root.merge("old");
        assertThat(root.keys("/devs")).containsExactly("a");
    }

    @Test
    void aMergeWithADeadlineOfAnOlderBranchIsTakenBack() {
        old.setField("/devs/b", "note", "risky");
        root.migrate(MIGRATION);
        root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1))).merge("old");

        root.confirmations().rollback(null);

        assertThat(text(root.refresh(), "/devs/b")).isEqualTo("{id:b,note:n}");
    }

    @Test
    void olderCommitsAreRevertedAndCherryPickedButTheMigrationIsNot() {
        old.setField("/devs/a", "routes[0].to", "picked");
        root.remove("/devs/c");
        root.setField("/devs/b", "legacy", "z");
        root.migrate(MIGRATION);

        assertThatThrownBy(() -> root.revert("main")).hasMessageContaining("cannot be reverted or cherry-picked");
        assertThatThrownBy(() -> old.cherryPick("main")).hasMessageContaining("cannot be reverted or cherry-picked");
        assertThatThrownBy(() -> root.revert("main~1")).hasMessageContaining("/devs/b legacy");
        root.revert("main~2");
        root.cherryPick("old");

        assertThat(text(root, "/"))
                .contains("routes:[{to:picked},{to:s}]", "{id:c}")
                .doesNotContain("unknown");
    }

    @Test
    void aRestoreConvertsForwardsAndNeverBackwards() {
        root.migrate(MIGRATION);
        String migrated = text(root, "/");
        root.setField("/devs/a/hops/0", "to", "changed");
        root.restore("/devs/a/hops/0", "old");
        assertThat(text(root, "/")).isEqualTo(migrated);
        for (String place : List.of("/", "/devs", "/devs/a")) {
            root.remove("/devs/a");
            root.transactVoid(edit -> edit.restore(place, "old"));
            assertThat(text(root, "/")).isEqualTo(migrated);
        }

        assertThatThrownBy(() -> program(FIRST).restore("/spares/s1", "old")).hasMessageContaining("has removed");
        assertThatThrownBy(() -> old.restore("/devs/b", "main")).hasMessageContaining("merge the migration first");
    }

    @Test
    void blameNamesWhoSetAValueAndNotTheMigration() {
        root.setField("/devs/a", "routes[1].to", "t");
        Commit setter = root.head().commit();
        root.migrate(MIGRATION);

        assertThat(root.blame("/devs/a")).containsEntry("routes", setter);
        assertThat(root.head().blame("/devs/a", FieldPath.parse("routes")))
                .extracting(leaf -> leaf.commit().sequence())
                .containsExactly(0L, 1L);
    }

    @Test
    void blameAndTheMergeOfASmallChangeReadLittleOfALargeTree() {
        addDevices(root, 5_000);
        root.branch("large", "main").setField("/devs/d2500", "note", "small");
        root.migrate(MIGRATION);
        ConfigRoot cold = closing(ConfigRoot.load(store));
        long before = store.events().stream()
                .filter(event -> event.call() == Call.READ_BLOBS)
                .count();

        assertThat(cold.blame("/devs/d7")).isNotEmpty();
        cold.merge("large");

        assertThat(store.events().stream()
                        .filter(event -> event.call() == Call.READ_BLOBS)
                        .skip(before)
                        .mapToInt(event -> Integer.parseInt(event.subject().replaceAll("\\D", "")))
                        .sum())
                .as("objects read; the container has about 300 chunks in each state")
                .isBetween(1, 100);
    }
}
