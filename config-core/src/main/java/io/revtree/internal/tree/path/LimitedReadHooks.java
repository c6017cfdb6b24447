package io.revtree.internal.tree.path;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.node.SetState;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Read hooks that only apply to the nodes of a set. Thread-safe. */
public record LimitedReadHooks(ReadHooks hooks, SetState state) implements ReadHooks {

    @Override
    public @Nullable ReadHooks belowSegment(String segment) {
        SetState below = state.below(segment);
        if (below == null || below.isNone()) {
            return null;
        }
        ReadHooks inner = hooks.belowSegment(segment);
        return inner == null || below.isAll() ? inner : new LimitedReadHooks(inner, below);
    }

    @Override
    public Message seen(Message own, NodeType type, @Nullable ChildField child, Supplier<ConfigPath> path) {
        return state.has() ? hooks.seen(own, type, child, path) : own;
    }
}
