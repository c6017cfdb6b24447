package io.revtree.internal.proto.evolution;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.descriptor.SchemaWalk;
import io.revtree.internal.proto.schema.RemovedField;
import io.revtree.internal.proto.schema.RemovedValues;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Comparison that finds the fields whose numbers a newer schema lacks, in all messages that a tree can hold. Used once. */
public final class MissingFields extends SchemaWalk {

    /** The fields, as the older schema has them. */
    final Set<FieldDescriptor> missing = new LinkedHashSet<>();

    /** The fields whose numbers the newer schema has. A field is in both sets if its message has several successors. */
    final Set<FieldDescriptor> present = new LinkedHashSet<>();

    /** The missing fields, under the newer names of their messages. */
    private final List<RemovedField> freed = new ArrayList<>();

    private MissingFields() {}

    static MissingFields between(TreeSchema older, TreeSchema newer) {
        MissingFields fields = new MissingFields();
        fields.walk(older.root().descriptor(), newer.root().descriptor());
        if (older.types.canHoldAny()) {
            Map<String, Descriptor> packable = new TreeMap<>(older.types.byName());
            packable.values().removeIf(TypeNames::onlyDeclaresOptions);
            fields.walkByName(packable, newer.types.byName());
        }
        return fields;
    }

    /** Returns the removal of the values that a newer schema has no fields for; null if it lacks no field. */
    public static @Nullable RemovedValues valuesOf(TreeSchema older, TreeSchema newer) {
        List<RemovedField> freed = between(older, newer).freed;
        return freed.isEmpty() ? null : new RemovedValues(newer.types, freed);
    }

    @Override
    protected void messages(Descriptor older, Descriptor newer) {
        for (FieldDescriptor field : older.getFields()) {
            if (newer.findFieldByNumber(field.getNumber()) == null) {
                missing.add(field);
                freed.add(new RemovedField(newer.getFullName(), field.getNumber(), field.getName(), false));
            } else {
                present.add(field);
            }
        }
    }
}
