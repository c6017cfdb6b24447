package io.revtree.cli.draft;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.options.Options;
import io.revtree.options.RulesProto;
import io.revtree.service.shape.InferredNames;
import io.revtree.service.table.Cells;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Questions about the fields of a stored schema, which has its options by number alone. */
public final class StoredFields {
    /** The number of protovalidate's options for fields and messages. */
    static final int VALUE_RULES = 1159;

    private StoredFields() {}

    /** Returns the field that an import fills with a member or a column; null if there is none. */
    public static @Nullable FieldDescriptor named(Descriptor type, String name, boolean isColumn) {
        Stream<Predicate<FieldDescriptor>> tests = Stream.of(
                field -> field.getName().equals(name),
                field -> field.getJsonName().equals(name),
                field -> isColumn
                        && Stream.of(field.getName(), field.getJsonName())
                                .map(Cells::folded)
                                .anyMatch(Cells.folded(name)::equals),
                field -> isColumn && name.startsWith(field.getName() + "["));
        return tests.flatMap(test -> type.getFields().stream().filter(test))
                .findFirst()
                .orElse(null);
    }

    /** Returns the name of a field in files with plain spelling. */
    public static String spelling(FieldDescriptor field) {
        return field.toProto().hasJsonName() ? field.getJsonName() : field.getName();
    }

    /** Returns the field for the values of a map, and any other field itself. */
    public static FieldDescriptor item(FieldDescriptor field) {
        return field.isMapField() ? field.getMessageType().findFieldByNumber(2) : field;
    }

    /** Returns the message of a field's values; null for scalars and for protobuf's own types, which cannot grow. */
    public static @Nullable Descriptor message(FieldDescriptor field) {
        FieldDescriptor item = item(field);
        return item.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                        && !item.getMessageType().getFile().getPackage().equals("google.protobuf")
                ? item.getMessageType()
                : null;
    }

    /** Returns a field with all fields below it. */
    public static Stream<FieldDescriptor> within(FieldDescriptor field) {
        List<FieldDescriptor> fields = new ArrayList<>(List.of(field));
        Set<Descriptor> seen = new HashSet<>();
        for (int i = 0; i < fields.size(); i++) {
            Descriptor type = message(fields.get(i));
            if (type != null && seen.add(type)) {
                fields.addAll(type.getFields());
            }
        }
        return fields.stream();
    }

    /** Returns whether a field or its message has a rule or an access, which another type might not keep. */
    public static boolean hasRule(FieldDescriptor field) {
        Descriptor type = message(field);
        return IntStream.of(
                                VALUE_RULES,
                                RulesProto.REFERS_TO_FIELD_NUMBER,
                                RulesProto.UNIQUE_FIELD_NUMBER,
                                Options.ACCESS_FIELD_NUMBER)
                        .anyMatch(field.getOptions().getUnknownFields()::hasField)
                || (type != null && hasRule(type));
    }

    /** Returns whether a message has a rule of its own, which may name its fields. */
    public static boolean hasRule(Descriptor type) {
        return type.getOptions().getUnknownFields().hasField(VALUE_RULES);
    }

    /** Returns the {@linkplain InferredNames#folded folded} names that a new field of a message cannot have. */
    public static Set<String> takenNames(Descriptor type) {
        return Stream.of(
                        type.getFields().stream().flatMap(field -> Stream.of(field.getName(), field.getJsonName())),
                        type.toProto().getReservedNameList().stream(),
                        type.getRealOneofs().stream().map(OneofDescriptor::getName),
                        type.getNestedTypes().stream()
                                .map(Descriptor::getName)
                                .filter(name -> name.endsWith("Entry"))
                                .map(name -> name.replaceFirst("Entry$", "")))
                .flatMap(names -> names)
                .map(InferredNames::folded)
                .collect(Collectors.toSet());
    }

    /** Returns whether the native form spells the values or names of a field otherwise than free JSON would. */
    public static boolean hasOwnSpelling(FieldDescriptor field) {
        InferredType type = InferredType.of(field);
        return FileForm.isUnquoted(field)
                || type.item().equals(InferredType.DOUBLE_VALUE)
                || type.cardinality() == InferredType.Cardinality.INTEGER_MAP;
    }
}
