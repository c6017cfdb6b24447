package io.revtree.internal.tree.diff;

import com.google.protobuf.Message;
import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.wire.Fields;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.MessageAssembler;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The change of one node between two trees. Immutable.
 *
 * @param path the node's path; for LIST, that of the container
 * @param kind what happened
 * @param before the node before, or null if it did not exist; for LIST, the container's owner
 * @param after the node after, or null if it does not exist any more; for LIST, the container's owner
 * @param list the changed container for LIST, otherwise null
 */
public record NodeChange(
        ConfigPath path,
        ChangeKind kind,
        @Nullable Node before,
        @Nullable Node after,
        @Nullable ChildField list) {

    /** Returns the change with the own fields of the nodes. */
    public ConfigChange toConfigChange() {
        return new ConfigChange(path.toString(), kind, message(before, 0), message(after, 0), fields());
    }

    /** Returns the change with the nodes and everything below them. */
    public ConfigChange toDeepConfigChange() {
        return new ConfigChange(path.toString(), kind, message(before, -1), message(after, -1), fields());
    }

    /** Estimates the heap that {@link #toConfigChange} takes. */
    public long messageBytes() {
        return Node.messageBytes(before) + Node.messageBytes(after) + listBytes(before) + listBytes(after);
    }

    private long listBytes(@Nullable Node owner) {
        return owner == null || list == null ? 0 : deepBytes(owner.child(list.number()), 0);
    }

    private static long deepBytes(@Nullable Child child, int depth) {
        if (child instanceof Child.Single single) {
            return deepBytes(single.node(), depth);
        }
        long bytes = 0;
        if (child instanceof Child.Many many) {
            for (var entries = many.container().entries(null); entries.hasNext(); ) {
                bytes += deepBytes(entries.next().value(), depth);
            }
        }
        return bytes;
    }

    private static long deepBytes(Node node, int depth) {
        long bytes = Node.messageBytes(node);
        if (depth <= ConfigPath.SEGMENTS_MAX) { // deeper nodes are damage, which their reader reports
            for (Child child : node.childArray()) {
                bytes += deepBytes(child, depth + 1);
            }
        }
        return bytes;
    }

    private @Nullable Message message(@Nullable Node node, int depth) {
        if (node == null) {
            return null;
        }
        if (list == null) {
            return depth == 0 ? node.message() : new MessageAssembler(path).message(node, depth);
        }
        Child held = node.child(list.number());
        Node alone = node.withOwn(new byte[0]).withChildren(held == null ? Node.NO_CHILDREN : new Child[] {held});
        return new MessageAssembler(path).message(alone, -1);
    }

    private List<String> fields() {
        if (list != null) {
            return List.of(list.name());
        }
        Node some = after == null ? before : after;
        if (some == null) {
            return List.of();
        }
        NodeType type = some.type();
        byte[] nothing = new byte[0];
        return Fields.changedPaths(
                type.shape(), before == null ? nothing : before.own(), after == null ? nothing : after.own());
    }
}
