package io.revtree.internal.history.log;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.internal.proto.wire.Fields;
import io.revtree.internal.tree.node.Node;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The fields of one version of a node whose commit a {@link Blame} has not found yet. A list or map is one field.
 *
 * @param blame receives the commit of each field
 */
record OpenFields(Node node, SortedSet<String> names, Map<String, Commit> blame) implements Blame.Open {

    /** Returns all fields of a node. */
    static OpenFields of(Node node, Map<String, Commit> blame) {
        return new OpenFields(node, fields(node), blame);
    }

    @Override
    public boolean isEmpty() {
        return names.isEmpty();
    }

    @Override
    public OpenFields takeSame(Node before) {
        List<String> changed = changed(before, node);
        SortedSet<String> same = new TreeSet<>(names);
        same.removeIf(field -> changed.stream().anyMatch(other -> within(other, field) || within(field, other)));
        names.removeAll(same);
        return new OpenFields(before, same, blame);
    }

    @Override
    public void assign(Commit commit) {
        names.forEach(field -> blame.put(field, commit));
    }

    /**
     * Returns the fields that are set, including those that the schema does not know. Fields of sub-messages are listed
     * one by one.
     */
    private static SortedSet<String> fields(Node node) {
        SortedSet<String> fields = new TreeSet<>();
        addFields(node.message(), "", fields);
        for (String field : changed(null, node)) {
            if (fields.stream().noneMatch(known -> within(known, field))) {
                fields.add(field);
            }
        }
        return fields;
    }

    private static void addFields(Message message, String prefix, SortedSet<String> fields) {
        message.getAllFields().forEach((field, value) -> {
            boolean further = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && !field.isRepeated();
            if (further && !((Message) value).getAllFields().isEmpty()) {
                addFields((Message) value, prefix + field.getName() + ".", fields);
            } else {
                fields.add(prefix + field.getName());
            }
        });
    }

    private static List<String> changed(@Nullable Node before, Node after) {
        return Fields.changedPaths(after.type().shape(), before == null ? new byte[0] : before.own(), after.own());
    }

    /**
     * Returns whether a field is the other one or lies below it. A sub-message that was added or removed is named as a
     * whole.
     */
    private static boolean within(String field, String other) {
        return field.startsWith(other) && (field.length() == other.length() || field.charAt(other.length()) == '.');
    }
}
