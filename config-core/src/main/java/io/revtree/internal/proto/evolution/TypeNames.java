package io.revtree.internal.proto.evolution;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Comparison of the names in two schemas, whatever their annotations are. */
public final class TypeNames {

    /** Files that a stored schema may have only because they declare annotations, or are imported by such a file. */
    private static final Pattern DECLARING =
            Pattern.compile("(buf/)?validate/validate\\.proto|google/protobuf/.*|revtree/\\w+\\.proto");

    private TypeNames() {}

    /** Returns whether a program has every message, field and enum value of a stored schema, under the same name. */
    public static boolean areAllIn(TreeSchema program, TreeSchema stored) {
        return stored.types.byName().values().stream()
                .filter(type -> !onlyDeclaresOptions(type))
                .allMatch(type -> isIn(program.types.byName().get(type.getFullName()), type));
    }

    /** Returns whether a type is of such a file, whose version depends on the compiler. */
    static boolean onlyDeclaresOptions(Descriptor type) {
        return DECLARING.matcher(type.getFile().getName()).matches();
    }

    private static boolean isIn(@Nullable Descriptor program, Descriptor stored) {
        return program != null
                && stored.getFields().stream().allMatch(field -> {
                    FieldDescriptor same = program.findFieldByNumber(field.getNumber());
                    return same != null
                            && names(same).toList().equals(names(field).toList());
                });
    }

    private static Stream<String> names(FieldDescriptor field) {
        return Stream.concat(
                Stream.of(field.getName()),
                switch (field.getJavaType()) {
                    case MESSAGE -> Stream.of(field.getMessageType().getFullName());
                    case ENUM ->
                        field.getEnumType().getValues().stream().map(value -> value.getName() + value.getNumber());
                    default -> Stream.of();
                });
    }
}
