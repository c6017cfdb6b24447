package io.revtree.internal.proto.schema;

import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.descriptor.Annotations;
import io.revtree.internal.proto.option.OwnerOption;
import io.revtree.internal.proto.option.OwnerOptions;
import io.revtree.internal.proto.option.OwnerOptions.Slot;
import io.revtree.internal.proto.option.SchemaTypes;
import io.revtree.internal.proto.option.SecretMarks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The fields that annotations of other projects call sensitive. They become secrets only if the tree's owner says so. */
public final class SensitiveFields {

    /** The numbers of {@code debug_redact}, {@code udpa.annotations.sensitive} and {@code xds.annotations.v3.sensitive}. */
    private static final List<Integer> OPTIONS = List.of(FieldOptions.DEBUG_REDACT_FIELD_NUMBER, 76569463, 61008053);

    private SensitiveFields() {}

    /** Returns those that are not secrets, by their full names, each with the reason why it cannot be one, or "". */
    public static SortedMap<String, String> plainIn(TreeSchema schema) {
        SortedMap<String, String> plain = all(schema.types, schema.options);
        plain.keySet().removeAll(schema.secretFields());
        return plain;
    }

    private static SortedMap<String, String> all(SchemaTypes types, OwnerOptions options) {
        SecretMarks marks = new SecretMarks(types, options);
        SortedMap<String, String> found = new TreeMap<>();
        types.byName().values().stream()
                .flatMap(type -> type.getFields().stream())
                .filter(SensitiveFields::isSensitive)
                .forEach(field -> {
                    SecretMarks.Obstacle obstacle = marks.problem(field);
                    found.put(field.getFullName(), obstacle == null ? "" : obstacle.reason());
                });
        return found;
    }

    /** Returns options with a mark on each sensitive field that can be a secret, unless they state otherwise. */
    static OwnerOptions marked(SchemaTypes types, OwnerOptions options) {
        Map<Slot, String> marks = new HashMap<>();
        all(types, options).forEach((name, problem) -> {
            if (problem.isEmpty()) {
                marks.put(new Slot(OwnerOption.SECRET, name), OwnerOption.ON);
            }
        });
        return new OwnerOptions(marks).overlaidBy(options);
    }

    private static boolean isSensitive(FieldDescriptor field) {
        return field.toProto().hasOptions()
                && OPTIONS.stream().anyMatch(option -> Annotations.isSet(field.toProto(), option));
    }
}
