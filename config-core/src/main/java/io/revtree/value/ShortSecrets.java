package io.revtree.value;

import io.revtree.SealedText;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The short form of the sealed texts in a line for people. Output that is read again keeps the whole texts. */
public final class ShortSecrets {

    private static final String PREFIX_BASE64 =
            Base64.getEncoder().encodeToString(SealedText.PREFIX.getBytes(StandardCharsets.US_ASCII));

    private static final Pattern SEALED =
            Pattern.compile(SealedText.PREFIX + "[\\w:-]++|" + PREFIX_BASE64 + "[\\w+/]++=*+");

    private ShortSecrets() {}

    /** Returns a text, such as JSON, with each sealed text in it {@link SealedText#shortened shortened}. */
    public static String in(String text) {
        if (!text.contains(SealedText.PREFIX) && !text.contains(PREFIX_BASE64)) {
            return text;
        }
        return SEALED.matcher(text).replaceAll(found -> Matcher.quoteReplacement(SealedText.shortened(found.group())));
    }

    /** Returns whether a string, or the base64 of bytes, is a sealed text. */
    public static boolean isSealed(String value) {
        return SealedText.isSealed(value) || value.startsWith(PREFIX_BASE64);
    }
}
