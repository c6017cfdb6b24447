package io.revtree.internal.proto.json;

/** Characters that come into a file from a text editor or a web page, and have no meaning in its syntax. */
public final class ForeignCharacter {

    private static final String TYPOGRAPHIC_QUOTES = "“”„‟‘’‚‛«»";

    private ForeignCharacter() {}

    /**
     * Returns whether a character is a quotation mark of typesetters, where {@code "} was meant.
     *
     * @param c the character
     * @return whether it is one
     */
    public static boolean isTypographicQuote(int c) {
        return TYPOGRAPHIC_QUOTES.indexOf(c) >= 0;
    }

    /**
     * Returns what is wrong with a character, and what to do.
     *
     * @param c the character
     * @return the words for an error message
     */
    public static String problem(int c) {
        if (isTypographicQuote(c)) {
            return Character.toString(c) + " is a typographic quotation mark; write \"";
        }
        return c > ' ' && c < 0x7f
                ? Character.toString(c) + " has no meaning here"
                : "the character U+" + "%04X".formatted(c) + " does not belong here; remove it";
    }

    /**
     * Returns the words of {@link #problem} for a character that may be part of a secret.
     *
     * @param c the character
     * @return the words, which name it only if it is a quotation mark
     */
    public static String unquoted(int c) {
        return isTypographicQuote(c)
                ? problem(c)
                : "this character does not belong here; remove it, or write it in a text in quotes";
    }
}
