package io.revtree.internal.tree.pattern;

import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A pattern of paths: {@code *} matches one segment, {@code **} any number of them, including none. Immutable.
 *
 * <p>A {@link PatternState} matches it against paths.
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

    /** Returns whether a text has a wildcard as one of its segments. */
    public static boolean hasWildcard(String path) {
        return ConfigPath.parse(path).segments().stream()
                .anyMatch(segment -> segment.equals(ONE) || segment.equals(ANY));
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

    /** Returns the state of the root for this pattern alone. */
    public PatternState<PathPattern> start() {
        return PatternTrie.of(List.of(this)).start();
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
}
