package io.revtree.internal.workflow.reconciler.device;

import io.revtree.internal.workflow.reconciler.plan.Presence;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;

/** The question whether the device of a target can be reached. Agents show that by their requests, and drivers by their last call. */
public final class TargetPresence {

    private TargetPresence() {}

    public static Presence of(LedgerRecords records, TargetState target) {
        if (records.hasAgents()) {
            return records.agents().presence(target.path());
        }
        // During a move, only the call at the old path has tried to reach the device.
        return target.trouble().isAbsence()
                        || PendingMoves.sources(records, target)
                                .anyMatch(source -> source.trouble().isAbsence())
                ? Presence.ABSENT
                : Presence.PRESENT;
    }

    public static boolean isAbsent(LedgerRecords records, TargetState target) {
        return of(records, target) == Presence.ABSENT;
    }
}
