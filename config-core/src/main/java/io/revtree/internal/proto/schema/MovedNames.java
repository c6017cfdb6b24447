package io.revtree.internal.proto.schema;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Comparison that finds the fields and enum values whose name has another number in a newer schema. Values are stored by
 * number, so under such a schema a value that was written as {@code ON} would read as something else. Used once.
 */
final class MovedNames {

    private final Set<String> compared = new HashSet<>();
    private final List<String> moved = new ArrayList<>();

    private MovedNames() {}

    /** Returns a sentence for each moved name: of the types below the root, and of those that an Any can hold. */
    static List<String> between(TreeSchema older, TreeSchema newer) {
        MovedNames names = new MovedNames();
        names.compare(older.root().descriptor(), newer.root().descriptor());
        Map<String, Descriptor> types = newer.messageTypes();
        older.messageTypes().forEach((name, type) -> {
            Descriptor now = types.get(name);
            if (now != null) {
                names.compare(type, now);
            }
        });
        return names.moved;
    }

    private void compare(Descriptor older, Descriptor newer) {
        if (!compared.add(older.getFullName() + " " + newer.getFullName())) {
            return;
        }
        for (FieldDescriptor field : older.getFields()) {
            FieldDescriptor named = newer.findFieldByName(field.getName());
            if (named != null) {
                compare(field.getFullName(), field.getNumber(), named.getNumber());
            }
            FieldDescriptor now = newer.findFieldByNumber(field.getNumber());
            if (now == null || now.getJavaType() != field.getJavaType()) {
                continue;
            }
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                compare(field.getMessageType(), now.getMessageType());
            } else if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
                compare(field.getEnumType(), now.getEnumType());
            }
        }
    }

    private void compare(EnumDescriptor older, EnumDescriptor newer) {
        if (!compared.add(older.getFullName() + " " + newer.getFullName())) {
            return;
        }
        for (EnumValueDescriptor value : older.getValues()) {
            EnumValueDescriptor named = newer.findValueByName(value.getName());
            if (named != null) {
                compare(older.getFullName() + "." + value.getName(), value.getNumber(), named.getNumber());
            }
        }
    }

    private void compare(String name, int was, int now) {
        if (was != now) {
            moved.add("%s is %s in the tree and %s in the new schema".formatted(name, was, now));
        }
    }
}
