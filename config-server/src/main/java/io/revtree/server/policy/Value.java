package io.revtree.server.policy;

import com.google.gson.JsonElement;
import io.revtree.ConfigException;
import io.revtree.internal.proto.json.Misspelling;
import io.revtree.internal.proto.json.UntypedScalar;
import io.revtree.internal.proto.json.ValuePositions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A value in an access file or a file of receivers, with its line. A value of the wrong shape is noted as a problem and read as absent, so that one pass finds
 * all mistakes.
 *
 * @param name the words for the value in an error, such as {@code a rule} or {@code write}
 */
record Value(String name, JsonElement json, ValuePositions positions, Problems problems) {

    int line() {
        return positions.position().line();
    }

    void refuse(String problem) {
        problems.add(line(), problem);
    }

    Value called(String other) {
        return new Value(other, json, positions, problems);
    }

    private boolean isNull() {
        return json.isJsonNull()
                || (json.isJsonPrimitive()
                        && json.getAsJsonPrimitive().isNumber()
                        && json.getAsNumber() instanceof UntypedScalar scalar
                        && scalar.isNull());
    }

    /** Returns the members of a mapping with any keys; null if this is not a mapping. */
    @Nullable
    Map<String, Value> members(String example) {
        if (!json.isJsonObject()) {
            refuse(name + " must be a mapping, such as " + example);
            return null;
        }
        Map<String, Value> members = new LinkedHashMap<>();
        json.getAsJsonObject()
                .asMap()
                .forEach((key, member) -> members.put(
                        key, new Value(key, member, positions.members().getOrDefault(key, positions), problems)));
        return members;
    }

    /** Returns the members of a mapping with known keys; null if this is not a mapping. A misspelled key is read as the right one. */
    @Nullable
    Map<String, Value> members(String example, List<String> required, List<String> keys) {
        Map<String, Value> given = members(example);
        if (given == null) {
            return null;
        }
        Map<String, Value> members = new LinkedHashMap<>(given);
        given.forEach((key, member) -> {
            if (!keys.contains(key)) {
                String near = meant(key.toLowerCase(Locale.ROOT), keys);
                member.refuse(name + " has no key " + key + "; "
                        + (near == null ? "its keys are " + String.join(", ", keys) : "did you mean " + near + "?"));
                if (near != null) {
                    members.putIfAbsent(near, member.called(near));
                }
            }
        });
        required.stream()
                .filter(key -> !members.containsKey(key))
                .forEach(key -> refuse(name + " lacks " + key + "; add it, as in " + example));
        return members;
    }

    private static @Nullable String meant(String key, List<String> keys) {
        return keys.stream()
                .filter(each -> key.length() > 2 && (key.startsWith(each) || each.startsWith(key)))
                .findFirst()
                .orElseGet(() -> Misspelling.nearest(key, keys));
    }

    /** Returns the elements of a list, which may be empty. */
    List<Value> list(String elementName) {
        if (!json.isJsonArray()) {
            refuse(name + " must be a list; begin each entry with \"- \", or write [] for none");
            return List.of();
        }
        return IntStream.range(0, json.getAsJsonArray().size())
                .mapToObj(i -> new Value(
                        elementName,
                        json.getAsJsonArray().get(i),
                        positions.elements().get(i),
                        problems))
                .toList();
    }

    /** Returns the elements of a list. A single value needs no brackets. */
    List<Value> oneOrMore() {
        if (isNull()) {
            refuse(name + " has no value; give one, or a list");
            return List.of();
        }
        return json.isJsonArray() ? list("an entry of " + name) : List.of(this);
    }

    /** Returns the elements of a list that must not be empty. */
    List<Value> atLeastOne(String remedy) {
        if (json.isJsonArray() && json.getAsJsonArray().isEmpty()) {
            refuse(name + " is empty; " + remedy);
        }
        return oneOrMore();
    }

    /**
     * Returns the meaning of a scalar, which is read as it was written: {@code 010} is not 8.
     *
     * @param parser throws {@link IllegalArgumentException} or {@link ConfigException} with the problem
     * @return null if the value has a problem
     */
    <T> @Nullable T parsed(Function<String, T> parser) {
        if (isNull() || !json.isJsonPrimitive()) {
            refuse(name + (isNull() ? " has no value; give one" : " must be a single text, not a list or a mapping"));
            return null;
        }
        try {
            return parser.apply(json.getAsString());
        } catch (IllegalArgumentException | ConfigException e) {
            refuse(String.valueOf(e.getMessage()));
            return null;
        }
    }

    /** Returns the meaning of a member; null if it is absent or has a problem. */
    static <T> @Nullable T optional(@Nullable Value member, Function<String, T> parser) {
        return member == null ? null : member.parsed(parser);
    }

    /** Returns the meanings of those values that have no problem. */
    static <T> List<T> each(List<Value> values, Function<String, T> parser) {
        return values.stream()
                .map(each -> each.parsed(parser))
                .filter(Objects::nonNull)
                .toList();
    }
}
