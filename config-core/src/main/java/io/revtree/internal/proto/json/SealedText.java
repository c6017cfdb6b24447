package io.revtree.internal.proto.json;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * The form in which a tree stores a secret: a text that begins with {@link #PREFIX}. A bytes field holds that text in
 * ASCII. These methods only look at the beginning; a commit checks the rest.
 */
public final class SealedText {

    /** The beginning of every sealed text. */
    public static final String PREFIX = "revtree:sealed:";

    private static final ByteString PREFIX_BYTES = ByteString.copyFromUtf8(PREFIX);

    /** The beginning of a sealed bytes value in JSON. The prefix has a multiple of three bytes, so the following ones do not change its base64. */
    public static final String PREFIX_BASE64 = Base64.getEncoder().encodeToString(PREFIX_BYTES.toByteArray());

    private static final int SHOWN_CHARS = 6;

    private SealedText() {}

    /**
     * Returns whether the value of a string field is sealed.
     *
     * @param value the value
     * @return true if it begins with the prefix
     */
    public static boolean isSealed(String value) {
        return value.startsWith(PREFIX);
    }

    /**
     * Returns whether the value of a bytes field is sealed.
     *
     * @param value the value
     * @return true if it begins with the prefix
     */
    public static boolean isSealed(ByteString value) {
        return value.startsWith(PREFIX_BYTES);
    }

    /**
     * Returns a sealed text in a short form for people, such as {@code revtree:sealed:…x9Qf2A}. Different texts almost
     * always have different forms. A commit refuses the form as cut short, so it cannot replace a secret by mistake.
     *
     * @param value a string, or the base64 by which JSON writes bytes
     * @return the short form; the same value if it is not sealed
     */
    public static String shortened(String value) {
        String text = value.startsWith(PREFIX_BASE64) ? decoded(value) : value;
        if (!isSealed(text)) {
            return value;
        }
        boolean isLong = text.codePointCount(PREFIX.length(), text.length()) > SHOWN_CHARS + 1;
        return isLong ? PREFIX + "…" + text.substring(text.offsetByCodePoints(text.length(), -SHOWN_CHARS)) : text;
    }

    private static String decoded(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return base64;
        }
    }
}
