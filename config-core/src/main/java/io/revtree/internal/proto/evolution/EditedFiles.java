package io.revtree.internal.proto.evolution;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Proto files to which declarations are added. Types are addressed by their full names, which the methods that add one return. An addition
 * lifts the reservations in its way. Not thread-safe.
 */
final class EditedFiles {

    private final FileDescriptorSet.Builder all;
    private final Map<String, FileDescriptorProto.Builder> files = new HashMap<>();
    private final Map<String, DescriptorProto.Builder> messages = new HashMap<>();
    private final Map<String, EnumDescriptorProto.Builder> enums = new HashMap<>();
    private final Map<String, String> filesOfTypes = new HashMap<>();

    EditedFiles(FileDescriptorSet start) {
        all = start.toBuilder();
        for (FileDescriptorProto.Builder file : all.getFileBuilderList()) {
            files.put(file.getName(), file);
            file.getMessageTypeBuilderList().forEach(type -> index(type, file.getName(), file.getPackage()));
            file.getEnumTypeBuilderList().forEach(type -> index(type, file.getName(), file.getPackage()));
        }
    }

    private String index(DescriptorProto.Builder type, String file, String scope) {
        String name = locate(type.getName(), file, scope);
        messages.put(name, type);
        type.getNestedTypeBuilderList().forEach(nested -> index(nested, file, name));
        type.getEnumTypeBuilderList().forEach(nested -> index(nested, file, name));
        return name;
    }

    private String index(EnumDescriptorProto.Builder type, String file, String scope) {
        String name = locate(type.getName(), file, scope);
        enums.put(name, type);
        return name;
    }

    private String locate(String type, String file, String scope) {
        String name = scope.isEmpty() ? type : scope + "." + type;
        filesOfTypes.put(name, file);
        return name;
    }

    FileDescriptorSet build() {
        return all.build();
    }

    // Files

    boolean hasFile(String name) {
        return files.containsKey(name);
    }

    String fileOf(String type) {
        return requireNonNull(filesOfTypes.get(type));
    }

    /** Adds a file without its imports, types and services. */
    void addEmptyFile(FileDescriptorProto like) {
        files.put(
                like.getName(),
                all.addFileBuilder()
                        .mergeFrom(like)
                        .clearDependency()
                        .clearPublicDependency()
                        .clearWeakDependency()
                        .clearMessageType()
                        .clearEnumType()
                        .clearService());
    }

    void addImport(String file, String imported) {
        if (!file.equals(imported) && !file(file).getDependencyList().contains(imported)) {
            file(file).addDependency(imported);
        }
    }

    private FileDescriptorProto.Builder file(String name) {
        return requireNonNull(files.get(name));
    }

    // Messages

    DescriptorProto.Builder message(String name) {
        return requireNonNull(messages.get(name));
    }

    String addMessage(String file, DescriptorProto type) {
        return index(
                file(file).addMessageTypeBuilder().mergeFrom(type),
                file,
                file(file).getPackage());
    }

    String nestMessage(String outer, DescriptorProto type) {
        return index(message(outer).addNestedTypeBuilder().mergeFrom(type), fileOf(outer), outer);
    }

    /** Returns whether a message has neither the name nor the number of a field. */
    boolean hasRoom(String message, FieldDescriptor field) {
        return messages.containsKey(message)
                && message(message).getFieldList().stream()
                        .noneMatch(other -> other.getNumber() == field.getNumber()
                                || other.getName().equals(field.getName()));
    }

    /** Adds a field of another version of a message, behind the other members of its oneof. */
    void addField(String message, FieldDescriptorProto.Builder field, DescriptorProto source) {
        DescriptorProto.Builder target = message(message);
        int position = target.getFieldCount();
        if (field.hasOneofIndex()) {
            field.setOneofIndex(oneofFor(field, source, target));
            for (int i = 0; i < target.getFieldCount(); i++) {
                position = isIn(field.getOneofIndex(), target.getField(i)) ? i + 1 : position;
            }
        }
        List<DescriptorProto.ReservedRange> ranges = target.getReservedRangeList().stream()
                .flatMap(range -> Stream.of(
                        range.toBuilder()
                                .setEnd(Math.min(range.getEnd(), field.getNumber()))
                                .build(),
                        range.toBuilder()
                                .setStart(Math.max(range.getStart(), field.getNumber() + 1))
                                .build()))
                .filter(range -> range.getStart() < range.getEnd())
                .toList();
        List<String> names = without(field.getName(), target.getReservedNameList());
        target.addField(position, field)
                .clearReservedRange()
                .addAllReservedRange(ranges)
                .clearReservedName()
                .addAllReservedName(names);
    }

    /** Returns the index of the oneof with a common member or the same name, and otherwise adds one. */
    private static int oneofFor(
            FieldDescriptorProto.Builder field, DescriptorProto source, DescriptorProto.Builder target) {
        OneofDescriptorProto oneof = source.getOneofDecl(field.getOneofIndex());
        Set<Integer> members = source.getFieldList().stream()
                .filter(member -> isIn(field.getOneofIndex(), member))
                .map(FieldDescriptorProto::getNumber)
                .collect(Collectors.toSet());
        int declared = 0;
        for (FieldDescriptorProto other : target.getFieldList()) {
            if (other.hasOneofIndex() && !other.getProto3Optional()) {
                if (members.contains(other.getNumber())
                        || target.getOneofDecl(other.getOneofIndex()).getName().equals(oneof.getName())) {
                    return other.getOneofIndex();
                }
                declared = Math.max(declared, other.getOneofIndex() + 1);
            }
        }
        // The synthetic oneofs of optional fields must follow all declared ones.
        int index = field.getProto3Optional() ? target.getOneofDeclCount() : declared;
        target.addOneofDecl(index, oneof).getFieldBuilderList().stream()
                .filter(other -> other.hasOneofIndex() && other.getOneofIndex() >= index)
                .forEach(other -> other.setOneofIndex(other.getOneofIndex() + 1));
        return index;
    }

    private static boolean isIn(int oneof, FieldDescriptorProto field) {
        return field.hasOneofIndex() && field.getOneofIndex() == oneof;
    }

    // Enums

    boolean hasEnum(String name) {
        return enums.containsKey(name);
    }

    String addEnum(String file, EnumDescriptorProto type) {
        return index(
                file(file).addEnumTypeBuilder().mergeFrom(type),
                file,
                file(file).getPackage());
    }

    String nestEnum(String outer, EnumDescriptorProto type) {
        return index(message(outer).addEnumTypeBuilder().mergeFrom(type), fileOf(outer), outer);
    }

    /** Adds those values of another version of an enum whose names and numbers are free. */
    void addValues(String name, EnumDescriptorProto source) {
        EnumDescriptorProto.Builder target = requireNonNull(enums.get(name));
        for (EnumValueDescriptorProto value : source.getValueList()) {
            if (target.getValueList().stream()
                    .noneMatch(other -> other.getNumber() == value.getNumber()
                            || other.getName().equals(value.getName()))) {
                List<EnumDescriptorProto.EnumReservedRange> ranges = target.getReservedRangeList().stream()
                        .filter(range -> value.getNumber() < range.getStart() || value.getNumber() > range.getEnd())
                        .toList();
                List<String> names = without(value.getName(), target.getReservedNameList());
                target.addValue(value)
                        .clearReservedRange()
                        .addAllReservedRange(ranges)
                        .clearReservedName()
                        .addAllReservedName(names);
            }
        }
    }

    private static List<String> without(String name, List<String> names) {
        return names.stream().filter(other -> !other.equals(name)).toList();
    }
}
