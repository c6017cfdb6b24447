package io.revtree.internal.workflow.reconciler.rollout;

import com.google.protobuf.ByteString;
import io.revtree.CorruptObjectException;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.workflow.reconciler.device.Handovers;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.Resealer;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.due.WaveField;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.Failure;
import io.revtree.internal.workflow.reconciler.plan.Planner;
import io.revtree.internal.workflow.reconciler.plan.RolloutRecord;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Load;
import io.revtree.internal.workflow.reconciler.state.CallPermit;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.ledger.LedgerProtos.Cursor;
import io.revtree.ledger.LedgerProtos.Plan;
import io.revtree.ledger.LedgerProtos.Result;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The link between the targets of a ledger and the {@link Planner}. It tells the planner what each edited target carries and whether its
 * device has that, and gives the target the permit that follows. Not thread-safe.
 */
public final class RolloutSync {

    private final LedgerRecords records;
    private final Timeline timeline;
    private final CommitState head;
    private final PendingChangeSearch loads;
    private final Planner planner;
    private final Map<Long, Boolean> mending = new HashMap<>();

    public RolloutSync(LedgerRecords records, Timeline timeline, PendingChangeSearch loads, RollbackCheck rollbacks, long now) {
        this.records = records;
        this.timeline = timeline;
        this.head = timeline.head();
        this.loads = loads;
        records.rolloutState().head = head.commit().sequence();
        this.planner =
                records.planner(new RolloutRecord.Start(RecordIds.bytes(head.commit().id()), now), passed -> {
                    rollbacks.notePass(passed);
                    loads.unexpect(passed);
                    if (records.targets().permit(passed.path()) != null
                            || !passed.changes().equals(passed.tried())) {
                        records.noteEdited(passed.path());
                    }
                });
    }

    public Planner planner() {
        return planner;
    }

    private Plan.Builder plan() {
        return records.header().getStagingBuilder().getPlanBuilder();
    }

    /** Brings the carriers, the halts and the permits up to date with all edits so far. */
    public void follow() {
        if (!records.hasPlan()) {
            new Release04Takeover(records, this, loads).takeOver();
        } else if (!plan().getIsDescribed()) {
            describeAll(false);
        }
        Set<String> edited;
        do {
            edited = records.takeEdited();
            forEachUnit(head.readingAhead(List.copyOf(edited), records), unit -> describe(unit, false));
            planner.settle();
            edited.addAll(records.storedRolloutState().takeRestaged());
            forEachUnit(edited.stream(), this::grant);
        } while (!edited.isEmpty());
    }

    /** Gives a target its first carrier while a comparison has its node at hand, so that no later step reads the fleet again. */
    public void compared(TargetState row, ByteString digest, @Nullable Result last) {
        if (!row.isApplied()
                && !row.isInvolved()
                && records.hasPlan()
                && records.carrier(row.path()) == null
                && last != null
                && !row.device().isUncertain()) {
            planner.wants(row.path(), loads.first(row, digest, last), false);
            planner.sighted(row.path(), records.presence(row), false);
            records.noteFollowed(row.path());
        }
    }

    public void describeAll(boolean expectsAnew) {
        plan().setIsDescribed(true);
        WaveField unused = loads.field();
        records.rolloutState().isChoiceCurrent = false;
        List<String> paths = Stream.concat(
                        records.pending().map(TargetState::path), records.rolloutState().carriers.keySet().stream())
                .distinct()
                .toList();
        forEachUnit(head.readingAhead(paths, records), unit -> {
            describe(unit, expectsAnew);
            for (TargetState row : unit) {
                RolloutTarget carrier = records.carrier(row.path());
                if (carrier != null) {
                    Load old = carrier.load();
                    planner.wants(
                            row.path(),
                            new Load(old.changes(), loads.ring(row.path()), old.unit(), old.since(), old.inputs()),
                            false);
                }
            }
        });
    }

    /** Lets the additions that came before any success carry the reads that the first one has shown. Freed ones stay free. */
    public void learnReads() {
        Result example = plan().getLacksExample() ? loads.expected().example() : null;
        if (example != null) {
            plan().clearLacksExample();
            if (!LedgerRecords.appliedReads(example).isEmpty()) {
                List<RolloutTarget> freed = records.rolloutState().carriers.values().stream()
                        .filter(RolloutTarget::isFree)
                        .toList();
                describeAll(true);
                freed.forEach(carrier -> planner.free(carrier.path()));
                follow();
            }
        }
    }

    private void forEachUnit(Stream<String> paths, Consumer<List<TargetState>> action) {
        Set<String> partners = new HashSet<>();
        paths.forEach(path -> {
            if (!partners.contains(path)) {
                List<TargetState> unit = Handovers.connected(records, path);
                unit.subList(1, unit.size()).forEach(row -> partners.add(row.path()));
                action.accept(unit);
            }
        });
    }

    private void describe(List<TargetState> unit, boolean expectsAnew) {
        String name = unit.get(0).isInvolved()
                ? Collections.min(unit.stream().map(TargetState::path).toList())
                : "";
        for (TargetState row : unit) {
            RolloutTarget old = records.carrier(row.path());
            Load load = loads.of(row, old, name, expectsAnew);
            planner.wants(row.path(), load, old != null && old.failure() != null && isMended(old, load));
            if (old == null && row.hasError()) { // it has failed outside of all waves
                planner.hadFailed(
                        row.path(),
                        row.waits() ? Failure.Cause.REFUSED : Failure.Cause.LATE,
                        Failure.Weight.ACCEPTED,
                        change -> false);
            }
        }
    }

    private boolean isMended(RolloutTarget old, Load load) {
        Set<Long> known = Change.ids(old.changes());
        return load.changes().stream()
                .anyMatch(change -> !known.contains(change.id())
                        && mending.computeIfAbsent(change.commit(), this::touchesOnlyFailed));
    }

    private boolean touchesOnlyFailed(long commit) {
        try {
            CommitStep step = commit == 0 ? null : timeline.stepTo(commit);
            return step != null
                    && step.madeDue(records, reader -> true).stream()
                            .map(records::carrier)
                            .allMatch(carrier -> carrier != null && carrier.failure() != null);
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return false;
        }
    }

    /**
     * The targets of a move get the weakest of their permits, since the first call lets all others follow. A running call keeps its own: the
     * wave waits for it by that permit, which also stores its stage.
     */
    private void grant(List<TargetState> unit) {
        CallPermit weakest = CallPermit.FREE;
        for (TargetState row : unit) {
            planner.sighted(
                    row.path(),
                    records.presence(row),
                    row.hasError() && row.trouble().attempts() > 0);
            if (row.isApplied()) {
                planner.has(row.path());
            } else if (!row.isRunning() && !(row.call() instanceof CallState.Refused)) {
                planner.lacks(row.path());
            }
            RolloutTarget carrier = records.carrier(row.path());
            weakest = carrier != null && permit(carrier).compareTo(weakest) < 0 ? permit(carrier) : weakest;
        }
        for (TargetState row : unit) {
            RolloutTarget carrier = records.carrier(row.path());
            CallPermit permit = carrier == null ? CallPermit.HELD : row.isRunning() ? permit(carrier) : weakest;
            if (!row.isApplied() && permit != row.permit() && (permit.isAwaited() || !loads.isRepeated(row))) {
                boolean rests =
                        permit == CallPermit.ADMITTED && (row.waits() || row.call() instanceof CallState.BackingOff);
                records.targets()
                        .put(
                                (rests ? row.after(new TargetEvent.Retried()) : row)
                                        .after(new TargetEvent.Permitted(permit)),
                                row.hasResult());
            }
        }
    }

    private static CallPermit permit(RolloutTarget carrier) {
        return switch (carrier.stage()) {
            case WAITING ->
                switch (carrier.invitation()) {
                    case NONE -> CallPermit.HELD;
                    case SCARCE -> CallPermit.SCARCE;
                    case OPEN -> CallPermit.INVITED;
                };
            case PROBED -> CallPermit.INVITED;
            case ADMITTED -> CallPermit.ADMITTED;
            case CALLED -> CallPermit.CALLED;
            case APPLIED, SUMMONED, ARRIVED -> CallPermit.HELD;
            case FREE, FREE_CALLED -> CallPermit.FREE;
        };
    }

    public void began(TargetState row) {
        if (row.permit() != CallPermit.REPEATED) {
            planner.called(row.path());
            records.noteFollowed(row.path());
        }
    }

    /** Notes the recorded end of a call, which may have made reads that nobody expected. */
    public void ended(String path, BiConsumer<Planner, String> outcome) {
        RolloutTarget old = records.carrier(path);
        if (old != null && old.isOnTrial() && !old.isFree() && old.load().unit().isEmpty()) {
            describe(Handovers.connected(records, path), false);
            if (!old.equals(records.carrier(path))) {
                planner.sentAlso(path, loads.readByLastCall(path));
            }
            if (old.stage() == RolloutTarget.Stage.CALLED && records.pending(path) == null) {
                records.noteFollowed(path);
            }
        }
        if (old != null && old.isMember()) {
            plan().clearSoakSince(); // a late success needs the whole soak
        }
        outcome.accept(planner, path);
    }

    /** Fails a target whose device has undone its last call, which has brought the commits from one on. */
    public void fellBack(String path, long since) {
        RolloutTarget old = records.carrier(path);
        if (old == null || !old.isTouched()) {
            planner.wants(path, loads.since(since, loads.before(since, path), records.state(path)), false);
        }
        planner.fellBack(path);
    }

    /** Lets a pending target carry all its fields and reads, since nobody knows which of them its device has. */
    public void forgetPassed(String path) {
        TargetState row = records.state(path);
        planner.wants(path, loads.since(row.since(), PendingChangeSearch.UNKNOWN, row), false);
    }

    /** Carries the roll-outs across a change of the schema. */
    public void reseal(Resealer resealer, Cursor earlier) {
        List.copyOf(records.rolloutState().carriers.values())
                .forEach(carrier -> planner.wants(carrier.path(), loads.resealed(carrier, resealer, earlier), false));
        follow();
        describeAll(false);
        if (!records.rolloutState().batches.isEmpty() && resealer.marksSecrets(RecordIds.id(earlier.getSchema()))) {
            planner.forgetTexts(Resealer.REMOVED_TEXT);
        }
    }
}
