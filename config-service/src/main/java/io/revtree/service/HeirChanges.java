package io.revtree.service;

import io.revtree.ConfigChange;
import java.util.List;

/**
 * The changes of effective values that the own changes of the same nodes do not show. An added node changes from its own values
 * to its effective ones. Removed nodes are left out.
 *
 * @param count the number of heirs that change, including those of groups that are not listed
 * @param groups the first {@value #GROUPS_MAX} groups of equal changes, sorted with the largest first
 * @param isPartial whether the caller's rights can hide further heirs, or their layers; it does not tell whether there are any
 */
public record HeirChanges(int count, List<HeirGroup> groups, boolean isPartial) {

    /** The greatest number of listed groups. */
    public static final int GROUPS_MAX = 100;

    /** The greatest number of listed paths in a group. */
    public static final int PATHS_MAX = 10;

    /**
     * The heirs in which the same fields change from the same values to the same values.
     *
     * @param count the number of these heirs
     * @param paths the paths of the first ones
     * @param change the effective change of the first one
     */
    public record HeirGroup(int count, List<String> paths, ConfigChange change) {}
}
