package io.revtree.folder;

/**
 * The ways in which a folder may override the tree.
 *
 * @param prunes whether nodes whose files are gone are removed; otherwise they are only listed
 * @param isExact whether the files win everywhere, so that there is neither a conflict nor drift. A node without a file is still
 *     removed only with {@code prunes}
 * @param allowsEmpty whether nodes are removed although the folder has no file of their pattern
 * @param plannedAt the sequence of the commit on which the expected change was planned; -1 without a plan. Only a later commit
 *     counts as an application of that plan, since a change can be made, undone, and planned again
 */
public record ApplyOptions(boolean prunes, boolean isExact, boolean allowsEmpty, long plannedAt) {

    /** A merge that keeps the changes of others, and removes no node that had a file. */
    public static final ApplyOptions STANDARD = new ApplyOptions(false, false, false);

    /**
     * Creates the options of a folder that is applied without a plan.
     *
     * @param prunes whether nodes whose files are gone are removed
     * @param isExact whether the files win everywhere
     * @param allowsEmpty whether nodes are removed although the folder has no file of their pattern
     */
    public ApplyOptions(boolean prunes, boolean isExact, boolean allowsEmpty) {
        this(prunes, isExact, allowsEmpty, -1);
    }
}
