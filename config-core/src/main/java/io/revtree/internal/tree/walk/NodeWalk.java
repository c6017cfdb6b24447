package io.revtree.internal.tree.walk;

import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.prolly.Difference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A walk over the nodes of some types that differ between two hashed trees. It skips equal subtrees, and fields that
 * cannot lead to those types. Immutable.
 */
public final class NodeWalk {

    private final LazyPath root;
    private final Set<NodeType> wanted = new HashSet<>();
    private final Map<NodeType, List<ChildField>> entered = new HashMap<>();

    public NodeWalk(NodeType rootType, Predicate<NodeType> isWanted) {
        this.root = LazyPath.root(rootType);
        List<NodeType> types = typesFrom(rootType);
        types.stream().filter(isWanted).forEach(wanted::add);
        Set<NodeType> leading = new HashSet<>(wanted);
        for (int known = 0; known != leading.size(); ) {
            known = leading.size();
            for (NodeType type : types) {
                if (type.children().stream().anyMatch(field -> leading.contains(field.type()))) {
                    leading.add(type);
                }
            }
        }
        for (NodeType type : types) {
            entered.put(
                    type,
                    type.childrenByName().stream()
                            .filter(field -> leading.contains(field.type()))
                            .toList());
        }
    }

    /** Returns a type of node and all those below it. */
    public static List<NodeType> typesFrom(NodeType top) {
        List<NodeType> types = new ArrayList<>(List.of(top));
        Set<NodeType> seen = new HashSet<>(types);
        for (int i = 0; i < types.size(); i++) {
            types.get(i).children().stream()
                    .map(ChildField::type)
                    .filter(seen::add)
                    .forEach(types::add);
        }
        return types;
    }

    /**
     * Passes on the nodes that differ, themselves or below, in path order.
     *
     * @param before null to pass on all nodes as added
     */
    public void between(@Nullable Tree before, Tree after, Consumer<NodePair> pairs) {
        below(root, before == null ? null : before.root(), after.root(), pairs);
    }

    /** Does the same for the node at a place and those below it. */
    public void between(LazyPath top, Tree before, Tree after, Consumer<NodePair> pairs) {
        below(top, top.in(before), top.in(after), pairs);
    }

    /** Returns the places of a node and of those below it, in path order. The stream is lazy. */
    public Stream<LazyPath> from(LazyPath place, Node node) {
        return Stream.concat(
                wanted.contains(place.type()) ? Stream.of(place) : Stream.empty(),
                LazyStreams.flatMap(
                        entered.getOrDefault(place.type(), List.of()).stream(), field -> within(place, node, field)));
    }

    /** Returns the places as {@link #from} does, in one child field of a node. */
    public Stream<LazyPath> within(LazyPath place, Node node, ChildField field) {
        if (field.isContainer()) {
            return LazyStreams.flatMap(
                    LazyStreams.of(node.containerOrEmpty(field).entries(null)),
                    child -> from(place.child(field, child.key()), child.value()));
        }
        Node single = node.single(field);
        return single == null ? Stream.empty() : from(place.child(field, null), single);
    }

    private void below(LazyPath place, @Nullable Node before, @Nullable Node after, Consumer<NodePair> pairs) {
        if (before == after || (before != null && after != null && before.isSameAs(after))) {
            return;
        }
        if (wanted.contains(place.type())) {
            pairs.accept(new NodePair(place, before, after));
        }
        for (ChildField field : entered.getOrDefault(place.type(), List.of())) {
            if (!field.isContainer()) {
                below(
                        place.child(field, null),
                        before == null ? null : before.single(field),
                        after == null ? null : after.single(field),
                        pairs);
                continue;
            }
            Container was = before == null ? null : before.container(field);
            Container now = after == null ? null : after.container(field);
            if (was != now) {
                for (Iterator<Difference<Node>> children = Container.differences(was, now); children.hasNext(); ) {
                    Difference<Node> child = children.next();
                    below(place.child(field, child.key()), child.left(), child.right(), pairs);
                }
            }
        }
    }
}
