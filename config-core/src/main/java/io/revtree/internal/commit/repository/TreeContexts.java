package io.revtree.internal.commit.repository;

import io.revtree.internal.proto.evolution.TypeNames;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.store.BlobId;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Selects the types by which the tree of a commit is read and edited. A program with a schema of its own uses that one
 * for every commit of its era. For the others, and without one, a program uses the schema that each commit links. Thread-safe.
 */
final class TreeContexts {

    private final Schemas schemas;
    private final TreeContext first;
    private final Map<TreeSchema, TreeContext> bySchema = Collections.synchronizedMap(new WeakHashMap<>());

    private final Map<BlobId, Boolean> hasAllNames = new ConcurrentHashMap<>();

    /** @param first the context for the schema with which the tree was opened */
    TreeContexts(Schemas schemas, TreeContext first) {
        this.schemas = schemas;
        this.first = first;
    }

    /** Returns the context for commits that link a schema. */
    TreeContext of(BlobId schema) {
        return first.followsSchemas() || schemas.eraOf(schema) != first.era() ? linked(schema) : first;
    }

    /**
     * Returns a context in which the rules of a schema find all that they name. It is the program's own if that only
     * lacks annotations, because another context has to read each new object from the store again.
     */
    TreeContext forRules(BlobId schema) {
        boolean isOwnEnough = !first.followsSchemas()
                && schemas.eraOf(schema) == first.era()
                && hasAllNames.computeIfAbsent(schema, id -> TypeNames.areAllIn(schemas.program(), schemas.read(id)));
        return isOwnEnough ? first : linked(schema);
    }

    /** Returns the context with the types of a schema that commits link, also if the program has its own. */
    TreeContext linked(BlobId schema) {
        if (schemas.isProgram(schema) && schemas.eraOf(schema) == first.era()) {
            return first;
        }
        return bySchema.computeIfAbsent(schemas.read(schema), linked -> first.withRoot(linked.root()));
    }
}
