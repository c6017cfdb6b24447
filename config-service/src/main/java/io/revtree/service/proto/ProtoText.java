package io.revtree.service.proto;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.DescriptorProto.ExtensionRange;
import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.SymbolVisibility;
import io.revtree.internal.bridge.StoredFiles;
import io.revtree.internal.fault.InvalidSchemaException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Writer of a proto file as .proto text, from its descriptor. Compiled again, the text gives the same descriptor, but for
 * comments, which descriptors do not have, and for an import of Revtree's annotations if the file has some without it.
 * Used once.
 */
final class ProtoText {

    /** One behind the largest number of a field. */
    private static final int FIELD_END = 1 << 29;

    private final FileDescriptorProto file;
    private final boolean isProto3;
    private final boolean hasEdition;
    private final OptionText options;
    private final OptionDeclarations declarations;
    private final StringBuilder body = new StringBuilder();

    /** First parts of names that mean something else than a package or type on the top level. */
    private final Set<String> inner = new HashSet<>();

    private final Set<String> outer = new HashSet<>();
    private int depth;

    /**
     * Creates the writer of a file.
     *
     * @param all the files of the schema, and those that declare the features that they set
     */
    ProtoText(
            FileDescriptorProto file, FileDescriptorSet all, OptionDeclarations declarations, StoredFiles storedFiles) {
        this.file = file;
        this.isProto3 = file.getSyntax().equals("proto3");
        this.hasEdition = file.getSyntax().equals("editions");
        this.options = new OptionText(file.getName(), all, declarations, storedFiles);
        this.declarations = declarations;
        file.getMessageTypeList().forEach(this::addInner);
        for (FileDescriptorProto each : all.getFileList()) {
            String[] parts = each.getPackage().split("\\.", -1);
            outer.addAll(List.of(parts).subList(1, parts.length));
            each.getMessageTypeList().forEach(type -> outer.add(type.getName()));
            each.getEnumTypeList().forEach(type -> outer.add(type.getName()));
        }
        outer.addAll(inner);
    }

    private void addInner(DescriptorProto message) {
        message.getFieldList().forEach(field -> inner.add(field.getName()));
        message.getExtensionList().forEach(field -> inner.add(field.getName()));
        message.getOneofDeclList().forEach(oneof -> inner.add(oneof.getName()));
        message.getEnumTypeList().forEach(type -> {
            inner.add(type.getName());
            type.getValueList().forEach(value -> inner.add(value.getName()));
        });
        message.getNestedTypeList().forEach(nested -> {
            inner.add(nested.getName());
            addInner(nested);
        });
    }

    /** Returns the text, or throws {@link InvalidSchemaException} for options that only a descriptor set can express. */
    String text() {
        options.of(file.getOptions()).forEach(option -> line("option " + option + ";"));
        file.getEnumTypeList().forEach(this::enumeration);
        messages(file.getMessageTypeList(), groups(file.getExtensionList()));
        extensions(file.getExtensionList(), file.getMessageTypeList());
        file.getServiceList().forEach(this::service);
        List<String> declared = declarations.in(file);
        declared.forEach(this::line);

        StringBuilder head = new StringBuilder();
        if (hasEdition) {
            head.append("edition = \"").append(edition(file.getEdition())).append("\";\n");
        } else {
            head.append("syntax = \"").append(isProto3 ? "proto3" : "proto2").append("\";\n");
        }
        if (!file.getPackage().isEmpty()) {
            head.append("\npackage ").append(file.getPackage()).append(";\n");
        }
        String imports = imports(!declared.isEmpty());
        return head + (imports.isEmpty() ? "" : "\n" + imports) + (body.isEmpty() ? "" : "\n" + body);
    }

    /** Returns the files of annotations that the {@link #text} needs. */
    Set<String> annotationFiles() {
        return options.imports();
    }

    private static String edition(Edition edition) {
        return edition.name().replace("EDITION_", "");
    }

    private String imports(boolean declaresOptions) {
        Map<String, String> imports = new LinkedHashMap<>();
        for (int i = 0; i < file.getDependencyCount(); i++) {
            String modifier = file.getPublicDependencyList().contains(i)
                    ? "public "
                    : file.getWeakDependencyList().contains(i) ? "weak " : "";
            imports.put(file.getDependency(i), modifier);
        }
        file.getOptionDependencyList().forEach(name -> imports.putIfAbsent(name, "option "));
        options.imports().forEach(name -> imports.putIfAbsent(name, ""));
        if (declaresOptions) {
            imports.putIfAbsent(StoredFiles.DESCRIPTOR_PROTO, "");
        }
        StringBuilder text = new StringBuilder();
        imports.forEach((name, modifier) -> text.append("import ")
                .append(modifier)
                .append(StoredFiles.quoted(name))
                .append(";\n"));
        return text.toString();
    }

    private void line(String text) {
        body.append("  ".repeat(depth)).append(text).append('\n');
    }

    private void open(String text) {
        if (depth == 0 && !body.isEmpty()) {
            body.append('\n');
        }
        line(text + " {");
        depth++;
    }

    private void close() {
        depth--;
        line("}");
    }

    /** Returns the types that fields declare themselves, as groups. */
    private static Set<String> groups(List<FieldDescriptorProto> fields) {
        Set<String> groups = new HashSet<>();
        fields.stream()
                .filter(field -> field.getType() == FieldDescriptorProto.Type.TYPE_GROUP)
                .forEach(field -> groups.add(simpleName(field.getTypeName())));
        return groups;
    }

    private static String simpleName(String typeName) {
        return typeName.substring(typeName.lastIndexOf('.') + 1);
    }

    private void messages(List<DescriptorProto> messages, Set<String> groups) {
        for (DescriptorProto message : messages) {
            if (!groups.contains(message.getName()) && !message.getOptions().getMapEntry()) {
                open(visibility(message.getVisibility()) + "message " + message.getName());
                content(message);
                close();
            }
        }
    }

    private static String visibility(SymbolVisibility visibility) {
        return switch (visibility) {
            case VISIBILITY_LOCAL -> "local ";
            case VISIBILITY_EXPORT -> "export ";
            default -> "";
        };
    }

    private void content(DescriptorProto message) {
        options.of(message.getOptions()).forEach(option -> line("option " + option + ";"));
        Set<String> groups = groups(message.getFieldList());
        groups.addAll(groups(message.getExtensionList()));
        List<DescriptorProto> nested = message.getNestedTypeList();
        int written = 0;
        Set<Integer> oneofs = new HashSet<>();
        for (FieldDescriptorProto field : message.getFieldList()) {
            if (!field.hasOneofIndex() || field.getProto3Optional()) {
                // A map or a group declares a nested type, which must keep its place among the others.
                DescriptorProto type = nestedType(field, nested);
                int place = nested.indexOf(type);
                if (place > written && (type.getOptions().getMapEntry() || groups.contains(type.getName()))) {
                    messages(nested.subList(written, place), groups);
                    written = place;
                }
                field(field, nested, false);
            } else if (oneofs.add(field.getOneofIndex())) {
                oneof(message, field.getOneofIndex());
            }
        }
        message.getEnumTypeList().forEach(this::enumeration);
        messages(nested.subList(written, nested.size()), groups);
        extensions(message.getExtensionList(), message.getNestedTypeList());
        message.getExtensionRangeList().forEach(this::extensionRange);
        List<String> reserved = new ArrayList<>();
        message.getReservedRangeList().forEach(range -> reserved.add(range(range.getStart(), range.getEnd() - 1)));
        reserved(reserved, message.getReservedNameList());
    }

    private void oneof(DescriptorProto message, int index) {
        OneofDescriptorProto oneof = message.getOneofDecl(index);
        open("oneof " + oneof.getName());
        options.of(oneof.getOptions()).forEach(option -> line("option " + option + ";"));
        message.getFieldList().stream()
                .filter(field -> field.hasOneofIndex() && field.getOneofIndex() == index)
                .forEach(field -> field(field, message.getNestedTypeList(), true));
        close();
    }

    private void field(FieldDescriptorProto field, List<DescriptorProto> scope, boolean isInOneof) {
        List<String> brackets = new ArrayList<>();
        if (field.hasDefaultValue()) {
            brackets.add("default = " + defaultValue(field));
        }
        if (field.hasJsonName() && !field.hasExtendee()) {
            brackets.add("json_name = " + StoredFiles.quoted(field.getJsonName()));
        }
        brackets.addAll(options.of(field.getOptions()));
        String tail = " = " + field.getNumber() + bracketed(brackets);
        DescriptorProto type = nestedType(field, scope);
        if (type.getOptions().getMapEntry()) {
            line("map<%s, %s> %s%s;".formatted(type(type.getField(0)), type(type.getField(1)), field.getName(), tail));
        } else if (field.getType() == FieldDescriptorProto.Type.TYPE_GROUP) {
            open(label(field, isInOneof) + "group " + simpleName(field.getTypeName()) + tail);
            content(type);
            close();
        } else {
            line(label(field, isInOneof) + type(field) + " " + field.getName() + tail + ";");
        }
    }

    /** Returns the type in a scope that has the simple name of a field's type; an empty one if there is none. */
    private static DescriptorProto nestedType(FieldDescriptorProto field, List<DescriptorProto> scope) {
        return scope.stream()
                .filter(nested -> simpleName(field.getTypeName()).equals(nested.getName()))
                .findFirst()
                .orElse(DescriptorProto.getDefaultInstance());
    }

    private String label(FieldDescriptorProto field, boolean isInOneof) {
        if (field.getLabel() == Label.LABEL_REPEATED) {
            return "repeated ";
        }
        if (isInOneof || hasEdition || (isProto3 && !field.getProto3Optional())) {
            return "";
        }
        return field.getLabel() == Label.LABEL_REQUIRED ? "required " : "optional ";
    }

    private String type(FieldDescriptorProto field) {
        return field.getTypeName().isEmpty()
                ? field.getType().name().substring("TYPE_".length()).toLowerCase(Locale.ROOT)
                : typeName(field.getTypeName());
    }

    /** Returns the name of a type as one would write it; from the top level where something else hides it. */
    private String typeName(String full) {
        if (!full.startsWith(".")) {
            return full; // Descriptors that protoc did not make can have relative names, with the scoping of the text.
        }
        String prefix = file.getPackage().isEmpty() ? "." : "." + file.getPackage() + ".";
        if (full.startsWith(prefix)) {
            String name = full.substring(prefix.length());
            return inner.contains(name.split("\\.", 2)[0]) ? full : name;
        }
        String name = full.substring(1);
        return outer.contains(name.split("\\.", 2)[0]) ? full : name;
    }

    private static String defaultValue(FieldDescriptorProto field) {
        return switch (field.getType()) {
            case TYPE_STRING -> StoredFiles.quoted(field.getDefaultValue());
            case TYPE_BYTES -> '"' + field.getDefaultValue() + '"'; // is escaped already
            default -> field.getDefaultValue();
        };
    }

    private static String bracketed(List<String> options) {
        return options.isEmpty() ? "" : " [" + String.join(", ", options) + "]";
    }

    private void extensions(List<FieldDescriptorProto> extensions, List<DescriptorProto> scope) {
        Set<String> extendees = new LinkedHashSet<>();
        extensions.forEach(extension -> extendees.add(extension.getExtendee()));
        for (String extendee : extendees) {
            open("extend " + typeName(extendee));
            extensions.stream()
                    .filter(extension -> extension.getExtendee().equals(extendee))
                    .forEach(extension -> field(extension, scope, false));
            close();
        }
    }

    private void extensionRange(ExtensionRange range) {
        int last = range.getEnd() - 1;
        String numbers = range.getEnd() > FIELD_END ? range.getStart() + " to max" : range(range.getStart(), last);
        line("extensions " + numbers + bracketed(options.of(range.getOptions())) + ";");
    }

    private static String range(int from, int to) {
        return from == to ? String.valueOf(from) : from + " to " + (to == FIELD_END - 1 ? "max" : to);
    }

    private void reserved(List<String> numbers, List<String> names) {
        if (!numbers.isEmpty()) {
            line("reserved " + String.join(", ", numbers) + ";");
        }
        if (!names.isEmpty()) {
            line("reserved "
                    + String.join(
                            ", ",
                            names.stream()
                                    .map(name -> hasEdition ? name : StoredFiles.quoted(name))
                                    .toList())
                    + ";");
        }
    }

    private void enumeration(EnumDescriptorProto type) {
        open(visibility(type.getVisibility()) + "enum " + type.getName());
        options.of(type.getOptions()).forEach(option -> line("option " + option + ";"));
        for (EnumValueDescriptorProto value : type.getValueList()) {
            line(value.getName() + " = " + value.getNumber() + bracketed(options.of(value.getOptions())) + ";");
        }
        List<String> reserved = new ArrayList<>();
        type.getReservedRangeList().forEach(range -> {
            String to = range.getEnd() == Integer.MAX_VALUE ? "max" : String.valueOf(range.getEnd());
            reserved.add(
                    range.getStart() == range.getEnd()
                            ? String.valueOf(range.getStart())
                            : range.getStart() + " to " + to);
        });
        reserved(reserved, type.getReservedNameList());
        close();
    }

    private void service(ServiceDescriptorProto service) {
        open("service " + service.getName());
        options.of(service.getOptions()).forEach(option -> line("option " + option + ";"));
        for (MethodDescriptorProto method : service.getMethodList()) {
            String signature = "rpc %s(%s%s) returns (%s%s)"
                    .formatted(
                            method.getName(),
                            method.getClientStreaming() ? "stream " : "",
                            typeName(method.getInputType()),
                            method.getServerStreaming() ? "stream " : "",
                            typeName(method.getOutputType()));
            List<String> own = options.of(method.getOptions());
            if (own.isEmpty()) {
                line(signature + ";");
            } else {
                open(signature);
                own.forEach(option -> line("option " + option + ";"));
                close();
            }
        }
        close();
    }
}
