package io.revtree.cli.proto;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.Schema;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.bridge.StoredFiles;
import io.revtree.service.proto.SchemaText;
import io.revtree.service.text.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reader for the files of a schema: .proto sources, and FileDescriptorSets by any other name. The result does not depend
 * on their order. For one thread.
 */
public final class SchemaSources {

    private static final String PROTOBUFS_OWN = "google/protobuf/";

    /** Field that {@code buf build} adds to each file of a set. */
    private static final int NOTE_OF_BUF = 8042;

    private final Protoc protoc;
    private final Map<String, FileDescriptorProto> found = new LinkedHashMap<>();
    private final Map<String, String> sources = new HashMap<>();

    public SchemaSources(Protoc protoc) {
        this.protoc = protoc;
    }

    /** Reads files with all that they import, each once. */
    public FileDescriptorSet read(List<Path> files, List<Path> includes) {
        return read(files, includes, FileDescriptorSet.getDefaultInstance());
    }

    /**
     * Reads files with all that they import, each once.
     *
     * @param stored files of an older version, which sources may import without an include folder; those that no given
     *     file replaces are kept
     */
    public FileDescriptorSet read(List<Path> files, List<Path> includes, FileDescriptorSet stored) {
        found.clear();
        sources.clear();
        for (Path include : includes) {
            if (!Files.isDirectory(include)) {
                throw new CommandFault("--include " + include + " is not a folder");
            }
        }
        List<Path> protos = new ArrayList<>();
        List<Path> sets = new ArrayList<>();
        for (Path file : files) {
            Path there = locate(file, includes);
            (there.toString().endsWith(".proto") ? protos : sets).add(there);
        }
        sets.stream().sorted(Comparator.comparing(Path::toAbsolutePath)).forEach(this::addSet);
        compile(protos, includes, stored);
        Map<String, FileDescriptorProto> others = new HashMap<>();
        stored.getFileList().forEach(file -> others.put(file.getName(), file));
        List.copyOf(found.values()).forEach(file -> addImports(file, others));
        keepOthers(stored);
        return FileDescriptorSet.newBuilder().addAllFile(found.values()).build();
    }

    /** Returns whether a file of the last schema was given or compiled, and not only kept from the older version. */
    public boolean hasRead(String name) {
        return sources.containsKey(name);
    }

    /** Reads files that come with the compiler, with all that they import. */
    public FileDescriptorSet readStandard(List<String> names) {
        ProtoSources standard = new ProtoSources(List.of(), List.of(), Set.of());
        names.forEach(standard::addImported);
        return protoc.compile(standard, FileDescriptorSet.getDefaultInstance());
    }

    /** Returns the .proto text of a stored schema. */
    public SchemaText textOf(Schema schema) {
        FileDescriptorSet stored = schema.files();
        // Imports of options alone are not stored.
        boolean lacksFeatures = stored.getFileList().stream().anyMatch(file -> file.getOptionDependencyCount() > 0);
        return new SchemaText(
                stored,
                lacksFeatures ? readStandard(SchemaText.FEATURE_FILES) : FileDescriptorSet.getDefaultInstance());
    }

    /** Returns the path of a file, which may be relative to an include folder. */
    private static Path locate(Path file, List<Path> includes) {
        List<Path> candidates = new ArrayList<>(List.of(file));
        includes.forEach(include -> candidates.add(include.resolve(file)));
        for (Path candidate : candidates) {
            if (Files.isReadable(candidate) && !Files.isDirectory(candidate)) {
                return candidate;
            }
        }
        throw new CommandFault(
                Files.isDirectory(file)
                        ? file + " is a folder; name the files in it, as in " + file + "/*.proto"
                        : file + ": there is no such file to read"
                                + (includes.isEmpty() ? "" : ", also not in the folders of --include"));
    }

    private void addSet(Path file) {
        FileDescriptorSet set;
        try {
            set = FileDescriptorSet.parseFrom(Files.readAllBytes(file));
        } catch (InvalidProtocolBufferException e) {
            throw new CommandFault(
                    file + " is neither a .proto file nor a FileDescriptorSet"
                            + " (protoc --include_imports --descriptor_set_out=FILE.desc makes one)",
                    e);
        } catch (IOException e) {
            throw new CommandFault(file + " cannot be read: " + Text.reason(e), e);
        }
        if (set.getFileCount() == 0) {
            throw new CommandFault(file + " has no file in it");
        }
        add(set, file.toString());
    }

    /** Compiles sources, and the imports that descriptor sets lack. */
    private void compile(List<Path> protos, List<Path> includes, FileDescriptorSet stored) {
        Map<String, FileDescriptorProto> compiled = new LinkedHashMap<>();
        stored.getFileList().forEach(file -> compiled.put(file.getName(), StoredFiles.restored(file)));
        compiled.putAll(found);
        ProtoSources all = new ProtoSources(protos, includes, compiled.keySet());
        Set<String> lacking = new HashSet<>();
        found.values().forEach(file -> lacking.addAll(file.getDependencyList()));
        lacking.removeAll(found.keySet());
        boolean isToCompile = !protos.isEmpty();
        for (String name : lacking) {
            isToCompile |= all.addImported(name);
        }
        if (isToCompile) {
            add(
                    protoc.compile(
                            all,
                            FileDescriptorSet.newBuilder()
                                    .addAllFile(compiled.values())
                                    .build()),
                    "the .proto files");
        }
    }

    /** Adds what a file of a descriptor set imports and no given file has. */
    private void addImports(FileDescriptorProto file, Map<String, FileDescriptorProto> others) {
        for (String name : file.getDependencyList()) {
            FileDescriptorProto imported = others.get(name);
            if (imported != null && found.putIfAbsent(name, imported) == null) {
                addImports(imported, others);
            }
        }
    }

    /** Adds the stored files whose types no given file has: values of these types can be in an Any. */
    private void keepOthers(FileDescriptorSet stored) {
        Set<String> given = new HashSet<>();
        found.values().forEach(file -> given.addAll(types(file)));
        for (FileDescriptorProto file : stored.getFileList()) {
            if (found.keySet().containsAll(file.getDependencyList()) && Collections.disjoint(given, types(file))) {
                found.putIfAbsent(file.getName(), file);
            }
        }
    }

    /** Adds the files of a set. A file whose name another one has gets a new name, if both can be in one schema. */
    private void add(FileDescriptorSet set, String source) {
        Map<String, String> names = new HashMap<>();
        for (FileDescriptorProto file : set.getFileList()) {
            FileDescriptorProto same = found.get(file.getName());
            if (same != null && !isSame(same, file) && !isOfProtobuf(file)) {
                Set<String> types = types(same);
                types.retainAll(types(file));
                if (!types.isEmpty()) {
                    throw new CommandFault("%s is in %s and in %s with different content; leave one of them out"
                            .formatted(file.getName(), sources.get(file.getName()), source));
                }
                names.put(file.getName(), freeName(file.getName()));
            }
        }
        for (FileDescriptorProto original : set.getFileList()) {
            FileDescriptorProto file = renamed(original, names);
            FileDescriptorProto same = found.putIfAbsent(file.getName(), file);
            sources.putIfAbsent(file.getName(), source);
            // Each release of protobuf has its own versions of these files; the later one has more.
            if (same != null && isOfProtobuf(file) && size(file) > size(same)) {
                found.put(file.getName(), file);
            }
        }
    }

    private String freeName(String name) {
        int number = 2;
        while (found.containsKey(number + "/" + name)) {
            number++;
        }
        return number + "/" + name;
    }

    private static FileDescriptorProto renamed(FileDescriptorProto file, Map<String, String> names) {
        FileDescriptorProto.Builder renamed = file.toBuilder();
        renamed.setName(names.getOrDefault(file.getName(), file.getName()));
        for (int i = 0; i < file.getDependencyCount(); i++) {
            renamed.setDependency(i, names.getOrDefault(file.getDependency(i), file.getDependency(i)));
        }
        return renamed.setUnknownFields(UnknownFieldSet.newBuilder(file.getUnknownFields())
                        .clearField(NOTE_OF_BUF)
                        .build())
                .build();
    }

    private static boolean isOfProtobuf(FileDescriptorProto file) {
        return file.getName().startsWith(PROTOBUFS_OWN);
    }

    private static boolean isSame(FileDescriptorProto one, FileDescriptorProto other) {
        return canonical(one).equals(canonical(other));
    }

    private static FileDescriptorProto canonical(FileDescriptorProto file) {
        return StoredFiles.canonical(renamed(file, Map.of()));
    }

    private static int size(FileDescriptorProto file) {
        return canonical(file).toBuilder().clearOptions().build().getSerializedSize();
    }

    /** Returns the full names of the types and predefined rules that a file declares on its top level. */
    private static Set<String> types(FileDescriptorProto file) {
        Set<String> types = new HashSet<>();
        file.getMessageTypeList().forEach(type -> types.add(file.getPackage() + "." + type.getName()));
        file.getEnumTypeList().forEach(type -> types.add(file.getPackage() + "." + type.getName()));
        file.getServiceList().forEach(type -> types.add(file.getPackage() + "." + type.getName()));
        file.getExtensionList().stream()
                .filter(StoredFiles::isPredefinedRule)
                .forEach(extension -> types.add(file.getPackage() + "." + extension.getName()));
        return types;
    }
}
