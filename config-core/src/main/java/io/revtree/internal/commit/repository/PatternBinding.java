package io.revtree.internal.commit.repository;

import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.RemovedField;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Binds patterns to the newest schema that has their names, so that they outlast the renaming of a field. */
public final class PatternBinding {

    private PatternBinding() {}

    /**
     * Returns the nodes that patterns match.
     *
     * @param tree the tree of the commit
     * @throws io.revtree.ConfigException if a pattern fits neither the tree nor the schema of a kept first parent
     */
    public static NodeSet of(Repository repository, CommitObject commit, Tree tree, Collection<String> patterns) {
        Map<NodeType, List<PathPattern>> bySchema = new HashMap<>();
        for (String text : patterns) {
            PathPattern pattern = PathPattern.parse(text);
            bySchema.computeIfAbsent(rootFor(pattern, repository, commit, tree), root -> new ArrayList<>())
                    .add(pattern);
        }
        return NodeSet.union(bySchema.entrySet().stream()
                .map(each -> NodeSet.of(each.getKey(), each.getValue()))
                .toList());
    }

    private static NodeType rootFor(PathPattern pattern, Repository repository, CommitObject commit, Tree tree) {
        try {
            tree.check(pattern);
            return tree.context().rootType();
        } catch (NodeNotFoundException e) {
            for (CommitObject at = commit; at != null; ) {
                BlobId schema = at.schema();
                NodeType root = repository.storedContext(schema).rootType();
                if (fits(pattern, root)) {
                    return root;
                }
                at = repository
                        .commits()
                        .newestKept(at, older -> !older.schema().equals(schema));
            }
            throw e;
        }
    }

    /** Returns the field that a migration has removed, and into which a pattern leads; null if there is none, or the pattern fits. */
    public static @Nullable RemovedField removedFieldIn(TreeSchema schema, PathPattern pattern) {
        if (schema.migrations().isEmpty() || fits(pattern, schema.root())) {
            return null;
        }
        List<String> segments = pattern.segments();
        for (RemovedField field : schema.migrations().freed()) {
            for (int at = 0; at < segments.size(); at++) {
                PathPattern above = PathPattern.parse("/" + String.join("/", segments.subList(0, at)));
                if (segments.get(at).equals(field.name())
                        && fits(above, schema.root())
                        && Tree.types(schema.root(), above).stream()
                                .anyMatch(type -> type.getFullName().equals(field.message()))) {
                    return field;
                }
            }
        }
        return null;
    }

    /** Returns whether a pattern can match a node, or a container without keys, below a root. */
    public static boolean fits(PathPattern pattern, NodeType root) {
        try {
            var _ = Tree.types(root, pattern);
            return true;
        } catch (NodeNotFoundException | InvalidPathException e) {
            return false;
        }
    }
}
