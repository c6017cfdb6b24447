package io.revtree.service.shape;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.text.InputException;
import io.revtree.service.yaml.YamlText;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The summary of all values at one place of the documents. It keeps names and traits, but no values. Not thread-safe. */
public final class DataShape {
    /** The most fields of a message. An object with more names is a map, and its names are not kept. */
    public static final int NAMES_MAX = 2_000;

    /** Protobuf reads 100 messages within one another, and a level of free JSON takes three. */
    private static final int DEPTH_MAX = 32;

    private static final Pattern INTEGER_NAME = Pattern.compile("0|[1-9]\\d{0,8}");
    private static final Pattern SINGLE_COLON = Pattern.compile("(?<!:):(?!:)");
    private static final Set<ValueTrait> KINDS = EnumSet.range(ValueTrait.OBJECT, ValueTrait.AMBIGUOUS);

    private final Set<ValueTrait> traits = EnumSet.noneOf(ValueTrait.class);
    private final Map<String, DataShape> members = new LinkedHashMap<>();
    private @Nullable DataShape elements;
    private @Nullable DataShape entries;
    private @Nullable Set<String> uniqueMembers;
    private long count;

    /** Returns the traits of the values, which the caller may change. */
    public Set<ValueTrait> traits() {
        return traits;
    }

    /** Returns the members of the objects, in the order of their first occurrence; none for a map. The caller may change them. */
    public Map<String, DataShape> members() {
        return members;
    }

    /** Returns the elements of the lists; null if no list has one. */
    public @Nullable DataShape elements() {
        return elements;
    }

    /** Returns the values of the objects, if these are maps. */
    public @Nullable DataShape entries() {
        return entries;
    }

    /** Returns the members that tell the elements of each list apart; null if no list has an element. */
    public @Nullable Set<String> uniqueMembers() {
        return uniqueMembers;
    }

    /** Returns the number of values. */
    public long count() {
        return count;
    }

    public void setCount(long number) {
        count = number;
    }

    /** Adds a whole document. */
    public void add(JsonElement value, JsonSource source) {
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
            list.forEach(element -> listElements().add(element, source, depth + 1));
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
                        "a name with a colon has no value; put a space after that colon, or write ~ as the value");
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

    /** Returns the shape that takes the elements of lists. */
    public DataShape listElements() {
        if (elements == null) {
            elements = new DataShape();
        }
        return elements;
    }

    /** Returns the shape that takes the values of a name. */
    public DataShape member(String name) {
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
    public DataShape becomeMap() {
        if (entries == null) {
            entries = new DataShape();
            members.forEach((name, shape) -> member(name).merge(shape));
            members.clear();
        }
        return entries;
    }

    /** Adds the values of another shape. */
    public void merge(DataShape other) {
        count += other.count;
        traits.addAll(other.traits);
        other.members.forEach((name, shape) -> member(name).merge(shape));
        if (other.entries != null) {
            becomeMap().merge(other.entries);
        }
        if (other.elements != null) {
            listElements().merge(other.elements);
        }
        if (other.uniqueMembers != null) {
            keepUnique(other.uniqueMembers);
        }
    }

    /** Returns the shape of nodes whose only field holds these objects as a map. */
    public DataShape asContent(String field) {
        DataShape node = new DataShape();
        node.count = count;
        node.members.put(field, this);
        traits.add(ValueTrait.FILE_CONTENT);
        traits.remove(ValueTrait.EMPTY); // the node itself stands for an empty file
        becomeMap();
        return node;
    }

    public boolean has(ValueTrait trait) {
        return traits.contains(trait);
    }

    /** Returns whether a value here or further inside has a trait. */
    public boolean hasWithin(ValueTrait trait) {
        return has(trait)
                || Stream.concat(members.values().stream(), items()).anyMatch(inner -> inner.hasWithin(trait));
    }

    /** Returns the shapes of list elements and map values. */
    public Stream<DataShape> items() {
        return Stream.concat(Stream.ofNullable(elements), Stream.ofNullable(entries));
    }

    /** Returns the traits that need different types. */
    public Set<ValueTrait> kinds() {
        return traits.stream().filter(KINDS::contains).collect(Collectors.toSet());
    }

    /** Returns whether there are values besides null, and all are of one kind. */
    public boolean isOnly(ValueTrait kind) {
        return kinds().equals(Set.of(kind));
    }

    public boolean isScalar() {
        return !has(ValueTrait.OBJECT) && !has(ValueTrait.LIST);
    }

    /** Returns whether all values besides null are of some kinds. */
    public boolean hasAtMost(ValueTrait... kinds) {
        return Set.of(kinds).containsAll(kinds());
    }

    /** Returns whether free JSON refuses a value here or further inside. */
    public boolean needsQuotes() {
        return hasWithin(ValueTrait.AMBIGUOUS) || hasWithin(ValueTrait.BEYOND_DOUBLE);
    }

    /** Returns whether a value has no quotes, and would be another one with them. */
    public boolean hasBareLiterals() {
        return has(ValueTrait.BARE_LITERAL) || !hasAtMost(ValueTrait.TEXT);
    }

    /** Returns whether a string field can write these values without quotes. Texts and passwords may look like numbers one day. */
    public boolean canBeUnquoted() {
        return !has(ValueTrait.CERTAIN_TEXT) && !has(ValueTrait.SECRET);
    }

    /** Returns whether a yes or a no is more likely one text among others, as in a list of languages. */
    public boolean hasBoolWordsAsTexts() {
        return has(ValueTrait.TEXT)
                && has(ValueTrait.BOOL_WORD)
                && !has(ValueTrait.BOOL_LITERAL)
                && !has(ValueTrait.PUBLIC);
    }

    /** Returns whether a double, or free JSON, would write a number here or further inside otherwise. */
    public boolean losesSpellingInDouble() {
        return hasWithin(ValueTrait.RESPELLED) || hasWithin(ValueTrait.POINT_ZERO);
    }
}
