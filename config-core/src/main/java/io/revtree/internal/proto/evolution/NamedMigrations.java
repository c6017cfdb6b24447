package io.revtree.internal.proto.evolution;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.evolution.MigrationRequest.Mapping;
import io.revtree.internal.proto.evolution.MigrationRequest.Move;
import io.revtree.internal.proto.schema.MigrationLog;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Named migrations to one schema. Those that a branch lacks run as one, since the schemas between them are unknown: an application gives all
 * its migrations the schema of its present classes.
 *
 * @param requests the steps by the names of their migrations, oldest first
 * @param isAtStart true at the start of a program, which like its other commits must not change the owner's rules
 */
public record NamedMigrations(TreeSchema target, Map<String, MigrationRequest> requests, boolean isAtStart)
        implements MigrationPlanner {

    @Override
    public Plan plan(TreeSchema stored, Supplier<List<TreeSchema>> earlierResults) {
        List<String> pending = requests.keySet().stream()
                .filter(name -> !stored.migrations().hasName(name))
                .toList();
        if (pending.isEmpty()) {
            return new Plan(SchemaMigration.none(stored), List.of(), false, edited(stored.migrations()));
        }
        try {
            return planPending(stored, pending);
        } catch (SchemaMismatchException e) {
            throw new SchemaMismatchException(
                    pending.size() == 1
                            ? "migration " + pending.get(0) + ": " + e.getMessage()
                            : "migrations " + String.join(", ", pending) + ", which run as one: " + e.getMessage()
                                    + ". If one builds on another, start the releases in turn, or give each migration the schema of its release");
        }
    }

    /** Returns a warning for each migration that has run with other steps. A name without steps stands for any. */
    private List<String> edited(MigrationLog log) {
        return requests.keySet().stream()
                .filter(name -> log.hasName(name)
                        && Collections.disjoint(
                                log.names(), List.of(recorded(name), MigrationRequest.NONE.recordedAs(name))))
                .map(name -> "migration " + name
                        + " has run with other steps, and does not run again; give new steps a new name")
                .toList();
    }

    private MigrationLog.Name recorded(String name) {
        return Objects.requireNonNull(requests.get(name)).recordedAs(name);
    }

    private Plan planPending(TreeSchema stored, List<String> names) {
        List<MigrationRequest> pending = names.stream().map(requests::get).toList();
        refuseChains(stored, pending);
        MigrationRequest all = new MigrationRequest(
                pending.stream().flatMap(each -> each.drops().stream()).toList(),
                pending.stream().flatMap(each -> each.moves().stream()).toList(),
                pending.stream().flatMap(each -> each.mappings().stream()).toList());

        // A branch that has skipped a release lacks its fields and enum values.
        List<String> absent = all.fields()
                .filter(field -> FieldNames.matching(field, stored).isEmpty() && !isMistyped(field, all))
                .distinct()
                .toList();
        List<Mapping> idle = all.mappings().stream()
                .filter(mapping -> lacksEnumValue(stored, mapping))
                .toList();
        MigrationRequest request = new MigrationRequest(
                all.drops().stream().filter(field -> !absent.contains(field)).toList(),
                all.moves().stream()
                        .filter(move -> !absent.contains(move.field()))
                        .toList(),
                all.mappings().stream()
                        .filter(mapping -> !absent.contains(mapping.field()) && !idle.contains(mapping))
                        .toList());
        SchemaMigration migration = isAtStart && pending.stream().allMatch(MigrationRequest::hasOnlyDrops)
                ? StartupDrop.of(stored, target, request, absent)
                : SchemaMigration.of(stored, target, request);
        absent.forEach(field -> refuseNewName(field, migration));
        migration.refuseImplicitRemovals("a named migration");

        List<String> warnings = new ArrayList<>(UnnamedMigration.repeatedMappings(stored, request));
        Stream.concat(
                        absent.stream(),
                        idle.stream().map(mapping -> "value " + mapping.from() + " of " + mapping.field()))
                .forEach(name -> warnings.add("the stored schema has no " + name + ", so its steps are skipped"));
        warnings.addAll(uncopied(stored, migration));
        warnings.addAll(edited(stored.migrations()));
        return new Plan(
                isAtStart ? migration.keepingOptionsOf(stored) : migration,
                names.stream().map(this::recorded).toList(),
                false,
                warnings);
    }

    /** Returns a warning for each dropped field with new siblings. The branch may have skipped the release that copies its values. */
    private List<String> uncopied(TreeSchema stored, SchemaMigration migration) {
        Map<String, List<String>> added = new LackedFields(target, stored)
                .all().stream()
                        .filter(field -> !migration.filled().contains(field))
                        .collect(Collectors.groupingBy(NamedMigrations::messageOf));
        return migration.dropped().stream()
                .filter(field -> added.containsKey(messageOf(field)))
                .map(
                        field -> "this drops " + field + " from a branch that never had "
                                + SchemaProblems.firstOf(added.getOrDefault(messageOf(field), List.of()))
                                + "; if a new field replaces the dropped one, copy the values from the commit before the migration, before you resume any reconciler")
                .toList();
    }

    private static String messageOf(String field) {
        return field.substring(0, field.lastIndexOf('.'));
    }

    /** Returns whether a mapped field neither stays nor goes. A mistyped drop or move is noticed by the field that it leaves behind. */
    private boolean isMistyped(String field, MigrationRequest all) {
        return FieldNames.matching(field, target).isEmpty()
                && !all.drops().contains(field)
                && all.moves().stream().noneMatch(move -> move.field().equals(field));
    }

    /** Returns whether the old value of a mapping is the name of an enum value that neither schema has. */
    private boolean lacksEnumValue(TreeSchema stored, Mapping mapping) {
        List<FieldDescriptor> fields = FieldNames.matching(mapping.field(), stored);
        return !fields.isEmpty()
                && !mapping.from().matches("-?[0-9]+")
                && Stream.concat(fields.stream(), FieldNames.matching(mapping.field(), target).stream())
                        .allMatch(field -> field.getType() == FieldDescriptor.Type.ENUM
                                && field.getEnumType().findValueByName(mapping.from()) == null);
    }

    /** Refuses to skip the steps for a field whose values the branch has under another name. */
    private void refuseNewName(String name, SchemaMigration migration) {
        if (FieldNames.matching(name, target).stream()
                .anyMatch(field -> migration.filled().contains(field.getFullName()))) {
            throw new SchemaMismatchException("the stored schema has the values of " + name
                    + " under another name; name the field as the stored schema does");
        }
    }

    /** Refuses steps that need the result of earlier ones. One rewrite converts each value once. */
    private static void refuseChains(TreeSchema stored, List<MigrationRequest> pending) {
        Set<FieldDescriptor> changed = new HashSet<>();
        for (MigrationRequest request : pending) {
            for (String field : request.fields().toList()) {
                if (!Collections.disjoint(changed, FieldNames.matching(field, stored))) {
                    throw new SchemaMismatchException("two of them change " + field);
                }
            }
            request.mappings().forEach(mapping -> changed.addAll(FieldNames.matching(mapping.field(), stored)));
            for (Move move : request.moves()) {
                changed.addAll(FieldNames.matching(move.field(), stored));
                changed.addAll(FieldNames.matching(move.place(), stored));
            }
        }
    }
}
