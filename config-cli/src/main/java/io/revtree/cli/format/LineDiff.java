package io.revtree.cli.format;

import io.revtree.internal.util.align.CommonSubsequence;
import java.util.ArrayList;
import java.util.List;

/** Comparison of two indented texts, line by line. */
public final class LineDiff {

    /**
     * Adjacent lines that differ. Each side runs from its begin to the line before its end, counted from 0.
     *
     * @param oldBegin the first removed line
     * @param oldEnd the end of the removed lines
     * @param newBegin the first added line
     * @param newEnd the end of the added lines
     */
    public record Run(int oldBegin, int oldEnd, int newBegin, int newEnd) {

        /** Returns the run from the beginning of this one to the end of a later one. */
        public Run through(Run later) {
            return new Run(oldBegin, later.oldEnd, newBegin, later.newEnd);
        }

        private Run shifted(int lines) {
            return new Run(oldBegin + lines, oldEnd + lines, newBegin + lines, newEnd + lines);
        }
    }

    private LineDiff() {}

    /** Returns the runs that turn one text into another, in order. */
    public static List<Run> between(List<String> before, List<String> after) {
        int[] partners = CommonSubsequence.of(before, after);
        List<Run> runs = new ArrayList<>();
        int oldNext = 0;
        int newNext = 0;
        for (int line = 0; line <= before.size(); line++) {
            int partner = line == before.size() ? after.size() : partners[line];
            if (partner != CommonSubsequence.NONE) {
                if (line > oldNext || partner > newNext) {
                    runs.add(new Run(oldNext, line, newNext, partner));
                }
                oldNext = line + 1;
                newNext = partner + 1;
            }
        }
        for (int i = 0; i < runs.size(); i++) {
            int first = i == 0 ? 0 : runs.get(i - 1).oldEnd;
            int last = i == runs.size() - 1 ? before.size() : runs.get(i + 1).oldBegin;
            runs.set(i, outermost(runs.get(i), before, after, first, last));
        }
        return runs;
    }

    /**
     * Moves a run that only adds or only removes lines. If the lines around it are alike, as those of two elements are, the same
     * text can be made in several ways; the clearest one begins with the least indented line.
     *
     * @param first the earliest old line at which it may begin
     * @param last the latest old line at which it may end
     */
    private static Run outermost(Run run, List<String> before, List<String> after, int first, int last) {
        boolean isAddition = run.oldBegin == run.oldEnd;
        if (!isAddition && run.newBegin != run.newEnd) {
            return run;
        }
        List<String> lines = isAddition ? after : before;
        int begin = isAddition ? run.newBegin : run.oldBegin;
        int end = isAddition ? run.newEnd : run.oldEnd;
        int shift = 0;
        while (run.oldEnd + shift < last && lines.get(begin + shift).equals(lines.get(end + shift))) {
            shift++;
        }
        int best = shift;
        while (run.oldBegin + shift > first && lines.get(begin + shift - 1).equals(lines.get(end + shift - 1))) {
            shift--;
            if (indentation(lines.get(begin + shift)) < indentation(lines.get(begin + best))) {
                best = shift;
            }
        }
        return run.shifted(best);
    }

    private static int indentation(String line) {
        return line.length() - line.stripLeading().length();
    }
}
