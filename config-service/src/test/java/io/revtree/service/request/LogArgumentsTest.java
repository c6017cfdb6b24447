package io.revtree.service.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.LogQuery;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times of a log as callers type them. */
class LogArgumentsTest {

    private static final Instant NOW = Instant.parse("2026-03-10T08:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "2026-01-31, 2026-01-31T00:00:00Z, 2026-01-31T23:59:59.999999999Z",
        "2026-01-31T12:00:00.000007Z, 2026-01-31T12:00:00.000007Z, 2026-01-31T12:00:00.000007Z",
        "2026-01-31T12:00+01:00, 2026-01-31T11:00:00Z, 2026-01-31T11:00:00Z",
        "2d, 2026-03-08T08:00:00Z, 2026-03-08T08:00:00Z",
        "45m, 2026-03-10T07:15:00Z, 2026-03-10T07:15:00Z"
    })
    void aDayIsAWholeDayInUtcAndAnyOtherTimeIsAnInstant(String text, Instant since, Instant until) {
        assertThat(new LogArguments(null, List.of(), text, text).query(NOW))
                .isEqualTo(LogQuery.ALL.withSince(since).withUntil(until));
    }

    @ParameterizedTest
    @CsvSource({
        "'', 30d",
        "2 weeks ago, 30d",
        "7, 30d",
        "-1d, 30d",
        "99999999999999d, 30d",
        "2026-02-30, 2026-01-31",
        "2026-01-31 12:00, 2026-01-31T12:00:00Z",
        "2026-01-31T12:00:00, add its zone",
        "2026-01-31T12:00:00 01:00, %2B"
    })
    void aMalformedTimeIsRefusedWithARemedy(String text, String remedy) {
        assertThatThrownBy(() -> new LogArguments(null, List.of(), null, text).query(NOW))
                .isInstanceOf(RequestException.class)
                .hasMessageContainingAll("'" + text + "' is not a time for until", remedy);
    }
}
