package io.revtree.cli.refs;

import io.revtree.Commit;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.terminal.Text;
import io.revtree.refs.UnconfirmedTags;
import java.util.List;
import java.util.Map;

/** The notes about commits that have lost their deadline undecided, as in a restored backup. */
public final class UnconfirmedNotes {

    private UnconfirmedNotes() {}

    /** Returns a note for each such commit among the tags of a tree. */
    public static List<String> of(Map<String, Commit> tags) {
        return tags.entrySet().stream()
                .filter(tag -> tag.getKey().startsWith(UnconfirmedTags.PREFIX))
                .map(tag -> note(tag.getKey(), tag.getValue()))
                .toList();
    }

    private static String note(String tag, Commit commit) {
        return Text.plain("commit " + CommitLines.shortId(commit.id())
                + " was waiting for a confirmation, and has no deadline in the copy: "
                + commit.message().lines().findFirst().orElse("")
                + "; revtree revert " + tag + " undoes it, and revtree tag -d " + tag + " ends this note");
    }
}
