package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.Value;
import com.google.protobuf.WireFormat;
import io.revtree.internal.check.secrets.SecretValue.Kind;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.internal.proto.wire.WireCursor;
import io.revtree.internal.tree.walk.LazyPath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the encoded own fields of a node, which replaces its secrets. It keeps all other bytes, so it serves a
 * program that lacks some of the fields, and leaves the encoding within an Any as it is.
 */
final class SecretScan {

    private static final String ANY = "google.protobuf.Any";
    private static final String FREE_VALUE = "google.protobuf.Value";
    private static final String FIELD_MASK = "google.protobuf.FieldMask";

    /** The numbers of an Any's URL or an entry's key, and of the value of both. */
    private static final int KEY = 1;

    private static final int VALUE = 2;

    /** More messages within one another than any reader unpacks. */
    private static final int DEPTH_MAX = 320;

    /** Bounds on time and memory for one node. The texts of this many short values fill a third of the largest node. */
    private static final int SECRETS_MAX = 100_000;

    private static final int CONTEXT_BYTES_MAX = 32 << 20;

    private final TreeSecrets secrets;
    private final LazyPath place;
    private final byte[] own;
    private final Function<SecretValue, ByteString> change;
    private @Nullable List<SecretValue> unquoted;
    private int count;
    private long contextBytes;

    /** The replacement of one occurrence of a field; null keeps it. */
    private interface Visitor {
        byte @Nullable [] visit(WireCursor field);
    }

    /** @param place the node, by the types of the schema that has the secrets */
    SecretScan(TreeSecrets secrets, LazyPath place, byte[] own, Function<SecretValue, ByteString> change) {
        this.secrets = secrets;
        this.place = place;
        this.own = own;
        this.change = change;
    }

    /** Returns the fields with the new values; the same array if none differs. */
    byte[] result() {
        return scanned(false);
    }

    /** Returns the result as if all fields were marked. */
    byte[] resultOfAllFields() {
        return scanned(true);
    }

    private byte[] scanned(boolean isSecret) {
        byte[] changed = message(place.type().descriptor(), 0, own.length, SecretPath.NODE, isSecret, 0);
        return changed == null ? own : changed;
    }

    /** Returns the numbers and bools in secret Structs and Values. Their contexts lack the node, so they stay equal when it moves. */
    List<SecretValue> unquoted() {
        List<SecretValue> found = new ArrayList<>(0);
        unquoted = found;
        byte[] _ = result();
        return found;
    }

    private void noteIfUnquoted(FieldDescriptor field, WireCursor cursor, SecretPath path) {
        if (unquoted != null
                && field.getContainingType().getFullName().equals(FREE_VALUE)
                && (field.getType() == FieldDescriptor.Type.DOUBLE || field.getType() == FieldDescriptor.Type.BOOL)) {
            ByteString bytes = ByteString.copyFrom(own, cursor.start(), cursor.end() - cursor.start());
            unquoted.add(new SecretValue(
                    place, path.fieldPath(), counted(path.context(LazyPath.root(place.type()))), Kind.BYTES, bytes));
        }
    }

    /** @param isSecret true at and below a marked field */
    private byte @Nullable [] message(Descriptor type, int from, int to, SecretPath path, boolean isSecret, int depth) {
        if (depth > DEPTH_MAX) {
            throw new LimitExceededException(
                    place.toString(), "values nest too deeply to be searched for secrets; use fewer levels");
        }
        if (type.getFullName().equals(FIELD_MASK)) {
            return null;
        }
        if (type.getFullName().equals(ANY)) {
            return any(from, to, path, isSecret, depth);
        }
        ByteString scalar = isSecret && type.getFullName().equals(FREE_VALUE) ? scalarOfValue(from, to) : null;
        if (scalar != null) {
            ByteString changed = changed(Kind.FREE, scalar, path.field(Value.STRING_VALUE_FIELD_NUMBER, null));
            return changed == null ? null : SecretScalars.encoded(changed);
        }
        Map<Integer, Integer> counts = new HashMap<>(0);
        return fields(from, to, path, isSecret, cursor -> {
            FieldDescriptor field = type.findFieldByNumber(cursor.number());
            boolean canHoldText = cursor.wireType() == WireFormat.WIRETYPE_LENGTH_DELIMITED
                    || cursor.wireType() == WireFormat.WIRETYPE_START_GROUP;
            if (field == null && isSecret && canHoldText) {
                return secret(Kind.UNREADABLE, cursor.from(), cursor.end(), path);
            }
            if (field != null && isSecret) {
                noteIfUnquoted(field, cursor, path);
            }
            if (field == null || !holdsBytes(field, cursor) || !(isSecret || secrets.leadsToSecret(field))) {
                return null;
            }
            boolean isMarked = isSecret || secrets.isMarked(field);
            SecretPath whole =
                    path.field(field.getNumber(), JsonCodec.hasFieldsAsMembers(type) ? field.getName() : null);
            if (field.isMapField()) {
                return entry(field.getMessageType(), cursor.from(), cursor.end(), whole, isMarked, depth);
            }
            SecretPath at =
                    field.isRepeated() ? whole.element(counts.merge(field.getNumber(), 1, Integer::sum) - 1) : whole;
            return value(field, cursor, at, isMarked, depth);
        });
    }

    /** Returns the content of a Value if it is sealed as one secret; else null. */
    private @Nullable ByteString scalarOfValue(int from, int to) {
        WireCursor cursor = new WireCursor(own, from, to);
        try {
            if (cursor.next()
                    && cursor.number() == Value.STRING_VALUE_FIELD_NUMBER
                    && cursor.wireType() == WireFormat.WIRETYPE_LENGTH_DELIMITED
                    && cursor.end() == to) {
                return UnsafeByteOperations.unsafeWrap(own, cursor.from(), to - cursor.from());
            }
        } catch (CorruptObjectException e) {
            // fields() meets the same damage
        }
        return secrets.sealsScalars() ? SecretScalars.of(own, from, to) : null;
    }

    private static boolean holdsBytes(FieldDescriptor field, WireCursor cursor) {
        return switch (field.getType()) {
            case STRING, BYTES, MESSAGE -> cursor.wireType() == WireFormat.WIRETYPE_LENGTH_DELIMITED;
            case GROUP -> cursor.wireType() == WireFormat.WIRETYPE_START_GROUP;
            default -> false;
        };
    }

    private byte @Nullable [] value(
            FieldDescriptor field, WireCursor cursor, SecretPath path, boolean isSecret, int depth) {
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            return message(field.getMessageType(), cursor.from(), cursor.end(), path, isSecret, depth + 1);
        }
        Kind kind = field.getType() == FieldDescriptor.Type.STRING ? Kind.STRING : Kind.BYTES;
        return isSecret ? secret(kind, cursor.from(), cursor.end(), path) : null;
    }

    private byte @Nullable [] secret(Kind kind, int from, int to, SecretPath path) {
        ByteString changed = changed(kind, UnsafeByteOperations.unsafeWrap(own, from, to - from), path);
        return changed == null ? null : changed.toByteArray();
    }

    private @Nullable ByteString changed(Kind kind, ByteString bytes, SecretPath path) {
        if (bytes.isEmpty() || unquoted != null) {
            return null;
        }
        ByteString changed =
                change.apply(new SecretValue(place, path.fieldPath(), counted(path.context(place)), kind, bytes));
        return changed.equals(bytes) ? null : changed;
    }

    private ByteString counted(ByteString context) {
        contextBytes += context.size();
        if (++count > SECRETS_MAX || contextBytes > CONTEXT_BYTES_MAX) {
            throw new LimitExceededException(
                    place.toString(),
                    "has more than " + SECRETS_MAX + " secrets, or their paths have more than " + CONTEXT_BYTES_MAX
                            + " bytes together; spread them over several nodes");
        }
        return context;
    }

    private byte @Nullable [] entry(Descriptor type, int from, int to, SecretPath map, boolean isSecret, int depth) {
        FieldDescriptor held = type.findFieldByNumber(VALUE);
        SecretPath path = map.entry(key(type.findFieldByNumber(KEY).getType(), from, to));
        return fields(
                from,
                to,
                path,
                isSecret,
                cursor -> cursor.number() == VALUE && holdsBytes(held, cursor)
                        ? value(held, cursor, path, isSecret, depth)
                        : null);
    }

    private byte @Nullable [] any(int from, int to, SecretPath path, boolean isSecret, int depth) {
        String url = key(FieldDescriptor.Type.STRING, from, to);
        Descriptor type = secrets.packedType(url.substring(url.lastIndexOf('/') + 1));
        return fields(from, to, path, isSecret, cursor -> {
            if (cursor.number() != VALUE || cursor.wireType() != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                return null;
            }
            if (type == null) {
                return isSecret ? secret(Kind.UNREADABLE, cursor.from(), cursor.end(), path) : null;
            }
            SecretPath content = path.packed(type.getFullName(), JsonCodec.hasFieldsAsMembers(type) ? null : "value");
            return message(type, cursor.from(), cursor.end(), content, isSecret, depth + 1);
        });
    }

    /** Returns the last value of the first field as a text, which is how a field path writes the key of a map. */
    private String key(FieldDescriptor.Type type, int from, int to) {
        String text = "";
        long number = 0;
        WireCursor cursor = new WireCursor(own, from, to);
        try {
            while (cursor.next()) {
                if (cursor.number() != KEY) {
                    continue;
                }
                switch (cursor.wireType()) {
                    case WireFormat.WIRETYPE_LENGTH_DELIMITED ->
                        text = new String(own, cursor.from(), cursor.end() - cursor.from(), StandardCharsets.UTF_8);
                    case WireFormat.WIRETYPE_VARINT -> number = cursor.varint();
                    default -> number = cursor.fixed();
                }
            }
        } catch (CorruptObjectException e) {
            // fields() meets the same damage
        }
        return switch (type) {
            case STRING -> text;
            case BOOL -> Boolean.toString(number != 0);
            case INT32, SFIXED32 -> Integer.toString((int) number);
            case UINT32, FIXED32 -> Integer.toUnsignedString((int) number);
            case UINT64, FIXED64 -> Long.toUnsignedString(number);
            case SINT32, SINT64 -> Long.toString((number >>> 1) ^ -(number & 1));
            default -> Long.toString(number);
        };
    }

    /** Returns a message with the values that a visitor replaces; null if it replaces none. */
    private byte @Nullable [] fields(int from, int to, SecretPath path, boolean isSecret, Visitor visitor) {
        ByteWriter out = null;
        int written = from;
        WireCursor cursor = new WireCursor(own, from, to);
        while (next(cursor, to, path, isSecret)) {
            byte[] value = visitor.visit(cursor);
            if (value == null) {
                continue;
            }
            out = out == null ? new ByteWriter() : out;
            if (cursor.wireType() == WireFormat.WIRETYPE_START_GROUP) {
                out.raw(own, written, cursor.from()).raw(value);
            } else {
                out.raw(own, written, cursor.start());
                out.uvarint((long) cursor.number() << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED)
                        .bytes(value);
            }
            written = cursor.end();
        }
        return out == null ? null : out.raw(own, written, to).toByteArray();
    }

    /** Moves to the next field. An Any can hold any bytes, so damage only ends a message. */
    private boolean next(WireCursor cursor, int to, SecretPath path, boolean isSecret) {
        int at = cursor.position();
        try {
            return cursor.next();
        } catch (CorruptObjectException e) {
            byte[] _ = isSecret ? secret(Kind.UNREADABLE, at, to, path) : null;
            return false;
        }
    }
}
