package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import com.google.protobuf.Value;
import com.google.protobuf.WireFormat;
import io.revtree.internal.proto.wire.ByteWriter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * The plain form of a number or a bool in a secret Value: the byte FF, and then the encoded Value. It is sealed in the place of a text, and
 * revealed with its type. No UTF-8 has that byte, so it is never taken for a text.
 */
final class SecretScalars {
    private static final ByteString PREFIX = ByteString.fromHex("ff");
    private static final ByteString NUMBER = ByteString.fromHex("ff11");
    private static final ByteString FALSE = ByteString.fromHex("ff2000");
    private static final ByteString TRUE = ByteString.fromHex("ff2001");

    private SecretScalars() {}

    static boolean isOne(ByteString plain) {
        return isNumber(plain) || plain.equals(TRUE) || plain.equals(FALSE);
    }

    private static boolean isNumber(ByteString plain) {
        return plain.size() == NUMBER.size() + Double.BYTES && plain.startsWith(NUMBER);
    }

    /** Returns the plain form of an encoded Value; null unless it is a number or a bool. */
    static @Nullable ByteString of(byte[] bytes, int from, int to) {
        ByteString plain =
                to - from > 1 + Double.BYTES ? PREFIX : PREFIX.concat(ByteString.copyFrom(bytes, from, to - from));
        return isOne(plain) ? plain : null;
    }

    /** Returns the encoded Value for a plain form, or for a text. */
    static byte[] encoded(ByteString value) {
        return isOne(value)
                ? value.substring(1).toByteArray()
                : new ByteWriter()
                        .u8(Value.STRING_VALUE_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED)
                        .bytes(value.toByteArray())
                        .toByteArray();
    }

    /** Returns a plain value as the error of a driver would quote it. A number has its digits. */
    static ByteString quoted(SecretValue place, ByteString plain) {
        if (place.kind() != SecretValue.Kind.FREE || !isNumber(plain)) {
            return plain;
        }
        double number = ByteBuffer.wrap(plain.toByteArray())
                .order(ByteOrder.LITTLE_ENDIAN)
                .getDouble(NUMBER.size());
        return ByteString.copyFromUtf8(
                number == (double) (long) number ? Long.toString((long) number) : Double.toString(number));
    }
}
