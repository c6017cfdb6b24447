package io.revtree.internal.proto.evolution;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.revtree.SchemaChange;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.descriptor.SchemaWalk;
import io.revtree.internal.proto.option.OwnerOption;
import io.revtree.internal.proto.option.OwnerOptions;
import io.revtree.internal.proto.rewrite.Steps;
import io.revtree.internal.proto.schema.MigrationLog;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The conditions under which one version of a schema follows another, and the changes between the two. */
public final class SchemaEvolution {

    private SchemaEvolution() {}

    /**
     * Returns whether a schema takes the place of another one in a tree that programs with both schemas write. It
     * does if it has everything that the other one has, and more: fields or enum values, or else annotations and
     * {@code optional} that alter no rule. Of schemas that differ only in names or packing, the first one stays.
     */
    public static boolean replaces(TreeSchema schema, TreeSchema other) {
        if (!schema.extendsOrEquals(other)) {
            return false;
        }
        return !other.extendsOrEquals(schema)
                || (AnnotationComparison.saysMore(schema, other)
                        && CombinedSchemas.rulesAltered(other, schema).isEmpty());
    }

    /**
     * Checks that a schema can replace another one in a tree. Names may differ.
     *
     * @throws SchemaMismatchException if it contradicts the other one, moves a name to another number or lacks
     *     something, or if the secrets of one do not fit the other, with a list of all
     */
    public static void checkReplaces(TreeSchema schema, TreeSchema older) {
        checkFollows(schema, older, () -> SchemaMigration.remedy(older, schema));
    }

    /** @param remedy returns the end of a refusal that a migration could avoid */
    static void checkFollows(TreeSchema schema, TreeSchema older, Supplier<String> remedy) {
        List<String> differences = TreeSchema.differences(older, schema, "the new schema");
        if (!differences.isEmpty()) {
            throw new SchemaMismatchException(
                    "the new schema contradicts that of the tree: " + String.join("; ", differences) + remedy.get());
        }
        refuseMoved(MovedNames.between(older, schema), remedy);
        older.migrations().carried(older.types, schema.types).checkUnusedIn(schema.types);
        if (!schema.extendsOrEquals(older)) {
            throw new SchemaMismatchException("the new schema lacks fields or enum values of the stored schema: "
                    + schema.lacks(older) + "; put them back with the same numbers" + remedy.get());
        }
        if (schema.hasSecrets() || older.hasSecrets()) {
            SecretComparison.checkUpgrade(older, CombinedSchemas.upgraded(older, schema));
        }
    }

    /**
     * Checks that each name of an older schema's fields and enum values has the same number in the newer one, or is gone.
     *
     * @throws SchemaMismatchException if a name has moved, with a list of all
     */
    public static void checkKeepsNumbers(TreeSchema schema, TreeSchema older) {
        refuseMoved(MovedNames.between(older, schema), () -> SchemaMigration.remedy(older, schema));
    }

    /**
     * Checks the same for one side of a merge, except for the names that the other side has reused since the merge base. Each version
     * of that side was checked when it was stored.
     */
    public static void checkKeepsNumbers(TreeSchema schema, TreeSchema side, TreeSchema base, TreeSchema other) {
        List<String> moved = MovedNames.between(side, schema);
        moved.removeAll(MovedNames.between(base, other));
        refuseMoved(moved, () -> "");
    }

    private static void refuseMoved(List<String> moved, Supplier<String> remedy) {
        if (!moved.isEmpty()) {
            throw new SchemaMismatchException(
                    "stored values would get another meaning: " + SchemaProblems.firstOf(moved)
                            + "; keep the numbers and give new names new numbers, or free a name first by a version that renames it"
                            + remedy.get());
        }
    }

    /** Returns what another schema adds, renames and removes. An option that it does not state is off. */
    public static List<SchemaChange> changes(TreeSchema schema, TreeSchema other) {
        List<SchemaChange> changes = new ArrayList<>();
        if (schema.hasRules() || other.hasRules()) {
            changes.addAll(schema.options.changesTo(other.options, schema.types, other.types));
            schema.options
                    .rules()
                    .lostIn(schema.types, other.types)
                    .forEach(rule -> changes.add(new SchemaChange("- " + rule, schema.hasRules())));
        } else {
            changes.addAll(schema.options
                    .withoutValueRules()
                    .changesTo(other.options.withoutValueRules(), schema.types, other.types));
            changes.addAll(idleRuleChanges(schema, other));
        }
        other.inheritance()
                .pairsLackedBy(schema.inheritance())
                .forEach(made -> changes.add(new SchemaChange("+ " + made, false)));
        schema.inheritance()
                .pairsLackedBy(other.inheritance())
                .forEach(broken -> changes.add(new SchemaChange("- " + broken, false)));
        schema.options.only(OwnerOption.SECRET).lostIn(schema.types, other.types).stream()
                // A message keeps its marks when a migration gives its values to free JSON.
                .filter(mark -> schema.migrations().era() == other.migrations().era()
                        || !other.secretFields().contains(mark.substring(mark.lastIndexOf(' ') + 1)))
                .forEach(mark -> changes.add(new SchemaChange("- " + mark, true)));
        other.migrations().beyond(schema.migrations()).stream()
                .flatMap(migration -> Stream.ofNullable(migration.rewrite()))
                .flatMap(Steps::lines)
                .forEach(line -> changes.add(new SchemaChange(line, false)));
        other.migrations().names().stream()
                .map(MigrationLog.Name::text)
                .filter(name -> !schema.migrations().hasName(name))
                .forEach(name -> changes.add(new SchemaChange("+ migration " + name, false)));
        return SchemaChanges.between(schema, other, changes);
    }

    /** Returns the changes of rules that are off, at the declarations that both versions have. */
    private static List<SchemaChange> idleRuleChanges(TreeSchema schema, TreeSchema newer) {
        OwnerOptions rules = newer.options.valueRules();
        return schema.options
                .valueRules()
                .changesTo(rules.without(rules.newTo(newer.types, schema.types)), schema.types, newer.types);
    }

    /** Returns the first changes from a base to another schema that {@code schema} has not made too; empty for none. */
    public static String misses(TreeSchema schema, TreeSchema other, TreeSchema base) {
        boolean mergesRules = schema.hasRules() || other.hasRules() || base.hasRules();
        return SchemaProblems.firstOf(SchemaChanges.missed(
                base, other, schema, side -> mergesRules ? List.of() : idleRuleChanges(base, side)));
    }

    /** Returns whether every tree has the same violations by a schema as by an earlier one; false in doubt. */
    public static boolean haveSameRules(TreeSchema schema, TreeSchema earlier) {
        if (!schema.hasRules() || !earlier.hasRules()) {
            return schema.hasRules() == earlier.hasRules();
        }
        return Arrays.equals(schema.storedBody(), earlier.storedBody())
                || new RuleComparison(earlier.types, earlier.options, schema.types).isSame(schema.options);
    }

    /** Returns whether a oneof of a schema has two fields that can both have a value in an older one. */
    public static boolean joinsFields(TreeSchema newer, TreeSchema older) {
        List<OneofDescriptor> joining = new ArrayList<>();
        new SchemaWalk() {
            @Override
            protected void messages(Descriptor type, Descriptor was) {
                type.getRealOneofs().stream()
                        .filter(oneof -> origins(oneof, was) > 1)
                        .forEach(joining::add);
            }
        }.walk(newer.types.root(), older.types.root());
        return !joining.isEmpty();
    }

    /** Counts the oneofs and the plain fields of an older message from which the members of a oneof come. */
    private static long origins(OneofDescriptor oneof, Descriptor older) {
        return oneof.getFields().stream()
                .flatMap(member -> Stream.ofNullable(older.findFieldByNumber(member.getNumber())))
                .map(field -> Objects.requireNonNullElse(field.getRealContainingOneof(), field))
                .distinct()
                .count();
    }
}
