package io.revtree.server.policy;

import io.revtree.server.BrokenAccessFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The mistakes that were found in one file. A mistake that an alias repeats counts once. Not thread-safe. */
final class Problems {

    private static final int SHOWN_MAX = 100;
    private static final int LENGTH_MAX = 1_000;
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private final Path file;
    private final Set<Problem> found = new LinkedHashSet<>();
    private int reports;

    private record Problem(int line, String text) {}

    Problems(Path file) {
        this.file = file;
    }

    /** Notes a mistake; line 0 stands for the whole file. */
    void add(int line, String text) {
        found.add(new Problem(line, text));
        reports++;
    }

    /** Returns a number that grows with each mistake, also with a repeated one. */
    int reports() {
        return reports;
    }

    /** Returns the exception that lists the mistakes by line. */
    BrokenAccessFileException exception() {
        List<String> lines = new ArrayList<>();
        found.stream()
                .sorted(Comparator.comparingInt(Problem::line))
                .limit(SHOWN_MAX)
                .forEach(each -> lines.add(shown(file + (each.line == 0 ? "" : ":" + each.line) + ": " + each.text)));
        if (found.size() > SHOWN_MAX) {
            lines.add(shown(file + ": " + (found.size() - SHOWN_MAX) + " more mistakes are not shown"));
        }
        return new BrokenAccessFileException(lines);
    }

    /** Makes a text that quotes the file fit for one line of a log or a terminal. */
    private static String shown(String text) {
        String cut = text.length() <= LENGTH_MAX
                ? text
                : text.substring(0, LENGTH_MAX / 2) + "…" + text.substring(text.length() - LENGTH_MAX / 2);
        return INVISIBLE
                .matcher(cut)
                .replaceAll(each -> "\\\\u%04x".formatted(each.group().codePointAt(0)));
    }
}
