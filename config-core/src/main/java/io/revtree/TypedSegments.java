package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.tree.pattern.PathPattern;
import org.jspecify.annotations.Nullable;

/**
 * The content of a typed path or pattern: its segments, and the classes that the caller has claimed along them. Immutable.
 *
 * @param type the class of the node, or of the children of the container
 * @param isDeep whether the nodes come with their descendants
 * @param above the path that this one was derived from, or null
 */
record TypedSegments<M extends Message>(
        ConfigPath path,
        Class<M> type,
        boolean isContainer,
        boolean isDeep,
        @Nullable TypedSegments<?> above) {

    static <M extends Message> TypedSegments<M> parse(String text, Class<M> type, boolean isContainer) {
        ConfigPath path = ConfigPath.parse(text);
        if (text.contains(PathPattern.ONE)) {
            throw new InvalidPathException(
                    text, "a typed path has no wildcards; use each() for a pattern, and child() for a key with a *");
        }
        return new TypedSegments<>(path, type, isContainer, false, null);
    }

    /** Returns a child field of this node, or of the children of this container. Its name is encoded, so that a wrong one cannot pass for several segments. */
    <C extends Message> TypedSegments<C> field(String name, Class<C> childType, boolean isChildContainer) {
        TypedSegments<M> owners = nodes();
        return new TypedSegments<>(
                owners.path.field(ConfigPath.encode(name)), childType, isChildContainer, false, owners);
    }

    /** Returns a child of this container, by an encoded key or a wildcard. */
    TypedSegments<M> child(String segment) {
        return new TypedSegments<>(path.with(segment), type, false, isDeep, this);
    }

    /** Returns the nodes that these segments stand for: those of a container are its children. */
    TypedSegments<M> nodes() {
        return isContainer ? child(PathPattern.ONE) : this;
    }

    TypedSegments<M> deep() {
        return new TypedSegments<>(path, type, isContainer, true, above);
    }

    /** Returns the levels of children that a read has. */
    int depth() {
        return isDeep ? -1 : 0;
    }
}
