package io.revtree.internal.commit.repository;

import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.store.BlobId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored schemas that were used last. Compiling one takes long, and messages are only equal if their descriptors are
 * the same objects. Thread-safe.
 */
final class SchemaCache {

    private static final int SCHEMAS_MAX = 16;

    private final @Nullable TreeSchema first;
    private final Map<BlobId, TreeSchema> recent = new LinkedHashMap<>(SCHEMAS_MAX, 0.75f, true);

    /** @param first the stored schema with which the tree was opened; null if the program has a schema of its own */
    SchemaCache(@Nullable TreeSchema first) {
        this.first = first;
    }

    /** Returns a schema, which is decoded if it is not cached. */
    TreeSchema get(BlobId id, Supplier<TreeSchema> decoded) {
        TreeSchema known = find(id);
        return known != null ? known : add(id, decoded.get());
    }

    private synchronized @Nullable TreeSchema find(BlobId id) {
        return recent.get(id);
    }

    private synchronized TreeSchema add(BlobId id, TreeSchema schema) {
        TreeSchema known = recent.get(id);
        if (known != null) {
            return known;
        }
        if (first != null) {
            Stream.concat(Stream.of(first), recent.values().stream()).forEach(other -> {
                schema.root().rememberNamesOf(other.root());
                other.root().rememberNamesOf(schema.root());
            });
        }
        if (recent.size() == SCHEMAS_MAX) {
            recent.remove(recent.keySet().iterator().next());
        }
        recent.put(id, schema);
        return schema;
    }

    /** Returns the cached schema that has this very type; null if there is none. */
    synchronized @Nullable TreeSchema declaring(Descriptor type) {
        return recent.values().stream()
                .filter(schema -> schema.declares(type))
                .findAny()
                .orElse(null);
    }
}
