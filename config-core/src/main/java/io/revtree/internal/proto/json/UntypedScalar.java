package io.revtree.internal.proto.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import org.jspecify.annotations.Nullable;

/**
 * A scalar whose type depends on its field, such as {@code 1.10} in YAML: a text in a text field, a number in others. A {@link
 * JsonPrimitive} holds it as a number, because it can hold nothing else that is not a text; {@link JsonPrimitive#getAsString} returns
 * the text as it was written.
 */
public abstract class UntypedScalar extends Number {

    private static final long serialVersionUID = 1L;

    /** Returns the text as it was written. */
    @Override
    public abstract String toString();

    /** Returns whether the scalar stands for null in fields that are not text. */
    public abstract boolean isNull();

    /**
     * Returns what the scalar is where no text is expected.
     *
     * @return null, a bool, a text or a number in the form of JSON
     * @throws IllegalArgumentException if its readers do not agree on that; the message says so, and what to write instead
     */
    public abstract JsonElement typed();

    /** Returns what a scalar is where no text is expected. Other values are returned as they are. */
    static JsonElement typed(JsonElement json) {
        UntypedScalar scalar = in(json);
        try {
            return scalar == null ? json : scalar.typed();
        } catch (IllegalArgumentException e) {
            throw new UnfitJsonException(json, String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether a value stands for null in a field that is not text. */
    static boolean isNull(JsonElement json) {
        UntypedScalar scalar = in(json);
        return json.isJsonNull() || (scalar != null && scalar.isNull());
    }

    private static @Nullable UntypedScalar in(JsonElement json) {
        return json instanceof JsonPrimitive primitive
                        && primitive.isNumber()
                        && primitive.getAsNumber() instanceof UntypedScalar scalar
                ? scalar
                : null;
    }

    @Override
    public int intValue() {
        return (int) doubleValue();
    }

    @Override
    public long longValue() {
        return (long) doubleValue();
    }

    @Override
    public float floatValue() {
        return (float) doubleValue();
    }

    @Override
    public double doubleValue() {
        return Double.parseDouble(toString());
    }
}
