package io.revtree.cli.plan;

import io.revtree.ChangeId;
import io.revtree.cli.terminal.Output;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A plan in words and lines, for people to read.
 *
 * @param folder the name of the folder
 * @param branch the branch that the plan is for
 * @param summary a sentence with the numbers of the plan, without any text of users
 * @param sections the parts that have lines, in the order in which they are printed
 * @param changeId the id of the change; null if there are conflicts
 */
record PlanReport(
        String folder,
        String branch,
        String summary,
        List<Section> sections,
        @Nullable ChangeId changeId) {

    /** Characters that a reader does not see, and that can begin a line or reverse the order of the others. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    /**
     * Lines of one kind.
     *
     * @param title the heading, without any text of users
     * @param lines passes on the lines, without colours
     */
    record Section(String title, Consumer<Consumer<String>> lines) {}

    /** Returns a text with the escapes of JSON in place of invisible characters. */
    static String visible(String text) {
        return INVISIBLE
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group().chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining())));
    }

    /** Prints all lines as plain text. */
    void print(Output out) {
        for (Section section : sections) {
            out.line(out.style().heading(section.title() + ":"));
            section.lines().accept(line -> out.line(colored(visible(line), out)));
            out.line("");
        }
        out.line("Plan for " + visible(folder) + " on " + visible(branch) + ": " + summary);
    }

    private static String colored(String line, Output out) {
        return switch (line.charAt(0)) {
            case '+' -> out.style().added(line);
            case '-' -> out.style().removed(line);
            case '!' -> out.style().conflict(line);
            default -> line;
        };
    }
}
