package io.revtree.internal.workflow.reconciler.plan;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The cumulative sizes of waves, such as {@code 1,10%,100%}. Immutable. */
public final class WaveSizes {

    /** The limit on the waves of a forecast. A list has at most one size less, since the rest is a last wave. */
    private static final int WAVES_MAX = 100;

    static final long UNLIMITED = Long.MAX_VALUE / 2;

    private static final Pattern SIZE = Pattern.compile("(\\d{1,9})|(\\d{1,3}(?:\\.\\d{1,6})?) ?%");

    private record Size(BigDecimal amount, boolean isShare) {

        long of(long targets) {
            return (isShare ? amount.multiply(BigDecimal.valueOf(targets)) : amount)
                    .setScale(0, RoundingMode.CEILING)
                    .longValue();
        }
    }

    private final List<Size> sizes = new ArrayList<>();

    /**
     * Reads a list of sizes.
     *
     * @throws IllegalArgumentException if it is malformed, or if its numbers or its percentages do not grow
     */
    public WaveSizes(String text) {
        String[] parts = text.split(",", -1);
        if (parts.length >= WAVES_MAX) {
            throw refusal("there are more than " + (WAVES_MAX - 1) + " sizes");
        }
        Stream.of(parts).map(String::strip).forEach(this::add);
    }

    private void add(String text) {
        Matcher number = SIZE.matcher(text);
        if (!number.matches()) {
            throw refusal("'" + text + "' is neither a number of targets nor a percentage");
        }
        boolean isShare = number.group(1) == null;
        BigDecimal amount = isShare ? new BigDecimal(number.group(2)).movePointLeft(2) : new BigDecimal(text);
        if (amount.signum() == 0 || (isShare && amount.compareTo(BigDecimal.ONE) > 0)) {
            throw refusal("a wave cannot have the size " + text);
        }
        if (sizes.stream().anyMatch(earlier -> earlier.isShare == isShare && earlier.amount.compareTo(amount) >= 0)) {
            throw refusal("each size includes the waves before it, so " + text + " must be larger");
        }
        sizes.add(new Size(amount, isShare));
    }

    private static IllegalArgumentException refusal(String problem) {
        return new IllegalArgumentException(problem + "; write growing sizes such as 1,10%,100%");
    }

    /** Returns how many of the waiting targets the next wave may have; {@link #UNLIMITED} if it is the last one. */
    long room(long passed, long waiting) {
        for (Size size : sizes) {
            long end = size.of(passed + waiting);
            if (end > passed) {
                return end - passed < waiting ? end - passed : UNLIMITED;
            }
        }
        return UNLIMITED;
    }

    /** Returns the position, from 1, of the size that applies after some of all targets have passed. The rest follows the last size. */
    public int position(long passed, long all) {
        int index = 0;
        while (index < sizes.size() && sizes.get(index).of(all) <= passed) {
            index++;
        }
        return index + 1;
    }

    /**
     * Returns the fewest waves in which a change can reach the waiting targets, each wave as the rings of its targets. The hundredth has all
     * the rest.
     */
    public List<List<Ring>> forecast(long passed, Stream<Ring> waiting) {
        List<Ring> rings = waiting.sorted().toList();
        List<List<Ring>> waves = new ArrayList<>();
        for (int from = 0; from < rings.size(); ) {
            long room = room(passed + from, rings.size() - from);
            int to = waves.size() == WAVES_MAX - 1 ? rings.size() : from + 1;
            while (to < rings.size() && to - from < room && rings.get(to).equals(rings.get(from))) {
                to++;
            }
            waves.add(rings.subList(from, to));
            from = to;
        }
        return waves;
    }
}
