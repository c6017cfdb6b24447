package io.revtree.cli.format;

import io.revtree.service.git.GitExport;
import io.revtree.service.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The notes of {@code export --git} on all that Git does not get as the tree has it. */
public final class GitExportNotes {

    private static final int TAGS_NAMED_MAX = 10;

    private GitExportNotes() {}

    /** Returns the notes for an export with some patterns, a line each. */
    public static List<String> of(List<String> patterns, GitExport.Result result) {
        List<String> notes = new ArrayList<>();
        if (!patterns.isEmpty() && !patterns.contains("/")) {
            notes.add("the export has only the nodes of its patterns; add --split / for the rest of the tree");
        }
        if (result.pruned() > 0) {
            notes.add(Text.count(result.pruned(), "commit was", "commits were")
                    + " pruned; the commit after each gap has the gap's net change");
        }
        if (!result.otherTags().isEmpty()) {
            notes.add("these tags are left out, since their commits are not exported: " + listed(result.otherTags()));
        }
        if (!result.escapedNames().isEmpty()) {
            notes.add("these names differ in Git: "
                    + listed(result.escapedNames().entrySet().stream()
                            .map(tag -> "'" + tag.getKey() + "' is " + tag.getValue())
                            .toList()));
        }
        if (result.sealed() > 0) {
            notes.add(
                    "the newest commit has " + Text.count(result.sealed(), "sealed secret", "sealed secrets")
                            + ", which only Revtree can reveal, with the key file; before you switch it off, run revtree export --reveal");
        }
        return notes;
    }

    private static String listed(List<String> tags) {
        return tags.stream().limit(TAGS_NAMED_MAX).map(Text::plain).collect(Collectors.joining(", "))
                + (tags.size() > TAGS_NAMED_MAX ? " and " + (tags.size() - TAGS_NAMED_MAX) + " more" : "");
    }
}
