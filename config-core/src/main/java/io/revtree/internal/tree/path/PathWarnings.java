package io.revtree.internal.tree.path;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.NodeNotFoundException;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.pattern.PathPattern;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warnings of likely mistakes with string paths. They are not refused, since programs of earlier releases may rely on the results. A
 * root logs each once, whatever the keys in the path are. Thread-safe.
 */
public final class PathWarnings {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.tree.PathWarnings");

    private PathWarnings() {}

    /** Returns whether a path exists, and warns if the schema cannot have it or a key looks encoded twice. */
    public static boolean exists(Tree tree, ConfigPath path) {
        if (tree.exists(path)) {
            return true;
        }
        String hint = ResolvedPath.encodingHint(path.toString());
        if (isFirst(tree, "path" + hint, path.segments())) {
            try {
                tree.check(path);
                if (!hint.isEmpty()) {
                    LOG.warn("{}: there is no such node{}", path, hint);
                }
            } catch (NodeNotFoundException e) {
                LOG.warn("a read finds nothing, because the schema has no path {}", e.getMessage());
            }
        }
        return false;
    }

    /** Returns a pattern, and warns if it can match nothing in the schema. */
    public static PathPattern examined(Tree tree, PathPattern pattern) {
        if (isFirst(tree, "pattern", pattern.segments())) {
            try {
                tree.check(pattern);
            } catch (NodeNotFoundException e) {
                LOG.warn("a read finds nothing, because nothing in the schema matches its pattern {}", e.getMessage());
            }
        }
        return pattern;
    }

    /** Puts a node, and warns if that removes all its children: a read without depth returns such a message. */
    public static Tree put(Tree tree, ConfigPath path, Message message, boolean strict) {
        boolean hadChildren = hasChildren(tree.find(path)); // an owned tree changes in place
        Tree after = tree.put(path, message, strict);
        if (hadChildren && !hasChildren(after.find(path)) && isFirst(tree, "put", path.segments())) {
            LOG.warn(
                    "{}: put removes all children of this node, because the message has none, as after get. Use update or edit"
                            + " to keep them, or replaceSubtree to remove them without this warning",
                    path);
        }
        return after;
    }

    private static boolean hasChildren(@Nullable Node node) {
        return node != null && node.childArray().length > 0;
    }

    private static boolean isFirst(Tree tree, String use, List<String> segments) {
        return tree.context()
                .isFirstExamination(use + withoutKeys(tree.context().rootType(), segments));
    }

    /** Returns a path or a pattern without its keys, up to the first segment that the schema cannot have. */
    private static String withoutKeys(NodeType root, List<String> segments) {
        StringBuilder text = new StringBuilder();
        NodeType type = root;
        for (int i = 0; i < segments.size(); i++) {
            String name = segments.get(i);
            ChildField field = type.child(name);
            text.append('/').append(name);
            if (field == null) {
                return name.contains(PathPattern.ONE)
                        ? text + segments.subList(i, segments.size()).toString()
                        : text.toString();
            }
            if (field.isContainer() && ++i < segments.size()) {
                String key = segments.get(i);
                if (key.equals(PathPattern.ANY)) {
                    return text + segments.subList(i, segments.size()).toString();
                }
                text.append(key.equals(PathPattern.ONE) || field.key().parse(key) != null ? "/*" : "/?");
            }
            type = field.type();
        }
        return text.toString();
    }
}
