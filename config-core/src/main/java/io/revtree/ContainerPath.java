package io.revtree;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.ProtocolMessageEnum;
import io.revtree.internal.tree.pattern.PathPattern;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The typed path of a container. A typed path knows the class of its messages and encodes its own keys. It is bound to no tree, so it
 * can be a constant. Immutable.
 *
 * <pre>{@code
 * static final ContainerPath<Switch> SWITCHES = ContainerPath.of("/switches", Switch.class);
 *
 * NodePath<Switch> sw = SWITCHES.child(name);
 * Switch own = root.get(sw);
 * root.add(sw.children("flows", Flow.class), flow);
 * }</pre>
 *
 * <p>A method that takes a typed path first checks it against the schema, without reading any node. It throws
 * {@link NodeNotFoundException} for an unknown field, {@link InvalidPathException} for a key of the wrong kind, and {@link ConfigException}
 * for a wrong class, or a node that is taken for a container. In a {@link ConfigProxy}, typed paths begin at the proxy's node.
 *
 * @param <M> the type of the children
 */
public final class ContainerPath<M extends Message> extends NodePattern<M> {

    ContainerPath(TypedSegments<M> segments) {
        super(segments);
    }

    /**
     * Returns the path of a container.
     *
     * @param <M> the type of the children
     * @param path the text, such as {@code /switches}; any keys in it are encoded
     * @param type the generated class of the children, or {@code Message}
     * @return the path
     * @throws InvalidPathException if the text is malformed, or has a wildcard
     */
    public static <M extends Message> ContainerPath<M> of(String path, Class<M> type) {
        return new ContainerPath<>(TypedSegments.parse(path, type, true));
    }

    /**
     * Returns the path of a child.
     *
     * @param key the key as its getter returns it, not encoded: a string, an int, a long, a boolean, or an enum's constant or number.
     *     In a container without keys, it is the position from 0
     * @param moreParts the further parts of a composite key
     * @return the longer path
     * @throws IllegalArgumentException if a part is null or has another class, or is the constant {@code UNRECOGNIZED}
     */
    public NodePath<M> child(Object key, Object... moreParts) {
        StringBuilder segment = new StringBuilder(encoded(key));
        for (Object part : moreParts) {
            segment.append(',').append(encoded(part));
        }
        return new NodePath<>(segments.child(segment.toString()));
    }

    private String encoded(@Nullable Object part) {
        if (part instanceof String || part instanceof Integer || part instanceof Long || part instanceof Boolean) {
            return ConfigPath.encode(part.toString());
        }
        if (part instanceof EnumValueDescriptor value) {
            return value.getIndex() < 0 ? Integer.toString(value.getNumber()) : value.getName();
        }
        if (part instanceof ProtocolMessageEnum constant) {
            try {
                return encoded(constant.getValueDescriptor());
            } catch (IllegalStateException unrecognized) {
                throw new IllegalArgumentException(
                        this + ": " + part + " is not a key; pass the number that the getter ending in Value returns",
                        unrecognized);
            }
        }
        throw new IllegalArgumentException(this + ": a key is a string, an int, a long, a boolean or an enum, not "
                + (part == null ? "null" : "a " + part.getClass().getName()));
    }

    /**
     * Returns the child of this container at or above a node, such as the switch of a flow that a watch has reported.
     *
     * @param node a child of this container, or a node below one
     * @return the path of that child
     * @throws IllegalArgumentException if the node is not in this container
     */
    public NodePath<M> childContaining(NodePath<?> node) {
        ConfigPath path = node.segments.path();
        List<String> own = segments.path().segments();
        if (!path.startsWith(segments.path()) || path.segments().size() == own.size()) {
            throw new IllegalArgumentException(node + " is not in the container " + this);
        }
        return new NodePath<>(segments.child(path.segments().get(own.size())));
    }

    /**
     * Returns the pattern for all children, present and future.
     *
     * @return the pattern
     */
    public NodePattern<M> each() {
        return new NodePattern<>(segments.child(PathPattern.ONE));
    }

    @Override
    public ContainerPath<M> deep() {
        return new ContainerPath<>(segments.deep());
    }
}
