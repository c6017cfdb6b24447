package io.revtree.service;

import io.revtree.FaultKind;
import io.revtree.ReconcilerException;
import io.revtree.service.request.RequestException;
import io.revtree.status.Arrival;
import io.revtree.status.Reconcilers;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import java.util.List;

/** The reads of {@link Reconcilers} in the form that servers answer with: paged, bounded, and with a fault for an absent target. */
public final class ReconcilerReads {

    /** The greatest number of revisions in one request for their arrivals. */
    public static final int REVISIONS_MAX = 100;

    private ReconcilerReads() {}

    /**
     * Returns one page of targets, which knows whether more follow.
     *
     * @param reconcilers the reconcilers of the tree
     * @param name the name of one
     * @param query the targets to return
     * @return the page
     */
    public static Page<TargetStatus> page(Reconcilers reconcilers, String name, TargetQuery query) {
        TargetQuery more = new TargetQuery(query.below(), query.isPendingOnly(), query.after(), query.limit() + 1);
        return Page.of(reconcilers.targets(name, more).stream(), query.limit());
    }

    /**
     * Returns the status of one target.
     *
     * @param reconcilers the reconcilers of the tree
     * @param name the name of one
     * @param path the path of the target
     * @return its status
     * @throws ReconcilerException if the node is not a target
     */
    public static TargetStatus target(Reconcilers reconcilers, String name, String path) {
        TargetStatus target = reconcilers.target(name, path);
        if (target == null) {
            throw new ReconcilerException(
                    FaultKind.NOT_FOUND,
                    path + " is not a target of the reconciler " + name + "; give an existing node of "
                            + reconcilers.status(name).pattern());
        }
        return target;
    }

    /**
     * Returns how far commits have arrived.
     *
     * @param reconcilers the reconcilers of the tree
     * @param name the name of one
     * @param revisions 1 to {@link #REVISIONS_MAX} revisions
     * @return one answer for each revision
     */
    public static List<Arrival> arrivals(Reconcilers reconcilers, String name, List<String> revisions) {
        if (revisions.isEmpty() || revisions.size() > REVISIONS_MAX) {
            throw RequestException.malformed("give rev 1 to " + REVISIONS_MAX + " times, not " + revisions.size());
        }
        return reconcilers.arrivals(name, revisions);
    }
}
