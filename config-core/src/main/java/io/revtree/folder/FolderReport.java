package io.revtree.folder;

import io.revtree.CommitId;
import io.revtree.ConfigChange;
import io.revtree.internal.util.memory.PagedList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The findings of a plan besides its changes, conflicts and violations. Immutable.
 *
 * @param base the origin of the state with which the files and the tree were compared
 * @param baseCommit the commit at which the folder was last applied, or from which it was exported; null without a base
 * @param drift the differences that stay, as changes from the files to the tree: {@code before} is the node in the files, and
 *     {@code after} that in the tree. Nodes at or below {@code removals}, and those with conflicts, are left out
 * @param removals the paths of the nodes whose files are gone, and that stay because the options do not remove them
 * @param emptyPatterns the patterns without any file, whose nodes are removed only with {@link ApplyOptions#allowsEmpty allow_empty}; only
 *     those that have nodes among {@code removals}
 * @param alreadyApplied the commit by which this folder has made the expected change before; otherwise null
 * @param isEdited whether the files differ from the base, so that an export would overwrite edits; also true if the base is uncertain
 * @param handedOver the paths of the nodes that the files would remove, and that stay because another folder has applied them
 */
public record FolderReport(
        Base base,
        @Nullable CommitId baseCommit,
        List<ConfigChange> drift,
        List<String> removals,
        List<String> emptyPatterns,
        @Nullable CommitId alreadyApplied,
        boolean isEdited,
        List<String> handedOver) {

    /** The origins of a base. */
    public enum Base {
        /** The files as they were last applied. */
        APPLIED,
        /** The commit from which the folder was exported. */
        EXPORTED,
        /** No base is known, as for files that were written by hand, or whose export was pruned. */
        NONE
    }

    /** Copies the lists. */
    public FolderReport {
        drift = PagedList.copyOf(drift);
        removals = List.copyOf(removals);
        emptyPatterns = List.copyOf(emptyPatterns);
        handedOver = List.copyOf(handedOver);
    }
}
