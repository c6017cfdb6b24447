package io.revtree.internal.proto.schema;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Comparison of two schemas with the same fields, for what they say beyond types and names: whether a field can be
 * unset, its access, and how a message merges. Used once.
 */
final class AnnotationComparison {

    private final Map<String, DescriptorProto> mine;
    private final Map<String, DescriptorProto> theirs;
    private final Set<String> compared = new HashSet<>();
    private boolean more;
    private boolean less;

    private AnnotationComparison(TreeSchema one, TreeSchema other) {
        mine = SchemaFiles.messages(one.files());
        theirs = SchemaFiles.messages(other.files());
    }

    /** Returns whether {@code one} says all that {@code other} says, and more. */
    static boolean saysMore(TreeSchema one, TreeSchema other) {
        AnnotationComparison detail = new AnnotationComparison(one, other);
        detail.compare(one.root().descriptor(), other.root().descriptor());
        return detail.more && !detail.less;
    }

    private void compare(Descriptor one, Descriptor other) {
        if (!compared.add(one.getFullName() + " " + other.getFullName())) {
            return;
        }
        DescriptorProto my = mine.get(one.getFullName());
        DescriptorProto their = theirs.get(other.getFullName());
        compare(my == null ? 0 : Annotations.merge(my), their == null ? 0 : Annotations.merge(their));
        for (FieldDescriptor field : one.getFields()) {
            FieldDescriptor there = other.findFieldByNumber(field.getNumber());
            if (there == null) {
                continue;
            }
            compare(field.hasPresence() ? 1 : 0, there.hasPresence() ? 1 : 0);
            compare(access(my, field), access(their, there));
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                compare(field.getMessageType(), there.getMessageType());
            }
        }
    }

    /** Compares two annotated values, where 0 means no annotation. */
    private void compare(long one, long other) {
        if (one != other) {
            more |= other == 0;
            less |= other != 0;
        }
    }

    private static long access(@Nullable DescriptorProto message, FieldDescriptor field) {
        if (message != null) {
            for (FieldDescriptorProto declared : message.getFieldList()) {
                if (declared.getNumber() == field.getNumber()) {
                    return Annotations.access(declared);
                }
            }
        }
        return 0;
    }
}
