package io.revtree.internal.proto.evolution;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import io.revtree.internal.proto.option.OwnerOption;
import io.revtree.internal.proto.option.OwnerOptions;
import io.revtree.internal.proto.option.SchemaTypes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Comparison of what the rules of a schema mean in its own types and in a newer version of them. Used once. */
final class RuleComparison {

    private final SchemaTypes older;
    private final OwnerOptions options;
    private final SchemaTypes newer;
    private final Map<String, Set<Descriptor>> successors;

    /**
     * Creates a comparison.
     *
     * @param options the options of the older version
     */
    RuleComparison(SchemaTypes older, OwnerOptions options, SchemaTypes newer) {
        this.older = older;
        this.options = options;
        this.newer = newer;
        this.successors = older.successorsIn(newer);
    }

    /** Returns the rules that would apply to other values in the newer types, for people. */
    List<String> altered() {
        List<String> altered = new ArrayList<>();
        options.rules().places(older).distinct().forEach(place -> {
            if (place instanceof FieldDescriptor field && changesPresence(field)) {
                altered.add("rule of " + field.getFullName() + " (it is optional in only one version)");
            }
        });
        Map<String, Set<String>> rules = options.rulesByType(older);
        Map<Descriptor, String> firstSource = new HashMap<>();
        successors.forEach((name, types) -> types.forEach(type -> {
            String first = firstSource.putIfAbsent(type, name);
            if (first != null && !Objects.equals(rules.get(first), rules.get(name))) {
                altered.add("different rules of %s and %s (both become %s)".formatted(first, name, type.getFullName()));
            }
        }));
        return altered;
    }

    private boolean changesPresence(FieldDescriptor field) {
        return successors.getOrDefault(field.getContainingType().getFullName(), Set.of()).stream()
                .map(type -> type.findFieldByNumber(field.getNumber()))
                .anyMatch(there -> there != null && there.hasPresence() != field.hasPresence());
    }

    /** Returns whether every tree has the same violations with the newer types and their options; false in doubt. */
    boolean isSame(OwnerOptions newerOptions) {
        boolean hasSameOptions = options.carried(older, newer).rules().equals(newerOptions.rules())
                && options.of(OwnerOption.PREDEFINED_RULE).equals(newerOptions.of(OwnerOption.PREDEFINED_RULE));
        if (!hasSameOptions
                || !options.rules().lostIn(older, newer).isEmpty()
                || !altered().isEmpty()) {
            return false;
        }
        Set<String> reaching = newer.reaching(newerOptions.rulesByType(newer).keySet());
        Set<String> reached = older.reaching(options.rulesByType(older).keySet());
        // An Any can hold a type by its name, so each version needs the names of all types that lead to rules.
        if (!reaching.equals(reached)) {
            return false;
        }
        Set<String> wholes = newerOptions
                .rules()
                .places(newer)
                .filter(place -> !(place instanceof FieldDescriptor))
                .map(SchemaTypes::owner)
                .map(GenericDescriptor::getFullName)
                .collect(Collectors.toSet());
        return successors.entrySet().stream()
                .filter(entry -> !entry.getKey().startsWith("google.protobuf."))
                .allMatch(entry -> entry.getValue().stream()
                        .allMatch(type -> isSame(
                                Objects.requireNonNull(older.byName().get(entry.getKey())),
                                type,
                                reaching,
                                wholes.contains(type.getFullName()))));
    }

    /** Compares two versions of a type. A rule on the whole message or on a oneof can depend on any new field. */
    private boolean isSame(Descriptor was, Descriptor now, Set<String> reaching, boolean hasRuleOnWhole) {
        return was.getFields().stream().allMatch(field -> isSame(field, now))
                && now.getFields().stream()
                        .filter(field -> was.findFieldByNumber(field.getNumber()) == null)
                        .noneMatch(field -> hasRuleOnWhole
                                || (SchemaTypes.isMessage(field)
                                        && reaching.contains(
                                                field.getMessageType().getFullName())));
    }

    private boolean isSame(FieldDescriptor was, Descriptor version) {
        FieldDescriptor now = version.findFieldByNumber(was.getNumber());
        return now != null
                && was.getType() == now.getType()
                && was.isRepeated() == now.isRepeated()
                && was.hasPresence() == now.hasPresence()
                && older.isRealTime(was) == newer.isRealTime(now)
                && (was.getType() != FieldDescriptor.Type.ENUM || values(was).equals(values(now)));
    }

    private static List<String> values(FieldDescriptor field) {
        return field.getEnumType().getValues().stream()
                .map(value -> value.getName() + "=" + value.getNumber())
                .toList();
    }
}
