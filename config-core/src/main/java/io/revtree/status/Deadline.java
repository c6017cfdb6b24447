package io.revtree.status;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The time within which a commit must be confirmed, or else is rolled back. Immutable.
 *
 * @param within from a second to a day, counted from the commit
 * @param reconciler the reconciler that confirms the commit by applying it; null if only a caller does
 */
public record Deadline(Duration within, @Nullable String reconciler) {
    /** The longest time that a commit can wait, with all extensions. */
    public static final Duration LONGEST = Duration.ofDays(1);

    /**
     * Checks the time.
     *
     * @param within from a second to {@link #LONGEST}
     * @param reconciler the name of a reconciler, or null
     * @throws IllegalArgumentException if the time is shorter or longer
     */
    public Deadline {
        Objects.requireNonNull(within, "the time to confirm is null");
        if (within.compareTo(Duration.ofSeconds(1)) < 0 || within.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(
                    "the time to confirm a commit is at least 1s and at most 24h, not " + text(within));
        }
    }

    /**
     * Returns a time as messages have it, in whole seconds: {@code 10m}, {@code 1h30m}, {@code 45s}.
     *
     * @param time any duration
     * @return the text
     */
    public static String text(Duration time) {
        long seconds = Math.abs(time.toSeconds());
        return (time.isNegative() ? "-" : "")
                + (seconds >= 3600 ? seconds / 3600 + "h" : "")
                + (seconds / 60 % 60 > 0 ? seconds / 60 % 60 + "m" : "")
                + (seconds % 60 > 0 || seconds == 0 ? seconds % 60 + "s" : "");
    }
}
