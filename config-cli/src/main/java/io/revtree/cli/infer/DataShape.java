package io.revtree.cli.infer;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.revtree.cli.draft.InferredNames;
import io.revtree.cli.draft.InferredType;
import io.revtree.cli.draft.InferredType.Cardinality;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.text.InputException;
import io.revtree.service.yaml.YamlText;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The summary of all values at one place of the documents. It keeps names and traits, but no values. Not thread-safe. */
final class DataShape {
    /** The most fields of a message. An object with more names is a map, and its names are not kept. */
    static final int NAMES_MAX = 2_000;

    /** Protobuf reads 100 messages within one another, and a level of free JSON takes three. */
    private static final int DEPTH_MAX = 32;

    private static final Pattern INTEGER_NAME = Pattern.compile("0|[1-9]\\d{0,8}");
    private static final Pattern SINGLE_COLON = Pattern.compile("(?<!:):(?!:)");
    private static final Set<ValueTrait> KINDS = EnumSet.range(ValueTrait.OBJECT, ValueTrait.AMBIGUOUS);

    final Set<ValueTrait> traits = EnumSet.noneOf(ValueTrait.class);

    /** The members of the objects, in the order of their first occurrence; none for a map. */
    final Map<String, DataShape> members = new LinkedHashMap<>();

    /** The elements of the lists; null if no list has one. */
    @Nullable
    DataShape elements;

    /** The values of the objects, if these are maps. */
    @Nullable
    DataShape entries;

    /** The members that tell the elements of each list apart; null if no list has an element. */
    @Nullable
    Set<String> uniqueMembers;

    /** The number of values. */
    long count;

    /** Adds a whole document. */
    void add(JsonElement value, JsonSource source) {
        add(value, new Document(source, LikelySecrets.aliasedIn(value)), 0);
    }

    /** A document, with the secrets that it has in several places. */
    private record Document(JsonSource text, Set<JsonElement> aliasedSecrets) {}

    private void add(JsonElement value, Document source, int depth) {
        if (depth > DEPTH_MAX) {
            throw new InputException(
                    "it nests deeper than " + DEPTH_MAX + " levels; flatten it, or write its schema by hand");
        }
        count++;
        if (value instanceof JsonObject object) {
            addObject(object, source, depth);
        } else if (value instanceof JsonArray list) {
            traits.add(ValueTrait.LIST);
            list.forEach(element -> elements().add(element, source, depth + 1));
            if (list.isEmpty()) {
                traits.add(ValueTrait.EMPTY);
            } else {
                keepUnique(list.get(0) instanceof JsonObject first ? first.keySet() : Set.of())
                        .removeIf(name -> !isUnique(name, list));
            }
        } else {
            ValueTrait.collect(value, traits);
            if (source.aliasedSecrets.contains(value)) {
                traits.add(ValueTrait.SECRET);
            }
        }
    }

    private void addObject(JsonObject object, Document source, int depth) {
        traits.add(ValueTrait.OBJECT);
        if (object.isEmpty()) {
            traits.add(ValueTrait.EMPTY);
        }
        object.asMap().forEach((name, value) -> {
            if (!has(ValueTrait.TEXT_NAMES)
                    && !(INTEGER_NAME.matcher(name).matches()
                            && source.text
                                    .key(object, name)
                                    .getAsJsonPrimitive()
                                    .isNumber())) {
                traits.add(ValueTrait.TEXT_NAMES);
            }
            if (!has(ValueTrait.NON_LITERAL_NAMES) && ValueTrait.isNonLiteral(name)) {
                traits.add(ValueTrait.NON_LITERAL_NAMES);
            }
            // YAML reads {password:x} as a name without a value, which must not be printed.
            boolean mayHoldValue = value.isJsonNull()
                    && source.text instanceof YamlText
                    && SINGLE_COLON.matcher(name).find();
            if (mayHoldValue && depth == 0) {
                throw new InvalidJsonException(
                        source.text.positionOf("$." + name),
                        "a name with a colon has no value; put a blank behind that colon, or write ~ as the value");
            }
            if (mayHoldValue || !InferredNames.canBeJsonName(name)) {
                becomeMap();
            }
            member(name).add(value, source, depth + 1);
        });
        LikelySecrets.markByContent(
                this, name -> object.get(name) instanceof JsonPrimitive scalar ? scalar.getAsString() : null);
    }

    private static boolean isUnique(String name, JsonArray list) {
        Set<String> seen = new HashSet<>();
        return list.asList().stream()
                .allMatch(element -> element instanceof JsonObject object
                        && object.get(name) instanceof JsonPrimitive value
                        && seen.add(value.getAsString()));
    }

    private Set<String> keepUnique(Set<String> names) {
        if (uniqueMembers == null) {
            uniqueMembers = new HashSet<>(names);
        }
        uniqueMembers.retainAll(names);
        return uniqueMembers;
    }

    private DataShape elements() {
        if (elements == null) {
            elements = new DataShape();
        }
        return elements;
    }

    /** Returns the shape that takes the values of a name. */
    DataShape member(String name) {
        if (entries == null && (members.size() < NAMES_MAX || members.containsKey(name))) {
            return members.computeIfAbsent(name, unused -> new DataShape());
        }
        DataShape all = becomeMap();
        if (!has(ValueTrait.JUDGED) && LikelySecrets.isSecretName(name)) {
            all.traits.add(ValueTrait.SECRET);
        }
        return all;
    }

    /** Merges all members into one shape, and returns it. */
    DataShape becomeMap() {
        if (entries == null) {
            entries = new DataShape();
            members.forEach((name, shape) -> member(name).merge(shape));
            members.clear();
        }
        return entries;
    }

    /** Adds the values of another shape. */
    void merge(DataShape other) {
        count += other.count;
        traits.addAll(other.traits);
        other.members.forEach((name, shape) -> member(name).merge(shape));
        if (other.entries != null) {
            becomeMap().merge(other.entries);
        }
        if (other.elements != null) {
            elements().merge(other.elements);
        }
        if (other.uniqueMembers != null) {
            keepUnique(other.uniqueMembers);
        }
    }

    /** Returns the shape of the single values that a field would hold. */
    DataShape itemsOf(Cardinality field) {
        return switch (field) {
            case ALWAYS, OPTIONAL -> this;
            case LIST -> Objects.requireNonNullElseGet(elements, DataShape::new);
            case TEXT_MAP, INTEGER_MAP -> becomeMap();
        };
    }

    /** Returns whether a field of a type would take a null or an empty collection for absence. */
    boolean losesValuesIn(InferredType type) {
        return type.cardinality() == Cardinality.OPTIONAL
                ? has(ValueTrait.NULL) && !type.item().equals(InferredType.VALUE)
                : has(ValueTrait.NULL) || has(ValueTrait.EMPTY);
    }

    /** Returns the shape of nodes whose only field holds these objects as a map. */
    DataShape asContent(String field) {
        DataShape node = new DataShape();
        node.count = count;
        node.members.put(field, this);
        traits.add(ValueTrait.FILE_CONTENT);
        traits.remove(ValueTrait.EMPTY); // the node itself stands for an empty file
        becomeMap();
        return node;
    }

    boolean has(ValueTrait trait) {
        return traits.contains(trait);
    }

    /** Returns whether a value here or further inside has a trait. */
    boolean hasWithin(ValueTrait trait) {
        return has(trait)
                || Stream.concat(members.values().stream(), items()).anyMatch(inner -> inner.hasWithin(trait));
    }

    /** Returns the shapes of list elements and map values. */
    Stream<DataShape> items() {
        return Stream.concat(Stream.ofNullable(elements), Stream.ofNullable(entries));
    }

    /** Returns the traits that need different types. */
    Set<ValueTrait> kinds() {
        return traits.stream().filter(KINDS::contains).collect(Collectors.toSet());
    }

    /** Returns whether there are values besides null, and all are of one kind. */
    boolean isOnly(ValueTrait kind) {
        return kinds().equals(Set.of(kind));
    }

    boolean isScalar() {
        return !has(ValueTrait.OBJECT) && !has(ValueTrait.LIST);
    }

    /** Returns whether all values besides null are of some kinds. */
    boolean hasAtMost(ValueTrait... kinds) {
        return Set.of(kinds).containsAll(kinds());
    }

    /** Returns whether free JSON refuses a value here or further inside. */
    boolean needsQuotes() {
        return hasWithin(ValueTrait.AMBIGUOUS) || hasWithin(ValueTrait.BEYOND_DOUBLE);
    }

    /** Returns whether a value has no quotes, and would be another one with them. */
    boolean hasBareLiterals() {
        return has(ValueTrait.BARE_LITERAL) || !hasAtMost(ValueTrait.TEXT);
    }

    /** Returns whether a string field can write these values without quotes. Texts and passwords may look like numbers one day. */
    boolean canBeUnquoted() {
        return !has(ValueTrait.CERTAIN_TEXT) && !has(ValueTrait.SECRET);
    }

    /** Returns whether a yes or a no is more likely one text among others, as in a list of languages. */
    boolean hasBoolWordsAsTexts() {
        return has(ValueTrait.TEXT)
                && has(ValueTrait.BOOL_WORD)
                && !has(ValueTrait.BOOL_LITERAL)
                && !has(ValueTrait.PUBLIC);
    }

    /** Returns whether a double, or free JSON, would write a number here or further inside otherwise. */
    boolean losesSpellingInDouble() {
        return hasWithin(ValueTrait.RESPELLED) || hasWithin(ValueTrait.POINT_ZERO);
    }
}
