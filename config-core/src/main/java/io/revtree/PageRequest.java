package io.revtree;

import org.jspecify.annotations.Nullable;

/**
 * A page of the children of a container.
 *
 * @param after the key after which the page begins, written as in a path; null for the first page
 * @param limit greatest number of children on the page, 1 to 100,000
 * @param beginning the text with which the keys of the children begin, without escapes; empty for all children
 */
public record PageRequest(@Nullable String after, int limit, String beginning) {

    /** Greatest number of children on a page. */
    public static final int LIMIT_MAX = 100_000;

    /**
     * Checks the limit.
     *
     * @throws IllegalArgumentException if the limit is out of range
     */
    public PageRequest {
        if (limit < 1 || limit > LIMIT_MAX) {
            throw new IllegalArgumentException("a page holds 1 to " + LIMIT_MAX + " children, not " + limit);
        }
    }

    /**
     * Returns a request for the first page.
     *
     * @param limit greatest number of children on the page, 1 to 100,000
     * @return the request
     */
    public static PageRequest first(int limit) {
        return new PageRequest(null, limit, "");
    }

    /**
     * Returns a request for the page after a key.
     *
     * @param key the last key of the page before, written as in a path; the child need not exist any more
     * @param limit greatest number of children on the page, 1 to 100,000
     * @return the request
     */
    public static PageRequest after(String key, int limit) {
        return new PageRequest(key, limit, "");
    }

    /**
     * Returns a request for the page after a child.
     *
     * @param child the last child of the page before, which need not exist any more
     * @param limit greatest number of children on the page, 1 to 100,000
     * @return the request
     */
    public static PageRequest after(NodePath<?> child, int limit) {
        return after(child.lastSegment(), limit);
    }

    /**
     * Returns this request for the children alone whose keys begin with a text. Keys that begin with a string are found
     * without reading the others.
     *
     * @param text the beginning of a key, without escapes, such as {@code olt-} or {@code olt-01,7}
     * @return the changed request
     */
    public PageRequest beginningWith(String text) {
        return new PageRequest(after, limit, text);
    }
}
