package io.revtree.internal.proto.extension;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.SchemaChange;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replacement of one stored schema by another. It is an <i>extension</i> if it only adds optional fields, their types and enum values,
 * so that a node without the new values looks the same to every reader and device. Immutable.
 */
public record SchemaStep(TreeSchema older, TreeSchema newer) {

    /** Returns the first thing that the step does beyond an extension, as in {@code changes net.Host.mtu}; null if it is an extension. */
    public @Nullable String beyondExtension() {
        return new ExtensionCheck(this).firstObstacle();
    }

    /** Returns a line for each new variable and enum value of an extension. */
    public List<SchemaChange> summary() {
        return ExtensionSummary.of(this);
    }

    /** Returns whether a message of the newer schema has a sealed text in a field that the older one lacks. */
    public boolean hasNewSecret(Message message) {
        return isSealedIn(message, false);
    }

    private boolean isSealedIn(Object value, boolean isInNewField) {
        if (value instanceof Message message) {
            return message.getAllFields().entrySet().stream()
                    .anyMatch(each -> isSealedIn(each.getValue(), isInNewField || isNew(each.getKey())));
        } else if (value instanceof List<?> elements) {
            return elements.stream().anyMatch(each -> isSealedIn(each, isInNewField));
        }
        return isInNewField
                && (value instanceof ByteString bytes ? bytes.toStringUtf8() : value.toString())
                        .startsWith(SealedText.PREFIX);
    }

    /** Returns the fields that the older schema lacks, with those of new messages. */
    List<FieldDescriptor> newFields() {
        return newer.types.byName().values().stream()
                .flatMap(type -> type.getFields().stream())
                .filter(this::isNew)
                .toList();
    }

    /** Returns the values that the older schema lacks, with those of new enums. */
    List<EnumValueDescriptor> newValues() {
        Map<String, EnumDescriptor> known = enumsOf(older);
        return enumsOf(newer).values().stream()
                .flatMap(type -> type.getValues().stream())
                .filter(value -> {
                    EnumDescriptor was = known.get(value.getType().getFullName());
                    return was == null || was.findValueByName(value.getName()) == null;
                })
                .toList();
    }

    boolean isNew(FieldDescriptor field) {
        return older.types.field(field.getFullName()) == null;
    }

    boolean isNew(Descriptor type) {
        return !older.types.byName().containsKey(type.getFullName());
    }

    /** Returns the enums that the fields of a schema hold, by their full names. */
    static Map<String, EnumDescriptor> enumsOf(TreeSchema schema) {
        Map<String, EnumDescriptor> enums = new LinkedHashMap<>();
        schema.types.byName().values().stream()
                .flatMap(type -> type.getFields().stream())
                .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.ENUM)
                .forEach(field -> enums.put(field.getEnumType().getFullName(), field.getEnumType()));
        return enums;
    }

    /** Returns the message that a field holds, or the entry of a map. */
    static Stream<Descriptor> messageOf(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                ? Stream.of(field.getMessageType())
                : Stream.empty();
    }
}
