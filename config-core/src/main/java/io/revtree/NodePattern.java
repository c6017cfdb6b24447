package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.tree.pattern.PathPattern;
import org.jspecify.annotations.Nullable;

/**
 * A typed pattern, which selects nodes of one type for searches, watches, logs and histories. It begins with {@link ContainerPath#each}.
 * A {@link NodePath} selects one node, and a {@link ContainerPath} its children. Each means the own fields of these nodes, and after
 * {@link #deep} their descendants too. Immutable.
 *
 * <pre>{@code
 * static final NodePattern<Flow> FLOWS = SWITCHES.each().each("flows", Flow.class); // all flows of all switches
 * }</pre>
 *
 * @param <M> the type of the nodes
 */
public sealed class NodePattern<M extends Message> permits NodePath, ContainerPath {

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
     * Returns the same nodes with their descendants. Reads and changes then have each node with its children in one message, and a change below
     * a node counts as a change of that node.
     *
     * @return the deep pattern
     */
    public NodePattern<M> deep() {
        return new NodePattern<>(segments.deep());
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
        return other instanceof NodePattern<?> pattern
                && segments.isDeep() == pattern.segments.isDeep()
                && segments.path().equals(pattern.segments.path());
    }

    @Override
    public final int hashCode() {
        return segments.path().hashCode();
    }

    /** Returns the text with encoded keys, as the methods for strings take it. That of a deep one is a pattern that ends in {@code **}. */
    @Override
    public final String toString() {
        return (segments.isDeep() ? segments.nodes().path().with(PathPattern.ANY) : segments.path()).toString();
    }
}
