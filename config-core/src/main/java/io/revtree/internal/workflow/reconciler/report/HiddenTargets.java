package io.revtree.internal.workflow.reconciler.report;

import io.revtree.PrunedRevisionException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.ReaderIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The due targets that a caller may not read, but that still count when it waits for a commit. A hidden switch counts if that commit has made
 * it due, or if it lacks a change that the caller can read. Otherwise it does not: a dead device of one team must not fail the pipelines of all
 * others. Not thread-safe.
 */
final class HiddenTargets {

    private final LedgerRecords records;
    private final VisibleTargets visible;
    private final Timeline timeline;

    /** The targets that may lack a change which the caller can see. */
    private final List<TargetState> lackingVisibleChange = new ArrayList<>();

    private final List<TargetState> others = new ArrayList<>();

    HiddenTargets(LedgerRecords records, VisibleTargets visible, Timeline timeline) {
        this.records = records;
        this.visible = visible;
        this.timeline = timeline;
        if (!visible.isAll()) {
            // A drifted target has applied all commits, so none waits for it.
            records.targets()
                    .all()
                    .filter(row -> !row.isDrifted() && !visible.has(row.path()))
                    .forEach(row -> (mayLackVisibleChange(row.path()) ? lackingVisibleChange : others).add(row));
        }
    }

    /** The reads of a target are unknown until its first call has ended. */
    private boolean mayLackVisibleChange(String path) {
        CallResult last = records.result(path);
        return last == null
                || visible.hasPart(path)
                || last.appliedReads().stream()
                        .anyMatch(read -> visible.hasPart(read.read().path().toString())
                                && !timeline.head().isSame(read));
    }

    /** Returns the targets that wait for the commit with a sequence. */
    List<TargetState> waitingFor(long sequence) {
        Predicate<TargetState> waits = row -> row.since() <= sequence;
        Stream<TargetState> madeDue = others.stream().anyMatch(waits) ? madeDue(sequence) : Stream.empty();
        return Stream.concat(lackingVisibleChange.stream(), madeDue)
                .filter(waits)
                .toList();
    }

    /** All targets count if the change of the commit cannot be read, or includes the schema. */
    private Stream<TargetState> madeDue(long sequence) {
        try {
            CommitStep step = sequence == 0 ? null : timeline.stepTo(sequence);
            if (step == null
                    || !step.before()
                            .commit()
                            .schema()
                            .equals(step.after().commit().schema())) {
                return others.stream();
            }
            var paths = step.madeDue(records, ReaderIndex.Filter.ALL);
            return others.stream().filter(row -> paths.contains(row.path()));
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return others.stream();
        }
    }
}
