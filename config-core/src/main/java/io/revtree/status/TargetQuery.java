package io.revtree.status;

import org.jspecify.annotations.Nullable;

/**
 * A selection of targets.
 *
 * @param below the path of a node or a container; only targets at or below it are selected
 * @param isPendingOnly whether applied targets are left out
 * @param after the path of the last target of the previous page; null for the first page
 * @param limit the greatest number of targets, at least 1
 */
public record TargetQuery(
        String below, boolean isPendingOnly, @Nullable String after, int limit) {

    /** The first thousand targets. */
    public static final TargetQuery ALL = new TargetQuery("/", false, null, 1_000);

    /** The first thousand targets that are not applied. */
    public static final TargetQuery PENDING = new TargetQuery("/", true, null, 1_000);

    /**
     * Checks the limit.
     *
     * @param below the path at or below which targets are selected
     * @param isPendingOnly whether applied targets are left out
     * @param after the last path of the previous page
     * @param limit the greatest number of targets
     */
    public TargetQuery {
        if (limit < 1) {
            throw new IllegalArgumentException("a page holds at least 1 target, not " + limit);
        }
    }

    /**
     * Returns the query for the next page.
     *
     * @param path the path of the last target of this page
     * @return the query
     */
    public TargetQuery after(String path) {
        return new TargetQuery(below, isPendingOnly, path, limit);
    }
}
