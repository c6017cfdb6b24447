package io.revtree.internal.proto.evolution;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.option.OwnerOptions;
import io.revtree.internal.proto.option.SecretMarks;
import io.revtree.internal.proto.rewrite.MigrationProtos.EnumValue;
import io.revtree.internal.proto.rewrite.MigrationProtos.Rewrite;
import io.revtree.internal.proto.rewrite.MigrationProtos.Step;
import io.revtree.internal.proto.rewrite.Steps;
import io.revtree.internal.proto.rewrite.ValueSpelling;
import io.revtree.internal.proto.schema.MigrationLog;
import io.revtree.internal.proto.schema.RemovedField;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a migration that concerns the schema: the removal and conversion of fields, and then an ordinary upgrade.
 *
 * @param result the schema that the branch gets
 * @param steps its new entry in the log, which is empty for an ordinary upgrade
 * @param dropped the full names of the removed fields whose values may be lost
 * @param olderNames the full names of the removed fields in the older schema, by the fields as the result has freed them
 * @param filled the full names of the new fields that take the values of older ones
 * @param storedRules the stored rules on the values of fields that keep their type, at their new places
 */
public record SchemaMigration(
        TreeSchema result,
        MigrationLog.Entry steps,
        List<String> dropped,
        Map<RemovedField, String> olderNames,
        Set<String> filled,
        OwnerOptions storedRules) {

    private static final int DROPS_SHOWN_MAX = 12;

    /**
     * Plans the step from a stored schema to a newer one.
     *
     * @throws SchemaMismatchException if the newer schema does more than a migration can, or the request does not fit the two
     */
    public static SchemaMigration of(TreeSchema older, TreeSchema given, MigrationRequest request) {
        // 1. Find the new place of each field.
        TreeSchema newer = CombinedSchemas.withAnyTypesOf(given, older);
        Set<String> names = given.types.byName().keySet();
        FieldPairing plain = new FieldPairing(older, newer, names, Set.of(), Map.of());
        Set<FieldDescriptor> drops = droppedBy(request, older, plain);
        FieldPairing pairing = new FieldPairing(older, newer, names, drops, moves(request, drops, plain));
        refuseSplit(pairing);
        RewritePlan plan = new RewritePlan(older, newer, pairing, mappings(request, pairing));
        refuseRenumbering(pairing);

        // 2. Write the log.
        Predicate<FieldDescriptor> isSecret = SecretComparison.canHoldSecrets(older);
        Set<FieldDescriptor> moved = pairing.allLinks()
                .filter(link -> !link.keepsNumber())
                .flatMap(link -> link.from().stream())
                .collect(Collectors.toSet());
        BiFunction<Descriptor, FieldDescriptor, RemovedField> freedIn = (type, field) -> new RemovedField(
                type.getFullName(), field.getNumber(), field.getName(), isSecret.test(field), moved.contains(field));
        Map<RemovedField, String> olderNames = new HashMap<>();
        pairing.links
                .keySet()
                .forEach(types -> pairing.vacated(types)
                        .forEach(field -> olderNames.put(freedIn.apply(types.newer(), field), field.getFullName())));
        MigrationLog.Entry steps = new MigrationLog.Entry(
                pairing.removed.stream()
                        .map(field -> freedIn.apply(field.getContainingType(), field))
                        .toList(),
                plan.rewrite());

        // 3. Make the older schema an ordinary predecessor of the newer one, and upgrade it.
        TreeSchema rest = older;
        if (steps.rewrite() != null) {
            rest = CombinedSchemas.rewritten(older, newer, pairing)
                    .withMigrations(
                            older.migrations().with(steps, concat(carried(older, pairing), olderNames.keySet())));
        } else if (!steps.removed().isEmpty()) {
            rest = FieldRemoval.without(older, pairing.removed)
                    .withMigrations(older.migrations()
                            .with(steps, concat(older.migrations().freed(), steps.removed())));
        }
        SchemaCompatibility.checkReplaces(given, rest, () -> "");
        TreeSchema result = CombinedSchemas.upgraded(rest, given);
        refuseResealing(rest, result);
        plan.checkSecrets(result);
        return new SchemaMigration(
                result,
                steps,
                FieldNames.fullNames(drops),
                olderNames,
                pairing.filled(),
                storedRules(older, newer, pairing));
    }

    private static OwnerOptions storedRules(TreeSchema older, TreeSchema newer, FieldPairing pairing) {
        if (!older.hasRules()) {
            return OwnerOptions.NONE;
        }
        Set<String> alike = pairing.allLinks()
                .filter(link -> haveSameScalars(link.source(), link.target()))
                .map(link -> link.target().getFullName())
                .collect(Collectors.toSet());
        return older.options
                .canonical(older.types)
                .valueRules()
                .carriedBy(older.types, newer.types, pairing::successorsOf)
                .at(alike);
    }

    /** Rules on enums and messages name numbers and fields, which the migration may change. */
    private static boolean haveSameScalars(FieldDescriptor was, FieldDescriptor now) {
        return was.getType() == now.getType()
                && was.isRepeated() == now.isRepeated()
                && !was.toProto().hasTypeName();
    }

    /**
     * Returns this migration with the owner's options as they are stored. New and converted fields get their own, except for
     * {@link #storedRules}.
     */
    SchemaMigration keepingOptionsOf(TreeSchema stored) {
        Rewrite rewrite = steps.rewrite();
        Stream<Step> conversions = rewrite == null ? Stream.empty() : Steps.of(rewrite);
        List<FieldDescriptor> gone = Stream.concat(
                        steps.removed().stream().map(RemovedField::toString),
                        conversions
                                .filter(step -> Steps.isThroughJson(step)
                                        || !step.getFrom().equals(step.getTo()))
                                .map(Step::getField))
                .flatMap(name -> Stream.ofNullable(stored.types.field(name)))
                .toList();
        TreeSchema kept = CombinedSchemas.withOptionsOf(result, FieldRemoval.without(stored, gone));
        TreeSchema ruled = CombinedSchemas.withRuleDeclarationsOf(
                CombinedSchemas.with(kept, kept.options.overlaidBy(storedRules)), stored);
        return new SchemaMigration(
                ruled.withMigrations(result.migrations()), steps, dropped, olderNames, filled, storedRules);
    }

    /** Returns the migration that leaves a schema as it is. */
    static SchemaMigration none(TreeSchema stored) {
        return new SchemaMigration(
                stored, new MigrationLog.Entry(List.of(), null), List.of(), Map.of(), Set.of(), OwnerOptions.NONE);
    }

    /**
     * Refuses to remove a field or an enum value that no step names. It may belong to another release, which could never use it again.
     *
     * @param kind the words for this migration
     */
    void refuseImplicitRemovals(String kind) {
        List<String> fields = steps.removed().stream()
                .filter(field -> !field.isMoved())
                .map(RemovedField::toString)
                .filter(field -> !dropped.contains(field))
                .toList();
        if (!fields.isEmpty()) {
            throw new SchemaMismatchException("the new schema lacks " + SchemaProblems.firstOf(fields) + ", and " + kind
                    + " removes only the fields that it drops. Keep the fields, or give them up with "
                    + dropping(fields));
        }
        for (Step step : Stream.ofNullable(steps.rewrite()).flatMap(Steps::of).toList()) {
            for (EnumValue value : step.getFrom().getValuesList()) {
                String name = value.getName();
                if (value.getNumber() != 0
                        && !Steps.isThroughJson(step)
                        && Steps.mapped(step, name).equals(name)
                        && ValueSpelling.value(step.getTo(), name) == null) {
                    throw new SchemaMismatchException(
                            "the new schema lacks the value " + name + " of " + step.getField() + ", and " + kind
                                    + " removes only the values that it maps. Keep the value, or replace it with "
                                    + mapping(step.getField(), name));
                }
            }
        }
    }

    /** Returns the steps that drop some fields, as a remedy spells them for the command line and for Java. */
    public static String dropping(List<String> fields) {
        return "--drop " + String.join(" --drop ", fields) + " (in Java: drop(\"" + String.join("\").drop(\"", fields)
                + "\"))";
    }

    /** Returns the same for the step that maps a value. */
    public static String mapping(String field, String old) {
        return "--map %s:%s=NEW (in Java: map(\"%s\", \"%s\", \"NEW\"))".formatted(field, old, field, old);
    }

    /** Returns the end of the refusal of an upgrade: the migration that would store the newer schema, or why there is none. */
    static String remedy(TreeSchema older, TreeSchema newer) {
        try {
            List<RemovedField> removed =
                    of(older, newer, MigrationRequest.NONE).steps.removed();
            String root = newer.root().fullName();
            return "; to convert or remove the values, use a Migration in Java, or run revtree migrate --schema FILE"
                    + (root.equals(older.root().fullName()) ? "" : " --root " + root)
                    + removed.stream()
                            .limit(DROPS_SHOWN_MAX)
                            .map(field -> " --drop " + field)
                            .collect(Collectors.joining())
                    + (removed.size() > DROPS_SHOWN_MAX ? " ..." : "");
        } catch (SchemaMismatchException e) {
            return "; revtree migrate --schema FILE converts values, but here " + e.getMessage();
        }
    }

    private static List<FieldDescriptor> fieldsOf(FieldPairing pairing) {
        return pairing.links.keySet().stream()
                .flatMap(types -> types.older().getFields().stream())
                .distinct()
                .toList();
    }

    private static Map<List<FieldDescriptor>, String> moves(
            MigrationRequest request, Set<FieldDescriptor> drops, FieldPairing plain) {
        // The sub-messages of a field that moves are not paired without the move.
        Set<FieldDescriptor> fields = new LinkedHashSet<>(fieldsOf(plain));
        fields.addAll(SecretMarks.below(plain.removed));
        Map<List<FieldDescriptor>, String> moves = new TreeMap<>(
                Comparator.comparing(path -> FieldNames.fullNames(path).toString()));
        for (MigrationRequest.Move move : request.moves()) {
            List<FieldDescriptor> path = FieldNames.findPath(move.field(), fields);
            String other = moves.put(path, move.place());
            if ((other != null && !other.equals(move.place())) || (path.size() == 1 && drops.contains(path.get(0)))) {
                throw new SchemaMismatchException(move.field() + " is moved twice, or moved and dropped; name it once");
            }
        }
        return moves;
    }

    private static Map<List<FieldDescriptor>, Map<String, String>> mappings(
            MigrationRequest request, FieldPairing pairing) {
        List<FieldDescriptor> fields = Stream.concat(
                        fieldsOf(pairing).stream(), pairing.allLinks().map(FieldPairing.Link::source))
                .distinct()
                .toList();
        Map<List<FieldDescriptor>, Map<String, String>> byField = new HashMap<>();
        for (MigrationRequest.Mapping mapping : request.mappings()) {
            List<FieldDescriptor> path = FieldNames.findPath(mapping.field(), fields);
            FieldDescriptor field = path.get(path.size() - 1);
            if (path.size() > 1
                    && pairing.allLinks().noneMatch(link -> link.from().equals(path))) {
                throw new SchemaMismatchException("a mapping applies to all messages of a type, so it cannot name "
                        + mapping.field() + "; name " + field.getFullName());
            }
            if (pairing.successorsOf(field).isEmpty()) {
                throw new SchemaMismatchException(
                        "the values of " + field.getFullName()
                                + " are mapped, but the new schema has no field for them; name one with --move (in Java: move)");
            }
            String other =
                    byField.computeIfAbsent(path, absent -> new TreeMap<>()).put(mapping.from(), mapping.to());
            if (other != null && !other.equals(mapping.to())) {
                throw new SchemaMismatchException(
                        "'" + mapping.from() + "' of " + mapping.field() + " is mapped twice; give it one new value");
            }
        }
        return byField;
    }

    /** Returns the numbers that earlier migrations have freed, under the new names of their messages. */
    private static List<RemovedField> carried(TreeSchema older, FieldPairing pairing) {
        Map<String, Set<Descriptor>> successors = new HashMap<>();
        pairing.links
                .keySet()
                .forEach(types -> successors
                        .computeIfAbsent(types.older().getFullName(), name -> new HashSet<>())
                        .add(types.newer()));
        return older.migrations().freed().stream()
                .flatMap(field -> field.in(successors))
                .toList();
    }

    private static List<RemovedField> concat(Collection<RemovedField> first, Collection<RemovedField> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /**
     * Checks that one side of a merge can catch up with the migrations of the other.
     *
     * @throws SchemaMismatchException if it has another migration, or has given a new field a number that the other side has freed
     */
    public static void checkMerges(TreeSchema base, TreeSchema older, TreeSchema newer) {
        MigrationLog log = newer.migrations();
        checkIncludes(newer, older);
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

    /** Throws {@link SchemaMismatchException} unless the newer schema has all migrations of the older one. */
    public static void checkIncludes(TreeSchema newer, TreeSchema older) {
        if (!newer.migrations().includes(older.migrations())) {
            throw new SchemaMismatchException("the two sides have different migrations, which do not merge: ("
                    + described(older.migrations().beyond(newer.migrations())) + ") and ("
                    + described(newer.migrations().beyond(older.migrations()))
                    + "). Migrations with the same steps still differ if the two schemas use the affected messages in different places. Create a new branch from"
                    + " one side, and cherry-pick or repeat the other commits there");
        }
    }

    private static String described(List<MigrationLog.Entry> migrations) {
        return SchemaProblems.firstOf(
                migrations.stream().map(MigrationLog.Entry::described).toList());
    }

    /** Returns the stored fields that a request drops, given the pairing of the two schemas without any steps. */
    static Set<FieldDescriptor> droppedBy(MigrationRequest request, TreeSchema older, FieldPairing plain) {
        return request.drops().stream()
                .flatMap(name -> Stream.ofNullable(droppedBy(name, older, plain)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns the field with a name; null if an earlier migration has removed it, so that a script can be run again. */
    private static @Nullable FieldDescriptor droppedBy(String name, TreeSchema older, FieldPairing plain) {
        List<FieldDescriptor> missing = plain.links.keySet().stream()
                .flatMap(types -> types.older().getFields().stream()
                        .filter(field -> types.newer().findFieldByNumber(field.getNumber()) == null))
                .distinct()
                .toList();
        FieldDescriptor found = FieldNames.find(name, missing);
        if (found != null || hasRemoved(older, name)) {
            return found;
        }
        FieldDescriptor present = FieldNames.find(name, fieldsOf(plain));
        if (present != null) {
            throw new SchemaMismatchException(
                    "%s cannot be dropped, since the new schema still has a field with its number, %s;"
                                    .formatted(present.getFullName(), present.getNumber())
                            + " delete that field there, or give it an unused number if it is a new one");
        }
        throw new SchemaMismatchException(name + " is not a field that the new schema removes; "
                + Objects.requireNonNullElse(
                        FieldNames.suggestion(name, missing),
                        missing.isEmpty()
                                ? "it removes none"
                                : "it removes " + SchemaProblems.firstOf(FieldNames.fullNames(missing))));
    }

    /** Returns whether a migration of a schema has removed a field with a name. */
    static boolean hasRemoved(TreeSchema schema, String name) {
        return schema.migrations().migrations().stream()
                .flatMap(entry -> entry.removed().stream())
                .anyMatch(field -> FieldNames.isCalled(field.toString(), name));
    }

    /** Returns whether a step of a stored schema has moved values away from a name that still has a field. */
    public static boolean leavesNameInUse(Step step, TreeSchema schema) {
        String path = step.getFrom().getPath();
        if (path.equals(step.getTo().getPath())) {
            return false;
        }
        // The freed numbers tell the present name of the message.
        return step.getFrom().getNumbersCount() > 1
                ? !FieldNames.matching(path, schema).isEmpty()
                : schema.migrations().freed().stream()
                        .anyMatch(field -> field.isMoved()
                                && field.name().equals(path)
                                && schema.types.field(field.toString()) != null);
    }

    /** Refuses a number that this migration would both free and use. */
    private static void refuseRenumbering(FieldPairing pairing) {
        List<String> reused = pairing.links.keySet().stream()
                .flatMap(types -> pairing.vacated(types)
                        .flatMap(old -> Stream.ofNullable(types.newer().findFieldByNumber(old.getNumber()))
                                .map(now -> "%s = %s (in the tree: %s)"
                                        .formatted(now.getFullName(), now.getNumber(), old.getName()))))
                .distinct()
                .toList();
        if (!reused.isEmpty()) {
            throw new SchemaMismatchException(
                    "the new schema gives the numbers of stored fields to other fields: "
                            + SchemaProblems.firstOf(reused)
                            + "; keep the stored numbers, and give new fields unused ones. For new files, revtree import --extend and infer --extend do that");
        }
    }

    static void refuseSplit(FieldPairing pairing) {
        List<String> split = pairing.allLinks()
                .filter(link -> link.from().size() == 1 && pairing.removed.contains(link.source()))
                .map(link -> link.source().getFullName())
                .distinct()
                .toList();
        if (!split.isEmpty()) {
            throw new SchemaMismatchException(
                    "the new schema removes " + SchemaProblems.firstOf(split)
                            + " at some places and keeps it at others; give these places their own messages first, with revtree schema");
        }
    }

    /** A commit with a new key makes no target due, and one that drops values must. So no commit does both. */
    private static void refuseResealing(TreeSchema older, TreeSchema result) {
        SecretChanges changes = SecretComparison.changes(older, result);
        List<String> changed = new ArrayList<>(changes.unmarked());
        if (changes.hasOtherKey() && older.sealingKey() != null) {
            changed.add("the sealing key");
        }
        if (!changed.isEmpty()) {
            throw new SchemaMismatchException(
                    "a migration leaves secrets as they are sealed, but the new schema changes "
                            + SchemaProblems.firstOf(changed)
                            + "; change secret marks and the key before or after the migration, with revtree schema");
        }
    }
}
