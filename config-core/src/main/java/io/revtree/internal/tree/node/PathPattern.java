package io.revtree.internal.tree.node;

import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A pattern of paths: {@code *} matches one segment, {@code **} any number of them, including none. Immutable.
 *
 * <p>It is a state machine that reads a path segment by segment. Its state is the set of positions in the pattern that
 * the path can be at, stored as the bits of a long; so a pattern has at most 63 segments.
 */
public final class PathPattern {

    /** Greatest number of segments in a pattern. */
    public static final int SEGMENTS_MAX = 63;

    /** Wildcard for one segment. */
    public static final String ONE = "*";

    /** Wildcard for any number of segments, including none. */
    public static final String ANY = "**";

    private final List<String> segments;

    private PathPattern(List<String> segments) {
        this.segments = segments;
    }

    /** Parses a pattern; throws InvalidPathException as for a path, or if it is too long. */
    public static PathPattern parse(String pattern) {
        List<String> segments = ConfigPath.parse(pattern).segments();
        if (segments.size() > SEGMENTS_MAX) {
            throw new InvalidPathException(pattern, "a pattern has at most " + SEGMENTS_MAX + " segments");
        }
        return new PathPattern(
                segments.stream().map(segment -> normal(pattern, segment)).toList());
    }

    /** Returns a segment with its key in the tree's own spelling, so that equal keys are spelled alike. */
    private static String normal(String pattern, String segment) {
        if (segment.equals(ONE) || segment.equals(ANY)) {
            return segment;
        }
        if (segment.contains(ONE)) {
            throw new InvalidPathException(
                    pattern,
                    "* and ** stand for whole segments; a * within a key is written " + ConfigPath.encode(ONE));
        }
        if (segment.indexOf('%') < 0) {
            return segment;
        }
        return Arrays.stream(segment.split(",", -1))
                .map(part -> ConfigPath.encode(ConfigPath.decode(part, pattern)))
                .collect(Collectors.joining(","));
    }

    /** Returns the segments, with keys in the tree's own spelling. */
    public List<String> segments() {
        return segments;
    }

    /** Returns the positions at the start of a match: those of the root. */
    long start() {
        return skipped(1L);
    }

    /**
     * Returns the positions after one more segment, which must be spelled as {@link ConfigPath#encode} does; 0 if
     * nothing can match any more.
     */
    long advance(long positions, String segment) {
        return advance(positions, segment::equals);
    }

    /** Returns the positions after one more segment, of which it is known which texts in the pattern match it. */
    long advance(long positions, Predicate<String> matches) {
        long next = 0;
        for (long rest = positions; rest != 0; rest &= rest - 1) {
            int position = Long.numberOfTrailingZeros(rest);
            if (position == segments.size()) {
                continue;
            }
            String wanted = segments.get(position);
            if (wanted.equals(ANY)) {
                next |= 1L << position;
            } else if (wanted.equals(ONE) || matches.test(wanted)) {
                next |= 1L << (position + 1);
            }
        }
        return skipped(next);
    }

    /** Returns whether the segments read so far are a match. */
    boolean accepts(long positions) {
        return (positions & (1L << segments.size())) != 0;
    }

    /** Returns the only segment that can follow at these positions, or null if there may be several. */
    @Nullable
    String only(long positions) {
        long open = positions & ~(1L << segments.size());
        if (Long.bitCount(open) != 1) {
            return null;
        }
        String wanted = segments.get(Long.numberOfTrailingZeros(open));
        return wanted.equals(ONE) || wanted.equals(ANY) ? null : wanted;
    }

    /** Compares the segments, so patterns are equal if they are written alike, apart from the spelling of keys. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PathPattern pattern && segments.equals(pattern.segments);
    }

    @Override
    public int hashCode() {
        return segments.hashCode();
    }

    /** Returns the pattern as {@link #parse} reads it. */
    @Override
    public String toString() {
        return "/" + String.join("/", segments);
    }

    /** Adds the positions after each {@code **}, which can stand for nothing. */
    private long skipped(long positions) {
        long all = positions;
        for (int position = 0; position < segments.size(); position++) {
            if ((all & (1L << position)) != 0 && segments.get(position).equals(ANY)) {
                all |= 1L << (position + 1);
            }
        }
        return all;
    }
}
