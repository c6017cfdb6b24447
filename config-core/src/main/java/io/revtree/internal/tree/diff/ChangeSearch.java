package io.revtree.internal.tree.diff;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.SetState;
import io.revtree.internal.tree.path.Tree;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Searches for the first difference of two trees in some places. No other place is compared. */
public final class ChangeSearch {

    private ChangeSearch() {}

    /** Returns whether two trees differ at a path or below it. They may be projections. */
    public static boolean differs(Tree from, Tree to, ConfigPath path) {
        Consumer<NodeChange> stop = change -> {
            throw new FoundException(change.path());
        };
        return first(from, to, DiffScope.within(to.spelled(path).segments(), stop)) != null;
    }

    /**
     * Returns the first changed node, or container without keys, that one set touches and another one lacks.
     *
     * @param skipped places that do not count
     */
    public static @Nullable ConfigPath first(Tree from, Tree to, NodeSet in, NodeSet notIn, Set<ConfigPath> skipped) {
        return first(from, to, in, notIn, skipped::contains);
    }

    /** Searches in the same way, with a test for the places that do not count. */
    public static @Nullable ConfigPath first(
            Tree from, Tree to, NodeSet in, NodeSet notIn, Predicate<ConfigPath> skipped) {
        Scope root = notIn == NodeSet.ALL
                ? null
                : Scope.of(
                        in == NodeSet.ALL ? null : to.rootIn(in),
                        notIn == NodeSet.NONE ? null : to.rootIn(notIn),
                        skipped);
        return root == null ? null : first(from, to, root);
    }

    private static @Nullable ConfigPath first(Tree from, Tree to, DiffScope scope) {
        try {
            TreeDiff.between(from, to, scope);
            return null;
        } catch (FoundException e) {
            return e.path;
        }
    }

    /** Passes on every place that such a search can find in a set. */
    public static void forEach(
            Tree from, Tree to, NodeSet in, Predicate<ConfigPath> skipped, Consumer<ConfigPath> action) {
        ConfigPath _ = first(from, to, in, NodeSet.NONE, skipped.or(path -> {
            action.accept(path);
            return true;
        }));
    }

    /**
     * A place of a search.
     *
     * @param in null if every node here is searched
     * @param notIn null if none is left out
     */
    private record Scope(@Nullable SetState in, @Nullable SetState notIn, Predicate<ConfigPath> skipped)
            implements DiffScope {

        static @Nullable Scope of(@Nullable SetState in, @Nullable SetState notIn, Predicate<ConfigPath> skipped) {
            return (in == null || in.isTouched()) && (notIn == null || !notIn.isAll())
                    ? new Scope(in, notIn, skipped)
                    : null;
        }

        @Override
        public @Nullable DiffScope below(ChildField field) {
            return of(in == null ? null : in.below(field), notIn == null ? null : notIn.below(field), skipped);
        }

        @Override
        public @Nullable DiffScope below(String segment) {
            return of(
                    in == null ? null : Objects.requireNonNull(in.below(segment)),
                    notIn == null ? null : Objects.requireNonNull(notIn.below(segment)),
                    skipped);
        }

        @Override
        public void accept(NodeChange change) {
            if ((in == null || in.isChanged()) && (notIn == null || !notIn.has()) && !skipped.test(change.path())) {
                throw new FoundException(change.path());
            }
        }
    }

    /** Ends a comparison. */
    private static final class FoundException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final transient ConfigPath path;

        FoundException(ConfigPath path) {
            super("", null, false, false);
            this.path = path;
        }
    }
}
