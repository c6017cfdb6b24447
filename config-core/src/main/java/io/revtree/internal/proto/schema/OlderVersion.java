package io.revtree.internal.proto.schema;

import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.internal.proto.wire.JoinedShapes;
import io.revtree.internal.proto.wire.MessageShape;
import io.revtree.internal.proto.wire.Shapes;
import org.jspecify.annotations.Nullable;

/**
 * An older version of a node's message type. A program that has kept such a type must not clear the fields and children
 * that were added since.
 *
 * @param descriptor the older type
 * @param shape its wire format
 * @param joined that format joined with the node's; see {@link JoinedShapes}
 */
public record OlderVersion(Descriptor descriptor, MessageShape shape, MessageShape joined) {

    /** Returns the version of a given type; null unless the node's type has all of it that no migration has removed, and more. */
    public static @Nullable OlderVersion of(Descriptor given, NodeType type, MigrationLog migrations) {
        if (!SchemaExtension.missing(type.descriptor(), given, migrations).isEmpty()
                || SchemaExtension.missing(given, type.descriptor(), MigrationLog.NONE)
                        .isEmpty()) {
            return null;
        }
        MessageShape shape = Shapes.withRolesOf(type.shape(), given);
        return new OlderVersion(given, shape, new JoinedShapes().of(shape, type.shape()));
    }
}
