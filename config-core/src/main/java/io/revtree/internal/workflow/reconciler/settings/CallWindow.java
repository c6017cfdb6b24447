package io.revtree.internal.workflow.reconciler.settings;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The weekly hours in which calls may begin, by the wall clock of a time zone. Immutable. */
public final class CallWindow {

    /** The window of a policy without one. */
    private static final CallWindow ALWAYS = new CallWindow(
            EnumSet.allOf(DayOfWeek.class), LocalTime.MIDNIGHT, LocalTime.MIDNIGHT, ZoneOffset.UTC, false);

    private static final int CHARS_MAX = 200;
    private static final Pattern FORM = Pattern.compile("(\\D*)(\\d?\\d):(\\d\\d) ?- ?(\\d?\\d):(\\d\\d) (\\S+)");

    private final Set<DayOfWeek> days;
    private final LocalTime from;
    private final LocalTime to;
    private final ZoneId zone;
    private final boolean looksEmpty;

    private CallWindow(Set<DayOfWeek> days, LocalTime from, LocalTime to, ZoneId zone, boolean looksEmpty) {
        this.days = days;
        this.from = from;
        this.to = to;
        this.zone = zone;
        this.looksEmpty = looksEmpty;
    }

    /**
     * Reads a text such as {@code Mon-Thu,Sat 22:00-04:00 Europe/Lisbon}; an empty one is always open.
     *
     * @throws IllegalArgumentException for other texts
     */
    public static CallWindow parse(String text) {
        if (text.isEmpty()) {
            return ALWAYS;
        }
        Matcher parts =
                FORM.matcher(text.replace('–', '-').replaceAll("[\\h\\v]+", " ").strip());
        if (text.length() > CHARS_MAX || !parts.matches()) {
            throw refusal("a window has its days, its hours and a time zone");
        }
        return new CallWindow(
                days(parts.group(1)),
                time(parts.group(2), parts.group(3)),
                time(parts.group(4), parts.group(5)),
                zone(parts.group(6)),
                Integer.parseInt(parts.group(2) + parts.group(3)) == Integer.parseInt(parts.group(4) + parts.group(5)));
    }

    private static Set<DayOfWeek> days(String text) {
        if (text.isEmpty()) {
            return ALWAYS.days;
        }
        Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
        for (String range : text.split(",", -1)) {
            String[] ends = range.split("-", 2);
            DayOfWeek last = day(ends[ends.length - 1].strip());
            Stream.iterate(day(ends[0].strip()), day -> day != last, day -> day.plus(1))
                    .forEach(days::add);
            days.add(last);
        }
        return days;
    }

    private static DayOfWeek day(String name) {
        return Stream.of(DayOfWeek.values())
                .filter(day -> name.length() >= 2 && day.name().startsWith(name.toUpperCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> refusal("'" + name + "' is not a day of the week"));
    }

    private static LocalTime time(String hour, String minute) {
        try {
            return (hour + minute).equals("2400")
                    ? LocalTime.MIDNIGHT
                    : LocalTime.of(Integer.parseInt(hour), Integer.parseInt(minute));
        } catch (DateTimeException e) {
            throw refusal(hour + ":" + minute + " is not a time of day");
        }
    }

    private static ZoneId zone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            return ZoneId.getAvailableZoneIds().stream()
                    .filter(name::equalsIgnoreCase)
                    .map(ZoneId::of)
                    .findFirst()
                    .orElseThrow(() -> refusal("'" + name + "' is not a time zone"));
        }
    }

    private static IllegalArgumentException refusal(String problem) {
        return new IllegalArgumentException(
                problem + "; write 'Sat 02:00-04:00 Europe/Lisbon' or 'Mon-Thu,Sun 22:00-06:00 UTC'");
    }

    /** Returns whether its two times are written alike, which means a whole day. */
    public boolean looksEmpty() {
        return looksEmpty;
    }

    public boolean isOpen(Instant now) {
        return nextOpen(now).equals(now);
    }

    /** Returns the first moment at or after a given one at which the window is open. */
    public Instant nextOpen(Instant now) {
        for (LocalDate day = LocalDate.ofInstant(now, zone).minusDays(1); ; day = day.plusDays(1)) {
            Instant opens = reaching(day.atTime(from));
            Instant closes = reaching(day.plusDays(to.isAfter(from) ? 0 : 1).atTime(to));
            if (days.contains(day.getDayOfWeek()) && closes.isAfter(opens) && closes.isAfter(now)) {
                return opens.isAfter(now) ? opens : now;
            }
        }
    }

    /** Returns the first moment at which the wall clock shows a time, or has skipped it. */
    private Instant reaching(LocalDateTime time) {
        ZoneOffsetTransition change = zone.getRules().getTransition(time);
        return change != null && change.isGap()
                ? change.getInstant()
                : time.atZone(zone).toInstant();
    }
}
