package io.revtree.service.request;

import java.util.List;

/** A condition under which edits land. */
public sealed interface Condition {

    /** Returns the path of the node or the container. */
    String path();

    /**
     * A place that nobody else changes after the state that is edited.
     *
     * @param path the place
     */
    record Unchanged(String path) implements Condition {}

    /**
     * A node that does not exist.
     *
     * @param path the node
     */
    record Absent(String path) implements Condition {}

    /**
     * A node that exists.
     *
     * @param path the node
     */
    record Present(String path) implements Condition {}

    /**
     * A place with the content that the caller has read. The tag must cover everything that the edits replace or remove there.
     *
     * @param path the place
     * @param tags texts of {@link ContentTag}s, of which one must match
     * @param isWhole whether the tag must cover everything below the place, whatever the edits are
     */
    record Tagged(String path, List<String> tags, boolean isWhole) implements Condition {

        /** Returns the condition for one tag, which may have quotes; for the empty one, that the place is {@link Unchanged}. */
        public static Condition of(String path, String tag) {
            return tag.isEmpty() ? new Unchanged(path) : new Tagged(path, List.of(ContentTag.bare(tag)), false);
        }
    }
}
