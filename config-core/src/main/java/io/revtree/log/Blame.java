package io.revtree.log;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.history.CommitObject;
import io.revtree.index.HistoryIndex;
import io.revtree.repository.Repository;
import io.revtree.tree.Node;
import io.revtree.tree.Tree;
import io.revtree.wire.Fields;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the commit that last set each own field of a node, by going back through the commits that changed the node. A merge
 * commit did not set a field that one of its parents has with the same value; if both have it, the first parent is
 * followed. For a change by a pruned commit, the first commit after it that is kept is named.
 * For a single use by one thread.
 */
public final class Blame {

    private final Repository repository;
    private final PathLog log;
    private final ConfigPath path;
    private final boolean isFirstParent;

    /**
     * Creates the blame of a node.
     *
     * @param isFirstParent whether only first parents are followed, so that a merge is named for the values it brought
     */
    public Blame(Repository repository, HistoryIndex index, ConfigPath path, boolean isFirstParent) {
        this.log = new PathLog(repository, index, path);
        this.repository = repository;
        this.path = path;
        this.isFirstParent = isFirstParent;
    }

    /**
     * The search along one line of first parents.
     *
     * @param changes the commits further back that changed the own fields of the node, at least the one that created it
     * @param node the node as the next of these commits has it
     * @param fields the names of the fields whose commit is among them, or behind one of them that is a merge
     */
    private record Line(PathChanges changes, Node node, SortedSet<String> fields) {}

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
        Deque<Line> lines = new ArrayDeque<>(List.of(new Line(log.ownChanges(newest, tree), node, fields(node))));
        while (!lines.isEmpty()) {
            Line line = lines.pop();
            CommitObject commit = line.changes().next();
            CommitObject firstParent = line.changes().parent();
            for (CommitObject parent : parents(commit)) {
                Node before = line.fields().isEmpty()
                        ? null
                        : repository.ancestor(parent, tree).find(path);
                SortedSet<String> same = before == null ? new TreeSet<>() : takeSame(before, line);
                if (before != null && !same.isEmpty()) {
                    lines.push(new Line(
                            parent.equals(firstParent) ? line.changes() : log.ownChanges(parent, tree), before, same));
                }
            }
            line.fields().forEach(field -> blame.put(field, commit.commit()));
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

    /** Takes the fields from a line that an earlier state of the node has with the same values. */
    private static SortedSet<String> takeSame(Node before, Line line) {
        List<String> changed = changed(before, line.node());
        SortedSet<String> same = new TreeSet<>(line.fields());
        same.removeIf(field -> changed.stream().anyMatch(other -> within(other, field) || within(field, other)));
        line.fields().removeAll(same);
        return same;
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
