package io.revtree.internal.history.watch;

import io.revtree.ConfigChange;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.diff.DiffScope;
import io.revtree.internal.tree.diff.NodeChange;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.tree.pattern.PatternState;
import io.revtree.internal.tree.pattern.PatternTrie;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The patterns of listeners. It compares two trees once for all patterns, and only in the subtrees that a pattern can
 * match. For one thread at a time.
 */
public final class WatchedPatterns {

    private final PatternTrie<WatchedPattern> trie = new PatternTrie<>();

    WatchedPatterns() {}

    /**
     * Returns the watched pattern for this one, and adds it if there is none.
     *
     * @param next number of the first feed entry that a new pattern will be matched against
     */
    WatchedPattern add(PathPattern pattern, long next) {
        return trie.add(pattern, new WatchedPattern(pattern, next));
    }

    void remove(WatchedPattern watchedPattern) {
        trie.remove(watchedPattern.pattern());
    }

    /**
     * Returns the changes between two trees that match any of the patterns.
     *
     * @param max how many changes are kept, as for {@link MatchedChanges}
     */
    MatchedChanges between(Tree from, Tree to, int max) {
        MatchedChanges matches = new MatchedChanges(max);

        TreeContext common = TreeDiff.commonContext(from, to);
        TreeDiff.between(from.in(common), to.in(common), new Scope<>(trie.start(), matches::add));
        return matches;
    }

    /** Returns the changes between two trees that match one pattern, in path order. */
    public static List<ConfigChange> changes(PathPattern pattern, Tree from, Tree to) {
        TreeContext common = TreeDiff.commonContext(from, to);
        return TreeDiff.changes(
                from.in(common),
                to.in(common),
                out -> new Scope<>(pattern.start(), (matched, change) -> out.accept(change)),
                Integer.MAX_VALUE);
    }

    /** The patterns that can still match below one path. */
    private record Scope<V>(PatternState<V> state, BiConsumer<Set<V>, NodeChange> matches) implements DiffScope {

        @Override
        public @Nullable DiffScope below(String segment) {
            return at(state.below(List.of(segment)));
        }

        @Override
        public @Nullable DiffScope below(ChildField field) {
            return at(state.below(field));
        }

        @Override
        public @Nullable DiffScope below(ChildField container, String segment) {
            return at(state.below(container, segment));
        }

        private @Nullable DiffScope at(PatternState<V> next) {
            return next.isEmpty() ? null : new Scope<>(next, matches);
        }

        @Override
        public @Nullable String only() {
            return state.only();
        }

        @Override
        public void accept(NodeChange change) {
            Set<V> matched = new LinkedHashSet<>();
            state.forEachMatch(matched::add);
            // A list without keys changes as a whole, for each pattern that can match an element or something in one.
            ChildField list = change.list();
            if (list != null) {
                PatternState<V> elements = state.below(
                        state.literals().stream().filter(Scope::isPosition).toList());
                if (list.type().children().isEmpty()) {
                    elements.forEachMatch(matched::add);
                } else {
                    elements.candidates().forEach(matched::add);
                }
            }
            if (!matched.isEmpty()) {
                matches.accept(matched, change);
            }
        }

        private static boolean isPosition(String segment) {
            return !segment.isEmpty() && segment.chars().allMatch(c -> c >= '0' && c <= '9');
        }
    }
}
