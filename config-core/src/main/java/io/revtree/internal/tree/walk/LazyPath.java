package io.revtree.internal.tree.walk;

import io.revtree.ConfigPath;
import io.revtree.DuplicateKeyException;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.SetState;
import io.revtree.internal.tree.path.Tree;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The place of a node, whether it exists or not, as a step from the place of its parent. Siblings share the parent, and
 * a path is only printed on request, so an index can hold millions of places. Immutable.
 */
public final class LazyPath implements Comparable<LazyPath> {

    private final @Nullable LazyPath parent;
    private final @Nullable ChildField field;
    private final @Nullable Key key;
    private final NodeType type;
    private final int depth;
    private @Nullable String path;
    private int hash;

    private LazyPath(@Nullable LazyPath parent, @Nullable ChildField field, @Nullable Key key, NodeType type) {
        this.parent = parent;
        this.field = field;
        this.key = key;
        this.type = type;
        this.depth = parent == null ? 0 : parent.depth + 1;
    }

    public static LazyPath root(NodeType type) {
        return new LazyPath(null, null, null, type);
    }

    /** Returns the place of a node; throws as a read does if the schema has no node at that path. */
    public static LazyPath of(Tree tree, ConfigPath path) {
        Node _ = tree.findOrDefault(path);
        return of(tree.context().rootType(), path);
    }

    /** Returns the place for a path that is known to name a node. */
    public static LazyPath of(NodeType root, ConfigPath path) {
        LazyPath place = root(root);
        for (var segments = path.segments().iterator(); segments.hasNext(); ) {
            ChildField field = Objects.requireNonNull(place.type.child(segments.next()));
            place = place.child(field, field.isContainer() ? field.key().parse(segments.next()) : null);
        }
        return place;
    }

    /** Returns the place of a child; the key is null for a single one. */
    public LazyPath child(ChildField field, @Nullable Key key) {
        return new LazyPath(this, field, key, field.type());
    }

    public boolean isRoot() {
        return parent == null;
    }

    public LazyPath parent() {
        return Objects.requireNonNull(parent);
    }

    /** Returns the field of the parent that holds the node. */
    public ChildField field() {
        return Objects.requireNonNull(field);
    }

    /** Returns the key or the position in a container; null for the root and for a single child. */
    public @Nullable Key key() {
        return key;
    }

    public boolean hasKey() {
        return field != null && field.form() == ChildField.Form.KEYED;
    }

    public boolean hasPosition() {
        return key != null && !hasKey();
    }

    public NodeType type() {
        return type;
    }

    /** Returns the child of a container that is this node or nearest above it; null if there is none. */
    public @Nullable LazyPath member() {
        return key != null ? this : parent == null ? null : parent.member();
    }

    /** Returns the node of a tree with the same types; null if it does not exist. */
    public @Nullable Node in(Tree tree) {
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

    /** Returns whether a set has the own fields of the node. */
    public boolean isIn(NodeSet set) {
        return set == NodeSet.ALL || (set != NodeSet.NONE && stateIn(set).has());
    }

    private SetState stateIn(NodeSet set) {
        SetState state = parent == null ? set.root(type) : parent.stateIn(set).below(field());
        return key == null ? state : state.below(key);
    }

    /** Returns this place by the types of another version of the schema; null if that lacks a field on the way. */
    public @Nullable LazyPath typedBy(NodeType root) {
        if (parent == null) {
            return type == root ? this : root(root);
        }
        LazyPath above = parent.typedBy(root);
        ChildField same = above == null ? null : above.type.child(field().number());
        if (same == field) {
            return this;
        }
        return above == null || same == null ? null : above.child(same, key);
    }

    /**
     * Returns a root in which the existing node at this place is changed.
     *
     * @param root a root with the types of any version of the schema
     * @param newKey the key under which the node is stored
     * @throws DuplicateKeyException if another node has the new key
     */
    public Node changedIn(Node root, @Nullable Key newKey, UnaryOperator<Node> change) {
        if (parent == null) {
            return change.apply(root);
        }
        return parent.changedIn(root, parent.key, owner -> {
            ChildField own = owner.type().child(field().number());
            if (own == null) {
                throw new SchemaMismatchException("this commit must also change " + this
                        + ", which the program's schema lacks; use a newer program, or the shell");
            }
            if (key == null || newKey == null) {
                return owner.with(own, change.apply(Objects.requireNonNull(owner.single(own))));
            }
            Container container = owner.containerOrEmpty(own);
            Node child = change.apply(Objects.requireNonNull(container.get(key)));
            if (newKey.equals(key)) {
                return owner.with(own, container.replace(key, child, null));
            }
            if (container.get(newKey) != null) {
                throw new DuplicateKeyException(
                        parent().child(field(), newKey).toString(),
                        "is there already; choose another key, or remove it first");
            }
            return owner.with(own, container.remove(key, null).insert(newKey, child, null));
        });
    }

    /** Returns the path of one of the node's child fields. */
    public String pathOf(ChildField child) {
        return (parent == null ? "/" : toString() + "/") + child.name();
    }

    /** Returns the path with {@code *} instead of the keys or positions of some nodes on the way. */
    public String pattern(Predicate<LazyPath> isWild) {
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
    public int compareTo(LazyPath other) {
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
        return other instanceof LazyPath place && compareTo(place) == 0;
    }

    @Override
    public int hashCode() {
        int known = hash;
        if (known == 0 && parent != null) {
            known = (31 * parent.hashCode() + field().number()) * 31 + Objects.hashCode(key);
            hash = known;
        }
        return known;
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
