package io.revtree.internal.workflow.rollout;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The cumulative sizes of waves, such as {@code 1,10%,100%}. Immutable. */
public final class WaveSizes {

    /** Most waves of one roll-out, whose numbers each transaction writes. The targets beyond them join the next roll-out. */
    public static final int WAVES_MAX = 100;

    private static final Pattern SIZE = Pattern.compile("(\\d{1,9})|(\\d{1,3}(?:\\.\\d{1,6})?) ?%");

    private record Size(BigDecimal amount, boolean isShare) {

        int of(int targets) {
            return (isShare ? amount.multiply(BigDecimal.valueOf(targets)) : amount)
                    .setScale(0, RoundingMode.CEILING)
                    .intValue();
        }
    }

    private final List<Size> sizes = new ArrayList<>();

    /**
     * Reads a list of sizes.
     *
     * @throws IllegalArgumentException if it is malformed, or does not grow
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

    /** Returns the numbers of targets after which a wave ends. A size that is not above the earlier ones makes no wave. */
    public NavigableSet<Integer> ends(int targets) {
        NavigableSet<Integer> ends = new TreeSet<>();
        int end = 0;
        for (Size size : sizes) {
            end = Math.max(end, size.of(targets));
            ends.add(end);
        }
        return ends;
    }
}
