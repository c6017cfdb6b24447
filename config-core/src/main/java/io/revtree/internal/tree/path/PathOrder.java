package io.revtree.internal.tree.path;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The order in which reads and diffs go through a tree: a node before those below it, fields by name, children by key.
 * Paths that the schema does not know are ordered by their text.
 */
final class PathOrder implements Comparator<ConfigPath> {

    private final NodeType root;

    PathOrder(NodeType root) {
        this.root = root;
    }

    @Override
    public int compare(ConfigPath one, ConfigPath other) {
        List<String> left = one.segments();
        List<String> right = other.segments();
        int common = Math.min(left.size(), right.size());
        NodeType type = root;
        ChildField container = null;
        for (int i = 0; i < common; i++) {
            String segment = left.get(i);
            int order = segment.equals(right.get(i)) ? 0 : compare(container, segment, right.get(i));
            if (order != 0) {
                return order;
            }
            ChildField field = container == null && type != null ? type.child(segment) : null;
            type = container != null ? container.type() : field == null ? null : field.type();
            container = field != null && field.isContainer() ? field : null;
        }
        return Integer.compare(left.size(), right.size());
    }

    /** Compares two keys of a container, or two names if there is none. */
    private static int compare(@Nullable ChildField container, String one, String other) {
        Key left = container == null ? null : container.key().parse(one);
        Key right = container == null ? null : container.key().parse(other);
        return left == null || right == null ? one.compareTo(other) : left.compareTo(right);
    }
}
