package io.revtree.internal.proto.extension;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.options.Options;
import io.revtree.options.RulesProto;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The check that a step is an extension. It lists what is allowed, so a later option of the schema needs an admin until it is added here. Used once. */
final class ExtensionCheck {

    /** Ansible's own variables run commands on its controller. The pattern covers {@code ansible_x}, {@code ansibleX} and {@code _Ansible-x}. */
    private static final Pattern OF_ANSIBLE = Pattern.compile("(?s)[\\W_]*(?i:ansible)[^a-z].*");

    /** The options that concern nothing but the values of their own field. */
    private static final Set<Integer> FIELD_OPTIONS = Set.of(
            RulesProto.SECRET_FIELD_NUMBER,
            RulesProto.MERGE_KEY_FIELD_NUMBER,
            Options.NOT_SECRET_FIELD_NUMBER,
            Options.UNQUOTED_FIELD_NUMBER,
            FieldOptions.PACKED_FIELD_NUMBER,
            FieldOptions.DEBUG_REDACT_FIELD_NUMBER,
            FieldOptions.FEATURES_FIELD_NUMBER);

    private final SchemaStep step;
    private final TreeSchema older;
    private final TreeSchema newer;
    private final List<String> obstacles = new ArrayList<>();

    ExtensionCheck(SchemaStep step) {
        this.step = step;
        this.older = step.older();
        this.newer = step.newer();
    }

    @Nullable
    String firstObstacle() {
        if (!older.migrations().equals(newer.migrations())) {
            return "is a migration";
        } else if (!older.root().fullName().equals(newer.root().fullName())) {
            return "changes the root";
        } else if (older.sealingKey() == null
                && newer.secretFields().size() > older.secretFields().size()) {
            return "adds a secret to a tree that has no key";
        }
        obstacles.addAll(KeptDeclarations.obstacles(older, newer));
        if (obstacles.isEmpty()) {
            step.newFields().forEach(this::checkField);
            step.newValues().forEach(this::checkValue);
            checkMessages();
            checkInheritance();
        }
        if (!older.required().equals(newer.required())) {
            obstacles.add("requires a feature that would stop older programs");
        }
        return obstacles.isEmpty() ? null : obstacles.get(0);
    }

    private void checkField(FieldDescriptor field) {
        if (KeptDeclarations.isOfLibrary(field.getFile().getName())) {
            return;
        }
        String adds = "adds " + field.getFullName();
        if (OF_ANSIBLE.matcher(field.getName()).matches()
                || OF_ANSIBLE.matcher(field.getJsonName()).matches()) {
            obstacles.add(adds + ", which is named like a variable of Ansible itself");
        } else if (newer.types.childFields().contains(field)) {
            obstacles.add(adds + ", which holds nodes");
        } else if (field.isRequired()
                || !hasOnly(FIELD_OPTIONS, newer.types.declared(field).getOptions())) {
            obstacles.add(adds + " with a rule or an option");
        } else if (!step.isNew(field.getContainingType())) {
            checkOtherNodes(field, adds);
        }
    }

    /** Refuses a field of a stored message that would show in the nodes that do not set it. */
    private void checkOtherNodes(FieldDescriptor field, String adds) {
        Descriptor owner = field.getContainingType();
        Set<String> names = Set.copyOf(List.of(field.getName(), field.getJsonName()));
        if (field.isRepeated() ? !FileForm.hasPlainSpelling(field.getFile()) : !field.hasPresence()) {
            obstacles.add(adds
                    + (field.isRepeated()
                            ? ", which every device would get as an empty list or map, since its file lacks plain_spelling"
                            : " without optional, so that every device would get its default"));
        } else if (FileForm.content(owner) != null || FileForm.items(owner) != null) {
            obstacles.add(adds + " to a message whose files are maps or lists");
        } else if (owner.getFields().stream()
                .anyMatch(other -> !step.isNew(other)
                        && (names.contains(other.getName()) || names.contains(other.getJsonName())))) {
            obstacles.add(adds + ", which is spelled like a stored field");
        }
    }

    private void checkValue(EnumValueDescriptor value) {
        if (value.getType().getOptions().getAllowAlias()
                && value.getType().getValues().stream()
                        .anyMatch(other -> !other.equals(value) && other.getNumber() == value.getNumber())) {
            obstacles.add("adds the alias " + value.getFullName());
        }
    }

    /** A message that no new field holds could be the content of a stored Any, which devices would then get in another form. */
    private void checkMessages() {
        Set<String> held = new HashSet<>();
        Deque<FieldDescriptor> open = new ArrayDeque<>(step.newFields());
        open.removeIf(field -> step.isNew(field.getContainingType()));
        while (!open.isEmpty()) {
            SchemaStep.messageOf(open.remove())
                    .filter(type -> step.isNew(type) && held.add(type.getFullName()))
                    .forEach(type -> open.addAll(type.getFields()));
        }
        Map<String, DescriptorProto> known = SchemaFiles.messages(older.files());
        SchemaFiles.messages(newer.files().toBuilder()
                        .clearFile()
                        .addAllFile(newer.files().getFileList().stream()
                                .filter(file -> !KeptDeclarations.isOfLibrary(file.getName()))
                                .toList())
                        .build())
                .forEach((name, type) -> {
                    if (known.containsKey(name)) {
                        return;
                    } else if (!held.contains(name)) {
                        obstacles.add("adds " + name + ", which no new field holds");
                    } else if (type.getExtensionCount() > 0
                            || !hasOnly(Set.of(MessageOptions.MAP_ENTRY_FIELD_NUMBER), type.getOptions())) {
                        obstacles.add("adds " + name + " with a rule or an option");
                    }
                });
        step.newFields().stream()
                .flatMap(field -> Stream.ofNullable(field.getContainingOneof()))
                .filter(oneof -> oneof.toProto().hasOptions())
                .forEach(oneof -> obstacles.add("adds " + oneof.getFullName() + " with a rule or an option"));
    }

    /** The layers may have values in a stored field, which all their heirs would get at once. */
    private void checkInheritance() {
        newer.inheritance().pairs().stream()
                .filter(pair -> step.isNew(pair.heir()) && !step.isNew(pair.layer()))
                .forEach(pair -> obstacles.add(
                        "adds " + pair.heir().getFullName() + ", which would inherit the stored values of "
                                + pair.layer().getFullName()));
    }

    private static boolean hasOnly(Set<Integer> numbers, Message options) {
        try {
            return numbers.containsAll(
                    UnknownFieldSet.parseFrom(options.toByteString()).asMap().keySet());
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }
}
