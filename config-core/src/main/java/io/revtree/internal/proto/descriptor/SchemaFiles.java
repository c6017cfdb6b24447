package io.revtree.internal.proto.descriptor;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.internal.proto.wire.Canonical;
import io.revtree.internal.proto.wire.FieldRole;
import io.revtree.internal.proto.wire.MessageShape;
import io.revtree.internal.proto.wire.Shapes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Conversion of a schema to the list of proto file descriptors that is stored, and back. Generated classes, descriptor
 * sets and stored schemas of the same protos result in the same files, in the same order.
 */
public final class SchemaFiles {

    private static final MessageShape FILES =
            new Shapes(field -> FieldRole.OWN, type -> false).node(FileDescriptorSet.getDescriptor());

    private SchemaFiles() {}

    /** Returns the canonical encoding of files. */
    public static byte[] canonical(FileDescriptorSet files) {
        return Canonical.encode(FILES, files.toByteArray());
    }

    /** Returns the file of a type with everything that it imports. Each file comes after its imports. */
    public static FileDescriptorSet of(Descriptor root) {
        Map<String, FileDescriptorProto> files = new TreeMap<>();
        collect(root.getFile(), files);
        makeCanonical(files, root.getFile().getName().equals(CanonicalProtoFile.DESCRIPTOR_PROTO));
        return inOrder(files);
    }

    /** Replaces files by their canonical forms, and removes {@code descriptor.proto} if no file needs it. */
    static void makeCanonical(Map<String, FileDescriptorProto> files, boolean needsDescriptorProto) {
        // It is larger than most schemas, so it is converted only if it stays.
        FileDescriptorProto descriptorProto = files.remove(CanonicalProtoFile.DESCRIPTOR_PROTO);
        files.replaceAll((name, file) -> CanonicalProtoFile.of(file));
        if (!needsDescriptorProto && files.values().stream().noneMatch(CanonicalProtoFile::usesDescriptorTypes)) {
            files.replaceAll((name, file) -> CanonicalProtoFile.withoutDescriptorImport(file));
        } else if (descriptorProto != null) {
            files.put(CanonicalProtoFile.DESCRIPTOR_PROTO, CanonicalProtoFile.of(descriptorProto));
        }
    }

    private static void collect(FileDescriptor file, Map<String, FileDescriptorProto> into) {
        if (into.put(file.getName(), file.toProto()) == null) {
            file.getDependencies().forEach(dependency -> collect(dependency, into));
        }
    }

    /** Returns files by their names, in their order. */
    public static Map<String, FileDescriptorProto> byName(FileDescriptorSet files) {
        Map<String, FileDescriptorProto> byName = new LinkedHashMap<>();
        files.getFileList().forEach(file -> byName.put(file.getName(), file));
        return byName;
    }

    /** Returns the named files with all that they import, as far as a set has them. Each comes after its imports. */
    public static FileDescriptorSet withImports(Collection<String> names, FileDescriptorSet all) {
        Map<String, FileDescriptorProto> files = byName(all);
        Map<String, FileDescriptorProto> needed = new HashMap<>();
        Deque<String> open = new ArrayDeque<>(names);
        while (!open.isEmpty()) {
            FileDescriptorProto file = files.get(open.remove());
            if (file != null && needed.put(file.getName(), file) == null) {
                open.addAll(file.getDependencyList());
            }
        }
        return inOrder(needed);
    }

    /** Sorts files by name, but each after its imports. */
    static FileDescriptorSet inOrder(Map<String, FileDescriptorProto> files) {
        Map<String, Set<String>> missing = new TreeMap<>();
        PriorityQueue<String> ready = new PriorityQueue<>();
        files.forEach((name, file) -> {
            Set<String> imports = new HashSet<>(file.getDependencyList());
            imports.retainAll(files.keySet());
            if (imports.isEmpty()) {
                ready.add(name);
            } else {
                missing.put(name, imports);
            }
        });
        FileDescriptorSet.Builder ordered = FileDescriptorSet.newBuilder();
        while (!ready.isEmpty()) {
            String next = ready.remove();
            ordered.addFile(files.get(next));
            missing.entrySet().removeIf(entry -> {
                entry.getValue().remove(next);
                boolean isReady = entry.getValue().isEmpty();
                if (isReady) {
                    ready.add(entry.getKey());
                }
                return isReady;
            });
        }
        return ordered.build();
    }

    /**
     * Returns files without those whose messages are all in {@code others}, under whatever name. The remaining files
     * import the others instead.
     */
    public static FileDescriptorSet withoutCopies(FileDescriptorSet files, FileDescriptorSet others) {
        Map<String, String> declaring = new HashMap<>();
        others.getFileList().forEach(file -> topLevel(file).forEach(name -> declaring.put(name, file.getName())));
        Map<String, String> names = new HashMap<>();
        for (FileDescriptorProto file : files.getFileList()) {
            List<String> messages = topLevel(file);
            if (!messages.isEmpty() && declaring.keySet().containsAll(messages)) {
                names.put(file.getName(), declaring.get(messages.get(0)));
            }
        }
        FileDescriptorSet.Builder left = FileDescriptorSet.newBuilder();
        for (FileDescriptorProto file : files.getFileList()) {
            if (!names.containsKey(file.getName())) {
                FileDescriptorProto.Builder renamed = file.toBuilder().clearDependency();
                file.getDependencyList().forEach(name -> renamed.addDependency(names.getOrDefault(name, name)));
                left.addFile(renamed);
            }
        }
        return left.build();
    }

    private static List<String> topLevel(FileDescriptorProto file) {
        return file.getMessageTypeList().stream()
                .map(message -> file.getPackage() + "." + message.getName())
                .toList();
    }

    /** Returns all messages in the files by their full names; the first one of each name. */
    public static Map<String, DescriptorProto> messages(FileDescriptorSet files) {
        Map<String, DescriptorProto> messages = new LinkedHashMap<>();
        for (FileDescriptorProto file : files.getFileList()) {
            String prefix = file.getPackage().isEmpty() ? "" : file.getPackage() + ".";
            file.getMessageTypeList().forEach(message -> addMessages(message, prefix, messages));
        }
        return messages;
    }

    private static void addMessages(DescriptorProto message, String prefix, Map<String, DescriptorProto> into) {
        String name = prefix + message.getName();
        into.putIfAbsent(name, message);
        message.getNestedTypeList().forEach(nested -> addMessages(nested, name + ".", into));
    }

    /**
     * Returns the descriptor of a message in a set of files.
     *
     * @throws InvalidSchemaException if the message or imported files are missing
     */
    public static Descriptor link(FileDescriptorSet files, String root) {
        Map<String, FileDescriptorProto> protos = byName(files);
        List<String> problems = new ArrayList<>();
        protos.values()
                .forEach(file -> file.getDependencyList().stream()
                        .filter(name -> !protos.containsKey(name))
                        .map(name ->
                                "%s imports %s, which the descriptor set lacks; create the set with --include_imports"
                                        .formatted(file.getName(), name))
                        .forEach(problems::add));
        FileDescriptorSet ordered = inOrder(protos);
        if (ordered.getFileCount() < protos.size()) {
            problems.add("the files of the descriptor set import each other in a circle");
        }
        SchemaProblems.refuse(problems);
        Map<String, FileDescriptor> linked = new LinkedHashMap<>();
        for (FileDescriptorProto proto : ordered.getFileList()) {
            linked.put(proto.getName(), link(proto, linked));
        }
        Descriptor found = find(linked.values(), root);
        if (found == null) {
            List<String> there = messages(files).keySet().stream()
                    .filter(name -> !name.startsWith("google.protobuf."))
                    // The list is cut short, and the annotations that a schema imports have dozens of messages.
                    .sorted(Comparator.comparing((String name) -> name.matches("(buf\\.validate|revtree)\\..*"))
                            .thenComparing(Comparator.naturalOrder()))
                    .toList();
            throw new InvalidSchemaException("%s: no such message in the descriptor set, which has %s"
                    .formatted(root, SchemaProblems.firstOf(there)));
        }
        return found;
    }

    /** Returns the descriptor of a file whose imports are linked already. */
    public static FileDescriptor link(FileDescriptorProto proto, Map<String, FileDescriptor> linked) {
        SchemaProblems.refuse(proto.getDependencyList().stream()
                .filter(name -> !linked.containsKey(name))
                .map(name -> "%s imports %s, which is missing".formatted(proto.getName(), name))
                .toList());
        FileDescriptor[] imports =
                proto.getDependencyList().stream().map(linked::get).toArray(FileDescriptor[]::new);
        try {
            return FileDescriptor.buildFrom(proto, imports);
        } catch (DescriptorValidationException e) {
            throw new InvalidSchemaException("%s: %s".formatted(proto.getName(), e.getMessage()));
        }
    }

    private static @Nullable Descriptor find(Iterable<FileDescriptor> files, String root) {
        for (FileDescriptor file : files) {
            String prefix = file.getPackage().isEmpty() ? "" : file.getPackage() + ".";
            if (!root.startsWith(prefix)) {
                continue;
            }
            String[] names = root.substring(prefix.length()).split("\\.", -1);
            Descriptor found = file.findMessageTypeByName(names[0]);
            for (int i = 1; i < names.length && found != null; i++) {
                found = found.findNestedTypeByName(names[i]);
            }
            if (found != null) {
                return found;
            }
        }
        return null;
    }
}
