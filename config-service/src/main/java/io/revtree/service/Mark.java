package io.revtree.service;

import static io.revtree.service.bind.Adapter.INLINE;

import io.revtree.service.bind.Bind;
import io.revtree.status.TargetStatus;
import org.jspecify.annotations.Nullable;

/**
 * The summary of the targets of one reconciler at a place, as a listing shows it beside the place.
 *
 * @param path the place
 * @param due the number of due targets at or below it, also running and failing ones; inside of a target, that target counts
 * @param failing the number of due targets whose last call failed
 * @param drifted the number of targets with reported drift
 * @param isExact whether all targets were counted; otherwise the numbers are lower bounds
 * @param target the target that the place is or lies in; null for a place above the targets
 */
public record Mark(
        String path,
        int due,
        int failing,
        int drifted,
        boolean isExact,
        @Bind(INLINE) @Nullable Target target) {

    /**
     * The target of a mark.
     *
     * @param path the path of the target that the place is or lies in; a mark above the targets has none
     * @param state whether it is applied, and why not
     * @param error the error of its last call, or the description of drift; null for none
     */
    public record Target(
            @Bind(name = "target") String path,
            TargetStatus.State state,
            @Nullable String error) {}
}
