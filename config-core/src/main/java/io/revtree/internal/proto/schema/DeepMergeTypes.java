package io.revtree.internal.proto.schema;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.StructProto;
import io.revtree.MergePolicy;
import io.revtree.internal.proto.descriptor.Annotations;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import io.revtree.internal.proto.wire.DeepTypes;
import io.revtree.internal.proto.wire.FieldRole;
import io.revtree.internal.proto.wire.MessageShape;
import io.revtree.internal.proto.wire.Shapes;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The part of a schema that deep merges need. The shapes of types in an Any are built on first use. Thread-safe. */
final class DeepMergeTypes implements DeepTypes {

    private static final String PROTOBUFS_OWN = "google.protobuf.";

    private final TreeSchema schema;

    /** An Any stores all that it is given, so its fields have no roles. */
    private final Shapes shapes = new Shapes(field -> FieldRole.OWN, this::isAtomic);

    private @Nullable Map<String, DescriptorProto> annotated;

    DeepMergeTypes(TreeSchema schema) {
        this.schema = schema;
    }

    @Override
    public synchronized @Nullable MessageShape packed(String fullName) {
        Descriptor type = schema.types.byName().get(fullName);
        if (type == null && fullName.startsWith(PROTOBUFS_OWN)) {
            // JSON puts a Struct into an Any even if no file imports it.
            type = StructProto.getDescriptor().findMessageTypeByName(fullName.substring(PROTOBUFS_OWN.length()));
        }
        return type == null ? null : shapes.plain(type);
    }

    private boolean isAtomic(Descriptor type) {
        if (annotated == null) {
            annotated = SchemaFiles.messages(schema.files());
        }
        DescriptorProto proto = annotated.get(type.getFullName());
        return SchemaCompiler.ONE_VALUE.contains(type.getFullName())
                || (proto != null && Annotations.policy(Annotations.merge(proto)) != MergePolicy.FIELDS);
    }

    @Override
    public @Nullable String mergeKey(FieldDescriptor list) {
        return schema.mergeKey(list);
    }
}
