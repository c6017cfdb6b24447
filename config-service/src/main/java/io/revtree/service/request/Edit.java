package io.revtree.service.request;

import com.google.protobuf.Message;
import java.util.List;

/**
 * One change in a commit. Its messages have the types that the schema of the branch gives its path. Their secrets are not sealed yet, so
 * {@code toString} shows no values.
 */
public sealed interface Edit {

    /** Returns the path of the node or the container that is changed. */
    String path();

    /**
     * The replacement or creation of a node.
     *
     * @param path the node
     * @param value the new content
     * @param isWhole whether everything below the node is replaced too
     */
    record Put(String path, Message value, boolean isWhole) implements Edit {
        @Override
        public String toString() {
            return "put " + path;
        }
    }

    /**
     * The replacement of all children in a container, each with everything below it.
     *
     * @param path the container
     * @param children the new children; none to empty it
     */
    record PutChildren(String path, List<Message> children) implements Edit {
        @Override
        public String toString() {
            return "put children of " + path;
        }
    }

    /**
     * A new child in a container.
     *
     * @param path the container
     * @param value the child with everything below it
     * @param needsKey whether the empty text is refused as its key
     */
    record Add(String path, Message value, boolean needsKey) implements Edit {
        @Override
        public String toString() {
            return "add to " + path;
        }
    }

    /**
     * The removal of a node with everything below it.
     *
     * @param path the node
     */
    record Remove(String path) implements Edit {}

    /**
     * The change of a child's key, and of all references to that child.
     *
     * @param path the child
     * @param newPath its new path, in the same container
     */
    record Move(String path, String newPath) implements Edit {}

    /**
     * A change of some own fields of a node.
     *
     * @param path the node
     * @param patch the new values
     */
    record Update(String path, Patch patch) implements Edit {
        @Override
        public String toString() {
            return "update " + path;
        }
    }
}
