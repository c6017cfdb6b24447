package io.revtree.internal.proto.descriptor;

import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The one form in which a proto file is stored, so that generated classes and descriptor sets of the same proto result
 * in equal schemas. It omits what can differ without a meaning: source positions, default JSON names, and declarations
 * of options. {@code google/protobuf/descriptor.proto} is omitted too unless something else needs it, because every
 * protobuf release has another version of it. The options themselves stay, as fields by number.
 */
public final class CanonicalProtoFile {

    public static final String DESCRIPTOR_PROTO = "google/protobuf/descriptor.proto";

    private static final String DESCRIPTOR_TYPES = ".google.protobuf.";

    private CanonicalProtoFile() {}

    /** Returns the canonical form of a file. */
    public static FileDescriptorProto of(FileDescriptorProto file) {
        FileDescriptorProto.Builder normal = file.toBuilder().clearSourceCodeInfo();
        normal.clearExtension();
        file.getExtensionList().stream()
                .filter(extension -> !isOption(extension))
                .map(extension -> normal(extension.toBuilder()))
                .forEach(normal::addExtension);
        normal.getMessageTypeBuilderList().forEach(CanonicalProtoFile::normalize);
        return normal.build();
    }

    private static void normalize(DescriptorProto.Builder message) {
        List<FieldDescriptorProto> extensions = List.copyOf(message.getExtensionList());
        message.clearExtension();
        extensions.stream()
                .filter(extension -> !isOption(extension))
                .map(extension -> normal(extension.toBuilder()))
                .forEach(message::addExtension);
        message.getFieldBuilderList().forEach(CanonicalProtoFile::normal);
        message.getNestedTypeBuilderList().forEach(CanonicalProtoFile::normalize);
    }

    private static FieldDescriptorProto.Builder normal(FieldDescriptorProto.Builder field) {
        return field.getJsonName().equals(defaultJsonName(field.getName())) ? field.clearJsonName() : field;
    }

    private static String defaultJsonName(String name) {
        StringBuilder json = new StringBuilder();
        boolean upper = false;
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c == '_') {
                upper = true;
            } else {
                json.append(upper && c >= 'a' && c <= 'z' ? (char) (c - 'a' + 'A') : c);
                upper = false;
            }
        }
        return json.toString();
    }

    private static boolean isOption(FieldDescriptorProto extension) {
        String extendee = extension.getExtendee();
        return extendee.startsWith(DESCRIPTOR_TYPES)
                && (extendee.endsWith("Options") || extendee.equals(DESCRIPTOR_TYPES + "FeatureSet"));
    }

    /** Returns whether a file uses the types of {@code descriptor.proto} in messages or services. */
    static boolean usesDescriptorTypes(FileDescriptorProto file) {
        Set<String> used = new HashSet<>();
        Consumer<FieldDescriptorProto> note = field -> {
            used.add(field.getTypeName());
            used.add(field.getExtendee());
        };
        file.getExtensionList().forEach(note);
        file.getMessageTypeList().forEach(message -> eachField(message, note));
        file.getServiceList()
                .forEach(service -> service.getMethodList().forEach(method -> {
                    used.add(method.getInputType());
                    used.add(method.getOutputType());
                }));
        return used.stream()
                .filter(name -> name.startsWith(DESCRIPTOR_TYPES))
                .map(name -> name.substring(DESCRIPTOR_TYPES.length()).split("\\.", 2)[0])
                .anyMatch(name -> DescriptorProtos.getDescriptor().findMessageTypeByName(name) != null);
    }

    private static void eachField(DescriptorProto message, Consumer<FieldDescriptorProto> note) {
        message.getFieldList().forEach(note);
        message.getExtensionList().forEach(note);
        message.getNestedTypeList().forEach(nested -> eachField(nested, note));
    }

    static FileDescriptorProto withoutDescriptorImport(FileDescriptorProto file) {
        int index = file.getDependencyList().indexOf(DESCRIPTOR_PROTO);
        if (index < 0) {
            return file;
        }
        FileDescriptorProto.Builder without =
                file.toBuilder().clearDependency().clearPublicDependency().clearWeakDependency();
        file.getDependencyList().stream()
                .filter(name -> !name.equals(DESCRIPTOR_PROTO))
                .forEach(without::addDependency);
        file.getPublicDependencyList().stream()
                .filter(at -> at != index)
                .forEach(at -> without.addPublicDependency(at > index ? at - 1 : at));
        file.getWeakDependencyList().stream()
                .filter(at -> at != index)
                .forEach(at -> without.addWeakDependency(at > index ? at - 1 : at));
        return without.build();
    }
}
