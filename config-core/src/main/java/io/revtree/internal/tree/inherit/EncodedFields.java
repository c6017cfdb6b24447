package io.revtree.internal.tree.inherit;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.internal.proto.wire.WireCursor;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The fields of an encoded message, over which those of a stronger message can be laid. Encoded fields need no parsing, and are the
 * same for the types of any program. Only reads are thread-safe.
 */
final class EncodedFields {

    private static final int ENTRY_KEY = 1;
    private static final int ENTRY_VALUE = 2;

    /** All occurrences of each field, with their tags. */
    private final SortedMap<Integer, ByteString> byNumber = new TreeMap<>();

    EncodedFields() {}

    /** Splits a message, which must not change afterwards. */
    EncodedFields(byte[] message) {
        for (WireCursor field = new WireCursor(message, 0, message.length); field.next(); ) {
            byNumber.merge(
                    field.number(),
                    UnsafeByteOperations.unsafeWrap(message, field.start(), field.position() - field.start()),
                    ByteString::concat);
        }
    }

    /** Returns the numbers of the set fields. Removing one clears its field. */
    Set<Integer> numbers() {
        return byNumber.keySet();
    }

    EncodedFields copy() {
        EncodedFields copy = new EncodedFields();
        copy.byNumber.putAll(byNumber);
        return copy;
    }

    /** Returns the occurrences of a field; empty if it is unset. */
    ByteString get(int number) {
        return byNumber.getOrDefault(number, ByteString.EMPTY);
    }

    /**
     * Takes over the fields that a stronger message sets.
     *
     * @param merges tells the fields whose two values are merged in the same way
     */
    EncodedFields overlay(Descriptor type, EncodedFields stronger, Predicate<FieldDescriptor> merges) {
        stronger.byNumber.forEach((number, value) -> {
            FieldDescriptor field = type.findFieldByNumber(number);
            ByteString weaker = byNumber.put(number, value);
            if (field != null && weaker != null && merges.test(field)) {
                byNumber.put(number, merged(field, weaker.concat(value).toByteArray(), merges));
            } else if (field != null && field.getRealContainingOneof() != null) {
                field.getRealContainingOneof().getFields().stream()
                        .filter(other -> other != field)
                        .forEach(other -> byNumber.remove(other.getNumber()));
            }
        });
        return this;
    }

    /** Lays the occurrences of a message over each other, or those of a map's entries that have one key. */
    private static ByteString merged(FieldDescriptor field, byte[] occurrences, Predicate<FieldDescriptor> merges) {
        Map<ByteString, EncodedFields> byKey = new LinkedHashMap<>();
        for (WireCursor each = new WireCursor(occurrences, 0, occurrences.length); each.next(); ) {
            EncodedFields next = new EncodedFields(Arrays.copyOfRange(occurrences, each.from(), each.end()));
            byKey.merge(
                    field.isMapField() ? next.get(ENTRY_KEY) : ByteString.EMPTY,
                    next,
                    (weaker, stronger) -> field.isMapField()
                                    && !merges.test(field.getMessageType().findFieldByNumber(ENTRY_VALUE))
                            ? stronger
                            : weaker.overlay(field.getMessageType(), stronger, merges));
        }
        ByteWriter out = new ByteWriter(occurrences.length);
        byKey.values()
                .forEach(each -> out.uvarint((long) field.getNumber() << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED)
                        .bytes(each.toByteArray()));
        return UnsafeByteOperations.unsafeWrap(out.array(), 0, out.size());
    }

    byte[] toByteArray() {
        int size = 0;
        for (ByteString field : byNumber.values()) {
            size += field.size();
        }
        byte[] all = new byte[size];
        int at = 0;
        for (ByteString field : byNumber.values()) {
            field.copyTo(all, at);
            at += field.size();
        }
        return all;
    }
}
