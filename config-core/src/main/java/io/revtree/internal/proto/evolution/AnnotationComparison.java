package io.revtree.internal.proto.evolution;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.descriptor.Annotations;
import io.revtree.internal.proto.descriptor.SchemaWalk;
import io.revtree.internal.proto.option.SchemaTypes;
import io.revtree.internal.proto.schema.TreeSchema;

/**
 * Comparison of two schemas with the same fields, for what they say beyond types and names: whether a field can be
 * unset, its access, and how a message merges. Used once.
 */
final class AnnotationComparison extends SchemaWalk {

    private final SchemaTypes mine;
    private final SchemaTypes theirs;
    private boolean more;
    private boolean less;

    private AnnotationComparison(TreeSchema one, TreeSchema other) {
        mine = one.types;
        theirs = other.types;
    }

    /** Returns whether {@code one} says all that {@code other} says, and more. */
    static boolean saysMore(TreeSchema one, TreeSchema other) {
        AnnotationComparison detail = new AnnotationComparison(one, other);
        detail.walk(one.root().descriptor(), other.root().descriptor());
        return detail.more && !detail.less;
    }

    @Override
    protected void messages(Descriptor one, Descriptor other) {
        compare(merge(mine, one), merge(theirs, other));
    }

    @Override
    protected boolean fields(FieldDescriptor one, FieldDescriptor other) {
        compare(one.hasPresence() ? 1 : 0, other.hasPresence() ? 1 : 0);
        compare(Annotations.access(mine.declared(one)), Annotations.access(theirs.declared(other)));
        return true;
    }

    /** Compares two annotated values, where 0 means no annotation. */
    private void compare(long one, long other) {
        if (one != other) {
            more |= other == 0;
            less |= other != 0;
        }
    }

    private static long merge(SchemaTypes types, Descriptor type) {
        return Annotations.merge(
                types.annotated().getOrDefault(type.getFullName(), DescriptorProto.getDefaultInstance()));
    }
}
