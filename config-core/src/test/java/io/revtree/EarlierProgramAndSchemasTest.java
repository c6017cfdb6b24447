package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A running program of release 0.4 meets the schemas that only later releases store. */
@Tag("ci")
class EarlierProgramAndSchemasTest extends MigratedTrees {

    @Test
    void itWorksWithAUnionAndStopsAtANamedMigration() throws IOException {
        try (EarlierLibrary earlier = new EarlierLibrary("0.4")) {
            Object running = earlier.callStatic("ConfigRoot", "load", store);
            Schema second = schema("-legacy", "Dev: string team = 20");

            program(second).setField("/devs/b", "team", "red");
            earlier.call(running, "setField", "/devs/c", "team", "blue");
            root.migrate(Migration.to(second).drop("legacy").named("v2"));

            assertThatThrownBy(() -> earlier.call(running, "setField", "/devs/c", "team", "green"))
                    .hasMessageContaining("requires named_migrations");
            earlier.call(running, "close");
            assertThat(text(root.refresh(), "/devs/c")).isEqualTo("{id:c,team:blue}");
        }
    }
}
