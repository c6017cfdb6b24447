package io.revtree.internal.check.rules;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.ProtocolMessageEnum;
import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.TypeMismatchException;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.path.PathTranslation;
import io.revtree.internal.tree.walk.MarkedFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A value that a reader looks for among the children of a container. The field goes by its numbers, since the rules may have other names.
 *
 * @param types the reader's type of the root
 * @param way the fields from a child to the value
 * @param value the value as protobuf's reflection has it
 */
public record UniqueValue(NodeType types, ConfigPath container, List<FieldDescriptor> way, Object value) {

    /**
     * Resolves a field with dots, and checks the class of its value.
     *
     * @throws InvalidPathException if the children have no such field
     * @throws TypeMismatchException if the value does not fit
     */
    public static UniqueValue of(NodeType types, ConfigPath container, String field, Object value) {
        List<FieldDescriptor> way = new ArrayList<>();
        Descriptor owner = ResolvedPath.of(types, container).contentType().descriptor();
        for (String name : field.split("\\.", -1)) {
            FieldDescriptor next = owner == null ? null : owner.findFieldByName(name);
            if (next == null) {
                throw new InvalidPathException(
                        container.toString(),
                        "its children have no field " + field + "; use the names of the .proto file");
            }
            way.add(next);
            owner = messageOf(next);
        }
        FieldDescriptor held = held(way.getLast());
        Object reflected = reflected(held, value);
        if (reflected == null) {
            throw new TypeMismatchException(
                    container.toString(),
                    field + " has the type " + held.getType().name().toLowerCase(Locale.ROOT) + ", which this "
                            + value.getClass().getSimpleName()
                            + " does not fit; pass a value as its getter returns it");
        }
        return new UniqueValue(types, container, way, reflected);
    }

    private static @Nullable Object reflected(FieldDescriptor field, Object given) {
        Object value = given instanceof ProtocolMessageEnum constant ? constant.getValueDescriptor() : given;
        return switch (field.getJavaType()) {
            case INT -> value instanceof Integer ? value : null;
            case LONG ->
                value instanceof Integer number ? (Object) number.longValue() : value instanceof Long ? value : null;
            case FLOAT -> value instanceof Float ? value : null;
            case DOUBLE -> value instanceof Double ? value : null;
            case BOOLEAN -> value instanceof Boolean ? value : null;
            case STRING -> value instanceof String ? value : null;
            case BYTE_STRING -> value instanceof ByteString ? value : null;
            case ENUM ->
                value instanceof EnumValueDescriptor constant
                                && constant.getType()
                                        .getFullName()
                                        .equals(field.getEnumType().getFullName())
                        ? value
                        : null;
            case MESSAGE -> null;
        };
    }

    private static FieldDescriptor held(FieldDescriptor field) {
        return field.isMapField() ? field.getMessageType().findFieldByNumber(2) : field;
    }

    private static @Nullable Descriptor messageOf(FieldDescriptor field) {
        FieldDescriptor held = held(field);
        return held.getJavaType() == FieldDescriptor.JavaType.MESSAGE ? held.getMessageType() : null;
    }

    /** Returns the field in another version of the schema; null if that lacks it. */
    @Nullable
    FieldDescriptor fieldIn(NodeType root) {
        ConfigPath there = PathTranslation.translate(container, types, root);
        Descriptor owner = there == null
                ? null
                : ResolvedPath.of(root, there).contentType().descriptor();
        FieldDescriptor found = null;
        for (FieldDescriptor step : way) {
            found = owner == null ? null : owner.findFieldByNumber(step.getNumber());
            owner = found == null ? null : messageOf(found);
        }
        return found;
    }

    /** Returns the value as the index has it for a version of its field. */
    String text(FieldDescriptor field) {
        return MarkedFields.text(held(field), value);
    }

    /** Returns the refusal of a field that has no index. */
    public InvalidPathException notUnique() {
        return new InvalidPathException(
                container.toString(),
                way.getLast().getFullName()
                        + " is not unique, so no index has its values; declare it with (revtree.unique) in a schema"
                        + " with rules, or filter stream()");
    }
}
