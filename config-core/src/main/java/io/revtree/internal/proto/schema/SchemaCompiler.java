package io.revtree.internal.proto.schema;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.MergePolicy;
import io.revtree.internal.proto.descriptor.Annotations;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import io.revtree.internal.proto.key.KeyKind;
import io.revtree.internal.proto.key.KeyShape;
import io.revtree.internal.proto.wire.FieldRole;
import io.revtree.internal.proto.wire.Shapes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compiler from descriptors and annotations to node types. It collects all problems instead of stopping at the first
 * one. Used once.
 */
final class SchemaCompiler {

    /** The annotations of a field: its key fields, or null if it is not a child, and its access. */
    private record Note(@Nullable List<String> key, FieldRole role) {}

    private static final Note NOTHING = new Note(null, FieldRole.OWN);

    static final Set<String> ONE_VALUE =
            Set.of("google.protobuf.Any", "google.protobuf.Duration", "google.protobuf.Timestamp");

    private final Map<String, Note> notes = new HashMap<>();
    private final Map<String, DescriptorProto> messages;
    private final Map<String, NodeType> types = new HashMap<>();
    private final Deque<NodeType> incomplete = new ArrayDeque<>();
    private final Set<String> problems;
    private final Shapes shapes = new Shapes(this::role, this::isAtomic);

    /** Creates a compiler that reads annotations from {@code files} and adds problems to {@code problems}. */
    SchemaCompiler(FileDescriptorSet files, Set<String> problems) {
        this.messages = SchemaFiles.messages(files);
        this.problems = problems;
        messages.forEach((name, message) -> message.getFieldList().stream()
                .filter(FieldDescriptorProto::hasOptions)
                .forEach(field -> note(name + "." + field.getName(), field)));
    }

    private void note(String name, FieldDescriptorProto field) {
        long access = Annotations.access(field);
        FieldRole role = Annotations.role(access);
        if (role == null) {
            problems.add("%s: its access is %s, but only 0 (CONFIG), 1 (READ_ONLY) and 2 (REAL_TIME) are defined"
                    .formatted(name, access));
        }
        notes.put(name, new Note(Annotations.childKey(field), role == null ? FieldRole.OWN : role));
    }

    private Note note(FieldDescriptor field) {
        return notes.getOrDefault(field.getFullName(), NOTHING);
    }

    /** Returns the type of the root, with those of all nodes that can be below it. */
    NodeType compile(Message prototype) {
        NodeType root = type(prototype);
        while (!incomplete.isEmpty()) {
            NodeType type = incomplete.remove();
            List<ChildField> children = new ArrayList<>();
            for (FieldDescriptor field : type.descriptor().getFields()) {
                List<String> key = note(field).key();
                if (key != null && role(field) == FieldRole.CHILD && isSound(field, key)) {
                    Message.Builder owner = type.defaultInstance().newBuilderForType();
                    Message empty = owner.newBuilderForField(field).getDefaultInstanceForType();
                    children.add(new ChildField(field, keyShape(field, key), type(empty)));
                }
            }
            type.complete(children);
        }
        return root;
    }

    private NodeType type(Message empty) {
        Descriptor descriptor = empty.getDescriptorForType();
        NodeType known = types.get(descriptor.getFullName());
        if (known != null) {
            return known;
        }
        NodeType type = new NodeType(empty, shapes.node(descriptor), isAtomic(descriptor));
        types.put(descriptor.getFullName(), type);
        incomplete.add(type);
        return type;
    }

    /**
     * Returns whether the fields of a type are one value, because it is annotated so or is one of a few well-known
     * types.
     */
    private boolean isAtomic(Descriptor type) {
        if (ONE_VALUE.contains(type.getFullName())) {
            return true;
        }
        DescriptorProto proto = messages.get(type.getFullName());
        long merge = proto == null ? 0 : Annotations.merge(proto);
        MergePolicy policy = Annotations.policy(merge);
        if (policy == null) {
            problems.add("%s: its merge is %s, but only 0 (FIELDS) and 1 (ATOMIC) are defined"
                    .formatted(type.getFullName(), merge));
        }
        return policy == MergePolicy.ATOMIC;
    }

    /** Returns the role of a field in a node. A real-time field is never a child. */
    private FieldRole role(FieldDescriptor field) {
        Note note = note(field);
        return note.key() != null && note.role() != FieldRole.REAL_TIME ? FieldRole.CHILD : note.role();
    }

    private boolean isSound(FieldDescriptor field, List<String> key) {
        String place = field.getFullName();
        int before = problems.size();
        if (field.isMapField()) {
            problems.add("%s: a child cannot be in a map; make it a repeated message whose key is one of its fields"
                    .formatted(place));
        } else if (field.getType() == FieldDescriptor.Type.GROUP) {
            problems.add("%s: a child cannot be a group; make it an ordinary message field".formatted(place));
        } else if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            problems.add("%s: a child must be a message, but this is a %s; remove its child annotation"
                    .formatted(place, typeName(field)));
        } else if (field.getRealContainingOneof() != null) {
            problems.add("%s: a child cannot be in oneof %s; move it out of the oneof"
                    .formatted(place, field.getRealContainingOneof().getName()));
        } else if (!field.isRepeated() && !key.isEmpty()) {
            problems.add("%s: a single child has no key; remove key %s or make the field repeated"
                    .formatted(place, String.join(",", key)));
        } else {
            checkKey(field, key);
        }
        return problems.size() == before;
    }

    private void checkKey(FieldDescriptor field, List<String> key) {
        String place = field.getFullName();
        Descriptor type = field.getMessageType();
        if (new HashSet<>(key).size() < key.size()) {
            problems.add("%s: key %s names a field twice; name it once".formatted(place, String.join(",", key)));
        }
        for (String name : key) {
            FieldDescriptor part = type.findFieldByName(name);
            if (part == null) {
                problems.add("%s: its key %s is not a field of %s; possible keys: %s"
                        .formatted(place, name, type.getFullName(), possibleKeys(type)));
            } else if (!canBeKey(part)) {
                problems.add("%s: its key %s is %s, which cannot be a key; possible keys of %s: %s"
                        .formatted(place, name, described(part), type.getFullName(), possibleKeys(type)));
            }
        }
    }

    private boolean canBeKey(FieldDescriptor field) {
        return !field.isRepeated() && KeyKind.of(field) != null && note(field).role() != FieldRole.REAL_TIME;
    }

    private String possibleKeys(Descriptor type) {
        String possible = type.getFields().stream()
                .filter(this::canBeKey)
                .map(FieldDescriptor::getName)
                .collect(Collectors.joining(", "));
        return possible.isEmpty() ? "none" : possible;
    }

    private String described(FieldDescriptor field) {
        String kind = field.isMapField() ? "a map" : (field.isRepeated() ? "a repeated " : "a ") + typeName(field);
        return note(field).role() == FieldRole.REAL_TIME ? kind + " with access REAL_TIME" : kind;
    }

    private static String typeName(FieldDescriptor field) {
        return field.getType().name().toLowerCase(Locale.ROOT);
    }

    private static KeyShape keyShape(FieldDescriptor field, List<String> key) {
        return key.isEmpty()
                ? KeyShape.POSITION
                : KeyShape.of(key.stream()
                        .map(field.getMessageType()::findFieldByName)
                        .toList());
    }
}
