package io.revtree.internal.proto.key;

import io.revtree.internal.proto.wire.ByteWriter;
import org.jspecify.annotations.Nullable;

/** Encoder for the parts of a key. The unsigned order of the bytes is the order of the parts. */
final class KeyWriter {

    /** Follows a zero byte within a string, if another part comes after the string. */
    static final int ESCAPED_ZERO = 0xFF;
    /** Follows the zero byte at the end of such a string; smaller than any other byte that could be there. */
    static final int STRING_END = 0x01;

    private final ByteWriter out = new ByteWriter(16);

    void number(KeyKind kind, long value) {
        long shifted = kind.isSigned() ? value ^ (1L << (kind.size * 8 - 1)) : value;
        for (int shift = (kind.size - 1) * 8; shift >= 0; shift -= 8) {
            out.u8((int) (shifted >>> shift));
        }
    }

    void string(byte[] utf8, int from, int end, boolean isLast) {
        if (isLast) {
            out.raw(utf8, from, end);
            return;
        }
        for (int i = from; i < end; i++) {
            out.u8(utf8[i]);
            if (utf8[i] == 0) {
                out.u8(ESCAPED_ZERO);
            }
        }
        out.u8(0);
        out.u8(STRING_END);
    }

    /** Returns the key, or null if it is too long. */
    @Nullable
    Key toKey() {
        return out.size() > Key.BYTES_MAX ? null : Key.of(out.toByteArray());
    }
}
