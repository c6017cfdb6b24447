package io.revtree.internal.tree.node;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The read hooks of one node and of everything below it: they replace the stored fields that readers get. Thread-safe.
 */
public interface ReadHooks {

    /** Returns the hooks below a segment, which names a child or a container; null if there are none. */
    @Nullable
    ReadHooks belowSegment(String segment);

    /**
     * Returns the message that readers get.
     *
     * @param own the node's stored fields
     * @param child the field that contains the node; null for the root
     * @param path the path of the node, for exceptions
     */
    Message seen(Message own, NodeType type, @Nullable ChildField child, Supplier<ConfigPath> path);

    /** Returns the hooks below a segment, also where there are none. */
    static @Nullable ReadHooks below(@Nullable ReadHooks readHooks, String segment) {
        return readHooks == null ? null : readHooks.belowSegment(segment);
    }

    /** Returns the hooks below a child field, also where there are none. */
    static @Nullable ReadHooks below(@Nullable ReadHooks readHooks, ChildField field) {
        return readHooks == null ? null : field.lookUp(readHooks::belowSegment);
    }

    /** Returns the hooks of a child within those of its container, or null if there are none. */
    static @Nullable ReadHooks below(@Nullable ReadHooks container, ChildField field, Key key) {
        return container == null ? null : container.belowSegment(field.key().format(key));
    }
}
