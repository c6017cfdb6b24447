package io.revtree.cli.plan;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.revtree.cli.advice.AdviceLines;
import io.revtree.cli.format.SummaryLines;
import io.revtree.cli.terminal.Output;
import io.revtree.internal.bridge.Reach;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.text.Text;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Printer of a plan as a comment for a pull request. All texts of users stand in code blocks and code spans, where
 * nothing becomes HTML, a link, a mention or a reference to an issue.
 */
final class MarkdownPlan {

    /** The bytes of all code blocks. GitHub takes 65,536 characters, and a pipeline may add some of its own. */
    private static final int BLOCKS_BYTES_MAX = 56_000;

    private static final int LINE_CHARS_MAX = 1_000;
    private static final int NAME_CHARS_MAX = 100;
    private static final Pattern BACKTICKS = Pattern.compile("`+");

    private MarkdownPlan() {}

    static void print(PlanReport plan, List<Advice> advice, Set<AdviceCode> failOn, List<Reach> reach, Output out) {
        out.line("### Plan for " + span(plan.folder()) + " on " + span(plan.branch()));
        out.line("");
        out.line(plan.summary().substring(0, 1).toUpperCase(Locale.ROOT)
                + plan.summary().substring(1));
        List<Block> blocks = new ArrayList<>();
        if (!advice.isEmpty()) {
            blocks.add(new Block(new PlanReport.Section(
                    "Warnings",
                    lines -> advice.forEach(each -> lines.accept(
                            "! " + (each.isAnyOf(failOn) ? "STOPS THE PLAN: " : "") + AdviceLines.line(each))))));
        }
        if (!reach.isEmpty()) {
            blocks.add(new Block(new PlanReport.Section(
                    "Reach", lines -> reach.forEach(each -> lines.accept("~ " + SummaryLines.reach(each))))));
        }
        // A comment outlives the commit that has the password.
        boolean hasPassword = failOn.contains(AdviceCode.UNMARKED_SECRET)
                && advice.stream().anyMatch(each -> each.isAnyOf(Set.of(AdviceCode.UNMARKED_SECRET)));
        if (hasPassword) {
            out.line("");
            out.line("The values are left out, since one of them looks like a password.");
        } else {
            plan.sections().forEach(section -> blocks.add(new Block(section)));
        }
        share(blocks);
        blocks.forEach(block -> block.print(out));
        if (plan.changeId() != null) {
            out.line("");
            out.line("Change " + span(plan.changeId().toString()));
        }
    }

    /** Gives each block an equal share of the room, and the longer ones what the shorter ones leave. */
    private static void share(List<Block> blocks) {
        int room = BLOCKS_BYTES_MAX;
        int waiting = blocks.size();
        for (Block block : blocks.stream()
                .sorted(Comparator.comparingInt(each -> each.bytes))
                .toList()) {
            block.shrinkTo(room / waiting--);
            room -= block.bytes;
        }
    }

    private static String span(String text) {
        String shown = cut(PlanReport.visible(text), NAME_CHARS_MAX);
        String marks = "`".repeat(longestBackticks(shown) + 1);
        String blank = marks.length() > 1 ? " " : "";
        return marks + blank + shown + blank + marks;
    }

    private static String cut(String text, int charsMax) {
        return text.length() <= charsMax
                ? text
                : text.substring(0, Character.isLowSurrogate(text.charAt(charsMax)) ? charsMax - 1 : charsMax) + "…";
    }

    private static int longestBackticks(String text) {
        return BACKTICKS
                .matcher(text)
                .results()
                .mapToInt(run -> run.end() - run.start())
                .max()
                .orElse(0);
    }

    /** The first lines of a section. */
    private static final class Block {

        private final String title;
        private final List<String> lines = new ArrayList<>();
        private final BitSet isCut = new BitSet();
        private long count;
        private int bytes;

        Block(PlanReport.Section section) {
            title = section.title();
            section.lines().accept(line -> {
                count++;
                if (bytes <= BLOCKS_BYTES_MAX) {
                    String whole = PlanReport.visible(line);
                    String shown = cut(whole, LINE_CHARS_MAX);
                    isCut.set(lines.size(), whole.length() > LINE_CHARS_MAX);
                    lines.add(shown);
                    bytes += size(shown);
                }
            });
        }

        private static int size(String line) {
            return line.getBytes(UTF_8).length + 1;
        }

        void shrinkTo(int bytesMax) {
            while (bytes > bytesMax) {
                bytes -= size(lines.remove(lines.size() - 1));
            }
        }

        void print(Output out) {
            out.line("");
            out.line("#### " + title);
            out.line("");
            // Each line begins with a sign and has no line break, so none can end the block.
            out.line("```diff");
            lines.forEach(out::line);
            out.line("```");
            long shortened = isCut.get(0, lines.size()).cardinality();
            List<String> omissions = new ArrayList<>();
            if (lines.size() < count) {
                omissions.add(Text.count(count - lines.size(), "more line is", "more lines are") + " left out");
            }
            if (shortened > 0) {
                omissions.add(Text.count(shortened, "long line is", "long lines are") + " cut short");
            }
            if (!omissions.isEmpty()) {
                out.line("");
                out.line("**" + String.join(", and ", omissions) + ".** `revtree plan` without `--format` prints all.");
            }
        }
    }
}
