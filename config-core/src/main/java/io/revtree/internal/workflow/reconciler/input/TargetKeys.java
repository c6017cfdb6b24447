package io.revtree.internal.workflow.reconciler.input;

import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.tree.object.Envelope;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** The keys under which the tables of a ledger keep the paths of targets. */
public final class TargetKeys {

    /** The length above which a path or a read is shortened. A key has room for two of them, at three bytes a character. */
    public static final int CHARS_MAX = 600;

    private static final int SHORTENED_CHARS = 500;

    /** The mark of a shortened key. It is unambiguous, since no path has a control character. */
    private static final String SHORTENED = "\r";

    private TargetKeys() {}

    public static String key(String path) {
        if (path.length() <= CHARS_MAX) {
            return path;
        }
        byte[] hash = Envelope.newDigest().digest(path.getBytes(StandardCharsets.UTF_8));
        return beginning(path) + SHORTENED + HexFormat.of().formatHex(hash);
    }

    /** Returns the part of a path that the keys of all paths below it begin with. */
    public static String beginning(String path) {
        if (path.length() <= SHORTENED_CHARS) {
            return path;
        }
        return path.substring(0, SHORTENED_CHARS - (Character.isLowSurrogate(path.charAt(SHORTENED_CHARS)) ? 1 : 0));
    }

    public static boolean isShortened(String key) {
        return key.contains(SHORTENED);
    }

    /** Returns the path that a row stores beside its key; empty if the key is the path. */
    public static String longPath(String path) {
        return path.length() <= CHARS_MAX ? "" : path;
    }

    /** Compares paths in the order of their rows. */
    public static int compare(String one, String other) {
        return SideTable.key(key(one)).compareTo(SideTable.key(key(other)));
    }

    public static String path(String key, String longPath) {
        return longPath.isEmpty() ? key : longPath;
    }
}
