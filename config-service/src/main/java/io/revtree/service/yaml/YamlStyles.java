package io.revtree.service.yaml;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.revtree.internal.proto.json.NonStringLiterals;
import io.revtree.service.yaml.YamlSpans.Span;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.common.ScalarStyle;

/** The spellings of a value that is put into an existing text. */
final class YamlStyles {
    private static final Pattern FLOW_SYNTAX = Pattern.compile("[\\[\\]{},?\n]");

    /** Texts such as 10.0.0.1/24 and 100g, but no dates. The writer quotes all texts that begin with a digit. */
    private static final Pattern DIGIT_FIRST = Pattern.compile("(?!0x|\\d{4}-\\d\\d?-)\\d[\\w./:-]*+(?<!:)");

    private final YamlHints hints;

    YamlStyles(YamlHints hints) {
        this.hints = hints;
    }

    /** Returns a value as an export writes it. */
    String block(JsonElement value) {
        YamlWriter writer = new YamlWriter();
        write(value, writer);
        return writer.toString();
    }

    /** Returns a value as an export writes it behind a dash. */
    String element(JsonElement value) {
        JsonArray list = new JsonArray();
        list.add(value);
        return block(list);
    }

    /** Returns a member of an object as an export writes it. */
    String member(JsonObject object, String name) {
        YamlWriter writer = new YamlWriter();
        writer.beginObject();
        writeMember(object, name, writer);
        return writer.toString();
    }

    private void write(JsonElement value, YamlWriter writer) {
        if (value instanceof JsonObject object) {
            writer.beginObject();
            object.keySet().forEach(name -> writeMember(object, name, writer));
            writer.endObject();
        } else if (value instanceof JsonArray list) {
            writer.beginArray();
            list.forEach(element -> write(element, writer));
            writer.endArray();
        } else {
            writer.scalar(value);
        }
    }

    private void writeMember(JsonObject object, String name, YamlWriter writer) {
        if (hints.isUnquoted(object, name)) {
            writer.unquotedName(name);
        } else {
            writer.name(name);
        }
        write(object.get(name), writer);
    }

    /** Returns a value on one line, fit to stand between brackets. */
    String flow(JsonElement value) {
        if (value.isJsonPrimitive() || value.isJsonNull()) {
            String text = block(value);
            return FLOW_SYNTAX.matcher(text).find() ? YamlWriter.quoted(value.getAsString()) : text;
        }
        StringJoiner parts = value.isJsonArray() ? new StringJoiner(", ", "[", "]") : new StringJoiner(", ", "{", "}");
        if (value instanceof JsonObject object) {
            object.asMap().forEach((name, member) -> parts.add(flowName(object, name) + ": " + flow(member)));
        } else {
            value.getAsJsonArray().forEach(element -> parts.add(flow(element)));
        }
        return parts.toString();
    }

    String flowName(JsonObject object, String name) {
        return hints.isUnquoted(object, name) ? name : flow(new JsonPrimitive(name));
    }

    /** Returns a text with the quoting of another value; null if it is not a text, or needs the writer's choice. */
    static @Nullable String quotedLike(Span old, JsonElement value) {
        if (!isText(value)) {
            return null;
        }
        String text = value.getAsString();
        String inner = text.replace('"', ' ').replace('\\', ' ');
        if (old.has(ScalarStyle.SINGLE_QUOTED) && YamlWriter.quoted(inner).indexOf('\\') < 0) {
            return "'" + text.replace("'", "''") + "'";
        }
        if (old.has(ScalarStyle.PLAIN)
                && DIGIT_FIRST.matcher(text).matches()
                && !new YamlScalar(text).canBeNumber()
                && !NonStringLiterals.isLiteral(text)) {
            return text;
        }
        return old.has(ScalarStyle.DOUBLE_QUOTED) ? YamlWriter.quoted(text) : null;
    }

    /** Returns whether two values are spelled alike. Their {@code equals} would take each plain scalar for a number. */
    @SuppressWarnings("ReferenceEquality") // spares writing out an unchanged alias
    boolean isSame(@Nullable JsonElement one, JsonElement other) {
        if (one instanceof JsonPrimitive && other instanceof JsonPrimitive) {
            return isText(one) == isText(other) && one.getAsString().equals(other.getAsString());
        }
        return one == other || (one != null && block(one).equals(block(other)));
    }

    private static boolean isText(JsonElement value) {
        return value instanceof JsonPrimitive primitive && primitive.isString();
    }
}
