package io.revtree.service.shape;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.options.Options;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The guess which values are secrets. In doubt a value is one, since a mark is easier to remove than a password in the history. */
public final class LikelySecrets {
    private static final Pattern SECRET = Pattern.compile(
            "(passwor[dt]|passwd|passphrase|passcode|secret|token|cred(ential)?|(master|basic|redis)_?auth|bearer|psk|(?<!by|com|sur|multi|over)pass|pwd?"
                    + "|(^|_)pin|^(proxy_|http_)?authorization|^cookie"
                    + "|(api|app|access|account|activation|admin|auth|authentication|client|data|deploy|encryption|hmac|integration|jwt|licen[cs]e|master|md5"
                    + "|ntp|pass|priv|private|radius|registration|routing|secret|server|service|session|shared|signing|ssh|ssl|tacacs|tls|user|wep|wifi|wireless|wlan|wpa)_?key"
                    + "|web_?hook_ur[il]|slack_(api_)?url|key_(string|value)|key_?(file)?_content|(snmp|ro|rw|read|write)_community|community_string)"
                    + "s?(_(hash|encrypted|value|data|base|base64|pem|prod|production|stage|staging|dev|test|admin|root|old|new|ro|rw|primary|secondary))?_?\\d*$");

    /** A part of the name of each secret, or of a name above it, which is much quicker to look for. */
    private static final List<String> STEMS = List.of(
            "pass",
            "secret",
            "token",
            "cred",
            "psk",
            "pw",
            "pin",
            "auth",
            "key",
            "hook",
            "slack",
            "communit",
            "stringdata",
            "string_data",
            "cookie",
            "bearer");

    /** Names of references to secrets, and of settings for them. */
    private static final Pattern REFERENCE = Pattern.compile(
            "(^|_)(existing|pull|from|public|pub|authorized|max|min|num|no|use|allow|gpio|proxy_pass$"
                    + "|(led|reset|relay|button|power|data|clk|cs|sda|scl|rx|tx|input|output|cpu|apt|version)_pins?)(_|$)");

    /** Names that tell the content of a secret which is kept elsewhere, as in Kubernetes. */
    private static final Pattern NAMED_SECRET = Pattern.compile(
            "(^|_)(env|var|tls|ca|cert|certificate|config|configuration|script|file|key|password|credential|jks|\\w*store)s?_secret$|password_secret_key$");

    private static final Pattern GROUP = Pattern.compile(
            "(^|_)(secrets|passwords|tokens|api_keys|auth_users|string_data|secret_env|env_(\\w+_)?secret)$");
    private static final Pattern SETTING =
            Pattern.compile("(user)?name|namespace|type|file|path|id|provider|source|target|mode");

    /** Names such as password_db1, unless the last word is that of a setting. */
    private static final Pattern PASSWORD_OF = Pattern.compile(
            "(.*_)?pass(word|wd|phrase)_(?!" + SETTING
                    + "|secret|key|ref|env|ur[il]|command|cmd|policy|pattern|regex|algorithm|enc|auth|field|label|prompt|reset)[^_]+");

    /** Owners of a member {@code key} that is the name of something, or public. */
    private static final Pattern KEY_OWNER =
            Pattern.compile("existing|public|authorized|(^|_)(ref|label|tag|selector|toleration|taint|expression)s?$");

    private static final Set<String> BESIDE_PLAIN_KEY = Set.of("value", "values", "operator", "effect", "path");

    /** Names under which a {@link ValueTrait#MODE} is a setting, as in {@code id-token: write} and {@code secrets: inherit}. */
    private static final Pattern HAS_MODES = Pattern.compile("(?i)(tokens?|secrets|credentials)$");

    /** The endings of the names of secrets that are addresses, such as {@code webhook_url}. */
    private static final Pattern ADDRESS = Pattern.compile("(?i)ur[il]s?$");

    private static final List<String> VALUE_NAMES = List.of("value", "data", "default");

    private LikelySecrets() {}

    /** Returns whether the owner has decided that a field only looks like a secret. */
    public static boolean isNotSecret(FieldDescriptor field) {
        return field.getOptions()
                .getUnknownFields()
                .getField(Options.NOT_SECRET_FIELD_NUMBER)
                .getVarintList()
                .contains(1L);
    }

    public static boolean isSecretName(String name) {
        if (!hasStem(name)) {
            return false;
        }
        String snake = InferredNames.snake(name);
        return SECRET.matcher(snake).find() && !REFERENCE.matcher(snake).find();
    }

    static boolean hasStem(String name) {
        return STEMS.stream().anyMatch(name.toLowerCase(Locale.ROOT)::contains);
    }

    /** Returns the kinds of values that are secrets under the name of one, the most telling first. A number of tokens is a count. */
    static List<ValueTrait> literalsUnder(String name) {
        List<ValueTrait> kinds = new ArrayList<>(List.of(ValueTrait.RANDOM, ValueTrait.OPAQUE, ValueTrait.WORDS));
        if (!name.toLowerCase(Locale.ROOT).endsWith("tokens")) {
            kinds.add(ValueTrait.NUMBER);
        }
        if (!HAS_MODES.matcher(name).find()) {
            kinds.add(ValueTrait.MODE);
        }
        if (ADDRESS.matcher(name).find()) {
            kinds.add(ValueTrait.REMOTE_URL);
        }
        return kinds;
    }

    /**
     * Finds the members that the content of one object shows to be secrets, as in <code>{name: DB_PASSWORD, value: …}</code>.
     *
     * @param shape the shape to which the object was added
     * @param scalars returns a scalar member of the object as a text; null for other names
     * @param found takes the name and the value of each such member
     */
    static void findByContent(
            DataShape shape, Function<String, @Nullable String> scalars, BiConsumer<String, String> found) {
        for (String member : VALUE_NAMES) {
            String value =
                    shape.entries() != null || shape.members().containsKey(member) ? scalars.apply(member) : null;
            if (value != null
                    && Stream.of("name", "key")
                            .map(scalars)
                            .anyMatch(name -> name != null && SecretTexts.isSecretVariable(name, value))) {
                found.accept(member, value);
            }
        }
    }

    /** Gives the likely secrets in a shape the trait {@link ValueTrait#SECRET}. */
    public static void mark(DataShape shape, DataPlace place) {
        shape.traits().add(ValueTrait.JUDGED);
        shape.members().forEach((name, member) -> {
            DataPlace inner = place.member(name);
            if ((isSecretName(name) || isSecretIn(shape, place, inner.name(), member))
                    && !namesSecrets(inner.name(), member)
                    && !(name.equals("secretKey") && shape.members().containsKey("remoteRef"))) {
                markScalars(name, member);
            }
            mark(member, inner);
        });
        shape.items().forEach(item -> mark(item, place.item()));
    }

    /** Returns whether a member has the names of secrets, as in {@code tlsSecret: web-tls} and {@code secrets: [db-password]}. */
    private static boolean namesSecrets(String name, DataShape member) {
        DataShape values = Objects.requireNonNullElse(member.elements(), member);
        return !values.has(ValueTrait.OPAQUE)
                && !values.has(ValueTrait.NUMBER)
                && ((name.equals("secrets") && member.has(ValueTrait.LIST))
                        || NAMED_SECRET.matcher(name).find());
    }

    /** Marks the scalars under the name of a secret, unless all are references or settings. */
    static void markScalars(String name, DataShape shape) {
        if (!markLiteral(name, shape, shape)) {
            if (shape.has(ValueTrait.PUBLIC)) {
                shape.traits().add(ValueTrait.SPARED);
            } else if (shape.hasAtMost(ValueTrait.TEXT)
                    && !shape.has(ValueTrait.SWITCH)
                    && !shape.has(ValueTrait.MODE)) {
                shape.mark(
                        ValueTrait.BLANK_SECRET,
                        _ -> shape.evidence(ValueTrait.TEXT)
                                .or(() -> shape.evidence(ValueTrait.NULL))
                                .orElse(null));
            }
        }
        shape.items().forEach(item -> markScalars(InferredNames.singular(name), item));
    }

    /** Marks a shape if some values have a literal that is secret under a name, and returns whether they do. */
    private static boolean markLiteral(String name, DataShape values, DataShape marked) {
        Optional<ValueTrait> kind =
                literalsUnder(name).stream().filter(values::has).findFirst();
        kind.ifPresent(found ->
                marked.mark(ValueTrait.SECRET, _ -> values.evidence(found).orElse(null)));
        return kind.isPresent();
    }

    /** Marks the value of one entry of a map, which has the name of a secret. The members of an object count too. */
    static void markEntry(String name, DataShape entry) {
        if (!namesSecrets(InferredNames.snake(name), entry)) {
            markScalars(name, entry);
            besidesSettings(entry).forEach(values -> markLiteral(name, values, entry));
        }
    }

    private static Stream<DataShape> besidesSettings(DataShape shape) {
        Stream<DataShape> members = shape.members().keySet().stream()
                .filter(name -> !isSetting(InferredNames.snake(name))
                        && !KEY_OWNER.matcher(InferredNames.snake(name)).find())
                .map(shape::member);
        return Stream.concat(
                Stream.of(shape), Stream.concat(members, shape.items()).flatMap(LikelySecrets::besidesSettings));
    }

    /** Returns whether a member of a group of secrets describes them. */
    private static boolean isSetting(String name) {
        return SETTING.matcher(InferredNames.lastWord(name)).matches()
                || REFERENCE.matcher(name).find();
    }

    /** Returns whether the object around a member makes it a secret. */
    private static boolean isSecretIn(DataShape owner, DataPlace place, String name, DataShape member) {
        String parent = place.name();
        if (GROUP.matcher(parent).find() && !REFERENCE.matcher(parent).find()) {
            return !isSetting(name);
        }
        boolean isSnmp = place.names().stream().anyMatch(outer -> outer.contains("snmp"));
        return switch (name) {
            case "key" ->
                (member.has(ValueTrait.TEXT) || member.has(ValueTrait.AMBIGUOUS) || isSecretName(parent))
                        && !KEY_OWNER.matcher(parent).find()
                        && (!parent.endsWith("cache") || member.has(ValueTrait.RANDOM))
                        && BESIDE_PLAIN_KEY.stream().noneMatch(owner.members()::containsKey);
            case "private", "shared", "preshared" ->
                InferredNames.lastWord(parent).matches("keys?|keypair");
            case "url", "api_url" -> InferredNames.noun(parent).matches("slack|webhook");
            case "value", "hash", "data" -> isSecretName(parent);
            case "auth" -> place.names().contains("auths");
            case "community", "communities" -> isSnmp;
            case "name" -> isSnmp && parent.endsWith("community");
            default ->
                ((member.has(ValueTrait.OPAQUE) && PASSWORD_OF.matcher(name).matches())
                                || (member.has(ValueTrait.RANDOM) && name.endsWith("_key")))
                        && !REFERENCE.matcher(name).find();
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
                        && SecretTexts.isSecretVariable(
                                member.getKey(), member.getValue().getAsString()))
                .map(Map.Entry::getValue)
                .collect(Collectors.toCollection(() -> Collections.newSetFromMap(new IdentityHashMap<>())));
    }
}
