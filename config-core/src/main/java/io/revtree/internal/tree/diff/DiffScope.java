package io.revtree.internal.tree.diff;

import io.revtree.internal.proto.schema.ChildField;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The part of the tree that a diff examines, and the receiver of its changes. Each instance stands for one path. */
public interface DiffScope {

    /** Returns the scope for one more segment, in the tree's own spelling, or null if no change there is wanted. */
    @Nullable
    DiffScope below(String segment);

    /** Returns the scope for a child field, or null if no change there is wanted. */
    default @Nullable DiffScope below(ChildField field) {
        return below(field.name());
    }

    /**
     * Returns the scope for a child of a container, or null if no change there is wanted.
     *
     * @param segment the key in the tree's own spelling; a pattern can spell it otherwise
     */
    default @Nullable DiffScope below(ChildField container, String segment) {
        return below(segment);
    }

    /**
     * Returns the only segment that leads on from here, so that the others need not be compared; null if there may be
     * several.
     */
    default @Nullable String only() {
        return null;
    }

    /** Receives a change at this path. */
    void accept(NodeChange change);

    /**
     * Returns the scope of a place and everything below it.
     *
     * @param segments the path of the place, in the tree's own spelling
     */
    static DiffScope within(List<String> segments, Consumer<NodeChange> changes) {
        if (segments.isEmpty()) {
            return all(changes);
        }
        return new DiffScope() {
            @Override
            public @Nullable DiffScope below(String segment) {
                return segment.equals(only()) ? within(segments.subList(1, segments.size()), changes) : null;
            }

            @Override
            public String only() {
                return segments.get(0);
            }

            @Override
            public void accept(NodeChange change) {
                // a change above the place
            }
        };
    }

    /** Returns the scope of the whole tree. */
    static DiffScope all(Consumer<NodeChange> changes) {
        return new DiffScope() {
            @Override
            public DiffScope below(String segment) {
                return this;
            }

            @Override
            public void accept(NodeChange change) {
                changes.accept(change);
            }
        };
    }
}
