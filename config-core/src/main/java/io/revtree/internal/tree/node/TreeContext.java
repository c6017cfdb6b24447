package io.revtree.internal.tree.node;

import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.wire.JoinedShapes;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.prolly.ChunkRules;
import io.revtree.store.BlobId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shared data of all trees that one opened root reads by one schema: the types, the store with its cache, and the rules for chunks.
 * Thread-safe.
 */
public final class TreeContext {

    /** A program can build a pattern for each key. */
    private static final int EXAMINED_MAX = 1000;

    private final NodeType rootType;
    private final ObjectReader reader;
    private final ChunkRules rules;
    private final PathIndex pathIndex;
    private final IntSupplier era;
    private final Function<@Nullable BlobId, Stream<NodeType>> knownTypes;
    private final @Nullable Function<BlobId, @Nullable NodeType> schemas;
    private final ConcurrentHashMap<NodeType, NodeCodec> codecs = new ConcurrentHashMap<>();
    private final ContainerIds containerIds = new ContainerIds();
    private final Set<BlobId> known = ConcurrentHashMap.newKeySet();
    private final Set<Object> examined = ConcurrentHashMap.newKeySet();

    /** Creates the context for trees that only this program's schema describes, without an index of paths. */
    public TreeContext(NodeType rootType, ObjectReader reader, ChunkRules rules) {
        this(rootType, reader, rules, 0, schema -> null);
    }

    /**
     * Creates the context for trees that programs with other schemas write too.
     *
     * @param indexBytesMax the most bytes of heap for the {@link PathIndex}
     * @param schemas returns the root's type in a schema that commits link, or null if this program's edits need not
     *     respect that schema; null for a program that {@link #followsSchemas}
     */
    public TreeContext(
            NodeType rootType,
            ObjectReader reader,
            ChunkRules rules,
            long indexBytesMax,
            @Nullable Function<BlobId, @Nullable NodeType> schemas) {
        this(rootType, reader, rules, new PathIndex(indexBytesMax), schemas, eraOf(rootType), schema -> Stream.empty());
    }

    private static IntSupplier eraOf(NodeType root) {
        int era = root.migrations().era();
        return () -> era;
    }

    private TreeContext(
            NodeType rootType,
            ObjectReader reader,
            ChunkRules rules,
            PathIndex pathIndex,
            @Nullable Function<BlobId, @Nullable NodeType> schemas,
            IntSupplier era,
            Function<@Nullable BlobId, Stream<NodeType>> knownTypes) {
        this.era = era;
        this.knownTypes = knownTypes;
        this.rootType = rootType;
        this.reader = reader;
        this.rules = rules;
        this.pathIndex = pathIndex;
        this.schemas = schemas;
    }

    /** Returns whether the program has no schema of its own, and uses a context for each schema that commits link. */
    public boolean followsSchemas() {
        return schemas == null;
    }

    /** Returns a context for another schema that shares the cache and the index with this one. */
    public TreeContext withRoot(NodeType other) {
        return new TreeContext(other, reader, rules, pathIndex, schemas, eraOf(other), knownTypes);
    }

    /** Returns a context for the types of a program, which do not tell their era. */
    public TreeContext inEra(IntSupplier given) {
        return new TreeContext(rootType, reader, rules, pathIndex, schemas, given, knownTypes);
    }

    /** Returns a context with a source for {@link #knownTypes}. */
    public TreeContext knowing(Function<@Nullable BlobId, Stream<NodeType>> types) {
        return new TreeContext(rootType, reader, rules, pathIndex, schemas, era, types);
    }

    /** Returns the types of the root in a schema that commits link, and in all others that the open tree has met. */
    public Stream<NodeType> knownTypes(@Nullable BlobId schema) {
        return knownTypes.apply(schema);
    }

    /** Returns the {@linkplain io.revtree.internal.proto.schema.MigrationLog era} of the values that these types read. */
    public int era() {
        return era.getAsInt();
    }

    /** Makes edits from now on respect a schema that a commit links. */
    public void keepTo(BlobId schema) {
        if (schemas == null || known.contains(schema)) {
            return;
        }
        synchronized (known) {
            if (!known.contains(schema)) {
                NodeType root = schemas.apply(schema);
                if (root != null) {
                    join(rootType, root, new JoinedShapes(), new HashSet<>());
                }
                known.add(schema);
            }
        }
    }

    private void join(NodeType program, NodeType tree, JoinedShapes shapes, Set<List<NodeType>> visited) {
        if (!visited.add(List.of(program, tree))) {
            return;
        }
        codec(program).join(shapes, tree.shape());
        for (ChildField child : program.children()) {
            ChildField there = tree.child(child.number());
            if (there != null) {
                join(child.type(), there.type(), shapes, visited);
            }
        }
    }

    /** Notes a pattern or another subject that needs no second look; returns whether it is new. Beyond a limit, none is noted. */
    public boolean examine(Object subject) {
        return examined.size() < EXAMINED_MAX && examined.add(subject);
    }

    /** Returns whether {@link #examine} has noted a subject. */
    public boolean wasExamined(Object subject) {
        return examined.contains(subject);
    }

    public NodeType rootType() {
        return rootType;
    }

    public ObjectReader reader() {
        return reader;
    }

    public PathIndex pathIndex() {
        return pathIndex;
    }

    public ContainerIds containerIds() {
        return containerIds;
    }

    ChunkRules rules() {
        return rules;
    }

    public NodeCodec codec(NodeType type) {
        NodeCodec known = codecs.get(type);
        return known != null ? known : codecs.computeIfAbsent(type, absent -> new NodeCodec(this, absent));
    }

    /** Returns the empty container of a field. */
    public Container empty(ChildField field) {
        return Container.empty(codec(field.type()).maps());
    }

    /** Returns a node of a type with nothing set. */
    public Node unset(NodeType type) {
        return new Node(codec(type), new byte[0], Node.NO_CHILDREN);
    }
}
