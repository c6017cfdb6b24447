package io.revtree.internal.bridge;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.Schema;
import io.revtree.internal.workflow.apply.Coverage;
import java.util.ArrayList;
import java.util.List;

/**
 * The patterns of a folder, which say how a tree is divided into files. A node that matches a pattern has a file, with all below it
 * that has no file of its own. Immutable.
 *
 * <p>A pattern names each field, and has a key or {@code *} after a container: {@code /}, {@code /system}, {@code /sites/*},
 * {@code /sites/a/switches/*}. It does not lead into a container without keys.
 */
public final class FilePatterns {

    private final Coverage coverage;

    private FilePatterns(Coverage coverage) {
        this.coverage = coverage;
    }

    /**
     * Resolves patterns by a schema.
     *
     * @param schema the schema of the tree
     * @param patterns 1 to 100 patterns
     * @return the patterns
     * @throws InvalidPathException if a pattern does not have the form of one for files
     * @throws NodeNotFoundException if a pattern can match no node
     */
    public static FilePatterns of(Schema schema, List<String> patterns) {
        return new FilePatterns(new Coverage(Bridge.CORE.compiled(schema).root(), patterns));
    }

    /**
     * Returns the patterns.
     *
     * @return each pattern once, in the tree's own spelling
     */
    public List<String> patterns() {
        return coverage.patterns();
    }

    /**
     * Returns whether a node has a file.
     *
     * @param path the path of the node, which need not exist
     * @return false also if the schema has no node at the path
     */
    public boolean isFile(String path) {
        return coverage.isFile(ConfigPath.parse(path));
    }

    /**
     * Returns the content of a node's file.
     *
     * @param path the path of the node
     * @param node the node with everything below it
     * @return the node without the descendants that have files of their own
     */
    public Message content(String path, Message node) {
        return coverage.content(ConfigPath.parse(path), node, leftOut -> {});
    }

    /**
     * Finds the nodes in a file that belong into files of their own.
     *
     * @param path the path of the file's node
     * @param file the message of the file
     * @return the paths of the topmost such nodes; empty for a valid file
     */
    public List<String> misplaced(String path, Message file) {
        List<String> found = new ArrayList<>();
        var _ = coverage.content(ConfigPath.parse(path), file, place -> found.add(place.toString()));
        return found;
    }
}
