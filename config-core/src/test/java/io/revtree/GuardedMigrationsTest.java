package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A guard sees every node that a merge changes, also if the program's types or the migrated ones lack that node. */
class GuardedMigrationsTest extends MigratedTrees {

    private static final String RACKS = "Root: repeated .t.Dev racks = 3";

    /** Returns a branch whose author may change the schema, and the nodes of one pattern. */
    private ConfigBranch guarded(ConfigRoot process, String writable) {
        Region region = root.refresh().region(List.of(writable));
        return process.with(CommitOptions.standard().guardedBy(change -> {
            String refused = change.firstChange(Region.ALL, region);
            if (refused != null) {
                throw new SecurityException(refused);
            }
        }));
    }

    @Test
    void theNodesThatAMigrationRemovesAreJudged() {
        old.migrate(dropping("spares"));

        assertThatThrownBy(() -> guarded(root, "/devs/**").merge("old")).hasMessageStartingWith("/spares/s");
        guarded(root, "/spares/**").merge("old");

        assertThat(text(root, "/")).doesNotContain("spares");
    }

    @Test
    void theNodesThatTheProgramLacksAreJudged() {
        ConfigRoot older = program(FIRST);
        program(builder(RACKS).child("t.Root.racks", "id").build()).upgradeSchema("racks");
        root.refresh();
        root.branch("side", "main").add("/racks", dev(FIRST, "{id: r1}"));

        assertThatThrownBy(() -> guarded(older, "/devs/**").merge("side")).hasMessage("/racks/r1");
        guarded(older, "/racks/**").merge("side");

        assertThat(root.refresh().keys("/racks")).containsExactly("r1");
    }

    @Test
    void aMergeThatRemovesSomeChildrenAndFillsOthersMustBeSplit() {
        Commit migration = old.migrate(Migration.to(
                        builder(RACKS, "-spares").child("t.Root.racks", "id").build())
                .drop("spares"));
        old.add("/racks", dev(FIRST, "{id: r1}"));

        assertThatThrownBy(() -> guarded(root, "/**").merge("old"))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContaining("merge the commit of the migration first");
        guarded(root, "/spares/**").merge(migration.id().toString());
        guarded(root, "/racks/**").merge("old");

        assertThat(text(root, "/")).isEqualTo(text(old, "/"));
    }
}
