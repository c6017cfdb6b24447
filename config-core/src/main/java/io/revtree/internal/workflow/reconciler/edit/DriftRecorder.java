package io.revtree.internal.workflow.reconciler.edit;

import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The steps of the search for drift, in which a driver compares applied devices with their recorded states. Not thread-safe. */
public final class DriftRecorder {

    private final InstanceContext context;
    private final TargetEdits targets;
    private final LedgerRecords records;

    DriftRecorder(InstanceContext context, TargetEdits targets) {
        this.context = context;
        this.targets = targets;
        this.records = targets.records();
    }

    /** Returns assignments for observing the next applied or drifted targets after a path, which may be empty. */
    public List<Assignment> observations(String after, int limit, Predicate<String> isBusy) {
        var attempt = new Assignment.Attempt(0, 0, false, records.callFormat().isNative());
        return records.results()
                .range("", after)
                .filter(last -> isObservable(last.path()) && !isBusy.test(last.path()))
                .limit(limit)
                .map(last ->
                        new Assignment(context, targets.head(), last, TargetState.applied(last.path()), attempt, false))
                .toList();
    }

    /**
     * Records what an observation found, unless the target has become due meanwhile.
     *
     * @param drift the difference; null for none
     */
    public void observed(Assignment observation, @Nullable String drift, boolean repairs) {
        String path = observation.path();
        if (!isObservable(path) || records.result(path) == null) {
            return;
        }
        // A target in a roll-out is not repaired, since that would hide from its wave that a value does not last.
        if (drift != null && repairs && records.rollouts().target(path) == null) {
            targets.makeDue(path);
            return;
        }
        String recordable = drift == null
                ? null
                : targets.resealer().error(drift, observation.state().commit().schema());
        records.put(targets.state(path).after(new TargetEvent.Observed(recordable)));
    }

    private boolean isObservable(String path) {
        TargetState row = records.pending(path);
        return row == null || row.isDrifted();
    }
}
