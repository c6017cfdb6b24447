package io.revtree.internal.proto.evolution;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.descriptor.SchemaWalk;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Comparison that finds the fields and enum values whose name has another number in a newer schema. Values are stored by
 * number, so under such a schema a value that was written as {@code ON} would read as something else. Used once.
 */
public final class MovedNames extends SchemaWalk {

    private final List<String> moved = new ArrayList<>();

    private MovedNames() {}

    /** Returns a sentence for each moved name: of the types below the root, and of those that an Any can hold. */
    public static List<String> between(TreeSchema older, TreeSchema newer) {
        MovedNames names = new MovedNames();
        names.walk(older.root().descriptor(), newer.root().descriptor());
        names.walkByName(older.types.byName(), newer.types.byName());
        return names.moved;
    }

    @Override
    protected void messages(Descriptor older, Descriptor newer) {
        for (FieldDescriptor field : older.getFields()) {
            FieldDescriptor named = newer.findFieldByName(field.getName());
            if (named != null) {
                compare(field.getFullName(), field.getNumber(), named.getNumber());
            }
        }
    }

    @Override
    protected void enums(EnumDescriptor older, EnumDescriptor newer) {
        for (EnumValueDescriptor value : older.getValues()) {
            EnumValueDescriptor named = namesake(value, newer);
            if (named != null) {
                compare(older.getFullName() + "." + value.getName(), value.getNumber(), named.getNumber());
            }
        }
    }

    /**
     * Returns the value with the same name in another version of an enum; null if there is none. A new name counts too if it only adds or
     * omits the enum's name as a prefix: linters demand that prefix together with a new first value, which shifts the others.
     */
    static @Nullable EnumValueDescriptor namesake(EnumValueDescriptor value, EnumDescriptor version) {
        EnumValueDescriptor exact = version.findValueByName(value.getName());
        return exact != null
                ? exact
                : version.getValues().stream()
                        .filter(other -> value.getType().findValueByName(other.getName()) == null)
                        .filter(other -> isPrefixed(other, value.getName()) || isPrefixed(value, other.getName()))
                        .findFirst()
                        .orElse(null);
    }

    private static boolean isPrefixed(EnumValueDescriptor value, String bare) {
        String name = value.getName();
        return name.endsWith("_" + bare)
                && name.substring(0, name.length() - bare.length())
                        .replace("_", "")
                        .equalsIgnoreCase(value.getType().getName());
    }

    private void compare(String name, int was, int now) {
        if (was != now) {
            moved.add("%s is %s in the tree and %s in the new schema".formatted(name, was, now));
        }
    }
}
