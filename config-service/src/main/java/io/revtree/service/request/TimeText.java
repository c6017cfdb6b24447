package io.revtree.service.request;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parser of times as people type them: a day in UTC, a time with its zone, or an age such as {@code 30d}. */
public final class TimeText {

    /** The forms of a time, for messages. */
    public static final String FORMS =
            "a day such as 2026-01-31, a time such as 2026-01-31T12:00:00Z, or an age such as 30d (days)";

    private static final Pattern SUM = Pattern.compile("(\\d+[dhm])((?:\\d+[hms]){1,3})");

    private TimeText() {}

    /**
     * Parses a whole number of days, hours, minutes or seconds, such as {@code 30d}, or a sum as messages print it: {@code 1h30m}.
     *
     * @throws NumberFormatException if the text is something else
     */
    public static Duration duration(String text) {
        try {
            Matcher sum = SUM.matcher(text);
            if (sum.matches()) {
                return duration(sum.group(1)).plus(duration(sum.group(2)));
            }
            long number = Long.parseLong(text.substring(0, Math.max(0, text.length() - 1)));
            return switch (text.charAt(text.length() - 1)) {
                case 'd' -> Duration.ofDays(number);
                case 'h' -> Duration.ofHours(number);
                case 'm' -> Duration.ofMinutes(number);
                case 's' -> Duration.ofSeconds(number);
                default -> throw new NumberFormatException(text);
            };
        } catch (ArithmeticException e) {
            throw new NumberFormatException(text);
        }
    }

    /** Returns whether a text begins like a day, so that it is not an age. */
    public static boolean isDate(String text) {
        return text.matches("\\d{4}-.*");
    }

    /**
     * Parses a day, or a time with its zone.
     *
     * @param timeOfDay the time in UTC that a day stands for
     * @throws DateTimeException if the text is something else
     */
    public static Instant date(String text, LocalTime timeOfDay) {
        if (!text.contains("T")) {
            return LocalDate.parse(text).atTime(timeOfDay).toInstant(ZoneOffset.UTC);
        }
        boolean hasSeconds = text.matches(".*T\\d\\d:\\d\\d:.*");
        return hasSeconds ? Instant.parse(text) : OffsetDateTime.parse(text).toInstant();
    }

    /**
     * Returns a duration as {@link #duration} parses it, in the largest unit up to hours that keeps it whole.
     *
     * @param time the duration; parts of a second are dropped
     * @return a text such as {@code 90m}
     */
    public static String of(Duration time) {
        long seconds = time.toSeconds();
        return seconds % 3600 == 0 ? seconds / 3600 + "h" : seconds % 60 == 0 ? seconds / 60 + "m" : seconds + "s";
    }
}
