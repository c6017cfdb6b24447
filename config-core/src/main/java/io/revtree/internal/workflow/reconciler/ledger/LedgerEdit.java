package io.revtree.internal.workflow.reconciler.ledger;

import com.google.protobuf.ByteString;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.reconciler.device.Handovers;
import io.revtree.internal.workflow.reconciler.device.Identities;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.MoveHistory;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.plan.Planner;
import io.revtree.internal.workflow.reconciler.rollout.RolloutSync;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.internal.workflow.reconciler.state.CallPermit;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.state.Transitions;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.WaveClock;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.ledger.LedgerProtos.Applied;
import io.revtree.ledger.LedgerProtos.Fetched;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One transaction on the records of a reconciler, whose cursor is at the head. It turns the news of calls into the events of
 * {@link Transitions}, and carries out their effects. Each step may be repeated, because a transaction whose answer was lost runs again.
 * Not thread-safe.
 */
public final class LedgerEdit {

    private static final int MASS_REMOVAL_TARGETS_MIN = 10;
    private static final long COLLECTION_MICROS = TimeUnit.HOURS.toMicros(1);

    /** Fewest calls after which garbage is collected before the hour is over. Each leaves up to 7 KB. */
    private static final long COLLECTION_CALLS_MIN = 50_000;

    private final Ledger ledger;
    private final LedgerRecords records;
    private final HeadComparison comparison;
    private final Header.Builder header;
    private final CommitState head;
    private final Optional<Identities> identities;
    private final long now;

    LedgerEdit(Ledger ledger, LedgerRecords records, HeadComparison comparison) {
        this.ledger = ledger;
        this.records = records;
        this.comparison = comparison;
        this.header = records.header();
        this.head = comparison.head();
        this.identities = records.hasIdentity()
                ? Optional.of(new Identities(records, head, comparison::contentAt, this::repeat))
                : Optional.empty();
        this.now = ledger.repository().now();
    }

    /** Lets the holder of a lease begin calls, unless one with a higher number did; returns the number that is recorded now. */
    public long claim(long lease) {
        if (lease > header.getLease()) {
            header.setLease(lease).setCall(Math.max(header.getCall(), now));
            if (records.hasWaves()) {
                header.getStagingBuilder().getPlanBuilder().clearSoakSince().clearRunningSince();
            }
        }
        return header.getLease();
    }

    /** Returns the highest number of a call. It never falls, unless the store loses writes. */
    public long lastCall() {
        return header.getCall();
    }

    /** Treats the records as those of a copy, after the store has lost writes. Later calls get numbers above one that was given out. */
    public void markAsCopy(long lastCall) {
        records.markAsCopy(now);
        header.setCall(Math.max(header.getCall(), Math.max(lastCall, now)));
    }

    /** Makes the targets due whose drivers could not see a field or a read that this program has. Only the holder of the lease does this. */
    public void repeatOutdatedCalls() {
        UnseenFields.repeatCalls(this);
        if (!records.hasAgents()) {
            NewReads.repeatCalls(this, ledger.reads());
            if (ledger.reads() == null) {
                header.setCallsNative(header.getNativeForm()); // a driver in Java gets messages
            } else {
                useForm(ledger.isNative());
            }
        }
    }

    /** Sets the form of the next calls. Another form makes all targets due, since a device may lack a zero that no commit would bring. */
    void useForm(boolean isNative) {
        if (header.getCallsNative() != isNative) {
            header.setCallsNative(isNative);
            repeatCalls(last -> true, TargetState::isRunning);
        }
    }

    /** Makes the targets due whose last call or open call had an outdated input. They pass the waves anew. */
    void repeatCalls(Predicate<Result> last, Predicate<TargetState> open) {
        List<String> outdated = Stream.concat(
                        records.results().filter(last).map(LedgerRecords::path),
                        records.pending().filter(open).map(TargetState::path))
                .distinct()
                .filter(path ->
                        !records.state(path).isRemoved() && !records.state(path).isDrifted())
                .toList();
        for (String path : outdated) {
            makeDue(path);
            carriers().ifPresent(carriers -> carriers.forgetPassed(path));
        }
        if (!outdated.isEmpty()) {
            carriers().ifPresent(carriers -> carriers.describeAll(true));
            WaveClock unused = settled();
        }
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

    /** Returns a warning if half of the targets are failing or about to be removed, and no brake has come on; otherwise null. */
    public @Nullable String unbraked(CallLimits limits) {
        long half = Math.max(2, (records.resultCount() + 1) / 2);
        String ofAll = " of " + records.resultCount() + " targets are ";
        if (!isPaused() && !limits.allowsMassRemoval() && header.getRemovals() >= half) {
            return header.getRemovals() + ofAll + "being removed or moved, which is too few for the brake";
        }
        return !isPaused() && !records.hasWaves() && header.getFailures() >= half
                ? header.getFailures() + ofAll + "failing, and the calls go on"
                : null;
    }

    public boolean isPaused() {
        return header.getPause() != Header.Pause.NONE;
    }

    /** LedgerRecords the verdict of a check: its error, or null if the wave passes. */
    public void checked(LedgerSnapshot.SoakedWave wave, @Nullable String error) {
        rollouts().ifPresent(rollouts -> rollouts.checked(wave, error));
    }

    /** Passes, halts and begins the roll-outs for which the time has come. Only the holder of the lease does this. */
    public void advanceRollouts() {
        long lastWave = records.rolloutState().lastWave;
        rollouts().ifPresent(RolloutEdit::advance);
        if (records.rolloutState().lastWave != lastWave) {
            comparison.rollbacks().dropReceipts();
        }
    }

    /** LedgerRecords that calls begin for those of some targets that are still due, and that no pause and no roll-out holds. */
    public List<Assignment> begin(List<String> paths, Duration timeout) {
        return begin(paths, call -> timeout, null);
    }

    List<Assignment> begin(
            List<String> paths, Function<Assignment, Duration> timeouts, CallState.@Nullable Fetched fetched) {
        if (paths.isEmpty()) {
            return List.of();
        }
        head.readAhead(paths, records);
        // The permit of a lost call may be for a state that the head no longer has.
        List<TargetState> lost = paths.stream()
                .map(records::state)
                .filter(row -> records.hasWaves() && row.isRunning())
                .toList();
        if (!lost.isEmpty()) {
            lost.forEach(row -> records.put(withoutLostCall(row)));
            advanceRollouts();
        }
        WaveClock clock = settled();
        List<Assignment> begun = new ArrayList<>();
        for (String path : paths) {
            TargetState row = records.pending(path);
            if (row != null
                    && !row.waits()
                    && !records.isPaused(row)
                    && !records.isHeld(row, clock)
                    && !Handovers.isWaiting(records, row)) {
                begun.add(begin(withoutLostCall(row), timeouts, fetched));
            }
        }
        return begun;
    }

    private Assignment begin(
            TargetState old, Function<Assignment, Duration> timeouts, CallState.@Nullable Fetched fetched) {
        String path = old.path();
        long number = header.getCall() + 1;
        header.setCall(number).setUncollected(header.getUncollected() + 1);
        Result last = records.result(path);
        boolean isCertain = last != null
                && !old.device().isUncertain()
                && !last.getApplied().getIsConverted()
                && isWhole(path, last.getApplied().getState());
        var attempt = new Assignment.Attempt(number, old.trouble().attempts() + 1, isCertain, header.getCallsNative());
        Assignment call = new Assignment(ledger, head, last, old, attempt, records.hasAgents());
        ByteString commit = call.isRemoved()
                ? ByteString.EMPTY
                : RecordIds.bytes(head.commit().id());
        var running = new CallState.Running(number, header.getLease(), timeouts.apply(call), commit, fetched, false);
        apply(old, new TargetEvent.Began(running, call.isRemoved(), wipes(call)), () -> {});
        carriers().ifPresent(carriers -> carriers.began(old));
        return call;
    }

    TargetState withoutLostCall(TargetState old) {
        return old.call() instanceof CallState.Running open
                ? old.after(new TargetEvent.Lost(comparison.contentAt(open.commit(), old.path()), true))
                : old;
    }

    /** Returns whether a driver gets all of an applied state. The device still has the values that a migration has dropped from it. */
    private boolean isWhole(String path, ByteString applied) {
        return head.converted(path, applied).size() == applied.size();
    }

    /** Stores the state after an event, and carries out its effects. */
    private void apply(TargetState old, TargetEvent event, Runnable recordResult) {
        Transitions.Transition next = Transitions.next(old, event);
        String destination = old.move().to();
        for (Transitions.Effect effect : next.effects()) {
            switch (effect) {
                case RECORD_RESULT -> recordResult.run();
                case NOTE_ADDITION -> records.beginAddition(old);
                case REPEAT_ADDITIONS -> {
                    if (old.node().left() > 0) {
                        records.addedSince(old.node().left()).forEach(this::repeat);
                    }
                }
                case REPEAT_DESTINATION -> repeat(destination);
                case RECALL_DESTINATION -> {
                    if (repeat(destination)) {
                        TargetState due = records.state(destination);
                        records.put(due.after(new TargetEvent.MovedFrom(
                                old.path(), due.node().added(), due.since(), due.sinceTime())));
                    }
                }
            }
        }
        records.put(next.state());
    }

    /** Makes a target due whose device a call for another path may have changed; returns false if it has had no call to repeat. */
    private boolean repeat(String path) {
        boolean repeats = head.has(path) && Handovers.holds(records, path);
        if (repeats) {
            restore(path);
        }
        return repeats;
    }

    /** Makes a target due whose device has lost its state. If it was applied, it needs no wave to get that state back. */
    void restore(String path) {
        TargetState old = state(path);
        TargetState due = old.after(new TargetEvent.Retried());
        records.put(
                records.hasWaves() && old.isApplied()
                        ? due.after(new TargetEvent.Permitted(CallPermit.REPEATED))
                        : due);
    }

    /** The device of an agent belongs to one path, so no other target can share it. */
    private boolean wipes(Assignment call) {
        return !records.hasAgents() && call.isRemoved() && call.destination().isEmpty();
    }

    private TargetEvent.Lost loss(TargetState old, Assignment call) {
        ByteString state = hasOtherSchema(call)
                ? comparison
                        .resealer()
                        .sealed(call.path(), call.content(), call.state().era())
                : call.content();
        return new TargetEvent.Lost(
                state, records.hasBegunAdditionSince(old.node().left()));
    }

    /** @param lowest see {@link HeadComparison#difference} */
    private TargetEvent.Ending ending(Assignment call, Result.@Nullable Builder result, boolean isSame, long lowest) {
        return new TargetEvent.Ending(
                call.isRemoved(),
                wipes(call),
                call.destination(),
                firstAfter(call),
                isSame
                        ? null
                        : comparison.difference(
                                call.path(),
                                result,
                                lowest,
                                comparison.rollbackSince(call.path(), result, firstAfter(call))));
    }

    /** LedgerRecords a success for the state that the call was given. The target stays due if the head has another one. */
    public void succeeded(Assignment call) {
        TargetState old = openFor(call);
        if (old == null) {
            return;
        }
        String path = call.path();
        Result.Builder result = call.isRemoved()
                ? null
                : digests(call)
                        .setApplied(Applied.newBuilder()
                                .setState(call.content())
                                .setCommit(RecordIds.bytes(call.state().commit().id()))
                                .setTime(now));
        boolean isSame = head.isSameFor(path, result);
        if (result != null && hasOtherSchema(call)) {
            comparison.resealer().rewriteCopy(path, result, call.state().era());
            comparison.resealer().sealCopy(path, result, isSame);
        }
        apply(
                old,
                new TargetEvent.Succeeded(ending(call, result, isSame, firstAfter(call))),
                () -> records.putResult(path, result, firstAfter(call)));
        carriers().ifPresent(carriers -> carriers.ended(path, Planner::applied));
    }

    /**
     * LedgerRecords a failure. The target is due at once if it has changed since the call began.
     *
     * @param backoff the time until the next call; null for a permanent failure
     * @param isOfDevice false for an outage or damage of the store, which must not engage the brake
     */
    public void failed(Assignment call, String error, @Nullable Duration backoff, boolean isOfDevice) {
        TargetState old = openFor(call);
        if (old == null) {
            return;
        }
        String path = call.path();
        Result.Builder result = digests(call).setFailed(true);
        Result last = records.result(path);
        if (last != null && last.hasApplied()) {
            result.setApplied(last.getApplied().toBuilder().clearReads().addAllReads(LedgerRecords.appliedReads(last)));
        }
        boolean isSame = head.isSameFor(old.move().vacates() ? Read.ABSENT : head.digest(path), result);
        var failure = new TargetEvent.Failed(
                ending(call, result, isSame, 0),
                loss(old, call),
                recordable(call, error),
                now,
                backoff == null ? 0 : after(backoff),
                isOfDevice);
        apply(old, failure, () -> records.putResult(path, result, firstAfter(call)));
        carriers().ifPresent(carriers -> carriers.ended(path, backoff == null ? Planner::refused : Planner::lacks));
    }

    /** LedgerRecords that a call has not reached its device. The call must be one that {@link Assignment#mayBeAbsent}. */
    public void unreached(Assignment call, String error, Duration backoff) {
        TargetState old = openFor(call);
        String path = call.path();
        if (old != null) {
            records.put(old.after(new TargetEvent.Unreached(
                    call.before().device(),
                    head.isSameFor(path, records.result(path)),
                    recordable(call, error),
                    after(backoff))));
            carriers().ifPresent(carriers -> carriers.planner().unreached(path));
        }
    }

    private long after(Duration backoff) {
        return now + TimeUnit.MICROSECONDS.convert(backoff);
    }

    /** LedgerRecords the error of a call that is past its time-out, and has not ended. */
    public void overdue(Assignment call, String error) {
        TargetState old = openFor(call);
        if (old != null) {
            records.put(old.after(new TargetEvent.Overdue(recordable(call, error), now)));
        }
    }

    /** Makes the target of a call due again whose result does not count: it may have overwritten what a later call applied. */
    public void abandoned(Assignment call) {
        if (openFor(call) == null) {
            identities.ifPresent(all -> all.calledLate(call.path(), call.states()));
        }
        TargetState row = state(call.path());
        if (openFor(call) != null) {
            row = row.after(loss(row, call));
        } else if (repeatsAtNewPath(call) && !head.has(call.path())) {
            return; // a further removal would wipe the device
        }
        records.put(row.after(new TargetEvent.StateUnknown(firstAfter(call))).after(new TargetEvent.Retried()));
    }

    /** Makes the present path of a late call's device due; returns false if the device has not moved. */
    private boolean repeatsAtNewPath(Assignment call) {
        String then = call.destination().isEmpty() ? call.path() : call.destination();
        String path = comparison.whereIs(then, call.state().commit());
        boolean hasMoved = !path.equals(MoveHistory.GONE) && !path.equals(call.path());
        if (hasMoved) {
            repeat(path);
        }
        return hasMoved;
    }

    /** Returns assignments for observing the next applied or drifted targets after a path, which may be empty. */
    public List<Assignment> observations(String after, int limit, Predicate<String> isBusy) {
        return records.results("", after)
                .filter(row -> isObservable(LedgerRecords.path(row)) && !isBusy.test(LedgerRecords.path(row)))
                .limit(limit)
                .map(row -> new Assignment(
                        ledger,
                        head,
                        row,
                        TargetState.applied(LedgerRecords.path(row)),
                        new Assignment.Attempt(0, 0, false, header.getCallsNative()),
                        false))
                .toList();
    }

    /**
     * LedgerRecords what an observation found, unless the target has become due meanwhile.
     *
     * @param drift the difference; null for none
     */
    public void observed(Assignment observation, @Nullable String drift, boolean repairs) {
        String path = observation.path();
        if (!isObservable(path) || records.result(path) == null) {
            return;
        }
        // A repair would hide from its wave that a value does not last.
        if (drift != null && repairs && records.carrier(path) == null) {
            makeDue(path);
        } else {
            records.put(
                    state(path).after(new TargetEvent.Observed(drift == null ? null : recordable(observation, drift))));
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
        records.put(state(path).after(new TargetEvent.Retried()));
    }

    /** Forgets a removed target without its call. */
    void giveUp(TargetState row) {
        records.putResult(row.path(), null, 0);
        records.put(row.after(new TargetEvent.GivenUp()));
        carriers().ifPresent(carriers -> carriers.planner().forget(row.path()));
    }

    /** Returns the steps for a reconciler that the servers run. */
    public AgentEdit agents() {
        return new AgentEdit(this, comparison, new StatementCheck(ledger.repository(), records), now);
    }

    Optional<RolloutSync> carriers() {
        return comparison.carriers();
    }

    /** Brings the claims and the permits up to date with the edits so far, and returns the clock by which they hold. */
    WaveClock settled() {
        identities.ifPresent(Identities::follow);
        carriers().ifPresent(RolloutSync::follow);
        return records.clock(now);
    }

    Optional<RolloutEdit> rollouts() {
        identities.ifPresent(Identities::follow);
        return carriers().map(carriers -> new RolloutEdit(records, carriers, now));
    }

    HeadComparison comparison() {
        return comparison;
    }

    LedgerRecords records() {
        return records;
    }

    CommitState head() {
        return head;
    }

    /** Returns the state of a target. An applied one becomes due at the head. */
    TargetState state(String path) {
        TargetState row = records.pending(path);
        return row != null
                ? row
                : TargetState.applied(
                        path,
                        head.commit().sequence(),
                        now,
                        head.digest(path).isEmpty() ? TargetState.Existence.REMOVED : TargetState.Existence.PRESENT);
    }

    private boolean isObservable(String path) {
        TargetState row = records.pending(path);
        return row == null || row.isDrifted();
    }

    /** Returns the target of a call; null if the call is recorded already, or a later one has begun. */
    private @Nullable TargetState openFor(Assignment call) {
        TargetState row = records.state(call.path());
        return row.isRunning(call.attempt().number()) ? row : null;
    }

    private String recordable(Assignment call, String text) {
        return comparison.resealer().error(text, call.state().commit().schema());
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
