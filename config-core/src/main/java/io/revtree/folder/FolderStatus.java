package io.revtree.folder;

import io.revtree.Commit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The commits that a tree keeps from prunes for one folder. Immutable.
 *
 * @param name the name of the folder
 * @param bases the applications that are the base of some branch, newest first
 * @param exported the commit that is kept for an export that has not been applied yet; null for none
 */
public record FolderStatus(
        String name, List<Base> bases, @Nullable Commit exported) {

    /**
     * One application of a folder.
     *
     * @param branch the branch to which the folder was applied
     * @param commit the commit of the application; the head of that time if it made none
     */
    public record Base(String branch, Commit commit) {}

    /** Copies the list. */
    public FolderStatus {
        bases = List.copyOf(bases);
    }
}
