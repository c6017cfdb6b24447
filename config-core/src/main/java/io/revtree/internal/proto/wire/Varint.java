package io.revtree.internal.proto.wire;

/** Functions for unsigned LEB128 numbers in arrays. */
final class Varint {

    static final int SIZE_MAX = 10;

    private Varint() {}

    /** Returns the end of the number at {@code from}, or -1 if it is cut off, too long, or not in its shortest form. */
    static int end(byte[] bytes, int from, int to) {
        int end = looseEnd(bytes, from, to);
        return end > from + 1 && bytes[end - 1] == 0 ? -1 : end;
    }

    /** Returns the end of the number at {@code from}, in any form; -1 if it is cut off or too long. */
    static int looseEnd(byte[] bytes, int from, int to) {
        int last = Math.min(to, from + SIZE_MAX);
        for (int at = from; at < last; at++) {
            if (bytes[at] >= 0) {
                // The tenth byte has only the 64th bit.
                return at - from == SIZE_MAX - 1 && bytes[at] > 1 ? -1 : at + 1;
            }
        }
        return -1;
    }

    /**
     * Returns the number between {@code from} and {@code end}, where {@link #end} or {@link #looseEnd} found the end.
     */
    static long value(byte[] bytes, int from, int end) {
        long value = 0;
        for (int at = end - 1; at >= from; at--) {
            value = (value << 7) | (bytes[at] & 0x7F);
        }
        return value;
    }
}
