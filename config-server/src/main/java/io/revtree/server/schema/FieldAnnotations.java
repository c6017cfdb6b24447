package io.revtree.server.schema;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import io.revtree.Schema;
import io.revtree.options.Access;
import io.revtree.options.Options;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Revtree's annotations on the fields of a schema. They are read from the schema's files, because a descriptor lacks
 * those that are declared in code. Immutable.
 */
final class FieldAnnotations {

    private static final ExtensionRegistry ANNOTATIONS = ExtensionRegistry.newInstance();

    static {
        Options.registerAllExtensions(ANNOTATIONS);
    }

    /** The options of the fields that have some, by full name. */
    private final Map<String, FieldOptions> options = new HashMap<>();

    FieldAnnotations(Schema schema) {
        for (FileDescriptorProto file : schema.files().getFileList()) {
            add(file.getPackage().isEmpty() ? "" : file.getPackage() + ".", file.getMessageTypeList());
        }
    }

    private void add(String scope, List<DescriptorProto> messages) {
        for (DescriptorProto message : messages) {
            String inner = scope + message.getName() + ".";
            message.getFieldList().stream()
                    .filter(field -> field.hasOptions())
                    .forEach(field -> options.put(inner + field.getName(), field.getOptions()));
            add(inner, message.getNestedTypeList());
        }
    }

    /** Returns the names of the key fields of a container's children; none if they have positions. */
    List<String> key(FieldDescriptor container) {
        String key = of(container).getExtension(Options.childNode).getKey().strip();
        return key.isEmpty() ? List.of() : List.of(key.split("\\s*,\\s*", -1));
    }

    Access access(FieldDescriptor field) {
        return of(field).getExtension(Options.access);
    }

    /** Parses the options again, so that annotations of another project with the same numbers count too. */
    private FieldOptions of(FieldDescriptor field) {
        FieldOptions declared = options.getOrDefault(field.getFullName(), FieldOptions.getDefaultInstance());
        try {
            return FieldOptions.parseFrom(declared.toByteString(), ANNOTATIONS);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e); // these bytes were written a moment ago
        }
    }
}
