package io.revtree;

import io.revtree.internal.util.thread.SystemCalls;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * The id of a transaction: 128 random bits that are also stored in its commit. {@link ConfigRoot#landed} uses it to
 * find out whether a commit without an answer was made.
 *
 * @param high the first 64 bits
 * @param low the last 64 bits
 */
public record TransactionId(long high, long low) {

    /**
     * Returns a new random id.
     *
     * @return the id
     */
    public static TransactionId random() {
        ByteBuffer words = SystemCalls.random(2);
        return new TransactionId(words.getLong(), words.getLong());
    }

    /**
     * Parses the id of a transaction.
     *
     * @param hex 32 hex digits
     * @return the id
     * @throws IllegalArgumentException for any other text
     */
    public static TransactionId parse(String hex) {
        if (hex.length() != 32) {
            throw new IllegalArgumentException("a transaction id has 32 hex digits, not " + hex.length());
        }
        return new TransactionId(HexFormat.fromHexDigitsToLong(hex, 0, 16), HexFormat.fromHexDigitsToLong(hex, 16, 32));
    }

    /** Returns the id as 32 lower-case hex digits. */
    @Override
    public String toString() {
        HexFormat hex = HexFormat.of();
        return hex.toHexDigits(high) + hex.toHexDigits(low);
    }
}
