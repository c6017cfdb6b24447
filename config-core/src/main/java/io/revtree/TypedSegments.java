package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.tree.pattern.PathPattern;
import org.jspecify.annotations.Nullable;

/**
 * The content of a typed path or pattern: its segments, and the classes that the caller has claimed along them. Immutable.
 *
 * @param type the class of the node, or of the children of the container
 * @param above the path that this one was derived from, or null
 */
record TypedSegments<M extends Message>(
        ConfigPath path,
        Class<M> type,
        boolean isContainer,
        @Nullable TypedSegments<?> above) {

    static <M extends Message> TypedSegments<M> parse(String text, Class<M> type, boolean isContainer) {
        ConfigPath path = ConfigPath.parse(text);
        if (text.contains(PathPattern.ONE)) {
            throw new InvalidPathException(
                    text, "a typed path has no wildcards; use each() for a pattern, and child() for a key with a *");
        }
        return new TypedSegments<>(path, type, isContainer, null);
    }

    /** Returns a child field of this node. Its name is encoded, so that a wrong one cannot pass for several segments. */
    <C extends Message> TypedSegments<C> field(String name, Class<C> childType, boolean isChildContainer) {
        return new TypedSegments<>(path.field(ConfigPath.encode(name)), childType, isChildContainer, this);
    }

    /** Returns a child of this container, by an encoded key or a wildcard. */
    TypedSegments<M> child(String segment) {
        return new TypedSegments<>(path.with(segment), type, false, this);
    }
}
