package io.revtree.internal.proto.evolution;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import io.revtree.SchemaMismatchException;
import io.revtree.SecretChanges;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.json.Misspelling;
import io.revtree.internal.proto.schema.MigrationLog;
import io.revtree.internal.proto.schema.RemovedField;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The part of a migration that concerns the schema: the removal of fields, and then an ordinary upgrade.
 *
 * @param result the schema that the branch gets
 * @param removed the fields that it lacks, under their names in the older schema
 * @param dropped the full names of those whose values may be lost
 */
public record SchemaMigration(TreeSchema result, List<RemovedField> removed, List<String> dropped) {

    /**
     * Plans the step from a stored schema to a newer one.
     *
     * @param drops the names of fields whose values may be lost, with or without their packages
     * @throws SchemaMismatchException if the newer schema does more than a migration can, or a name is not that of a removed field
     */
    public static SchemaMigration of(TreeSchema older, TreeSchema newer, Collection<String> drops) {
        MissingFields fields = MissingFields.between(older, newer);
        Set<FieldDescriptor> named = new LinkedHashSet<>();
        drops.forEach(name -> named.addAll(droppedBy(name, older, fields)));
        SchemaEvolution.checkMeansTheSame(newer, older);
        refuseSplit(fields);
        // A field that only has another number would look like one that is removed.
        SchemaEvolution.checkKeepsNumbers(newer, FieldRemoval.without(older, named));

        TreeSchema rest = FieldRemoval.without(older, fields.missing);
        List<GenericDescriptor> secrets = SecretComparison.holdersLacked(older, rest, false);
        List<RemovedField> removed = fields.missing.stream()
                .map(field -> new RemovedField(
                        field.getContainingType().getFullName(),
                        field.getNumber(),
                        field.getName(),
                        secrets.contains(field)))
                .toList();
        if (!removed.isEmpty()) {
            rest = rest.withMigrations(older.migrations().with(removed));
        }
        SchemaEvolution.checkReplaces(newer, rest);
        TreeSchema result = CombinedSchemas.upgraded(rest, newer);
        refuseResealing(rest, result);
        return new SchemaMigration(
                result,
                removed,
                named.stream().map(FieldDescriptor::getFullName).toList());
    }

    /**
     * Checks that one side of a merge can catch up with the migrations of the other.
     *
     * @throws SchemaMismatchException if it has another migration, or has given a new field a number that the other side has freed
     */
    public static void checkMerges(TreeSchema base, TreeSchema older, TreeSchema newer) {
        MigrationLog log = newer.migrations();
        if (!log.includes(older.migrations())) {
            throw new SchemaMismatchException(
                    "the two sides have different migrations, which do not merge: one has removed "
                            + names(older.migrations().beyond(log)) + ", the other "
                            + names(log.beyond(older.migrations()))
                            + "; create a new branch from one side, and cherry-pick the other commits into it");
        }
        Map<String, Set<Descriptor>> inBase = newer.types.successorsIn(base.types);
        Map<String, Set<Descriptor>> inOlder = newer.types.successorsIn(older.types);
        for (RemovedField removed : log.freed()) {
            if (declarations(removed, inBase).findAny().isEmpty()) {
                declarations(removed, inOlder)
                        .filter(field -> !field.getName().equals(removed.name()))
                        .forEach(field -> {
                            throw new SchemaMismatchException(
                                    "one side has added " + field.getFullName() + " = " + field.getNumber()
                                            + ", and the other has removed " + removed.name()
                                            + " with the same number; cherry-pick the other commits of that side instead");
                        });
            }
        }
    }

    /** Returns the fields with a freed number in the other versions of its message. */
    private static Stream<FieldDescriptor> declarations(RemovedField removed, Map<String, Set<Descriptor>> versions) {
        return versions.getOrDefault(removed.message(), Set.of()).stream()
                .map(type -> type.findFieldByNumber(removed.number()))
                .filter(Objects::nonNull);
    }

    private static String names(List<RemovedField> fields) {
        return SchemaProblems.firstOf(
                fields.stream().map(RemovedField::toString).toList());
    }

    /** Returns the field with a name; none if an earlier migration has removed it, so that a script can be run again. */
    private static List<FieldDescriptor> droppedBy(String name, TreeSchema older, MissingFields fields) {
        List<FieldDescriptor> missing = withName(name, fields.missing);
        if (missing.size() > 1) {
            throw new SchemaMismatchException(name + " can mean "
                    + SchemaProblems.firstOf(
                            missing.stream().map(FieldDescriptor::getFullName).toList())
                    + "; give the full name");
        }
        boolean isDone = older.migrations().migrations().stream()
                .flatMap(List::stream)
                .anyMatch(field -> isCalled(field.toString(), name));
        if (!missing.isEmpty() || isDone) {
            return missing;
        }
        List<FieldDescriptor> present = withName(name, fields.present);
        if (!present.isEmpty()) {
            throw new SchemaMismatchException(
                    "%s cannot be dropped, since the new schema still has a field with its number, %s;"
                                    .formatted(
                                            present.get(0).getFullName(),
                                            present.get(0).getNumber())
                            + " delete that field there, or give it an unused number if it is a new one");
        }
        List<String> all =
                fields.missing.stream().map(FieldDescriptor::getFullName).toList();
        String near = Misspelling.nearest(name, all);
        throw new SchemaMismatchException(name + " is not a field that the new schema removes; "
                + (near != null
                        ? "did you mean " + near + "?"
                        : all.isEmpty() ? "it removes none" : "it removes " + SchemaProblems.firstOf(all)));
    }

    private static List<FieldDescriptor> withName(String name, Set<FieldDescriptor> fields) {
        List<FieldDescriptor> exact = fields.stream()
                .filter(field -> field.getFullName().equals(name))
                .toList();
        return exact.isEmpty()
                ? fields.stream()
                        .filter(field -> isCalled(field.getFullName(), name))
                        .toList()
                : exact;
    }

    private static boolean isCalled(String fullName, String name) {
        return fullName.equals(name) || fullName.endsWith("." + name);
    }

    private static void refuseSplit(MissingFields fields) {
        List<String> split = fields.missing.stream()
                .filter(fields.present::contains)
                .map(FieldDescriptor::getFullName)
                .toList();
        if (!split.isEmpty()) {
            throw new SchemaMismatchException(
                    "the new schema removes " + SchemaProblems.firstOf(split)
                            + " at some places and keeps it at others; give these places their own messages first, with revtree schema");
        }
    }

    /** A commit that seals values anew makes no target due, and one that drops values must. So no commit does both. */
    private static void refuseResealing(TreeSchema older, TreeSchema result) {
        SecretChanges changes = SecretComparison.changes(older, result);
        List<String> changed = new ArrayList<>(changes.marked());
        changed.addAll(changes.unmarked());
        if (changes.hasOtherKey() && older.sealingKey() != null) {
            changed.add("the sealing key");
        }
        if (!changed.isEmpty()) {
            throw new SchemaMismatchException(
                    "a migration leaves secrets as they are sealed, but the new schema changes "
                            + SchemaProblems.firstOf(changed)
                            + "; change marks and key before or after it, with revtree schema");
        }
    }
}
