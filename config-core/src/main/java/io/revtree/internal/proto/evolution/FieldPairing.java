package io.revtree.internal.proto.evolution;

import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.FreeJson;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.option.SchemaTypes;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The new place of each field of an older schema. Fields are paired from the root down: as a move says, else by name, else by number if the
 * type is the same. Immutable once it is made.
 */
final class FieldPairing {

    /** Two versions of a message. */
    record Versions(Descriptor older, Descriptor newer) {}

    /** The way of a field's values within a message. Both paths lead through singular sub-messages. */
    record Link(List<FieldDescriptor> from, List<FieldDescriptor> to) {

        FieldDescriptor source() {
            return from.get(from.size() - 1);
        }

        FieldDescriptor target() {
            return to.get(to.size() - 1);
        }

        boolean keepsNumber() {
            return from.size() == 1 && to.size() == 1 && source().getNumber() == target().getNumber();
        }

        /** Returns whether the two types have different shapes for the same JSON, so that their fields cannot be paired. */
        boolean isThroughJson() {
            FieldDescriptor was = source();
            FieldDescriptor now = target();
            if (!FreeJson.isTypeOf(was) && !FreeJson.isTypeOf(now)) {
                return (isObject(was) && now.isMapField()) || (was.isMapField() && isObject(now));
            }
            if (!typeName(was).equals(typeName(now))) {
                return true;
            }
            // A file keeps its list. In other schemas, a list of one becomes its element, as for any type.
            return was.isRepeated()
                    && !now.isRepeated()
                    && FileForm.hasPlainSpelling(now.getFile())
                    && !typeName(now).equals("google.protobuf.Struct");
        }

        private static String typeName(FieldDescriptor field) {
            return SchemaTypes.isMessage(field) ? field.getMessageType().getFullName() : "";
        }

        private static boolean isObject(FieldDescriptor field) {
            return !field.isRepeated()
                    && SchemaTypes.isMessage(field)
                    && JsonCodec.hasFieldsAsMembers(field.getMessageType());
        }

        /** Returns the types of the values; null unless both are messages whose fields are paired. */
        @Nullable
        Versions messages() {
            return SchemaTypes.isMessage(source()) && SchemaTypes.isMessage(target()) && !isThroughJson()
                    ? new Versions(source().getMessageType(), target().getMessageType())
                    : null;
        }
    }

    /** The links of each message that a tree can hold; those of the root come first. */
    final Map<Versions, List<Link>> links = new LinkedHashMap<>();

    /** The types that an Any can hold, by their older names. */
    final SortedMap<String, Versions> packed = new TreeMap<>();

    /** The names of the types that an Any could hold, and that have no successor. */
    final List<String> unpackable = new ArrayList<>();

    /** The older fields without a new place. A field of a message with several successors can be paired as well. */
    final Set<FieldDescriptor> removed = new LinkedHashSet<>();

    private final Map<GenericDescriptor, Set<GenericDescriptor>> successors = new HashMap<>();
    private final Set<FieldDescriptor> drops;
    private final Map<List<FieldDescriptor>, String> moves;

    /**
     * @param newer the new schema, with the types for an Any that it keeps from the older one
     * @param given the names of the messages that the new schema has itself
     * @param moves the new paths by the older ones
     */
    FieldPairing(
            TreeSchema older,
            TreeSchema newer,
            Set<String> given,
            Set<FieldDescriptor> drops,
            Map<List<FieldDescriptor>, String> moves) {
        this.drops = drops;
        this.moves = moves;
        pair(new Versions(older.root().descriptor(), newer.root().descriptor()));
        if (older.types.canHoldAny()) {
            new TreeMap<>(older.types.byName()).forEach((name, type) -> {
                boolean isAny = name.equals(Any.getDescriptor().getFullName());
                if (isAny
                        || !(TypeNames.onlyDeclaresOptions(type)
                                || type.getOptions().getMapEntry())) {
                    Descriptor next = inAny(type, older, newer, given);
                    if (next == null) {
                        unpackable.add(name);
                    } else {
                        packed.put(name, new Versions(type, next));
                        pair(new Versions(type, next));
                    }
                }
            });
        }
    }

    /** Returns the type that reads an Any of an older one: that of its name, of its name in the root's new package, or of its fields. */
    private @Nullable Descriptor inAny(Descriptor type, TreeSchema older, TreeSchema newer, Set<String> given) {
        String name = type.getFullName();
        String repackaged =
                TreeSchema.renamed(name, older.root().descriptor(), newer.root().descriptor());
        Set<GenericDescriptor> paired = successors.getOrDefault(type, Set.of());
        if (!given.contains(name) && !given.contains(repackaged) && paired.size() == 1) {
            return (Descriptor) paired.iterator().next();
        }
        return newer.types.byName().get(!given.contains(name) && given.contains(repackaged) ? repackaged : name);
    }

    private void pair(Versions types) {
        List<Link> found = new ArrayList<>();
        if (links.putIfAbsent(types, found) != null) {
            return;
        }
        follow(types.older, types.newer);
        // Values in sub-messages are taken out before these move themselves.
        moves.entrySet().stream()
                .filter(move -> move.getKey().get(0).getContainingType() == types.older)
                .sorted((one, other) -> other.getKey().size() - one.getKey().size())
                .forEach(move -> found.add(new Link(move.getKey(), path(types.newer, move.getValue()))));
        for (FieldDescriptor field : types.older.getFields()) {
            FieldDescriptor same = drops.contains(field) ? null : counterpart(field, types);
            if (!moves.containsKey(List.of(field))) {
                if (same == null) {
                    removed.add(field);
                } else {
                    found.add(new Link(List.of(field), List.of(same)));
                }
            }
        }
        for (Link link : found) {
            follow(link.source(), link.target());
            OneofDescriptor was = link.source().getRealContainingOneof();
            OneofDescriptor now = link.target().getRealContainingOneof();
            if (was != null && now != null) {
                follow(was, now);
            }
            Versions below = link.messages();
            if (below != null) {
                pair(below);
            }
        }
    }

    private @Nullable FieldDescriptor counterpart(FieldDescriptor field, Versions types) {
        FieldDescriptor named = types.newer.findFieldByName(field.getName());
        FieldDescriptor numbered = types.newer.findFieldByNumber(field.getNumber());
        FieldDescriptor namesake = numbered == null ? null : types.older.findFieldByName(numbered.getName());
        boolean isRenamed = numbered != null
                && (namesake == null || drops.contains(namesake))
                && numbered.getType() == field.getType()
                && numbered.isRepeated() == field.isRepeated()
                && !new Link(List.of(field), List.of(numbered)).isThroughJson();
        return named == null && isRenamed ? numbered : named;
    }

    private static List<FieldDescriptor> path(Descriptor type, String path) {
        List<FieldDescriptor> fields = FieldNames.path(type, path);
        if (fields == null) {
            throw new SchemaMismatchException("the new " + type.getFullName() + " has no field " + path
                    + "; a move names a field of the same message, or of a single sub-message as in bgp.asn."
                    + RewritePlan.RECIPES);
        }
        return fields;
    }

    private void follow(GenericDescriptor older, GenericDescriptor newer) {
        successors.computeIfAbsent(older, absent -> new LinkedHashSet<>()).add(newer);
    }

    /** Returns the new versions of an older message, field or oneof. */
    Set<GenericDescriptor> successorsOf(@Nullable GenericDescriptor older) {
        return Collections.unmodifiableSet(successors.getOrDefault(older, Set.of()));
    }

    /** Returns the full names of the newer fields that take the values of older ones. */
    Set<String> filled() {
        return allLinks().map(link -> link.target().getFullName()).collect(Collectors.toSet());
    }

    Stream<Link> allLinks() {
        return links.values().stream().flatMap(List::stream);
    }

    /** Returns the fields of the older version of a message whose numbers do not keep their values. */
    Stream<FieldDescriptor> vacated(Versions types) {
        List<Link> own = Objects.requireNonNull(links.get(types));
        return types.older.getFields().stream()
                .filter(field -> own.stream()
                        .noneMatch(link -> link.from.equals(List.of(field))
                                && link.to.get(0).getNumber() == field.getNumber()));
    }
}
