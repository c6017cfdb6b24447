package io.revtree.internal.tree.walk;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.ConfigPath;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.RemovedField;
import io.revtree.internal.proto.schema.RemovedValues;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.prolly.MapEntry;
import io.revtree.internal.util.collection.EditOwner;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Converts states from before a migration for a later schema, by taking out the values of removed fields. The migration itself and all
 * uses of older history go through it. It takes hashed trees with the types of any version, and keeps these types and all nodes that lose
 * nothing. Thread-safe.
 */
public final class ForwardConversion {

    /** So many edits of a container are hashed at once. Unhashed nodes take several times the heap. */
    private static final int EDITS_HELD_MAX = 4_096;

    /**
     * A value that a node loses.
     *
     * @param value for children, its bytes are a hash
     * @param count the number of children; 1 for any other value
     */
    public record Loss(LazyPath place, RemovedValues.Value value, long count) {}

    final RemovedValues removed;
    final Descriptor root;
    private final Runnable visited;

    /** Prepares for the schema that the results get. */
    public ForwardConversion(TreeSchema target) {
        this(target, () -> {});
    }

    /** @param visited runs for each node that is read */
    public ForwardConversion(TreeSchema target, Runnable visited) {
        this.removed = target.removedValues();
        this.root = target.root().descriptor();
        this.visited = visited;
    }

    /** Converts a whole state. The cost follows the nodes whose types can have such values. */
    public Tree of(Tree state, Consumer<Loss> losses) {
        return state.withRoot(node(LazyPath.root(state.context().rootType()), root, state.root(), losses));
    }

    /** Converts only a node or a container, with all below it. A place in a removed field stays as it is. */
    public Tree at(Tree state, ConfigPath path) {
        ResolvedPath route = ResolvedPath.of(state.context().rootType(), path);
        ChildField container = route.container();
        Descriptor type = typeAt(route);
        if (type == null || route.find(state.root()) == null) {
            return state;
        }
        LazyPath place = LazyPath.of(state.context().rootType(), container == null ? path : path.above());
        Node converted = place.changedIn(state.root(), place.key(), node -> {
            Child children = container == null ? null : node.child(container.number());
            return container == null
                    ? node(place, type, node, loss -> {})
                    : children == null ? node : child(place, type, node, children, loss -> {});
        });
        return state.withRoot(converted.hash());
    }

    /** Converts the own fields of the node at a path, and reads no other node. */
    public Node ownFields(Tree state, ConfigPath path, Node node) {
        byte[] own = node.own();
        byte[] rest = message(state, path, own);
        return rest == own ? node : node.withOwn(rest);
    }

    /** Converts the encoded message of the node at a path, with or without its children. Returns the given array if it loses nothing. */
    public byte[] message(Tree state, ConfigPath path, byte[] encoded) {
        Descriptor type = typeAt(ResolvedPath.of(state.context().rootType(), path));
        return type == null ? encoded : removed.without(type, encoded, new ArrayList<>());
    }

    /** Returns the newest type of a route's last node; null if it has nothing to convert. */
    private @Nullable Descriptor typeAt(ResolvedPath route) {
        Descriptor type = root;
        for (int step = 0; type != null && step < route.length(); step++) {
            type = removed.affectedIn(type, route.field(step).number());
        }
        return type;
    }

    /** Converts a node with all below it. */
    Node node(LazyPath place, Descriptor type, Node node, Consumer<Loss> losses) {
        Node converted = alone(place, type, node, losses);
        for (Child child : converted.childArray()) {
            converted = child(place, type, converted, child, losses);
        }
        return converted.hash();
    }

    /** Converts the own fields of a node, and clears its removed child fields. */
    Node alone(LazyPath place, Descriptor type, Node node, Consumer<Loss> losses) {
        visited.run();
        List<RemovedValues.Value> values = new ArrayList<>(0);
        byte[] own = removed.without(type, node.own(), values);
        values.forEach(value -> losses.accept(new Loss(place, value, 1)));
        Node converted = values.isEmpty() ? node : node.withOwn(own);
        for (Child child : node.childArray()) {
            RemovedField field = removed.field(type, child.number());
            if (field != null) {
                Node only = node.withOwn(new byte[0]).withChildren(new Child[] {child});
                ByteString hash = ByteString.copyFrom(only.hash().id().toBytes());
                losses.accept(new Loss(place, new RemovedValues.Value(field, field.name(), hash), node.count(child)));
                converted = converted.without(child.number());
            }
        }
        return converted;
    }

    /** Returns a node with one of its child fields converted. */
    Node child(LazyPath place, Descriptor type, Node owner, Child child, Consumer<Loss> losses) {
        Descriptor below = removed.affectedIn(type, child.number());
        if (below == null) {
            return owner;
        }
        if (child instanceof Child.Single single) {
            Node before = single.node();
            Node after = node(place.child(single.field(), null), below, before, losses);
            return after == before ? owner : owner.with(single.field(), after);
        }
        if (child instanceof Child.Many many) {
            Container after = container(place, below, many, losses);
            return after == many.container() ? owner : owner.with(many.field(), after);
        }
        throw unknown(type, child.number());
    }

    private Container container(LazyPath place, Descriptor type, Child.Many children, Consumer<Loss> losses) {
        Container converted = children.container();
        EditOwner editor = new EditOwner();
        int edits = 0;
        for (Iterator<MapEntry<Node>> entries = converted.entries(null); entries.hasNext(); ) {
            MapEntry<Node> entry = entries.next();
            Key key = entry.key();
            Node after = node(place.child(children.field(), key), type, entry.value(), losses);
            if (after != entry.value()) {
                converted = converted.replace(key, after, editor);
                converted = ++edits % EDITS_HELD_MAX == 0 ? converted.hash() : converted;
            }
        }
        return converted.hash();
    }

    static SchemaMismatchException unknown(Descriptor type, int number) {
        return new SchemaMismatchException("a migration must convert the children in "
                + type.findFieldByNumber(number).getFullName()
                + ", which the program's schema lacks; use a newer program, or the shell");
    }
}
