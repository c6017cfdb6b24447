package io.revtree.protovalidate;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The type of a value that is a secret or can contain one. Methods return null for a value without secrets.
 *
 * @param name the full name of the value's field or message, for errors
 * @param type the type of the message, or of the elements; null for a string, for bytes, and for a value of a Struct
 * @param scope the secrets among the fields of {@code type}
 */
record SecretHolder(String name, Shape shape, @Nullable Descriptor type, Scope scope) {

    private static final String STRUCT = "google.protobuf.Struct";
    private static final String VALUE = "google.protobuf.Value";
    private static final String LIST_VALUE = "google.protobuf.ListValue";
    private static final Set<String> WRAPPERS = Set.of("google.protobuf.StringValue", "google.protobuf.BytesValue");

    enum Shape {
        SINGLE,
        LIST,
        MAP
    }

    /**
     * The fields that are secret at some position in a node.
     *
     * @param marked the full names of the marked fields
     * @param isBelowMark whether the position lies inside a marked field, where every string and all bytes are secret
     */
    record Scope(Set<String> marked, boolean isBelowMark) {

        /** Returns the scope of the value of a field. */
        Scope inside(FieldDescriptor field) {
            return !isBelowMark && marked.contains(field.getFullName()) ? new Scope(marked, true) : this;
        }

        @Nullable
        SecretHolder holder(Descriptor type) {
            return hasSecrets(type) ? new SecretHolder(type.getFullName(), Shape.SINGLE, type, this) : null;
        }

        @Nullable
        SecretHolder holder(FieldDescriptor field) {
            Scope inside = inside(field);
            Descriptor held = BareTypes.heldBy(field);
            Shape shape = field.isMapField() ? Shape.MAP : field.isRepeated() ? Shape.LIST : Shape.SINGLE;
            return (held == null ? inside.isSecretText(field) : inside.hasSecrets(held))
                    ? new SecretHolder(field.getFullName(), shape, held, inside)
                    : null;
        }

        private boolean isSecretText(FieldDescriptor field) {
            FieldDescriptor.JavaType kind = BareTypes.valueOf(field).getJavaType();
            return isBelowMark
                    && (kind == FieldDescriptor.JavaType.STRING || kind == FieldDescriptor.JavaType.BYTE_STRING);
        }

        private boolean hasSecrets(Descriptor top) {
            if (marked.isEmpty()) {
                return false;
            }
            Set<Descriptor> seen = new HashSet<>(Set.of(top));
            Deque<Descriptor> open = new ArrayDeque<>(seen);
            while (!open.isEmpty()) {
                Descriptor type = open.remove();
                if (type.getFullName().equals(BareTypes.ANY)) {
                    return true;
                }
                if (type.getFullName().equals("google.protobuf.FieldMask")) {
                    continue;
                }
                for (FieldDescriptor field : type.getFields()) {
                    Descriptor held = BareTypes.heldBy(field);
                    if (marked.contains(field.getFullName()) || isSecretText(field)) {
                        return true;
                    } else if (held != null && seen.add(held)) {
                        open.add(held);
                    }
                }
            }
            return false;
        }
    }

    /** Returns whether the value is one secret: a string, bytes, or a wrapper of these. */
    boolean isText() {
        return shape == Shape.SINGLE && (type == null || WRAPPERS.contains(type.getFullName()));
    }

    /** Returns whether the field path of the value can be that of a secret. */
    boolean isLeaf() {
        return isText() || is(VALUE);
    }

    boolean isMap() {
        return shape == Shape.MAP || is(STRUCT);
    }

    boolean isList() {
        return shape == Shape.LIST || is(LIST_VALUE);
    }

    private boolean is(String typeName) {
        return shape == Shape.SINGLE && type != null && type.getFullName().equals(typeName);
    }

    /** Returns an element of a list or a value of a map. */
    SecretHolder element() {
        return new SecretHolder(name, Shape.SINGLE, shape == Shape.SINGLE ? null : type, scope);
    }

    /** Returns the value that CEL selects by a name. A value whose type is not known counts as a secret. */
    @Nullable
    SecretHolder select(String fieldName) {
        if (is(BareTypes.ANY)) {
            return fieldName.equals("type_url") ? null : element();
        }
        FieldDescriptor field =
                type == null || isMap() || isList() || isLeaf() ? null : type.findFieldByName(fieldName);
        return field == null ? element() : scope.holder(field);
    }
}
