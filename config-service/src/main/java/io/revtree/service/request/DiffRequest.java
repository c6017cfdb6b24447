package io.revtree.service.request;

import org.jspecify.annotations.Nullable;

/**
 * A request for the differences between two states.
 *
 * @param from the old state
 * @param to the new state; null for the newest one of the service's branch
 * @param path the place whose changes are wanted, with everything below it; null for all
 * @param isFromMergeBase whether the merge base of both states counts as the old one
 * @param isEffective whether the states are compared with their inherited values
 */
public record DiffRequest(
        String from, @Nullable String to, @Nullable String path, boolean isFromMergeBase, boolean isEffective) {

    /** Creates a request for the differences of own values. */
    public DiffRequest(String from, @Nullable String to, @Nullable String path, boolean isFromMergeBase) {
        this(from, to, path, isFromMergeBase, false);
    }
}
