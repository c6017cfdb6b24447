package io.revtree.cli;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot;
import io.revtree.NodeNotFoundException;
import java.util.stream.Stream;

/** The segments that can follow a path: the keys of a container, or the names of a node's children. */
final class ChildNames {

    private ChildNames() {}

    /**
     * Returns the segments below a path as they are written in paths. Of a node, these are all containers and
     * single children, also unset ones, since those can be read and set. Close the stream if it is not read to the end.
     */
    static Stream<String> of(ConfigSnapshot state, String path) {
        if (PathType.of(state, path).container()) {
            return state.keys(path);
        }
        ConfigPath node = ConfigPath.parse(path);
        return state.get(path).getDescriptorForType().getFields().stream()
                .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                .map(FieldDescriptor::getName)
                .filter(name -> isChild(state, node.field(name).toString()));
    }

    private static boolean isChild(ConfigSnapshot state, String name) {
        try {
            var unused = state.canonicalPath(name);
            return true;
        } catch (NodeNotFoundException e) {
            return false; // a plain field of the node
        }
    }
}
