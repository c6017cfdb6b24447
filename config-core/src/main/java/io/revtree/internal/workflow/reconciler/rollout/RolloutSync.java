package io.revtree.internal.workflow.reconciler.rollout;

import com.google.protobuf.ByteString;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.workflow.reconciler.device.PendingMoves;
import io.revtree.internal.workflow.reconciler.device.TargetPresence;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.ResealedAncestors;
import io.revtree.internal.workflow.reconciler.due.Resealer;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.input.LedgerCursor;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.Failure;
import io.revtree.internal.workflow.reconciler.plan.PendingChanges;
import io.revtree.internal.workflow.reconciler.plan.Planner;
import io.revtree.internal.workflow.reconciler.plan.RolloutEvent;
import io.revtree.internal.workflow.reconciler.plan.RolloutEvent.OfDevice;
import io.revtree.internal.workflow.reconciler.plan.RolloutRecord;
import io.revtree.internal.workflow.reconciler.plan.RolloutState;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.plan.WaveStage;
import io.revtree.internal.workflow.reconciler.state.CallPermit;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.InputPair;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.ReaderIndex;
import io.revtree.internal.workflow.records.RecordIds;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The link between the targets of a ledger and the {@link Planner}, for one transaction. It tells the planner the pending changes of each edited
 * target and the state of its device, and gives the target the {@link CallPermit} that follows from its stage. Not thread-safe.
 */
public final class RolloutSync {

    private final LedgerRecords records;
    private final RolloutState state;
    private final Timeline timeline;
    private final CommitState head;
    private final RollbackCheck rollbacks;
    private final PendingChangeSearch search;
    private final Planner planner;

    /** The answers of {@link #editsOnlyFailedTargets}, by the sequence of the commit. */
    private final Map<Long, Boolean> corrections = new HashMap<>();

    public RolloutSync(
            LedgerRecords records, Timeline timeline, ResealedAncestors ancestors, RollbackCheck rollbacks, long now) {
        this.records = records;
        this.state = records.rollouts();
        this.timeline = timeline;
        this.head = timeline.head();
        this.rollbacks = rollbacks;
        this.search = new PendingChangeSearch(records, timeline, ancestors, rollbacks);
        this.planner = new Planner(
                state,
                records.settings().waveRules(),
                head.commit().sequence(),
                new RolloutRecord.Start(RecordIds.bytes(head.commit().id()), now),
                this::passed);
    }

    public Planner planner() {
        return planner;
    }

    private void passed(RolloutTarget target, List<Change> changes) {
        rollbacks.notePass(target, changes);
        search.forgetExpectedReads(target);
        // A target that is still due, or has gained changes since its call, needs these computed from its new passed
        // input.
        boolean isDue = records.targets().permit(target.path()) != null;
        if (isDue || !target.changes().equals(changes)) {
            records.markForSync(target.path());
        }
    }

    /** Brings the pending changes, the halts and the permits up to date with all edits so far. It may be called at any time. */
    public void update() {
        if (records.release04().exist()) {
            new Release04Takeover(records, this).run();
        } else if (!records.changeSearch().coversAllTargets()) {
            searchAll(/* predictsReadsAgain= */ false);
        }
        // A pass or a halt changes further targets, so this is repeated until nothing changes.
        Set<String> edited;
        do {
            edited = records.takeMarkedForSync();
            forEachConnected(
                    head.readingAhead(List.copyOf(edited), records),
                    connected -> updateChanges(connected, /* predictsReadsAgain= */ false));
            planner.updateHalts();
            // The planner may have moved further targets to another stage, which need other permits too.
            edited.addAll(records.rolloutTables().takeRestaged());
            forEachConnected(edited.stream(), this::grantPermits);
        } while (!edited.isEmpty());
    }

    /** Calls an action for each target together with those that moves connect with it. Without a move, that is a list of one. */
    private void forEachConnected(Stream<String> paths, Consumer<List<TargetState>> action) {
        Set<String> done = new HashSet<>();
        paths.forEach(path -> {
            if (!done.contains(path)) {
                List<TargetState> connected = PendingMoves.connected(records, path);
                connected.subList(1, connected.size()).forEach(partner -> done.add(partner.path()));
                action.accept(connected);
            }
        });
    }

    // Pending changes

    private void setChanges(String path, PendingChanges pending) {
        planner.handle(path, new RolloutEvent.Changed(pending, false));
    }

    private void updateChanges(List<TargetState> connected, boolean predictsReadsAgain) {
        // The targets of a move are known to the planner by the lowest of their paths.
        String name = connected.get(0).isPartOfMove()
                ? Collections.min(connected.stream().map(TargetState::path).toList())
                : "";
        for (TargetState row : connected) {
            RolloutTarget old = state.target(row.path());
            PendingChanges pending = search.of(row, old, name, predictsReadsAgain);
            planner.handle(
                    row.path(),
                    new RolloutEvent.Changed(
                            pending, old != null && old.failure() != null && hasCorrection(old, pending)));
            if (old == null && row.hasError()) { // it has failed outside of all waves
                planner.handle(
                        row.path(),
                        new RolloutEvent.FailedEarlier(
                                row.isStuck() ? Failure.Cause.REFUSED : Failure.Cause.TIMED_OUT,
                                Failure.Handling.ACCEPTED,
                                change -> false));
            }
        }
    }

    private boolean hasCorrection(RolloutTarget old, PendingChanges pending) {
        Set<Long> known = Change.ids(old.changes());
        return pending.changes().stream()
                .anyMatch(change -> !known.contains(change.id())
                        && corrections.computeIfAbsent(change.commit(), this::editsOnlyFailedTargets));
    }

    private boolean editsOnlyFailedTargets(long commit) {
        try {
            CommitStep step = commit == 0 ? null : timeline.stepTo(commit);
            return step != null
                    && step.madeDue(records, ReaderIndex.Filter.ALL).stream()
                            .map(state::target)
                            .allMatch(target -> target != null && target.failure() != null);
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return false;
        }
    }

    /**
     * Computes the pending changes, the rings and the kinds of all targets again.
     *
     * @param predictsReadsAgain whether to drop the {@link ExpectedReads} so far, which are otherwise kept until a target's node changes
     */
    public void searchAll(boolean predictsReadsAgain) {
        records.changeSearch().setCoversAllTargets(true);
        search.checkFields();
        state.discardChoice();
        List<String> paths = Stream.concat(
                        records.targets().all().map(TargetState::path),
                        state.targets().stream().map(RolloutTarget::path))
                .distinct()
                .toList();
        forEachConnected(head.readingAhead(paths, records), connected -> {
            updateChanges(connected, predictsReadsAgain);
            for (TargetState row : connected) {
                RolloutTarget target = state.target(row.path());
                if (target != null) {
                    setChanges(
                            row.path(),
                            target.pending().withRingAndKinds(search.ring(row.path()), search.kinds(row.path())));
                }
            }
        });
    }

    /** Sets the first changes of a target while a comparison has its node at hand, so that {@link #update} need not read the fleet again. */
    public void compared(TargetState row, ByteString digest, @Nullable CallResult last) {
        if (!row.isApplied()
                && !row.isPartOfMove()
                && !records.release04().exist()
                && state.target(row.path()) == null
                && last != null
                && !row.device().isUncertain()) {
            setChanges(row.path(), search.ofNewlyDue(row, digest, last));
            planner.handle(row.path(), new RolloutEvent.PresenceKnown(TargetPresence.of(records, row), false));
            records.markSynced(row.path());
        }
    }

    /**
     * Catches up on the predictions of reads. Those of a Java driver cannot be predicted until its first call has succeeded, so the targets
     * of a new reconciler lack the changes of the nodes that they will read.
     */
    void learnReads() {
        CallResult example = records.changeSearch().lacksExampleCall() ? search.exampleCall() : null;
        if (example != null) {
            records.changeSearch().setLacksExampleCall(false);
            if (!example.appliedReads().isEmpty()) {
                List<RolloutTarget> free =
                        state.targets().stream().filter(RolloutTarget::isFree).toList();
                searchAll(/* predictsReadsAgain= */ true);
                // The new changes would end the freedom that an admin has given.
                free.forEach(target -> planner.handle(target.path(), RolloutEvent.OfAdmin.FREED));
                update();
            }
        }
    }

    /** Makes the changes of the commit {@code since} and of later ones pending again, although calls have brought them to the target. */
    void markPendingSince(String path, long since) {
        setChanges(path, search.since(since, search.inputBefore(since, path), records.state(path)));
    }

    /** Makes all fields and reads of a pending target its changes, since nobody knows which of them its device has. */
    public void forgetPassed(String path) {
        TargetState row = records.state(path);
        setChanges(path, search.since(row.since(), InputPair.Passed.UNKNOWN, row));
    }

    /**
     * Translates the roll-outs across a change of the schema. The stored inputs come first, or the search would take resealed secrets for new
     * changes. All targets are searched afterwards, since the schema may have changed their rings or what they inherit.
     */
    public void reseal(Resealer resealer, LedgerCursor earlier) {
        state.targets().forEach(target -> setChanges(target.path(), search.resealed(target, resealer, earlier)));
        update();
        searchAll(/* predictsReadsAgain= */ false);
        if (!state.rollouts().isEmpty() && resealer.marksSecrets(RecordIds.id(earlier.schema()))) {
            planner.redact(Resealer.REMOVED_TEXT);
        }
    }

    // Permits

    /**
     * The paths of a move all get the weakest of their permits, since the first call lets all others follow. A running call keeps its own
     * permit, by which the wave waits for it.
     */
    private void grantPermits(List<TargetState> connected) {
        CallPermit weakest = CallPermit.FREE;
        for (TargetState row : connected) {
            reportDevice(row);
            RolloutTarget target = state.target(row.path());
            if (target != null && permit(target.stage()).compareTo(weakest) < 0) {
                weakest = permit(target.stage());
            }
        }
        for (TargetState row : connected) {
            RolloutTarget target = state.target(row.path());
            CallPermit permit = target == null ? CallPermit.HELD : row.isRunning() ? permit(target.stage()) : weakest;
            // The planner does not know a mere repetition, which keeps its permit unless a wave takes the target.
            if (!row.isApplied() && permit != row.permit() && (permit.isAwaited() || !search.isRepetition(row))) {
                // A target that enters a wave is called at once. One that only shares the permit of a partner keeps its
                // backoff, or each failure of a move's removal would be followed by the next call.
                boolean entersWave =
                        permit == CallPermit.ADMITTED && target != null && target.stage() instanceof WaveStage.Admitted;
                boolean needsRetry = entersWave && (row.isStuck() || row.call() instanceof CallState.BackingOff);
                records.putPermitted((needsRetry ? row.after(new TargetEvent.Retried()) : row)
                        .after(new TargetEvent.Permitted(permit)));
            }
        }
    }

    private void reportDevice(TargetState row) {
        boolean isFailing = row.hasError() && row.trouble().attempts() > 0;
        planner.handle(row.path(), new RolloutEvent.PresenceKnown(TargetPresence.of(records, row), isFailing));
        if (row.isApplied()) {
            planner.handle(row.path(), OfDevice.UP_TO_DATE);
        } else if (!row.isRunning() && !(row.call() instanceof CallState.Refused)) {
            planner.handle(row.path(), OfDevice.NEEDS_CALL);
        }
    }

    private static CallPermit permit(WaveStage stage) {
        return switch (stage) {
            case WaveStage.Waiting(var retryPermit) ->
                switch (retryPermit) {
                    case NONE -> CallPermit.HELD;
                    case NEEDS_SLOT -> CallPermit.RETRY_WITH_SLOT;
                    case UNLIMITED -> CallPermit.RETRY;
                };
            case WaveStage.Admitted _ -> CallPermit.ADMITTED;
            case WaveStage.Called _ -> CallPermit.CALLED;
            case WaveStage.Retrying _ -> CallPermit.RETRY;
            case WaveStage.Free _, WaveStage.FreeCalled _ -> CallPermit.FREE;
            // Its call has succeeded, and a further change waits for the verdict.
            case WaveStage.Applied _, WaveStage.Probing _, WaveStage.Returned _ -> CallPermit.HELD;
        };
    }

    // Calls

    /** Notes that the call of a target begins. That changes neither its pending changes nor its permit, so {@link #update} may skip it. */
    public void began(TargetState row) {
        if (row.permit() != CallPermit.REPEATED) {
            planner.handle(row.path(), OfDevice.CALL_BEGAN);
            records.markSynced(row.path());
        }
    }

    /** Notes the end of a call, whose result is recorded. The call may have made reads that nobody had predicted, and so sent more changes. */
    public void ended(String path, OfDevice outcome) {
        RolloutTarget old = state.target(path);
        if (old != null
                && old.awaitsVerdict()
                && !old.isFree()
                && !old.pending().isPartOfMove()) {
            updateChanges(PendingMoves.connected(records, path), /* predictsReadsAgain= */ false);
            if (!old.equals(state.target(path))) {
                planner.handle(path, new RolloutEvent.AlsoSent(search.readByLastCall(path)));
            }
            // The usual success leaves a target applied, which has no permit to update.
            if (old.stage() instanceof WaveStage.Called && records.pending(path) == null) {
                records.markSynced(path);
            }
        }
        if (old != null && old.isInWave()) {
            records.waveTimer().cancelSoak(); // a late success needs the whole soak
        }
        planner.handle(path, outcome);
    }

    /** Fails a target whose agent has undone its last call, which had brought the commit {@code since} and later ones. */
    public void fellBack(String path, long since) {
        RolloutTarget old = state.target(path);
        if (old == null || !old.isExposed()) {
            markPendingSince(path, since);
        }
        planner.handle(path, OfDevice.FELL_BACK);
    }
}
