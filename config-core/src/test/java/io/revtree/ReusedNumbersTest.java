package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** Schemas that look like a renaming, but may give stored values another meaning. */
class ReusedNumbersTest extends MigratedTrees {

    private void storeMode(String value, Schema schema) {
        program(schema).put("/devs/c", dev(schema, "{id: c, mode: " + value + "}"));
    }

    @Test
    void aProgramIsToldOfTheNumbersThatTheTreeNamesDifferently() {
        try (CapturedLog log = new CapturedLog()) {
            program(schema("Dev: string team = 20")).setField("/devs/c", "team", "blue");
            assertThat(log.text()).doesNotContain("other names");

            program(schema("Dev: string site = 20"));
            assertThat(log.text()).contains("other names", "site for t.Dev.team");
        }
    }

    @Test
    void aProgramIsToldOfTheNamesThatTheTreeNumbersDifferently() {
        try (CapturedLog log = new CapturedLog()) {
            program(schema("-legacy", "Dev: string legacy = 20"));

            assertThat(log.text()).contains("other numbers", "t.Dev.legacy is 3 in the tree and 20");
        }
    }

    @Test
    void aPrefixDoesNotHideThatEnumValuesHaveShifted() {
        storeMode("EXTERNAL", withModes("INTERNAL", "EXTERNAL"));
        Schema shifted = withModes("MODE_UNSPECIFIED", "MODE_INTERNAL", "MODE_EXTERNAL");

        assertThatThrownBy(() -> program(shifted).setField("/devs/c", "note", "n"))
                .hasMessageContainingAll("another meaning", "EXTERNAL is 1 in the tree and 2", "revtree migrate");
        assertThatThrownBy(() -> root.migrate(Migration.to(shifted))).hasMessageContaining("reads as INTERNAL");

        program(withModes("MODE_INTERNAL", "MODE_EXTERNAL")).upgradeSchema("only a prefix");
        assertThat(text(root.refresh(), "/devs/c")).contains("MODE_EXTERNAL");
    }

    @Test
    void aMigrationPairsEnumValuesWithAndWithoutTheirPrefix() {
        storeMode("A", withModes("NONE", "A", "B"));

        root.migrate(Migration.to(withModes("MODE_NONE", "MODE_B", "MODE_A")));

        assertThat(text(root, "/devs/c")).contains("MODE_A");
    }
}
