package io.revtree.internal.workflow.reconciler.edit;

import io.revtree.internal.workflow.reconciler.settings.DeclaredReads;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallFormat;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The repetition of calls that no commit has outdated, but a new instance: it knows more fields, makes more reads, or uses another form. The
 * devices would otherwise lack these values until their next change. The repeated calls pass the waves anew. Not thread-safe.
 */
final class OutdatedCalls {

    private final TargetEdits targets;
    private final LedgerRecords records;
    private final CallFormat format;

    OutdatedCalls(TargetEdits targets) {
        this.targets = targets;
        this.records = targets.records();
        this.format = records.callFormat();
    }

    /** Compares the last calls with those of an instance that holds the lease. */
    void repeatFor(InstanceOptions instance) {
        repeatWithUnseenFields();
        DeclaredReads reads = instance.reads();
        if (records.hasAgents()) {
            return;
        } else if (reads == null) { // a driver in Java chooses its own reads, and gets messages in any form
            format.setReads(null);
            format.setNative(records.settings().isNativeForm());
        } else {
            useReads(reads);
            useForm(instance.isNative());
        }
    }

    /** Compares the last calls with those that agents would get now, which any process can tell from the settings. */
    void repeatForAgents() {
        useReads(records.settings().requireAgents().settings().declaredReads());
        useForm(records.settings().isNativeForm());
    }

    private void useReads(DeclaredReads reads) {
        if (!reads.equals(format.reads())) {
            format.setReads(reads);
            NewReads search = new NewReads(targets.head(), reads);
            repeat(search::lacksRead, search::runsWithoutRead);
        }
    }

    /** Another form makes all targets due, since a device may lack a zero that only the new form spells, and that no commit would bring. */
    private void useForm(boolean isNative) {
        if (format.isNative() != isNative) {
            format.setNative(isNative);
            repeat(last -> true, TargetState::isRunning);
        }
    }

    private void repeat(Predicate<CallResult> isOutdated, Predicate<TargetState> runsOutdated) {
        List<String> outdated = Stream.concat(
                        records.results().all().filter(isOutdated).map(CallResult::path),
                        records.targets().all().filter(runsOutdated).map(TargetState::path))
                .distinct()
                .filter(path ->
                        !records.state(path).isRemoved() && !records.state(path).isDrifted())
                .toList();
        for (String path : outdated) {
            targets.makeDue(path);
            targets.rollouts().ifPresent(sync -> sync.forgetPassed(path));
        }
        if (!outdated.isEmpty()) {
            targets.rollouts().ifPresent(sync -> sync.searchAll(/* predictsReadsAgain= */ true));
            targets.propagate();
        }
    }

    /** Makes the targets due whose last call has one of the {@link UnseenFields} that this program knows. */
    private void repeatWithUnseenFields() {
        Set<String> unknown = targets.head().unknownToProgram().all();
        if (unknown.containsAll(format.unseenFields())) {
            return;
        }
        // A canary that never got a value says nothing about it.
        targets.rollouts().ifPresent(sync -> sync.planner().restart());
        records.results()
                .all()
                .filter(last -> !unknown.containsAll(last.unseenFields()))
                .forEach(last -> {
                    records.put(targets.state(last.path())
                            .after(new TargetEvent.StateUnknown(last.firstCommit()))
                            .after(new TargetEvent.Retried()));
                    targets.rollouts().ifPresent(sync -> sync.forgetPassed(last.path()));
                });
        format.retainUnseenFields(unknown);
    }
}
