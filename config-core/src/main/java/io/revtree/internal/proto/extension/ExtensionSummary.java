package io.revtree.internal.proto.extension;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.SchemaChange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An extension in words, for a reviewer who knows the variables and not protobuf. A variable has one line, even if a host and its layers each
 * get a field for it:
 *
 * <pre>+ new field smtp in Group, Host: {port: int32, password: secret string}</pre>
 */
final class ExtensionSummary {

    /** A new field, apart from its message. */
    private record Variable(String name, String type) {}

    private final SchemaStep step;

    /** The new messages that the current line has spelled out. They can be recursive, or shared. */
    private final Set<Descriptor> spelled = new HashSet<>();

    private ExtensionSummary(SchemaStep step) {
        this.step = step;
    }

    static List<SchemaChange> of(SchemaStep step) {
        Map<Variable, List<String>> owners = new LinkedHashMap<>();
        for (FieldDescriptor field : step.newFields()) {
            if (!step.isNew(field.getContainingType())) {
                owners.computeIfAbsent(
                                new Variable(field.getName(), new ExtensionSummary(step).typeOf(field)),
                                first -> new ArrayList<>())
                        .add(field.getContainingType().getName());
            }
        }
        Set<String> storedEnums = SchemaStep.enumsOf(step.older()).keySet();
        return Stream.concat(
                        owners.entrySet().stream()
                                .map(each -> "+ new field %s in %s: %s"
                                        .formatted(
                                                each.getKey().name,
                                                each.getValue().stream()
                                                        .sorted()
                                                        .collect(Collectors.joining(", ")),
                                                each.getKey().type)),
                        step.newValues().stream()
                                .filter(value ->
                                        storedEnums.contains(value.getType().getFullName()))
                                .map(value -> "+ new value %s in %s"
                                        .formatted(
                                                value.getName(), value.getType().getName())))
                .sorted()
                .map(line -> new SchemaChange(line, false))
                .toList();
    }

    private String typeOf(FieldDescriptor field) {
        return (step.newer().secretFields().contains(field.getFullName()) ? "secret " : "")
                + (field.isMapField()
                        ? "map of " + itemOf(field.getMessageType().findFieldByNumber(2))
                        : (field.isRepeated() ? "list of " : "") + itemOf(field));
    }

    private String itemOf(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> membersOf(field.getMessageType());
            case ENUM -> field.getEnumType().getName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    private String membersOf(Descriptor type) {
        if (type.getFile().getName().equals("google/protobuf/struct.proto")) {
            return "free JSON";
        } else if (!step.isNew(type)
                || KeptDeclarations.isOfLibrary(type.getFile().getName())
                || !spelled.add(type)) {
            return type.getName();
        }
        List<String> members = new ArrayList<>();
        for (FieldDescriptor member : type.getFields()) {
            members.add(member.getName() + ": " + typeOf(member));
        }
        return "{" + String.join(", ", members) + "}";
    }
}
