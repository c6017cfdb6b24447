package io.revtree.service.text;

import java.io.IOException;
import java.nio.file.NoSuchFileException;

/** Phrases that several messages share. */
public final class Text {

    private Text() {}

    /** Returns a number with its noun in the singular or plural. */
    public static String count(long number, String one, String many) {
        return number + " " + (number == 1 ? one : many);
    }

    /** Returns a text from a user on one line, without control characters that a terminal would obey. */
    public static String plain(String text) {
        return text.replaceAll("\\p{Cc}", " ");
    }

    /** Returns the reason of a failure to read a file. */
    public static String reason(IOException e) {
        return e instanceof NoSuchFileException ? "there is no such file" : String.valueOf(e.getMessage());
    }
}
