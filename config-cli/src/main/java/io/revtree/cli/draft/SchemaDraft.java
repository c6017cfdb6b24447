package io.revtree.cli.draft;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FeatureSet;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.FileOptions;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DoubleValue;
import com.google.protobuf.ExtensionLite;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Struct;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.Schema;
import io.revtree.cli.draft.InferredMessage.InferredField;
import io.revtree.cli.draft.InferredType.Cardinality;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.bridge.Bridge;
import io.revtree.options.ChildNode;
import io.revtree.options.Options;
import io.revtree.options.RulesProto;
import io.revtree.service.shape.InferredNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The files of a stored schema while fields are added and changed. Everything else stays as it is stored. Not thread-safe. */
public final class SchemaDraft {
    private static final int NUMBER_MAX = (1 << 29) - 1;

    private final Schema stored;
    private final Map<String, FileDescriptorProto.Builder> files = new LinkedHashMap<>();
    private final Map<String, DescriptorProto.Builder> messages = new HashMap<>();

    /** The renames wait for the end, since the other changes find fields by their stored names. */
    private final Map<FieldDescriptor, String> newNames = new LinkedHashMap<>();

    public SchemaDraft(Schema stored) {
        this.stored = stored;
        for (FileDescriptorProto proto : stored.files().getFileList()) {
            FileDescriptorProto.Builder file = proto.toBuilder();
            files.put(file.getName(), file);
            index(prefix(file.getPackage()), file.getMessageTypeBuilderList());
        }
    }

    private static String prefix(String protoPackage) {
        return protoPackage.isEmpty() ? "." : "." + protoPackage + ".";
    }

    private void index(String prefix, List<DescriptorProto.Builder> types) {
        for (DescriptorProto.Builder type : types) {
            messages.put(prefix + type.getName(), type);
            index(prefix + type.getName() + ".", type.getNestedTypeBuilderList());
        }
    }

    /** Returns the files with all changes. */
    public FileDescriptorSet files() {
        newNames.forEach(this::applyName);
        return FileDescriptorSet.newBuilder()
                .addAllFile(files.values().stream()
                        .map(FileDescriptorProto.Builder::build)
                        .toList())
                .build();
    }

    /** Adds fields to the messages of one file, and the messages that they need to its end. */
    public void add(FileDescriptor target, Map<Descriptor, List<InferredField>> additions) {
        FileDescriptorProto.Builder file = file(target);
        MessageNames names = new MessageNames(
                additions.values().stream().flatMap(List::stream).toList(), namesIn(file.getPackage()));
        additions.forEach((type, fields) -> {
            int[] numbers = freeNumbers(type, fields.size());
            for (int i = 0; i < numbers.length; i++) {
                add(file, "." + type.getFullName(), fields.get(i), numbers[i], names);
            }
        });
        for (InferredMessage message : names.messages()) {
            String name = prefix(file.getPackage()) + names.of(message);
            messages.put(name, file.addMessageTypeBuilder().setName(names.of(message)));
            for (int i = 0; i < message.fields.size(); i++) {
                add(file, name, message.fields.get(i), i + 1, names);
            }
        }
    }

    private int[] freeNumbers(Descriptor type, int count) {
        int last = type.getFields().stream()
                .mapToInt(FieldDescriptor::getNumber)
                .max()
                .orElse(0);
        // A gap is the last resort, since the owner may have left it on purpose.
        int[] numbers = IntStream.concat(IntStream.rangeClosed(last + 1, NUMBER_MAX), IntStream.range(1, last))
                .filter(number -> Bridge.isFree(stored, type, number))
                .limit(count)
                .toArray();
        if (numbers.length < count) {
            throw new CommandFault(type.getFullName() + " has too few numbers for its new fields; reserve fewer");
        }
        return numbers;
    }

    /** Adds fields of other messages to a message. Their rules on values stay behind, since a layer may lack what an heir requires. */
    public void copy(List<FieldDescriptor> originals, Descriptor type) {
        FileDescriptorProto.Builder file = file(type.getFile());
        DescriptorProto.Builder message = message("." + type.getFullName());
        int[] numbers = freeNumbers(type, originals.size());
        for (int i = 0; i < numbers.length; i++) {
            FieldDescriptor original = originals.get(i);
            FieldDescriptorProto.Builder field = message.addFieldBuilder()
                    .mergeFrom(field(original).build())
                    .setNumber(numbers[i])
                    .clearOneofIndex()
                    .clearProto3Optional();
            setOptions(field, optionsWithout(field, StoredFields.VALUE_RULES).build());
            if (original.isMapField()) {
                message.addNestedType(original.getMessageType().toProto());
                field.setTypeName("." + type.getFullName() + "."
                        + original.getMessageType().getName());
            } else if (!original.isRepeated()) {
                field.setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL);
                if (original.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
                    givePresence(file, message, field);
                }
            }
            FieldDescriptor item = StoredFields.item(original);
            switch (item.getJavaType()) {
                case MESSAGE -> addImport(file, item.getMessageType().getFile());
                case ENUM -> addImport(file, item.getEnumType().getFile());
                default -> {}
            }
        }
    }

    private Set<String> namesIn(String protoPackage) {
        List<String> names = new ArrayList<>();
        files.values().stream()
                .filter(file -> file.getPackage().equals(protoPackage))
                .forEach(file -> {
                    file.getMessageTypeOrBuilderList().forEach(type -> names.add(type.getName()));
                    file.getServiceList().forEach(service -> names.add(service.getName()));
                    file.getEnumTypeList().forEach(type -> {
                        names.add(type.getName());
                        type.getValueList().forEach(value -> names.add(value.getName()));
                    });
                });
        return names.stream().map(InferredNames::folded).collect(Collectors.toCollection(HashSet::new));
    }

    private void add(
            FileDescriptorProto.Builder file, String owner, InferredField inferred, int number, MessageNames names) {
        DescriptorProto.Builder message = message(owner);
        FieldDescriptorProto.Builder field =
                message.addFieldBuilder().setName(inferred.name()).setNumber(number);
        if (inferred.jsonName() != null) {
            field.setJsonName(inferred.jsonName());
        }
        setOptions(field, inferred.options());
        InferredType type = inferred.type();
        String item = type.item().equals(InferredType.OWNER)
                ? owner
                : type.message() == null ? type.item() : prefix(file.getPackage()) + names.of(type.message());
        if (type.isMap()) {
            DescriptorProto.Builder entry =
                    message.addNestedTypeBuilder().setName(InferredNames.pascal(field.getName()) + "Entry");
            entry.getOptionsBuilder().setMapEntry(true);
            setType(
                    file,
                    entry.addFieldBuilder().setName("key").setNumber(1),
                    type.cardinality() == Cardinality.TEXT_MAP ? "string" : "int32",
                    false);
            setType(file, entry.addFieldBuilder().setName("value").setNumber(2), item, false);
            item = owner + "." + entry.getName();
        }
        setType(file, field, item, type.isMap() || type.cardinality() == Cardinality.LIST);
        if (type.cardinality() == Cardinality.OPTIONAL && !field.hasTypeName()) {
            givePresence(file, message, field);
        }
    }

    private static void givePresence(
            FileDescriptorProto.Builder file, DescriptorProto.Builder message, FieldDescriptorProto.Builder field) {
        if (file.getSyntax().equals("proto3")) {
            field.setProto3Optional(true).setOneofIndex(message.getOneofDeclCount());
            message.addOneofDeclBuilder().setName(oneofFor(field.getName()));
        } else if (file.getOptions().getFeatures().getFieldPresence() == FeatureSet.FieldPresence.IMPLICIT) {
            field.getOptionsBuilder().getFeaturesBuilder().setFieldPresence(FeatureSet.FieldPresence.EXPLICIT);
        }
    }

    /** Returns the name that protoc gives the oneof of an optional field. */
    private static String oneofFor(String field) {
        return (field.startsWith("_") ? "X" : "_") + field;
    }

    private void setType(
            FileDescriptorProto.Builder file, FieldDescriptorProto.Builder field, String type, boolean isRepeated) {
        if (field.getLabel() != FieldDescriptorProto.Label.LABEL_REQUIRED) {
            field.setLabel(
                    isRepeated ? FieldDescriptorProto.Label.LABEL_REPEATED : FieldDescriptorProto.Label.LABEL_OPTIONAL);
        }
        if (type.startsWith(".")) {
            field.setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
                    .setTypeName(type)
                    .clearDefaultValue();
        } else {
            field.setType(FieldDescriptorProto.Type.valueOf("TYPE_" + type.toUpperCase(Locale.ROOT)));
        }
        if (InferredType.of(type).isFree()) {
            addImport(file, Struct.getDescriptor().getFile());
        } else if (type.equals(InferredType.DOUBLE_VALUE)) {
            addImport(file, DoubleValue.getDescriptor().getFile());
        }
    }

    private void addImport(FileDescriptorProto.Builder file, FileDescriptor imported) {
        if (!file.getName().equals(imported.getName())
                && !file.getDependencyList().contains(imported.getName())) {
            file.addDependency(imported.getName());
            files.putIfAbsent(imported.getName(), imported.toProto().toBuilder());
        }
    }

    /** Gives a stored field a wider type. */
    public void widen(FieldDescriptor field, InferredType type) {
        FileDescriptorProto.Builder file = file(field.getFile());
        if (type.isMap()) {
            if (type.cardinality() == Cardinality.TEXT_MAP) {
                setType(file, field(field.getMessageType().findFieldByNumber(1)), "string", false);
            }
            if (!type.item().equals(InferredType.of(field).item())) {
                setType(file, field(StoredFields.item(field)), type.item(), false);
            }
            return;
        }
        if (field.isMapField()) {
            DescriptorProto.Builder owner =
                    message("." + field.getContainingType().getFullName());
            owner.removeNestedType(owner.getNestedTypeList().stream()
                    .map(DescriptorProto::getName)
                    .toList()
                    .indexOf(field.getMessageType().getName()));
        }
        setType(file, field(field), type.item(), type.cardinality() == Cardinality.LIST);
        setOptions(
                field(field),
                field(field).getOptions().toBuilder().clearPacked().build());
        if (!type.item().matches("int64|string")) {
            dropMergeKeys(field);
        }
    }

    public void markSecret(FieldDescriptor field) {
        set(field, RulesProto.secret, true);
        if (!field.isRepeated()) {
            dropMergeKeys(field);
        }
    }

    /** Switches off the merge key of a field, and those that name it. */
    private void dropMergeKeys(FieldDescriptor field) {
        setMergeKeys(field, "", true);
    }

    /** Replaces the merge keys that name a field, and perhaps that of the field itself. */
    private void setMergeKeys(FieldDescriptor field, String name, boolean includesOwn) {
        stored.mergeKeys().forEach((list, key) -> {
            int dot = list.lastIndexOf('.');
            message("." + list.substring(0, dot)).getFieldBuilderList().stream()
                    .filter(each -> each.getName().equals(list.substring(dot + 1)))
                    .filter(each -> (includesOwn && list.equals(field.getFullName()))
                            || (each.getTypeName() + "." + key).equals("." + field.getFullName()))
                    .forEach(each -> set(each, RulesProto.mergeKey, name));
        });
    }

    /** Makes the proto name of a field its JSON name too, in place of the default one. */
    public void stateJsonName(FieldDescriptor field) {
        field(field).setJsonName(field.getName());
    }

    /** Renames a field that is not the key of a container. Its number and its stated JSON name stay. */
    public void rename(FieldDescriptor field, String name) {
        setMergeKeys(field, name, false);
        newNames.put(field, name);
    }

    /** Returns the names of a message's fields, with the added ones and the new names of renamed ones. */
    public Stream<String> fieldNames(Descriptor type) {
        return Stream.concat(
                message("." + type.getFullName()).getFieldList().stream().map(FieldDescriptorProto::getName),
                type.getFields().stream().flatMap(field -> Stream.ofNullable(newNames.get(field))));
    }

    private void applyName(FieldDescriptor field, String name) {
        String owner = "." + field.getContainingType().getFullName();
        FieldDescriptorProto.Builder renamed = field(field).setName(name);
        if (renamed.getProto3Optional()) {
            message(owner).getOneofDeclBuilder(renamed.getOneofIndex()).setName(oneofFor(name));
        }
        if (field.isMapField()) {
            String entry = InferredNames.pascal(name) + "Entry";
            message("." + field.getMessageType().getFullName()).setName(entry);
            renamed.setTypeName(owner + "." + entry);
        }
    }

    /** Renames the only key field of a message, in all its containers. */
    public void renameKey(FieldDescriptor key, String name) {
        field(key).setName(name);
        ChildNode older = ChildNode.newBuilder().setKey(key.getName()).build();
        messages.values().stream()
                .flatMap(message -> message.getFieldBuilderList().stream())
                .filter(each ->
                        each.getTypeName().equals("." + key.getContainingType().getFullName())
                                && each.getOptions()
                                        .getUnknownFields()
                                        .getField(Options.CHILD_NODE_FIELD_NUMBER)
                                        .getLengthDelimitedList()
                                        .contains(older.toByteString()))
                .forEach(each -> set(
                        each,
                        Options.childNode,
                        ChildNode.newBuilder().setKey(name).build()));
    }

    public void spellPlainly(FileDescriptor file) {
        file(file)
                .getOptionsBuilder()
                .mergeUnknownFields(byNumber(FileOptions.newBuilder()
                                .setExtension(Options.plainSpelling, true)
                                .build())
                        .getUnknownFields());
    }

    public <T> void set(FieldDescriptor field, ExtensionLite<FieldOptions, T> option, T value) {
        set(field(field), option, value);
    }

    private static <T> void set(FieldDescriptorProto.Builder field, ExtensionLite<FieldOptions, T> option, T value) {
        setOptions(
                field,
                optionsWithout(field, option.getNumber())
                        .setExtension(option, value)
                        .build());
    }

    private static FieldOptions.Builder optionsWithout(FieldDescriptorProto.Builder field, int option) {
        UnknownFieldSet others = field.getOptions().getUnknownFields().toBuilder()
                .clearField(option)
                .build();
        return field.getOptions().toBuilder().setUnknownFields(others);
    }

    private static void setOptions(FieldDescriptorProto.Builder field, FieldOptions options) {
        field.clearOptions();
        if (options.getSerializedSize() > 0) {
            field.setOptions((FieldOptions) byNumber(options));
        }
    }

    /** Returns options as a stored schema has them. */
    private static Message byNumber(Message options) {
        try {
            return options.getParserForType().parseFrom(options.toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }

    private FileDescriptorProto.Builder file(FileDescriptor file) {
        return Objects.requireNonNull(files.get(file.getName()));
    }

    private DescriptorProto.Builder message(String name) {
        return Objects.requireNonNull(messages.get(name));
    }

    private FieldDescriptorProto.Builder field(FieldDescriptor field) {
        return message("." + field.getContainingType().getFullName()).getFieldBuilder(field.getIndex());
    }
}
