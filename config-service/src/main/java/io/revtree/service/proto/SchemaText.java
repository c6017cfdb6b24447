package io.revtree.service.proto;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.internal.bridge.StoredFiles;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.options.MergeOuterClass;
import io.revtree.options.Options;
import io.revtree.options.RulesProto;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The files of a stored schema as .proto texts that compile together. A stored schema lacks the declarations of options,
 * so the texts get them back. Immutable.
 */
public final class SchemaText {

    /** Files that declare the features of languages. A stored schema may use some without having their files. */
    public static final List<String> FEATURE_FILES = List.of(
            "google/protobuf/cpp_features.proto",
            "google/protobuf/go_features.proto",
            "google/protobuf/java_features.proto");

    private static final List<FileDescriptorProto> ANNOTATION_FILES = List.of(
            Options.getDescriptor().toProto(),
            MergeOuterClass.getDescriptor().toProto(),
            RulesProto.getDescriptor().toProto());

    private final List<String> stored;
    private final Map<String, FileDescriptorProto> files = new LinkedHashMap<>();
    private final FileDescriptorSet visible;
    private final StoredFiles storedFiles;

    /**
     * Creates the text of a schema.
     *
     * @param schema the stored files
     * @param known further files, which declare features of languages
     */
    public SchemaText(FileDescriptorSet schema, FileDescriptorSet known) {
        schema.getFileList().forEach(file -> files.put(file.getName(), StoredFiles.restored(file)));
        storedFiles = new StoredFiles(schema);
        stored = List.copyOf(files.keySet());
        ANNOTATION_FILES.forEach(own -> files.merge(own.getName(), own, SchemaText::withDeclarations));
        visible = schema.toBuilder().mergeFrom(known).build();
    }

    private static FileDescriptorProto withDeclarations(FileDescriptorProto stored, FileDescriptorProto own) {
        FileDescriptorProto.Builder whole = stored.toBuilder().addAllExtension(own.getExtensionList());
        if (!stored.getDependencyList().contains(StoredFiles.DESCRIPTOR_PROTO)) {
            whole.addDependency(StoredFiles.DESCRIPTOR_PROTO);
        }
        return whole.build();
    }

    /**
     * Returns the texts of all stored files by their names, with the files of the annotations that they use.
     *
     * @throws InvalidSchemaException if a file has options that only a descriptor set can express
     */
    public Map<String, String> all() {
        Set<String> names = new LinkedHashSet<>(stored);
        OptionDeclarations scratch = new OptionDeclarations(files, List.of());
        for (String name : stored) {
            ProtoText writer = new ProtoText(file(name), visible, scratch, storedFiles);
            writer.text();
            names.addAll(writer.annotationFiles());
        }
        return of(names);
    }

    /**
     * Returns the texts of some files by their names.
     *
     * @param names the names of the files, as imports have them
     * @throws InvalidSchemaException if there is no such file, or one has options that only a descriptor set can express
     */
    public Map<String, String> of(Collection<String> names) {
        OptionDeclarations declarations = new OptionDeclarations(files, names);
        names.forEach(name ->
                new ProtoText(file(name), visible, declarations, storedFiles).text()); // finds the users of options
        Map<String, String> texts = new LinkedHashMap<>();
        files.forEach((name, file) -> {
            if (names.contains(name)) {
                texts.put(name, new ProtoText(file, visible, declarations, storedFiles).text());
            }
        });
        return texts;
    }

    /** Returns texts one after the other, with their names as comments if there are several. */
    public static String joined(Map<String, String> texts) {
        return texts.entrySet().stream()
                .map(text -> (texts.size() > 1 ? "// " + text.getKey() + "\n" : "") + text.getValue())
                .collect(Collectors.joining("\n"));
    }

    private FileDescriptorProto file(String name) {
        FileDescriptorProto file = files.get(name);
        if (file == null) {
            throw new InvalidSchemaException(
                    name + " is not a file of the schema, which has " + String.join(", ", stored));
        }
        return file;
    }
}
