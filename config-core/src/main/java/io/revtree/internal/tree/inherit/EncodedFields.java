package io.revtree.internal.tree.inherit;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.internal.proto.wire.WireCursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of an encoded message, over which those of a stronger message can be laid. Encoded fields need no parsing, and are the
 * same for the types of any program. Immutable.
 */
final class EncodedFields {

    static final EncodedFields NONE = new EncodedFields(List.of());

    private static final int ENTRY_KEY = 1;
    private static final int ENTRY_VALUE = 2;

    /** The occurrences of one field, with their tags, as a range of an array. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Run(int number, byte[] bytes, int from, int to) {}

    private final List<Run> runs;

    private EncodedFields(List<Run> runs) {
        this.runs = runs;
    }

    /** Splits a canonical message, which must not change afterwards. */
    static EncodedFields of(byte[] message) {
        return of(message, 0, message.length);
    }

    private static EncodedFields of(byte[] bytes, int from, int to) {
        List<Run> runs = new ArrayList<>();
        for (WireCursor field = new WireCursor(bytes, from, to); field.next(); ) {
            boolean continues = !runs.isEmpty() && runs.get(runs.size() - 1).number == field.number();
            runs.add(new Run(
                    field.number(),
                    bytes,
                    continues ? runs.remove(runs.size() - 1).from : field.start(),
                    field.position()));
        }
        return new EncodedFields(runs);
    }

    Stream<Integer> numbers() {
        return runs.stream().map(Run::number);
    }

    /** Returns the occurrences of a field; empty if it is unset. */
    ByteString get(int number) {
        for (Run run : runs) {
            if (run.number == number) {
                return UnsafeByteOperations.unsafeWrap(run.bytes, run.from, run.to - run.from);
            }
        }
        return ByteString.EMPTY;
    }

    /** Returns the fields that have another value, or none, in another message. */
    EncodedFields differingFrom(EncodedFields other) {
        Map<Integer, Run> theirs = new HashMap<>();
        other.runs.forEach(run -> theirs.put(run.number, run));
        return new EncodedFields(runs.stream()
                .filter(run -> !isEqual(run, theirs.get(run.number)))
                .toList());
    }

    private static boolean isEqual(Run one, @Nullable Run other) {
        return other != null && Arrays.equals(one.bytes, one.from, one.to, other.bytes, other.from, other.to);
    }

    /**
     * Returns these fields with those that a stronger message sets.
     *
     * @param merges tells the fields whose two values are merged in the same way
     */
    EncodedFields overlay(Descriptor type, EncodedFields stronger, Predicate<FieldDescriptor> merges) {
        List<Run> all = new ArrayList<>(runs.size() + stronger.runs.size());
        boolean hasOneofs = !type.getRealOneofs().isEmpty();
        int next = 0;
        for (Run weaker : runs) {
            while (next < stronger.runs.size() && stronger.runs.get(next).number < weaker.number) {
                all.add(stronger.runs.get(next++));
            }
            if (next < stronger.runs.size() && stronger.runs.get(next).number == weaker.number) {
                FieldDescriptor field = type.findFieldByNumber(weaker.number);
                Run run = stronger.runs.get(next++);
                all.add(field != null && merges.test(field) ? merged(field, List.of(weaker, run), merges) : run);
            } else if (!hasOneofs || !stronger.setsOneofOf(type.findFieldByNumber(weaker.number))) {
                all.add(weaker);
            }
        }
        while (next < stronger.runs.size()) {
            all.add(stronger.runs.get(next++));
        }
        return new EncodedFields(all);
    }

    private boolean setsOneofOf(@Nullable FieldDescriptor field) {
        OneofDescriptor oneof = field == null ? null : field.getRealContainingOneof();
        return oneof != null
                && oneof.getFields().stream()
                        .anyMatch(member -> !get(member.getNumber()).isEmpty());
    }

    /** Lays the occurrences of a message over each other, or those of a map's entries that have one key. */
    private static Run merged(FieldDescriptor field, List<Run> versions, Predicate<FieldDescriptor> merges) {
        Descriptor type = field.getMessageType();
        boolean replaces = field.isMapField() && !merges.test(type.findFieldByNumber(ENTRY_VALUE));
        Map<ByteString, EncodedFields> byKey = new LinkedHashMap<>();
        for (Run run : versions) {
            for (WireCursor each = new WireCursor(run.bytes, run.from, run.to);
                    each.next() && each.wireType() == WireFormat.WIRETYPE_LENGTH_DELIMITED; ) {
                EncodedFields next = of(run.bytes, each.from(), each.end());
                byKey.merge(
                        field.isMapField() ? next.get(ENTRY_KEY) : ByteString.EMPTY,
                        next,
                        (weaker, stronger) -> replaces ? stronger : weaker.overlay(type, stronger, merges));
            }
        }
        ByteWriter out = new ByteWriter();
        byKey.values()
                .forEach(each -> out.uvarint((long) field.getNumber() << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED)
                        .bytes(each.toByteArray()));
        return new Run(field.getNumber(), out.array(), 0, out.size());
    }

    byte[] toByteArray() {
        int size = 0;
        for (Run run : runs) {
            size += run.to - run.from;
        }
        ByteWriter all = new ByteWriter(size);
        runs.forEach(run -> all.raw(run.bytes, run.from, run.to));
        return all.take();
    }
}
