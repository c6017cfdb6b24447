package io.revtree.internal.bridge;

import io.revtree.status.TargetStatus;
import java.util.List;

/**
 * The targets that one commit has made due. For a commit of a merged branch, they are those of the merge.
 *
 * @param isPartial whether the caller may not read all targets; a hidden one is never listed, and counts only while it waits
 * @param targets their number
 * @param waiting the number of those that have applied neither this commit nor a later one
 * @param failing the number of waiting targets whose last call failed
 * @param first at most 10 targets, beginning with the failing and the waiting ones; none if the request has several revisions
 */
public record OwnTargets(boolean isPartial, int targets, int waiting, int failing, List<OwnTarget> first) {

    /**
     * A target that a commit has made due.
     *
     * @param state APPLIED, DUE or FAILED, whatever later commits need
     */
    public record OwnTarget(String path, TargetStatus.State state) {}
}
