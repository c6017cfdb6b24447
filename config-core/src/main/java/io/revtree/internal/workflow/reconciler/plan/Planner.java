package io.revtree.internal.workflow.reconciler.plan;

import com.google.protobuf.ByteString;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Invitation;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Load;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Presence;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Stage;
import io.revtree.internal.workflow.reconciler.plan.Failure.Cause;
import io.revtree.internal.workflow.reconciler.plan.Failure.Weight;
import io.revtree.internal.workflow.reconciler.plan.PassedTargets.Pass;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The events of roll-outs, as edits of a {@link RolloutState}. The events of one target read no other carrier; {@link #settle} draws the
 * conclusions from a series of them. Not thread-safe.
 */
public final class Planner {

    private final RolloutState state;
    private final WaveRules rules;
    private final RolloutGrouping batches;
    private final Consumer<RolloutTarget> onPass;
    private final Halts halts;
    private final List<String> unjudged = new ArrayList<>();

    /** @param onPass gets each carrier whose last call has become its passed input. The caller then says again what it {@link #wants} */
    public Planner(RolloutState state, WaveRules rules, RolloutRecord.Start start, Consumer<RolloutTarget> onPass) {
        this.state = state;
        this.rules = rules;
        this.batches = new RolloutGrouping(state, start);
        this.onPass = onPass;
        this.halts = new Halts(state, rules);
    }

    // The events of one target

    /**
     * Sets the changes that a target carries; none if it wants its passed input.
     *
     * @param isMended whether the new ones are from a commit that has touched only failed targets
     */
    public void wants(String path, Load load, boolean isMended) {
        RolloutTarget old = state.carriers.get(path);
        RolloutTarget next = old != null
                ? old.with(load)
                : new RolloutTarget(
                        path, load, Stage.WAITING, List.of(), null, Presence.PRESENT, Invitation.NONE, state.lastWave);
        if (load.changes().isEmpty() && !next.isTouched()) {
            state.put(path, null);
        } else if (load.changes().stream().allMatch(Change::isRestored)
                || (old != null && old.isFree() && next.carriesOnly(old.changes()))) {
            state.put(freed(next));
        } else if (old == null || (next.carriesAll(old.changes()) && next.carriesOnly(old.changes()))) {
            state.put(next);
        } else {
            RolloutTarget changed =
                    (isMended || !next.carriesAll(next.failedWith()) ? corrected(next) : next).with(Invitation.NONE);
            state.put(
                    switch (old.stage()) {
                        case ADMITTED -> changed.waiting();
                        case FREE -> suspectedAgain(old, changed).waiting();
                        case FREE_CALLED -> suspectedAgain(old, changed).at(Stage.PROBED, old.sent());
                        case WAITING, CALLED, APPLIED, SUMMONED, PROBED, ARRIVED -> changed;
                    });
        }
    }

    /** A tolerated device may fail with any value, so it stays out of the waves until a call succeeds. */
    private static RolloutTarget corrected(RolloutTarget carrier) {
        Failure failure = carrier.failure();
        return failure == null || failure.holdsNothing() ? carrier : carrier.failed(failure.weighing(Weight.CORRECTED));
    }

    /** A device that has not come back from a value is its suspect again if the tree brings that value back. */
    private static RolloutTarget suspectedAgain(RolloutTarget old, RolloutTarget next) {
        Failure failure = next.failure();
        return failure == null || old.carriesAll(next.unresolved())
                ? next
                : next.failed(failure.weighing(Weight.SUSPECT));
    }

    /** A free carrier keeps no batch alive, so it must name none. */
    private RolloutTarget freed(RolloutTarget carrier) {
        return carrier.isFree()
                ? carrier
                : carrier.interrupted(state.lastWave)
                        .at(Stage.FREE, List.of())
                        .mapped(
                                changes -> changes.stream()
                                        .map(change -> change.inBatch(0))
                                        .toList(),
                                carrier.load().since());
    }

    /**
     * Sets the presence of a target. The return of a late one ends its halts.
     *
     * @param isFailing whether a call with its wanted input has failed, so that only a success is a return
     */
    public void sighted(String path, Presence presence, boolean isFailing) {
        edit(path, old -> {
            if (old.presence() == presence) {
                return old;
            }
            if (old.isAbsent() && old.hasFailed(Cause.LATE) && !isFailing) {
                retry(path::equals);
            }
            return (presence == Presence.ABSENT && old.stage() == Stage.ADMITTED ? old.waiting() : old).with(presence);
        });
    }

    /** Notes that a call with the wanted input begins. */
    public void called(String path) {
        edit(path, old -> {
            state.seats -= old.stage() == Stage.WAITING && old.invitation() == Invitation.SCARCE ? 1 : 0;
            return old.at(
                    old.isFree() ? Stage.FREE_CALLED : old.isMember() ? Stage.CALLED : Stage.PROBED, old.changes());
        });
    }

    /** Adds the changes to a call that only its reads have revealed. */
    public void sentAlso(String path, Set<Long> ids) {
        edit(
                path,
                old -> !old.isOnTrial()
                        ? old
                        : old.at(
                                old.stage(),
                                Stream.concat(
                                                old.sent().stream(),
                                                old.changes().stream().filter(change -> ids.contains(change.id())))
                                        .distinct()
                                        .toList()));
    }

    /** Notes that the last call has succeeded. */
    public void applied(String path) {
        edit(path, old -> switch (old.stage()) {
            case CALLED -> old.at(Stage.APPLIED, old.sent());
            case PROBED -> old.sent().isEmpty() ? passed(old) : arrived(old, old.sent());
            case FREE_CALLED -> passed(old);
            case WAITING, ADMITTED, APPLIED, SUMMONED, ARRIVED, FREE -> old;
        });
    }

    /** Notes that the last call has failed permanently. A tolerated device refuses its old value with each new change, which says nothing. */
    public void refused(String path) {
        edit(path, old -> switch (old.stage()) {
            case CALLED -> failed(old, Cause.REFUSED, old.sent());
            case PROBED ->
                old.isTolerated() && old.hasFailed(Cause.REFUSED)
                        ? unseated(old)
                        : failed(old, Cause.REFUSED, old.sent());
            case FREE_CALLED -> failedFreely(old, Cause.REFUSED);
            case WAITING, ADMITTED, APPLIED, SUMMONED, ARRIVED, FREE -> old;
        });
    }

    /** Notes that no call for the wanted input has reached the device. */
    public void unreached(String path) {
        edit(path, old -> switch (old.stage()) {
            case CALLED -> old.waiting();
            case PROBED -> unseated(old);
            case FREE_CALLED -> old.at(Stage.FREE, List.of());
            case WAITING, ADMITTED, APPLIED, SUMMONED, ARRIVED, FREE -> old;
        });
    }

    /** Notes that the device lacks the wanted input, and that no call runs. A member keeps its place for any part of its changes. */
    public void lacks(String path) {
        edit(path, old -> switch (old.stage()) {
            case CALLED, APPLIED, SUMMONED -> {
                if (!old.carriesOnly(old.sent())) {
                    yield old.stage() == Stage.CALLED ? old.interrupted(state.lastWave) : old;
                }
                yield old.carriesAll(old.sent())
                        ? old.at(Stage.CALLED, old.sent())
                        : old.interrupted(state.lastWave).entering(state.lastWave);
            }
            case PROBED ->
                old.isTolerated() || old.hasFailed(Cause.LATE) ? unseated(old) : old.interrupted(state.lastWave);
            case FREE_CALLED -> failedFreely(old, Cause.LATE);
            case WAITING, ADMITTED, ARRIVED, FREE -> old;
        });
    }

    /** Notes that the device has the wanted input, so that no call will follow. */
    public void has(String path) {
        edit(path, old -> switch (old.stage()) {
            case ADMITTED, CALLED -> old.at(Stage.APPLIED, old.changes());
            case WAITING, PROBED ->
                !old.isAbsent() && (old.hasFailed(Cause.LATE) || old.invitation() != Invitation.NONE)
                        ? arrived(old, old.changes())
                        : old;
            case FREE, FREE_CALLED -> passed(old.at(Stage.FREE_CALLED, old.changes()));
            case APPLIED, SUMMONED, ARRIVED -> old;
        });
    }

    /** Notes that the agent of a summoned member has asked. */
    public void answered(String path) {
        edit(path, old -> old.stage() == Stage.SUMMONED ? old.at(Stage.APPLIED, old.sent()) : old);
    }

    /** Fails a target whose device has undone its last call, even if that has passed. */
    public void fellBack(String path) {
        state.proofs.retract(path::equals);
        // The last choice may have relied on its proof.
        state.staged().stream()
                .filter(carrier -> !carrier.isOnTrial())
                .forEach(carrier -> state.put(carrier.waiting()));
        edit(
                path,
                old -> old.isFree() ? old : failed(old, Cause.REFUSED, old.isOnTrial() ? old.sent() : old.changes()));
    }

    /** Takes over a failure that the planner has not seen. */
    public void hadFailed(String path, Cause cause, Weight weight, Predicate<Change> wasSent) {
        edit(
                path,
                old -> old.failed(new Failure(
                        cause, weight, old.changes().stream().filter(wasSent).toList(), state.lastWave)));
    }

    /** Lets a target have its present changes without a wave. */
    public void free(String path) {
        edit(path, this::freed);
    }

    /** Drops a target whose device is gone. Its halts stay. */
    public void forget(String path) {
        state.put(path, null);
    }

    private void edit(String path, Function<RolloutTarget, @Nullable RolloutTarget> edit) {
        RolloutTarget old = state.carriers.get(path);
        RolloutTarget next = old == null ? null : edit.apply(old);
        if (old != null && !old.equals(next)) {
            state.put(path, next);
        }
    }

    private RolloutTarget arrived(RolloutTarget carrier, List<Change> sent) {
        if (carrier.hasFailed(Cause.LATE)) {
            retry(carrier.path()::equals);
        }
        return carrier.at(Stage.ARRIVED, sent);
    }

    private RolloutTarget unseated(RolloutTarget probed) {
        state.seats += probed.invitation() == Invitation.SCARCE ? 1 : 0;
        return probed.at(Stage.WAITING, List.of());
    }

    private RolloutTarget failed(RolloutTarget carrier, Cause cause, List<Change> changes) {
        if (changes.isEmpty()) {
            return accepted(carrier, cause); // a failure with the passed input blames no change
        }
        unjudged.add(carrier.path());
        return carrier.waiting().failed(new Failure(cause, Weight.TOLERATED, changes, state.lastWave));
    }

    private RolloutTarget accepted(RolloutTarget carrier, Cause cause) {
        return carrier.waiting().failed(new Failure(cause, Weight.ACCEPTED, carrier.tried(), state.lastWave));
    }

    /** A failure on the way back keeps the changes of the earlier call, which may be its cause. */
    private RolloutTarget failedFreely(RolloutTarget carrier, Cause cause) {
        Failure earlier = carrier.failure();
        return carrier.at(Stage.FREE, List.of())
                .with(Invitation.NONE)
                .failed(
                        earlier != null && !carrier.withdrawn().isEmpty()
                                ? earlier.weighing(Weight.ACCEPTED)
                                : new Failure(
                                        cause,
                                        Weight.ACCEPTED,
                                        carrier.sent().isEmpty() ? carrier.failedWith() : carrier.sent(),
                                        state.lastWave));
    }

    /** Returns the carrier of the changes that have come since the call; null for none. */
    private @Nullable RolloutTarget passed(RolloutTarget carrier) {
        onPass.accept(carrier);
        if (carrier.carriesOnly(carrier.tried())) {
            return null;
        }
        Set<Long> done = Change.ids(carrier.tried());
        Load old = carrier.load();
        return carrier.waiting()
                .failed(null)
                .with(new Load(
                        old.changes().stream()
                                .filter(change -> !done.contains(change.id()))
                                .toList(),
                        old.ring(),
                        old.unit(),
                        old.since(),
                        ByteString.EMPTY));
    }

    // The events of waves

    /** Begins and ends the halts that follow from the events so far. */
    public void settle() {
        if (!unjudged.isEmpty()) {
            countFailures();
            halts.judge();
        }
        if (state.needsReview) {
            halts.review();
        }
    }

    private List<RolloutTarget> countFailures() {
        Supplier<Stream<RolloutTarget>> failed = () -> unjudged.stream()
                .distinct()
                .flatMap(path -> Stream.ofNullable(state.carriers.get(path)))
                .filter(carrier -> carrier.failure() != null);
        batches.begin(failed.get().flatMap(carrier -> carrier.failedWith().stream()));
        List<RolloutTarget> counted = failed.get().toList();
        batches.tally(counted, false);
        unjudged.clear();
        return counted;
    }

    /** Chooses the next wave and the invitations, unless a wave is open or the last choice stands.  */
    public void openWave() {
        if (state.members > 0 || state.isChoiceCurrent) {
            return;
        }
        // No wave would time out for a target that has fallen silent after an interrupted trial.
        state.staged().stream()
                .filter(carrier -> carrier.isAbsent()
                        && carrier.hasFailed(Cause.INTERRUPTED)
                        && carrier.isSuspect()
                        && !carrier.isOnTrial())
                .forEach(carrier -> state.put(failed(carrier, Cause.LATE, carrier.unresolved())));
        countFailures();
        halts.judge();
        settle();
        List<RolloutTarget> interrupted = state.carriers.values().stream()
                .filter(carrier -> !carrier.withdrawn().isEmpty())
                .toList();
        Set<String> undecided =
                interrupted.isEmpty() ? Set.of() : new RecoveryHolds(state, rules).judge(interrupted, batches);
        settle();
        batches.reuniteUntried();
        if (!state.proofs.cohorts().isEmpty()) {
            state.proofs.update(Map.of(), state.carriedKeys());
        }
        List<RolloutTarget> staged = state.staged();
        WaveChoice choice = new WaveChoice(staged, state.proofs.counts(), state.halts.values(), undecided, rules);
        for (RolloutTarget carrier : staged) {
            Invitation invitation = choice.invitations.getOrDefault(carrier.path(), Invitation.NONE);
            if (invitation != carrier.invitation()) {
                state.put(carrier.with(invitation));
            }
        }
        state.lastWave += choice.members.isEmpty() ? 0 : 1;
        choice.members.forEach(member -> state.put(member.entering(state.lastWave)));
        batches.beginForWave();
        batches.forgetUnused();
        state.seats = choice.seats;
        state.isChoiceCurrent = true;
    }

    /** Makes the wave wait for a sign of life from some applied members, and returns their paths. */
    public List<String> summon(Predicate<RolloutTarget> members) {
        List<RolloutTarget> summoned = state.wave().stream()
                .filter(member -> member.stage() == Stage.APPLIED && members.test(member))
                .toList();
        summoned.forEach(member -> state.put(member.at(Stage.SUMMONED, member.sent())));
        return summoned.stream().map(RolloutTarget::path).toList();
    }

    /** Ends the wait for the members that are not applied, and returns them. Those that were called have failed. */
    public List<RolloutTarget> timeOut() {
        List<RolloutTarget> late = state.wave().stream()
                .filter(member -> member.stage() != Stage.APPLIED)
                .toList();
        late.forEach(
                member -> state.put(member.isOnTrial() ? failed(member, Cause.LATE, member.sent()) : member.waiting()));
        return late;
    }

    /**
     * Ends the wave, and returns whether it had an applied member.
     *
     * @param error that of its check; null if it passes
     */
    public boolean closeWave(@Nullable String error) {
        timeOut();
        settle();
        List<RolloutTarget> applied = state.wave();
        if (error == null) {
            Map<String, Pass> proved = new LinkedHashMap<>();
            applied.forEach(member -> proved.put(
                    member.path(), new Pass(member.sent(), isMendedAlone(member) ? List.of() : member.proved())));
            batches.tally(applied, true);
            applied.forEach(member -> state.put(member.path(), passed(member)));
            state.proofs.update(proved, state.carriedKeys());
        } else if (!applied.isEmpty()) {
            applied.forEach(member -> state.put(failed(member, Cause.CHECK, member.sent())));
            halts.begin(countFailures(), Cause.CHECK, "the check failed", error);
        }
        return !applied.isEmpty();
    }

    /** Returns whether a failed target passes while its halt stays, which says nothing about the sound ones. */
    private boolean isMendedAlone(RolloutTarget member) {
        return member.failure() != null
                && state.halts.values().stream()
                        .anyMatch(halt -> !halt.isStop() && halt.targets().contains(member.path()));
    }

    /** Lets all changes begin anew with a first wave, since the calls so far prove nothing. Halts stay. */
    public void restart() {
        state.proofs.retract(path -> true);
        for (RolloutTarget carrier : List.copyOf(state.carriers.values())) {
            state.put(carrier.interrupted(state.lastWave));
            wants(carrier.path(), carrier.load(), false); // frees the way back again
        }
        state.isChoiceCurrent = false;
    }

    /** Forgets the sequences of commits, which mean nothing on a branch that was reset. */
    public void forgetCommits() {
        List.copyOf(state.carriers.values())
                .forEach(carrier -> state.put(carrier.mapped(
                        changes -> changes.stream()
                                .map(change -> change.isBare() ? change : change.madeBy(0, change.author(), false))
                                .toList(),
                        0)));
    }

    /** Replaces the texts that may quote a value, which has become a secret. */
    public void forgetTexts(String replacement) {
        Map.copyOf(state.halts)
                .forEach((number, old) -> state.halts.put(
                        number,
                        new Halt(
                                number,
                                old.wave(),
                                old.cause(),
                                old.reason(),
                                old.error().isEmpty() ? "" : replacement,
                                old.changes(),
                                old.places(),
                                old.targets())));
        Map.copyOf(state.batches)
                .forEach((number, old) -> state.batches.put(
                        number,
                        new RolloutRecord(
                                number,
                                old.start(),
                                old.waves().stream()
                                        .map(wave -> new RolloutRecord.Tally(wave.wave(), wave.passed(), wave.failed(), ""))
                                        .toList())));
    }

    // The requests of operators

    /** Ends the halts that some targets have caused. Their suspects go first. */
    public void retry(Predicate<String> targets) {
        halts.end(halt -> !halt.isStop() && halt.targets().stream().anyMatch(targets));
    }

    /** Ends all halts, also those of admins. */
    public void endHalts() {
        halts.end(halt -> true);
    }

    /** Gives a batch to some changes of some targets before any wave does, with a number if that is still free. */
    public void beginBatches(long number, List<String> paths, Predicate<Change> isOwn) {
        state.lastBatch = Math.max(state.lastBatch, number - 1);
        batches.begin(paths.stream()
                .flatMap(path -> Stream.ofNullable(state.carriers.get(path)))
                .flatMap(carrier -> carrier.changes().stream())
                .filter(isOwn));
    }

    /** Takes over a halt of targets that {@link #hadFailed}. */
    public void hadHalted(List<String> paths, Cause cause, String reason, String error) {
        unjudged.addAll(paths);
        List<RolloutTarget> failed = countFailures().stream()
                .filter(carrier -> !carrier.failedWith().isEmpty())
                .toList();
        if (!failed.isEmpty()) {
            halts.begin(failed, cause, reason, error);
        }
    }

    public void stop(long batch, String reason) {
        halts.stop(batch, reason);
    }

    /**
     * Ends the halts of a batch, and counts its members and suspects as passed. Their changes of other batches get no proof from this.
     *
     * @return false if the batch has none of these
     */
    public boolean skip(long batch) {
        Map<String, Pass> proved = new LinkedHashMap<>();
        List<RolloutTarget> members = new ArrayList<>();
        for (RolloutTarget carrier : state.staged()) {
            List<Change> own = carrier.tried().stream()
                    .filter(change -> change.batch() == batch)
                    .toList();
            if (!own.isEmpty() && (carrier.isMember() || carrier.isSuspect())) {
                boolean isApplied = carrier.isMember()
                        ? carrier.stage() == Stage.APPLIED || carrier.stage() == Stage.SUMMONED
                        : carrier.hasFailed(Cause.CHECK);
                proved.put(carrier.path(), new Pass(own, own));
                if (carrier.isMember()) {
                    members.add(carrier);
                }
                state.put(
                        carrier.path(),
                        isApplied
                                ? passed(carrier)
                                : accepted(carrier, carrier.hasFailed(Cause.REFUSED) ? Cause.REFUSED : Cause.LATE));
            }
        }
        batches.tally(members, true);
        state.proofs.update(proved, state.carriedKeys());
        return halts.end(halt -> halt.batches().contains(batch)) || !proved.isEmpty();
    }
}
