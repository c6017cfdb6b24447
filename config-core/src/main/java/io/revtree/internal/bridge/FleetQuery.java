package io.revtree.internal.bridge;

import org.jspecify.annotations.Nullable;

/**
 * The request for a page of a {@link Fleet}.
 *
 * @param by the field whose values are the groups; null for the containers
 * @param group the id of the only group to return; null for all
 * @param offset the number of groups to skip, or of targets in that one group
 */
public record FleetQuery(
        String branch, @Nullable String by, @Nullable String group, int offset) {}
