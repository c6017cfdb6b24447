package io.revtree.folder;

import io.revtree.PreparedCommit;

/** The merge of a folder into a branch, ready for a plan ({@link #preview}) or a commit ({@link #submit}). Not thread-safe. */
public interface PreparedApply extends PreparedCommit {

    /**
     * Returns the findings of the last preview or commit.
     *
     * @return the base, the drift and the listed removals
     * @throws IllegalStateException if neither has returned yet
     */
    FolderReport report();
}
