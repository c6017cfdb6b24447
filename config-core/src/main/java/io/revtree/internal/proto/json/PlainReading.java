package io.revtree.internal.proto.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The leniencies with which a file is read under {@code revtree.plain_spelling}. The native form then differs from that file. */
final class PlainReading {

    /** In capitals, NO is more likely a country. */
    private static final Pattern YES = Pattern.compile("[Yy]es|[Oo]n");

    private static final Pattern NO = Pattern.compile("[Nn]o|[Oo]ff");

    /** A double holds every shorter integer exactly. A longer one may be out of its range. */
    private static final Pattern LONG_INTEGER = Pattern.compile("-?[1-9]\\d{15,307}");

    private static final String LOSES_QUOTES = "loses its quotes";

    private PlainReading() {}

    /** Returns a copy of free JSON in which the bools of YAML 1.1 are true and false, as they are in a bool field. */
    static JsonElement withBools(JsonElement json) {
        if (json instanceof JsonObject object) {
            JsonObject copy = new JsonObject();
            object.asMap().forEach((name, member) -> copy.add(name, withBools(member)));
            return copy;
        }
        if (json instanceof JsonArray list) {
            JsonArray copy = new JsonArray();
            list.forEach(element -> copy.add(withBools(element)));
            return copy;
        }
        String word = json instanceof JsonPrimitive scalar && scalar.isNumber() ? scalar.getAsString() : "";
        return YES.matcher(word).matches()
                ? new JsonPrimitive(true)
                : NO.matcher(word).matches() ? new JsonPrimitive(false) : json;
    }

    /** Returns how the native form of a field differs from a scalar in its type or its digits; null if it does not. */
    static @Nullable String effect(FieldDescriptor field, JsonPrimitive json) {
        return switch (field.getJavaType()) {
            case STRING -> {
                boolean differs = NonStringLiterals.isLiteral(json.getAsString())
                        ? json.isString() == FileForm.isUnquoted(field)
                        : UntypedScalar.isNull(json);
                yield !differs ? null : json.isString() ? LOSES_QUOTES : "gets quotes";
            }
            case INT, LONG, BOOLEAN -> json.isString() ? LOSES_QUOTES : null;
            case FLOAT, DOUBLE -> effectOfDouble(json);
            case MESSAGE ->
                field.getMessageType().getFullName().equals("google.protobuf.DoubleValue")
                        ? effectOfDouble(json)
                        : null;
            case BYTE_STRING, ENUM -> null;
        };
    }

    private static @Nullable String effectOfDouble(JsonPrimitive json) {
        String text = json.getAsString();
        if (LONG_INTEGER.matcher(text).matches() && FreeNumber.losesDigits(text, Double.parseDouble(text))) {
            return "loses digits";
        }
        return json.isString() ? LOSES_QUOTES : NumberTexts.hasFinalZero(text) ? "loses its final zero" : null;
    }
}
