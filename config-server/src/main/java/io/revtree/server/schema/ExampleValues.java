package io.revtree.server.schema;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Examples of the JSON that fields accept. A form shows them as hints. */
final class ExampleValues {

    private ExampleValues() {}

    /** Returns the JSON of a value for a field. */
    static String of(FieldDescriptor field) {
        if (field.isMapField()) {
            Descriptor entry = field.getMessageType();
            FieldDescriptor key = entry.findFieldByName("key");
            String name = key.getJavaType() == FieldDescriptor.JavaType.STRING ? "key" : single(key);
            return "{\"" + name + "\": " + single(entry.findFieldByName("value")) + "}";
        }
        return field.isRepeated() ? "[" + single(field) + "]" : single(field);
    }

    /** Returns the field inside a wrapper such as {@code BoolValue}, whose JSON the wrapper has; null for other types. */
    static @Nullable FieldDescriptor wrapped(FieldDescriptor field) {
        boolean isWrapper = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && field.getMessageType().getFile().getName().equals("google/protobuf/wrappers.proto");
        return isWrapper ? field.getMessageType().findFieldByName("value") : null;
    }

    private static String single(FieldDescriptor field) {
        FieldDescriptor wrapped = wrapped(field);
        return switch ((wrapped == null ? field : wrapped).getJavaType()) {
            case STRING -> "\"text\"";
            case BOOLEAN -> "true";
            case INT, LONG -> "1";
            case FLOAT, DOUBLE -> "1.5";
            case BYTE_STRING -> "\"YmFzZTY0\"";
            case ENUM -> {
                List<EnumValueDescriptor> values = field.getEnumType().getValues();
                yield "\"" + values.get(values.size() - 1).getName() + "\"";
            }
            case MESSAGE -> message(field.getMessageType());
        };
    }

    private static String message(Descriptor type) {
        return switch (type.getFullName()) {
            case "google.protobuf.Timestamp" -> "\"2026-01-31T12:00:00Z\"";
            case "google.protobuf.Duration" -> "\"1.5s\"";
            case "google.protobuf.FieldMask" -> "\"name,config.level\"";
            case "google.protobuf.Struct" -> "{\"key\": \"text\"}";
            case "google.protobuf.Value" -> "\"text\"";
            case "google.protobuf.ListValue" -> "[\"text\"]";
            case "google.protobuf.Any" -> "{\"@type\": \"type.googleapis.com/package.Message\"}";
            // One field is enough to show the form, and a message may contain itself.
            default ->
                type.getFields().stream()
                        .filter(field -> field.getJavaType() != FieldDescriptor.JavaType.MESSAGE)
                        .findFirst()
                        .map(field -> "{\"" + field.getName() + "\": " + of(field) + "}")
                        .orElse("{}");
        };
    }
}
