package io.revtree.internal.proto.wire;

import com.google.protobuf.UnsafeByteOperations;
import io.revtree.internal.fault.CorruptObjectException;

/** Check that all strings in an encoded message are valid UTF-8. */
public final class Texts {

    private Texts() {}

    /**
     * Returns whether all strings are UTF-8, including those in inner messages. It does not build a message, and so
     * takes a fraction of the time of parsing.
     *
     * @throws CorruptObjectException if {@code wire} is not a message
     */
    public static boolean areUtf8(MessageShape shape, byte[] wire) {
        return isAscii(wire, 0, wire.length) || areUtf8(shape, wire, 0, wire.length, 0);
    }

    private static boolean areUtf8(MessageShape shape, byte[] wire, int from, int to, int depth) {
        if (depth > WireCursor.DEPTH_MAX) {
            return false;
        }
        WireCursor cursor = new WireCursor(wire, from, to);
        while (cursor.next()) {
            FieldShape field = shape.field(cursor.number());
            if (field == null || !field.takes(cursor.wireType())) {
                continue;
            }
            boolean good = field.message != null
                    ? areUtf8(field.message, wire, cursor.from(), cursor.end(), depth + 1)
                    : !field.isString || isUtf8(wire, cursor.from(), cursor.end());
            if (!good) {
                return false;
            }
        }
        return true;
    }

    private static boolean isUtf8(byte[] wire, int from, int to) {
        return isAscii(wire, from, to)
                || UnsafeByteOperations.unsafeWrap(wire, from, to - from).isValidUtf8();
    }

    private static boolean isAscii(byte[] wire, int from, int to) {
        for (int i = from; i < to; i++) {
            if (wire[i] < 0) {
                return false;
            }
        }
        return true;
    }
}
