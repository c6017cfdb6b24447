package io.revtree.internal.upkeep.verify;

import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.prolly.ChunkForm;
import io.revtree.store.BlobId;
import org.jspecify.annotations.Nullable;

/** Link to an object, with everything that is expected of the object. Immutable. */
sealed interface ExpectedObject extends CheckedObjects.Role {

    /** Returns the id of the object. */
    BlobId id();

    /** Returns the position of the object in the tree. */
    TreePosition position();

    /** Returns the kind that the object must have; null for any. */
    @Nullable
    ObjectKind kind();

    /**
     * Link to a node.
     *
     * @param schema the schema that the node is read by
     * @param type the type of the node
     * @param container the field of the container that has the node; null for a root and a single child
     * @param key the node's key in the container; null for a root and a single child
     * @param isRoot whether the node is the root of a tree, which is an object of its own even if it is small
     */
    record ToNode(
            BlobId id,
            TreePosition position,
            SchemaContext schema,
            NodeType type,
            @Nullable ChildField container,
            @Nullable Key key,
            boolean isRoot)
            implements ExpectedObject {

        @Override
        public ObjectKind kind() {
            return ObjectKind.NODE;
        }

        @Override
        public void writeTo(ByteWriter due) {
            due.u8(isRoot ? 1 : 2).raw(schema.idBytes()).string(type.fullName());
            // The key of a list element is its position, which says nothing about the element.
            if (container != null && key != null && !container.key().isPosition()) {
                due.string(String.join(",", container.key().fieldNames())).bytes(key.bytes());
            }
        }

        @Override
        public boolean isSame(CheckedObjects.Role other) {
            return other instanceof ToNode node
                    && node.schema == schema
                    && node.type == type
                    && node.container == container
                    && (node.key == null ? key == null : node.key.equals(key))
                    && node.isRoot == isRoot;
        }
    }

    /**
     * Link to a chunk.
     *
     * @param schema the schema that the chunk's values are read by
     * @param container the field of the container
     * @param due what the chunk above it, or the node, says of it
     */
    record ToChunk(BlobId id, TreePosition position, SchemaContext schema, ChildField container, ChunkForm.Due due)
            implements ExpectedObject {

        @Override
        public ObjectKind kind() {
            return ObjectKind.CHUNK;
        }

        @Override
        public void writeTo(ByteWriter out) {
            out.u8(3).raw(schema.idBytes()).string(container.descriptor().getFullName());
            due.writeTo(out);
        }

        @Override
        public boolean isSame(CheckedObjects.Role other) {
            return other instanceof ToChunk chunk
                    && chunk.schema == schema
                    && chunk.container == container
                    && chunk.due.equals(due);
        }
    }

    /** Link to an object of which the schema is not known. It is read, with everything below it. */
    record ToAny(BlobId id, TreePosition position) implements ExpectedObject {

        @Override
        public @Nullable ObjectKind kind() {
            return null;
        }

        @Override
        public void writeTo(ByteWriter due) {
            due.u8(4);
        }

        @Override
        public boolean isSame(CheckedObjects.Role other) {
            return other instanceof ToAny;
        }
    }
}
