package io.revtree.service.value;

import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.proto.json.FieldValues;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.request.RequestException;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One argument of the form {@code FIELD=VALUE}. Lists, maps and messages are written as JSON, and single values without quotes.
 *
 * @param written the field as the user wrote it
 * @param path the field
 * @param value the text of the value
 */
public record FieldAssignment(String written, FieldPath path, String value) {

    /** The error for an argument in which the field cannot be told from the value. */
    private static final String UNQUOTED = "an argument does not have the form FIELD=VALUE, as in vlan=7 or"
            + " routes[name=web].cluster=a; it is not shown, since it may be a secret";

    private static final String MALFORMED =
            "the FIELD of an argument FIELD=VALUE is a malformed field path; write a key with dots as in"
                    + " labels[\"a.b\"], and an element as in routes[name=web].cluster; it is not shown, since it may be a secret";

    /** A field path without the characters that suggest a value which has run into it, as in {@code password:x}. */
    private static final Pattern PLAIN_PATH = Pattern.compile("(?:[\\w.@-]++|\\[[^\\]]*+])++");

    private static final Pattern FREE_JSON =
            Pattern.compile("(?s)[\\[{\"].*|true|false|-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?");

    /** A number that would lose its last digit, and may well be a version: 1.10. */
    private static final Pattern LAST_ZERO = Pattern.compile("-?(0|[1-9]\\d*)\\.\\d*0");

    /** A number with an exponent, which may well be a hash or a password: 84e21. */
    private static final Pattern LIKE_HEX = Pattern.compile("\\d++[eE]\\d++");

    /**
     * Splits an argument for a node of some type.
     *
     * @throws RequestException if it does not have the form, or its path is malformed
     */
    public static FieldAssignment parse(String argument, Descriptor type, JsonCodec codec) {
        try {
            return split(argument, type, codec);
        } catch (RequestException e) {
            throw codec.hasSecrets(type)
                    ? new RequestException(e.reason(), argument.indexOf('=') < 1 ? UNQUOTED : MALFORMED)
                    : e;
        }
    }

    private static FieldAssignment split(String argument, Descriptor type, JsonCodec codec) {
        int end = argument.indexOf('=');
        if (end < 1) {
            throw notAnAssignment(argument);
        }
        int dot = dotAfterMap(argument.substring(0, end), type, codec);
        FieldPath path;
        if (dot < 0) {
            end = NodeValues.checked(() -> FieldPath.endIn(argument));
            path = NodeValues.path(argument.substring(0, end));
        } else {
            path = NodeValues.path(argument.substring(0, dot))
                    .with(new FieldPath.Name(argument.substring(dot + 1, end)));
        }
        if (end == argument.length()) {
            throw notAnAssignment(argument);
        }
        return new FieldAssignment(argument.substring(0, end), path, argument.substring(end + 1));
    }

    /** Returns an argument without its value, which may be a secret. */
    public static String withoutValue(String argument) {
        try {
            int end = FieldPath.endIn(argument);
            if (end < argument.length()) {
                return argument.substring(0, end);
            }
        } catch (InvalidPathException e) {
            // The key of a map can have any character.
        }
        return argument.split("=", 2)[0];
    }

    /**
     * Returns the refusal of a path that leads nowhere. It does not quote the path if that may be a secret: {@code password= c2VjcmV0IQ==}
     * has the form of two assignments.
     */
    RequestException refusal(RequestException quoting, NestedValue node) {
        boolean isStray = value.isEmpty()
                || value.equals("=")
                || !PLAIN_PATH.matcher(written).matches();
        return isStray && hasSecrets(node)
                ? new RequestException(
                        quoting.reason(),
                        "an argument does not name a field of "
                                + Objects.requireNonNull(node.messageType()).getFullName()
                                + " before its =; it is not shown, since it may be a secret")
                : quoting;
    }

    private static boolean hasSecrets(NestedValue place) {
        Descriptor type = place.messageType();
        return place.codec()
                .hasSecrets(type == null ? Objects.requireNonNull(place.field()).getContainingType() : type);
    }

    /** Returns the value for a remedy, or a placeholder if it can be or hold a secret. */
    private String shown(NestedValue place) {
        FieldDescriptor field = place.field();
        boolean hasParts = field == null || field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
        return place.isSecret() || (hasParts && hasSecrets(place)) ? "…" : value;
    }

    /** Returns the field without the value, which may be a secret. */
    @Override
    public String toString() {
        return written + "=…";
    }

    private static RequestException notAnAssignment(String argument) {
        return RequestException.malformed("\"" + argument + "\" does not have the form FIELD=VALUE");
    }

    /**
     * Returns the position of the dot behind a map that only sub-messages lead to; -1 if there is none. The key behind it can have any
     * character, also those that a path cannot: {@code labels.a[..}.
     */
    private static int dotAfterMap(String written, Descriptor type, JsonCodec codec) {
        Descriptor owner = type;
        int from = 0;
        for (int dot = written.indexOf('.'); dot >= 0; dot = written.indexOf('.', from)) {
            FieldDescriptor field = codec.field(owner, written.substring(from, dot));
            if (field == null || !FieldValues.hasFields(field)) {
                return field != null && field.isMapField() ? dot : -1;
            }
            owner = field.getMessageType();
            from = dot + 1;
        }
        return -1;
    }

    /** Returns whether the value is the word {@code null}. */
    boolean isNull() {
        return value.equals("null");
    }

    /**
     * Reads the value for its place. The word {@code null} has no meaning of its own here.
     *
     * @return the value as protobuf's reflection has it
     * @throws RequestException if it does not fit
     */
    public @Nullable Object valueFor(NestedValue place) {
        try {
            return place.read(isJson(place) ? JsonSource.ofJson(value) : ParsedValue.of(new JsonPrimitive(value)));
        } catch (InvalidJsonException e) {
            refusePathIntoEntry(place);
            throw RequestException.unfit(written + e.place().replaceFirst("^\\$", "") + ": " + e.problem());
        }
    }

    /** Returns a value that is set, in the spelling that {@link #valueFor} reads. */
    public static String spelled(NestedValue value) {
        String text = value.text();
        boolean isMisread = value.isFree()
                && (text.isBlank()
                        || text.equals("null")
                        || FREE_JSON.matcher(text).matches());
        return isMisread ? value.json() : text;
    }

    /** Returns whether the value is written as JSON, and refuses one that would be misread. */
    private boolean isJson(NestedValue place) {
        if (place.isWholeList()) {
            refuseSingleElement(Objects.requireNonNull(place.field()), shown(place));
            return true;
        }
        Descriptor type = place.messageType();
        if (type == null || type.getFullName().equals("google.protobuf.StringValue")) {
            return false;
        }
        if (!type.getFullName().equals("google.protobuf.Value")) {
            return value.startsWith("{") || value.startsWith("[");
        }
        refuseRespelled(place);
        return isNull() || FREE_JSON.matcher(value).matches();
    }

    private void refuseSingleElement(FieldDescriptor list, String shown) {
        if (!list.isMapField() && !value.startsWith("[")) {
            boolean isText = list.getJavaType() == FieldDescriptor.JavaType.STRING
                    || !FREE_JSON.matcher(value).matches();
            String element = isText ? new JsonPrimitive(shown).toString() : shown;
            throw RequestException.unfit(
                    written + " is a list; write " + Arguments.quoted(written + "=[" + element + "]")
                            + " for all of it; [+] appends an element, and [*] finds one");
        }
    }

    /** Refuses a number that may be meant as a text. Scripts for schemas without plain_spelling rely on some of these. */
    private void refuseRespelled(NestedValue place) {
        NestedValue above = place.above();
        boolean keepsSpelling = FileForm.hasPlainSpelling(
                Objects.requireNonNull(nodeOf(place).messageType()).getFile());
        if (keepsSpelling
                && LIKE_HEX.matcher(value).matches()
                && FREE_JSON.matcher(value).matches()) {
            throw RequestException.unfit(written
                    + ": the value can be a number or a text; write the exponent with a +, or "
                    + Arguments.quoted(written + "=\"" + (place.isSecret() ? "…" : value) + "\"") + " for the text");
        }
        if ((keepsSpelling || (above != null && above.isFree()))
                && LAST_ZERO.matcher(value).matches()) {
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

    /** Refuses a key that was meant as a key and a path into its value, and names the argument that does so. */
    private void refusePathIntoEntry(NestedValue place) {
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
                        + " is one key; to go on into an entry, write "
                        + Arguments.quoted(above + inEntry + "=" + shown(place)));
            }
        }
    }

    private static boolean leadsInto(NestedValue map, String path) {
        try {
            NestedValue unused = map.toEdit(FieldPath.parse(path));
            return true;
        } catch (InvalidPathException e) {
            return false;
        }
    }
}
