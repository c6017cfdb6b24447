package io.revtree.cli.format;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.cli.terminal.Style;
import io.revtree.cli.terminal.Text;

/** Formats a commit as one line, whose columns are separated by tabs. */
public final class CommitLines {

    private static final int SHORT_DIGITS = 12;

    private CommitLines() {}

    /** Returns the first 12 digits of the id, which are unique in practice. */
    public static String shortId(Commit commit) {
        return shortId(commit.id());
    }

    /** Returns the first 12 digits of an id. */
    public static String shortId(CommitId id) {
        return id.toString().substring(0, SHORT_DIGITS);
    }

    /** Returns a line with the short id, time, author and the first line of the message. */
    public static String line(Commit commit, Style style) {
        return String.join("\t", style.id(shortId(commit)), rest(commit, style));
    }

    /** Returns the same columns, but with the whole id and the hash of the tree's content before them. */
    public static String longLine(Commit commit, Style style) {
        return String.join(
                "\t", style.id(commit.id().toString()), commit.revision().toString(), rest(commit, style));
    }

    private static String rest(Commit commit, Style style) {
        return String.join(
                "\t", style.time(commit.time()), Text.plain(commit.author()), Text.plain(firstLine(commit.message())));
    }

    private static String firstLine(String message) {
        return message.lines().findFirst().orElse("");
    }
}
