package io.revtree.server.grpc;

import com.google.protobuf.Any;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Estimate of the heap that a protobuf message needs from its parsing to its commit, made by a scan that builds nothing.
 * It counts unknown fields, packed numbers and the content of each Any. The prices are measured, and
 * {@code SmallHeapTest} holds them against a
 * real heap. Not thread-safe.
 */
public final class MessageCost {

    private static final int PER_BYTE = 12;
    private static final int PER_PACKED_NUMBER = 60;
    private static final int PER_VALUE = 100;
    private static final int PER_UNKNOWN_FIELD = 600;
    private static final int PER_MESSAGE = 600;

    /** Sealing adds about 110 bytes to a secret. */
    private static final int PER_SECRET = 110 * PER_BYTE;

    /** A generated message has room for each field of its type, and a dynamic one for each oneof. */
    private static final int PER_DECLARED_FIELD = 6;

    /** Protobuf parses 100 levels, and as many again within each Any. */
    private static final int DEPTH_MAX = 400;

    private static final int TYPE_URL_BYTES_MAX = 1 << 12;

    /** The types that an Any can hold. */
    @FunctionalInterface
    public interface Types {

        /** Returns the type of a full name; null if an Any of that type is not parsed. */
        @Nullable
        Descriptor named(String fullName);
    }

    private final byte[] bytes;
    private final Types types;
    private final Predicate<FieldDescriptor> isSecret;
    private long cost;

    private MessageCost(byte[] bytes, Types types, Predicate<FieldDescriptor> isSecret) {
        this.isSecret = isSecret;
        this.bytes = bytes;
        this.types = types;
    }

    /** Returns the estimate in bytes for any message of a length, whose values have two bytes at least. */
    public static long atMost(long length) {
        return length * (PER_BYTE + (PER_UNKNOWN_FIELD + PER_MESSAGE) / 2);
    }

    /**
     * Returns the estimate in bytes. For a malformed message, it covers what a parser builds before it notices.
     *
     * @param offset where the message begins, which ends with the bytes
     */
    public static long of(byte[] bytes, int offset, Descriptor type, Types types) {
        return of(bytes, offset, type, types, field -> false);
    }

    /** Returns the estimate for a message that has fields which are marked as secrets. */
    static long of(byte[] bytes, int offset, Descriptor type, Types types, Predicate<FieldDescriptor> isSecret) {
        MessageCost scan = new MessageCost(bytes, types, isSecret);
        scan.message(offset, bytes.length - offset, type, 0, false);
        return scan.cost + (long) (bytes.length - offset) * PER_BYTE;
    }

    /** Counts a part of the bytes as a message. A fault ends that part alone, since an Any is parsed by itself. */
    private void message(int offset, int length, Descriptor type, int depth, boolean isBelowMark) {
        if (depth > DEPTH_MAX) {
            cost += atMost(length);
            return;
        }
        try {
            CodedInputStream in = CodedInputStream.newInstance(bytes, offset, length);
            fields(in, offset, type, depth, isBelowMark);
        } catch (IOException e) {
            // The parser stops at the same place, and says why.
        }
    }

    /**
     * Counts the fields up to the end of a message or group.
     *
     * @param offset where the stream begins in the bytes
     * @param type null for an unknown group
     * @param isBelowMark whether each string and bytes value in it is a secret
     */
    private void fields(CodedInputStream in, int offset, @Nullable Descriptor type, int depth, boolean isBelowMark)
            throws IOException {
        if (depth > DEPTH_MAX) {
            throw new InvalidProtocolBufferException("groups nest too deeply");
        }
        cost += PER_MESSAGE + (type == null ? 0 : (long) type.toProto().getFieldCount() * PER_DECLARED_FIELD);
        BitSet seen = new BitSet(0);
        Packed any =
                type != null && type.getFullName().equals(Any.getDescriptor().getFullName()) ? new Packed() : null;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int wireType = WireFormat.getTagWireType(tag);
            if (wireType == WireFormat.WIRETYPE_END_GROUP) {
                break;
            }
            FieldDescriptor field = type == null ? null : field(type, tag);
            cost += field == null ? PER_UNKNOWN_FIELD : PER_VALUE;
            boolean isMarked = isBelowMark || (field != null && isSecret.test(field));
            if (wireType == WireFormat.WIRETYPE_START_GROUP) {
                fields(in, offset, field == null ? null : field.getMessageType(), depth + 1, isMarked);
            } else if (wireType != WireFormat.WIRETYPE_LENGTH_DELIMITED || field == null) {
                in.skipField(tag);
            } else {
                int length = in.readRawVarint32();
                int start = offset + in.getTotalBytesRead();
                if (length > bytes.length - start) {
                    cost += atMost(bytes.length - start); // a parser can begin before it notices
                }
                in.skipRawBytes(length);
                if (any != null) {
                    any.set(field, start, length);
                } else if (field.isPackable()) {
                    packed(field, start, length);
                } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                    if (!field.isRepeated() && seen.get(field.getIndex())) {
                        // The parser merges both, so an Any can get its type from one and its value from the other.
                        cost = Math.max(cost, atMost(bytes.length));
                    }
                    seen.set(field.getIndex());
                    message(start, length, field.getMessageType(), depth + 1, isMarked);
                } else if (isMarked) {
                    cost += PER_SECRET;
                }
            }
        }
        if (any != null) {
            any.count(depth, isBelowMark);
        }
    }

    /** Returns the field of a tag; null if the parser keeps its value as an unknown field. */
    private static @Nullable FieldDescriptor field(Descriptor type, int tag) {
        FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
        int wireType = WireFormat.getTagWireType(tag);
        return field != null
                        && (wireType == field.getLiteType().getWireType()
                                || (wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED && field.isPackable()))
                ? field
                : null;
    }

    private void packed(FieldDescriptor field, int start, int length) {
        int numbers = switch (field.getLiteType().getWireType()) {
            case WireFormat.WIRETYPE_FIXED32 -> length / Integer.BYTES;
            case WireFormat.WIRETYPE_FIXED64 -> length / Long.BYTES;
            default -> varints(start, length);
        };
        // Each unknown number of an enum gets a descriptor.
        cost += (long) numbers * (field.getType() == FieldDescriptor.Type.ENUM ? PER_UNKNOWN_FIELD : PER_PACKED_NUMBER);
    }

    private int varints(int start, int length) {
        int count = 0;
        for (int i = start; i < start + length; i++) {
            count += bytes[i] >= 0 ? 1 : 0;
        }
        return count;
    }

    /** The fields of an Any, which come in any order. */
    private final class Packed {

        private String url = "";
        private int valueStart;
        private int valueLength;

        void set(FieldDescriptor field, int start, int length) {
            if (field.getNumber() == Any.TYPE_URL_FIELD_NUMBER) {
                int kept = Math.min(length, TYPE_URL_BYTES_MAX);
                url = new String(bytes, start + length - kept, kept, StandardCharsets.UTF_8);
            } else {
                valueStart = start;
                valueLength = length;
            }
        }

        void count(int depth, boolean isBelowMark) {
            Descriptor type = types.named(url.substring(url.lastIndexOf('/') + 1));
            if (type != null) {
                cost += depth > 2 ? 2L * valueLength : 0; // each Any within another one has a copy of its content
                message(valueStart, valueLength, type, depth + 1, isBelowMark);
            }
        }
    }
}
