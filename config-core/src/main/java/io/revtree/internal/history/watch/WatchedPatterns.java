package io.revtree.internal.history.watch;

import io.revtree.ConfigChange;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.node.DiffScope;
import io.revtree.internal.tree.node.NodeChange;
import io.revtree.internal.tree.node.PathPattern;
import io.revtree.internal.tree.node.Tree;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.node.TreeDiff;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Trie of watched patterns. It compares two trees once for all patterns, and only in the subtrees that a pattern can
 * match. For one thread at a time.
 */
public final class WatchedPatterns {

    private final PatternNode root = new PatternNode(false);

    WatchedPatterns() {}

    /**
     * Returns the watched pattern for this one, and adds it if there is none.
     *
     * @param next number of the first feed entry that a new pattern will be matched against
     */
    WatchedPattern add(PathPattern pattern, long next) {
        PatternNode node = root;
        for (String segment : pattern.segments()) {
            node = node.childOrNew(segment);
        }
        WatchedPattern known = node.pattern;
        if (known == null) {
            known = new WatchedPattern(pattern, next);
            node.pattern = known;
        }
        return known;
    }

    void remove(WatchedPattern watchedPattern) {
        remove(root, watchedPattern.pattern().segments().iterator());
    }

    private static void remove(PatternNode node, Iterator<String> segments) {
        if (!segments.hasNext()) {
            node.pattern = null;
            return;
        }
        String segment = segments.next();
        PatternNode child = node.child(segment);
        if (child != null) {
            remove(child, segments);
            if (child.isEmpty()) {
                node.removeChild(segment);
            }
        }
    }

    /** Returns whether there are no patterns. */
    boolean isEmpty() {
        return root.isEmpty();
    }

    /**
     * Returns the changes between two trees that match any of the patterns.
     *
     * @param max how many changes are kept, as for {@link MatchedChanges}
     */
    MatchedChanges between(Tree from, Tree to, int max) {
        MatchedChanges matches = new MatchedChanges(max);

        TreeContext common = TreeDiff.commonContext(from, to);
        TreeDiff.between(from.in(common), to.in(common), scope(matches::add));
        return matches;
    }

    private DiffScope scope(BiConsumer<Set<WatchedPattern>, NodeChange> matches) {
        Set<PatternNode> start = new LinkedHashSet<>();
        root.addTo(start);
        return new Scope(start, matches);
    }

    /** Returns the changes between two trees that match one pattern, in path order. */
    public static List<ConfigChange> changes(PathPattern pattern, Tree from, Tree to) {
        WatchedPatterns alone = new WatchedPatterns();
        alone.add(pattern, 0);
        TreeContext common = TreeDiff.commonContext(from, to);
        return TreeDiff.changes(
                from.in(common),
                to.in(common),
                out -> alone.scope((matched, change) -> out.accept(change)),
                Integer.MAX_VALUE);
    }

    /** The patterns that can still match below one path. */
    private record Scope(Set<PatternNode> nodes, BiConsumer<Set<WatchedPattern>, NodeChange> matches)
            implements DiffScope {

        @Override
        public @Nullable DiffScope below(String segment) {
            Set<PatternNode> next = new LinkedHashSet<>();
            nodes.forEach(node -> node.advance(segment, next));
            return next.isEmpty() ? null : new Scope(next, matches);
        }

        @Override
        public @Nullable DiffScope below(ChildField field) {
            if (field.otherNames().isEmpty()) {
                return below(field.name());
            }
            return below(Stream.concat(Stream.of(field.name()), field.otherNames().stream())
                    .toList());
        }

        @Override
        public @Nullable DiffScope below(ChildField container, String segment) {
            return below(container.key().spellings(segment));
        }

        private @Nullable DiffScope below(Iterable<String> spellings) {
            Set<PatternNode> next = new LinkedHashSet<>();
            for (String spelling : spellings) {
                nodes.forEach(node -> node.advance(spelling, next));
            }
            return next.isEmpty() ? null : new Scope(next, matches);
        }

        @Override
        public @Nullable String only() {
            String only = null;
            for (PatternNode node : nodes) {
                if (node.matchesAnySegment()) {
                    return null;
                }
                for (String literal : node.literals()) {
                    if (only != null && !only.equals(literal)) {
                        return null;
                    }
                    only = literal;
                }
            }
            return only;
        }

        @Override
        public void accept(NodeChange change) {
            Set<WatchedPattern> matched = patternsOf(change);
            if (!matched.isEmpty()) {
                matches.accept(matched, change);
            }
        }

        private Set<WatchedPattern> patternsOf(NodeChange change) {
            Set<WatchedPattern> matched = new LinkedHashSet<>();
            ChildField list = change.list();
            for (PatternNode node : nodes) {
                if (node.pattern != null) {
                    matched.add(node.pattern);
                }
                if (list != null) {
                    node.addListPatterns(!list.type().children().isEmpty(), matched);
                }
            }
            return matched;
        }
    }
}
