package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.Retention.Rule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Limits of a retention, and the union of two. */
class RetentionTest {

    private static final Instant EARLY = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant LATE = Instant.parse("2026-02-01T00:00:00Z");

    @Test
    void anAgeIsFromZeroToAThousandYears() {
        for (Duration age : List.of(Duration.ofDays(-30), Duration.ofNanos(-1), Duration.ofSeconds(Long.MAX_VALUE))) {
            assertThatThrownBy(() -> Retention.newerThan(age)).isInstanceOf(IllegalArgumentException.class);
        }
        Instant before = Instant.now();
        assertThat(Retention.newerThan(Duration.ofSeconds(5)).rule("main").since())
                .isBetween(before.minusSeconds(5), Instant.now().minusSeconds(5));
    }

    @Test
    void aNumberAndATimeAreBothKept() {
        assertThat(Retention.lastCommits(2).or(Retention.since(LATE)).rule("main"))
                .isEqualTo(new Rule(2, LATE));
        assertThat(Retention.since(LATE).or(Retention.lastCommits(2)).rule("main"))
                .isEqualTo(new Rule(2, LATE));
    }

    @Test
    void theLargerNumberAndTheEarlierTimeAreKept() {
        assertThat(Retention.lastCommits(2).or(Retention.lastCommits(5)).rule("main"))
                .isEqualTo(new Rule(5, null));
        assertThat(Retention.since(LATE).or(Retention.since(EARLY)).rule("main"))
                .isEqualTo(new Rule(1, EARLY));
        assertThat(Retention.since(EARLY).or(Retention.since(LATE)).rule("main"))
                .isEqualTo(new Rule(1, EARLY));
    }

    @Test
    void aRuleForOneBranchIsAddedToTheGeneralRule() {
        Retention own = Retention.lastCommits(2).on("b", Retention.since(LATE));
        for (Retention both : new Retention[] {
            own.or(Retention.lastCommits(7)), Retention.lastCommits(7).or(own)
        }) {
            assertThat(both.rule("b")).isEqualTo(new Rule(7, LATE));
            assertThat(both.rule("main")).isEqualTo(new Rule(7, null));
        }
        Retention other =
                Retention.since(EARLY).on("b", Retention.lastCommits(3)).on("c", Retention.lastCommits(4));
        assertThat(own.or(other).rule("b")).isEqualTo(new Rule(3, LATE));
        assertThat(own.or(other).rule("c")).isEqualTo(new Rule(4, null));
        assertThat(own.or(other).rule("main")).isEqualTo(new Rule(2, EARLY));
    }

    @Test
    void theLongerGracePeriodIsKept() {
        Retention brief = Retention.lastCommits(2).grace(Duration.ofMinutes(1));
        Retention lasting = Retention.lastCommits(3).grace(Duration.ofHours(2));
        assertThat(brief.or(lasting).grace()).isEqualTo(Duration.ofHours(2));
        assertThat(lasting.or(brief).grace()).isEqualTo(Duration.ofHours(2));
    }
}
