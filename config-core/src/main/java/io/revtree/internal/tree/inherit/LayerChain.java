package io.revtree.internal.tree.inherit;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** All layers of a node, weakest first: each one after its own layers, and only at its first place. Immutable. */
final class LayerChain {

    static final int LAYERS_MAX = 100;

    /** A commit that ignores the rules can exceed the limit. Its heirs still get their values, up to this bound on the work. */
    private static final int VISITED_MAX = 10 * LAYERS_MAX;

    final List<Layer> layers = new ArrayList<>();

    /** The layers in the order of their discovery, so that the node or an earlier one names each. */
    final Set<LazyPath> visited = new LinkedHashSet<>();

    /** The layers on a way from the node back to itself, which is the last; empty if there is no such way. */
    final List<LazyPath> circle = new ArrayList<>();

    /** The fields that the layers give together. */
    final EncodedFields fields;

    LayerChain(EffectiveTree tree, LazyPath heir, List<LazyPath> direct) {
        visit(tree, heir, direct, new ArrayDeque<>());
        NodeType type = heir.type();
        Predicate<FieldDescriptor> merges = tree.layering.heir(type).merges();
        EncodedFields all = EncodedFields.NONE;
        for (Layer layer : layers) {
            all = all.overlay(type.descriptor(), layer.offerTo(type).fields(), merges);
        }
        fields = all;
    }

    private void visit(EffectiveTree tree, LazyPath heir, List<LazyPath> places, Deque<LazyPath> way) {
        for (LazyPath place : places) {
            way.addLast(place);
            if (place.equals(heir)) {
                circle.addAll(circle.isEmpty() ? way : List.of());
            } else if (visited.size() < VISITED_MAX && visited.add(place)) {
                Layer layer = tree.layer(place);
                visit(tree, heir, layer.direct, way);
                layers.add(layer);
            }
            way.removeLast();
        }
    }
}
