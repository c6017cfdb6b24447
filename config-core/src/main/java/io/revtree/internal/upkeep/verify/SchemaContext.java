package io.revtree.internal.upkeep.verify;

import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.prolly.ChunkRules;
import io.revtree.store.BlobId;

/** Everything that is needed to read the trees of one schema. Immutable. */
final class SchemaContext {

    private final BlobId schemaId;
    private final TreeSchema schema;
    private final ChunkRules rules;
    private final TreeContext context;
    private final byte[] idBytes = new byte[BlobId.BYTES];

    SchemaContext(BlobId schemaId, TreeSchema schema, ObjectReader reader, ChunkRules rules) {
        this.schemaId = schemaId;
        this.schema = schema;
        this.rules = rules;
        this.context = new TreeContext(schema.root(), reader, rules);
        schemaId.writeTo(idBytes, 0);
    }

    TreeSchema schema() {
        return schema;
    }

    TreeContext context() {
        return context;
    }

    ChunkRules rules() {
        return rules;
    }

    /** Returns the bytes that stand for this schema in the role of an object. They must not be changed. */
    byte[] idBytes() {
        return idBytes;
    }

    /** Returns the id of the schema. */
    @Override
    public String toString() {
        return schemaId.toString();
    }
}
