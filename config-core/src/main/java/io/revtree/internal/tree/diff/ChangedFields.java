package io.revtree.internal.tree.diff;

import io.revtree.ChangeKind;
import io.revtree.ConfigPath;
import io.revtree.internal.tree.path.Tree;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The fields in which two trees differ, by node. It tells whether two changes concern the same values. Immutable. */
public final class ChangedFields {
    /** The field paths of each changed node, each with a final dot. The empty text stands for the whole node. */
    private final Map<ConfigPath, List<String>> fields = new HashMap<>();

    /** Compares two hashed trees of one context. */
    public ChangedFields(Tree from, Tree to) {
        TreeDiff.between(from, to, (NodeChange change) -> fields.put(change.path(), fieldsOf(change)));
    }

    private static List<String> fieldsOf(NodeChange change) {
        return change.kind() == ChangeKind.UPDATE
                ? change.toConfigChange().changedFieldPaths().stream()
                        .map(field -> field + ".")
                        .toList()
                : List.of("");
    }

    /** Returns whether both changes have a value in common. A list or a map counts as one value. */
    public boolean overlaps(ChangedFields other) {
        return fields.entrySet().stream()
                .anyMatch(node -> other.fields.getOrDefault(node.getKey(), List.of()).stream()
                        .anyMatch(theirs -> node.getValue().stream()
                                .anyMatch(ours -> ours.startsWith(theirs) || theirs.startsWith(ours))));
    }
}
