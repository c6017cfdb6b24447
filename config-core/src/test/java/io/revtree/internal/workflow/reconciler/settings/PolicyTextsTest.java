package io.revtree.internal.workflow.reconciler.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Rounds;
import io.revtree.internal.workflow.reconciler.plan.Ring;
import io.revtree.internal.workflow.reconciler.plan.WaveSizes;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The texts of windows and of the sizes of waves. */
class PolicyTextsTest {

    /** In 2026, Lisbon skips from 01:00 to 02:00 on 29 March, and repeats that hour on 25 October. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Sat 02:00-04:00 Europe/Lisbon        | 03-28T03:59 | 03-28T03:59
            Sat 02:00-04:00 Europe/Lisbon        | 03-28T04:00 | 04-04T01:00
            Sun 01:30-03:00 Europe/Lisbon        | 03-29T00:00 | 03-29T01:00
            Sun 01:00-02:00 Europe/Lisbon        | 03-29T00:00 | 04-05T00:00
            Sun 01:00-02:00 Europe/Lisbon        | 10-25T00:30 | 10-25T00:30
            Sun 01:00-02:00 Europe/Lisbon        | 10-25T01:30 | 10-25T01:30
            Sun 01:00-01:30 Europe/Lisbon        | 10-25T00:30 | 11-01T01:00
            Fri-Mon 22:00-06:00 UTC              | 03-31T05:59 | 03-31T05:59
            Fri-Mon 22:00-06:00 UTC              | 03-31T06:00 | 04-03T22:00
            tuesday,  TH 2:00 – 24:00 asia/tokyo | 03-31T15:00 | 04-01T17:00
            09:00-10:00 +05:30                   | 03-31T05:00 | 04-01T03:30
            """)
    void aWindowFollowsTheLocalClock(String window, String now, String opens) {
        assertThat(CallWindow.parse(window).nextOpen(Instant.parse("2026-" + now + ":00Z")))
                .isEqualTo("2026-" + opens + ":00Z");
    }

    @Test
    void sizesAreCumulativeAndRoundedUp() {
        assertThat(waves("1, 0.5%,10 %", 501)).containsExactly(1, 2, 48, 450);
        assertThat(waves("5,10%,100%", 20)).containsExactly(5, 15);
    }

    private static Stream<Integer> waves(String sizes, int targets) {
        return new WaveSizes(sizes)
                .forecast(0, Collections.nCopies(targets, Ring.UNSET).stream()).stream()
                        .map(List::size);
    }

    @Test
    void aMangledTextIsUnderstoodOrRefusedWithAnExample() {
        Random random = new Random(Long.getLong("revtree.seed", 1));
        for (int i = 0; i < Rounds.of(16_000); i++) {
            String window = mangled("Mon-Thu,Sun 22:00-01:30 Europe/Lisbon", random);
            String sizes = mangled("1,2.5%,40,100%", random);
            Instant now = Instant.ofEpochSecond(random.nextLong(4_000_000_000L));

            unlessRefused(window, () -> {
                Instant opens = CallWindow.parse(window).nextOpen(now);
                assertThat(opens)
                        .as(window)
                        .isBetween(now, now.plus(Duration.ofDays(15)))
                        .matches(CallWindow.parse(window)::isOpen);
            });
            unlessRefused(sizes, () -> assertThat(waves(sizes, 7)).as(sizes).allMatch(size -> size > 0));
        }
    }

    private static void unlessRefused(String text, Runnable check) {
        try {
            check.run();
        } catch (IllegalArgumentException e) {
            assertThat(e).as(text).hasMessageContaining("; write ");
        }
    }

    private static String mangled(String text, Random random) {
        String others = "0129,-:%. \n+e٣";
        StringBuilder result = new StringBuilder(text);
        for (int edits = random.nextInt(3); edits >= 0; edits--) {
            int at = random.nextInt(result.length());
            int other = random.nextInt(others.length());
            result.replace(at, at + random.nextInt(4), others.substring(other, other + random.nextInt(2)));
        }
        return result.toString();
    }
}
