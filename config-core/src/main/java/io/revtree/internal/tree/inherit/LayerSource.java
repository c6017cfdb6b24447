package io.revtree.internal.tree.inherit;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.tree.walk.ContainerPath;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.MarkedFields;
import java.util.List;
import java.util.function.Consumer;

/** One of the names in {@code inherits}, which leads from an heir to some of its layers. Immutable. */
sealed interface LayerSource {

    /** Passes on the places of the layers of a node with some own fields, weakest first. These nodes need not exist. */
    void layers(LazyPath heir, EncodedFields own, Consumer<LazyPath> out);

    /** One node for all heirs. It may have their type, and is not its own layer then. */
    record Fixed(LazyPath place) implements LayerSource {
        @Override
        public void layers(LazyPath heir, EncodedFields own, Consumer<LazyPath> out) {
            if (!place.equals(heir)) {
                out.accept(place);
            }
        }
    }

    /** The node above. */
    record Parent() implements LayerSource {
        @Override
        public void layers(LazyPath heir, EncodedFields own, Consumer<LazyPath> out) {
            if (!heir.isRoot()) {
                out.accept(heir.parent());
            }
        }
    }

    /** The nodes that a field refers to. */
    record Referred(FieldDescriptor field, ContainerPath container) implements LayerSource {
        @Override
        public void layers(LazyPath heir, EncodedFields own, Consumer<LazyPath> out) {
            Object value = heir.type()
                    .parse(own.get(field.getNumber()).toByteArray())
                    .getAllFields()
                    .getOrDefault(field, List.of());
            for (Object key : value instanceof List<?> keys ? keys : List.of(value)) {
                LazyPath layer = container.target(heir, MarkedFields.text(field, key));
                if (layer != null) {
                    out.accept(layer);
                }
            }
        }
    }
}
