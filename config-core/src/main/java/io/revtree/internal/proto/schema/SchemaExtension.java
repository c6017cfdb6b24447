package io.revtree.internal.proto.schema;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.descriptor.SchemaWalk;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Comparison that finds the fields and enum values of one schema that another one lacks, as far as they are reachable
 * from the root. Used once.
 */
final class SchemaExtension extends SchemaWalk {

    private final List<String> missing = new ArrayList<>();

    private final Set<FieldDescriptor> removed = new HashSet<>();
    private final MigrationLog migrations;

    private SchemaExtension(MigrationLog migrations) {
        this.migrations = migrations;
    }

    /** Returns what {@code newer} lacks, by full names with numbers; empty if it has all that {@code older} has. */
    static List<String> missing(NodeType newer, NodeType older) {
        if (!newer.fullName().equals(older.fullName())) {
            return List.of("the root " + older.fullName());
        }
        return missing(newer.descriptor(), older.descriptor(), MigrationLog.NONE);
    }

    /** Does the same for two versions of any message type. Fields that migrations of the newer one have removed do not count. */
    static List<String> missing(Descriptor newer, Descriptor older, MigrationLog migrations) {
        SchemaExtension extension = new SchemaExtension(migrations);
        extension.walk(older, newer);
        return extension.missing;
    }

    @Override
    protected void messages(Descriptor older, Descriptor newer) {
        if (!migrations.isEmpty()) {
            older.getFields().stream()
                    .filter(field -> migrations.frees(newer, field.getNumber()))
                    .forEach(removed::add);
        }
    }

    @Override
    protected void onlyInFirst(FieldDescriptor field) {
        if (!removed.contains(field)) {
            missing.add("%s = %s".formatted(field.getFullName(), field.getNumber()));
        }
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
