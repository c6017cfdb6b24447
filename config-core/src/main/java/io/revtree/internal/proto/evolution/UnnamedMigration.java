package io.revtree.internal.proto.evolution;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.descriptor.SchemaWalk;
import io.revtree.internal.proto.evolution.MigrationRequest.Mapping;
import io.revtree.internal.proto.evolution.MigrationRequest.Move;
import io.revtree.internal.proto.rewrite.MigrationProtos.Step;
import io.revtree.internal.proto.rewrite.Steps;
import io.revtree.internal.proto.rewrite.ValueSpelling;
import io.revtree.internal.proto.rewrite.WireValue;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A migration without a name. A restarted program or pipeline can repeat it after the schema has grown, and must not take the newer fields
 * away. A repetition is recognised by its steps in the log, or by its schema in history if it has no steps.
 */
public record UnnamedMigration(TreeSchema target, MigrationRequest request) implements MigrationPlanner {

    @Override
    public Plan plan(TreeSchema stored, Supplier<List<TreeSchema>> earlierResults) {
        if (stored.migrations().isEmpty() || isNewerThan(stored) || !hasRun(stored, earlierResults)) {
            return new Plan(
                    SchemaMigration.of(stored, target, request), List.of(), false, repeatedMappings(stored, request));
        }
        if (!TreeSchema.differences(stored, target).isEmpty()) {
            // A later migration has changed a type. This one may be the way back, so it runs.
            SchemaMigration migration = SchemaMigration.of(stored, target, request);
            migration.refuseImplicitRemovals("a repeated migration");
            return new Plan(
                    migration,
                    List.of(),
                    false,
                    List.of("this migration has run before, and now undoes the type changes of a later migration"));
        }
        MigrationRequest rest = new MigrationRequest(
                List.of(),
                List.of(),
                request.mappings().stream()
                        .filter(mapping -> canRepeat(stored, mapping))
                        .toList());
        List<String> warnings = new ArrayList<>(repeatedMappings(stored, rest));
        if (!target.extendsOrEquals(stored)) {
            warnings.add("this migration has run before, so the branch keeps " + target.lacks(stored)
                    + "; a new migration needs a name and its own drops: --name and --drop (in Java: named and drop)");
        }
        return new Plan(
                SchemaMigration.of(stored, hasSameFields(stored) ? target : stored, rest),
                List.of(),
                !rest.mappings().isEmpty(),
                warnings);
    }

    /** Returns a warning for each field to which a request applies a mapping of an earlier migration. */
    static List<String> repeatedMappings(TreeSchema stored, MigrationRequest request) {
        return request.mappings().stream()
                .filter(mapping -> stepsWith(stored, mapping).findAny().isPresent())
                .map(
                        mapping -> "an earlier migration had the same mapping of " + mapping.field()
                                + ", and each run maps the values again; a migration runs once if it always has the same --name (in Java: named)")
                .distinct()
                .toList();
    }

    private boolean hasRun(TreeSchema stored, Supplier<List<TreeSchema>> earlierResults) {
        if (request.equals(MigrationRequest.NONE)) {
            return !hasSameFields(stored) && earlierResults.get().stream().anyMatch(this::hasSameFields);
        }
        return request.drops().stream().allMatch(field -> SchemaMigration.hasRemoved(stored, field))
                && request.moves().stream().allMatch(move -> hasMoved(stored, move))
                && request.mappings().stream()
                        .allMatch(
                                mapping -> stepsWith(stored, mapping).findAny().isPresent());
    }

    private boolean hasSameFields(TreeSchema other) {
        return target.extendsOrEquals(other)
                && other.extendsOrEquals(target)
                && TreeSchema.differences(other, target).isEmpty();
    }

    private static boolean hasMoved(TreeSchema stored, Move move) {
        return stepsOf(stored, move.field())
                .anyMatch(step -> step.getTo().getPath().equals(move.place()));
    }

    /** Returns whether the field of a mapping can still have the old value. */
    private static boolean canRepeat(TreeSchema stored, Mapping mapping) {
        return !FieldNames.matching(mapping.field(), stored).isEmpty()
                && stepsWith(stored, mapping).anyMatch(step -> {
                    WireValue old = ValueSpelling.value(step.getTo(), mapping.from());
                    return step.getFrom().getPath().equals(step.getTo().getPath())
                            && old != null
                            && Steps.isStored(step.getTo(), old);
                });
    }

    private static Stream<Step> stepsWith(TreeSchema stored, Mapping mapping) {
        return stepsOf(stored, mapping.field())
                .filter(step -> step.getMappingsList().stream()
                        .anyMatch(each -> each.getFrom().equals(mapping.from())
                                && each.getTo().equals(mapping.to())));
    }

    private static Stream<Step> stepsOf(TreeSchema stored, String field) {
        return stored.migrations().rewrites().stream()
                .flatMap(Steps::of)
                .filter(step -> FieldNames.isCalled(step.getField(), field)
                        || (step.getFrom().getNumbersCount() > 1
                                && FieldNames.isCalled(field, step.getFrom().getPath())));
    }

    /** Returns whether the target was written after the stored schema: it has a new number, or reserves that of a stored field. */
    private boolean isNewerThan(TreeSchema stored) {
        var comparison = new SchemaWalk() {
            boolean isNewer;

            boolean run() {
                walk(target.root().descriptor(), stored.root().descriptor());
                return isNewer;
            }

            @Override
            protected void messages(Descriptor given, Descriptor known) {
                isNewer |= known.getFields().stream().anyMatch(field -> given.isReservedNumber(field.getNumber()))
                        || given.getFields().stream()
                                .map(FieldDescriptor::getNumber)
                                .anyMatch(number -> known.findFieldByNumber(number) == null
                                        && !stored.migrations().frees(known, number));
            }

            @Override
            protected void enums(EnumDescriptor given, EnumDescriptor known) {
                isNewer |= given.getValues().stream()
                        .anyMatch(value -> known.findValueByNumber(value.getNumber()) == null
                                && !stored.migrations().hasRetired(value));
            }
        };
        return comparison.run();
    }
}
