package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Migrations without a name that run a second time. */
class RepeatedMigrationTest extends MigratedTrees {

    private static final String TEAM = "Dev: string team = 20";

    private List<String> warnings(Migration migration) {
        return root.prepareMigration(migration, nodes -> {}).warnings();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRepetitionKeepsAFieldThatCameLater(boolean hasDrop) {
        Migration migration = hasDrop ? dropping("unused") : Migration.to(schema("-unused"));
        root.setField("/devs/c", "note", "before");
        root.migrate(migration);
        root.setField("/devs/c", "note", "after");
        Commit head = program(schema("-unused", TEAM)).upgradeSchema("v3");

        assertThat(root.migrate(migration)).isEqualTo(head);
        assertThat(warnings(migration)).singleElement().asString().contains("keeps t.Dev.team = 20");

        root.prune(Retention.lastCommits(2));
        assertThat(root.migrate(migration)).isEqualTo(head);
        assertThat(root.migrate(migration.drop("team")).message()).contains("remove t.Dev.team");
    }

    @Test
    void aSchemaThatAddsOrReservesANumberIsNotARepetition() {
        root.migrate(dropping("legacy"));
        assertThat(root.migrate(Migration.to(schema("-legacy", "-unused", TEAM)).drop("legacy"))
                        .message())
                .contains("remove t.Dev.unused");

        FileDescriptorSet.Builder files = schema("-legacy", "-unused").files().toBuilder();
        files.getFileBuilder(1)
                .getMessageTypeBuilder(1)
                .addReservedRangeBuilder()
                .setStart(20)
                .setEnd(21);
        assertThat(root.migrate(Migration.to(Schema.of(files.build(), "t.Root")).drop("legacy"))
                        .message())
                .contains("remove t.Dev.team");
    }

    @Test
    void aRepetitionThatChangesNoValueLetsProgramsGoOn() {
        Schema next =
                schema("-metric", "Route: int64 metric = 2", "-note", TEAM, "-legacy", "Dev: enum.t.Mode legacy = 3");
        Migration migration =
                Migration.to(next).map("metric", "5", "8").move("note", "team").map("legacy", "x", "MODE_X");
        Commit first = root.migrate(migration);
        ConfigRoot running = program(next);

        assertThat(root.migrate(migration)).isEqualTo(first);
        running.setField("/devs/c", "team", "blue");
    }

    @Test
    void aRepetitionThatChangesValuesWarnsAndKeepsLaterFields() {
        Migration shift = Migration.to(FIRST).map("legacy", "x", "y").map("legacy", "y", "z");
        root.migrate(shift);
        program(schema(TEAM)).upgradeSchema("v3");

        root.migrate(shift);

        root.setField("/devs/a", "team", "blue");
        assertThat(text(root, "/devs/a")).contains("legacy:z");
        assertThat(warnings(shift)).anyMatch(warning -> warning.contains("each run maps the values again"));
    }

    @Test
    void aRepetitionThatTakesATypeBackRemovesNoLaterField() {
        root.migrate(dropping("legacy"));
        root.migrate(Migration.to(schema("-legacy", "-metric", "Route: int64 metric = 2", TEAM)));

        assertThatThrownBy(() -> root.migrate(dropping("legacy")))
                .hasMessageContainingAll("a repeated migration", "t.Dev.team");
    }
}
