package io.revtree.internal.proto.schema;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.descriptor.SchemaWalk;
import java.util.ArrayList;
import java.util.List;

/**
 * Comparison that finds the fields and enum values of one schema that another one lacks, as far as they are reachable
 * from the root. Used once.
 */
final class SchemaExtension extends SchemaWalk {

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
        extension.walk(older, newer);
        return extension.missing;
    }

    @Override
    protected void onlyInFirst(FieldDescriptor field) {
        missing.add("%s = %s".formatted(field.getFullName(), field.getNumber()));
    }

    @Override
    protected boolean fields(FieldDescriptor older, FieldDescriptor newer) {
        if (older.getJavaType() != newer.getJavaType()) {
            onlyInFirst(older);
        }
        return true;
    }

    @Override
    protected void enums(EnumDescriptor older, EnumDescriptor newer) {
        for (EnumValueDescriptor value : older.getValues()) {
            if (newer.findValueByNumber(value.getNumber()) == null) {
                missing.add("%s.%s = %s".formatted(older.getFullName(), value.getName(), value.getNumber()));
            }
        }
    }
}
