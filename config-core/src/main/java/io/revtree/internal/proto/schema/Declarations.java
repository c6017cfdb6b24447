package io.revtree.internal.proto.schema;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.MergePolicy;
import io.revtree.internal.proto.descriptor.Annotations;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import io.revtree.internal.proto.option.OwnerOptions;
import io.revtree.internal.proto.option.SchemaTypes;
import io.revtree.internal.proto.wire.FieldRole;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a schema that a program declares in code instead of by annotations.
 *
 * @param children key fields of the children by the full name of the field; an empty list for a single child or a
 *     container without keys
 * @param roles access to a field by its full name
 * @param merges merge policy by the full name of the message type
 * @param options the options of the tree's owner
 * @param marksSensitive whether the {@link SensitiveFields} are secrets
 * @param replacesKey whether the sealing key of the options also holds for a tree that has another one
 */
public record Declarations(
        Map<String, List<String>> children,
        Map<String, FieldRole> roles,
        Map<String, MergePolicy> merges,
        OwnerOptions options,
        boolean marksSensitive,
        boolean replacesKey) {

    /** No declarations: the annotations alone count. */
    public static final Declarations NONE = new Declarations(Map.of(), Map.of(), Map.of());

    /** Copies the maps. */
    public Declarations {
        children = Map.copyOf(children);
        roles = Map.copyOf(roles);
        merges = Map.copyOf(merges);
    }

    /** Creates declarations without options of the owner. */
    public Declarations(
            Map<String, List<String>> children, Map<String, FieldRole> roles, Map<String, MergePolicy> merges) {
        this(children, roles, merges, OwnerOptions.NONE, false, false);
    }

    /** Returns the owner's options of a schema whose files state some. */
    OwnerOptions over(OwnerOptions annotated, SchemaTypes types) {
        String root = types.root().getFullName();
        OwnerOptions stated =
                annotated.overlaidBy(options.withImpliedSwitch(root)).withImpliedSwitch(root);
        return marksSensitive ? SensitiveFields.marked(types, stated) : stated;
    }

    /**
     * Returns the children that an older version of some files declares and a newer one does not. Fields are matched by
     * number, so that they and their keys can have new names.
     */
    static Declarations missingChildren(
            FileDescriptorSet older, FileDescriptorSet newer, UnaryOperator<String> renamed) {
        Map<String, DescriptorProto> before = SchemaFiles.messages(older);
        Map<String, DescriptorProto> after = SchemaFiles.messages(newer);
        Map<String, List<String>> children = new HashMap<>();
        before.forEach((old, message) -> {
            String name = after.containsKey(old) ? old : renamed.apply(old);
            DescriptorProto now = after.get(name);
            for (FieldDescriptorProto field : message.getFieldList()) {
                FieldDescriptorProto same = now == null ? null : field(now, field.getNumber());
                List<String> key = Annotations.childKey(field);
                if (key != null && same != null && Annotations.childKey(same) == null) {
                    DescriptorProto type = before.get(typeName(field));
                    DescriptorProto typeNow = after.get(typeName(same));
                    children.put(
                            name + "." + same.getName(),
                            key.stream()
                                    .map(part -> renamed(part, type, typeNow))
                                    .toList());
                }
            }
        });
        return new Declarations(children, Map.of(), Map.of());
    }

    private static String typeName(FieldDescriptorProto field) {
        return field.getTypeName().replaceFirst("^\\.", "");
    }

    private static @Nullable FieldDescriptorProto field(DescriptorProto message, int number) {
        return message.getFieldList().stream()
                .filter(field -> field.getNumber() == number)
                .findFirst()
                .orElse(null);
    }

    /** Returns the name that a field of one message has in another version of it; the same name if it is not there. */
    private static String renamed(String name, @Nullable DescriptorProto before, @Nullable DescriptorProto after) {
        if (before == null || after == null) {
            return name;
        }
        return before.getFieldList().stream()
                .filter(field -> field.getName().equals(name))
                .map(field -> field(after, field.getNumber()))
                .filter(Objects::nonNull)
                .map(FieldDescriptorProto::getName)
                .findFirst()
                .orElse(name);
    }

    /**
     * Returns the files with the declarations as annotations, and adds to {@code problems} the names that are not in
     * any file.
     *
     * @param further the files of types for an Any, in which no child and no access can be declared
     */
    FileDescriptorSet addTo(FileDescriptorSet files, FileDescriptorSet further, List<String> problems) {
        Set<String> left = new HashSet<>(children.keySet());
        left.addAll(roles.keySet());
        left.addAll(merges.keySet());
        FileDescriptorSet annotated = annotate(files, left);
        if (!left.isEmpty()) {
            Set<String> inAny = SchemaFiles.messages(further).keySet();
            left.removeIf(name -> merges.containsKey(name) && inAny.contains(name));
        }
        left.stream().sorted().map(name -> name + ": " + problem(name, further)).forEach(problems::add);
        return annotated;
    }

    /** Returns the files of types for an Any with the merge policies as annotations; deep merges read them there. */
    FileDescriptorSet addPoliciesTo(FileDescriptorSet further) {
        return merges.isEmpty()
                ? further
                : new Declarations(Map.of(), Map.of(), merges).annotate(further, new HashSet<>());
    }

    private FileDescriptorSet annotate(FileDescriptorSet files, Set<String> left) {
        FileDescriptorSet.Builder annotated = files.toBuilder();
        for (FileDescriptorProto.Builder file : annotated.getFileBuilderList()) {
            String prefix = file.getPackage().isEmpty() ? "" : file.getPackage() + ".";
            file.getMessageTypeBuilderList().forEach(message -> annotate(message, prefix, left));
        }
        return annotated.build();
    }

    private static String problem(String name, FileDescriptorSet further) {
        Map<String, DescriptorProto> messages = SchemaFiles.messages(further);
        int dot = name.lastIndexOf('.');
        DescriptorProto owner = dot < 0 ? null : messages.get(name.substring(0, dot));
        boolean exists = messages.containsKey(name)
                || (owner != null
                        && owner.getFieldList().stream()
                                .anyMatch(field -> field.getName().equals(name.substring(dot + 1))));
        return exists
                ? "it is not reachable from the root and can only stand in an Any, which has no nodes; leave its"
                        + " declaration out, or give a list a merge key instead"
                : "declared, but no field or message of the schema's files has this name";
    }

    private void annotate(DescriptorProto.Builder message, String prefix, Set<String> left) {
        String messageName = prefix + message.getName();
        MergePolicy merge = merges.get(messageName);
        if (merge != null) {
            Annotations.declareMerge(message, merge);
            left.remove(messageName);
        }
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            String fieldName = messageName + "." + field.getName();
            List<String> key = children.get(fieldName);
            if (key != null) {
                Annotations.declareChild(field, key);
                left.remove(fieldName);
            }
            FieldRole role = roles.get(fieldName);
            if (role != null) {
                Annotations.declareRole(field, role);
                left.remove(fieldName);
            }
        }
        message.getNestedTypeBuilderList().forEach(nested -> annotate(nested, messageName + ".", left));
    }
}
