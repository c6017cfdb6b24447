package io.revtree.internal.workflow.reconciler.report;

import io.revtree.CommitId;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.plan.RolloutRecord;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Stage;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.Failure;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.Holds;
import io.revtree.internal.workflow.reconciler.plan.ChangesCache;
import io.revtree.internal.workflow.reconciler.plan.RolloutState;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.internal.workflow.reconciler.stored.WaveClock;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.status.Rollout;
import io.revtree.status.Rollouts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The roll-outs of a reconciler with waves, in the words for operators. It reads all carriers once. Thread-safe. */
public final class RolloutReport {

    private static final int NAMED_MAX = 5;
    private static final int VALUE_CHARS_MAX = 40;

    private final String name;
    private final LedgerRecords records;
    private final WaveClock clock;
    private final RolloutState rolloutState;
    private final List<RolloutTarget> staged;
    private final Holds holds;

    public RolloutReport(String name, LedgerRecords records, WaveClock clock) {
        this.name = name;
        this.records = records;
        this.clock = clock;
        this.rolloutState = records.rolloutState();
        this.staged = rolloutState.staged();
        this.holds = new Holds(staged, rolloutState.halts.values(), records.rules());
    }

    /** Returns whether waves have a check. For agents, the request after a soak is one. */
    static boolean hasCheck(LedgerRecords records) {
        return records.policy().getHasCheck()
                || (records.hasAgents() && records.policy().getSoak() > 0);
    }

    /** Returns false if no roll-out is halted, without reading a carrier. */
    public static boolean mayBeHalted(LedgerRecords records) {
        return !records.rolloutState().halts.isEmpty()
                || !records.header()
                        .getStagingOrBuilder()
                        .getPlan()
                        .getProblem()
                        .isEmpty()
                || records.rolloutState().batches.values().stream()
                        .flatMap(batch -> batch.waves().stream())
                        .anyMatch(wave -> wave.failed() > 0);
    }

    /** Returns the status, given the caller's due targets. A caller who reads a part of the tree must not learn of other targets. */
    Rollouts status(List<TargetState> due, VisibleTargets visible) {
        List<TargetState> held = due.stream()
                .filter(row -> records.isHeld(row, clock) && !records.isAbsent(row))
                .toList();
        List<Rollout> open = open();
        String halted = whyHalted(open);
        return new Rollouts(
                StoredOptions.ofWaves(records.header()),
                held.size(),
                held.stream()
                        .flatMap(row -> Stream.ofNullable(records.carrier(row.path())))
                        .filter(carrier -> carrier.changes().stream().allMatch(change -> change.batch() == 0))
                        .count(),
                held.stream()
                        .map(TargetState::sinceTime)
                        .min(Long::compare)
                        .map(CommitObject::instant)
                        .orElse(null),
                halted == null || visible.isAll() ? halted : "a roll-out is halted; an admin sees why",
                clock.windowOpens(),
                visible.isAll() ? open : List.of(),
                unproved()
                        .filter(carrier -> visible.has(carrier.path()) && records.pending(carrier.path()) == null)
                        .count(),
                TimeUnit.MICROSECONDS.toSeconds(records.policy().getSoak()));
    }

    /** Returns the called carriers at which a commit has not arrived even if they are applied: they wait for the check, or have failed. */
    Stream<RolloutTarget> unproved() {
        return staged.stream()
                .filter(carrier -> hasCheck(records)
                        ? carrier.isTouched()
                        : carrier.isSuspect() && !carrier.hasFailed(Failure.Cause.INTERRUPTED));
    }

    /** Returns the carriers that wait for a correction, a return or an admin. */
    Stream<RolloutTarget> halted() {
        return staged.stream()
                .filter(carrier -> holds.isHalted(carrier) || !problem().isEmpty());
    }

    /** Returns whether a roll-out is under way that does not only wait for absent targets. */
    boolean isUnderWay() {
        return !rolloutState.halts.isEmpty()
                || staged.stream()
                        .anyMatch(carrier -> isAwaited(carrier)
                                && absentPredecessor(carrier) == null
                                && carrier.changes().stream().anyMatch(change -> change.batch() > 0));
    }

    private static boolean isAwaited(RolloutTarget carrier) {
        return carrier.isMember() || carrier.stage() == Stage.ARRIVED || !(carrier.isAbsent() || carrier.isTolerated());
    }

    private @Nullable RolloutTarget absentPredecessor(RolloutTarget carrier) {
        RolloutTarget before = holds.predecessor(carrier);
        return before != null && before.isAbsent() ? before : null;
    }

    private String problem() {
        return records.header().getStagingOrBuilder().getPlan().getProblem();
    }

    /** Returns why an operator is needed, with the remedy; null if none is. */
    public @Nullable String whyHalted() {
        return whyHalted(open());
    }

    private @Nullable String whyHalted(List<Rollout> open) {
        if (!problem().isEmpty()) {
            return "no wave opens, because --wave-by cannot order the targets: " + problem()
                    + "; start the reconciler with another field";
        }
        Rollout newest = open.stream()
                .filter(each -> each.phase() == Rollout.Phase.HALTED)
                .reduce((older, newer) -> newer)
                .orElse(null);
        if (newest == null) {
            return null;
        }
        String again = newest.causes().stream().map(records::state).allMatch(records::isAbsent)
                ? "bring the device back"
                : "try it again with revtree retry " + name + " --all";
        return "roll-out " + newest.number() + " (" + String.join(", ", newest.carries()) + ") is halted in wave "
                + newest.wave() + ": " + newest.reason() + ";"
                + (newest.causes().isEmpty() ? "" : " correct or revert the change, " + again + ", or")
                + " go on with revtree rollout " + name + " next";
    }

    /** Returns why a held target gets no call. */
    String whyHeld(TargetState row, boolean seesAll) {
        RolloutTarget carrier = records.carrier(row.path());
        if (carrier == null || holds.isHalted(carrier) || !problem().isEmpty()) {
            Halt halt = carrier == null || !seesAll ? null : holds.halt(carrier);
            return "waits for the end of a halt"
                    + (halt == null ? "" : " of " + String.join(", ", first(halt.places().stream())));
        }
        RolloutTarget absent = absentPredecessor(carrier);
        if (absent != null) {
            return "waits for " + (seesAll ? absent.path() + ", " : "")
                    + "an absent target with a lower value of --wave-by"
                    + (seesAll ? "; to go on without it: revtree rollout " + name + " now " + absent.path() : "");
        }
        return clock.windowOpens() != null ? "waits for the window" : "waits for its wave";
    }

    /** Returns the roll-outs that are halted, or have a target for which a wave will wait; the oldest first. */
    public List<Rollout> open() {
        Map<Long, List<RolloutTarget>> byBatch = new HashMap<>();
        var batches = new ChangesCache<>(
                changes -> changes.stream().map(Change::batch).distinct().toList());
        for (RolloutTarget carrier : staged) {
            batches.apply(carrier.isMember() ? carrier.tried() : carrier.changes())
                    .forEach(number -> byBatch.computeIfAbsent(number, first -> new ArrayList<>())
                            .add(carrier));
        }
        Map<Long, Halt> halts = new HashMap<>();
        rolloutState
                .halts
                .values()
                .forEach(halt -> halt.batches()
                        .forEach(
                                number -> halts.merge(number, halt, (older, newer) -> newer.isStop() ? older : newer)));
        return rolloutState.batches.values().stream()
                .filter(batch -> halts.containsKey(batch.number())
                        || byBatch.getOrDefault(batch.number(), List.of()).stream()
                                .anyMatch(RolloutReport::isAwaited))
                .map(batch -> status(batch, byBatch.getOrDefault(batch.number(), List.of()), halts.get(batch.number())))
                .toList();
    }

    private Rollout status(RolloutRecord batch, List<RolloutTarget> carriers, @Nullable Halt halt) {
        Predicate<Change> isOwn = change -> change.batch() == batch.number();
        List<String> silent = carriers.stream()
                .filter(carrier -> carrier.isSuspect()
                        && carrier.isAbsent()
                        && !carrier.isMember()
                        && carrier.unresolved().stream().anyMatch(isOwn))
                .map(RolloutTarget::path)
                .toList();
        boolean isHalted = halt != null || !silent.isEmpty();
        List<RolloutTarget> members = carriers.stream()
                .filter(carrier -> carrier.isMember() && carrier.counts())
                .toList();
        List<Rollout.Wave> waves = wavesSoFar(batch, members);
        int present = isHalted || !members.isEmpty() ? Math.max(1, waves.size()) : waves.size() + 1;
        List<RolloutTarget> waiting = carriers.stream()
                .filter(carrier -> !carrier.isMember() && carrier.counts() && !(isHalted && carrier.isSuspect()))
                .toList();
        long reached = batch.waves().stream().mapToLong(RolloutRecord.Tally::passed).sum()
                + carriers.stream().filter(RolloutTarget::counts).count()
                - waiting.size();
        records.rules()
                .sizes()
                .forecast(
                        reached,
                        waiting.stream().filter(RolloutReport::isAwaited).map(RolloutTarget::ring))
                .forEach(wave -> waves.add(
                        new Rollout.Wave(wave.size(), 0, 0, value(wave.get(0).text()))));
        if (waves.size() < present) {
            waves.add(new Rollout.Wave(0, 0, 0, null));
        }
        Rollout.Phase phase = isHalted ? Rollout.Phase.HALTED : phase(!members.isEmpty());
        Instant until = switch (phase) {
            case CALLING, CHECKING -> members.isEmpty() ? null : clock.timeout();
            case CLOSED -> clock.windowOpens();
            case SOAKING -> clock.soakEnd();
            case HALTED -> null;
        };
        Stream<Change> carried = halt != null && carriers.isEmpty()
                ? halt.changes().values().stream()
                : carriers.stream()
                        .map(carrier -> carrier.isMember() ? carrier.tried() : carrier.changes())
                        .distinct()
                        .flatMap(changes ->
                                Change.own(changes.stream().filter(isOwn).toList()).stream());
        return new Rollout(
                batch.number(),
                new CommitId(RecordIds.id(batch.start().commit())),
                CommitObject.instant(batch.start().time()),
                present,
                phase,
                until,
                halt != null ? halt.reason() : isHalted ? "a target that has failed with this change is absent" : null,
                halt == null || halt.error().isEmpty() ? null : halt.error(),
                (halt == null ? silent : halt.isStop() ? List.<String>of() : halt.targets())
                        .stream().limit(NAMED_MAX).toList(),
                List.copyOf(waves),
                waiting.stream().filter(carrier -> !isAwaited(carrier)).count(),
                first(carried.map(Change::subject)),
                halt == null ? List.of() : first(halt.places().stream()),
                (halt == null ? carriers : staged)
                        .stream()
                                .filter(carrier -> holds.isHalted(carrier)
                                        && (halt == null || halt.holds(carrier))
                                        && !carrier.isSuspect())
                                .count());
    }

    private List<Rollout.Wave> wavesSoFar(RolloutRecord batch, List<RolloutTarget> members) {
        List<Rollout.Wave> waves = new ArrayList<>();
        batch.waves()
                .forEach(wave -> waves.add(new Rollout.Wave(
                        wave.passed() + wave.failed(), wave.passed(), wave.failed(), value(wave.ring()))));
        if (!members.isEmpty()) {
            boolean hasVerdicts =
                    !waves.isEmpty() && batch.waves().get(waves.size() - 1).wave() == rolloutState.lastWave;
            Rollout.Wave judged = hasVerdicts ? waves.remove(waves.size() - 1) : new Rollout.Wave(0, 0, 0, null);
            long applied = members.stream()
                    .filter(member -> member.stage() == Stage.APPLIED || member.stage() == Stage.SUMMONED)
                    .count();
            waves.add(new Rollout.Wave(
                    judged.targets() + members.size(),
                    judged.applied() + applied,
                    judged.failed(),
                    value(members.get(0).ring().text())));
        }
        return waves;
    }

    private Rollout.Phase phase(boolean hasMembers) {
        if (!hasMembers || clock.soakEnd() == null) {
            return clock.windowOpens() == null ? Rollout.Phase.CALLING : Rollout.Phase.CLOSED;
        }
        return clock.hasSoaked() && (records.policy().getHasCheck() || rolloutState.summoned > 0)
                ? Rollout.Phase.CHECKING
                : Rollout.Phase.SOAKING;
    }

    private static List<String> first(Stream<String> names) {
        List<String> all = names.distinct().sorted().toList();
        return all.size() <= NAMED_MAX
                ? all
                : Stream.concat(all.stream().limit(NAMED_MAX - 1), Stream.of((all.size() - NAMED_MAX + 1) + " more"))
                        .toList();
    }

    private static @Nullable String value(String ring) {
        if (ring.codePointCount(0, ring.length()) > VALUE_CHARS_MAX) {
            return ring.substring(0, ring.offsetByCodePoints(0, VALUE_CHARS_MAX)) + "…";
        }
        return ring.isEmpty() ? null : ring;
    }
}
