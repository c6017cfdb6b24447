package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CapturedLog;
import io.revtree.ConfigRoot;
import io.revtree.campus.Switch;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Options that replace those of an earlier start, and options that leave a fleet unguarded. */
@Isolated("other tests log the same warnings")
class StoredOptionsTest extends Campuses {

    @Test
    void aReplacementNamesEachDifferenceAndTheStatusShowsTheResult() {
        ConfigRoot root = create(1);
        push(root).waves("1").window("Sat 02:00-04:00 UTC").registerForAgents(List.of("/profiles"), true);
        String before = status(root).options();
        Runnable replacement =
                () -> push(root).waves("1,50%").pauseAfterFailures(3).registerForAgents(List.of("/profiles"), false);

        assertThat(logOf(replacement))
                .contains(
                        "DROPS --refs, DROPS --window 'Sat 02:00-04:00 UTC', adds --pause-after 3, changes --waves 1 to 1,50%. They were: "
                                + before);
        assertThat(logOf(replacement)).doesNotContain("replaces");
        assertThat(status(root).options())
                .isEqualTo(
                        "--agents --read /profiles --concurrency 16 --timeout 2m --backoff 1s,5m --pause-after 3 --waves 1,50% --soak 0s --tolerate 0 --wave-timeout 10m");
    }

    @Test
    void aWindowThatEndsWhenItBeginsIsAnnouncedAsOpen() {
        ConfigRoot root = create(1);

        assertThat(logOf(
                        () -> push(root).waves("1").window("Fri 2:00-02:00 UTC").registerForAgents(List.of(), false)))
                .contains("OPEN for 24 hours");
        assertThat(logOf(() ->
                        push(root).waves("1").window("Fri 00:00-24:00 UTC").registerForAgents(List.of(), false)))
                .doesNotContain("OPEN");
    }

    @Test
    void aStartSaysIfNothingStopsAFailingChange() {
        ConfigRoot root = create(1);

        assertThat(logOf(() -> start(root).close())).contains("still sent to all its targets");
        assertThat(logOf(() -> {
                    start(push(root).pauseAfterFailures(2), target -> {}).close();
                    start(push(root).waves("1"), target -> {}).close();
                    start(root).close();
                }))
                .doesNotContain("still sent");
    }

    @ParameterizedTest
    @CsvSource({
        "/sites/typo/switches/*, /sites/typo",
        "/sites/*/switches/typo, /sites/*/switches/typo",
        "/sites/a/switches/*,",
        "/sites/*/switches/*,"
    })
    void aStartNamesAKeyOfThePatternThatMatchesNoNode(String pattern, @Nullable String missing) {
        ConfigRoot root = create(1);
        root.remove(path("s0"));

        String log = logOf(
                () -> Reconciler.builder(root, "push", pattern, Switch.class).registerForAgents(List.of(), false));

        assertThat(log).contains(missing == null ? "" : "no node matches " + missing + ",");
        assertThat(log.contains("no node matches")).isEqualTo(missing != null);
    }

    @ParameterizedTest
    @CsvSource({"9, 9, true", "12, 6, true", "12, 5, false", "2, 1, false"})
    void aLargeRemovalBelowTheBrakeIsLogged(int targets, int removed, boolean isLogged) {
        ConfigRoot root = create(targets);
        start(root);
        arrived(root);

        String log = logOf(() -> {
            root.transactVoid(edits -> IntStream.range(0, removed).forEach(i -> edits.remove(path("s" + i))));
            arrived(root);
        });
        assertThat(log.contains(removed + " of " + targets + " targets are being removed"))
                .as(log)
                .isEqualTo(isLogged);
    }

    private static String logOf(Runnable action) {
        try (CapturedLog log = new CapturedLog()) {
            action.run();
            return log.text();
        }
    }
}
