package io.revtree.internal.tree.inherit;

import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.tree.walk.NodeWalk;
import io.revtree.internal.util.memory.WorkMemory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The search for the nodes that may inherit from some layers, directly or through others. The cost follows their number. For one use by
 * one thread.
 */
final class HeirSearch {

    private static final int HEAP_PER_HEIR_BYTES = 200;

    private final Layering layering;
    private final Tree tree;
    private final Set<LazyPath> heirs = new LinkedHashSet<>();
    private final Set<LazyPath> layers = new HashSet<>();
    private final Deque<LazyPath> open = new ArrayDeque<>();
    private final WorkMemory.Tally memory = new WorkMemory.Tally();

    HeirSearch(Layering layering, Tree tree) {
        this.layering = layering;
        this.tree = tree;
    }

    /**
     * Returns the heirs of the layers that have changed since an earlier state. The later state suffices for the search: the way from an
     * unchanged heir to its first changed layer is the same in both.
     */
    Set<LazyPath> concernedSince(Tree earlier) {
        layering.layerWalk.between(earlier, tree, pair -> {
            if (!pair.keepsOwn() && layering.canBeLayer(pair.place()) && matters(pair)) {
                follow(pair.place());
            }
        });
        return found();
    }

    private boolean matters(NodePair pair) {
        Node before = pair.before();
        Node after = pair.after();
        return before == null
                || after == null
                || !layering.passed.getOrDefault(pair.place().type(), Set.of()).stream()
                        .allMatch(number -> before.fieldEquals(after, number));
    }

    Set<LazyPath> of(LazyPath layer) {
        follow(layer);
        return found();
    }

    private void follow(LazyPath place) {
        if (layering.canBeLayer(place) && layers.add(place)) {
            open.add(place);
        }
    }

    private Set<LazyPath> found() {
        while (!open.isEmpty()) {
            addDirect(open.remove());
        }
        return heirs;
    }

    private void addDirect(LazyPath layer) {
        Set<NodeType> naming = layering.naming(new LayerSource.Fixed(layer));
        if (!naming.isEmpty()) {
            new NodeWalk(layering.types.root(), naming::contains).between(null, tree, pair -> add(pair.place()));
        }
        if (layer.hasKey() && layering.referred.contains(layer.field())) {
            layering.referrers.of(tree, layer).forEach(this::add);
        }
        for (ChildField field : layer.type().children()) {
            Node node = layering.naming(new LayerSource.Parent()).contains(field.type()) ? layer.in(tree) : null;
            if (node != null && field.isContainer()) {
                node.containerOrEmpty(field)
                        .entries(null)
                        .forEachRemaining(child -> add(layer.child(field, child.key())));
            } else if (node != null) {
                add(layer.child(field, null));
            }
        }
    }

    private void add(LazyPath place) {
        if (layering.heirs.containsKey(place.type()) && heirs.add(place)) {
            memory.add(HEAP_PER_HEIR_BYTES);
            follow(place);
        }
    }
}
