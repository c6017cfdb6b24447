package io.revtree.internal.tree.pattern;

import io.revtree.internal.proto.schema.NodeType;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A map from patterns to values, as a trie of their segments. A {@link PatternState} matches a path against all of them at once,
 * at a cost that does not depend on the patterns for other paths. Any number of threads may read a trie that no longer changes.
 */
public final class PatternTrie<V> {

    /** The rest of the patterns, by their next segment. */
    final Map<String, PatternTrie<V>> next = new HashMap<>();

    /** The number of segments that lead here. */
    final int depth;

    /** True if this follows a {@code **}, which takes any further segment too. */
    final boolean repeats;

    /** The value of the pattern that ends here. */
    @Nullable
    V value;

    /** Creates a trie without patterns. */
    public PatternTrie() {
        this(0, false);
    }

    private PatternTrie(int depth, boolean repeats) {
        this.depth = depth;
        this.repeats = repeats;
    }

    /** Returns a trie in which each pattern is its own value. */
    public static PatternTrie<PathPattern> of(Collection<PathPattern> patterns) {
        PatternTrie<PathPattern> trie = new PatternTrie<>();
        patterns.forEach(pattern -> trie.add(pattern, pattern));
        return trie;
    }

    /** Gives a pattern a value unless it has one, and returns the value that it then has. */
    public V add(PathPattern pattern, V ifAbsent) {
        PatternTrie<V> at = this;
        for (String segment : pattern.segments()) {
            int below = at.depth + 1;
            at = at.next.computeIfAbsent(segment, absent -> new PatternTrie<>(below, segment.equals(PathPattern.ANY)));
        }
        if (at.value == null) {
            at.value = ifAbsent;
        }
        return at.value;
    }

    public void remove(PathPattern pattern) {
        if (depth == pattern.segments().size()) {
            value = null;
        } else {
            next.computeIfPresent(pattern.segments().get(depth), (segment, rest) -> {
                rest.remove(pattern);
                return rest.isEmpty() ? null : rest;
            });
        }
    }

    public boolean isEmpty() {
        return value == null && next.isEmpty();
    }

    /** Returns the state of the root, for patterns with the names of the tree that they are matched in. */
    public PatternState<V> start() {
        return boundTo(null);
    }

    /** Returns the state of the root, for patterns with the names of the schema that has this root. */
    public PatternState<V> boundTo(@Nullable NodeType root) {
        Set<PatternTrie<V>> positions = new LinkedHashSet<>();
        addTo(positions);
        return new PatternState<>(positions, root, null);
    }

    /** Adds this position, and the one behind a {@code **} that follows, which can stand for nothing. */
    void addTo(Set<PatternTrie<V>> positions) {
        if (positions.add(this)) {
            addNextTo(positions, PathPattern.ANY);
        }
    }

    void addNextTo(Set<PatternTrie<V>> positions, String segment) {
        PatternTrie<V> rest = next.get(segment);
        if (rest != null) {
            rest.addTo(positions);
        }
    }

    Stream<V> values() {
        return Stream.concat(Stream.ofNullable(value), next.values().stream().flatMap(PatternTrie::values));
    }
}
