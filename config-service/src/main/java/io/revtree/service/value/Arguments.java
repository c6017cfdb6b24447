package io.revtree.service.value;

import java.util.regex.Pattern;

/** Quoting of the arguments that a message suggests to type. */
public final class Arguments {

    private static final Pattern UNQUOTED = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

    private Arguments() {}

    /** Returns an argument with the quotes that a POSIX shell needs. */
    public static String quoted(String argument) {
        return UNQUOTED.matcher(argument).matches() ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }
}
