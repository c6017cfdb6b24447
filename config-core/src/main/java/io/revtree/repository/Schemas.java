package io.revtree.repository;

import io.revtree.SchemaMismatchException;
import io.revtree.object.ObjectBatch;
import io.revtree.object.ObjectKind;
import io.revtree.object.ObjectReader;
import io.revtree.object.StoredObject;
import io.revtree.schema.NodeType;
import io.revtree.schema.TreeSchema;
import io.revtree.store.BlobId;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which schema a commit links. It is that of the head, unless the schema of the program has more. So a program
 * with an older schema never replaces a newer one, and programs whose schemas differ only in names do not keep
 * replacing each other's. Thread-safe.
 */
public final class Schemas {

    private final ObjectReader reader;
    private final TreeSchema program;
    private final StoredObject stored;
    private final ConcurrentMap<BlobId, BlobId> next = new ConcurrentHashMap<>();
    private final ConcurrentMap<BlobId, Combined> combined = new ConcurrentHashMap<>();

    /**
     * Schema that has the types for an Any of two schemas.
     *
     * @param schema the schema
     * @param stored its object, which may not be in the store yet
     */
    private record Combined(TreeSchema schema, StoredObject stored) {}

    /**
     * Starts with the schema of the program.
     *
     * @param program the schema
     * @param stored its object, which may not be in the store yet
     */
    Schemas(ObjectReader reader, TreeSchema program, StoredObject stored) {
        this.reader = reader;
        this.program = program;
        this.stored = stored;
    }

    /** Encodes a schema as an object. */
    static StoredObject encode(TreeSchema schema) {
        return StoredObject.encode(ObjectKind.SCHEMA, List.of(), schema.storedBody());
    }

    /** Decodes a schema from its object. */
    public static TreeSchema decode(StoredObject object) {
        return TreeSchema.ofStored(Arrays.copyOfRange(object.body(), object.bodyFrom(), object.bodyTo()));
    }

    /**
     * Returns the schema that a commit links if its parent links {@code head}.
     *
     * @throws SchemaMismatchException if the program's schema contradicts that one, with all differences
     */
    public BlobId next(BlobId head) {
        if (head.equals(stored.id())) {
            return head;
        }
        BlobId known = next.get(head);
        if (known == null) {
            known = compare(head);
            next.put(head, known);
        }
        return known;
    }

    private BlobId compare(BlobId head) {
        TreeSchema theirs = read(head);
        List<String> differences = TreeSchema.differences(theirs, program);
        if (!differences.isEmpty()) {
            throw new SchemaMismatchException(
                    "the program's schema contradicts that of the tree: " + String.join("; ", differences));
        }
        if (!program.replaces(theirs)) {
            return combine(theirs, head, program);
        }
        program.checkKeepsNumbersOf(theirs);
        return combine(program, stored.id(), theirs);
    }

    /** Returns a schema that also has the types for an Any of another one. */
    private BlobId combine(TreeSchema schema, BlobId id, TreeSchema other) {
        TreeSchema both = schema.withAnyTypesOf(other);
        if (both == schema) {
            return id;
        }
        StoredObject object = encode(both);
        combined.put(object.id(), new Combined(both, object));
        return object.id();
    }

    /**
     * Returns the schema that a commit links if it replaces the schema {@code head} by the program's, which may differ
     * in names alone.
     *
     * @throws SchemaMismatchException if the program's schema contradicts that one or lacks something that it has
     */
    public BlobId upgraded(BlobId head) {
        if (head.equals(stored.id())) {
            return head;
        }
        TreeSchema theirs = read(head);
        program.checkReplaces(theirs);
        return combine(program, stored.id(), theirs);
    }

    /**
     * Returns the type of the root in the schema that a commit on {@code head} links; null if that is the program's
     * schema.
     *
     * @throws SchemaMismatchException if the program's schema contradicts that of the head
     */
    @Nullable
    NodeType beyondProgram(BlobId head) {
        BlobId linked = next(head);
        return linked.equals(stored.id()) ? null : read(linked).root();
    }

    /**
     * Returns the schema that a merge links if its parents link these two: one that has everything that both have.
     *
     * @throws SchemaMismatchException if neither the program's schema nor one of the two has
     */
    public BlobId merged(BlobId ours, BlobId theirs) {
        BlobId one = next(ours);
        BlobId other = next(theirs);
        if (one.equals(other)) {
            return one;
        }
        TreeSchema mine = read(one);
        TreeSchema their = read(other);
        List<String> differences = TreeSchema.differences(mine, their);
        if (!differences.isEmpty()) {
            throw new SchemaMismatchException(
                    "the schemas of the two sides contradict each other: " + String.join("; ", differences));
        }
        if (their.replaces(mine)) {
            their.checkKeepsNumbersOf(mine);
            return combine(their, other, mine);
        }
        if (mine.extendsOrEquals(their)) {
            mine.checkKeepsNumbersOf(their);
            return combine(mine, one, their);
        }
        throw new SchemaMismatchException("each of the two schemas has what the other one lacks: ours "
                + their.lacks(mine) + ", theirs " + mine.lacks(their)
                + "; merge with a program whose schema has both, or store such a schema first, with revtree schema"
                + " --schema FILE");
    }

    /**
     * Checks that a fast-forward can take a branch from one schema to another.
     *
     * @throws SchemaMismatchException if a name moves to another number
     */
    public void checkFastForward(BlobId from, BlobId to) {
        if (!from.equals(to)) {
            read(to).checkKeepsNumbersOf(read(from));
        }
    }

    /** Returns the schema that a commit links. It may not be in any store yet. */
    public TreeSchema read(BlobId id) {
        if (id.equals(stored.id())) {
            return program;
        }
        Combined known = combined.get(id);
        return known != null ? known.schema : decode(reader.read(id, ObjectKind.SCHEMA));
    }

    /** Adds a schema to the objects of a commit if this process made it; any other one is in the store already. */
    public void collect(BlobId schema, ObjectBatch batch) {
        Combined known = combined.get(schema);
        if (schema.equals(stored.id())) {
            stored.addTo(batch);
        } else if (known != null) {
            known.stored.addTo(batch);
        }
    }
}
