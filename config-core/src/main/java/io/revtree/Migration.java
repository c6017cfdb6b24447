package io.revtree;

import io.revtree.internal.commit.refs.RefName;
import io.revtree.internal.commit.write.MigrationCommit;
import io.revtree.internal.fault.InvalidNameException;
import io.revtree.internal.proto.evolution.MigrationPlanner;
import io.revtree.internal.proto.evolution.MigrationRequest;
import io.revtree.internal.proto.evolution.NamedMigrations;
import io.revtree.internal.proto.evolution.UnnamedMigration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,100}");

    private final Schema schema;
    private final @Nullable String name;
    private final MigrationRequest request;

    private Migration(Schema schema, @Nullable String name, MigrationRequest request) {
        this.name = name;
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
        return new Migration(Objects.requireNonNull(schema, "schema"), null, MigrationRequest.NONE);
    }

    /**
     * Gives the migration a name, so that it runs once. The branch records the name, and ignores every later migration with that name.
     *
     * <p>A named migration removes only the fields that it {@linkplain #drop drops}, and the enum values that it {@linkplain #map maps}. It is
     * refused if its schema lacks any other, which may belong to another release. It skips the steps for fields that the branch never had.
     *
     * @param name 1 to 100 ASCII letters, digits, dots, underscores and hyphens
     * @return a migration with the same steps and this name
     * @throws ConfigException if a migration cannot have this name
     * @see ConfigRoot.Builder#migration
     */
    public Migration named(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new InvalidNameException("'" + RefName.shown(name)
                    + "' cannot name a migration; use 1 to 100 ASCII letters, digits, dots, underscores and hyphens");
        }
        return new Migration(schema, name, request);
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
                name,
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
                schema, name, new MigrationRequest(request.drops(), with(request.moves(), move), request.mappings()));
    }

    /**
     * Gives an old value of a field a new one. It also holds for the elements of a list, and the values of a map. Both texts become
     * a part of the schema, which every reader sees.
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
                schema,
                name,
                new MigrationRequest(request.drops(), request.moves(), with(request.mappings(), mapping)));
    }

    private static <T> List<T> with(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }

    /**
     * Returns the name by which this migration runs once.
     *
     * @return the name; null if it has none
     */
    public @Nullable String name() {
        return name;
    }

    /** Returns the planner for this migration alone. */
    MigrationPlanner planner() {
        return name == null
                ? new UnnamedMigration(schema.tree(), request)
                : new NamedMigrations(schema.tree(), Map.of(name, request), false);
    }

    Schema schema() {
        return schema;
    }

    MigrationRequest request() {
        return request;
    }

    /**
     * A {@link Migration} that is ready for a preview or a commit. Its first call reads all nodes that can change; later calls
     * read only what was committed since. The preview lists no changes of nodes, and its change id covers both schemas, so other commits do not
     * change the id. Not thread-safe.
     */
    public static final class Prepared implements PreparedCommit {

        private final MigrationCommit commit;

        Prepared(MigrationCommit commit) {
            this.commit = commit;
        }

        /**
         * Counts the values that the newest state has in the removed fields, whether or not the migration {@linkplain Migration#drop drops}
         * them. A list or a map counts as one value, and a container by its children.
         *
         * @return the number for each removed field, by its full name in the stored schema
         * @throws SchemaMismatchException if the new schema does more than a migration can
         * @throws RuleViolationException if values do not fit their new types
         */
        public SortedMap<String, Long> lostValues() {
            return commit.lostValues();
        }

        /**
         * Counts the values of the newest state that get another type, place or spelling. A list counts as one value.
         *
         * @return the number for each such field, by its full name in the stored schema; for an Any whose type is renamed, by that type
         * @throws SchemaMismatchException if the new schema does more than a migration can
         * @throws RuleViolationException if values do not fit their new types
         */
        public SortedMap<String, Long> convertedValues() {
            return commit.convertedValues();
        }

        /**
         * Returns the schema that the branch would get. It reads nodes only if the migration repeats a mapping.
         *
         * @return the new schema, with the options that it keeps from the stored one
         * @throws SchemaMismatchException if the new schema does more than a migration can
         */
        public Schema schema() {
            return Schema.ofStored(commit.schema());
        }

        /**
         * Returns the facts that the author should know before the commit: skipped or repeated steps, and the loss of the way back.
         *
         * @return sentences for people
         * @throws SchemaMismatchException if the new schema does more than a migration can
         */
        public List<String> warnings() {
            return commit.warnings();
        }

        @Override
        public ConfigPreview preview() {
            return commit.preview();
        }

        @Override
        public CommitOutcome submit() {
            return commit.submit();
        }
    }
}
