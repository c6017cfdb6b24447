package io.revtree.repository;

import io.revtree.schema.TreeSchema;
import io.revtree.store.BlobId;
import io.revtree.tree.TreeContext;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Selects the types by which the tree of a commit is read and edited. A program with a schema of its own uses that one
 * for every commit. A program without one uses the schema that each commit links. Thread-safe.
 */
final class TreeContexts {

    private final Schemas schemas;
    private final TreeContext first;
    private final Map<TreeSchema, TreeContext> bySchema = Collections.synchronizedMap(new WeakHashMap<>());

    /** @param first the context for the schema with which the tree was opened */
    TreeContexts(Schemas schemas, TreeContext first) {
        this.schemas = schemas;
        this.first = first;
    }

    /** Returns the context for commits that link a schema. */
    TreeContext of(BlobId schema) {
        return first.followsSchemas() ? linked(schema) : first;
    }

    /** Returns the context with the types of a schema that commits link, also if the program has its own. */
    TreeContext linked(BlobId schema) {
        if (schemas.isProgram(schema)) {
            return first;
        }
        return bySchema.computeIfAbsent(schemas.read(schema), linked -> first.withRoot(linked.root()));
    }
}
