package io.revtree.internal.tree.node;

import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.internal.proto.schema.MigrationLog;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.OlderVersion;
import io.revtree.internal.proto.schema.OutdatedTypes;
import io.revtree.internal.proto.wire.JoinedShapes;
import io.revtree.internal.proto.wire.MessageShape;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.internal.tree.prolly.ChunkLoader;
import io.revtree.internal.tree.prolly.ValueDecoder;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Decodes the nodes of one type. Each opened root has one for each type. Thread-safe. */
public final class NodeCodec implements ValueDecoder<Node> {

    private static final int VERSIONS_MAX = 16;

    private final TreeContext context;
    private final NodeType type;
    private final ChunkLoader<Node> maps;

    /**
     * Shape of the own fields by the program's schema and the tree's together; grows when commits link newer schemas.
     */
    private volatile MessageShape shape;

    /** Older versions of the type, by the descriptors that edits have brought; empty for those that are not older. */
    private final Map<Descriptor, Optional<OlderVersion>> versions = new ConcurrentHashMap<>();

    NodeCodec(TreeContext context, NodeType type) {
        this.context = context;
        this.type = type;
        this.shape = type.shape();
        this.maps = new ChunkLoader<>(context.reader(), context.rules(), this);
    }

    TreeContext context() {
        return context;
    }

    ObjectReader reader() {
        return context.reader();
    }

    NodeType type() {
        return type;
    }

    /** Returns how own fields are stored: by the type's shape, extended by what the tree's schema has in addition. */
    MessageShape shape() {
        return shape;
    }

    /**
     * Returns the version of a message's type if it is older than the schema that the program has followed. Refuses one from before a
     * rewrite.
     */
    @Nullable
    OlderVersion olderVersion(Descriptor given) {
        if (given == type.descriptor() || (!context.followsSchemas() && context.era() == 0)) {
            return null;
        }
        if (versions.size() > VERSIONS_MAX) {
            versions.clear();
        }
        return versions.computeIfAbsent(given, this::compare).orElse(null);
    }

    private Optional<OlderVersion> compare(Descriptor given) {
        MigrationLog migrations = context.rootType().migrations();
        if (context.era() > 0) {
            OutdatedTypes.check(given, type.descriptor(), migrations);
        }
        return Optional.ofNullable(context.followsSchemas() ? OlderVersion.of(given, type, migrations) : null);
    }

    void join(JoinedShapes shapes, MessageShape tree) {
        shape = shapes.of(shape, tree);
    }

    /** Returns the shared context of the containers with such nodes. */
    ChunkLoader<Node> maps() {
        return maps;
    }

    @Override
    public ObjectKind kind() {
        return ObjectKind.NODE;
    }

    @Override
    public Node decode(StoredObject object) {
        return NodeBody.ofObject(this, object);
    }

    /** Copies the body, so that a node never keeps a whole chunk, and with it old history, in memory. */
    @Override
    public Node decodeInside(byte[] bytes, int from, int to) {
        return NodeBody.inside(this, Arrays.copyOfRange(bytes, from, to));
    }

    @Override
    public long heapBytes(Node node) {
        return node.heapBytes();
    }

    @Override
    public int insideHeapBytes(int bodyLength) {
        return 160 + 5 * bodyLength;
    }
}
