package io.revtree.internal.workflow.ledger;

import com.google.protobuf.ByteString;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.call.CallLimits;
import io.revtree.internal.workflow.due.CommitState;
import io.revtree.internal.workflow.due.Lineage;
import io.revtree.internal.workflow.due.PendingRows;
import io.revtree.internal.workflow.due.Read;
import io.revtree.internal.workflow.due.Records;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.internal.workflow.rollout.Holds;
import io.revtree.ledger.LedgerProtos.Applied;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.OpenCall;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One transaction on the records of a reconciler, whose cursor is at the head. These are all steps in the life of a target. Each of
 * them may be repeated, because a transaction whose answer was lost runs again. Not thread-safe.
 */
public final class LedgerEdit {

    private static final int MASS_REMOVAL_TARGETS_MIN = 10;
    private static final long COLLECTION_MICROS = TimeUnit.HOURS.toMicros(1);

    /** Fewest calls after which garbage is collected before the hour is over. Each leaves up to 7 KB. */
    private static final long COLLECTION_CALLS_MIN = 50_000;

    private final Ledger ledger;
    private final Records records;
    private final HeadComparison comparison;
    private final Header.Builder header;
    private final CommitState head;
    private final long now;

    LedgerEdit(Ledger ledger, Records records, HeadComparison comparison) {
        this.ledger = ledger;
        this.records = records;
        this.comparison = comparison;
        this.header = records.header();
        this.head = comparison.head();
        this.now = ledger.repository().now();
    }

    /** Lets the holder of a lease begin calls, unless one with a higher number did; returns the number that is recorded now. */
    public long claim(long lease) {
        if (lease > header.getLease()) {
            header.setLease(lease).setCall(Math.max(header.getCall(), now));
            records.roster()
                    .rollouts()
                    .forEach(rollout -> rollout.clearSoakSince().clearRunningSince());
        }
        return header.getLease();
    }

    /** Returns the highest number of a call. It never falls, unless the store loses writes. */
    public long lastCall() {
        return header.getCall();
    }

    /** Treats the records as those of a copy, after the store has lost writes. Later calls get numbers above one that was given out. */
    public void distrust(long lastCall) {
        records.markAsCopy(now);
        header.setCall(Math.max(header.getCall(), Math.max(lastCall, now)));
    }

    /** Makes the targets due whose drivers could not see a field that this program knows. Only the holder of the lease does this. */
    public void repeatOutdatedCalls() {
        UnseenFields.repeatCalls(this);
    }

    /** Pauses the reconciler if too many targets have failed, or are about to be removed. */
    public void applyBrakes(CallLimits limits) {
        if (isPaused()) {
            return;
        }
        long targets = records.resultCount();
        if (!limits.allowsMassRemoval() && targets >= MASS_REMOVAL_TARGETS_MIN && 2 * header.getRemovals() > targets) {
            header.setPause(Header.Pause.REMOVALS);
        } else if (header.getFailures() >= limits.failuresMax()) {
            header.setPause(Header.Pause.FAILURES);
        }
    }

    public boolean isPaused() {
        return header.getPause() != Header.Pause.NONE;
    }

    /** Records the verdict of a check: its error, or null if the wave passes. */
    public void checked(Agenda.SoakedWave wave, @Nullable String error) {
        rollouts().checked(wave, error);
    }

    /** Passes, halts and begins the roll-outs for which the time has come. Only the holder of the lease does this. */
    public void advanceRollouts() {
        if (records.hasWaves()) {
            rollouts().advance();
        }
    }

    /** Halts the roll-outs with too many failures. A server without the lease does this before it begins further calls of their waves. */
    public void haltRollouts() {
        if (records.hasWaves()) {
            rollouts().haltFailed();
        }
    }

    /** Records that calls begin for those of some targets that are still due, and that no pause and no roll-out holds. */
    public List<Assignment> begin(List<String> paths, Duration timeout) {
        if (paths.isEmpty()) {
            return List.of();
        }
        head.readAhead(paths, records);
        if (records.hasWaves()) {
            closeLostCalls(paths);
        }
        Holds holds = holds();
        List<Assignment> begun = new ArrayList<>();
        for (String path : paths) {
            Pending pending = records.pending(path);
            if (pending != null
                    && !pending.getWaits()
                    && !records.isPaused(pending)
                    && holds.of(pending) == null
                    && Handovers.awaited(records, pending) == null) {
                begun.add(begin(path, pending, timeout));
            }
        }
        return begun;
    }

    /** The stage of a target stands still during its call, so it may allow a state that the head no longer has. */
    private void closeLostCalls(List<String> paths) {
        List<Pending> lost = paths.stream()
                .flatMap(path -> Stream.ofNullable(records.pending(path)))
                .filter(Pending::hasOpen)
                .toList();
        if (!lost.isEmpty()) {
            lost.forEach(row -> records.putPending(Records.path(row), withoutLostCall(row)));
            advanceRollouts();
        }
    }

    Pending.Builder withoutLostCall(Pending old) {
        return withTried(
                old.toBuilder().clearOpen(), comparison.contentAt(old.getOpen().getCommit(), Records.path(old)));
    }

    private Assignment begin(String path, Pending old, Duration timeout) {
        long number = header.getCall() + 1;
        header.setCall(number).setUncollected(header.getUncollected() + 1);
        Pending.Builder pending = withoutLostCall(old);
        Result last = records.result(path);
        boolean isCertain = last != null
                && !old.getUncertain()
                && !last.getApplied().getIsConverted()
                && isWhole(path, last.getApplied().getState());
        var attempt = new Assignment.Attempt(number, old.getAttempts() + 1, isCertain);
        Assignment call = new Assignment(ledger, head, path, last, pending.build(), attempt, records.hasAgents());
        if (last == null && !call.isRemoved()) {
            records.beginAddition(old);
        }
        if (old.getWipes() && !wipes(call)) {
            repeatAdditions(old); // the removal is given up
        }
        stages().begun(pending, call);
        OpenCall.Builder open = OpenCall.newBuilder()
                .setNumber(number)
                .setLease(header.getLease())
                .setTimeoutMillis(timeout.toMillis())
                .setCommit(
                        call.isRemoved()
                                ? ByteString.EMPTY
                                : RecordIds.bytes(head.commit().id()));
        records.putPending(
                path,
                pending.setOpen(open)
                        .setWipes(wipes(call))
                        .setUncertain(true)
                        .setAttempts(attempt.count())
                        .clearNextTry()
                        .clearAbsent()
                        .clearCountsAsRemoval());
        // The addition has not waited for a removal that failed permanently.
        if (!old.getMovedTo().isEmpty() && repeat(old.getMovedTo())) {
            records.putPending(old.getMovedTo(), uncertain(old.getMovedTo()).setMovedFrom(path));
        }
        return call;
    }

    /** Returns whether a driver gets all of an applied state. The device still has the values that a migration has dropped from it. */
    private boolean isWhole(String path, ByteString applied) {
        return head.converted(path, applied).size() == applied.size();
    }

    /** Makes a target due whose device a call for another path may have changed; returns false if it has had no call to repeat. */
    private boolean repeat(String path) {
        boolean repeats = head.has(path) && Handovers.holds(records, path);
        if (repeats) {
            boolean wasApplied = records.pending(path) == null;
            makeDue(path);
            if (wasApplied) {
                stages().exempt(path); // a wiped device must not wait for a wave to get its state back
            }
        }
        return repeats;
    }

    /** The device of an agent belongs to one path, so no other target can share it. */
    private boolean wipes(Assignment call) {
        return !records.hasAgents() && call.isRemoved() && call.destination().isEmpty();
    }

    /** Repeats the additions that may have overtaken a removal, and be of the device that it has wiped. */
    private void repeatAdditions(Pending removal) {
        if (removal.getLeft() > 0) {
            records.addedSince(removal.getLeft()).forEach(this::repeat);
        }
    }

    private static Pending.Builder withTried(Pending.Builder pending, ByteString state) {
        return state.isEmpty() ? pending : pending.setTried(state);
    }

    private Pending.Builder endedInDoubt(Pending.Builder pending, Assignment call) {
        ByteString state = call.content();
        boolean isOvertaken = records.hasBegunAdditionSince(pending.getLeft());
        return withTried(
                pending.clearOpen().setWipes(pending.getWipes() && isOvertaken),
                hasOtherSchema(call)
                        ? comparison
                                .resealer()
                                .sealed(call.path(), state, call.state().era())
                        : state);
    }

    /** Records a success for the state that the call was given. The target stays due if the head has another one. */
    public void succeeded(Assignment call) {
        Pending old = openFor(call);
        if (old == null) {
            return;
        }
        String path = call.path();
        boolean isMove = !call.destination().isEmpty();
        if (call.isRemoved()
                && (old.getOpen().getAgain() || (isMove && old.getMovedTo().isEmpty()))) {
            // The path keeps its device and its states: for a retry, or because the move that spared the device is off.
            records.putPending(path, PendingRows.dueAtOnce(old.toBuilder().clearOpen()));
            return;
        }
        if (wipes(call)) {
            repeatAdditions(old);
        }
        if (call.isRemoved() && !old.getMovedTo().isEmpty()) {
            repeat(old.getMovedTo()); // a node that has moved on has waited only for its last path
        }
        settle(call, old);
    }

    private void settle(Assignment call, Pending old) {
        String path = call.path();
        Result.Builder result = null;
        if (!call.isRemoved()) {
            result = digests(call)
                    .setApplied(Applied.newBuilder()
                            .setState(call.content())
                            .setCommit(RecordIds.bytes(call.state().commit().id()))
                            .setTime(now));
        }
        boolean isSame = head.isSameFor(path, result);
        if (result != null && hasOtherSchema(call)) {
            comparison.resealer().rewriteCopy(path, result, call.state().era());
            comparison.resealer().sealCopy(path, result, isSame);
        }
        records.putResult(path, result, firstAfter(call));

        Pending.Builder pending =
                Pending.newBuilder().setRemoved(old.getRemoved()).setCountsAsRemoval(old.getCountsAsRemoval());
        Handovers.carryOver(call, old, pending);
        pending.setLeft(pending.getRemoved() || pending.getVacates() ? old.getLeft() : 0);
        boolean isHalfDone = call.isRemoved() && old.getVacates();
        boolean repeats = old.getOpen().getAgain();
        if (repeats || isHalfDone || old.getTakeBack() >= firstAfter(call)) {
            pending.setTakeBack(old.getTakeBack());
        }
        if (isHalfDone ? !isSame || PendingRows.isInvolved(pending) : repeats && isSame) {
            stages().repeats(pending, old.getStage(), call.path());
        } else {
            stages().succeeded(pending, old.getStage(), path);
        }
        if (!isSame) {
            comparison.hurry(pending, path, result, firstAfter(call));
        }
        if (repeats) {
            pending.setUncertain(true);
        }
        if (repeats || isHalfDone || (isSame && PendingRows.isInvolved(pending))) {
            pending.setSince(old.getSince()).setSinceTime(old.getSinceTime());
        } else if (!isSame) {
            comparison.dueSince(pending, path, result, firstAfter(call));
        }
        records.putPending(
                path, isSame && !pending.getUncertain() && !PendingRows.isInvolved(pending) ? null : pending);
    }

    /**
     * Records a failure. The target is due at once if it has changed since the call began.
     *
     * @param backoff the time until the next call; null for a permanent failure
     * @param isOfDevice false for an outage or damage of the store, which must not engage the brake
     */
    public void failed(Assignment call, String error, @Nullable Duration backoff, boolean isOfDevice) {
        Pending old = openFor(call);
        if (old == null) {
            return;
        }
        Result.Builder result = digests(call).setFailed(true);
        Result last = records.result(call.path());
        if (last != null && last.hasApplied()) {
            result.setApplied(last.getApplied().toBuilder().clearReads().addAllReads(Records.appliedReads(last)));
        }
        Pending.Builder pending = endedInDoubt(withError(old, call, error), call);
        pending.setCountsAsFailure(isOfDevice ? pending.getCountsAsFailure() : old.getCountsAsFailure());
        if (backoff == null) {
            pending.setRefusedBefore(firstAfter(call));
        }
        records.putResult(call.path(), result, firstAfter(call));
        stages().repeats(pending, old.getStage(), call.path());
        if (old.getOpen().getAgain()
                || !head.isSameFor(old.getVacates() ? Read.ABSENT : head.digest(call.path()), result)
                || !call.destination().equals(old.getMovedTo())
                || (old.getTakeBack() > 0 && old.getTakeBack() >= firstAfter(call))) {
            comparison.hurry(pending, call.path(), result, firstAfter(call));
            PendingRows.dueAtOnce(pending);
        } else if (backoff == null) {
            if (pending.getWipes()) {
                repeatAdditions(old);
            }
            pending.setWaits(true).clearWipes();
        } else {
            pending.setNextTry(now + TimeUnit.MICROSECONDS.convert(backoff));
        }
        records.putPending(call.path(), pending);
    }

    /** Records the error of a call that is past its time-out, and has not ended. */
    public void overdue(Assignment call, String error) {
        Pending old = openFor(call);
        if (old != null) {
            records.putPending(call.path(), withError(old, call, error));
        }
    }

    /** Makes the target of a call due again whose result does not count: it may have overwritten what a later call applied. */
    public void abandoned(Assignment call) {
        Pending.Builder pending = uncertain(call.path());
        if (openFor(call) != null) {
            endedInDoubt(pending, call);
        } else if (repeatsAtNewPath(call) && !head.has(call.path())) {
            return; // a further removal would wipe the device
        }
        records.putPending(call.path(), pending.setSince(Math.min(pending.getSince(), firstAfter(call))));
        makeDue(call.path());
    }

    /** Makes the present path of a late call's device due; returns false if the device has not moved. */
    private boolean repeatsAtNewPath(Assignment call) {
        String then = call.destination().isEmpty() ? call.path() : call.destination();
        String path = comparison.whereIs(then, call.state().commit());
        boolean hasMoved = !path.equals(Lineage.GONE) && !path.equals(call.path());
        if (hasMoved) {
            repeat(path);
        }
        return hasMoved;
    }

    /** Returns assignments for observing the next applied or drifted targets after a path, which may be empty. */
    public List<Assignment> observations(String after, int limit, Predicate<String> isBusy) {
        return records.results("", after)
                .filter(row -> isObservable(Records.path(row)) && !isBusy.test(Records.path(row)))
                .limit(limit)
                .map(row -> new Assignment(
                        ledger,
                        head,
                        Records.path(row),
                        row,
                        Pending.getDefaultInstance(),
                        new Assignment.Attempt(0, 0, false),
                        false))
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
        if (drift == null) {
            records.putPending(path, null);
        } else if (repairs) {
            makeDue(path);
        } else {
            records.putPending(
                    path, uncertain(path).setWaits(true).setDrifted(true).setError(recordable(observation, drift)));
        }
    }

    /** Returns whether garbage is to be collected now, and notes that. An idle reconciler leaves none. */
    public boolean beginsCollection() {
        boolean isDue = Math.abs(now - header.getCollected()) >= COLLECTION_MICROS
                || header.getUncollected() >= Math.max(COLLECTION_CALLS_MIN, 2 * records.resultCount());
        if (!isDue || !records.isEdited()) {
            return false;
        }
        header.setCollected(now).clearUncollected();
        return true;
    }

    /** Makes a target due at once, whatever the tree does next and however its open call ends. */
    void makeDue(String path) {
        Pending.Builder pending = PendingRows.dueAtOnce(uncertain(path));
        if (pending.hasOpen()) {
            pending.getOpenBuilder().setAgain(true);
        }
        records.putPending(path, pending);
    }

    /** Returns the steps for a reconciler that the servers run. */
    public AgentEdit agents() {
        return new AgentEdit(this, comparison, now);
    }

    Stages stages() {
        return comparison.stages();
    }

    /** Returns the holds after the edits so far. */
    Holds holds() {
        stages().follow();
        return records.holds(now);
    }

    /** Returns the roll-outs after the edits so far. */
    RolloutEdit rollouts() {
        stages().follow();
        return new RolloutEdit(records, comparison, now);
    }

    Records records() {
        return records;
    }

    CommitState head() {
        return head;
    }

    Pending.Builder uncertain(String path) {
        Pending old = records.pending(path);
        Pending.Builder pending = old != null
                ? old.toBuilder()
                : Pending.newBuilder()
                        .setSince(head.commit().sequence())
                        .setSinceTime(now)
                        .setRemoved(head.digest(path).isEmpty());
        return pending.setUncertain(true);
    }

    private boolean isObservable(String path) {
        Pending pending = records.pending(path);
        return pending == null || pending.getDrifted();
    }

    /** Returns the target of a call; null if the call is recorded already, or a later one has begun. */
    private @Nullable Pending openFor(Assignment call) {
        Pending pending = records.pending(call.path());
        return pending != null
                        && pending.getOpen().getNumber() == call.attempt().number()
                ? pending
                : null;
    }

    private String recordable(Assignment call, String text) {
        return comparison.resealer().error(text, call.state().commit().schema());
    }

    private Pending.Builder withError(Pending old, Assignment call, String error) {
        return old.toBuilder()
                .setError(recordable(call, error))
                .setLastAttempt(now)
                .setCountsAsFailure(old.getCountsAsFailure() || old.getError().isEmpty());
    }

    private Result.Builder digests(Assignment call) {
        Result.Builder result = call.digests();
        UnseenFields.note(call, result, records);
        if (hasOtherSchema(call)) {
            comparison
                    .resealer()
                    .translateDigests(
                            call.path(),
                            result,
                            firstAfter(call) > 0 ? call.state().commit().sequence() : -1,
                            call.state().era());
        }
        return result;
    }

    private boolean hasOtherSchema(Assignment call) {
        return !Objects.equals(call.state().commit().schema(), head.commit().schema());
    }

    /** Returns the sequence after that of a call's commit; 0 if the head does not descend from that commit. */
    private long firstAfter(Assignment call) {
        CommitObject given = call.state().commit();
        return call.state().birth() == head.birth() ? given.sequence() + 1 : 0;
    }
}
