package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.tree.pattern.PathPattern;
import org.jspecify.annotations.Nullable;

/**
 * A typed pattern, which matches nodes of one type for {@link ConfigView#find(NodePattern)} and for watches. It begins with
 * {@link ContainerPath#each}; a {@link NodePath} is a pattern that matches one node. Immutable.
 *
 * <pre>{@code
 * static final NodePattern<Flow> FLOWS = SWITCHES.each().each("flows", Flow.class); // all flows of all switches
 * }</pre>
 *
 * @param <M> the type of the nodes
 */
public sealed class NodePattern<M extends Message> permits NodePath {

    final TypedSegments<M> segments;

    NodePattern(TypedSegments<M> segments) {
        this.segments = segments;
    }

    /**
     * Returns the pattern for all children in a container of these nodes.
     *
     * @param <C> the type of the children
     * @param field the proto name of the container
     * @param type the generated class of the children, or {@code Message}
     * @return the longer pattern
     */
    public final <C extends Message> NodePattern<C> each(String field, Class<C> type) {
        return new NodePattern<>(segments.field(field, type, true).child(PathPattern.ONE));
    }

    /**
     * Returns the pattern for a single child of these nodes.
     *
     * @param <C> the type of the child
     * @param field the proto name of the child
     * @param type the generated class of the child, or {@code Message}
     * @return the longer pattern
     */
    public <C extends Message> NodePattern<C> single(String field, Class<C> type) {
        return new NodePattern<>(segments.field(field, type, false));
    }

    /**
     * Returns the class of the nodes.
     *
     * @return the generated class, or {@code Message}
     */
    public final Class<M> type() {
        return segments.type();
    }

    /** Compares the text. The paths that a tree returns spell their keys as {@link ContainerPath#child} does for a getter's result. */
    @Override
    public final boolean equals(@Nullable Object other) {
        return other instanceof NodePattern<?> pattern && segments.path().equals(pattern.segments.path());
    }

    @Override
    public final int hashCode() {
        return segments.path().hashCode();
    }

    /** Returns the text with encoded keys, for the methods that take a string. */
    @Override
    public final String toString() {
        return segments.path().toString();
    }
}
