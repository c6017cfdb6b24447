package io.revtree.service.yaml;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import io.revtree.internal.proto.json.ForeignCharacter;
import io.revtree.internal.proto.json.InvalidJsonException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/** The tags that YAML 1.1 and 1.2 define, and what they make of a value. A value that contradicts its tag is refused. */
enum YamlTag {
    /** No tag is written. */
    NONE,
    /** An exclamation mark alone, which makes a scalar a text. */
    NON_SPECIFIC,
    STR,
    INT,
    FLOAT,
    BOOL,
    NULL,
    BINARY,
    TIMESTAMP,
    MERGE,
    VALUE,
    MAP,
    SET,
    SEQ,
    OMAP,
    PAIRS;

    private static final String PREFIX = "tag:yaml.org,2002:";
    private static final String MERGE_KEY = "<<";

    private static final Pattern SPACE = Pattern.compile("\\s+");
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]*+={0,2}");
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d?-\\d\\d?([Tt \t].*)?");

    /** Returns the value of a scalar. Without quotes, or with the tag of a number or a bool, it is a {@link YamlScalar}. */
    static JsonElement value(ScalarEvent event) {
        YamlTag tag = of(event.getTag(), event);
        String text = event.getValue();
        return switch (tag) {
            case NONE -> isPlain(event) ? plain(event) : new JsonPrimitive(text);
            case NON_SPECIFIC, STR, VALUE -> new JsonPrimitive(text);
            default -> tag.tagged(text.strip(), event);
        };
    }

    /** Returns whether a key is the one that adds the members of other mappings. */
    static boolean isMergeKey(Event key) {
        if (!(key instanceof ScalarEvent scalar) || !scalar.getValue().equals(MERGE_KEY)) {
            return false;
        }
        YamlTag tag = of(scalar.getTag(), scalar);
        return tag == MERGE || (tag == NONE && isPlain(scalar));
    }

    /** Refuses a list or a mapping with the tag of something else. */
    static void check(CollectionStartEvent start) {
        YamlTag tag = of(start.getTag(), start);
        boolean isList = start.getEventId() == Event.ID.SequenceStart;
        boolean fits = switch (tag) {
            case NONE, NON_SPECIFIC -> true;
            case SEQ, OMAP, PAIRS -> isList;
            case MAP, SET -> !isList;
            default -> false;
        };
        if (!fits) {
            throw tag.contradicted(start);
        }
    }

    private static YamlTag of(Optional<String> written, Event event) {
        String name = written.orElse("");
        if (name.isEmpty() || name.equals("!")) {
            return name.isEmpty() ? NONE : NON_SPECIFIC;
        }
        for (YamlTag tag : values()) {
            if (tag != NONE && tag != NON_SPECIFIC && name.equals(PREFIX + tag)) {
                return tag;
            }
        }
        throw YamlEvents.refused(
                event,
                "the tag " + name.replace(PREFIX, "!!") + " has no meaning here; write the value itself",
                "the tag has no meaning here; write the value itself, or keep the file outside the tree. A text that begins with ! needs quotes");
    }

    private static boolean isPlain(ScalarEvent event) {
        return event.getScalarStyle() == ScalarStyle.PLAIN;
    }

    private static JsonElement plain(ScalarEvent event) {
        String text = event.getValue();
        if (text.isEmpty() || text.equals("null")) {
            return JsonNull.INSTANCE;
        }
        if (ForeignCharacter.isTypographicQuote(text.charAt(0))
                && ForeignCharacter.isTypographicQuote(text.charAt(text.length() - 1))) {
            throw YamlEvents.refused(event, ForeignCharacter.problem(text.charAt(0)));
        }
        return new JsonPrimitive(new YamlScalar(text));
    }

    private JsonElement tagged(String written, ScalarEvent event) {
        String text = this == BINARY ? SPACE.matcher(written).replaceAll("") : written;
        YamlScalar scalar = new YamlScalar(text);
        boolean fits = switch (this) {
            case INT -> scalar.canBeWhole();
            case FLOAT -> scalar.canBeNumber();
            case BOOL -> scalar.canBeBool();
            case NULL -> text.isEmpty() || text.equals("null") || scalar.isNull();
            case BINARY -> BASE64.matcher(text).matches();
            case TIMESTAMP -> TIME.matcher(text).matches();
            case MERGE -> text.equals(MERGE_KEY);
            default -> text.isEmpty() && isPlain(event); // a collection with nothing behind its tag
        };
        if (!fits) {
            throw contradicted(event);
        }
        return switch (this) {
            case INT, FLOAT, BOOL -> new JsonPrimitive(scalar);
            case BINARY, TIMESTAMP, MERGE -> new JsonPrimitive(text);
            default -> JsonNull.INSTANCE;
        };
    }

    private InvalidJsonException contradicted(Event event) {
        return YamlEvents.refused(
                event, "the value does not fit its tag !!" + this + "; correct the value, or remove the tag");
    }

    /** Returns the name as it is written behind {@code !!}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
