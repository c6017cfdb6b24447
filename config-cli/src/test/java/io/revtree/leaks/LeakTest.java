package io.revtree.leaks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.leaks.Evidence.Place;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Searches all that a {@link Tour} through every door has left behind. */
@Tag("ci")
class LeakTest {

    private static final Evidence EVIDENCE = new Evidence();

    @SuppressWarnings("NullAway.Init") // set before all tests
    private static Tour tour;

    @BeforeAll
    static void writeThroughEveryDoor(@TempDir Path folder) throws Exception {
        try (FinestLog log = new FinestLog()) {
            tour = new Tour(folder, EVIDENCE);
            tour.run();
            EVIDENCE.add(Place.LOG, "log", log.content());
        }
    }

    @ParameterizedTest
    @EnumSource
    void theSecretIsNowhere(Place place) {
        Map<String, byte[]> contents = EVIDENCE.at(place);

        assertThat(new MarkedText(Attempt.SECRET).foundIn(contents))
                .map(origin -> origin + "\n  gave " + beginning(contents.getOrDefault(origin, new byte[0])))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "METRICS")
    void theSameSearchFindsATextThatIsNotSecret(Place place) {
        assertThat(new MarkedText(Attempt.PUBLIC).foundIn(EVIDENCE.at(place))).isNotEmpty();
    }

    /** No text of a user is a tag, so the search has only the names of the metrics to find. */
    @Test
    void theMetricsThatWereSearchedCountTheCommits() {
        assertThat(new MarkedText("revtree_commit").foundIn(EVIDENCE.at(Place.METRICS)))
                .isNotEmpty();
    }

    @Test
    void theObjectsThatWereSearchedIncludeASideBranch() {
        assertThat(EVIDENCE.at(Place.OBJECTS).keySet()).anyMatch(name -> name.contains("~"));
    }

    @Test
    void revealingShowsThatEachDoorHasWrittenAllItsSecrets() {
        assertThat(tour.revealed())
                .hasSizeGreaterThan(40)
                .allSatisfy(
                        (attempt, device) -> assertThat(device).as(attempt.id()).isEqualTo(attempt.object()));
    }

    private static String beginning(byte[] content) {
        return new String(content, 0, Math.min(content.length, 300), UTF_8);
    }
}
