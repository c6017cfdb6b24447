package io.revtree.internal.proto.evolution;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.descriptor.Annotations;
import io.revtree.internal.proto.wire.FieldRole;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of a field in a schema, without its name, number and options.
 *
 * @param type the type as a proto file spells it
 * @param key the names of the key fields of children; empty for children without a key, and for values
 */
record FieldDeclaration(Content content, Label label, String type, List<String> key, FieldRole role) {

    /** The content of a field: a value of its node, one child node, or a container. */
    enum Content {
        FIELD,
        CHILD,
        CHILDREN
    }

    /** The cardinality of a field. */
    enum Label {
        SINGLE,
        MAP,
        REPEATED,
        REQUIRED,
        ONEOF,
        OPTIONAL
    }

    /** @param annotated the field with Revtree's annotations; null if the schema's files lack its message */
    static FieldDeclaration of(FieldDescriptor field, @Nullable FieldDescriptorProto annotated) {
        List<String> key = annotated == null ? null : Annotations.childKey(annotated);
        FieldRole role = annotated == null ? null : Annotations.role(Annotations.access(annotated));
        return new FieldDeclaration(
                key == null ? Content.FIELD : field.isRepeated() ? Content.CHILDREN : Content.CHILD,
                label(field),
                type(field),
                key == null ? List.of() : key,
                role == null ? FieldRole.OWN : role);
    }

    /** Returns whether two declarations differ at most in their types. */
    boolean equalsExceptForType(FieldDeclaration other) {
        return content == other.content && label == other.label && key.equals(other.key) && role == other.role;
    }

    /** Returns the field for people: {@code children t.Root.items = 1: repeated t.Item by key id}. */
    String text(FieldDescriptor field) {
        return "%s %s = %s: %s".formatted(lowerCase(content), field.getFullName(), field.getNumber(), typeText());
    }

    /** Returns the part of the {@link #text} behind the colon. */
    String typeText() {
        return (label == Label.SINGLE || label == Label.MAP ? "" : lowerCase(label) + " ")
                + type
                + (key.isEmpty() ? "" : " by key " + String.join(",", key))
                + (role == FieldRole.OWN ? "" : ", " + role);
    }

    private static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static String type(FieldDescriptor field) {
        if (field.isMapField()) {
            return "map<%s, %s>"
                    .formatted(
                            type(field.getMessageType().findFieldByNumber(1)),
                            type(field.getMessageType().findFieldByNumber(2)));
        }
        return switch (field.getJavaType()) {
            case MESSAGE -> field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> lowerCase(field.getType());
        };
    }

    private static Label label(FieldDescriptor field) {
        if (field.isMapField()) {
            return Label.MAP;
        }
        if (field.isRepeated()) {
            return Label.REPEATED;
        }
        if (field.isRequired()) {
            return Label.REQUIRED;
        }
        if (field.getRealContainingOneof() != null) {
            return Label.ONEOF;
        }
        return field.hasPresence() && field.getJavaType() != FieldDescriptor.JavaType.MESSAGE
                ? Label.OPTIONAL
                : Label.SINGLE;
    }
}
