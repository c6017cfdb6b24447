package io.revtree.internal.tree.node;

import com.google.protobuf.Message;
import io.revtree.internal.proto.schema.ChildField;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parts of nodes that are left if only a {@link NodeSet} is visible. */
public final class VisibleNodes {

    private VisibleNodes() {}

    /**
     * Returns the visible part of a child; null if there is none.
     *
     * @param field the field that has the child
     */
    static @Nullable Node of(Node node, ChildField field, SetState state) {
        if (state.isAll() || state.isNone()) {
            return state.isAll() ? node : null;
        }
        Node cut = cut(node, field, state);
        return state.has() || cut.children().stream().anyMatch(child -> !isEmpty(child)) ? cut : null;
    }

    /** Returns whether a field of a projected node has turned out to have no visible child. */
    private static boolean isEmpty(Child child) {
        return child instanceof Child.Many many && many.container().isEmpty();
    }

    /** Returns a node with its visible children, and with its key alone unless it is visible itself. */
    public static Node cut(Node node, @Nullable ChildField of, SetState state) {
        List<Child> children = new ArrayList<>();
        for (Child child : node.childArray()) {
            if (child instanceof Child.Single single) {
                SetState below = state.below(single.field());
                Node visible = below.isNone() ? null : of(single.node(), single.field(), below);
                if (visible != null) {
                    children.add(new Child.Single(single.field(), visible.codec(), visible));
                }
            } else if (child instanceof Child.Many many) {
                ChildField field = many.field();
                SetState below = state.below(field);
                if (below.isAll()) {
                    children.add(many);
                } else if (!below.isNone()) {
                    Container empty = node.codec().context().empty(field);
                    children.add(new Child.Many(field, new VisibleChildren(many.container(), empty, field, below)));
                }
            }
        }
        return (state.has() ? node : node.withOwn(key(node, of))).withChildren(children.toArray(Child[]::new));
    }

    /** Returns the own fields of a node that are its key. */
    public static byte[] key(Node node, @Nullable ChildField of) {
        Message.Builder key = node.type().defaultInstance().newBuilderForType();
        for (String name : of == null ? List.<String>of() : of.key().fieldNames()) {
            var field = node.type().descriptor().findFieldByName(name);
            if (node.message().hasField(field)) {
                key.setField(field, node.message().getField(field));
            }
        }
        return key.buildPartial().toByteArray();
    }
}
