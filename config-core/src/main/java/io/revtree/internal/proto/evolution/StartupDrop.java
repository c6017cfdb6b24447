package io.revtree.internal.proto.evolution;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.json.Misspelling;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A migration at a program's start that only drops fields. It leaves the rest of the stored schema to the program's ordinary commits. Going
 * to the program's schema instead would make a conversion of a renamed message or an omitted enum value, and so stop all running instances.
 */
final class StartupDrop {

    private StartupDrop() {}

    /**
     * Plans the removal.
     *
     * @param absent the names in further drops, which the stored schema lacks
     * @throws SchemaMismatchException if the program could not open the result, or an absent name may be a typo
     */
    static SchemaMigration of(TreeSchema stored, TreeSchema program, MigrationRequest request, List<String> absent) {
        FieldPairing pairing = new FieldPairing(
                stored,
                CombinedSchemas.withAnyTypesOf(program, stored),
                program.types.byName().keySet(),
                Set.of(),
                Map.of());
        Set<FieldDescriptor> drops = SchemaMigration.droppedBy(request, stored, pairing);
        SchemaMigration.refuseSplit(pairing);
        List<FieldDescriptor> left =
                pairing.removed.stream().filter(field -> !drops.contains(field)).toList();
        absent.forEach(name -> refuseTypo(name, left));
        SchemaMigration removal = SchemaMigration.of(stored, FieldRemoval.without(stored, drops), request);
        List<String> differences = TreeSchema.differences(removal.result(), program);
        if (!differences.isEmpty()) {
            throw new SchemaMismatchException(
                    "it only drops fields, but the program also needs a conversion, which would stop all running"
                            + " instances: " + String.join("; ", differences)
                            + ". Keep these as they are stored, or stop the instances and add"
                            + " a named migration without steps");
        }
        return removal;
    }

    /** A mistyped drop would be recorded as done. */
    private static void refuseTypo(String name, List<FieldDescriptor> omitted) {
        String simple = name.substring(name.lastIndexOf('.') + 1);
        for (FieldDescriptor field : omitted) {
            if (simple.equals(field.getName()) || Misspelling.nearest(simple, List.of(field.getName())) != null) {
                throw new SchemaMismatchException(
                        "the stored schema has no field " + name + "; did you mean " + field.getFullName() + "?");
            }
        }
    }
}
