package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.internal.bridge.Bridge;
import org.junit.jupiter.api.Test;

/** Transactions that store a newer schema with their edits, beside other writers. */
class CarriedUpgradeTest extends MigratedTrees {

    private ConfigTransaction adding(String field, String id) {
        Schema newer = schema("Dev: string " + field + " = 20");
        ConfigTransaction edit = Bridge.CORE.beginUpgrade(root, "main", newer);
        edit.put("/devs/" + id, dev(newer, "{id: " + id + ", " + field + ": new}"));
        return edit;
    }

    @Test
    void theEditsMergeWithLaterCommitsAndCountAsChanges() {
        try (ConfigTransaction edit = adding("team", "c")) {
            root.setField("/devs/c", "note", "meanwhile");
            edit.commit();
        }

        assertThat(text(root, "/devs/c")).isEqualTo("{id:c,note:meanwhile,team:new}");
        assertThat(root.at("main").isSchemaUpgrade()).isFalse();
    }

    @Test
    void theSecondOfTwoDoesNotRenameTheFieldOfTheFirst() {
        try (ConfigTransaction first = adding("team", "c");
                ConfigTransaction second = adding("rack", "b")) {
            first.commit();

            assertThatThrownBy(second::preview).isInstanceOf(SchemaMismatchException.class);
            assertThatThrownBy(second::commit).hasMessageContaining("has changed since");
        }
        assertThat(text(root, "/devs/c")).isEqualTo("{id:c,team:new}");
    }

    @Test
    void aConflictLeavesTheSchemaAsItWas() {
        try (ConfigTransaction edit = adding("team", "c")) {
            root.remove("/devs/c");

            assertThatThrownBy(edit::commit).isInstanceOf(MergeConflictException.class);
        }
        assertThat(root.at("main").schema().files()).isEqualTo(FIRST.files());
    }
}
