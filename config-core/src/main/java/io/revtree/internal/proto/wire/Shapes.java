package io.revtree.internal.proto.wire;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Factory of {@link MessageShape}s, the descriptions of message types that the canonical encoding needs. All messages
 * that contain a plain message share its shape, so a type can contain itself. Not thread-safe; the shapes are, once all
 * of them are complete.
 */
public final class Shapes {

    private final Function<FieldDescriptor, FieldRole> roles;
    private final Predicate<Descriptor> atomic;
    private final Map<Descriptor, MessageShape> plain = new HashMap<>();
    private final List<MessageShape> all = new ArrayList<>();

    /**
     * Creates a factory.
     *
     * @param roles returns the role of each field; inside a plain message, children are plain data
     * @param atomic returns whether a message merges as a whole
     */
    public Shapes(Function<FieldDescriptor, FieldRole> roles, Predicate<Descriptor> atomic) {
        this.roles = roles;
        this.atomic = atomic;
    }

    /** Returns the shape of a node by another version of its type, whose fields have the roles that they have now. */
    public static MessageShape withRolesOf(MessageShape now, Descriptor version) {
        Map<FieldDescriptor, FieldRole> roles = new HashMap<>();
        addRoles(now, version, roles);
        return new Shapes(field -> roles.getOrDefault(field, FieldRole.OWN), type -> false).node(version);
    }

    private static void addRoles(MessageShape now, Descriptor version, Map<FieldDescriptor, FieldRole> roles) {
        for (FieldDescriptor field : version.getFields()) {
            FieldShape there = now.field(field.getNumber());
            if (there == null || (roles.containsKey(field) && there.role != FieldRole.CHILD)) {
                continue; // a child is plain data where its type is met again inside a message
            }
            roles.put(field, there.role);
            if (there.message != null) {
                addRoles(there.message, field.getMessageType(), roles);
            }
        }
    }

    /** Returns the shape of a message that is a node. */
    public MessageShape node(Descriptor type) {
        MessageShape shape = empty(type);
        fill(shape, type, roles);
        spreadGuards();
        return shape;
    }

    /** Returns the shape of a message inside a node. */
    public MessageShape plain(Descriptor type) {
        MessageShape known = plain.get(type);
        if (known != null) {
            return known;
        }
        MessageShape shape = empty(type);
        plain.put(type, shape);
        fill(shape, type, field -> {
            FieldRole role = roles.apply(field);
            return role == FieldRole.CHILD ? FieldRole.OWN : role;
        });
        return shape;
    }

    private MessageShape empty(Descriptor type) {
        int numberMax = type.getFields().stream()
                .mapToInt(FieldDescriptor::getNumber)
                .max()
                .orElse(0);
        MessageShape shape = new MessageShape(type.getFullName(), numberMax, atomic.test(type));
        all.add(shape);
        return shape;
    }

    private void fill(MessageShape shape, Descriptor type, Function<FieldDescriptor, FieldRole> roleOf) {
        for (FieldDescriptor field : type.getFields()) {
            FieldRole role = roleOf.apply(field);
            boolean within = role.isStored() && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            shape.add(new FieldShape(field, role, within ? plain(field.getMessageType()) : null));
            if (role == FieldRole.READ_ONLY) {
                shape.guard();
            }
        }
    }

    private void spreadGuards() {
        boolean changed;
        do {
            changed = false;
            for (MessageShape shape : all) {
                if (!shape.isGuarded() && shape.fields().stream().anyMatch(FieldShape::leadsToGuard)) {
                    shape.guard();
                    changed = true;
                }
            }
        } while (changed);
    }
}
