package io.revtree.internal.tree.walk;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.Node;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a schema that have one option, and the search for their values in a node, at any depth. The search
 * enters only fields that can lead to one of them. Thread-safe.
 */
public final class MarkedFields {

    private static final String ANY = "google.protobuf.Any";

    /**
     * A set value, an element of a list or a value of a map.
     *
     * @param field the marked field
     * @param text the value as a key would be written, without escapes
     */
    public record Value(FieldPath path, FieldDescriptor field, String text) {}

    private final NodeType root;
    private final Set<String> names;
    private final Map<Descriptor, List<FieldDescriptor>> searched = new ConcurrentHashMap<>();

    /** @param names the full names of the fields */
    public MarkedFields(NodeType root, Set<String> names) {
        this.root = root;
        this.names = Set.copyOf(names);
    }

    /** Returns whether nodes of a type can have such values, perhaps only in an Any. */
    public boolean canBeIn(NodeType type) {
        if (!names.isEmpty()) {
            for (FieldDescriptor field : searched(type.descriptor())) {
                if (isOwn(type, field)) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Returns the full names of the marked fields that nodes of a type can have.
     *
     * @param isAnyIncluded true to count all of them for a type that has an Any
     */
    public Set<String> namesIn(NodeType type, boolean isAnyIncluded) {
        Set<String> found = new HashSet<>();
        for (FieldDescriptor field : reachable(type.descriptor().getFields(), own -> isOwn(type, own))) {
            if (names.contains(field.getFullName())) {
                found.add(field.getFullName());
            } else if (isAnyIncluded && isInAny(field)) {
                return names;
            }
        }
        return found;
    }

    /** Returns the values in the own fields of a node; none for null. */
    @SuppressWarnings("MixedMutabilityReturnType") // callers only read it; a wrapper would cost an allocation per node
    public List<Value> in(@Nullable Node node) {
        if (node == null || names.isEmpty()) {
            return List.of();
        }
        List<Value> values = new ArrayList<>(2);
        for (FieldDescriptor field : searched(node.type().descriptor())) {
            if (isOwn(node.type(), field) && !addText(node, field, values)) {
                values.clear();
                addAll(node.message(), FieldPath.NODE, 0, values);
                break;
            }
        }
        return values;
    }

    /**
     * Adds the value of a single string from the encoded fields, so that an import does not parse and keep a message for each node.
     * Returns false if the field needs the message.
     */
    private static boolean addText(Node node, FieldDescriptor field, List<Value> values) {
        if (field.getType() != FieldDescriptor.Type.STRING
                || field.isRepeated()
                || field.getRealContainingOneof() != null
                || isInAny(field)) {
            return false;
        }
        String text = node.text(field.getNumber());
        if (text != null && (!text.isEmpty() || field.hasPresence())) {
            values.add(new Value(new FieldPath(List.of(new FieldPath.Name(field.getName()))), field, text));
        }
        return true;
    }

    /** Returns whether a change leaves all values of the node as they are; false in doubt. */
    public boolean areKept(NodePair pair) {
        Node before = pair.before();
        Node after = pair.after();
        if (before == null || after == null) {
            return !canBeIn(pair.place().type());
        }
        if (names.isEmpty() || before.ownEquals(after)) {
            return true;
        }
        for (FieldDescriptor field : searched(after.type().descriptor())) {
            if (!before.fieldEquals(after, field.getNumber())) {
                return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                        && in(before).equals(in(after));
            }
        }
        return true;
    }

    private void addAll(Message message, FieldPath path, int anyDepth, List<Value> values) {
        Descriptor type = message.getDescriptorForType();
        if (type.getFullName().equals(ANY)) {
            String url = (String) message.getField(type.findFieldByNumber(1));
            ByteString bytes = (ByteString) message.getField(type.findFieldByNumber(2));
            Message content = root.codec().unpack(root.descriptor(), url, bytes, anyDepth);
            if (content != null) {
                boolean isInline = JsonCodec.hasFieldsAsMembers(content.getDescriptorForType());
                addAll(
                        content,
                        isInline ? path : path.with(new FieldPath.Name("value")),
                        Math.max(1, anyDepth),
                        values);
            }
            return;
        }
        int depth = anyDepth == 0 ? 0 : anyDepth + 1;
        for (FieldDescriptor field : searched(type)) {
            int count = field.isRepeated() ? message.getRepeatedFieldCount(field) : message.hasField(field) ? 1 : 0;
            FieldPath whole = count == 0 ? path : path.with(new FieldPath.Name(field.getName()));
            for (int i = 0; i < count; i++) {
                if (!field.isRepeated()) {
                    add(field, field, message.getField(field), whole, depth, values);
                } else if (field.isMapField()) {
                    Message entry = (Message) message.getRepeatedField(field, i);
                    FieldDescriptor key = entry.getDescriptorForType().findFieldByNumber(1);
                    FieldDescriptor held = entry.getDescriptorForType().findFieldByNumber(2);
                    FieldPath at = whole.with(new FieldPath.Key(text(key, entry.getField(key))));
                    add(field, held, entry.getField(held), at, depth, values);
                } else {
                    FieldPath at = whole.with(new FieldPath.Index(i));
                    add(field, field, message.getRepeatedField(field, i), at, depth, values);
                }
            }
        }
    }

    /** @param held the field that gives the value its type: {@code field}, or that of a map's entries */
    private void add(
            FieldDescriptor field,
            FieldDescriptor held,
            Object value,
            FieldPath path,
            int anyDepth,
            List<Value> values) {
        if (value instanceof Message message) {
            addAll(message, path, anyDepth, values);
        } else {
            values.add(new Value(path, field, text(held, value)));
        }
    }

    /** Returns a value as a key would be written, without escapes. */
    public static String text(FieldDescriptor field, Object value) {
        return switch (field.getType()) {
            case UINT32, FIXED32 -> Integer.toUnsignedString((Integer) value);
            case UINT64, FIXED64 -> Long.toUnsignedString((Long) value);
            case BYTES -> ((ByteString) value).toString(StandardCharsets.ISO_8859_1);
            case ENUM -> {
                int number = ((EnumValueDescriptor) value).getNumber();
                EnumValueDescriptor known = field.getEnumType().findValueByNumber(number);
                yield known == null ? Integer.toString(number) : known.getName();
            }
            default -> value.toString();
        };
    }

    /** Returns the fields of a message that are marked, or can lead to a marked one. */
    public List<FieldDescriptor> searched(Descriptor type) {
        List<FieldDescriptor> known = searched.get(type);
        return known != null
                ? known
                : searched.computeIfAbsent(
                        type,
                        absent -> type.getFields().stream()
                                .filter(field -> reachable(List.of(field), any -> true).stream()
                                        .anyMatch(below -> names.contains(below.getFullName()) || isInAny(below)))
                                .toList());
    }

    /** Returns some fields and all those of the messages below them. */
    private static List<FieldDescriptor> reachable(List<FieldDescriptor> first, Predicate<FieldDescriptor> isIncluded) {
        List<FieldDescriptor> fields =
                new ArrayList<>(first.stream().filter(isIncluded).toList());
        Set<Descriptor> seen = new HashSet<>();
        for (int i = 0; i < fields.size(); i++) {
            FieldDescriptor field = fields.get(i);
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && seen.add(field.getMessageType())) {
                fields.addAll(field.getMessageType().getFields());
            }
        }
        return fields;
    }

    private static boolean isInAny(FieldDescriptor field) {
        return field.getContainingType().getFullName().equals(ANY);
    }

    private static boolean isOwn(NodeType type, FieldDescriptor field) {
        return type.child(field.getNumber()) == null;
    }
}
