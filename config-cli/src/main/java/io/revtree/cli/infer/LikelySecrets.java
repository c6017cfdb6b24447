package io.revtree.cli.infer;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.revtree.cli.draft.DataPlace;
import io.revtree.cli.draft.InferredNames;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The guess which values are secrets. In doubt a value is one, since a mark is easier to remove than a password in the history. */
final class LikelySecrets {
    private static final Pattern SECRET = Pattern.compile(
            "(password|passwd|passphrase|passcode|secret|token|credential|psk|(?<!by|com|sur|multi|over)pass|pwd?|(^|_)pin"
                    + "|(api|app|access|account|auth|authentication|client|data|encryption|licen[cs]e|master|md5|priv|private|radius|secret|shared|signing|ssh|tacacs|tls|wpa)_?key"
                    + "|key_string|key_?(file)?_content|(snmp|ro|rw|read|write)_community|community_string)s?(_(hash|encrypted|value|data|base|base64|pem))?_?\\d*$");

    /** Names of references to secrets, and of settings for them. */
    private static final Pattern REFERENCE =
            Pattern.compile("(^|_)(existing|pull|from|public|max|min|num|no|use|proxy_pass$)(_|$)");

    private static final Pattern GROUP =
            Pattern.compile("(^|_)(secrets|passwords|tokens|api_keys|string_data|secret_env|env_(\\w+_)?secret)$");
    private static final Pattern SETTING = Pattern.compile("(user)?name|namespace|type|file|path|id|provider");

    /** Owners of a member {@code key} that is the name of something. */
    private static final Pattern KEY_OWNER =
            Pattern.compile("existing|(^|_)(ref|label|tag|selector|toleration|taint|expression)s?$");

    private static final Set<String> BESIDE_PLAIN_KEY = Set.of("value", "values", "operator", "effect", "path");
    /** The beginning of a variable or an option with its value, as in {@code DB_PASSWORD=x}. */
    private static final Pattern VARIABLE = Pattern.compile("([\\w.-]{1,100}+)=.");

    private static final Pattern URL_WITH_PASSWORD = Pattern.compile("://[^/:@\\s]*+:[^/@\\s]++@");
    private static final Pattern PASSWORD_HASH = Pattern.compile("\\$([15689y]|2[aby]|argon2\\w+)\\$");

    private LikelySecrets() {}

    static boolean isSecretName(String name) {
        String snake = InferredNames.snake(name);
        return SECRET.matcher(snake).find() && !REFERENCE.matcher(snake).find();
    }

    static boolean isSecretText(String text) {
        Matcher variable = VARIABLE.matcher(text);
        return text.contains("PRIVATE KEY-----")
                || (variable.lookingAt() && isSecretName(variable.group(1)))
                || (text.startsWith("$") && PASSWORD_HASH.matcher(text).lookingAt())
                || (text.contains("://") && URL_WITH_PASSWORD.matcher(text).find());
    }

    /** Gives the likely secrets in a shape the trait {@link ValueTrait#SECRET}. */
    static void mark(DataShape shape, DataPlace place) {
        shape.traits.add(ValueTrait.JUDGED);
        shape.members.forEach((name, member) -> {
            DataPlace inner = place.member(name);
            if (isSecretName(name) || isSecretIn(shape, place, inner.name(), member)) {
                markScalars(member);
            }
            mark(member, inner);
        });
        shape.items().forEach(item -> mark(item, place.item()));
    }

    private static void markScalars(DataShape shape) {
        if (shape.kinds().isEmpty()
                || shape.has(ValueTrait.TEXT)
                || shape.has(ValueTrait.NUMBER)
                || shape.has(ValueTrait.AMBIGUOUS)) {
            shape.traits.add(ValueTrait.SECRET);
        }
        shape.items().forEach(LikelySecrets::markScalars);
    }

    /** Returns whether the object around a member makes it a secret. */
    private static boolean isSecretIn(DataShape owner, DataPlace place, String name, DataShape member) {
        String parent = place.name();
        if (GROUP.matcher(parent).find() && !REFERENCE.matcher(parent).find()) {
            return !SETTING.matcher(InferredNames.lastWord(name)).matches();
        }
        boolean isSnmp = place.names().stream().anyMatch(outer -> outer.contains("snmp"));
        return switch (name) {
            case "key" ->
                (member.has(ValueTrait.TEXT) || member.has(ValueTrait.AMBIGUOUS) || isSecretName(parent))
                        && !KEY_OWNER.matcher(parent).find()
                        && BESIDE_PLAIN_KEY.stream().noneMatch(owner.members::containsKey);
            case "value", "hash", "data" -> isSecretName(parent);
            case "community", "communities" -> isSnmp;
            case "name" -> isSnmp && parent.endsWith("community");
            default -> false;
        };
    }

    /** Returns, by identity, the values that aliases repeat and that have the name of a secret in one of their places. */
    static Set<JsonElement> aliasedIn(JsonElement document) {
        Set<JsonElement> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Set<JsonElement> repeated = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Map.Entry<String, JsonElement>> members = new ArrayList<>();
        for (Deque<JsonElement> open = new ArrayDeque<>(List.of(document)); !open.isEmpty(); ) {
            JsonElement value = open.pop();
            if (!seen.add(value)) {
                repeated.add(value);
            } else if (value instanceof JsonObject object) {
                members.addAll(object.entrySet());
                open.addAll(object.asMap().values());
            } else if (value instanceof JsonArray list) {
                open.addAll(list.asList());
            }
        }
        return members.stream()
                .filter(member -> member.getValue().isJsonPrimitive()
                        && repeated.contains(member.getValue())
                        && isSecretName(member.getKey()))
                .map(Map.Entry::getValue)
                .collect(Collectors.toCollection(() -> Collections.newSetFromMap(new IdentityHashMap<>())));
    }

    /** Adds the traits of a text to those of its place. */
    static void collect(String text, Set<ValueTrait> traits) {
        traits.add(ValueTrait.TEXT);
        if (isSecretText(text)) {
            traits.add(ValueTrait.SECRET);
        }
    }

    /**
     * Marks the members that the content of one object shows to be secrets, as in <code>{name: DB_PASSWORD, value: …}</code>.
     *
     * @param shape the shape to which the object was added
     * @param scalars returns a scalar member of the object as a text; null for other names
     */
    static void markByContent(DataShape shape, Function<String, @Nullable String> scalars) {
        String value = scalars.apply("value");
        if (value != null
                && Stream.of("name", "key").map(scalars).anyMatch(name -> name != null && isSecretName(name))) {
            shape.member("value").traits.add(ValueTrait.SECRET);
        }
    }
}
