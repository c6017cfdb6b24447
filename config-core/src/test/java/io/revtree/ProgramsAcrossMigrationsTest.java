package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Programs whose schemas are older or newer than a migration, and that run while it is made. */
class ProgramsAcrossMigrationsTest extends MigratedTrees {

    @Test
    void anOlderProgramGoesOnUntilItSetsARemovedField() {
        ConfigRoot older = program(FIRST);
        root.migrate(dropping("legacy", "metric", "spares"));

        older.setField("/devs/b", "note", "still");

        assertThat(root.diff("main~1", "main").schemaChanges()).isEmpty();
        assertThat(text(older, "/devs/b")).isEqualTo("{id:b,note:still}");
        assertThat(text(older.at("old"), "/devs/b")).contains("legacy:y");
        assertThatThrownBy(() -> older.setField("/devs/b", "legacy", "z"))
                .isInstanceOf(TypeMismatchException.class)
                .hasMessageContainingAll("/devs/b", "t.Dev.legacy (field 3)", "leave it unset");
        for (String json : List.of(
                "{id: d, routes: [{metric: 1}]}",
                "{id: d, hops: [{metric: 1}]}",
                "{id: d, extra: {'@type': 'x/t.Route', metric: 1}}")) {
            assertThatThrownBy(() -> older.add("/devs", dev(FIRST, json))).hasMessageContaining("t.Route.metric");
        }
        assertThatThrownBy(() -> older.add("/spares", dev(FIRST, "{id: s}"))).hasMessageContaining("t.Root.spares");
        assertThatThrownBy(() -> older.upgradeSchema("at every start")).hasMessageContaining("a migration has freed");
    }

    @Test
    void anOlderProgramWithANewFieldStoresThatOneAlone() {
        root.migrate(dropping("legacy", "ip", "mtu", "named"));

        program(schema("Dev: string team = 20")).setField("/devs/c", "team", "blue");

        assertThat(root.diff("main~1", "main").schemaChanges())
                .extracting(SchemaChange::text)
                .containsExactly("+ field t.Dev.team = 20: string");
        assertThatThrownBy(() -> program(FIRST).setField("/devs/b", "legacy", "z"))
                .hasMessageContaining("has removed");
    }

    @Test
    void aNewerProgramWritesBeforeTheMigrationAndCanMakeIt() {
        Schema newer = schema("-legacy", "-spares");
        ConfigRoot program = program(newer);
        program.update("/devs/b", dev(newer, "{id: b, note: early}"));
        assertThat(text(root.refresh(), "/devs/b")).contains("legacy:y");

        Migration.Prepared migration = program.prepareMigration(dropping("legacy", "spares"), nodes -> {});
        assertThat(migration.lostValues()).containsEntry("t.Root.spares", 2L);
        migration.submit();

        assertThat(text(root.refresh(), "/devs/b")).isEqualTo("{id:b,note:early}");
    }

    @Test
    void aProgramThatLacksChildrenWhichNeedConvertingIsRefused() {
        ConfigRoot narrow = program(schema("-hops"));

        assertThatThrownBy(() -> narrow.migrate(dropping("metric")))
                .hasMessageContainingAll("t.Dev.hops", "use a newer program, or the shell");
    }

    @Test
    void aMessageOfTheOlderTypeStillKeepsTheFieldsThatItLacks() {
        Message read = root.get("/devs/c");
        root.migrate(Migration.to(schema("-legacy", "Dev: string team = 20")).drop("legacy"));
        root.setField("/devs/c", "team", "blue");

        root.update("/devs/c", FIRST.with(read, FieldPath.parse("note"), "late"));

        assertThat(text(root, "/devs/c")).isEqualTo("{id:c,note:late,team:blue}");
        assertThatThrownBy(() -> root.update("/devs/c", FIRST.with(read, FieldPath.parse("legacy"), "z")))
                .hasMessageContaining("has removed");
    }

    @Test
    void aListenerHearsOfTheNodesThatLoseValues() throws InterruptedException {
        BlockingQueue<ConfigEvent> events = new LinkedBlockingQueue<>();
        root.watch("/**", events::add);

        root.migrate(dropping("legacy", "spares"));

        assertThat(((Committed) events.poll(1, TimeUnit.MINUTES)).changes())
                .extracting(ConfigChange::path)
                .containsExactly("/devs/a", "/devs/b", "/spares/s1", "/spares/s2");
    }

    @Test
    void anOlderProgramReadsNoOutdatedValuesAfterAConversion() {
        ConfigRoot older = program(FIRST);
        root.migrate(Migration.to(FIRST).map("legacy", "y", "z"));

        assertThatThrownBy(older::refresh).isInstanceOf(SchemaMismatchException.class);
        assertThatThrownBy(() -> older.setField("/devs/b", "note", "late")).isInstanceOf(SchemaMismatchException.class);
        assertThatThrownBy(() -> older.get("/devs/b"))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContaining("new schema");
    }
}
