package io.revtree.internal.workflow.reconciler.plan;

import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Invitation;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Stage;
import io.revtree.internal.workflow.reconciler.plan.Failure.Cause;
import io.revtree.internal.workflow.reconciler.plan.Failure.Weight;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The beginnings and ends of the halts on a state. Not thread-safe. */
record Halts(RolloutState state, WaveRules rules) {

    /**
     * Halts for the failures of the last wave that are not tolerated. Besides their number, this needs another target that has succeeded, or
     * still may, with each change that they share: the tolerance must not let a bad value try one canary after another.
     */
    void judge() {
        List<RolloutTarget> staged = state.staged();
        List<RolloutTarget> tolerated = staged.stream()
                .filter(carrier -> carrier.weighs(Weight.TOLERATED))
                .toList();
        List<RolloutTarget> fresh = tolerated.stream()
                .filter(carrier -> !carrier.isOnTrial()
                        && Objects.requireNonNull(carrier.failure()).wave() == state.lastWave)
                .toList();
        if (fresh.isEmpty()) {
            return;
        }
        Map<Long, Long> failures = count(tolerated.stream().map(RolloutTarget::failedWith));
        Map<Long, Long> carriers = count(staged.stream().map(RolloutTarget::changes));
        Map<Long, Long> successes =
                count(staged.stream().filter(RolloutTarget::isMember).map(RolloutTarget::tried));
        state.proofs.counts().forEach((key, count) -> successes.merge(key, count, Long::sum));
        Predicate<Long> succeeds = key -> successes.getOrDefault(key, 0L) > 0;
        ToLongFunction<RolloutTarget> failed = carrier -> Change.sizedKeys(carrier.failedWith()).stream()
                .mapToLong(key -> failures.getOrDefault(key, 0L))
                .max()
                .orElse(0);
        Map<Set<String>, List<RolloutTarget>> byPlaces = new LinkedHashMap<>();
        for (RolloutTarget carrier : fresh) {
            Set<Long> keys = Change.sizedKeys(carrier.failedWith());
            if (failed.applyAsLong(carrier) > rules.tolerance()
                    || keys.stream().noneMatch(succeeds)
                    || keys.stream().anyMatch(key -> carriers.getOrDefault(key, 0L) > 1 && !succeeds.test(key))) {
                byPlaces.computeIfAbsent(places(carrier.failedWith()), first -> new ArrayList<>())
                        .add(carrier);
            }
        }
        byPlaces.forEach((places, group) -> {
            Halt same = ofThisWave(places);
            long earlier = same == null ? 0 : same.targets().size();
            Cause cause =
                    group.stream().anyMatch(carrier -> carrier.hasFailed(Cause.LATE)) ? Cause.LATE : Cause.REFUSED;
            begin(
                    group,
                    cause,
                    reason(
                            cause,
                            earlier + group.stream().mapToLong(failed).max().orElseThrow()),
                    "");
        });
    }

    private String reason(Cause cause, long failed) {
        return failed <= rules.tolerance()
                ? "no target has succeeded with this change, so its failure is not tolerated"
                : failed + (failed == 1 ? " target" : " targets") + " failed"
                        + (cause == Cause.LATE ? " or took more than " + rules.timeout() : "");
    }

    private static Map<Long, Long> count(Stream<List<Change>> carried) {
        Map<Long, Long> counts = new HashMap<>();
        carried.forEach(changes -> Change.sizedKeys(changes).forEach(key -> counts.merge(key, 1L, Long::sum)));
        return counts;
    }

    private static Set<String> places(List<Change> changes) {
        return Change.own(changes).stream().map(Change::place).collect(Collectors.toSet());
    }

    /** Begins a halt for failed carriers, which become suspects. A rescue that was quicker than the verdict counts like a later one. */
    void begin(List<RolloutTarget> failed, Cause cause, String reason, String error) {
        Set<Long> commitsOfSound = state.carriers.values().stream()
                .filter(carrier -> carrier.failure() == null)
                .flatMap(carrier -> carrier.changes().stream())
                .map(Change::commit)
                .collect(Collectors.toSet());
        for (RolloutTarget carrier : failed) {
            boolean isCorrected = !carrier.carriesAll(carrier.failedWith())
                    || carrier.untried().stream().anyMatch(change -> !commitsOfSound.contains(change.commit()));
            state.put(carrier.failed(Objects.requireNonNull(carrier.failure())
                    .weighing(isCorrected ? Weight.CORRECTED : Weight.SUSPECT)));
        }
        add(failed.stream().map(RolloutTarget::failedWith), failed.stream().map(RolloutTarget::path), cause, reason, error);
    }

    /** Begins a halt for the changes of a batch. The targets that have them can still be corrected. */
    void stop(long batch, String reason) {
        UnaryOperator<List<Change>> own = changes ->
                changes.stream().filter(change -> change.batch() == batch).toList();
        List<RolloutTarget> carriers = state.staged().stream()
                .filter(carrier -> !own.apply(carrier.changes()).isEmpty())
                .toList();
        List<List<Change>> changes =
                carriers.stream().map(RolloutTarget::changes).map(own).toList();
        Stream<String> passed = state.proofs.targetsWith(
                changes.stream().flatMap(List::stream).map(Change::batchGroup).collect(Collectors.toSet()));
        if (!carriers.isEmpty()
                && state.halts.values().stream()
                        .noneMatch(halt -> halt.isStop() && halt.batches().contains(batch))) {
            add(
                    changes.stream(),
                    Stream.concat(
                            passed, carriers.stream().filter(RolloutTarget::isTouched).map(RolloutTarget::path)),
                    Cause.INTERRUPTED,
                    reason,
                    "");
        }
    }

    private void add(Stream<List<Change>> carried, Stream<String> paths, Cause cause, String reason, String error) {
        Map<Long, Change> changes = new TreeMap<>();
        Set<String> places = new TreeSet<>();
        Set<String> targets = paths.collect(Collectors.toCollection(TreeSet::new));
        carried.forEach(each -> {
            each.forEach(change -> changes.putIfAbsent(change.id(), change));
            places.addAll(places(each));
        });
        Halt same = cause == Cause.INTERRUPTED ? null : ofThisWave(places);
        if (same != null) {
            changes.putAll(same.changes());
            places.addAll(same.places());
            targets.addAll(same.targets());
        }
        long number = same == null ? ++state.lastHalt : same.number();
        state.halts.put(number, new Halt(number, state.lastWave, cause, reason, error, changes, places, targets));
        state.needsReview = true;
        state.isChoiceCurrent = false;
    }

    /** The failures of one wave in one place share a halt. Two halts would each hold the correction of the other. */
    private @Nullable Halt ofThisWave(Set<String> places) {
        return state.halts.values().stream()
                .filter(halt -> !halt.isStop()
                        && halt.cause() != Cause.LOST
                        && halt.wave() == state.lastWave
                        && !Collections.disjoint(halt.places(), places))
                .findFirst()
                .orElse(null);
    }

    /** Ends some halts, and returns whether there were any. */
    boolean end(Predicate<Halt> isOver) {
        List<Halt> over = state.halts.values().stream().filter(isOver).toList();
        over.forEach(halt -> state.halts.remove(halt.number()));
        state.isChoiceCurrent &= over.isEmpty();
        return !over.isEmpty();
    }

    /** A further edit must not end a stop, so that lasts until nothing is under way in its places. */
    private boolean isInUse(Set<String> places) {
        return state.carriers.values().stream()
                .flatMap(carrier -> carrier.changes().stream())
                .anyMatch(change -> places.contains(change.place()));
    }

    /** Ends the halts and trials whose changes are gone, and takes back the permissions that a halt or a suspect has overtaken. */
    void review() {
        Set<Long> carried = state.carriedKeys();
        end(halt -> halt.isStop() && !isInUse(halt.places()));
        for (Halt halt : List.copyOf(state.halts.values())) {
            List<Change> withdrawn = halt.changes().values().stream()
                    .filter(change -> halt.cause() == Cause.LOST || !carried.contains(change.id()))
                    .toList();
            if (!halt.isStop() && !withdrawn.isEmpty()) {
                new RecoveryHolds(state, rules).narrow(halt, withdrawn);
            }
        }
        List<RolloutTarget> staged = state.staged();
        Holds holds = new Holds(staged, state.halts.values(), rules);
        for (RolloutTarget carrier : staged) {
            boolean isVoid = switch (carrier.stage()) {
                case ADMITTED ->
                    holds.halt(carrier) != null
                            || (!carrier.isSuspect()
                                    && holds.suspect(carrier) != null
                                    && carrier.load().unit().isEmpty());
                case CALLED, APPLIED, SUMMONED, ARRIVED ->
                    carrier.sent().stream().noneMatch(change -> carried.contains(change.id()));
                case WAITING, PROBED, FREE, FREE_CALLED -> false;
            };
            if (isVoid) {
                state.put(carrier.interrupted(state.lastWave));
            } else if (carrier.invitation() != Invitation.NONE
                    && carrier.stage() != Stage.ARRIVED
                    && (!holds.allowsProbe(carrier) || holds.suspect(carrier) != null)) {
                state.put(carrier.with(Invitation.NONE));
            }
        }
        state.needsReview = false;
    }
}
