package io.revtree.internal.proto.wire;

import com.google.protobuf.WireFormat;

/**
 * Order of unknown fields with the same number, by their wire type. It is the order in which protobuf's
 * {@code UnknownFieldSet} writes them: so a program that does not know a field leaves its bytes unchanged when it reads
 * and writes them.
 */
final class UnknownOrder {

    static final int RANKS = 5;

    private UnknownOrder() {}

    static int rank(int wireType) {
        return switch (wireType) {
            case WireFormat.WIRETYPE_VARINT -> 0;
            case WireFormat.WIRETYPE_FIXED32 -> 1;
            case WireFormat.WIRETYPE_FIXED64 -> 2;
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> 3;
            default -> 4;
        };
    }
}
