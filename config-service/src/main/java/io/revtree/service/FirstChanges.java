package io.revtree.service;

import io.revtree.ConfigChange;
import java.util.List;

/**
 * The first changes between two states, as many as one answer shows, and the number of all.
 *
 * @param shown the first changes, in the order of their paths
 * @param count the number of all
 */
public record FirstChanges(List<ConfigChange> shown, int count) {

    /** No changes. */
    public static final FirstChanges NONE = new FirstChanges(List.of(), 0);

    /** The number of changes that an answer shows unless the caller asks for another. */
    public static final int STANDARD_MAX = 1_000;

    /** Returns the first ones of a list. */
    public static FirstChanges of(List<ConfigChange> all, int max) {
        return new FirstChanges(all.subList(0, Math.min(all.size(), max)), all.size());
    }
}
