package io.revtree.service.shape;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.service.text.InputException;
import io.revtree.service.yaml.YamlDocument;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The summary of all values at one place of the documents. It keeps names, traits and their evidence, but no values. Not thread-safe. */
public final class DataShape {
    /** The most fields of a message. An object with more names is a map, and its names are not kept. */
    public static final int NAMES_MAX = 2_000;

    /** Protobuf reads 100 messages within one another, and a level of free JSON takes three. */
    private static final int DEPTH_MAX = 32;

    private static final Pattern INTEGER_NAME = Pattern.compile("0|[1-9]\\d{0,8}");
    private static final Pattern SINGLE_COLON = Pattern.compile("(?<!:):(?!:)");
    private static final Set<ValueTrait> KINDS = EnumSet.range(ValueTrait.OBJECT, ValueTrait.AMBIGUOUS);

    /** The traits of scalars whose first occurrence may become the evidence of a secret. */
    private static final Set<ValueTrait> EVIDENT = EnumSet.of(
            ValueTrait.TEXT,
            ValueTrait.NUMBER,
            ValueTrait.NULL,
            ValueTrait.MODE,
            ValueTrait.REMOTE_URL,
            ValueTrait.WORDS,
            ValueTrait.OPAQUE,
            ValueTrait.RANDOM,
            ValueTrait.SECRET);

    private final Set<ValueTrait> traits = EnumSet.noneOf(ValueTrait.class);
    private final Map<String, DataShape> members = new LinkedHashMap<>();
    private @Nullable DataShape elements;
    private @Nullable DataShape entries;
    private @Nullable Set<String> uniqueMembers;
    private long count;

    private final Map<ValueTrait, Evidence> evidence = new HashMap<>();

    /** The number of scalars that are neither null nor empty, and their files. A merge can repeat a file. */
    private long filled;

    private final List<String> files = new ArrayList<>();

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

    /** Returns the first value with a trait; none for the nodes of a tree, and for a mark that the user has given. */
    public Optional<Evidence> evidence(ValueTrait trait) {
        return Optional.ofNullable(evidence.get(trait));
    }

    /** Returns the number of scalars here and further inside that are neither null nor empty. */
    public long filledWithin() {
        return within().mapToLong(shape -> shape.filled).sum();
    }

    /** Returns the number of files that have {@linkplain #filledWithin such scalars}. */
    public long filesWithin() {
        return within().flatMap(shape -> shape.files.stream()).distinct().count();
    }

    /** Adds a whole document. */
    public void add(JsonElement value, ValueOrigin origin) {
        add(value, origin, LikelySecrets.aliasedIn(value), 0);
    }

    private void add(JsonElement value, ValueOrigin origin, Set<JsonElement> aliasedSecrets, int depth) {
        if (depth > DEPTH_MAX) {
            throw new InputException(
                    "it nests deeper than " + DEPTH_MAX + " levels; flatten it, or write its schema by hand");
        }
        count++;
        if (value instanceof JsonObject object) {
            addObject(object, origin, aliasedSecrets, depth);
        } else if (value instanceof JsonArray list) {
            addList(list, origin, aliasedSecrets, depth);
        } else {
            addScalar(value, origin.file, origin::evidence);
            if (aliasedSecrets.contains(value)) {
                markSecret(value.getAsString(), origin::evidence);
            }
        }
    }

    /** Adds the traits of a scalar or a null, without changing the {@link #count}. The function is asked only for a new trait. */
    public void addScalar(JsonElement value, String file, Function<ValueTrait, Evidence> origin) {
        // Without these two traits, the set tells whether this very value is null, or the first literal secret.
        boolean wasNull = traits.remove(ValueTrait.NULL);
        boolean wasMarked = !evidence.containsKey(ValueTrait.SECRET) && traits.remove(ValueTrait.SECRET);
        int known = traits.size();
        ValueTrait.collect(value, traits);
        if (!has(ValueTrait.NULL) && !value.getAsString().isEmpty()) {
            filled++;
            if (files.isEmpty() || !files.get(files.size() - 1).equals(file)) {
                files.add(file);
            }
        }
        if (traits.size() > known) {
            EVIDENT.stream().filter(this::has).forEach(trait -> evidence.computeIfAbsent(trait, origin));
        }
        if (wasNull) {
            traits.add(ValueTrait.NULL);
        }
        if (wasMarked) {
            traits.add(ValueTrait.SECRET);
        }
    }

    /** Marks this place because of a value, which may be empty. */
    public void markSecret(String value, Function<ValueTrait, @Nullable Evidence> origin) {
        mark(value.isEmpty() ? ValueTrait.BLANK_SECRET : ValueTrait.SECRET, origin);
    }

    /** Marks this place for a reason, which is {@link ValueTrait#SECRET} or {@link ValueTrait#BLANK_SECRET}. */
    void mark(ValueTrait reason, Function<ValueTrait, @Nullable Evidence> origin) {
        traits.add(ValueTrait.SECRET);
        evidence.computeIfAbsent(reason, origin);
    }

    private void addList(JsonArray list, ValueOrigin origin, Set<JsonElement> aliasedSecrets, int depth) {
        traits.add(ValueTrait.LIST);
        for (int i = 0; i < list.size(); i++) {
            ValueOrigin element = origin.element(i);
            listElements().add(list.get(i), element, aliasedSecrets, depth + 1);
            if (i > 0
                    && list.get(i - 1) instanceof JsonPrimitive option
                    && list.get(i) instanceof JsonPrimitive value
                    && SecretTexts.isSecretArgument(option.getAsString(), value.getAsString())) {
                listElements().markSecret(value.getAsString(), element::evidence);
            }
        }
        if (list.isEmpty()) {
            addEmpty(origin);
        } else {
            keepUnique(list.get(0) instanceof JsonObject first ? first.keySet() : Set.of())
                    .removeIf(name -> !isUnique(name, list));
        }
    }

    private void addEmpty(ValueOrigin origin) {
        traits.add(ValueTrait.EMPTY);
        evidence.computeIfAbsent(ValueTrait.EMPTY, origin::evidence);
    }

    private void addObject(JsonObject object, ValueOrigin origin, Set<JsonElement> aliasedSecrets, int depth) {
        traits.add(ValueTrait.OBJECT);
        if (object.isEmpty()) {
            addEmpty(origin);
        }
        Function<String, @Nullable String> scalars =
                name -> object.get(name) instanceof JsonPrimitive scalar ? scalar.getAsString() : null;
        object.asMap().forEach((name, value) -> {
            if (!has(ValueTrait.TEXT_NAMES)
                    && !(INTEGER_NAME.matcher(name).matches()
                            && origin.text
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
                    && origin.text instanceof YamlDocument
                    && SINGLE_COLON.matcher(name).find();
            if (mayHoldValue && depth == 0) {
                throw new InvalidJsonException(
                        origin.text.positionOf("$." + name),
                        "a name with a colon has no value; put a space after that colon, or write ~ as the value");
            }
            if (mayHoldValue || !InferredNames.canBeJsonName(name)) {
                becomeMap();
            }
            addMember(name, scalars, shape -> shape.add(value, origin.member(name), aliasedSecrets, depth + 1));
        });
        LikelySecrets.findByContent(
                this, scalars, (name, value) -> member(name).markSecret(value, origin.member(name)::evidence));
    }

    /**
     * Lets an action add the value of a member. A map forgets its names, and {@code data} is secret only beside {@code kind: Secret}. So
     * these values are judged by themselves, before they mix with others.
     *
     * @param scalars returns a scalar member of the same object as a text; null for other names
     */
    void addMember(String name, Function<String, @Nullable String> scalars, Consumer<DataShape> action) {
        DataShape all = member(name);
        boolean isSecretData = name.equals("data") && "Secret".equals(scalars.apply("kind"));
        DataShape values = isSecretData ? all.entries : all;
        if (has(ValueTrait.JUDGED)
                || (values != null && values.evidence.containsKey(ValueTrait.SECRET))
                || !(isSecretData || (entries != null && LikelySecrets.isSecretName(name)))) {
            action.accept(all);
            return;
        }
        DataShape own = new DataShape();
        action.accept(own);
        if (!isSecretData) {
            LikelySecrets.markEntry(name, own);
        } else if (!own.members.isEmpty() || own.entries != null) {
            LikelySecrets.markScalars(name, own.becomeMap());
        }
        all.merge(own);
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
            return members.computeIfAbsent(name, _ -> new DataShape());
        }
        return becomeMap();
    }

    /** Merges all members into one shape, and returns it. */
    public DataShape becomeMap() {
        if (entries == null) {
            entries = new DataShape();
            members.forEach(this::mergeMember);
            members.clear();
        }
        return entries;
    }

    /** Adds the values of another shape. */
    public void merge(DataShape other) {
        count += other.count;
        traits.addAll(other.traits);
        other.evidence.forEach(evidence::putIfAbsent);
        filled += other.filled;
        files.addAll(other.files);
        other.members.forEach(this::mergeMember);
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

    private void mergeMember(String name, DataShape other) {
        addMember(name, _ -> null, shape -> shape.merge(other));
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

    /** Returns this shape, and all further inside. */
    public Stream<DataShape> within() {
        return Stream.concat(
                Stream.of(this),
                Stream.concat(members.values().stream(), items()).flatMap(DataShape::within));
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
                && !has(ValueTrait.PLACEHOLDER);
    }

    /** Returns whether a double, or free JSON, would write a number here or further inside otherwise. */
    public boolean losesSpellingInDouble() {
        return hasWithin(ValueTrait.RESPELLED) || hasWithin(ValueTrait.POINT_ZERO);
    }
}
