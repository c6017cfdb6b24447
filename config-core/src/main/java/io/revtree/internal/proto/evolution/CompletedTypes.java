package io.revtree.internal.proto.evolution;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import io.revtree.internal.proto.option.SchemaTypes;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Completion of a schema's files by the types of another version, which is usually the stored one. A program can have
 * an older version of a type that only an Any holds, or none; the rules and secrets of that type must keep their places.
 * Used once.
 */
final class CompletedTypes {

    private final SchemaTypes storedTypes;
    private final UnaryOperator<@Nullable GenericDescriptor> counterparts;

    private CompletedTypes(SchemaTypes types, SchemaTypes storedTypes, boolean keepsNames) {
        UnaryOperator<@Nullable GenericDescriptor> same = storedTypes.counterpartsIn(types);
        this.storedTypes = storedTypes;
        this.counterparts = place ->
                keepsNames && place instanceof Descriptor type && types.lacksNameOf(type) ? null : same.apply(place);
    }

    /**
     * Returns files with the stored messages and enums that they lack, or of which they have older versions. A file
     * that they lack is added if it has a wanted declaration, or if an addition needs it.
     *
     * @param wanted declarations of the stored types
     * @param keepsNames whether a message that the files have under another name counts as lacked
     */
    static FileDescriptorSet add(
            FileDescriptorSet files,
            SchemaTypes types,
            FileDescriptorSet stored,
            SchemaTypes storedTypes,
            List<GenericDescriptor> wanted,
            boolean keepsNames) {
        CompletedTypes completion = new CompletedTypes(types, storedTypes, keepsNames);
        Map<String, FileDescriptorProto> all = SchemaFiles.byName(files);
        Set<String> needed = wanted.stream()
                .filter(place -> !(place instanceof FieldDescriptor field && field.isExtension()))
                .filter(place -> completion.counterparts.apply(place) == null)
                .map(place -> place.getFile().getName())
                .collect(Collectors.toCollection(HashSet::new));
        for (FileDescriptorProto file : stored.getFileList()) {
            FileDescriptorProto own = all.get(file.getName());
            if (own != null && !file.getName().startsWith("google/protobuf/")) {
                FileDescriptorProto whole = completion.completed(own, file);
                if (!whole.equals(own)) {
                    all.put(file.getName(), whole);
                    needed.add(file.getName());
                }
            }
        }
        if (needed.isEmpty()) {
            return files;
        }
        SchemaFiles.withImports(needed, stored).getFileList().forEach(file -> all.putIfAbsent(file.getName(), file));
        return FileDescriptorSet.newBuilder().addAllFile(all.values()).build();
    }

    private FileDescriptorProto completed(FileDescriptorProto own, FileDescriptorProto stored) {
        String prefix = stored.getPackage().isEmpty() ? "" : stored.getPackage() + ".";
        List<DescriptorProto> messages = messages(own.getMessageTypeList(), stored.getMessageTypeList(), prefix);
        boolean isWhole =
                messages.equals(own.getMessageTypeList()) && !hasOlder(own.getEnumTypeList(), stored.getEnumTypeList());
        if (isWhole || !own.getPackage().equals(stored.getPackage())) {
            return own;
        }
        return own.toBuilder()
                .clearMessageType()
                .addAllMessageType(messages)
                .clearEnumType()
                .addAllEnumType(enums(own.getEnumTypeList(), stored.getEnumTypeList()))
                .addAllDependency(stored.getDependencyList().stream()
                        .filter(name -> !own.getDependencyList().contains(name))
                        .toList())
                .build();
    }

    private List<DescriptorProto> messages(List<DescriptorProto> own, List<DescriptorProto> stored, String prefix) {
        Map<String, DescriptorProto> all = new LinkedHashMap<>();
        own.forEach(message -> all.put(message.getName(), message));
        for (DescriptorProto message : stored) {
            String name = prefix + message.getName();
            DescriptorProto same = all.get(message.getName());
            if (same != null) {
                all.put(message.getName(), completed(same, message, name));
            } else if (counterparts.apply(storedTypes.byName().get(name)) == null) {
                all.put(message.getName(), message);
            }
        }
        return List.copyOf(all.values());
    }

    private DescriptorProto completed(DescriptorProto own, DescriptorProto stored, String name) {
        boolean isOlder =
                stored.getFieldCount() > own.getFieldCount() && numbers(stored).containsAll(numbers(own));
        List<DescriptorProto> nested = messages(own.getNestedTypeList(), stored.getNestedTypeList(), name + ".");
        if (!isOlder
                && nested.equals(own.getNestedTypeList())
                && !hasOlder(own.getEnumTypeList(), stored.getEnumTypeList())) {
            return own;
        }
        return (isOlder ? stored : own)
                .toBuilder()
                        .clearNestedType()
                        .addAllNestedType(nested)
                        .clearEnumType()
                        .addAllEnumType(enums(own.getEnumTypeList(), stored.getEnumTypeList()))
                        .build();
    }

    private static Set<Integer> numbers(DescriptorProto message) {
        return message.getFieldList().stream()
                .map(FieldDescriptorProto::getNumber)
                .collect(Collectors.toSet());
    }

    /** Returns whether an enum lacks stored values, which a rule that allows only defined values would then refuse. */
    private static boolean hasOlder(List<EnumDescriptorProto> own, List<EnumDescriptorProto> stored) {
        return !enums(own, stored).subList(0, own.size()).equals(own);
    }

    private static List<EnumDescriptorProto> enums(List<EnumDescriptorProto> own, List<EnumDescriptorProto> stored) {
        Map<String, EnumDescriptorProto> all = new LinkedHashMap<>();
        own.forEach(type -> all.put(type.getName(), type));
        stored.forEach(type -> all.merge(
                type.getName(),
                type,
                (mine, its) -> its.getValueCount() > mine.getValueCount()
                                && its.getValueList().containsAll(mine.getValueList())
                        ? its
                        : mine));
        return List.copyOf(all.values());
    }
}
