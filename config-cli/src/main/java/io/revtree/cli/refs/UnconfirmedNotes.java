package io.revtree.cli.refs;

import io.revtree.Commit;
import io.revtree.cli.format.CommitLines;
import io.revtree.internal.bridge.StoredRefs;
import io.revtree.service.TreeService;
import io.revtree.service.request.RefKind;
import io.revtree.service.text.Text;
import java.util.List;
import java.util.stream.Collectors;

/** The notes about commits that have lost their deadline undecided, as in a restored backup. */
public final class UnconfirmedNotes {

    private UnconfirmedNotes() {}

    /** Returns a note for each such commit of a tree. */
    public static List<String> of(TreeService tree) {
        return tree.refs(RefKind.TAG, StoredRefs.UNCONFIRMED, Integer.MAX_VALUE).entrySet().stream()
                .map(tag -> note(tree, tag.getKey(), tag.getValue()))
                .toList();
    }

    private static String note(TreeService tree, String tag, Commit commit) {
        String branches = tree.refs(RefKind.BRANCH).keySet().stream()
                .filter(branch -> tree.divergence(tag, branch).isMerged())
                .collect(Collectors.joining(", "));
        return Text.plain("commit " + CommitLines.shortId(commit.id()) + (branches.isEmpty() ? "" : " on " + branches)
                + " was waiting for a confirmation, and has no deadline in the copy: "
                + commit.message().lines().findFirst().orElse("")
                + "; revtree revert " + tag + " reverts it, and revtree tag -d " + tag + " ends this note");
    }
}
