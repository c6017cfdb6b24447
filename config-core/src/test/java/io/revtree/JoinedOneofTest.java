package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Schemas that put existing fields into one oneof, of which protobuf keeps only one value. */
class JoinedOneofTest extends MigratedTrees {

    /** Returns a schema that joins two fields which the device b has both. */
    private static Schema joining(String... further) {
        return schema(Stream.concat(
                        Stream.of(
                                "-note",
                                "-legacy",
                                "Dev: oneof text string note = 2",
                                "Dev: oneof text string legacy = 3"),
                        Stream.of(further))
                .toArray(String[]::new));
    }

    private void assertRefused(ThrowingCallable write) {
        assertThatThrownBy(write)
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContainingAll("/devs/b", "note and legacy", "t.Dev.text", "clear one");
        assertThat(text(root.refresh(), "/devs/b")).isEqualTo("{id:b,note:n,legacy:y}");
    }

    @Test
    void theSchemaIsStoredOnlyWhenNoNodeHasBothValues() {
        ConfigRoot newer = program(joining("Dev: string team = 20"));

        assertRefused(() -> newer.setField("/devs/b", "team", "blue"));
        assertRefused(() -> newer.setField("/devs/c", "team", "blue"));
        assertRefused(() -> newer.upgradeSchema("join"));
        assertRefused(() -> root.migrate(Migration.to(joining())));

        root.setField("/devs/b", "legacy", null);
        newer.setField("/devs/b", "team", "blue");
        assertThat(text(root.refresh(), "/devs/b")).isEqualTo("{id:b,note:n,team:blue}");
    }

    @Test
    void aProgramWhoseOneofIsNotStoredEditsOnlyTheOtherNodes() {
        ConfigRoot newer = program(joining("-unused"));

        newer.setField("/devs/a", "mtu", 1);
        assertRefused(() -> newer.setField("/devs/b", "mtu", 1));
        newer.remove("/devs/b");
    }

    @Test
    void aMergeIsJudgedByItsResult() {
        old.setField("/devs/b", "legacy", null);
        old.migrate(Migration.to(joining()));
        root.setField("/devs/a", "note", "n");

        assertThatThrownBy(() -> root.merge("old")).hasMessageContainingAll("/devs/a", "note and legacy");
        root.setField("/devs/a", "note", null);
        root.merge("old");
        assertThat(text(root, "/devs/b")).isEqualTo("{id:b,note:n}");
    }

    @Test
    void valuesInsideOwnFieldsCount() {
        root.remove("/devs/a");
        root.put("/devs/c", dev(FIRST, "{id: c, named: {r: {to: r, metric: 5}}}"));
        Schema joined = schema("-to", "-metric", "Route: oneof way string to = 1", "Route: oneof way int32 metric = 2");

        assertThatThrownBy(() -> program(joined).upgradeSchema("join"))
                .hasMessageContainingAll("/devs/c", "to and metric");
    }
}
