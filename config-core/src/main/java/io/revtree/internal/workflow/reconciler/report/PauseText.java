package io.revtree.internal.workflow.reconciler.report;

import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.PauseState;
import io.revtree.internal.workflow.reconciler.stored.TargetTable;
import org.jspecify.annotations.Nullable;

/** The words that tell an operator why a reconciler is paused, and how to go on. Each method returns null if it is not paused. */
public final class PauseText {

    private PauseText() {}

    public static @Nullable String forOperator(String name, LedgerRecords records) {
        PauseState pause = records.pause();
        TargetTable.Counts counts = records.targets().counts();
        String resume = "revtree resume " + name;
        if (counts.urgent() > 0 && pause.allowsUrgentCalls()) {
            resume += "; the calls for a commit that was rolled back are not held (" + counts.urgent() + " left)";
        }
        return switch (pause.reason()) {
            case NONE -> null;
            case OPERATOR -> "paused by " + pause.operator() + "; go on with " + resume;
            case FAILURES ->
                "paused because too many targets failed (" + counts.failures() + " now); fix the cause, and go on with "
                        + resume;
            case REMOVALS ->
                "paused instead of removing more than half of the targets (" + counts.removals() + " of "
                        + records.results().size() + " now); restore them or accept that, and go on with " + resume;
            case COPY ->
                "paused because this tree is a copy or a restored backup, or its store has lost writes, so all targets are due;"
                        + " check the tree, make sure that no other tree drives the devices, and go on with " + resume;
            case UNRECOGNIZED -> "paused by a newer program; go on with " + resume;
        };
    }

    /** Returns the text for a caller who may read only a part of the tree, and must not learn of other targets. */
    static @Nullable String withoutCounts(PauseState pause) {
        return switch (pause.reason()) {
            case NONE -> null;
            case OPERATOR -> "paused by " + pause.operator() + "; resuming needs the right to steer";
            default -> "paused by a brake; resuming needs the right to steer";
        };
    }
}
