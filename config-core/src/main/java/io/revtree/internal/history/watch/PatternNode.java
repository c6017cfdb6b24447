package io.revtree.internal.history.watch;

import io.revtree.internal.tree.node.PathPattern;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Node of a trie of patterns: a prefix that they share. For one thread at a time. */
final class PatternNode {

    private final boolean isDoubleStar;
    private final Map<String, PatternNode> literals = new HashMap<>();
    private @Nullable PatternNode star;
    private @Nullable PatternNode doubleStar;

    /** The pattern that ends at this node. */
    @Nullable
    WatchedPattern pattern;

    /**
     * Creates an empty node.
     *
     * @param isDoubleStar whether the prefix ends with {@code **}, which can match further segments
     */
    PatternNode(boolean isDoubleStar) {
        this.isDoubleStar = isDoubleStar;
    }

    @Nullable
    PatternNode child(String segment) {
        return switch (segment) {
            case PathPattern.ONE -> star;
            case PathPattern.ANY -> doubleStar;
            default -> literals.get(segment);
        };
    }

    PatternNode childOrNew(String segment) {
        return switch (segment) {
            case PathPattern.ONE -> {
                PatternNode child = star == null ? new PatternNode(false) : star;
                star = child;
                yield child;
            }
            case PathPattern.ANY -> {
                PatternNode child = doubleStar == null ? new PatternNode(true) : doubleStar;
                doubleStar = child;
                yield child;
            }
            default -> literals.computeIfAbsent(segment, absent -> new PatternNode(false));
        };
    }

    void removeChild(String segment) {
        switch (segment) {
            case PathPattern.ONE -> star = null;
            case PathPattern.ANY -> doubleStar = null;
            default -> literals.remove(segment);
        }
    }

    boolean isEmpty() {
        return pattern == null && star == null && doubleStar == null && literals.isEmpty();
    }

    /** Adds this node, and the one behind a {@code **}, because that also matches no segment at all. */
    void addTo(Collection<PatternNode> nodes) {
        if (nodes.add(this) && doubleStar != null) {
            doubleStar.addTo(nodes);
        }
    }

    /** Returns whether a pattern here goes on with any segment, so that {@link #literals} are not all. */
    boolean matchesAnySegment() {
        return isDoubleStar || star != null;
    }

    /** Returns the literal segments with which patterns go on here. */
    Set<String> literals() {
        return literals.keySet();
    }

    /** Adds the nodes that patterns reach from here by one segment of a path. */
    void advance(String segment, Collection<PatternNode> nodes) {
        if (isDoubleStar) {
            addTo(nodes);
        }
        PatternNode literal = literals.get(segment);
        if (literal != null) {
            literal.addTo(nodes);
        }
        if (star != null) {
            star.addTo(nodes);
        }
    }

    /**
     * Adds the patterns that can match an element, or something in it, of a list without keys at this node. Its
     * elements have positions as segments.
     *
     * @param deep whether the elements have children
     */
    void addListPatterns(boolean deep, Collection<WatchedPattern> patterns) {
        Set<PatternNode> elements = new LinkedHashSet<>();
        literals.forEach((segment, node) -> {
            if (isPosition(segment)) {
                node.addTo(elements);
            }
        });
        if (star != null) {
            star.addTo(elements);
        }
        if (isDoubleStar) {
            addTo(elements);
        }
        for (PatternNode node : elements) {
            if (deep) {
                node.addAllTo(patterns);
            } else if (node.pattern != null) {
                patterns.add(node.pattern);
            }
        }
    }

    private void addAllTo(Collection<WatchedPattern> patterns) {
        if (pattern != null) {
            patterns.add(pattern);
        }
        literals.values().forEach(node -> node.addAllTo(patterns));
        if (star != null) {
            star.addAllTo(patterns);
        }
        if (doubleStar != null) {
            doubleStar.addAllTo(patterns);
        }
    }

    private static boolean isPosition(String segment) {
        return !segment.isEmpty() && segment.chars().allMatch(c -> c >= '0' && c <= '9');
    }
}
