package io.revtree.service.proto;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FeatureSet;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.FileOptions;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.internal.bridge.StoredFiles;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.options.Options;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Writes the options of one proto file as .proto text. A stored schema has custom options by number, without their
 * declarations. Revtree's annotations, rules and the features of languages get their names back; any other option gets a
 * declaration by which it keeps its bytes.
 */
final class OptionText {

    private static final int CHILD_NODE = 7761772;
    private static final int ACCESS = 7761773;
    private static final int MERGE = 7761774;

    private static final List<String> ACCESSES = List.of("CONFIG", "READ_ONLY", "REAL_TIME");
    private static final List<String> MERGES = List.of("FIELDS", "ATOMIC");
    private static final Map<Integer, String> FILE_FLAGS =
            Map.of(Options.PLAIN_SPELLING_FIELD_NUMBER, "plain_spelling");
    private static final Map<Integer, String> FIELD_FLAGS = Map.of(
            Options.FILE_NAME_FIELD_NUMBER,
            "file_name",
            Options.FILE_CONTENT_FIELD_NUMBER,
            "file_content",
            Options.NOT_SECRET_FIELD_NUMBER,
            "not_secret",
            Options.UNQUOTED_FIELD_NUMBER,
            "unquoted");

    /** Features of languages, by the numbers of their extensions. */
    private static final Map<Integer, String> LANGUAGES =
            Map.of(1000, "pb.cpp CppFeatures", 1001, "pb.java JavaFeatures", 1002, "pb.go GoFeatures");

    private final String fileName;
    private final FileDescriptorSet all;
    private final Set<String> imports = new TreeSet<>();
    private final OptionDeclarations declarations;
    private final StoredFiles storedFiles;

    OptionText(String fileName, FileDescriptorSet all, OptionDeclarations declarations, StoredFiles storedFiles) {
        this.storedFiles = storedFiles;
        this.fileName = fileName;
        this.all = all;
        this.declarations = declarations;
    }

    /** Returns the options that are set, each as {@code name = value}. */
    List<String> of(Message options) {
        List<String> texts = new ArrayList<>();
        Message plain = withoutRegistry(options);
        plain.getAllFields().forEach((field, value) -> {
            if (value instanceof FeatureSet features) {
                features(features, texts);
            } else if (field.isRepeated()) {
                ((List<?>) value).forEach(each -> texts.add(field.getName() + " = " + value(field, each)));
            } else {
                texts.add(field.getName() + " = " + value(field, value));
            }
        });
        plain.getUnknownFields().asMap().forEach((number, field) -> custom(plain, number, field, texts));
        return texts;
    }

    /** Returns the files to import for these options. */
    Set<String> imports() {
        return imports;
    }

    private static Message withoutRegistry(Message options) {
        try {
            return options.getParserForType().parseFrom(options.toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }

    private void features(FeatureSet features, List<String> texts) {
        features.getAllFields()
                .forEach((field, value) -> texts.add("features." + field.getName() + " = " + value(field, value)));
        features.getUnknownFields().asMap().forEach((number, field) -> {
            String[] language = LANGUAGES.getOrDefault(number, " ").split(" ", 2);
            DescriptorProto type = message(language[1]);
            for (ByteString bytes : field.getLengthDelimitedList()) {
                try {
                    UnknownFieldSet.parseFrom(bytes)
                            .asMap()
                            .forEach((part, value) -> texts.add(
                                    "features.(%s).%s".formatted(language[0], feature(type, part, value, number))));
                } catch (InvalidProtocolBufferException e) {
                    throw new InvalidSchemaException(
                            fileName + ": feature " + number + " is damaged: " + e.getMessage());
                }
            }
        });
    }

    private String feature(@Nullable DescriptorProto type, int number, UnknownFieldSet.Field field, int language) {
        if (type != null && field.getVarintList().size() == 1) {
            long value = field.getVarintList().get(0);
            for (FieldDescriptorProto part : type.getFieldList()) {
                if (part.getNumber() == number) {
                    return part.getName() + " = " + value(type, part, value);
                }
            }
        }
        throw new InvalidSchemaException(
                "%s sets feature %s.%s, which only a descriptor set can express".formatted(fileName, language, number));
    }

    private static String value(DescriptorProto type, FieldDescriptorProto part, long value) {
        return type.getEnumTypeList().stream()
                .filter(candidate -> part.getTypeName().endsWith("." + candidate.getName()))
                .flatMap(candidate -> candidate.getValueList().stream())
                .filter(candidate -> candidate.getNumber() == value)
                .map(candidate -> candidate.getName())
                .findFirst()
                .orElse(value == 0 ? "false" : "true");
    }

    /** Returns a message of package pb, where the features of languages are declared. */
    private @Nullable DescriptorProto message(String name) {
        return all.getFileList().stream()
                .filter(file -> file.getPackage().equals("pb"))
                .map(FileDescriptorProto::getMessageTypeList)
                .flatMap(List::stream)
                .filter(message -> message.getName().equals(name))
                .findFirst()
                .orElse(null);
    }

    private void custom(Message options, int number, UnknownFieldSet.Field field, List<String> texts) {
        String flag = (options instanceof FileOptions
                        ? FILE_FLAGS
                        : options instanceof FieldOptions ? FIELD_FLAGS : Map.<Integer, String>of())
                .get(number);
        if (flag != null && field.getVarintList().size() == 1) {
            imports.add("revtree/options.proto");
            texts.add("(revtree." + flag + ") = " + field.getVarintList().contains(1L));
            return;
        }
        String known =
                options instanceof FieldOptions || options instanceof MessageOptions ? annotation(number, field) : null;
        if (known != null) {
            texts.add(known);
            return;
        }
        List<String> named = storedFiles.ownerOption(options, number, field, imports::add);
        if (!named.isEmpty()) {
            imports.remove(fileName);
            texts.addAll(named);
            return;
        }
        String extendee = options.getDescriptorForType().getName();
        List<String> values = new ArrayList<>();
        field.getVarintList().forEach(value -> values.add("uint64 " + Long.toUnsignedString(value)));
        field.getFixed32List().forEach(value -> values.add("fixed32 " + Integer.toUnsignedString(value)));
        field.getFixed64List().forEach(value -> values.add("fixed64 " + Long.toUnsignedString(value)));
        field.getLengthDelimitedList().forEach(value -> values.add("bytes \"" + TextFormat.escapeBytes(value) + "\""));
        if (!field.getGroupList().isEmpty()) {
            throw new InvalidSchemaException("%s sets %s %s, a group, which only a descriptor set can express"
                    .formatted(fileName, extendee, number));
        }
        for (String typed : values) {
            String[] value = typed.split(" ", 2);
            // Options of one number can have one declaration only, and the same bytes under every type of their form.
            String name = declarations.use(fileName, extendee, number, value[0], values.size() > 1);
            texts.add("(" + name + ") = " + value[1]);
        }
    }

    /** Returns one of Revtree's annotations; null for another option, or a form that the annotation does not have. */
    private @Nullable String annotation(int number, UnknownFieldSet.Field field) {
        List<Long> varints = field.getVarintList();
        List<String> names = number == ACCESS ? ACCESSES : number == MERGE ? MERGES : List.of();
        if (varints.size() == 1 && varints.get(0) >= 0 && varints.get(0) < names.size()) {
            imports.add(number == ACCESS ? "revtree/options.proto" : "revtree/merge.proto");
            return "(revtree.%s) = %s"
                    .formatted(number == ACCESS ? "access" : "merge", names.get(Math.toIntExact(varints.get(0))));
        }
        if (number != CHILD_NODE || field.getLengthDelimitedList().size() != 1) {
            return null;
        }
        try {
            UnknownFieldSet child =
                    UnknownFieldSet.parseFrom(field.getLengthDelimitedList().get(0));
            List<ByteString> key = child.getField(1).getLengthDelimitedList();
            if (child.asMap().size() > 1 || child.asMap().size() != key.size()) {
                return null;
            }
            imports.add("revtree/options.proto");
            return "(revtree.child_node) = {"
                    + (key.isEmpty()
                            ? ""
                            : "key: " + StoredFiles.quoted(key.get(0).toStringUtf8()))
                    + "}";
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }

    private static String value(FieldDescriptor field, Object value) {
        if (value instanceof Message message) {
            return "{" + TextFormat.printer().emittingSingleLine(true).printToString(message) + "}";
        }
        if (value instanceof EnumValueDescriptor named) {
            return named.getName();
        }
        return field.getType() == FieldDescriptor.Type.STRING
                ? StoredFiles.quoted((String) value)
                : String.valueOf(value);
    }
}
