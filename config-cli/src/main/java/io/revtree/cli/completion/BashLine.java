package io.revtree.cli.completion;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A command line of bash up to the cursor, split into words for completion. Bash gives completion functions raw text
 * with quotes, and replaces only what follows the last of its word breaks, such as the colon in {@code 02:00}.
 * Immutable.
 *
 * @param words the words without quotes; the last one is the one at the cursor, and may be empty
 * @param quote the quote that is open at the cursor, or 0
 * @param kept how many characters of the last word stand before the part that bash replaces
 */
record BashLine(List<String> words, char quote, int kept) {

    private static final String SEPARATORS = " \t\n;|&()<>";
    private static final Pattern SPECIAL = Pattern.compile("[^A-Za-z0-9_@%+=:,./\\-\\x80-\\x{10FFFF}]");

    /**
     * Takes a line apart.
     *
     * @param breaks the value of COMP_WORDBREAKS
     */
    static BashLine parse(String line, String breaks) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean isWord = false;
        char quote = 0;
        int kept = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (quote == 0 && SEPARATORS.indexOf(c) >= 0) {
                if (isWord) {
                    words.add(word.toString());
                }
                word.setLength(0);
                isWord = false;
                kept = 0;
                continue;
            }
            isWord = true;
            if (quote != 0 && c == quote) {
                quote = 0;
                kept = 0; // A closed quotation is replaced together with the word.
            } else if (quote == 0 && (c == '"' || c == '\'')) {
                quote = c;
                kept = word.length();
            } else if (c == '\\' && quote != '\'' && i + 1 < line.length()) {
                i++;
                word.append(line.charAt(i));
            } else {
                word.append(c);
                if (quote == 0 && breaks.indexOf(c) >= 0) {
                    kept = word.length();
                }
            }
        }
        words.add(word.toString());
        return new BashLine(List.copyOf(words), quote, kept);
    }

    /** Returns what bash has to insert for a value of the last word. */
    String inserted(String value) {
        String rest = value.substring(Math.min(kept, value.length()));
        if (quote == 0) {
            return SPECIAL.matcher(rest).replaceAll("\\\\$0");
        }
        String quoted = quote == '\'' ? rest.replace("'", "'\\''") : rest.replaceAll("[\\\\\"$`]", "\\\\$0");
        // Bash closes the quotation, unless the text ends with a quote already.
        return rest.endsWith(String.valueOf(quote)) ? quoted + quote : quoted;
    }
}
