package io.revtree.folder;

/**
 * The ways in which a folder may override the tree.
 *
 * @param prunes whether nodes whose files are gone are removed; otherwise they are only listed
 * @param isExact whether the files win everywhere, so that there is neither a conflict nor drift. A node without a file is still
 *     removed only with {@code prunes}
 * @param allowsEmpty whether nodes are removed although the folder has no file of their pattern
 */
public record ApplyOptions(boolean prunes, boolean isExact, boolean allowsEmpty) {

    /** A merge that keeps the changes of others, and removes no node that had a file. */
    public static final ApplyOptions STANDARD = new ApplyOptions(false, false, false);
}
