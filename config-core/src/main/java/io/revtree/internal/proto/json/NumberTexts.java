package io.revtree.internal.proto.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells the texts that a field for numbers would change, such as a postal code or a version. */
public final class NumberTexts {
    private static final Pattern LEADING_ZERO = Pattern.compile("[-+]?0\\d[\\d.,]*+");
    private static final Pattern FINAL_ZERO = Pattern.compile("\\d++\\.\\d+0");
    private static final Set<JavaType> NUMBERS = EnumSet.range(JavaType.INT, JavaType.DOUBLE);

    private NumberTexts() {}

    /** Returns whether a text is like 01234. */
    public static boolean hasLeadingZero(String text) {
        return (text.startsWith("0") || text.startsWith("0", 1))
                && LEADING_ZERO.matcher(text).matches();
    }

    /** Returns whether a text is like 1.10. */
    public static boolean hasFinalZero(String text) {
        return text.endsWith("0") && FINAL_ZERO.matcher(text).matches();
    }

    /** Refuses such a text in quotes for a number with {@code revtree.plain_spelling}. Elsewhere, protobuf's JSON mapping allows it. */
    static void refuseLoss(FieldDescriptor field, JsonElement json) {
        if (json instanceof JsonPrimitive text
                && text.isString()
                && NUMBERS.contains(field.getJavaType())
                && (hasLeadingZero(text.getAsString()) || hasFinalZero(text.getAsString()))
                && FileForm.hasPlainSpelling(field.getFile())) {
            throw new UnfitJsonException(
                    json,
                    "would lose a zero if stored as a number; write a plain number, or widen the field with the schema that infer --extend prints");
        }
    }
}
