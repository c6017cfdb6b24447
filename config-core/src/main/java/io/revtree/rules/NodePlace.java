package io.revtree.rules;

import io.revtree.ConfigPath;
import io.revtree.schema.ChildField;
import io.revtree.schema.Key;
import io.revtree.schema.NodeType;
import io.revtree.tree.Container;
import io.revtree.tree.Node;
import io.revtree.tree.Tree;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The place of a node, whether it exists or not, as a step from the place of its parent. Siblings share the parent, and
 * a path is only printed on request, so an index can hold millions of places. Immutable.
 */
final class NodePlace implements Comparable<NodePlace> {

    private final @Nullable NodePlace parent;
    private final @Nullable ChildField field;
    private final @Nullable Key key;
    private final NodeType type;
    private final int depth;
    private @Nullable String path;

    private NodePlace(@Nullable NodePlace parent, @Nullable ChildField field, @Nullable Key key, NodeType type) {
        this.parent = parent;
        this.field = field;
        this.key = key;
        this.type = type;
        this.depth = parent == null ? 0 : parent.depth + 1;
    }

    static NodePlace root(NodeType type) {
        return new NodePlace(null, null, null, type);
    }

    /** Returns the place of a node; throws as a read does if the schema has no node at that path. */
    static NodePlace of(Tree tree, ConfigPath path) {
        Node unused = tree.findOrDefault(path);
        NodePlace place = root(tree.context().rootType());
        for (var segments = path.segments().iterator(); segments.hasNext(); ) {
            ChildField field = Objects.requireNonNull(place.type.child(segments.next()));
            place = place.child(field, field.isContainer() ? field.key().parse(segments.next()) : null);
        }
        return place;
    }

    /** @param key null for a single child */
    NodePlace child(ChildField field, @Nullable Key key) {
        return new NodePlace(this, field, key, field.type());
    }

    boolean isRoot() {
        return parent == null;
    }

    NodePlace parent() {
        return Objects.requireNonNull(parent);
    }

    /** Returns the field of the parent that holds the node. */
    ChildField field() {
        return Objects.requireNonNull(field);
    }

    /** Returns the key or the position in a container; null for the root and for a single child. */
    @Nullable
    Key key() {
        return key;
    }

    boolean hasKey() {
        return field != null && field.form() == ChildField.Form.KEYED;
    }

    boolean hasPosition() {
        return key != null && !hasKey();
    }

    NodeType type() {
        return type;
    }

    int depth() {
        return depth;
    }

    /** Returns the child of a container that is this node or nearest above it; null if there is none. */
    @Nullable
    NodePlace member() {
        return key != null ? this : parent == null ? null : parent.member();
    }

    /** Returns the node of a tree with the same types; null if it does not exist. */
    @Nullable
    Node in(Tree tree) {
        if (parent == null) {
            return tree.root();
        }
        Node above = parent.in(tree);
        if (above == null || key == null) {
            return above == null ? null : above.single(field());
        }
        Container container = above.container(field());
        return container == null ? null : container.get(key);
    }

    /** Returns the path of one of the node's child fields. */
    String pathOf(ChildField child) {
        return (parent == null ? "/" : toString() + "/") + child.name();
    }

    /** Returns the path with {@code *} instead of the keys or positions of some nodes on the way. */
    String pattern(Predicate<NodePlace> isWild) {
        if (parent == null) {
            return "";
        }
        String segment = key == null
                ? ""
                : isWild.test(this) ? "/*" : "/" + field().key().format(key);
        return parent.pattern(isWild) + "/" + field().name() + segment;
    }

    /** Orders places by depth, and then by fields and keys from the root on. */
    @Override
    public int compareTo(NodePlace other) {
        if (this == other || depth != other.depth || depth == 0) {
            return Integer.compare(depth, other.depth);
        }
        int order = parent().compareTo(other.parent());
        order = order != 0
                ? order
                : Integer.compare(field().number(), other.field().number());
        return order != 0 || key == null || other.key == null ? order : key.compareTo(other.key);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodePlace place && compareTo(place) == 0;
    }

    @Override
    public int hashCode() {
        return parent == null ? 0 : (31 * parent.hashCode() + field().number()) * 31 + Objects.hashCode(key);
    }

    /** Returns the path. */
    @Override
    public String toString() {
        String known = path;
        if (known == null) {
            known = parent == null
                    ? "/"
                    : parent.pathOf(field())
                            + (key == null ? "" : "/" + field().key().format(key));
            path = known;
        }
        return known;
    }
}
