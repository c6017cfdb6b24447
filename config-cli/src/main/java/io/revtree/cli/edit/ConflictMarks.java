package io.revtree.cli.edit;

import io.revtree.cli.format.LineDiff;
import io.revtree.cli.terminal.CommandFault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Text with conflicts in place: both versions of each place, between marks like those of Git. The text can have any
 * format, because the places are found by comparing the versions line by line.
 */
final class ConflictMarks {

    private static final String OURS = "<<<<<<< ";
    private static final String BETWEEN = "=======";
    private static final String THEIRS = ">>>>>>> ";

    /** Lines of the text that have another version: those from {@code begin} to the one before {@code end}. */
    private record Hunk(Set<String> places, int begin, int end, List<String> other) {}

    private ConflictMarks() {}

    /**
     * Returns the text with all conflicts. Conflicts in adjacent lines share their marks.
     *
     * @param places the names of the conflicts
     * @param version returns the text in which the given conflicts have the user's version, and all others have that of
     *     the branch
     * @param branch the name of the branch
     */
    static String mark(List<String> places, Function<Set<String>, String> version, String branch) {
        List<String> text = version.apply(Set.of()).lines().toList();
        List<Hunk> hunks = new ArrayList<>();
        for (String place : places) {
            Hunk hunk = hunk(Set.of(place), text, version);
            for (Hunk other = adjacent(hunk, hunks); other != null; other = adjacent(hunk, hunks)) {
                hunks.remove(other);
                Set<String> both = new TreeSet<>(hunk.places);
                both.addAll(other.places);
                hunk = hunk(both, text, version);
            }
            hunks.add(hunk);
        }
        hunks.sort(Comparator.comparingInt(Hunk::begin));
        // Where many lines are alike, changes can seem to be at other places than they are. One hunk is always right.
        Hunk all = hunk(new TreeSet<>(places), text, version);
        if (!replace(text, hunks, Hunk::other).equals(replace(text, List.of(all), Hunk::other))) {
            hunks = List.of(all);
        }
        return String.join("\n", replace(text, hunks, hunk -> {
            List<String> marked = new ArrayList<>();
            marked.add(OURS + branch + ": " + String.join(", ", hunk.places));
            marked.addAll(text.subList(hunk.begin, hunk.end));
            marked.add(BETWEEN);
            marked.addAll(hunk.other);
            marked.add(THEIRS + "your edit");
            return marked;
        }));
    }

    /** Returns the text with other lines in place of each hunk. */
    private static List<String> replace(List<String> text, List<Hunk> hunks, Function<Hunk, List<String>> lines) {
        List<String> replaced = new ArrayList<>();
        int next = 0;
        for (Hunk hunk : hunks) {
            replaced.addAll(text.subList(next, hunk.begin));
            replaced.addAll(lines.apply(hunk));
            next = hunk.end;
        }
        replaced.addAll(text.subList(next, text.size()));
        return replaced;
    }

    /**
     * Checks that the user has decided all conflicts.
     *
     * @throws CommandFault if there are marks
     */
    static void checkDecided(String text) {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.startsWith(OURS) || line.equals(BETWEEN) || line.startsWith(THEIRS)) {
                throw new CommandFault("line " + (i + 1)
                        + " is a conflict marker; keep one of the two versions, and delete the three markers");
            }
        }
    }

    /** Returns the lines that differ between the text and its version with some places as the user has them. */
    private static Hunk hunk(Set<String> places, List<String> text, Function<Set<String>, String> version) {
        List<String> other = version.apply(places).lines().toList();
        List<LineDiff.Run> runs = LineDiff.between(text, other);
        if (runs.isEmpty()) {
            return new Hunk(places, text.size(), text.size(), List.of());
        }
        LineDiff.Run all = runs.get(0).through(runs.get(runs.size() - 1));
        return new Hunk(places, all.oldBegin(), all.oldEnd(), other.subList(all.newBegin(), all.newEnd()));
    }

    /** Returns a hunk that overlaps with another one, or follows on it without a line between; null if there is none. */
    private static @Nullable Hunk adjacent(Hunk hunk, List<Hunk> others) {
        return others.stream()
                .filter(other -> hunk.begin <= other.end && other.begin <= hunk.end)
                .findFirst()
                .orElse(null);
    }
}
