package io.revtree.internal.workflow.deadline;

import java.util.ArrayList;
import java.util.List;

/** A list in the message of a commit: its first lines, and the number of all. Two of them fit into a message. Not thread-safe. */
final class Listing {
    private static final int LINES_MAX = 30;
    private static final int LINE_CHARS_MAX = 240;

    private final List<String> lines = new ArrayList<>();
    private long count;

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
                : "\n\n" + heading + "\n  " + String.join("\n  ", lines)
                        + (count > lines.size() ? "\n  and " + (count - lines.size()) + " more" : "");
    }
}
