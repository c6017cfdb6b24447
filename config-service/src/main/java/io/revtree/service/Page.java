package io.revtree.service;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The first items of a sequence.
 *
 * @param items the items
 * @param next the item that follows them; null on the last page
 */
public record Page<T>(List<T> items, @Nullable T next) {

    /** Reads one page from a stream, and closes it. */
    public static <T> Page<T> of(Stream<T> all, int limit) {
        try (all) {
            List<T> items = all.limit(limit + 1L).toList();
            return items.size() > limit
                    ? new Page<>(items.subList(0, limit), items.get(limit))
                    : new Page<>(items, null);
        }
    }

    /** Returns whether no more items follow. */
    public boolean isLast() {
        return next == null;
    }

    /** Returns the item after which the next page begins. */
    public T last() {
        return items.get(items.size() - 1);
    }
}
