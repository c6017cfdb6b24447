package io.revtree.repository;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.history.CommitObject;
import io.revtree.history.Commits;
import io.revtree.tree.Node;
import io.revtree.tree.Tree;
import io.revtree.wire.Fields;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the commit that last set each own field of a node, by walking back through history until all are found. A merge
 * commit did not set a field that one of its parents has with the same value; if both have it, the first parent is
 * followed. For a change by a pruned commit, the first commit after it that is kept is named.
 */
public final class Blame {

    private final Repository repository;
    private final ConfigPath path;
    private final boolean isFirstParent;

    /**
     * Creates the blame of a node.
     *
     * @param isFirstParent whether only first parents are followed, so that a merge is named for the values it brought
     */
    public Blame(Repository repository, ConfigPath path, boolean isFirstParent) {
        this.repository = repository;
        this.path = path;
        this.isFirstParent = isFirstParent;
    }

    /**
     * Node as one commit has it, with the fields whose commit is not found yet.
     *
     * @param node the node
     * @param fields the names of the fields
     */
    private record Open(Node node, SortedSet<String> fields) {

        Open and(Open same) {
            fields.addAll(same.fields);
            return this;
        }
    }

    /**
     * Returns the commit that set each field, by the name of the field. Unset fields are left out.
     *
     * @param newest the commit to start at
     * @param tree the tree of that commit
     */
    public SortedMap<String, Commit> of(CommitObject newest, Tree tree) {
        SortedMap<String, Commit> blame = new TreeMap<>();
        Node node = tree.find(path);
        if (node == null) {
            tree.read(path, 0);
            return blame;
        }
        NavigableMap<CommitObject, Open> open = new TreeMap<>(Commits.NEWEST_FIRST);
        open.put(newest, new Open(node, fields(node)));
        while (!open.isEmpty()) {
            Map.Entry<CommitObject, Open> next = open.pollFirstEntry();
            CommitObject commit = next.getKey();
            SortedSet<String> left = next.getValue().fields();
            for (CommitObject parent : parents(commit)) {
                Open before = left.isEmpty()
                        ? null
                        : before(
                                repository.ancestor(parent, tree),
                                next.getValue().node(),
                                left);
                if (before != null) {
                    open.merge(parent, before, Open::and);
                }
            }
            left.forEach(field -> blame.put(field, commit.commit()));
        }
        return blame;
    }

    private List<CommitObject> parents(CommitObject commit) {
        if (!isFirstParent) {
            return repository.commits().parents(commit);
        }
        CommitObject first = repository.commits().parent(commit);
        return first == null ? List.of() : List.of(first);
    }

    /**
     * Moves the fields that a parent has with the same values from {@code left} to the result; returns null if there
     * are none.
     */
    private @Nullable Open before(Tree parent, Node node, SortedSet<String> left) {
        Node before = parent.find(path);
        if (before == null) {
            return null;
        }
        List<String> changed = changed(before, node);
        SortedSet<String> same = new TreeSet<>(left);
        same.removeIf(field -> changed.stream().anyMatch(other -> within(other, field) || within(field, other)));
        left.removeAll(same);
        return same.isEmpty() ? null : new Open(before, same);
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
