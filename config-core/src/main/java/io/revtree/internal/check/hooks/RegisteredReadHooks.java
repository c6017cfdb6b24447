package io.revtree.internal.check.hooks;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.TypeMismatchException;
import io.revtree.internal.fault.KeyChangeException;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.ReadHooks;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** View of the tree through read hooks. */
record RegisteredReadHooks(HookTree<ReadHook> hooks) implements ReadHooks {

    @Override
    public @Nullable ReadHooks belowSegment(String segment) {
        HookTree<ReadHook> below = hooks.below(segment);
        return below == null ? null : new RegisteredReadHooks(below);
    }

    @Override
    public Message seen(Message own, NodeType type, @Nullable ChildField child, Supplier<ConfigPath> path) {
        if (hooks.here().isEmpty()) {
            return own;
        }
        ThreadHookState state = ThreadHookState.enter();
        boolean outer = state.setReading(true);
        try {
            Message result = own;
            for (ReadHook hook : hooks.here()) {
                if (hook.isOpen()) {
                    result = checked(result, hook.of(result), type, child, path);
                }
            }
            return result;
        } finally {
            state.setReading(outer);
            state.leave();
        }
    }

    @SuppressWarnings("ReferenceEquality") // a shortcut for a hook that returns its input
    private static Message checked(
            Message input,
            @Nullable Message result,
            NodeType type,
            @Nullable ChildField child,
            Supplier<ConfigPath> path) {
        if (result == input) {
            return input;
        }
        if (result == null
                || result.getClass() != input.getClass()
                || result.getDescriptorForType() != input.getDescriptorForType()) {
            throw new TypeMismatchException(
                    path.get().toString(),
                    "a read hook returned "
                            + (result == null
                                    ? "null"
                                    : "a " + result.getDescriptorForType().getFullName() + " as "
                                            + result.getClass().getName())
                            + "; it must return a " + type.fullName() + " as "
                            + input.getClass().getName()
                            + ", or the message that it was given, to change nothing");
        }
        for (ChildField field : type.children()) {
            boolean carried = field.isContainer()
                    ? result.getRepeatedFieldCount(field.descriptor()) > 0
                    : result.hasField(field.descriptor());
            if (carried) {
                throw new TypeMismatchException(
                        path.get().toString(),
                        "a read hook returned children in '" + field.name()
                                + "'; it can only change the node's own fields");
            }
        }
        if (child != null && child.form() == ChildField.Form.KEYED) {
            for (String name : child.key().fieldNames()) {
                var field = type.descriptor().findFieldByName(name);
                if (!result.getField(field).equals(input.getField(field))) {
                    throw new KeyChangeException(
                            path.get().toString(),
                            "a read hook changed the key field '" + name + "'; it must not change keys");
                }
            }
        }
        return result;
    }
}
