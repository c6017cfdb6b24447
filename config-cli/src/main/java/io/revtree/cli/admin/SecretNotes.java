package io.revtree.cli.admin;

import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.SecretChanges;
import java.util.List;
import java.util.function.Consumer;

/** The notes on what a change of secrets or of their key leaves as it was: history, other branches and exported files. */
final class SecretNotes {

    private static final int NAMES_MAX = 5;

    private SecretNotes() {}

    /** Tells what changed marks mean for the values that the fields already have. */
    static void ofMarks(SecretChanges changes, Consumer<String> notes) {
        if (!changes.marked().isEmpty()) {
            notes.accept("history, tags and backups keep any plain values of " + some(changes.marked())
                    + "; change these secrets where they are used, and see docs/removing-secrets.md");
        }
        if (!changes.unmarked().isEmpty()) {
            notes.accept(
                    "sealed values of " + some(changes.unmarked())
                            + " stay sealed, and cannot be revealed without the mark; set them again to store them in plain text");
        }
    }

    /** Tells what is left to do after a commit has sealed values of a branch, for the first time or with another key. */
    static void afterResealing(ConfigRoot root, String branch, Consumer<String> notes) {
        ofOtherBranches(root, branch, notes);
        notes.accept("exported files have the secrets as they were; export them again");
    }

    /** Names the branches whose secrets or key differ from those of one branch. */
    static void ofOtherBranches(ConfigRoot root, String branch, Consumer<String> notes) {
        Schema schema = root.branch(branch).head().schema();
        List<String> differing = root.branches().entrySet().stream()
                .filter(other -> !root.at(other.getValue().id().toString())
                        .schema()
                        .secretChangesTo(schema)
                        .isEmpty())
                .map(other -> other.getKey())
                .toList();
        if (!differing.isEmpty()) {
            notes.accept("these branches have other secrets or another key: " + String.join(", ", differing)
                    + "; merge " + branch + " into each, or delete it");
        }
    }

    /** Returns the first names, and how many more there are. */
    static String some(List<String> names) {
        String first = String.join(", ", names.subList(0, Math.min(names.size(), NAMES_MAX)));
        return names.size() <= NAMES_MAX ? first : first + " and " + (names.size() - NAMES_MAX) + " more";
    }
}
