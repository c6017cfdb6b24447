package io.revtree.cli.infer;

import io.revtree.service.shape.DataPlace;
import io.revtree.service.shape.DataShape;
import java.nio.file.Path;
import java.util.List;

/**
 * A directory or a file, with the child field that takes it.
 *
 * @param source the directory or the file
 * @param name the path of the field, without the leading slash and with {@code *} for keys; empty for the root
 * @param shape the shape of the nodes
 * @param isContainer whether there can be several nodes
 * @param key the members that are the key; none for a single node and for a list
 */
record InferredChild(Path source, String name, DataShape shape, boolean isContainer, List<String> key) {
    DataPlace place() {
        return DataPlace.ofNodes(name, isContainer);
    }

    InferredChild withKey(List<String> other) {
        return new InferredChild(source, name, shape, isContainer, other);
    }

    /** Returns this child with no members but its key. */
    InferredChild stub() {
        DataShape keys = new DataShape();
        keys.traits().addAll(shape.traits());
        key.forEach(member -> keys.members().put(member, shape.member(member)));
        return new InferredChild(source, name, keys, isContainer, key);
    }
}
