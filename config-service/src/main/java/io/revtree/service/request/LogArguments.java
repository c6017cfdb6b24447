package io.revtree.service.request;

import io.revtree.LogQuery;
import io.revtree.Retention;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalTime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of {@code log} as a caller has typed them. Times have the forms of {@link TimeText}.
 *
 * @param path the place that the commits must have changed; null for all commits
 * @param authors parts of the names of authors; empty for all
 * @param since the earliest time; a day counts from its beginning
 * @param until the latest time; a day counts to its end
 */
public record LogArguments(
        @Nullable String path,
        List<String> authors,
        @Nullable String since,
        @Nullable String until) {

    /** Greatest number of authors, since each one is compared with each commit. */
    private static final int AUTHORS_MAX = 100;

    /**
     * Returns the query.
     *
     * @param now the time from which ages count back
     * @throws RequestException if a time is malformed, the period ends before it begins, or there are too many authors
     */
    public LogQuery query(Instant now) {
        if (authors.size() > AUTHORS_MAX) {
            throw RequestException.malformed("give at most " + AUTHORS_MAX + " authors, not " + authors.size());
        }
        Instant earliest = since == null ? null : time("since", since, LocalTime.MIN, now);
        Instant latest = until == null ? null : time("until", until, LocalTime.MAX, now);
        if (earliest != null && latest != null && earliest.isAfter(latest)) {
            throw RequestException.malformed(
                    "since " + since + " is later than until " + until + ", so no commit can match; swap them");
        }
        return new LogQuery(path, authors, earliest, latest, null, null);
    }

    private static Instant time(String name, String text, LocalTime timeOfDay, Instant now) {
        try {
            return TimeText.isDate(text)
                    ? TimeText.date(text, timeOfDay)
                    : now.minus(Retention.checkAge(TimeText.duration(text)));
        } catch (DateTimeException | IllegalArgumentException e) {
            throw RequestException.malformed("'" + text + "' is not a time for " + name + "; " + remedy(text));
        }
    }

    private static String remedy(String text) {
        if (text.matches(".*T[\\d:.]+ \\d\\d:\\d\\d")) {
            return "in a URL, write the + of its zone as %2B";
        }
        return text.matches(".*\\dT[\\d:.]+")
                ? "add its zone: Z for UTC, or an offset such as +01:00"
                : "give " + TimeText.FORMS + ", 12h (hours) or 45m (minutes)";
    }
}
