package io.revtree;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A change of the schema that removes fields, together with their values. It can also add and rename, as an
 * {@linkplain ConfigBranch#upgradeSchema upgrade} does. History stays: old commits read as before, and older branches still merge.
 * Immutable.
 *
 * <pre>{@code
 * root.migrate(Migration.to(newSchema).drop("net.Device.legacy"));
 * }</pre>
 */
public final class Migration {

    private final Schema schema;
    private final List<String> drops;

    private Migration(Schema schema, List<String> drops) {
        this.schema = schema;
        this.drops = drops;
    }

    /**
     * Returns the migration to a schema. It removes the fields that the schema lacks, and is refused if one of them has a value.
     *
     * @param schema the new schema, with all its children declared
     * @return the migration
     */
    public static Migration to(Schema schema) {
        return new Migration(Objects.requireNonNull(schema, "schema"), List.of());
    }

    /**
     * Allows the values of a removed field to be lost. Older commits keep them.
     *
     * @param field the name in the stored schema, as {@code pkg.Message.field}; its beginning can be left out if the rest is unique
     * @return a migration that drops these values too
     */
    public Migration drop(String field) {
        return new Migration(
                schema,
                Stream.concat(drops.stream(), Stream.of(Objects.requireNonNull(field, "field")))
                        .toList());
    }

    Schema schema() {
        return schema;
    }

    List<String> drops() {
        return drops;
    }
}
