package io.revtree.internal.commit.repository;

import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.internal.check.gate.SchemaPair;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.schema.MigrationLog;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.SchemaBody;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.store.BlobId;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The schemas that commits link, by id: those in the store, and those that this process has made and may not have written yet.
 * {@link ProgramSchema} and {@link SchemaMerge} decide which one a new commit links. Thread-safe.
 */
public final class Schemas {

    private final ObjectReader reader;
    private final TreeSchema program;
    private final StoredObject programObject;
    private final boolean isOwn;
    private final SchemaCache cache;
    private final ConcurrentMap<BlobId, MigrationLog> logs = new ConcurrentHashMap<>();

    /** The schemas that this process has made. */
    private final ConcurrentMap<BlobId, StoredObject> made = new ConcurrentHashMap<>();

    /**
     * Starts with the schema with which the tree was opened.
     *
     * @param programObject its object, which may not be in the store yet
     * @param isOwn false if the program has no schema, and this is the one that the tree had when it was opened
     */
    Schemas(ObjectReader reader, TreeSchema program, StoredObject programObject, boolean isOwn) {
        this.reader = reader;
        this.program = program;
        this.programObject = programObject;
        this.isOwn = isOwn;
        this.cache = new SchemaCache(isOwn ? null : program);
    }

    /** Encodes a schema as an object. */
    static StoredObject encode(TreeSchema schema) {
        return StoredObject.encode(ObjectKind.SCHEMA, List.of(), schema.storedBody());
    }

    /** Decodes a schema from its object. */
    public static TreeSchema decode(StoredObject object) {
        return TreeSchema.ofStored(body(object));
    }

    /** Returns whether the object of a schema names required features, without compiling the schema. */
    static boolean needsVersionTwo(StoredObject object) {
        return !SchemaBody.parse(body(object)).required().isEmpty();
    }

    private static byte[] body(StoredObject object) {
        return Arrays.copyOfRange(object.body(), object.bodyFrom(), object.bodyTo());
    }

    /** Returns the schema with which the tree was opened. */
    public TreeSchema program() {
        return program;
    }

    /** Returns whether the program has brought that schema, which otherwise is a stored one. */
    boolean isOwn() {
        return isOwn;
    }

    BlobId programId() {
        return programObject.id();
    }

    /** Returns whether this is the schema with which the tree was opened. */
    boolean isProgram(BlobId schema) {
        return schema.equals(programObject.id());
    }

    /** Returns the schema that a commit links. It may not be in any store yet. */
    public TreeSchema read(BlobId id) {
        if (isProgram(id)) {
            return program;
        }
        return cache.get(id, () -> {
            TreeSchema schema = decode(object(id));
            logs.put(id, schema.migrations());
            if (isOwn) {
                schema.rememberNamesOf(program);
            }
            return schema;
        });
    }

    /** Returns the types of the root in the program's schema, in a linked one, and in all that this process has read. The stream is lazy. */
    Stream<NodeType> knownTypes(@Nullable BlobId linked) {
        return Stream.of(Stream.of(programId()), Stream.ofNullable(linked), List.copyOf(logs.keySet()).stream())
                .flatMap(ids -> ids)
                .flatMap(id -> {
                    try {
                        return Stream.of(read(id).root());
                    } catch (CorruptObjectException collected) {
                        return Stream.empty();
                    }
                });
    }

    private StoredObject object(BlobId schema) {
        StoredObject known = made.get(schema);
        return known != null ? known : reader.read(schema, ObjectKind.SCHEMA);
    }

    /** Returns two schemas that commits link, which are read when they are needed. */
    public SchemaPair pair(BlobId before, BlobId after) {
        return new SchemaPair(this::read, before, after);
    }

    /** Returns the schema that has this very type; null unless it is the program's, or one that was read lately. */
    @Nullable
    TreeSchema declaring(Descriptor type) {
        return program.declares(type) ? program : cache.declaring(type);
    }

    /** Returns whether a schema has a migration that another one lacks. Without migrations, it does not read that one. */
    public boolean bringsMigration(BlobId from, BlobId to) {
        if (from.equals(to)) {
            return false;
        }
        MigrationLog log = logOf(to);
        return !log.isEmpty() && !logOf(from).includes(log);
    }

    /** Returns the {@linkplain MigrationLog era} of a schema that commits link. It compiles only one that has migrations. */
    public int eraOf(BlobId schema) {
        return logOf(schema).era();
    }

    private MigrationLog logOf(BlobId schema) {
        MigrationLog known = isProgram(schema) ? program.migrations() : logs.get(schema);
        if (known == null) {
            boolean hasLog = SchemaBody.parse(body(object(schema))).required().contains(MigrationLog.FEATURE);
            known = hasLog ? read(schema).migrations() : MigrationLog.NONE;
            logs.put(schema, known);
        }
        return known;
    }

    /** Returns the id of a schema that this process has made, and keeps it for commits that link it. */
    public BlobId idOf(TreeSchema schema) {
        return keep(encode(schema));
    }

    /** Does the same, but encodes nothing if the schema is still the original whose id is known. */
    BlobId idOf(TreeSchema schema, TreeSchema original, BlobId originalId) {
        return schema == original ? originalId : idOf(schema);
    }

    /** Returns the id of a side branch's schema with just these required features. */
    public BlobId requiring(BlobId schema, List<String> features) {
        SchemaBody body = SchemaBody.parse(body(isProgram(schema) ? programObject : object(schema)));
        return body.required().equals(features)
                ? schema
                : keep(StoredObject.encode(
                        ObjectKind.SCHEMA, List.of(), body.requiring(features).encode()));
    }

    private BlobId keep(StoredObject object) {
        made.put(object.id(), object);
        return object.id();
    }

    /** Adds the schema of the program to the objects of a first commit, and returns its id. */
    public BlobId collectProgram(ObjectBatch batch) {
        programObject.addTo(batch);
        return programObject.id();
    }

    /** Adds a schema to the objects of a commit if this process made it; any other one is in the store already. */
    public void collect(BlobId schema, ObjectBatch batch) {
        StoredObject known = made.get(schema);
        if (isProgram(schema)) {
            programObject.addTo(batch);
        } else if (known != null) {
            known.addTo(batch);
        }
    }
}
