package io.revtree.internal.proto.option;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProtoOrBuilder;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.internal.proto.descriptor.CanonicalProtoFile;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The declarations that give the rules on values in a schema's files their meaning: the messages of protovalidate and of
 * its predecessor, and the extensions that are predefined rules. They are linked at their first use. Thread-safe.
 */
public final class RuleDeclarations {

    /** The folder of the files that hold one predefined rule each, whose own file has lost it. */
    private static final String KEPT_RULES = "revtree/predefined/";

    private static final Set<String> PACKAGES = Set.of("buf.validate", "validate");

    private record Linked(
            Map<String, Descriptor> types, Map<String, FieldDescriptor> predefined, ExtensionRegistry registry) {}

    private final FileDescriptorSet files;
    private volatile @Nullable Linked linked;

    public RuleDeclarations(FileDescriptorSet files) {
        this.files = files;
    }

    /** Returns whether an extension is a predefined rule of protovalidate. */
    public static boolean isPredefinedRule(FieldDescriptorProtoOrBuilder extension) {
        return extension.getExtendee().startsWith(".buf.validate.");
    }

    /**
     * Returns a stored file with the declarations of its options, if it is one of the two {@code validate.proto}. A
     * compiler needs them for the files that import it.
     */
    public static FileDescriptorProto restored(FileDescriptorProto file) {
        if (!isValidateProto(file)) {
            return file;
        }
        FileDescriptorProto.Builder whole = file.toBuilder();
        for (OwnerOption option : OwnerOption.values()) {
            if (option.fullName.equals(file.getPackage() + "." + option.protoName())
                    && file.getExtensionList().stream()
                            .noneMatch(has -> has.getName().equals(option.protoName()))) {
                FieldDescriptorProto.Builder extension = whole.addExtensionBuilder()
                        .setName(option.protoName())
                        .setNumber(option.number)
                        .setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL)
                        .setExtendee("." + option.target.options.getFullName())
                        .setType(FieldDescriptorProto.Type.TYPE_BOOL);
                if (option.messageType != null) {
                    extension.setType(FieldDescriptorProto.Type.TYPE_MESSAGE).setTypeName("." + option.messageType);
                }
            }
        }
        if (!file.getDependencyList().contains(CanonicalProtoFile.DESCRIPTOR_PROTO)) {
            whole.addDependency(CanonicalProtoFile.DESCRIPTOR_PROTO);
        }
        return whole.build();
    }

    private static boolean isValidateProto(FileDescriptorProto file) {
        Set<String> names =
                file.getMessageTypeList().stream().map(DescriptorProto::getName).collect(Collectors.toSet());
        return PACKAGES.contains(file.getPackage()) && names.containsAll(Set.of("FieldRules", "StringRules"));
    }

    /** Returns whether one of the two {@code validate.proto} is among the files. */
    public boolean isPresent() {
        return files.getFileList().stream().anyMatch(RuleDeclarations::isValidateProto);
    }

    /** Returns the name of the file that declares a rule on values; null if it is not among the files. */
    @Nullable
    String fileOf(OwnerOption option) {
        Descriptor rules = linked().types.get(option.fullName.replaceFirst("[a-z]+$", "FieldRules"));
        return rules == null ? null : rules.getFile().getName();
    }

    /** Returns the predefined rule with a full name; null if there is none. */
    @Nullable
    FieldDescriptor predefined(String name) {
        return linked().predefined.get(name);
    }

    /** Returns the predefined rule that has the number of one in other files; null if there is none. */
    @Nullable
    FieldDescriptor counterpart(FieldDescriptor rule) {
        Descriptor extended = linked().types.get(rule.getContainingType().getFullName());
        ExtensionRegistry.ExtensionInfo found =
                extended == null ? null : linked().registry.findImmutableExtensionByNumber(extended, rule.getNumber());
        return found == null ? null : found.descriptor;
    }

    /** Returns the message in the value of an option; null if it is not a message, or not one of these declarations. */
    @Nullable
    Message parse(OwnerOption option, String value) {
        Descriptor type = option.messageType == null ? null : linked().types.get(option.messageType);
        try {
            return type == null ? null : DynamicMessage.parseFrom(type, OwnerOption.bytes(value), linked().registry);
        } catch (InvalidProtocolBufferException e) {
            return null; // The compiler of rules refuses it.
        }
    }

    /** Returns the one encoding of a value, in which each field stands once, in the order of the numbers. */
    String canonical(OwnerOption option, String value) {
        Message rules = parse(option, value);
        return rules == null ? value : OwnerOption.value(rules.toByteString());
    }

    /** Returns the files with those of these declarations that some rules need and others lack, with their imports. */
    public FileDescriptorSet lackedBy(RuleDeclarations others, OwnerOptions rules) {
        Set<String> needed = new HashSet<>();
        Set<FieldDescriptor> used = new HashSet<>();
        rules.forEach((option, value) -> {
            String file = others.fileOf(option) == null ? fileOf(option) : null;
            if (file != null) {
                needed.add(file);
            }
            Message parsed = parse(option, value);
            if (parsed != null) {
                eachPart(
                        parsed,
                        part -> part.getAllFields().keySet().stream()
                                .filter(field -> field.isExtension() && others.counterpart(field) == null)
                                .forEach(used::add));
            }
        });
        Set<String> taken = SchemaFiles.byName(others.files).keySet();
        FileDescriptorSet.Builder all = files.toBuilder();
        for (FieldDescriptor rule : used) {
            FileDescriptorProto file = taken.contains(rule.getFile().getName())
                    ? alone(rule)
                    : rule.getFile().toProto();
            all.addFile(file);
            needed.add(file.getName());
        }
        return SchemaFiles.withImports(needed, all.build());
    }

    /** Calls an action for a message and for each message in it. */
    static void eachPart(Message message, Consumer<Message> action) {
        action.accept(message);
        for (Object value : message.getAllFields().values()) {
            for (Object element : value instanceof List<?> list ? list : List.of(value)) {
                if (element instanceof Message part) {
                    eachPart(part, action);
                }
            }
        }
    }

    /** Returns a file that declares nothing but one predefined rule. */
    private static FileDescriptorProto alone(FieldDescriptor rule) {
        FileDescriptorProto home = rule.getFile().toProto();
        Set<String> imports =
                new TreeSet<>(Set.of(rule.getContainingType().getFile().getName()));
        if (rule.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            imports.add(rule.getMessageType().getFile().getName());
        } else if (rule.getJavaType() == FieldDescriptor.JavaType.ENUM) {
            imports.add(rule.getEnumType().getFile().getName());
        }
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder()
                .setName(KEPT_RULES + rule.getFullName() + ".proto")
                .setPackage(home.getPackage())
                .addAllDependency(imports)
                .addExtension(rule.toProto());
        if (home.hasEdition()) {
            file.setSyntax(home.getSyntax()).setEdition(home.getEdition());
        }
        return file.build();
    }

    private Linked linked() {
        Linked known = linked;
        if (known == null) {
            known = link();
        }
        return known;
    }

    private synchronized Linked link() {
        Linked made = linked;
        if (made != null) {
            return made;
        }
        made = new Linked(new HashMap<>(), new HashMap<>(), ExtensionRegistry.newInstance());
        List<String> declaring = files.getFileList().stream()
                .filter(file ->
                        isValidateProto(file) || hasPredefinedRule(file.getExtensionList(), file.getMessageTypeList()))
                .map(FileDescriptorProto::getName)
                .toList();
        Map<String, FileDescriptor> byName = new HashMap<>();
        for (FileDescriptorProto proto :
                SchemaFiles.withImports(declaring, files).getFileList()) {
            FileDescriptor file = SchemaFiles.link(proto, byName);
            byName.put(file.getName(), file);
            if (isValidateProto(proto)) {
                for (Descriptor type : file.getMessageTypes()) {
                    made.types.putIfAbsent(type.getFullName(), type);
                }
            }
            register(file.getExtensions(), file.getMessageTypes(), made);
        }
        linked = made;
        return made;
    }

    private static boolean hasPredefinedRule(List<FieldDescriptorProto> extensions, List<DescriptorProto> scopes) {
        return extensions.stream().anyMatch(RuleDeclarations::isPredefinedRule)
                || scopes.stream()
                        .anyMatch(scope -> hasPredefinedRule(scope.getExtensionList(), scope.getNestedTypeList()));
    }

    private static void register(List<FieldDescriptor> extensions, List<Descriptor> scopes, Linked into) {
        for (FieldDescriptor rule : extensions) {
            if (isPredefinedRule(rule.toProto())) {
                into.predefined.put(rule.getFullName(), rule);
                if (rule.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                    into.registry.add(rule, DynamicMessage.getDefaultInstance(rule.getMessageType()));
                } else {
                    into.registry.add(rule);
                }
            }
        }
        scopes.forEach(scope -> register(scope.getExtensions(), scope.getNestedTypes(), into));
    }
}
