package io.revtree.internal.tree.inherit;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.wire.Canonical;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node with the values that it inherits, and their origins. Immutable. */
public final class EffectiveNode {

    /**
     * A value that comes from one node as a whole: a field, or with deep inheritance a part of one that does not merge.
     *
     * @param node the layer, or the heir itself
     */
    public record Origin(NestedValue value, LazyPath node) {

        /** Returns whether a place is this value, lies in it or contains it; true in doubt, as for the name of a oneof. */
        public boolean overlaps(FieldPath place) {
            NestedValue whole = value;
            for (NestedValue above = value.above(); above != null; above = above.above()) {
                whole = above;
            }
            try {
                FieldPath other = whole.at(place).pathByPositions();
                return other.startsWith(value.pathByPositions())
                        || value.pathByPositions().startsWith(other);
            } catch (InvalidPathException e) {
                return overlaps(
                        new FieldPath(place.steps().subList(0, place.steps().size() - 1)));
            }
        }
    }

    private final Layering layering;
    private final LazyPath place;
    final LayerChain chain;
    final EncodedFields own;

    EffectiveNode(Layering layering, LazyPath place, LayerChain chain, EncodedFields own) {
        this.layering = layering;
        this.place = place;
        this.chain = chain;
        this.own = own;
    }

    public LazyPath place() {
        return place;
    }

    /** Returns the places of all layers, weakest first. */
    public List<LazyPath> layers() {
        return chain.layers.stream().map(layer -> layer.place).toList();
    }

    /** Returns the layers that a set lacks. The first one is named by the node itself, or by a layer in the set. */
    public Stream<LazyPath> layersOutside(NodeSet set) {
        return chain.visited.stream().filter(layer -> !layer.isIn(set));
    }

    /** Returns whether a set has the node and all its layers. */
    public boolean isReadableIn(NodeSet set) {
        return place.isIn(set) && layersOutside(set).findAny().isEmpty();
    }

    /** Returns the fields that some type of layer can give, by their names. */
    public List<String> pairedFields() {
        Collection<Map<Integer, Integer>> numbers =
                layering.heir(place.type()).numbers().values();
        return place.type().descriptor().getFields().stream()
                .filter(field -> numbers.stream().anyMatch(each -> each.containsValue(field.getNumber())))
                .map(FieldDescriptor::getName)
                .toList();
    }

    /** Returns the effective fields in canonical form. */
    public byte[] fields() {
        NodeType type = place.type();
        return Canonical.encode(
                type.shape(),
                chain.fields
                        .overlay(type.descriptor(), own, layering.heir(type).merges())
                        .toByteArray());
    }

    /** Returns the effective fields as a value. */
    public NestedValue value() {
        return valueOf(fields());
    }

    /** Returns this node with only the values of its layers. */
    public EffectiveNode withoutOwn() {
        return new EffectiveNode(layering, place, chain, EncodedFields.NONE);
    }

    /** Returns all values with their origins, in the order of the node's JSON. */
    public List<Origin> origins() {
        NestedValue ownValues = valueOf(own.toByteArray());
        return units(value())
                .map(value -> new Origin(value, strongest(ownValues, value.pathByPositions())))
                .toList();
    }

    private NestedValue valueOf(byte[] fields) {
        return NestedValue.of(layering.types, place.type().parse(fields));
    }

    /** Returns the parts of a value that are inherited as a whole. */
    Stream<NestedValue> units(NestedValue whole) {
        return whole.parts().stream().flatMap(part -> {
            FieldDescriptor field = part.field();
            boolean isMerged = field != null
                    && layering.heir(place.type()).merges().test(field)
                    && !part.parts().isEmpty()
                    && part.parts().get(0).position() < 0; // free JSON can be a list
            return isMerged ? units(part) : Stream.of(part);
        });
    }

    /** Returns the node that gives a value which the effective node has. */
    public LazyPath originOf(FieldPath value) {
        return strongest(valueOf(own.toByteArray()), value);
    }

    /** Returns the strongest node that sets a place, or else the place above it. */
    private LazyPath strongest(NestedValue ownValues, FieldPath path) {
        if (sets(ownValues, path)) {
            return place;
        }
        for (int i = chain.layers.size() - 1; i >= 0; i--) {
            if (sets(chain.layers.get(i).offerTo(place.type()).value(), path)) {
                return chain.layers.get(i).place;
            }
        }
        return strongest(
                ownValues, new FieldPath(path.steps().subList(0, path.steps().size() - 1)));
    }

    private static boolean sets(NestedValue node, FieldPath path) {
        try {
            Object value = node.at(path).value();
            return value != null && !value.equals(List.of());
        } catch (InvalidPathException otherShape) {
            return false;
        }
    }

    /** Returns the fault of the node's layers, with the remedy; null if they have none. */
    public @Nullable String problem() {
        if (!chain.circle.isEmpty()) {
            return "inherits from itself, in the cycle " + place + " > "
                    + chain.circle.stream().map(LazyPath::toString).collect(Collectors.joining(" > "))
                    + "; remove one of these layers";
        } else if (chain.layers.size() > LayerChain.LAYERS_MAX) {
            return "has more than " + LayerChain.LAYERS_MAX
                    + " layers, with those of its layers; name fewer, or combine some";
        }
        for (Layer layer : chain.layers) {
            if (!layer.exists && layering.heir(place.type()).sources().contains(new LayerSource.Fixed(layer.place))) {
                return "inherits from " + layer.place
                        + ", which would not exist; add or keep that node, or name other layers with revtree schema --inherits";
            }
        }
        return null;
    }
}
