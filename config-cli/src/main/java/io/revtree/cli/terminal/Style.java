package io.revtree.cli.terminal;

import io.revtree.internal.proto.value.ChangeLines;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Colours and time format of the output of commands. A person at a terminal gets colours and relative times; pipes and
 * files get plain text. Immutable.
 */
public final class Style implements ChangeLines.Highlighter {

    /** Style without colours and relative times. */
    static final Style PLAIN = new Style(false, null);

    private final boolean colored;
    private final @Nullable Instant now;

    /** The values of the option {@code --color}. */
    public enum Coloring {
        ALWAYS,
        NEVER,
        AUTO
    }

    private enum Unit {
        YEAR(Duration.ofDays(365)),
        MONTH(Duration.ofDays(30)),
        DAY(Duration.ofDays(1)),
        HOUR(Duration.ofHours(1)),
        MINUTE(Duration.ofMinutes(1)),
        SECOND(Duration.ofSeconds(1));

        private final Duration length;

        Unit(Duration length) {
            this.length = length;
        }
    }

    private Style(boolean colored, @Nullable Instant now) {
        this.colored = colored;
        this.now = now;
    }

    /** Returns the style for the results of a command. */
    public static Style of(Terminal terminal, Coloring coloring) {
        boolean auto = terminal.hasReader()
                && terminal.environment().getOrDefault("NO_COLOR", "").isEmpty();
        return new Style(
                coloring == Coloring.ALWAYS || (coloring == Coloring.AUTO && auto),
                terminal.hasReader() ? Instant.now() : null);
    }

    @Override
    public String added(String text) {
        return colored("32", text);
    }

    @Override
    public String removed(String text) {
        return colored("31", text);
    }

    /** Returns a text in the colour of commit ids. */
    public String id(String text) {
        return colored("33", text);
    }

    @Override
    public String place(String text) {
        return colored("36", text);
    }

    /** Returns a text in bold. */
    public String heading(String text) {
        return colored("1", text);
    }

    /** Returns a text in the colour of conflicts. */
    public String conflict(String text) {
        return colored("1;31", text);
    }

    private String colored(String code, String text) {
        return colored ? "\u001b[" + code + "m" + text + "\u001b[m" : text;
    }

    /** Returns a moment as a column of a line: relative to now for a person, otherwise exact. */
    public String time(Instant time) {
        String age = age(time);
        return age == null ? time.toString() : age;
    }

    /** Returns whether a person reads the results at a terminal. */
    public boolean isForReader() {
        return now != null;
    }

    /** Returns how long ago a moment was, as {@code 3 minutes ago}; null in plain text. */
    public @Nullable String age(Instant time) {
        return now == null ? null : age(Duration.between(time, now));
    }

    /** Returns a past or future moment for a sentence: {@code 3 minutes ago} or {@code in 20 seconds} for a person, otherwise exact. */
    public String moment(Instant time) {
        if (now == null) {
            return "at " + time.truncatedTo(ChronoUnit.SECONDS);
        }
        // The command may have waited for minutes since this style was made.
        return moment(Duration.between(time, Instant.now()));
    }

    /** Returns a moment by its age, which is negative in the future. */
    static String moment(Duration age) {
        return age.isNegative() ? inWords(age.negated(), "in %s", "now") : age(age);
    }

    static String age(Duration age) {
        return inWords(age, "%s ago", "just now");
    }

    /** Returns a time in the largest unit of which there are at least two. */
    private static String inWords(Duration time, String format, String ifShorter) {
        for (Unit unit : Unit.values()) {
            long count = time.dividedBy(unit.length);
            if (count >= 2) {
                return format.formatted(count + " " + unit.name().toLowerCase(Locale.ROOT) + "s");
            }
        }
        return ifShorter;
    }
}
