package io.revtree.reconciler.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This build and release 0.5 get the same histories; see docs/maintainers/fault-tests.md. */
@Tag("ci")
class DifferentialTest {

    private static final String EARLIER_ADAPTER = "Release05Adapter";
    private static final int STEPS_SHOWN = 12;

    @Test
    void thisBuildMakesTheCallsAndStoresTheRowsOfRelease05(@TempDir Path folder) throws Exception {
        Long first = Long.getLong("revtree.seed");
        int count = Integer.getInteger("revtree.differential.seeds", first == null ? Rounds.of(96) : 1);
        long from = first == null ? 1 : first;
        try (IsolatedBuild earlier = IsolatedBuild.release(
                        Files.createDirectory(folder.resolve("earlier")), "0.5", EARLIER_ADAPTER);
                IsolatedBuild current = IsolatedBuild.current(Files.createDirectory(folder.resolve("current")))) {
            LongFunction<List<String>> expected = earlier.script(EARLIER_ADAPTER);
            LongFunction<List<String>> actual = current.script("CurrentAdapter");
            long compared = 0;
            long played = 0;
            for (long seed = from; seed < from + count; seed++) {
                long same = seed;
                CompletableFuture<List<String>> ofRelease =
                        CompletableFuture.supplyAsync(() -> expected.apply(same), Thread.ofPlatform()::start);
                List<String> lines = actual.apply(seed);
                String difference = difference(seed, ofRelease.join(), lines);
                int equal = equalLines(ofRelease.join(), lines);
                if (difference != null && !differsForNewTargets(ofRelease.join(), lines, equal)) {
                    throw new AssertionError(difference);
                }
                compared += steps(lines.subList(0, equal));
                played += steps(lines);
                assertThat(lines)
                        .as("the history of the seed %d", seed)
                        .anyMatch(line -> line.startsWith("    row of push"));
            }
            System.out.printf("Compared with release 0.5: %d of %d steps%n", compared, played);
        }
    }

    private static long steps(List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(HistoryTranscript.STEP))
                .count();
    }

    /** Returns whether the release has {@link HistoryTranscript#NEW_TARGETS} in the step of a line or the one before, and nothing has crashed. */
    private static boolean differsForNewTargets(List<String> expected, List<String> actual, int index) {
        long differing = steps(expected.subList(0, index));
        long step = 0;
        boolean isMarked = false;
        for (String line : expected) {
            step += line.startsWith(HistoryTranscript.STEP) ? 1 : 0;
            isMarked |= line.equals(HistoryTranscript.NEW_TARGETS) && (step == differing || step == differing - 1);
        }
        return isMarked && actual.stream().noneMatch(line -> line.startsWith(HistoryTranscript.CRASH));
    }

    private static int equalLines(List<String> expected, List<String> actual) {
        int index = 0;
        while (index < expected.size()
                && expected.get(index).equals(line(actual, index))
                && !expected.get(index).startsWith(HistoryTranscript.CRASH)) {
            index++;
        }
        return index;
    }

    /** Describes the first line that differs, or a crash; returns null if there is neither. */
    static @Nullable String difference(long seed, List<String> expected, List<String> actual) {
        int index = equalLines(expected, actual);
        if (index == expected.size() && index == actual.size()) {
            return null;
        }
        Deque<String> before = new ArrayDeque<>();
        for (int i = index - 1, steps = 0; i > 0 && steps < STEPS_SHOWN; i--) {
            String line = expected.get(i);
            if (steps == 0 || line.startsWith(HistoryTranscript.STEP) || line.startsWith(HistoryTranscript.ACTION)) {
                before.push(line);
            }
            steps += line.startsWith(HistoryTranscript.STEP) ? 1 : 0;
        }
        String step = before.stream()
                .filter(line -> line.startsWith(HistoryTranscript.STEP))
                .reduce("the start", (older, newer) -> newer);
        return "-Drevtree.seed=" + seed + " differs in " + step + "\n" + expected.get(0) + "\n"
                + String.join("\n", before) + "\nrelease 0.5:\n" + line(expected, index) + "\nthis build:\n"
                + line(actual, index) + "\n" + place(line(expected, index), line(actual, index));
    }

    /** Returns the surroundings of the first character that differs, since a row can fill several lines of a screen. */
    private static String place(String expected, String actual) {
        int start = Math.max(0, Arrays.mismatch(expected.toCharArray(), actual.toCharArray()) - 30);
        return Stream.of(expected, actual)
                .map(line -> "…" + line.substring(start, Math.min(line.length(), start + 100)))
                .collect(Collectors.joining("\n"));
    }

    private static String line(List<String> lines, int index) {
        return index < lines.size() ? lines.get(index) : "(the end)";
    }
}
