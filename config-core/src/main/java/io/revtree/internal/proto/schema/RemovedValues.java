package io.revtree.internal.proto.schema;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.option.SchemaTypes;
import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.internal.proto.wire.WireCursor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Takes the values of removed fields out of encoded messages, at any depth and in an Any of a known type. All other bytes stay, so a
 * canonical message stays canonical. It goes by the newest types alone: a freed number is never used again, so it has the same meaning
 * under every older schema. Thread-safe.
 */
public final class RemovedValues {

    /**
     * The value of a removed field in one message. A list or a map is one value.
     *
     * @param path the names of the fields that lead to it, with dots, and without positions and keys
     * @param bytes the encoded field
     */
    public record Value(RemovedField field, String path, ByteString bytes) {}

    private static final String ANY = "google.protobuf.Any";
    private static final int ANY_URL = 1;
    private static final int ANY_CONTENT = 2;

    /** The depth at which protobuf's parsers give up. Only the content of an Any can be deeper. */
    private static final int DEPTH_MAX = 100;

    private final Map<String, Descriptor> types;

    /** The removed fields by number, for each message that has one or can hold one that has. */
    private final Map<String, Map<Integer, RemovedField>> removed = new HashMap<>();

    /** @param freed the removed fields, with the names of the messages in the types */
    public RemovedValues(SchemaTypes types, List<RemovedField> freed) {
        this.types = types.byName();
        freed.forEach(field -> removed.computeIfAbsent(field.message(), name -> new HashMap<>())
                .put(field.number(), field));
        types.reaching(removed.keySet()).forEach(name -> removed.putIfAbsent(name, Map.of()));
    }

    /** Returns whether a message of a type can have such values. */
    public boolean affects(Descriptor type) {
        return removed.containsKey(type.getFullName());
    }

    /** Returns the removed field that had a number; null if there is none. */
    public @Nullable RemovedField field(Descriptor type, int number) {
        return removed.getOrDefault(type.getFullName(), Map.of()).get(number);
    }

    /** Returns the type of a field's messages if they can have such values; otherwise null. */
    public @Nullable Descriptor affectedIn(Descriptor type, int number) {
        FieldDescriptor field = type.findFieldByNumber(number);
        return field != null && SchemaTypes.isMessage(field) && affects(field.getMessageType())
                ? field.getMessageType()
                : null;
    }

    /** Returns a new list of such values in a message. */
    public List<Value> in(Descriptor type, byte[] message) {
        List<Value> found = new ArrayList<>(0);
        byte[] _ = without(type, message, found);
        return found;
    }

    /** Returns a message without such values, and adds them to a list. It returns the given array if there are none. */
    public byte[] without(Descriptor type, byte[] message, List<Value> found) {
        byte[] rest = affects(type) ? new Pass(message, found).message(type, 0, message.length, "", 0) : null;
        return rest == null ? message : rest;
    }

    /** The rewriting of one message. Its methods take a range of the bytes, and return null if that stays as it is. */
    private final class Pass {
        private final byte[] bytes;
        private final List<Value> found;

        Pass(byte[] bytes, List<Value> found) {
            this.bytes = bytes;
            this.found = found;
        }

        byte @Nullable [] message(Descriptor type, int from, int to, String path, int depth) {
            ByteWriter out = null;
            int copied = from;
            WireCursor cursor = new WireCursor(bytes, from, to);
            for (boolean hasField = depth <= DEPTH_MAX && cursor.next(); hasField; ) {
                int start = cursor.start();
                RemovedField gone = field(type, cursor.number());
                byte[] replacement = gone != null ? new byte[0] : rewritten(type, cursor, from, to, path, depth);
                int end;
                do {
                    end = cursor.position();
                    hasField = cursor.next();
                } while (gone != null && hasField && cursor.number() == gone.number());
                if (gone != null) {
                    found.add(new Value(gone, path + gone.name(), ByteString.copyFrom(bytes, start, end - start)));
                }
                if (replacement != null) {
                    out = (out == null ? new ByteWriter(to - from) : out)
                            .raw(bytes, copied, start)
                            .raw(replacement);
                    copied = end;
                }
            }
            return out == null ? null : out.raw(bytes, copied, to).toByteArray();
        }

        /** Rewrites the field at a cursor, with its tag. The range is that of the message which has the field. */
        private byte @Nullable [] rewritten(
                Descriptor owner, WireCursor field, int from, int to, String path, int depth) {
            boolean isDelimited = field.wireType() == WireFormat.WIRETYPE_LENGTH_DELIMITED;
            if (owner.getFullName().equals(ANY)) {
                byte[] content = isDelimited && field.number() == ANY_CONTENT
                        ? content(packedType(from, to), field, path, depth)
                        : null;
                // Empty bytes are a default value, which is not stored.
                return content == null || content.length == 0 ? content : delimited(ANY_CONTENT, content);
            }
            Descriptor type = affectedIn(owner, field.number());
            if (type == null) {
                return null;
            }
            FieldDescriptor declared = owner.findFieldByNumber(field.number());
            if (field.wireType() != declared.getLiteType().getWireType()) {
                return null; // an unknown field with the same number
            }
            String below = owner.getOptions().getMapEntry() ? path : path + declared.getName() + ".";
            byte[] inner = message(type, field.from(), field.end(), below, depth + 1);
            if (inner == null) {
                return null;
            }
            return isDelimited
                    ? delimited(field.number(), inner)
                    : new ByteWriter()
                            .raw(bytes, field.start(), field.from())
                            .raw(inner)
                            .raw(bytes, field.end(), field.position())
                            .toByteArray();
        }

        private @Nullable Descriptor packedType(int from, int to) {
            String url = "";
            for (WireCursor any = new WireCursor(bytes, from, to); any.next(); ) {
                if (any.number() == ANY_URL && any.wireType() == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                    url = new String(bytes, any.from(), any.end() - any.from(), StandardCharsets.UTF_8);
                }
            }
            return types.get(url.substring(url.lastIndexOf('/') + 1));
        }

        private byte @Nullable [] content(@Nullable Descriptor type, WireCursor field, String path, int depth) {
            if (type == null || !affects(type)) {
                return null;
            }
            List<Value> inside = new ArrayList<>();
            try {
                byte[] rest = new Pass(bytes, inside).message(type, field.from(), field.end(), path, depth + 1);
                found.addAll(inside);
                return rest;
            } catch (CorruptObjectException e) {
                return null; // an Any may hold any bytes
            }
        }
    }

    private static byte[] delimited(int number, byte[] value) {
        return new ByteWriter(value.length + 10)
                .uvarint(((long) number << 3) | WireFormat.WIRETYPE_LENGTH_DELIMITED)
                .bytes(value)
                .toByteArray();
    }
}
