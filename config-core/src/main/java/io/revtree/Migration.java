package io.revtree;

import io.revtree.internal.proto.evolution.MigrationRequest;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A change of the schema together with its values. Fields are paired by name, and the rest by number. A value is converted if nothing is
 * lost: between numbers, texts and enums by its spelling, and between one value and a list. History stays: old commits read as before, and
 * older branches still merge. Immutable.
 *
 * <pre>{@code
 * root.migrate(Migration.to(newSchema).drop("Device.legacy").move("Device.asn", "bgp.asn").map("Device.mode", "trunk", "MODE_TRUNK"));
 * }</pre>
 */
public final class Migration {

    private final Schema schema;
    private final MigrationRequest request;

    private Migration(Schema schema, MigrationRequest request) {
        this.schema = schema;
        this.request = request;
    }

    /**
     * Returns the migration to a schema. It removes the fields that the schema lacks, and is refused if one of them has a value.
     *
     * @param schema the new schema, with all its children declared
     * @return the migration
     */
    public static Migration to(Schema schema) {
        return new Migration(Objects.requireNonNull(schema, "schema"), MigrationRequest.NONE);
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
                new MigrationRequest(
                        with(request.drops(), Objects.requireNonNull(field, "field")),
                        request.moves(),
                        request.mappings()));
    }

    /**
     * Gives the values of a field another place in their node.
     *
     * @param field the name as for {@link #drop}, which can go on into single sub-messages, as in {@code Device.bgp.asn}
     * @param place a path with dots in the new version of the named message, through single sub-messages
     * @return a migration that moves these values too
     */
    public Migration move(String field, String place) {
        var move = new MigrationRequest.Move(
                Objects.requireNonNull(field, "field"), Objects.requireNonNull(place, "place"));
        return new Migration(
                schema, new MigrationRequest(request.drops(), with(request.moves(), move), request.mappings()));
    }

    /**
     * Gives an old value of a field a new one. It also holds for the elements of a list, and the values of a map.
     *
     * @param field the name as for {@link #drop}
     * @param from the old value as a text; an enum value by its name
     * @param to the new value as a text; empty to clear it
     * @return a migration that maps this value too
     */
    public Migration map(String field, String from, String to) {
        var mapping = new MigrationRequest.Mapping(
                Objects.requireNonNull(field, "field"),
                Objects.requireNonNull(from, "from"),
                Objects.requireNonNull(to, "to"));
        return new Migration(
                schema, new MigrationRequest(request.drops(), request.moves(), with(request.mappings(), mapping)));
    }

    private static <T> List<T> with(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }

    Schema schema() {
        return schema;
    }

    MigrationRequest request() {
        return request;
    }
}
