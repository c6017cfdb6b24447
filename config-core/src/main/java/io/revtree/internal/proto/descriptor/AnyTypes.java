package io.revtree.internal.proto.descriptor;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Message types that only an Any can hold: those of a schema's files that the root's file does not import. Their files
 * are stored in an option of the root's file. Programs that do not know this option keep it, like any other one.
 *
 * @param files the files, canonical, each after its imports
 * @param byName the messages in the files by their full names
 */
public record AnyTypes(FileDescriptorSet files, Map<String, Descriptor> byName) {

    private static final String PROTOBUFS_OWN = "google/protobuf/";

    static final AnyTypes NONE = new AnyTypes(FileDescriptorSet.getDefaultInstance(), Map.of());

    /**
     * Returns the types in those files that the root's file does not import.
     *
     * @param root the root's file
     * @param imported the canonical form of the root's file and all that it imports
     * @param given all files with their imports; protobuf's own are left out unless others import them
     * @throws io.revtree.internal.fault.InvalidSchemaException if a file cannot be linked
     */
    public static AnyTypes of(FileDescriptor root, FileDescriptorSet imported, FileDescriptorSet given) {
        Set<String> known = new HashSet<>();
        imported.getFileList().forEach(file -> known.add(file.getName()));
        Map<String, FileDescriptorProto> files = new TreeMap<>();
        given.getFileList().forEach(file -> files.put(file.getName(), file));
        Set<String> needed = new HashSet<>();
        files.keySet().stream()
                .filter(name -> !name.startsWith(PROTOBUFS_OWN) && !known.contains(name))
                .forEach(name -> need(name, files, needed));
        files.keySet().removeIf(name -> known.contains(name) || !needed.contains(name));
        if (files.isEmpty()) {
            return NONE;
        }
        SchemaFiles.makeCanonical(files, false);
        FileDescriptorSet ordered = SchemaFiles.inOrder(files);
        Map<String, FileDescriptor> linked = new HashMap<>();
        collect(root, linked);
        Map<String, Descriptor> byName = new TreeMap<>();
        for (FileDescriptorProto file : ordered.getFileList()) {
            FileDescriptor descriptor = SchemaFiles.link(file, linked);
            linked.put(file.getName(), descriptor);
            descriptor.getMessageTypes().forEach(type -> add(type, byName));
        }
        return new AnyTypes(ordered, Map.copyOf(byName));
    }

    /**
     * Returns the files whose messages are not all known, with those of {@code all} that they import.
     *
     * @param known full names of messages
     */
    public FileDescriptorSet lackedBy(Set<String> known, FileDescriptorSet all) {
        return SchemaFiles.withImports(
                byName.values().stream()
                        .filter(type -> !known.contains(type.getFullName()))
                        .map(type -> type.getFile().getName())
                        .toList(),
                all);
    }

    /** Returns all message types of a file, of what it imports, and of these files, by their full names. */
    public Map<String, Descriptor> with(FileDescriptor root) {
        Map<String, FileDescriptor> imported = new HashMap<>();
        collect(root, imported);
        Map<String, Descriptor> all = new TreeMap<>(byName);
        imported.values().forEach(file -> file.getMessageTypes().forEach(type -> add(type, all)));
        return all;
    }

    private static void collect(FileDescriptor file, Map<String, FileDescriptor> into) {
        if (into.put(file.getName(), file) == null) {
            file.getDependencies().forEach(imported -> collect(imported, into));
        }
    }

    private static void need(String name, Map<String, FileDescriptorProto> files, Set<String> needed) {
        FileDescriptorProto file = files.get(name);
        if (file != null && needed.add(name)) {
            file.getDependencyList().forEach(imported -> need(imported, files, needed));
        }
    }

    private static void add(Descriptor type, Map<String, Descriptor> into) {
        into.put(type.getFullName(), type);
        type.getNestedTypes().forEach(nested -> add(nested, into));
    }

    /** Returns the files of a schema with these files in the option of the root's file. */
    public FileDescriptorSet addTo(FileDescriptorSet schema, String rootFile) {
        if (files.getFileCount() == 0) {
            return schema;
        }
        return RootFileOption.ANY_TYPES.addTo(schema, rootFile, SchemaFiles.canonical(files));
    }

    /** Returns the files in the option of a stored schema. */
    public static FileDescriptorSet storedIn(FileDescriptorSet schema) throws InvalidProtocolBufferException {
        return FileDescriptorSet.parseFrom(RootFileOption.ANY_TYPES.in(schema));
    }
}
