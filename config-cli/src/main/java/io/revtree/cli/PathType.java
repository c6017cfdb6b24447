package io.revtree.cli;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigSnapshot;

/**
 * The type that a path has according to the schema. It is known even if there is no node at the path yet, so that JSON
 * for a new node can be read.
 *
 * @param type the type of the node, or of each child if the path names a container
 * @param container whether the path names a container
 */
record PathType(Descriptor type, boolean container) {

    /** Returns the type of a path in the newest state, as {@link #of(ConfigSnapshot, String)} does. */
    static PathType of(OpenTree tree, String path) {
        return of(tree.root().head(), path);
    }

    /** Returns the type of a path; throws NodeNotFoundException if the schema of the state does not know the path. */
    static PathType of(ConfigSnapshot state, String path) {
        PathType current = new PathType(state.get("/").getDescriptorForType(), false);
        for (String segment : state.canonicalPath(path).segments()) {
            current = current.container
                    ? new PathType(current.type, false)
                    : child(current.type.findFieldByName(segment));
        }
        return current;
    }

    /** Throws NodeNotFoundException if a state has no node at a path. Containers always exist. */
    static void checkExists(ConfigSnapshot state, String path) {
        if (!of(state, path).container()) {
            Message unused = state.get(path);
        }
    }

    private static PathType child(FieldDescriptor field) {
        return new PathType(field.getMessageType(), field.isRepeated());
    }
}
