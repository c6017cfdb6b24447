package io.revtree.internal.proto.extension;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DoubleValue;
import com.google.protobuf.Duration;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import io.revtree.internal.proto.descriptor.CanonicalProtoFile;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.options.Options;
import io.revtree.options.RulesProto;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The check that newer proto files keep every declaration of older ones exactly. It compares whole descriptors, so it also notices an option
 * that Revtree does not know. Used once.
 */
final class KeptDeclarations {

    /** The files that may be newly imported. Readers rely on their content, so it must be the real one. */
    private static final Map<String, FileDescriptorProto> LIBRARY = Stream.of(
                    Struct.getDescriptor().getFile(),
                    DoubleValue.getDescriptor().getFile(),
                    Duration.getDescriptor().getFile(),
                    Timestamp.getDescriptor().getFile(),
                    Options.getDescriptor(),
                    RulesProto.getDescriptor())
            .collect(Collectors.toMap(FileDescriptor::getName, file -> typesOf(CanonicalProtoFile.of(file.toProto()))));

    private final List<String> obstacles = new ArrayList<>();

    private KeptDeclarations() {}

    /** Returns the differences other than new fields, types and enum values, as in {@code removes net.Host.mtu}. */
    static List<String> obstacles(TreeSchema older, TreeSchema newer) {
        KeptDeclarations check = new KeptDeclarations();
        Set<String> known = SchemaFiles.byName(older.files()).keySet();
        // The root's file has the name under which somebody last saved it. One in a folder could pass for that of a
        // library.
        String rootFile = newer.root().descriptor().getFile().getName();
        List<FileDescriptorProto> files = asStored(newer.files()).stream()
                .map(file -> file.getName().equals(rootFile) && !rootFile.contains("/") && !known.contains(rootFile)
                        ? file.toBuilder()
                                .setName(older.root().descriptor().getFile().getName())
                                .build()
                        : file)
                .toList();
        check.pair("the file ", asStored(older.files()), files, FileDescriptorProto::getName, check::files);
        files.stream()
                .filter(file ->
                        !known.contains(file.getName()) && !typesOf(file).equals(LIBRARY.get(file.getName())))
                .forEach(file -> check.obstacles.add("adds the file " + file.getName()));
        return check.obstacles;
    }

    /** Generated classes have parsed options where a stored schema has their bytes, and the two are never equal. */
    private static List<FileDescriptorProto> asStored(FileDescriptorSet files) {
        try {
            return FileDescriptorSet.parseFrom(SchemaFiles.canonical(files)).getFileList();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns whether a file belongs to protobuf or Revtree. */
    static boolean isOfLibrary(String file) {
        return file.startsWith("google/protobuf/") || LIBRARY.containsKey(file);
    }

    /** Leaves out the options for generators of code, which differ between the releases of protobuf. */
    private static FileDescriptorProto typesOf(FileDescriptorProto file) {
        return file.toBuilder().clearOptions().clearDependency().build();
    }

    private void files(FileDescriptorProto was, FileDescriptorProto now) {
        same(
                "the file " + was.getName(),
                was,
                now,
                file -> isOfLibrary(file.getName())
                        ? typesOf(file)
                        : file.toBuilder()
                                .clearDependency()
                                .clearMessageType()
                                .clearEnumType()
                                .build());
        types(
                was.getPackage().isEmpty() ? "" : was.getPackage() + ".",
                was.getMessageTypeList(),
                now.getMessageTypeList(),
                was.getEnumTypeList(),
                now.getEnumTypeList());
    }

    private void types(
            String scope,
            List<DescriptorProto> messagesWere,
            List<DescriptorProto> messages,
            List<EnumDescriptorProto> enumsWere,
            List<EnumDescriptorProto> enums) {
        pair(
                scope,
                messagesWere,
                messages,
                DescriptorProto::getName,
                (was, now) -> messages(scope + was.getName(), was, now));
        pair(
                scope,
                enumsWere,
                enums,
                EnumDescriptorProto::getName,
                (was, now) -> enums(scope + was.getName(), was, now));
    }

    private void messages(String name, DescriptorProto was, DescriptorProto now) {
        same(
                name,
                was,
                now,
                type -> type.toBuilder()
                        .clearField()
                        .clearOneofDecl()
                        .clearNestedType()
                        .clearEnumType()
                        .build());
        pair(
                name + ".",
                was.getFieldList(),
                now.getFieldList(),
                FieldDescriptorProto::getName,
                (one, other) -> same(
                        name + "." + one.getName(),
                        one,
                        other,
                        field -> field.toBuilder().clearOneofIndex().build()));
        pair(
                name + ".",
                oneofs(was),
                oneofs(now),
                oneof -> oneof.declaration.getName(),
                (one, other) -> same(name + "." + one.declaration.getName(), one, other, oneof -> oneof));
        Set<String> plain = was.getFieldList().stream()
                .filter(field -> !field.hasOneofIndex())
                .map(FieldDescriptorProto::getName)
                .collect(Collectors.toSet());
        now.getFieldList().stream()
                .filter(field -> field.hasOneofIndex() && plain.contains(field.getName()))
                .forEach(field -> obstacles.add("changes " + name + "." + field.getName()));
        types(
                name + ".",
                was.getNestedTypeList(),
                now.getNestedTypeList(),
                was.getEnumTypeList(),
                now.getEnumTypeList());
    }

    /** A oneof with the names of its fields. A further field would weaken a rule that requires one of them. */
    private record Oneof(OneofDescriptorProto declaration, Set<String> members) {}

    private static List<Oneof> oneofs(DescriptorProto type) {
        Map<Integer, Set<String>> members = type.getFieldList().stream()
                .filter(FieldDescriptorProto::hasOneofIndex)
                .collect(Collectors.groupingBy(
                        FieldDescriptorProto::getOneofIndex,
                        Collectors.mapping(FieldDescriptorProto::getName, Collectors.toSet())));
        return members.entrySet().stream()
                .map(each -> new Oneof(type.getOneofDecl(each.getKey()), each.getValue()))
                .toList();
    }

    /** The first value is the default, so it must stay the first. */
    private void enums(String name, EnumDescriptorProto was, EnumDescriptorProto now) {
        same(
                name,
                was,
                now,
                type -> type.toBuilder().clearValue().addValue(type.getValue(0)).build());
        pair(
                name + ".",
                was.getValueList(),
                now.getValueList(),
                EnumValueDescriptorProto::getName,
                (one, other) -> same(name + "." + one.getName(), one, other, value -> value));
    }

    /** Compares each older declaration with its namesake. */
    private <T> void pair(
            String scope, List<T> older, List<T> newer, Function<T, String> name, BiConsumer<T, T> compare) {
        Map<String, T> byName = newer.stream().collect(Collectors.toMap(name, each -> each, (first, second) -> {
            obstacles.add("declares " + scope + name.apply(first) + " twice");
            return first;
        }));
        for (T was : older) {
            T now = byName.get(name.apply(was));
            if (now == null) {
                obstacles.add("removes or renames " + scope + name.apply(was));
            } else {
                compare.accept(was, now);
            }
        }
    }

    private <T> void same(String name, T was, T now, Function<T, Object> compared) {
        if (!compared.apply(was).equals(compared.apply(now))) {
            obstacles.add("changes " + name);
        }
    }
}
