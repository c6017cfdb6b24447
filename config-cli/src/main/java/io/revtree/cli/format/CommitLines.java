package io.revtree.cli.format;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.cli.terminal.Style;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.TreeState;
import io.revtree.service.text.Text;

/** Formats a commit as one line, whose columns are separated by tabs. */
public final class CommitLines {

    /** The column for a fact that the reader may not know. */
    private static final String HIDDEN = "-";

    private CommitLines() {}

    /** Returns the first 12 digits of the id, which are unique in practice. */
    public static String shortId(Commit commit) {
        return shortId(commit.id());
    }

    /** Returns the first 12 digits of an id. */
    public static String shortId(CommitId id) {
        return Bridge.shortId(id);
    }

    /** Returns whether the reader may see nothing of a commit's change, and so neither its author nor its time. */
    public static boolean isHidden(Commit commit) {
        return commit.equals(commit.withPlaceOnly());
    }

    /** Returns a line with the short id, time, author and the first line of the message. */
    public static String line(Commit commit, Style style) {
        return String.join("\t", style.id(shortId(commit)), rest(commit, style));
    }

    /** Returns the same columns for a change that may be from a pruned ancestor, so without author and message. */
    public static String inexactLine(Commit commit, Style style) {
        return String.join(
                "\t",
                style.id(shortId(commit)),
                isHidden(commit) ? HIDDEN : style.time(commit.time()),
                HIDDEN,
                "(at or before this commit; earlier ones were pruned)");
    }

    /** Returns the same columns, but with the whole id and the hash of the tree's content before them. */
    public static String longLine(Commit commit, Style style) {
        return String.join(
                "\t",
                style.id(commit.id().toString()),
                TreeState.isPartial(commit) ? HIDDEN : commit.revision().toString(),
                rest(commit, style));
    }

    private static String rest(Commit commit, Style style) {
        if (isHidden(commit)) {
            return String.join("\t", HIDDEN, HIDDEN, "(hidden)");
        }
        return String.join(
                "\t", style.time(commit.time()), Text.plain(commit.author()), Text.plain(firstLine(commit.message())));
    }

    private static String firstLine(String message) {
        return message.lines().findFirst().orElse("");
    }
}
