package io.revtree.internal.bridge;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProtoOrBuilder;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.internal.proto.descriptor.Annotations;
import io.revtree.internal.proto.descriptor.CanonicalProtoFile;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import io.revtree.internal.proto.option.OwnerOptions;
import io.revtree.internal.proto.option.RuleDeclarations;
import io.revtree.internal.proto.option.RuleText;
import io.revtree.internal.proto.wire.FieldRole;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The proto files of a schema in their stored form, which has custom options by number alone. Front ends use it to turn them into .proto
 * texts and back. Thread-safe.
 */
public final class StoredFiles {

    /** The file that every declaration of an option imports. */
    public static final String DESCRIPTOR_PROTO = CanonicalProtoFile.DESCRIPTOR_PROTO;

    private final FileDescriptorSet files;
    private final RuleDeclarations rules;

    public StoredFiles(FileDescriptorSet files) {
        this.files = files;
        this.rules = new RuleDeclarations(files);
    }

    /** Returns a file as a schema would store it. */
    public static FileDescriptorProto canonical(FileDescriptorProto file) {
        return CanonicalProtoFile.of(file);
    }

    /** Returns a stored file with the declarations of rules that a compiler needs. */
    public static FileDescriptorProto restored(FileDescriptorProto file) {
        return RuleDeclarations.restored(file);
    }

    /** Returns whether an extension is a predefined rule of protovalidate. */
    public static boolean isPredefinedRule(FieldDescriptorProtoOrBuilder extension) {
        return RuleDeclarations.isPredefinedRule(extension);
    }

    /** Returns a text as a .proto file has it between quotes. */
    public static String quoted(String text) {
        return RuleText.quoted(text);
    }

    /**
     * Returns one of the owner's options as {@code name = value}; nothing for another option.
     *
     * @param imports gets the files that declare the names
     */
    public List<String> ownerOption(
            Message options, int number, UnknownFieldSet.Field field, Consumer<String> imports) {
        RuleText writer = new RuleText(rules);
        List<String> texts = writer.of(options, number, field);
        writer.imports().forEach(imports);
        return texts;
    }

    /** Returns the number of rules on values, whether or not they are switched on. */
    public long countValueRules() {
        return OwnerOptions.countValueRules(files);
    }

    /** Returns the full names of all fields. */
    public Set<String> fields() {
        return fields(field -> true);
    }

    /** Returns the full names of the fields that are declared as children, with or without an effect. */
    public Set<String> childFields() {
        return fields(field -> Annotations.childKey(field) != null);
    }

    /** Returns the full names of the real-time fields. */
    public Set<String> realTimeFields() {
        return fields(field -> Annotations.role(Annotations.access(field)) == FieldRole.REAL_TIME);
    }

    private Set<String> fields(Predicate<FieldDescriptorProto> isWanted) {
        Set<String> names = new HashSet<>();
        SchemaFiles.messages(files)
                .forEach((name, message) -> message.getFieldList().stream()
                        .filter(isWanted)
                        .forEach(field -> names.add(name + "." + field.getName())));
        return names;
    }
}
