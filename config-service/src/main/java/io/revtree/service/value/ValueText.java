package io.revtree.service.value;

import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.request.RequestException;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The VALUE of a {@link FieldAssignment} at its place, whose type decides how the text is read. The text {@code 7} is a number for an
 * {@code int32}, a text for a {@code string}, and refused for a list, which needs {@code [7]}.
 *
 * <p>Free JSON has no type to go by. There, a text is JSON if it looks like JSON, and is refused if it may well mean either.
 */
public final class ValueText {

    /** The texts that free JSON reads as JSON. */
    private static final Pattern LIKE_JSON =
            Pattern.compile("(?s)[\\[{\"].*|true|false|-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?");

    /** A number that would lose its last digit, and may well be a version: 1.10. */
    private static final Pattern LIKE_VERSION = Pattern.compile("-?(0|[1-9]\\d*)\\.\\d*0");

    /** A number with an exponent, which may well be a hash or a password: 84e21. */
    private static final Pattern LIKE_HEX = Pattern.compile("\\d++[eE]\\d++");

    private static final Pattern BOOL_WORD = Pattern.compile("[Yy]es|[Nn]o|[Oo]n|[Oo]ff");

    private final String written;
    private final String value;
    private final NestedValue place;

    /** @param written the field as the user wrote it */
    ValueText(String written, String value, NestedValue place) {
        this.written = written;
        this.value = value;
        this.place = place;
    }

    /** Returns the text that is read as a value which is set. The text {@code 7} in free JSON needs its quotes for that. */
    public static String of(NestedValue value) {
        String text = value.text();
        boolean isMisread = value.isFree() && (text.isBlank() || looksLikeJson(text));
        return isMisread ? value.json() : text;
    }

    private static boolean looksLikeJson(String text) {
        return text.equals("null") || LIKE_JSON.matcher(text).matches();
    }

    @Nullable
    Object read() {
        if (place.isWholeList()) {
            refuseSingleElement(Objects.requireNonNull(place.field()));
        } else if (hasType("google.protobuf.Value")) {
            JsonPrimitive alike = likePresent();
            if (alike != null) {
                return place.read(ParsedValue.of(alike));
            }
            refuseAmbiguousNumber();
        }
        try {
            return place.read(isJson() ? JsonSource.ofJson(value) : ParsedValue.of(new JsonPrimitive(value)));
        } catch (InvalidJsonException e) {
            refusePathIntoEntry();
            throw RequestException.unfit(written + e.place().replaceFirst("^\\$", "") + ": " + e.problem());
        }
    }

    /**
     * Returns the value with the type of the one that it replaces, if the program of the files depends on that: {@code no} for a bool, and
     * {@code 81} for the text {@code "80"}. Otherwise returns null.
     */
    private @Nullable JsonPrimitive likePresent() {
        if (place.value() == null || !hasPlainSpelling() || !(place.element() instanceof JsonPrimitive present)) {
            return null;
        }
        if (present.isBoolean() && BOOL_WORD.matcher(value).matches()) {
            return new JsonPrimitive(value.matches("[Yy]es|[Oo]n"));
        }
        return present.isString() && isJsonScalar(present.getAsString()) && isJsonScalar(value)
                ? new JsonPrimitive(value)
                : null;
    }

    private static boolean isJsonScalar(String text) {
        return LIKE_JSON.matcher(text).matches() && "[{\"".indexOf(text.charAt(0)) < 0;
    }

    private boolean hasPlainSpelling() {
        return FileForm.hasPlainSpelling(
                Objects.requireNonNull(nodeOf(place).messageType()).getFile());
    }

    private boolean isJson() {
        if (place.isWholeList()) {
            return true;
        }
        if (place.messageType() == null || hasType("google.protobuf.StringValue")) {
            return false;
        }
        return hasType("google.protobuf.Value") ? looksLikeJson(value) : value.startsWith("{") || value.startsWith("[");
    }

    private boolean hasType(String fullName) {
        Descriptor type = place.messageType();
        return type != null && type.getFullName().equals(fullName);
    }

    private void refuseSingleElement(FieldDescriptor list) {
        if (!list.isMapField() && !value.startsWith("[")) {
            boolean isText = list.getJavaType() == FieldDescriptor.JavaType.STRING
                    || !LIKE_JSON.matcher(value).matches();
            String element = isText ? new JsonPrimitive(shown()).toString() : shown();
            throw RequestException.unfit(
                    written + " is a list; write " + Arguments.quoted(written + "=[" + element + "]")
                            + " for all of it; [+] appends an element, and [*] finds one");
        }
    }

    /**
     * Refuses a number in free JSON that may be meant as a text. A schema without plain_spelling refuses only a version inside other free
     * JSON, since existing scripts rely on the other cases.
     */
    private void refuseAmbiguousNumber() {
        NestedValue above = place.above();
        boolean keepsSpelling = hasPlainSpelling();
        if (keepsSpelling
                && LIKE_HEX.matcher(value).matches()
                && LIKE_JSON.matcher(value).matches()) {
            throw RequestException.unfit(written
                    + ": the value can be a number or a text; write the exponent with a +, or "
                    + Arguments.quoted(written + "=\"" + (place.isSecret() ? "…" : value) + "\"") + " for the text");
        }
        if ((keepsSpelling || (above != null && above.isFree()))
                && LIKE_VERSION.matcher(value).matches()) {
            if (place.isSecret()) {
                throw RequestException.unfit(
                        written
                                + ": the value can be a number or a version; write the number without its last zeros, or the text in quotes");
            }
            throw RequestException.unfit(written + ": " + value + " can be a number or a version; write "
                    + new BigDecimal(value).stripTrailingZeros().toPlainString() + " for the number, or "
                    + Arguments.quoted(written + "=\"" + value + "\"") + " for the text");
        }
    }

    private static NestedValue nodeOf(NestedValue place) {
        NestedValue above = place.above();
        return above == null ? place : nodeOf(above);
    }

    /**
     * Explains an unfit value whose field was meant to lead into an entry of a map. In {@code ports.eth0.mtu=9000} the key is
     * {@code eth0.mtu}, so the refusal proposes {@code ports["eth0"].mtu=9000}.
     */
    private void refusePathIntoEntry() {
        NestedValue map = place.above();
        if (map == null || !map.isWholeList() || !place.isEntry() || place.messageType() == null) {
            return;
        }
        FieldPath.Step last = place.path().steps().get(place.path().steps().size() - 1);
        String key = ((FieldPath.Key) last).key();
        if (!written.endsWith("." + key)) {
            return;
        }
        String above = written.substring(0, written.length() - key.length() - 1);
        for (int dot = key.indexOf('.'); dot >= 0; dot = key.indexOf('.', dot + 1)) {
            String inEntry = FieldPath.NODE.with(new FieldPath.Key(key.substring(0, dot))) + key.substring(dot);
            if (leadsInto(map, inEntry) && !(place.isFree() && value.startsWith("{"))) {
                throw RequestException.unfit(written + ": all that follows " + above
                        + " is one key; to reach a field of an entry, write "
                        + Arguments.quoted(above + inEntry + "=" + shown()));
            }
        }
    }

    private static boolean leadsInto(NestedValue map, String path) {
        try {
            NestedValue _ = map.toEdit(FieldPath.parse(path));
            return true;
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /** Returns the value for a remedy, or a placeholder if it can be or hold a secret. */
    private String shown() {
        FieldDescriptor field = place.field();
        if (place.isSecret()) {
            return "…";
        }
        if (field != null && field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            return value;
        }
        Descriptor type = place.messageType();
        return place.codec()
                        .hasSecrets(type == null ? Objects.requireNonNull(field).getContainingType() : type)
                ? "…"
                : value;
    }
}
