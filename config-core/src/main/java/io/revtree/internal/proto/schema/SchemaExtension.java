package io.revtree.internal.proto.schema;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Comparison that finds the fields and enum values of one schema that another one lacks, as far as they are reachable
 * from the root. Used once.
 */
final class SchemaExtension {

    private final Set<String> compared = new HashSet<>();
    private final List<String> missing = new ArrayList<>();

    private SchemaExtension() {}

    /** Returns what {@code newer} lacks, by full names with numbers; empty if it has all that {@code older} has. */
    static List<String> missing(NodeType newer, NodeType older) {
        if (!newer.fullName().equals(older.fullName())) {
            return List.of("the root " + older.fullName());
        }
        return missing(newer.descriptor(), older.descriptor());
    }

    /** Does the same for two versions of any message type. */
    static List<String> missing(Descriptor newer, Descriptor older) {
        SchemaExtension extension = new SchemaExtension();
        extension.compare(newer, older);
        return extension.missing;
    }

    private void compare(Descriptor newer, Descriptor older) {
        if (!compared.add("%s %s".formatted(newer.getFullName(), older.getFullName()))) {
            return;
        }
        for (FieldDescriptor field : older.getFields()) {
            FieldDescriptor now = newer.findFieldByNumber(field.getNumber());
            if (now == null || now.getJavaType() != field.getJavaType()) {
                missing.add("%s = %s".formatted(field.getFullName(), field.getNumber()));
            } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                compare(now.getMessageType(), field.getMessageType());
            } else if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
                compare(now.getEnumType(), field.getEnumType());
            }
        }
    }

    private void compare(EnumDescriptor newer, EnumDescriptor older) {
        if (!compared.add("%s %s".formatted(newer.getFullName(), older.getFullName()))) {
            return;
        }
        for (EnumValueDescriptor value : older.getValues()) {
            if (newer.findValueByNumber(value.getNumber()) == null) {
                missing.add("%s.%s = %s".formatted(older.getFullName(), value.getName(), value.getNumber()));
            }
        }
    }
}
