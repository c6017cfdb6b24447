package io.revtree.internal.proto.value;

import io.revtree.internal.proto.json.SealedText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The short form of the sealed texts in a line for people. Output that is read again keeps the whole texts. */
public final class ShortSecrets {

    private static final Pattern SEALED =
            Pattern.compile(SealedText.PREFIX + "[\\w:-]++|" + SealedText.PREFIX_BASE64 + "[\\w+/]++=*+");

    private ShortSecrets() {}

    /** Returns a text, such as JSON, with each sealed text in it {@link SealedText#shortened shortened}. */
    public static String in(String text) {
        if (!text.contains(SealedText.PREFIX) && !text.contains(SealedText.PREFIX_BASE64)) {
            return text;
        }
        return SEALED.matcher(text).replaceAll(found -> Matcher.quoteReplacement(SealedText.shortened(found.group())));
    }

    /** Returns whether a string, or the base64 of bytes, is a sealed text. */
    public static boolean isSealed(String value) {
        return SealedText.isSealed(value) || value.startsWith(SealedText.PREFIX_BASE64);
    }
}
