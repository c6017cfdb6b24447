package io.revtree;

import com.google.protobuf.Message;
import java.util.List;

/**
 * The typed path of a node: the root, a single child, or a child of a container. Most come from {@link ContainerPath#child}, whose
 * class describes typed paths. Immutable.
 *
 * @param <M> the type of the node
 */
public final class NodePath<M extends Message> extends NodePattern<M> {

    NodePath(TypedSegments<M> segments) {
        super(segments);
    }

    /**
     * Returns the path of a node.
     *
     * @param <M> the type of the node
     * @param path the text, such as {@code /}, {@code /defaults} or the path of a change; any keys in it are encoded
     * @param type the generated class of the node, or {@code Message}
     * @return the path
     * @throws InvalidPathException if the text is malformed, or has a wildcard
     */
    public static <M extends Message> NodePath<M> of(String path, Class<M> type) {
        return new NodePath<>(TypedSegments.parse(path, type, false));
    }

    /**
     * Returns the path of a container of this node.
     *
     * @param <C> the type of the children
     * @param field the proto name of the container
     * @param type the generated class of the children, or {@code Message}
     * @return the longer path
     */
    public <C extends Message> ContainerPath<C> children(String field, Class<C> type) {
        return new ContainerPath<>(segments.field(field, type, true));
    }

    /**
     * Returns the path of a single child of this node.
     *
     * @param <C> the type of the child
     * @param field the proto name of the child
     * @param type the generated class of the child, or {@code Message}
     * @return the longer path
     */
    @Override
    public <C extends Message> NodePath<C> single(String field, Class<C> type) {
        return new NodePath<>(segments.field(field, type, false));
    }

    @Override
    public NodePath<M> deep() {
        return new NodePath<>(segments.deep());
    }

    /**
     * Returns the key or the position of this child of a container, as plain text.
     *
     * @return the last segment without escapes; the parts of a composite key are separated by commas
     */
    public String key() {
        return ConfigPath.decode(lastSegment(), toString());
    }

    String lastSegment() {
        List<String> all = segments.path().segments();
        return all.isEmpty() ? "" : all.get(all.size() - 1);
    }
}
