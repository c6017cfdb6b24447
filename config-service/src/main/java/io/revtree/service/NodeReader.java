package io.revtree.service;

import java.util.function.Supplier;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.NodeNotFoundException;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.request.RequestException;
import java.util.stream.Stream;

/** The content of one commit, with sealed or with plain secrets. A depth is a number of levels of children, or -1 for all. */
public interface NodeReader {

    /** Returns a node. At a server, a large one reads its descendants while it is written. */
    Message get(String path, int depth);

    /**
     * Returns one value among the own fields of a node. A field without presence has its default.
     *
     * @throws NodeNotFoundException if the value is unset
     * @throws RequestException if the type has no such field, or a list has no such element
     */
    NestedValue get(String path, FieldPath field);

    /** Returns a node as an item of a list. One whose secrets may not be revealed stays sealed, and does not fail the list. */
    default Message item(String path, int depth) {
        return get(path, depth);
    }

    /** Throws the refusal that a layer would cause at one of some {@linkplain #item items}, so that an answer can be refused before it begins. */
    default void requireLayers(Supplier<Stream<String>> paths, int depth) {}

    /** Returns the children in a container, in the order of their keys. The stream must be closed. */
    Stream<Message> list(String container, int depth);
}
