package io.revtree.server.schema;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import io.revtree.Schema;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The relation of a field to the secrets of its schema, which forms need to know. */
enum Secrecy {
    NONE,

    /** All texts in the field are secrets. */
    SECRET,

    /** The field holds messages that have a secret at some depth, apart from those in an Any. */
    HAS_SECRETS;

    /**
     * Returns the relation of a field.
     *
     * @param isMarked whether the field or one above it is marked as a secret
     */
    static Secrecy of(FieldDescriptor field, boolean isMarked, Schema schema) {
        if (isMarked) {
            return switch (field.getJavaType()) {
                case STRING, BYTE_STRING -> SECRET;
                case MESSAGE -> reaches(field, Secrecy::isText) ? SECRET : NONE;
                default -> NONE;
            };
        }
        return !schema.secretFields().isEmpty() && reaches(field, schema::isSecret) ? HAS_SECRETS : NONE;
    }

    private static boolean isText(FieldDescriptor field) {
        Descriptor owner = field.getContainingType();
        boolean staysPlain = owner.getFullName().equals("google.protobuf.FieldMask")
                || (owner.getOptions().getMapEntry() && field.getName().equals("key"));
        return !staysPlain && (field.getJavaType() == JavaType.STRING || field.getJavaType() == JavaType.BYTE_STRING);
    }

    private static boolean reaches(FieldDescriptor from, Predicate<FieldDescriptor> wanted) {
        Set<Descriptor> visited = new HashSet<>();
        Deque<FieldDescriptor> open = new ArrayDeque<>(List.of(from));
        while (!open.isEmpty()) {
            FieldDescriptor next = open.pop();
            if (wanted.test(next)) {
                return true;
            }
            if (next.getJavaType() == JavaType.MESSAGE && visited.add(next.getMessageType())) {
                open.addAll(next.getMessageType().getFields());
            }
        }
        return false;
    }
}
