package io.revtree.schema;

import static io.revtree.schema.OwnerOption.OFF;

import com.google.protobuf.Descriptors.GenericDescriptor;
import io.revtree.SchemaMismatchException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The values that a schema states for the options that only a tree's owner changes. They are kept apart from the types
 * because they move by other rules: a program that brings newer types leaves them as they are stored, and a merge takes
 * each by itself. An option is set, stated to be off, or not stated. Immutable.
 */
public final class OwnerOptions {

    /** An option on the message or field with a full name. */
    record Place(OwnerOption option, String name) {

        private static final Comparator<Place> ORDER =
                Comparator.comparing(Place::option).thenComparing(Place::name);

        @Nullable
        GenericDescriptor in(SchemaTypes types) {
            return option.target == OwnerOption.Target.MESSAGE ? types.byName().get(name) : types.field(name);
        }
    }

    /** No option is stated. */
    public static final OwnerOptions NONE = new OwnerOptions(Map.of());

    private final SortedMap<Place, String> values = new TreeMap<>(Place.ORDER);

    OwnerOptions(Map<Place, String> values) {
        this.values.putAll(values);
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

    private OwnerOptions with(OwnerOption option, String name, String value) {
        return overlaidBy(new OwnerOptions(Map.of(new Place(option, name), value)));
    }

    /** Returns these options with rules on if they have a reference or a unique field, and do not state the switch. */
    OwnerOptions withImpliedSwitch(String root) {
        boolean isImplied = !values.containsKey(new Place(OwnerOption.RULES, root))
                && (has(OwnerOption.REFERS_TO) || has(OwnerOption.UNIQUE));
        return isImplied ? withRules(root, true) : this;
    }

    /** Returns these options without any rule, unless rules are on. */
    OwnerOptions inForce() {
        return has(OwnerOption.RULES)
                ? this
                : filter((place, value) -> !place.option().isRule());
    }

    /** Returns whether an option is set at any place. */
    boolean has(OwnerOption option) {
        return values.entrySet().stream()
                .anyMatch(entry ->
                        entry.getKey().option() == option && !entry.getValue().equals(OFF));
    }

    /** Returns the value at a place; {@code OFF} if none is stated. */
    String get(Place place) {
        return values.getOrDefault(place, OFF);
    }

    /** Returns the values of one option that are set, by the full names of their places. */
    SortedMap<String, String> of(OwnerOption option) {
        SortedMap<String, String> found = new TreeMap<>();
        set().values.forEach((place, value) -> {
            if (place.option() == option) {
                found.put(place.name(), value);
            }
        });
        return found;
    }

    /** Returns the names of the set options that every writer must know, sorted. */
    List<String> required() {
        return set().values.keySet().stream()
                .map(place -> place.option().feature)
                .filter(Objects::nonNull)
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns these options without those that every writer must know, except for the named ones. */
    OwnerOptions requiringOnly(List<String> names) {
        return filter((place, value) -> place.option().feature == null || names.contains(place.option().feature));
    }

    /** Returns these options without those that are off. */
    OwnerOptions set() {
        return filter((place, value) -> !value.equals(OFF));
    }

    /** Returns these options with the values that others state. */
    OwnerOptions overlaidBy(OwnerOptions others) {
        OwnerOptions both = new OwnerOptions(values);
        both.values.putAll(others.values);
        return both;
    }

    private OwnerOptions filter(BiPredicate<Place, String> isKept) {
        OwnerOptions kept = new OwnerOptions(values);
        kept.values.entrySet().removeIf(entry -> !isKept.test(entry.getKey(), entry.getValue()));
        return kept;
    }

    /** Adds a line with the remedy for each value that does not fit the types. */
    void check(SchemaTypes types, Collection<String> problems) {
        values.forEach((place, value) -> {
            String problem = problem(place, value, types);
            if (problem != null) {
                problems.add(place.name() + ": " + problem);
            }
        });
    }

    /** Returns these options without the values that do not fit the types. */
    OwnerOptions fitting(SchemaTypes types) {
        return filter((place, value) -> problem(place, value, types) == null);
    }

    private static @Nullable String problem(Place place, String value, SchemaTypes types) {
        GenericDescriptor found = place.in(types);
        if (found == null) {
            return "its %s is declared, but no field of the schema's files has this name; write it as pkg.Message.field"
                    .formatted(place.option().protoName());
        }
        boolean isFree = value.equals(OFF) && place.option().target != OwnerOption.Target.MESSAGE;
        return isFree ? null : place.option().problem(found, value, types);
    }

    /** Returns the set options in the names of another version of their types, as far as they fit it. */
    OwnerOptions carried(SchemaTypes from, SchemaTypes to) {
        Map<Place, String> carried = new TreeMap<>(Place.ORDER);
        set().eachWithCounterpart(from, to, (place, there) -> {
            GenericDescriptor here = Objects.requireNonNull(place.in(from));
            carried.put(
                    new Place(place.option(), there.getFullName()),
                    place.option().carried(get(place), here, there));
        });
        return new OwnerOptions(carried).set().fitting(to);
    }

    /** Returns the options on those messages and fields of their own types that an older version lacks. */
    OwnerOptions newTo(SchemaTypes own, SchemaTypes older) {
        OwnerOptions left = new OwnerOptions(values);
        eachWithCounterpart(own, older, (place, there) -> left.values.remove(place));
        return left;
    }

    private void eachWithCounterpart(SchemaTypes own, SchemaTypes other, BiConsumer<Place, GenericDescriptor> action) {
        if (values.isEmpty()) {
            return;
        }
        UnaryOperator<@Nullable GenericDescriptor> counterparts = own.counterpartsIn(other);
        for (Place place : values.keySet()) {
            GenericDescriptor there = counterparts.apply(place.in(own));
            if (there != null) {
                action.accept(place, there);
            }
        }
    }

    /**
     * Takes each value from the side that changed it. All options are in the names of the same types.
     *
     * @param bases the options of the merge bases; where they differ, both sides count as changed
     * @throws SchemaMismatchException if the sides changed a value differently, with a list of all
     */
    static OwnerOptions merge(List<OwnerOptions> bases, OwnerOptions ours, OwnerOptions theirs) {
        Map<Place, String> merged = new TreeMap<>(Place.ORDER);
        List<String> conflicts = new ArrayList<>();
        for (Place place : ours.overlaidBy(theirs).values.keySet()) {
            Set<String> base = bases.stream().map(each -> each.get(place)).collect(Collectors.toSet());
            String mine = ours.get(place);
            String their = theirs.get(place);
            if (mine.equals(their) || base.equals(Set.of(their))) {
                merged.put(place, mine);
            } else if (base.equals(Set.of(mine))) {
                merged.put(place, their);
            } else {
                OwnerOption option = place.option();
                conflicts.add("%s of %s (ours %s, theirs %s)"
                        .formatted(option.protoName(), place.name(), option.shown(mine), option.shown(their)));
            }
        }
        if (!conflicts.isEmpty()) {
            throw new SchemaMismatchException("both sides have changed " + SchemaProblems.firstOf(conflicts)
                    + "; give one branch the value of the other first, with revtree schema");
        }
        return new OwnerOptions(merged);
    }

    /** Returns a line for each value that newer options change. Both are in the names of the given types. */
    List<String> changesTo(OwnerOptions newer, SchemaTypes types) {
        return overlaidBy(newer).values.keySet().stream()
                .filter(place -> !get(place).equals(newer.get(place)))
                .map(place ->
                        place.option().change(Objects.requireNonNull(place.in(types)), get(place), newer.get(place)))
                .toList();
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
