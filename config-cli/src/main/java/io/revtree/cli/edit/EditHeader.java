package io.revtree.cli.edit;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The comment lines on top of an {@link EditedFile}. They say what its text was made from, so that a later command can continue with it.
 *
 * @param path the node
 * @param branch the branch to commit to
 * @param commit the id of the commit from whose state the text was made
 * @param problem why the text could not be committed; null if nothing is known against it
 */
record EditHeader(
        String path, String branch, String commit, @Nullable String problem) {

    static final int LINES = 4;

    private static final String HELP =
            "# Save the file and leave the editor to commit your changes. An unchanged or empty file commits nothing.";
    private static final String PROBLEM = "# NOT COMMITTED: ";
    private static final String PATH = "# Path: ";
    private static final String BRANCH = "# Branch: ";
    private static final String COMMIT = "# Commit: ";

    /** A key can end with a space, which editors remove from the end of a line. */
    private static final String LAST_SPACE = "%20";

    /** Returns the header at the beginning of a text; null if there is none. */
    static @Nullable EditHeader parse(String text) {
        List<String> lines = text.lines().limit(LINES).toList();
        String path = value(PATH, lines);
        String branch = value(BRANCH, lines).strip();
        String commit = value(COMMIT, lines).strip();
        String problem = value(PROBLEM, lines);
        return List.of(path, branch, commit).contains("")
                ? null
                : new EditHeader(
                        path.replaceFirst(LAST_SPACE + "\\z", " "), branch, commit, problem.isEmpty() ? null : problem);
    }

    private static String value(String name, List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(name))
                .map(line -> line.substring(name.length()))
                .findFirst()
                .orElse("");
    }

    /** Returns a text without its header, or without the empty lines that stand in for it. */
    static String remove(String text) {
        return text.replaceFirst("\\A(#[^\n]*+(\n|\\z)|\n){0," + LINES + "}", "");
    }

    EditHeader with(String newProblem) {
        return new EditHeader(path, branch, commit, newProblem.replaceAll("\\s*\\R\\s*", "; "));
    }

    /** Returns the lines, each with its end. */
    String format() {
        return String.join(
                "\n",
                problem == null ? HELP : PROBLEM + problem,
                PATH + path.replaceFirst(" \\z", LAST_SPACE),
                BRANCH + branch,
                COMMIT + commit,
                "");
    }
}
