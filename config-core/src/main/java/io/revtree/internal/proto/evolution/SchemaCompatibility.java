package io.revtree.internal.proto.evolution;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.descriptor.SchemaWalk;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The compatibility of two versions of a schema: whether one can replace the other in a tree without a migration, and which checks the
 * stored values then need again. {@link SchemaChanges} lists their differences for people.
 */
public final class SchemaCompatibility {

    private SchemaCompatibility() {}

    /**
     * Returns whether a tree should store a schema in place of another one, when programs with both schemas write it.
     *
     * <p>The schema must have everything that the other one has, and more. A further field or enum value is more, and so is an annotation
     * or an {@code optional} that alters no rule. Another name or packing is not, so two such programs do not take turns at replacing it.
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
        checkReplaces(schema, older, () -> SchemaMigration.remedy(older, schema));
    }

    /** Checks the same, and appends a remedy to each refusal that a migration could avoid. */
    static void checkReplaces(TreeSchema schema, TreeSchema older, Supplier<String> remedy) {
        List<String> differences = TreeSchema.differences(older, schema, "the new schema");
        if (!differences.isEmpty()) {
            throw new SchemaMismatchException(
                    "the new schema contradicts that of the tree: " + String.join("; ", differences) + remedy.get());
        }
        refuseMoved(MovedNames.between(older, schema), remedy);
        older.migrations().carried(older.types, schema.types).checkUnusedIn(schema.types);
        if (!schema.extendsOrEquals(older)) {
            throw new SchemaMismatchException("the new schema lacks fields or enum values of the stored schema: "
                    + schema.lacks(older) + "; add them again with the same numbers" + remedy.get());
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
     * Checks that a merged schema keeps the numbers of one side. A name is exempt if the other side has freed and reused it since the merge
     * base, because each version of that side was checked when it was stored.
     */
    public static void checkKeepsNumbers(TreeSchema merged, TreeSchema side, TreeSchema base, TreeSchema other) {
        List<String> moved = MovedNames.between(side, merged);
        moved.removeAll(MovedNames.between(base, other));
        refuseMoved(moved, () -> "");
    }

    private static void refuseMoved(List<String> moved, Supplier<String> remedy) {
        if (!moved.isEmpty()) {
            throw new SchemaMismatchException(
                    "stored values would get another meaning: " + SchemaProblems.firstOf(moved)
                            + "; keep the numbers and give new names new numbers, or first free the name by renaming it in a separate schema version"
                            + remedy.get());
        }
    }

    /** Returns whether every tree has the same violations by a schema as by an earlier one; false if that is not certain. */
    public static boolean haveSameRules(TreeSchema schema, TreeSchema earlier) {
        if (!schema.hasRules() || !earlier.hasRules()) {
            return schema.hasRules() == earlier.hasRules();
        }
        return Arrays.equals(schema.storedBody(), earlier.storedBody())
                || new RuleComparison(earlier.types, earlier.options, schema.types).isSame(schema.options);
    }

    /**
     * Returns whether a oneof has two fields that did not exclude each other in an older schema. If {@code ipv4} and {@code ipv6} move into
     * one oneof, a stored node may have both.
     */
    public static boolean joinsFieldsInOneof(TreeSchema newer, TreeSchema older) {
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
