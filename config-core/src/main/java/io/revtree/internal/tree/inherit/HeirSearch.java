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
 * A breadth-first search for the heirs of some layers: the nodes that may inherit from them, directly or through other layers. The cost is
 * proportional to the number of heirs, and not to the size of the tree.
 *
 * <p>Suppose {@code /devices/olt-01} inherits from {@code /profiles/edge}, and that from {@code /defaults}. A search from {@code /defaults}
 * finds the profile. That is a layer too, so the search goes on, and finds the device.
 */
final class HeirSearch {

    private static final int HEAP_PER_HEIR_BYTES = 200;

    private final Layering layering;
    private final Tree tree;
    private final Set<LazyPath> heirs = new LinkedHashSet<>();
    private final Set<LazyPath> seenLayers = new HashSet<>();
    private final Deque<LazyPath> queuedLayers = new ArrayDeque<>();
    private final WorkMemory.Tally memory = new WorkMemory.Tally();

    private HeirSearch(Layering layering, Tree tree) {
        this.layering = layering;
        this.tree = tree;
    }

    /** Returns the heirs of one layer. */
    static Set<LazyPath> ofLayer(Layering layering, Tree tree, LazyPath layer) {
        HeirSearch search = new HeirSearch(layering, tree);
        search.enqueueIfLayer(layer);
        return search.run();
    }

    /**
     * Returns the heirs of the layers that differ between two states.
     *
     * <p>Only the later state is searched. If the profile above stops inheriting from {@code /defaults}, the search from there misses the
     * device. But the profile is a changed layer itself then, and the search from it finds the device.
     */
    static Set<LazyPath> ofChangedLayers(Layering layering, Tree before, Tree after) {
        HeirSearch search = new HeirSearch(layering, after);
        layering.layerWalk.between(before, after, pair -> {
            if (!pair.keepsOwn() && layering.canBeLayer(pair.place()) && search.affectsHeirs(pair)) {
                search.enqueueIfLayer(pair.place());
            }
        });
        return search.run();
    }

    /** Returns whether a layer was added or removed, or differs in a field that is inherited or names further layers. */
    private boolean affectsHeirs(NodePair layer) {
        Node before = layer.before();
        Node after = layer.after();
        return before == null
                || after == null
                || !layering.fieldsForHeirs.getOrDefault(layer.place().type(), Set.of()).stream()
                        .allMatch(number -> before.fieldEquals(after, number));
    }

    private void enqueueIfLayer(LazyPath place) {
        if (layering.canBeLayer(place) && seenLayers.add(place)) {
            queuedLayers.add(place);
        }
    }

    private Set<LazyPath> run() {
        while (!queuedLayers.isEmpty()) {
            LazyPath layer = queuedLayers.remove();
            addHeirsByPath(layer);
            addHeirsByReference(layer);
            addInheritingChildren(layer);
        }
        return heirs;
    }

    /** Adds all nodes of the types for which the schema names this layer by its path. */
    private void addHeirsByPath(LazyPath layer) {
        Set<NodeType> types = layering.heirTypesWith(new LayerSource.Fixed(layer));
        if (!types.isEmpty()) {
            new NodeWalk(layering.types.root(), types::contains).between(null, tree, pair -> addIfHeir(pair.place()));
        }
    }

    /** Adds the nodes that have the layer's key in a field. */
    private void addHeirsByReference(LazyPath layer) {
        if (layer.hasKey() && layering.layerContainers.contains(layer.field())) {
            layering.referrers.of(tree, layer).forEach(this::addIfHeir);
        }
    }

    /** Adds the children of the layer whose types inherit from their parent. */
    private void addInheritingChildren(LazyPath layer) {
        for (ChildField field : layer.type().children()) {
            Node node = layering.heirTypesWith(new LayerSource.Parent()).contains(field.type()) ? layer.in(tree) : null;
            if (node != null && field.isContainer()) {
                node.containerOrEmpty(field)
                        .entries(null)
                        .forEachRemaining(child -> addIfHeir(layer.child(field, child.key())));
            } else if (node != null) {
                addIfHeir(layer.child(field, null));
            }
        }
    }

    private void addIfHeir(LazyPath place) {
        if (layering.heirs.containsKey(place.type()) && heirs.add(place)) {
            memory.add(HEAP_PER_HEIR_BYTES);
            enqueueIfLayer(place);
        }
    }
}
