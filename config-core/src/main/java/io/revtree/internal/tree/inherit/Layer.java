package io.revtree.internal.tree.inherit;

import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** One node of a state as a layer. Many heirs share it, so it keeps what it offers to each type. Thread-safe. */
final class Layer {

    /** The paired fields, as those of an heir. */
    record Offer(EncodedFields fields, NestedValue value) {}

    final LazyPath place;

    /** The layers that it names itself. */
    final List<LazyPath> direct;

    /** False for a child of a container that does not exist. An unset single child is an empty layer. */
    final boolean exists;

    private final Layering layering;
    private final byte[] own;
    private final Map<NodeType, Offer> offers = new ConcurrentHashMap<>(2);

    Layer(Layering layering, Tree tree, LazyPath place, EffectiveTree.Passing passing) {
        Node node = place.in(tree);
        LazyPath member = place.member();
        this.layering = layering;
        this.place = place;
        this.exists = node != null || member == null || member.in(tree) != null;
        this.own = node == null ? new byte[0] : passing.of(place, layering.withoutUnique(node));
        this.direct = layering.direct(place, node == null ? EncodedFields.NONE : EncodedFields.of(node.own()));
    }

    Offer offerTo(NodeType heir) {
        return offers.computeIfAbsent(heir, first -> {
            byte[] offered = layering.offer(place.type(), own, heir);
            return new Offer(EncodedFields.of(offered), NestedValue.of(layering.types, heir.parse(offered)));
        });
    }
}
