package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DynamicMessage;
import io.revtree.store.KvStore;
import org.junit.jupiter.api.Test;

/** A program whose schema has changed the type of a field learns how to open its tree. */
class ChangedTypeTest {

    private static Schema schema(String type) {
        return new ProtoFile("proto3")
                .message("Root", type + " priority = 1")
                .schema()
                .build();
    }

    @Test
    void theRemedyInTheErrorOpensTheTree() {
        Schema older = schema("uint32");
        Schema schema = schema("int32");
        try (KvStore store = Sample.store()) {
            try (ConfigRoot root =
                    ConfigRoot.builder(store, older).create(DynamicMessage.getDefaultInstance(older.root()))) {
                root.setField("/", "priority", 7);
            }

            assertThatThrownBy(() -> ConfigRoot.builder(store, schema).load())
                    .isInstanceOf(SchemaMismatchException.class)
                    .hasMessageContainingAll("uint32 in the tree", "migration(Migration.to(schema).named(NAME))");

            try (ConfigRoot root = ConfigRoot.builder(store, schema)
                    .migration(Migration.to(schema).named("signed-priority"))
                    .load()) {
                assertThat(root.getField("/", "priority").value()).isEqualTo(7);
            }
        }
    }
}
