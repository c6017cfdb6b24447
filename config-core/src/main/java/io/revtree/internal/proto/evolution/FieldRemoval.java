package io.revtree.internal.proto.evolution;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import io.revtree.internal.proto.descriptor.SchemaWalk;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.MigrationLog;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Takes fields out of a schema, with their options. An older schema without the fields that migrations have removed is an ordinary older
 * version again, so upgrades and merges need no rules of their own for migrations.
 */
public final class FieldRemoval {

    private FieldRemoval() {}

    /** Returns an older schema with the migrations of a newer one, and without the fields that these have removed. */
    public static TreeSchema caughtUp(TreeSchema older, TreeSchema newer) {
        if (newer.migrations().isEmpty()) {
            return older;
        }
        MigrationLog log = newer.migrations()
                .carried(newer.types, older.types)
                .withNames(older.migrations().names());
        return without(older, log.declaredIn(older.types).values()).withMigrations(log);
    }

    /**
     * Returns a program's schema as {@link #caughtUp} does, and without the dropped fields that the tree never had. A tree that a later
     * release has created has no freed numbers, but knows such a field by the name in a drop, and by its reserved number.
     */
    public static TreeSchema withoutDropped(TreeSchema program, TreeSchema stored) {
        TreeSchema own = caughtUp(program, stored);
        List<FieldDescriptor> dropped = new ArrayList<>();
        new SchemaWalk() {
            @Override
            protected void messages(Descriptor type, Descriptor known) {
                type.getFields().stream()
                        .filter(field -> known.isReservedNumber(field.getNumber())
                                && MigrationRequest.hasDropped(stored.migrations(), field.getName()))
                        .forEach(dropped::add);
            }
        }.walkByName(own.types.byName(), stored.types.byName());
        return without(own, dropped);
    }

    /** Returns whether a newer schema lacks a child field of an older one. */
    public static boolean removesChildren(TreeSchema older, TreeSchema newer) {
        return lacksChildren(older.root(), newer.root(), new HashSet<>());
    }

    private static boolean lacksChildren(NodeType older, NodeType newer, Set<List<NodeType>> visited) {
        return visited.add(List.of(older, newer))
                && older.children().stream().anyMatch(child -> {
                    ChildField same = newer.child(child.number());
                    return same == null || lacksChildren(child.type(), same.type(), visited);
                });
    }

    /** Returns a schema without some of its fields. */
    static TreeSchema without(TreeSchema schema, Collection<FieldDescriptor> fields) {
        if (fields.isEmpty()) {
            return schema;
        }
        Set<String> names = fields.stream().map(FieldDescriptor::getFullName).collect(Collectors.toSet());
        Set<String> entries = fields.stream()
                .filter(FieldDescriptor::isMapField)
                .map(field -> field.getMessageType().getFullName())
                .collect(Collectors.toSet());
        FileDescriptorSet.Builder files = schema.files().toBuilder();
        for (FileDescriptorProto.Builder file : files.getFileBuilderList()) {
            String prefix = file.getPackage().isEmpty() ? "" : file.getPackage() + ".";
            file.getMessageTypeBuilderList().forEach(message -> remove(message, prefix, names, entries));
        }
        FileDescriptorSet all = files.build();
        return TreeSchema.compile(
                        DynamicMessage.getDefaultInstance(
                                TreeSchema.find(all, schema.root().fullName())),
                        Declarations.NONE,
                        all,
                        (annotated, types) -> annotated.fitting(types))
                .withMigrations(schema.migrations());
    }

    private static void remove(DescriptorProto.Builder message, String prefix, Set<String> names, Set<String> entries) {
        String scope = prefix + message.getName() + ".";
        List<FieldDescriptorProto> kept = message.getFieldList().stream()
                .filter(field -> !names.contains(scope + field.getName()))
                .toList();
        // A oneof needs a member, and its members name it by position.
        List<Integer> used = kept.stream()
                .filter(FieldDescriptorProto::hasOneofIndex)
                .map(FieldDescriptorProto::getOneofIndex)
                .distinct()
                .sorted()
                .toList();
        List<OneofDescriptorProto> oneofs =
                used.stream().map(message::getOneofDecl).toList();
        List<DescriptorProto> nested = message.getNestedTypeList().stream()
                .filter(type -> !entries.contains(scope + type.getName()))
                .toList();
        message.clearField().clearOneofDecl().clearNestedType();
        message.addAllOneofDecl(oneofs).addAllNestedType(nested);
        for (FieldDescriptorProto field : kept) {
            message.addField(
                    field.hasOneofIndex()
                            ? field.toBuilder()
                                    .setOneofIndex(used.indexOf(field.getOneofIndex()))
                                    .build()
                            : field);
        }
        message.getNestedTypeBuilderList().forEach(type -> remove(type, scope, names, entries));
    }
}
