package io.revtree.service.value;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.proto.json.FieldValues;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.request.RequestException;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One argument of the form {@code FIELD=VALUE}, split into its two parts. {@link ValueText} reads the value.
 *
 * <p>A mistyped argument can have a secret in any part, so no refusal quotes it if the node's type has secrets.
 *
 * @param written the field as the user wrote it
 * @param path the field
 * @param value the text of the value
 */
public record FieldAssignment(String written, FieldPath path, String value) {

    /** The refusals for a type with secrets, which quote nothing. */
    private static final String NOT_AN_ASSIGNMENT = "an argument does not have the form FIELD=VALUE, as in vlan=7 or"
            + " routes[name=web].cluster=a; it is not shown, since it may be a secret";

    private static final String MALFORMED_PATH =
            "the FIELD of an argument FIELD=VALUE is a malformed field path; write a key with dots as in"
                    + " labels[\"a.b\"], and an element as in routes[name=web].cluster; it is not shown, since it may be a secret";

    /** A field path without the characters that suggest a value which has run into it, as in {@code password:x}. */
    private static final Pattern PLAIN_PATH = Pattern.compile("(?:[\\w.@-]++|\\[[^\\]]*+])++");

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
                    ? new RequestException(e.reason(), argument.indexOf('=') < 1 ? NOT_AN_ASSIGNMENT : MALFORMED_PATH)
                    : e;
        }
    }

    private static FieldAssignment split(String argument, Descriptor type, JsonCodec codec) {
        int equals = argument.indexOf('=');
        if (equals < 1) {
            throw notAnAssignment(argument);
        }
        int dot = dotAfterMap(argument.substring(0, equals), type, codec);
        if (dot >= 0) { // in labels.a.b=1, all between the map and the first = is one key
            FieldPath entry = NodeValues.path(argument.substring(0, dot))
                    .with(new FieldPath.Name(argument.substring(dot + 1, equals)));
            return new FieldAssignment(argument.substring(0, equals), entry, argument.substring(equals + 1));
        }
        // In routes[name=web].cluster=a, the first = belongs to the path.
        int end = NodeValues.checked(() -> FieldPath.endIn(argument));
        FieldPath path = NodeValues.path(argument.substring(0, end));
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
     * Returns the refusal of a path that leads nowhere, without the path if that may be a secret. With its stray blank,
     * {@code password= c2VjcmV0IQ==} is two assignments, and the secret is the FIELD of the second.
     *
     * @param quoting the refusal that names the path
     */
    RequestException refusal(RequestException quoting, NestedValue node) {
        Descriptor type = Objects.requireNonNull(node.messageType());
        boolean mayBeValue = value.isEmpty()
                || value.equals("=")
                || !PLAIN_PATH.matcher(written).matches();
        return mayBeValue && node.codec().hasSecrets(type)
                ? new RequestException(
                        quoting.reason(),
                        "an argument does not name a field of " + type.getFullName()
                                + " before its =; it is not shown, since it may be a secret")
                : quoting;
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
        return new ValueText(written, value, place).read();
    }
}
