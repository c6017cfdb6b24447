package io.revtree.internal.tree.diff;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.internal.proto.wire.WireCursor;
import io.revtree.internal.tree.node.MessageSplitter;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.path.MessageAssembler;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.util.memory.WorkMemory;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A copy of a node with everything below it, which is kept outside of the tree that had it at a path. Immutable. */
public final class DetachedNode {

    /** The heap for each encoded byte of small nodes, which are parsed and then split. */
    private static final long HEAP_PER_BYTE = 20;

    private final Tree tree;
    private final ConfigPath path;
    private final @Nullable Node node;

    /**
     * Takes a copy apart into nodes.
     *
     * @param tree gives the types; it need not have the path
     * @param content the result of a deep read; null for a node that did not exist
     */
    public DetachedNode(Tree tree, ConfigPath path, @Nullable ByteString content) {
        this.tree = tree;
        this.path = path;
        WorkMemory.need(content == null ? 0 : HEAP_PER_BYTE * content.size());
        var type = ResolvedPath.of(tree.context().rootType(), path).toNode().type();
        this.node = content == null
                ? null
                : MessageSplitter.detached(tree.context()).node(type, type.parse(content.toByteArray()), null, path);
    }

    /** Returns an encoded node without the children that an older version of its type lacks, as a deep read by that version would. */
    public static ByteString narrowed(ByteString content, NodeType type, NodeType older) {
        if (type == older || type.children().isEmpty()) {
            return content;
        }
        byte[] bytes = content.toByteArray();
        ByteWriter kept = new ByteWriter(bytes.length);
        for (WireCursor field = new WireCursor(bytes, 0, bytes.length); field.next(); ) {
            ChildField child = type.child(field.number());
            ChildField known = older.child(field.number());
            if (child == null || field.wireType() != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                kept.raw(bytes, field.start(), field.position());
            } else if (known != null) {
                kept.uvarint(((long) field.number() << 3) | field.wireType())
                        .bytes(narrowed(content.substring(field.from(), field.end()), child.type(), known.type())
                                .toByteArray());
            }
        }
        return ByteString.copyFrom(kept.toByteArray());
    }

    /** Returns the copy as a deep read through hooks would; null if the node did not exist. */
    public @Nullable Message read(@Nullable ReadHooks hooks) {
        ResolvedPath route = ResolvedPath.of(tree.context().rootType(), path);
        return node == null
                ? null
                : new MessageAssembler(path).message(node, -1, route.readHooks(hooks), route.child());
    }

    /** Returns the changes from the copy to the tree's own node at the path. */
    public List<ConfigChange> changes() {
        List<ConfigChange> changes = new ArrayList<>();
        WorkMemory.Tally memory = new WorkMemory.Tally();
        DiffScope all = DiffScope.all(change -> {
            memory.add(change.messageBytes());
            changes.add(change.toConfigChange());
        });
        TreeDiff.nodes(path, all, node == null ? null : node.hash(), tree.find(path));
        return changes;
    }
}
