package io.revtree.service.text;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.regex.Pattern;

/** Phrases that several messages share. */
public final class Text {

    /** Unicode's bidirectional controls, such as U+202E, which reverses the text after it. */
    private static final Pattern DIRECTION_CONTROL =
            Pattern.compile("[\\u061c\\u200e\\u200f\\u202a-\\u202e\\u2066-\\u2069]");

    private Text() {}

    /** Returns a number with its noun in the singular or plural. */
    public static String count(long number, String one, String many) {
        return number + " " + (number == 1 ? one : many);
    }

    /** Returns a text from a user on one line for people, without characters that a terminal would obey or that reorder it. */
    public static String plain(String text) {
        return inStoredOrder(cell(text));
    }

    /** Returns a text as a cell of a line that a script may read, with blanks for tabs, line ends and other control characters. */
    public static String cell(String text) {
        return text.replaceAll("\\p{Cc}", " ");
    }

    /** Returns a text with the escapes of JSON in place of bidirectional controls, so that people read it as programs do. */
    public static String inStoredOrder(String text) {
        return DIRECTION_CONTROL
                .matcher(text)
                .replaceAll(
                        control -> "\\\\u%04x".formatted((int) control.group().charAt(0)));
    }

    /** Returns the reason of a failure to read a file. */
    public static String reason(IOException e) {
        return e instanceof NoSuchFileException ? "there is no such file" : String.valueOf(e.getMessage());
    }
}
