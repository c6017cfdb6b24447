package io.revtree.internal.tree.path;

import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.pattern.PathPattern;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Refuses the paths and patterns for which "nothing" would be a misleading answer: those that no schema of the open tree can have. The schemas
 * that its commits had earlier count too, so a change of the schema makes no running watch or check fail. Thread-safe.
 */
public final class PathMistakes {

    private PathMistakes() {}

    /**
     * Returns whether a path exists.
     *
     * @throws NodeNotFoundException if it is a mistake
     */
    public static boolean exists(Tree tree, ConfigPath path) {
        if (tree.exists(path)) {
            return true;
        }
        refuse(tree, root -> ResolvedPath.of(root, path));
        String hint = ResolvedPath.encodingHint(path.toString());
        if (!hint.isEmpty() && tree.context().examine(hint)) { // such a key may be meant
            LoggerFactory.getLogger("io.revtree.tree.PathWarnings").warn("{}: there is no such node{}", path, hint);
        }
        return false;
    }

    /**
     * Returns a pattern.
     *
     * @throws NodeNotFoundException if it is a mistake
     */
    public static PathPattern checked(Tree tree, PathPattern pattern) {
        if (!tree.context().wasExamined(pattern)) {
            refuse(tree, root -> Tree.types(root, pattern));
            boolean _ = tree.context().examine(pattern);
        }
        return pattern;
    }

    private static void refuse(Tree tree, Consumer<NodeType> check) {
        try {
            check.accept(tree.context().rootType());
        } catch (NodeNotFoundException mistake) {
            if (tree.knownTypes().noneMatch(root -> passes(root, check))) {
                throw mistake;
            }
        }
    }

    private static boolean passes(NodeType root, Consumer<NodeType> check) {
        try {
            check.accept(root);
            return true;
        } catch (NodeNotFoundException | InvalidPathException e) {
            return false;
        }
    }
}
