package io.revtree.internal.tree.inherit;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.wire.WireCursor;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.MarkedFields;
import io.revtree.internal.tree.walk.RefersToPath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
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
    record Referred(FieldDescriptor field, RefersToPath container) implements LayerSource {
        @Override
        public void layers(LazyPath heir, EncodedFields own, Consumer<LazyPath> out) {
            for (String key : keys(heir.type(), own.get(field.getNumber()).toByteArray())) {
                LazyPath layer = container.target(heir, key);
                if (layer != null) {
                    out.accept(layer);
                }
            }
        }

        /** Parsing a message for a few strings would take a fifth of a search. */
        private List<String> keys(NodeType type, byte[] encoded) {
            List<String> keys = new ArrayList<>();
            if (field.getType() == FieldDescriptor.Type.STRING) {
                for (WireCursor each = new WireCursor(encoded, 0, encoded.length); each.next(); ) {
                    keys.add(new String(encoded, each.from(), each.end() - each.from(), StandardCharsets.UTF_8));
                }
            } else {
                Object value = type.parse(encoded).getAllFields().getOrDefault(field, List.of());
                (value instanceof List<?> all ? all : List.of(value))
                        .forEach(key -> keys.add(MarkedFields.text(field, key)));
            }
            return keys;
        }
    }
}
