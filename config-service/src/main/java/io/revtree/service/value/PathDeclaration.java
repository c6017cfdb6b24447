package io.revtree.service.value;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.Key;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of a path in a schema, which tells the keys of children before they are in a tree.
 *
 * @param type the type of the node, or of each child if the path names a container
 * @param field the last field of the path; null for the root
 */
public record PathDeclaration(NodeType type, @Nullable ChildField field) {

    /** Returns the declaration of a canonical path. */
    public static PathDeclaration of(Schema schema, ConfigPath path) {
        // The files have the children that were declared in code too; the descriptors of the tree may lack them.
        Descriptor root = TreeSchema.find(schema.files(), schema.root().getFullName());
        NodeType node = TreeSchema.compile(root, Declarations.NONE).root();
        ChildField last = null;
        List<String> segments = path.segments();
        for (int i = 0; i < segments.size(); i += last.isContainer() ? 2 : 1) {
            last = Objects.requireNonNull(node.child(segments.get(i)));
            node = last.type();
        }
        return new PathDeclaration(node, last);
    }

    /**
     * Returns the key of a child in a container.
     *
     * @param position the position of the child, which is its key in a container without keys
     * @param name the name of the child in errors
     */
    public static Key keyOf(ChildField container, Message child, int position, String name) {
        return container.key().isPosition() ? Key.ofPosition(position) : container.keyOf(child, name);
    }
}
