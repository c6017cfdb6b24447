package io.revtree.internal.workflow.deadline;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A list in the message of a commit: its first lines, and the number of all. Two of them fit into a message. Not thread-safe. */
public final class Listing {
    private static final int LINES_MAX = 30;
    private static final int LINE_CHARS_MAX = 240;

    private static final String PARAGRAPH = "\n\n";
    private static final String ITEM = "\n  ";

    private static final String TARGET = PARAGRAPH + "The target was ";

    private final List<String> lines = new ArrayList<>();
    private long count;

    Listing() {}

    void add(String line) {
        if (count++ < LINES_MAX) {
            lines.add(DeadlineRecords.line(line, LINE_CHARS_MAX));
        }
    }

    /** Counts lines that are not known. */
    void addUnknown(long more) {
        count += more;
    }

    /** Returns the paragraph with the empty line before it; nothing if the list is empty. */
    String under(String heading) {
        return count == 0
                ? ""
                : PARAGRAPH
                        + heading
                        + ITEM
                        + String.join(ITEM, lines)
                        + (count > lines.size() ? ITEM + "and " + (count - lines.size()) + " more" : "");
    }

    /** Returns the paragraph that names the target at which a commit has failed; nothing if there is none. */
    static String ofTarget(String path) {
        return path.isEmpty() ? "" : TARGET + DeadlineRecords.line(path, 500);
    }

    /** Returns the target that a stored message names; null if it names none. */
    public static @Nullable String targetIn(String message) {
        int start = message.indexOf(TARGET);
        return start < 0
                ? null
                : message.substring(start + TARGET.length()).lines().findFirst().orElse(null);
    }

    /**
     * Returns the lines of all lists in a stored message, with their headings. The lists are stored nowhere else, so they are found by their
     * layout: a paragraph with indented lines.
     */
    public static List<String> linesIn(String message) {
        return Stream.of(message.split(PARAGRAPH, -1))
                .filter(paragraph -> paragraph.contains(ITEM))
                .flatMap(String::lines)
                .toList();
    }
}
