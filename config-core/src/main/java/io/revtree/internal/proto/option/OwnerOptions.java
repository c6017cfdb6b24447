package io.revtree.internal.proto.option;

import static io.revtree.internal.proto.option.OwnerOption.OFF;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.revtree.SchemaChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values that a schema states for the options that only a tree's owner changes. They are kept apart from the types
 * because they move by other rules: a program that brings newer types leaves them as they are stored, and a merge takes
 * each by itself. An option is set, stated to be off, or not stated. Immutable.
 */
public final class OwnerOptions {

    /** An option on the declaration with a full name. */
    public record Slot(OwnerOption option, String name) {

        private static final Comparator<Slot> ORDER =
                Comparator.comparing(Slot::option).thenComparing(Slot::name);

        /** Returns the slot for people: {@code secret of pkg.User.password}. */
        public String text() {
            return option.label() + " of " + name;
        }

        @Nullable
        GenericDescriptor in(SchemaTypes types) {
            return switch (option.target) {
                case MESSAGE -> types.byName().get(name);
                case FIELD -> types.field(name);
                case ONEOF -> types.oneof(name);
                case EXTENSION -> types.rules().predefined(name);
            };
        }
    }

    /**
     * An option that has another value in a newer version of a schema.
     *
     * @param declaration the place of the option, in the newer version
     * @param line the change for people
     */
    public record Change(
            OwnerOption option, GenericDescriptor declaration, String was, String now, SchemaChange line) {}

    /** No option is stated. */
    public static final OwnerOptions NONE = new OwnerOptions(Map.of());

    private final SortedMap<Slot, String> values = new TreeMap<>(Slot.ORDER);

    public OwnerOptions(Map<Slot, String> values) {
        this.values.putAll(values);
    }

    /** Returns how many fields, oneofs and messages in files have rules on values, whether or not rules are on. */
    public static long countValueRules(FileDescriptorSet files) {
        return OwnerAnnotations.read(files).valueRules().values.keySet().stream()
                .filter(place -> place.option() != OwnerOption.PREDEFINED_RULE)
                .map(Slot::name)
                .distinct()
                .count();
    }

    /** Returns these options with deep merges on or off for the root message with a full name. */
    public OwnerOptions withDeepMerge(String root, boolean isOn) {
        return with(OwnerOption.DEEP_MERGE, root, isOn ? OwnerOption.ON : OFF);
    }

    /** Returns these options with the merge key of the list with a full name; an empty key removes it. */
    public OwnerOptions withMergeKey(String list, String key) {
        return with(OwnerOption.MERGE_KEY, list, key);
    }

    /** Returns these options with rules on or off for the root message with a full name. */
    public OwnerOptions withRules(String root, boolean isOn) {
        return with(OwnerOption.RULES, root, isOn ? OwnerOption.ON : OFF);
    }

    /** Returns these options with the container that the field with a full name refers to; an empty path removes it. */
    public OwnerOptions withReference(String field, String path) {
        return with(OwnerOption.REFERS_TO, field, path);
    }

    /** Returns these options with the field of a full name unique or not. */
    public OwnerOptions withUnique(String field, boolean isUnique) {
        return with(OwnerOption.UNIQUE, field, isUnique ? OwnerOption.ON : OFF);
    }

    /** Returns these options with the field of a full name a secret or not. */
    public OwnerOptions withSecret(String field, boolean isSecret) {
        return with(OwnerOption.SECRET, field, isSecret ? OwnerOption.ON : OFF);
    }

    /** Returns these options with the public key for the root message with a full name; an empty key removes it. */
    public OwnerOptions withSealingKey(String root, String publicKey) {
        return with(OwnerOption.SEALING_KEY, root, publicKey);
    }

    /** Returns these options with the layers of the message with a full name; an empty text ends its inheritance. */
    public OwnerOptions withLayers(String message, String layers) {
        return (layers.isEmpty() ? withInheritDeep(message, false) : this).with(OwnerOption.INHERITS, message, layers);
    }

    /** Returns these options with deep inheritance on or off for the message with a full name. */
    public OwnerOptions withInheritDeep(String message, boolean isOn) {
        return with(OwnerOption.INHERIT_DEEP, message, isOn ? OwnerOption.ON : OFF);
    }

    public OwnerOptions withoutInheritance() {
        return filter((place, value) -> !place.option().isOfInheritance());
    }

    private OwnerOptions with(OwnerOption option, String name, String value) {
        return overlaidBy(new OwnerOptions(Map.of(new Slot(option, name), value)));
    }

    /** Returns these options with rules on if they have a reference or a unique field, and do not state the switch. */
    public OwnerOptions withImpliedSwitch(String root) {
        return !states(OwnerOption.RULES) && (has(OwnerOption.REFERS_TO) || has(OwnerOption.UNIQUE))
                ? withRules(root, true)
                : this;
    }

    /**
     * Returns these options as a schema keeps them: with rules on, in their canonical encoding; with rules off, without
     * references and unique fields.
     */
    public OwnerOptions normal(SchemaTypes types) {
        return has(OwnerOption.RULES)
                ? canonical(types)
                : filter((place, value) -> !place.option().impliesRules() || value.equals(OFF));
    }

    /** Returns these options with one encoding for equal rules on values. */
    public OwnerOptions canonical(SchemaTypes types) {
        OwnerOptions canonical = new OwnerOptions(values);
        canonical.values.replaceAll((place, value) -> types.rules().canonical(place.option(), value));
        return canonical;
    }

    /** Returns the rules on values alone. */
    public OwnerOptions valueRules() {
        return filter((place, value) -> place.option().isValueRule());
    }

    /** Returns the options of the declarations with some full names. */
    public OwnerOptions at(Set<String> names) {
        return filter((place, value) -> names.contains(place.name()));
    }

    /** Returns these options without the rules on values. */
    public OwnerOptions withoutValueRules() {
        return filter((place, value) -> !place.option().isValueRule());
    }

    /** Returns the values of one option alone. */
    public OwnerOptions only(OwnerOption option) {
        return filter((place, value) -> place.option() == option);
    }

    /** Returns the places at which an option is set or stated to be off, in order. */
    Set<Slot> stated() {
        return Collections.unmodifiableSet(values.keySet());
    }

    /** Calls an action for each option that is set, with its value. */
    void forEach(BiConsumer<OwnerOption, String> action) {
        set().values.forEach((place, value) -> action.accept(place.option(), value));
    }

    /** Returns the declarations that have an option set. */
    public Stream<GenericDescriptor> places(SchemaTypes types) {
        return set().values.keySet().stream().map(place -> place.in(types)).filter(Objects::nonNull);
    }

    /** Returns whether an option is set, or stated to be off, at any place. */
    public boolean states(OwnerOption option) {
        return values.keySet().stream().anyMatch(place -> place.option() == option);
    }

    /** Returns whether an option is set at any place. */
    public boolean has(OwnerOption option) {
        return values.entrySet().stream()
                .anyMatch(entry ->
                        entry.getKey().option() == option && !entry.getValue().equals(OFF));
    }

    /** Returns the value at a place; {@code OFF} if none is stated. */
    String get(Slot place) {
        return values.getOrDefault(place, OFF);
    }

    /** Returns the values of one option that are set, by the full names of their places. */
    public SortedMap<String, String> of(OwnerOption option) {
        SortedMap<String, String> found = new TreeMap<>();
        set().values.forEach((place, value) -> {
            if (place.option() == option) {
                found.put(place.name(), value);
            }
        });
        return found;
    }

    /** Returns the names of the set options that every writer must know, sorted. */
    public List<String> required() {
        return set().values.keySet().stream()
                .map(place -> place.option().feature)
                .filter(Objects::nonNull)
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns these options without those that every writer must know, except for the named ones. */
    public OwnerOptions requiringOnly(List<String> names) {
        return filter((place, value) -> place.option().feature == null || names.contains(place.option().feature));
    }

    /** Returns these options without those that are off. */
    public OwnerOptions set() {
        return filter((place, value) -> !value.equals(OFF));
    }

    /** Returns these options with the values that others state. */
    public OwnerOptions overlaidBy(OwnerOptions others) {
        OwnerOptions both = new OwnerOptions(values);
        both.values.putAll(others.values);
        return both;
    }

    private OwnerOptions filter(BiPredicate<Slot, String> isKept) {
        OwnerOptions kept = new OwnerOptions(values);
        kept.values.entrySet().removeIf(entry -> !isKept.test(entry.getKey(), entry.getValue()));
        return kept;
    }

    /** Adds a line with the remedy for each value that does not fit the types. */
    public void check(SchemaTypes types, Collection<String> problems) {
        values.forEach((place, value) -> {
            String problem = problem(place, value, types);
            if (problem != null) {
                problems.add(place.name() + ": " + problem);
            }
        });
    }

    /** Returns these options without the values that do not fit the types. */
    public OwnerOptions fitting(SchemaTypes types) {
        return filter((place, value) -> problem(place, value, types) == null);
    }

    private static @Nullable String problem(Slot place, String value, SchemaTypes types) {
        if (place.option().isValueRule()) {
            return null; // The compiler of rules checks them.
        }
        GenericDescriptor found = place.in(types);
        if (found == null) {
            boolean isMessage = place.option().target == OwnerOption.Target.MESSAGE;
            return "its %s is declared, but no %s of the schema's files has this name; write it as pkg.Message%s"
                    .formatted(place.option().protoName(), isMessage ? "message" : "field", isMessage ? "" : ".field");
        }
        boolean isFree = value.equals(OFF) && place.option().target != OwnerOption.Target.MESSAGE;
        return isFree ? null : place.option().problem(found, value, types);
    }

    /** Returns the set options in the names of another version of their types, as far as they fit it. */
    public OwnerOptions carried(SchemaTypes from, SchemaTypes to) {
        return carried(from, to, lost -> {});
    }

    /** Returns the set options that have no place in another version of their types, or do not fit it. */
    public Set<Slot> slotsLostIn(SchemaTypes from, SchemaTypes to) {
        Set<Slot> lost = new LinkedHashSet<>();
        OwnerOptions _ = carried(from, to, lost::add);
        return lost;
    }

    /** Returns the same for people. */
    public List<String> lostIn(SchemaTypes from, SchemaTypes to) {
        return slotsLostIn(from, to).stream().map(Slot::text).distinct().toList();
    }

    /**
     * Returns the set options in the names of a version whose fields are not paired by number.
     *
     * @param paired returns the new versions of a message, a field or a oneof
     */
    public OwnerOptions carriedBy(
            SchemaTypes from, SchemaTypes to, Function<GenericDescriptor, Set<GenericDescriptor>> paired) {
        UnaryOperator<@Nullable GenericDescriptor> byNumber = from.counterpartsIn(to);
        // Only the pairing knows the messages that a tree can hold.
        UnaryOperator<@Nullable GenericDescriptor> first = older -> older == null
                        || (older instanceof FieldDescriptor field && field.isExtension())
                        || paired.apply(SchemaTypes.owner(older)).isEmpty()
                ? byNumber.apply(older)
                : paired.apply(older).stream().findFirst().orElse(null);
        return carried(from, to, first, older -> paired.apply(older).stream(), lost -> {});
    }

    private OwnerOptions carried(SchemaTypes from, SchemaTypes to, Consumer<Slot> lost) {
        if (values.isEmpty()) {
            return this;
        }
        Map<String, Set<Descriptor>> successors = from.successorsIn(to);
        return carried(
                from,
                to,
                from.counterpartsIn(to),
                here -> successors.getOrDefault(SchemaTypes.owner(here).getFullName(), Set.of()).stream()
                        .<@Nullable GenericDescriptor>map(type -> SchemaTypes.within(type, here)),
                lost);
    }

    /** A rule, a secret or an inheritance goes to every type that reads the values of its own; any other option goes to the first. */
    private OwnerOptions carried(
            SchemaTypes from,
            SchemaTypes to,
            UnaryOperator<@Nullable GenericDescriptor> counterparts,
            Function<GenericDescriptor, Stream<? extends @Nullable GenericDescriptor>> successors,
            Consumer<Slot> lost) {
        Map<Slot, String> carried = new HashMap<>();
        set().values.forEach((place, value) -> {
            OwnerOption option = place.option();
            GenericDescriptor here = place.in(from);
            if (here == null) {
                return; // Its message is hidden by another one of the same name.
            }
            List<@Nullable GenericDescriptor> targets = new ArrayList<>();
            targets.add(counterparts.apply(here));
            if (option.isRule() || option.isOfInheritance() || option == OwnerOption.SECRET) {
                successors.apply(here).forEach(targets::add);
            }
            String renamed = option.carried(value, here, from, counterparts);
            for (GenericDescriptor there : targets) {
                Slot moved = there == null ? null : new Slot(option, there.getFullName());
                if (moved != null && !renamed.equals(OFF) && problem(moved, renamed, to) == null) {
                    carried.put(moved, renamed);
                } else {
                    lost.accept(place);
                }
            }
        });
        return new OwnerOptions(carried);
    }

    /** Returns the rules on fields, oneofs and messages that are set. */
    public OwnerOptions rules() {
        return filter((place, value) -> place.option().isRule() && !value.equals(OFF));
    }

    /** Returns the rules by the full name of their message, in a form that does not depend on names of fields. */
    public Map<String, Set<String>> rulesByType(SchemaTypes types) {
        Map<String, Set<String>> byType = new HashMap<>();
        rules().values.forEach((place, value) -> {
            GenericDescriptor at = place.in(types);
            if (at == null) {
                return;
            }
            int number = at instanceof FieldDescriptor field
                    ? field.getNumber()
                    : at instanceof OneofDescriptor oneof ? oneof.getField(0).getNumber() : 0;
            byType.computeIfAbsent(SchemaTypes.owner(at).getFullName(), name -> new HashSet<>())
                    .add(place.option() + " " + number + " " + value);
        });
        return byType;
    }

    /** Returns the options on those declarations of their own types that an older version lacks. */
    public OwnerOptions newTo(SchemaTypes own, SchemaTypes older) {
        if (values.isEmpty()) {
            return this;
        }
        UnaryOperator<@Nullable GenericDescriptor> counterparts = own.counterpartsIn(older);
        return filter((place, value) -> counterparts.apply(place.in(own)) == null);
    }

    /** Returns the options at the places whose names some types lack. */
    public OwnerOptions absentFrom(SchemaTypes types) {
        return filter((place, value) -> place.in(types) == null);
    }

    /** Returns these options without those at the places of others. */
    public OwnerOptions without(OwnerOptions others) {
        return filter((place, value) -> !others.values.containsKey(place));
    }

    /** Returns the options that have another value, or none, in others for the same types. */
    public OwnerOptions differingFrom(OwnerOptions others) {
        return filter((place, value) -> !value.equals(others.get(place)));
    }

    /** Returns the values that the options of a newer version of the types change. A rule that was off is never weakened. */
    public List<Change> changesTo(OwnerOptions newer, SchemaTypes types, SchemaTypes newerTypes) {
        OwnerOptions before = canonical(types).carried(types, newerTypes);
        OwnerOptions after = newer.canonical(newerTypes);
        List<Change> changes = new ArrayList<>();
        for (Slot place : before.overlaidBy(after).values.keySet()) {
            OwnerOption option = place.option();
            String was = before.get(place);
            String now = after.get(place);
            if (!was.equals(now)) {
                GenericDescriptor declaration = Objects.requireNonNull(place.in(newerTypes));
                String text = option.change(declaration, option.shown(was, types), option.shown(now, newerTypes));
                boolean wasInForce = !option.isValueRule() || has(OwnerOption.RULES);
                SchemaChange line = new SchemaChange(text, wasInForce && option.weakens(was, now, newerTypes));
                changes.add(new Change(option, declaration, was, now, line));
            }
        }
        return changes;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OwnerOptions options && values.equals(options.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }
}
