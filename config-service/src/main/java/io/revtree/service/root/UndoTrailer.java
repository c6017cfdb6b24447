package io.revtree.service.root;

import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The line in the message of an undo that names the undone commit. A commit has no other record of that, so the line is a stored format:
 * later undos read it, also from commits of earlier releases.
 *
 * <pre>
 * Undoes ID at /devices/olt-01           for a node or a container, with all below it
 * Undoes ID in vlan of /devices/olt-01   for one value
 * </pre>
 */
final class UndoTrailer {

    private static final Pattern OF_PLACE = Pattern.compile("^Undoes ([0-9a-f]{64}) at (/.*)$", Pattern.MULTILINE);
    private static final Pattern OF_ANY = Pattern.compile("^Undoes ([0-9a-f]{64}) (?:in|at) ", Pattern.MULTILINE);

    /** The id of a commit, and the place at which it was undone. */
    record UndonePlace(String commit, ConfigPath place) {}

    private UndoTrailer() {}

    static String ofPlace(String undone, ConfigPath place) {
        return beforePlace(undone) + place;
    }

    static String ofValue(String undone, FieldPath field, ConfigPath node) {
        return beforeNode(undone, field) + node;
    }

    /** Returns what the undo of a place has undone; null for the message of any other commit. */
    static @Nullable UndonePlace undonePlace(String message) {
        Matcher trailer = OF_PLACE.matcher(message);
        return trailer.find() ? new UndonePlace(trailer.group(1), ConfigPath.parse(trailer.group(2))) : null;
    }

    /** Returns the id of the commit that the undo of a place or a value has undone; null for the message of any other commit. */
    static @Nullable String undoneCommit(String message) {
        Matcher trailer = OF_ANY.matcher(message);
        return trailer.find() ? trailer.group(1) : null;
    }

    /** Returns whether a message tells of an undo of a commit in a whole value: in that very field, or at a place. */
    static boolean covers(String message, String undone, FieldPath field) {
        return message.contains(beforePlace(undone)) || message.contains(beforeNode(undone, field));
    }

    private static String beforePlace(String undone) {
        return "Undoes " + undone + " at ";
    }

    private static String beforeNode(String undone, FieldPath field) {
        return "Undoes " + undone + " in " + field + " of ";
    }
}
