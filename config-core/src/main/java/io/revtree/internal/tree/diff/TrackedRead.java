package io.revtree.internal.tree.diff;

import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.tree.pattern.PatternState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A part of the tree on which a transaction depends. Paths are absolute, and stay text until two trees are compared, which only happens if
 * others have committed meanwhile. Immutable.
 */
public sealed interface TrackedRead {

    /**
     * Returns a place at which this read gives different results in two trees; null if there is none.
     *
     * @throws io.revtree.ConfigException if the schema of {@code after} does not have the path
     */
    @Nullable
    ConfigPath difference(Tree before, Tree after);

    /** A read of one node or container. */
    sealed interface OfPath extends TrackedRead {

        /** Returns the path of the node or the container. */
        String path();

        /** Returns whether the read gives the same result in two trees. */
        boolean isSame(ResolvedPath route, Tree before, Tree after);

        @Override
        default @Nullable ConfigPath difference(Tree before, Tree after) {
            ResolvedPath route = ResolvedPath.of(after.context().rootType(), ConfigPath.parse(path()));
            ResolvedPath list = route.outermostList();
            ChildField container = route.container();
            if (list == null && (container == null || container.form() != ChildField.Form.LISTED)) {
                return isSame(route, before, after) ? null : route.spelled();
            }
            // Any change of a container without keys may give its positions to other children.
            ResolvedPath whole = list == null ? route : list;
            return Content.ALL.isSame(whole, before, after) ? null : whole.spelled();
        }
    }

    /** The existence of a node, or of the owner of a container. */
    record Presence(String path) implements OfPath {

        @Override
        public boolean isSame(ResolvedPath route, Tree before, Tree after) {
            return (route.find(before.root()) == null) == (route.find(after.root()) == null);
        }
    }

    /** The keys of a container. */
    record Keys(String path) implements OfPath {

        @Override
        public boolean isSame(ResolvedPath route, Tree before, Tree after) {
            ChildField field = route.toContainer();
            return compare(route, before, after, (one, other) -> hasSameChildren(field, one, other, (a, b) -> true));
        }
    }

    /**
     * A node, or each child of a container, or its absence.
     *
     * @param depth the levels of children below the node; -1 for all
     */
    record Content(String path, int depth) implements OfPath {

        /** The whole tree. */
        static final Content ALL = new Content("/", -1);

        @Override
        public boolean isSame(ResolvedPath route, Tree before, Tree after) {
            ChildField field = route.container();
            return field == null
                    ? new Presence(path).isSame(route, before, after)
                            && compare(route, before, after, (one, other) -> isSame(one, other, depth))
                    : compare(
                            route,
                            before,
                            after,
                            (one, other) -> hasSameChildren(field, one, other, (a, b) -> isSame(a, b, depth)));
        }

        private static boolean isSame(@Nullable Node one, @Nullable Node other, int depth) {
            if (one == null || other == null) {
                return one == other;
            }
            if (depth < 0) {
                return one.hash().isSameAs(other.hash());
            }
            if (!one.ownEquals(other)) {
                return false;
            }
            return depth == 0
                    || one.isSameAs(other)
                    || other.type().children().stream()
                            .allMatch(field -> field.isContainer()
                                    ? hasSameChildren(field, one, other, (a, b) -> isSame(a, b, depth - 1))
                                    : isSame(one.single(field), other.single(field), depth - 1));
        }
    }

    /**
     * One value in the own fields of a node. An element stands for its whole list, in which others can shift it.
     *
     * @param field a {@link FieldPath}
     */
    record Field(String path, String field) implements OfPath {

        @Override
        public boolean isSame(ResolvedPath route, Tree before, Tree after) {
            ValueTypes types = new ValueTypes(after.context().rootType(), list -> null);
            return compare(
                    route.toNode(), before, after, (one, other) -> one.ownEquals(other) || isSame(types, one, other));
        }

        private boolean isSame(ValueTypes types, Node before, Node after) {
            try {
                FieldPath place = new FieldPath(FieldPath.parse(field).steps().stream()
                        .takeWhile(step -> step instanceof FieldPath.Name || step instanceof FieldPath.Key)
                        .toList());
                NestedValue one = NestedValue.of(types, before.message()).at(place);
                NestedValue other = NestedValue.of(types, after.message()).at(place);
                return Objects.equals(one.value(), other.value()) && setLevels(one) == setLevels(other);
            } catch (InvalidPathException e) {
                return false; // the way to the value has changed, such as the type in an Any
            }
        }

        /** Returns how many of the messages on the way to a value are set. Setting the value would set them all. */
        private static long setLevels(NestedValue value) {
            return Stream.iterate(value, Objects::nonNull, NestedValue::above)
                    .filter(level -> level.value() != null)
                    .count();
        }
    }

    /**
     * The node that has a value.
     *
     * @param search returns its path in a tree; null if no node has the value
     */
    record Lookup(Function<Tree, @Nullable ConfigPath> search) implements TrackedRead {

        @Override
        public @Nullable ConfigPath difference(Tree before, Tree after) {
            ConfigPath was = search.apply(before);
            ConfigPath now = search.apply(after);
            return Objects.equals(was, now) ? null : Objects.requireNonNullElse(now, was);
        }
    }

    /** The own fields of all nodes that match a pattern. */
    record Matches(String pattern) implements TrackedRead {

        @Override
        public @Nullable ConfigPath difference(Tree before, Tree after) {
            List<ConfigPath> first = new ArrayList<>(1);
            TreeDiff.between(before, after, new Scope(PathPattern.parse(pattern).start(), first));
            return first.isEmpty() ? null : first.get(0);
        }

        /** Scope of a diff that ends at the first change of a matching node. */
        private record Scope(PatternState<?> state, List<ConfigPath> first) implements DiffScope {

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

            private @Nullable DiffScope at(PatternState<?> next) {
                return next.isEmpty() || !first.isEmpty() ? null : new Scope(next, first);
            }

            @Override
            public @Nullable String only() {
                return state.only();
            }

            @Override
            public void accept(NodeChange change) {
                if (change.list() == null ? state.isMatch() : state.leadsOn()) {
                    first.add(change.path());
                }
            }
        }
    }

    /** Compares the node of a route, or the owner of its container, in two trees. An unset single child counts as its default. */
    private static boolean compare(ResolvedPath route, Tree before, Tree after, BiPredicate<Node, Node> isSame) {
        Node one = route.findOrDefault(after.context(), before.root());
        Node other = route.findOrDefault(after.context(), after.root());
        return one == other || (one != null && other != null && isSame.test(one, other));
    }

    private static boolean hasSameChildren(ChildField field, Node one, Node other, BiPredicate<Node, Node> isSame) {
        for (var all = Container.differences(one.container(field), other.container(field)); all.hasNext(); ) {
            var child = all.next();
            Node before = child.left();
            Node after = child.right();
            if (before == null || after == null || !isSame.test(before, after)) {
                return false;
            }
        }
        return true;
    }
}
