package io.revtree.internal.commit.refs;

import io.revtree.internal.fault.InvalidNameException;
import io.revtree.store.Refs;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Rules for names of branches and tags. A valid name cannot be mistaken for another kind of revision. */
public final class RefName {

    /** Longest name, in bytes of UTF-8. */
    public static final int BYTES_MAX = 200;

    /** Fewest digits of an id that name a commit. */
    public static final int ID_DIGITS_MIN = 6;

    private static final Pattern ID = Pattern.compile("[0-9a-fA-F]{" + ID_DIGITS_MIN + ",64}");

    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

    private RefName() {}

    /**
     * Checks the name of a branch or a tag.
     *
     * @return the same name
     * @throws InvalidNameException if the name is not allowed
     */
    public static String check(String name) {
        String problem =
                WriterQueueRef.isReserved(HeadRef.PREFIX + name) ? "it is reserved for Revtree" : problem(name);
        if (problem != null) {
            throw new InvalidNameException("'" + shown(name) + "' cannot name a branch or a tag: " + problem);
        }
        return name;
    }

    /** Returns whether a branch or a tag may have this name. */
    public static boolean allowed(String name) {
        return problem(name) == null;
    }

    /** Returns whether the name of a branch or a tag may begin with a text. */
    static boolean mayBeginWith(String prefix) {
        return prefix.isEmpty() || looksLikeId(prefix) || allowed(prefix);
    }

    /** Returns whether a name may be a commit id or its first digits. */
    static boolean looksLikeId(String name) {
        return ID.matcher(name).matches();
    }

    /** Returns the name in a form that fits into a message of one line. */
    public static String shown(String name) {
        String start = name.length() <= BYTES_MAX ? name : name.substring(0, BYTES_MAX) + "…";
        return CONTROL.matcher(start).replaceAll("?");
    }

    private static @Nullable String problem(String name) {
        if (name.isEmpty()) {
            return "it is empty";
        }
        if (name.length() > BYTES_MAX || name.getBytes(StandardCharsets.UTF_8).length > BYTES_MAX) {
            return "it has more than " + BYTES_MAX + " bytes";
        }
        if (name.indexOf('~') >= 0) {
            return "~ marks an ancestor, as in main~3";
        }
        if (looksLikeId(name)) {
            return "it looks like the id of a commit; put another character into it, as in v" + name;
        }
        try {
            Refs.checkName(name);
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
        return null;
    }
}
