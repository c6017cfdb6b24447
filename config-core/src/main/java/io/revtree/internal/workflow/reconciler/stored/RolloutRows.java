package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.ChangesCache;
import io.revtree.internal.workflow.reconciler.plan.Failure;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.PassedTargets;
import io.revtree.internal.workflow.reconciler.plan.PendingChangeGroup;
import io.revtree.internal.workflow.reconciler.plan.PendingChanges;
import io.revtree.internal.workflow.reconciler.plan.Presence;
import io.revtree.internal.workflow.reconciler.plan.RetryPermit;
import io.revtree.internal.workflow.reconciler.plan.Ring;
import io.revtree.internal.workflow.reconciler.plan.RolloutRecord;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.plan.WaveStage;
import io.revtree.ledger.LedgerProtos.BatchRow;
import io.revtree.ledger.LedgerProtos.CarrierRow;
import io.revtree.ledger.LedgerProtos.ChangeRow;
import io.revtree.ledger.LedgerProtos.FailureRow;
import io.revtree.ledger.LedgerProtos.HaltRow;
import io.revtree.ledger.LedgerProtos.ProofRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The translation between the values of the planner and their rows. The stored messages keep the names under which they were released: a
 * <em>carrier</em> is a {@link RolloutTarget}, a <em>batch</em> a {@link RolloutRecord}, and a <em>proof</em> a {@link PassedTargets.Cohort}.
 * Only decoding is thread-safe.
 */
final class RolloutRows {

    // The values of enums by their stored numbers.
    private static final List<Presence> PRESENCES = List.of(Presence.PRESENT, Presence.JUST_RETURNED, Presence.ABSENT);
    private static final List<RetryPermit> RETRY_PERMITS =
            List.of(RetryPermit.NONE, RetryPermit.NEEDS_SLOT, RetryPermit.UNLIMITED);
    private static final List<Failure.Cause> FAILURE_CAUSES = List.of(
            Failure.Cause.INTERRUPTED,
            Failure.Cause.REFUSED,
            Failure.Cause.TIMED_OUT,
            Failure.Cause.CHECK_FAILED,
            Failure.Cause.UNRECOVERED);
    private static final List<Halt.Cause> HALT_CAUSES = List.of(
            Halt.Cause.STOPPED,
            Halt.Cause.REFUSED,
            Halt.Cause.TIMED_OUT,
            Halt.Cause.CHECK_FAILED,
            Halt.Cause.UNRECOVERED);
    private static final List<Failure.Handling> HANDLINGS = List.of(
            Failure.Handling.BLOCKING,
            Failure.Handling.CORRECTED,
            Failure.Handling.TOLERATED,
            Failure.Handling.ACCEPTED);

    private static final Map<Class<? extends WaveStage>, CarrierRow.Stage> STAGES = Map.of(
            WaveStage.Waiting.class, CarrierRow.Stage.WAITING,
            WaveStage.Admitted.class, CarrierRow.Stage.ADMITTED,
            WaveStage.Called.class, CarrierRow.Stage.CALLED,
            WaveStage.Applied.class, CarrierRow.Stage.APPLIED,
            WaveStage.Probing.class, CarrierRow.Stage.SUMMONED,
            WaveStage.Retrying.class, CarrierRow.Stage.PROBED,
            WaveStage.Returned.class, CarrierRow.Stage.ARRIVED,
            WaveStage.Free.class, CarrierRow.Stage.FREE,
            WaveStage.FreeCalled.class, CarrierRow.Stage.FREE_CALLED);

    private final ChangesCache<List<ChangeRow>> encoded = new ChangesCache<>(RolloutRows::rows);

    /** The last list of changes that was decoded. Neighbours mostly share it, which saves memory and comparisons. */
    private volatile Map.Entry<List<ChangeRow>, List<Change>> recent = Map.entry(List.of(), List.of());

    static String path(CarrierRow row) {
        return TargetKeys.path(row.getKey(), row.getPath());
    }

    RolloutTarget target(CarrierRow row) {
        FailureRow failure = row.getFailure();
        Ring ring = row.getRing().isEmpty() ? Ring.UNSET : new Ring(row.getRingNumber(), row.getRing());
        return new RolloutTarget(
                path(row),
                new PendingChanges(
                        changes(row.getChangesList()),
                        ring,
                        List.copyOf(row.getKindsList()),
                        row.getUnit(),
                        row.getSince(),
                        row.getInputs()),
                stage(row),
                row.hasFailure()
                        ? new Failure(
                                FAILURE_CAUSES.get(failure.getCauseValue()),
                                HANDLINGS.get(failure.getWeightValue()),
                                changes(failure.getChangesList()),
                                failure.getWave())
                        : null,
                PRESENCES.get(row.getPresenceValue()),
                row.getTurn(),
                List.copyOf(row.getHasSentKinds() ? row.getSentKindsList() : row.getKindsList()));
    }

    private WaveStage stage(CarrierRow row) {
        List<Change> sent = changes(row.getSentList());
        RetryPermit permit = RETRY_PERMITS.get(row.getInvitationValue());
        return switch (row.getStage()) {
            case WAITING -> new WaveStage.Waiting(permit);
            case ADMITTED -> new WaveStage.Admitted();
            case CALLED -> new WaveStage.Called(sent);
            case APPLIED -> new WaveStage.Applied(sent);
            case SUMMONED -> new WaveStage.Probing(sent);
            case PROBED -> new WaveStage.Retrying(sent, permit);
            case ARRIVED -> new WaveStage.Returned(sent, permit);
            case FREE -> new WaveStage.Free();
            case FREE_CALLED -> new WaveStage.FreeCalled(sent);
            case UNRECOGNIZED ->
                throw new IllegalArgumentException(path(row) + " has the unknown stage " + row.getStageValue());
        };
    }

    CarrierRow row(RolloutTarget target) {
        PendingChanges pending = target.pending();
        CarrierRow.Builder row = CarrierRow.newBuilder()
                .setKey(TargetKeys.key(target.path()))
                .setPath(TargetKeys.longPath(target.path()))
                .addAllChanges(encoded.apply(pending.changes()))
                .setRingNumber(pending.ring().number())
                .setRing(pending.ring().text())
                .addAllKinds(pending.kinds())
                .setUnit(pending.move())
                .setSince(pending.since())
                .setInputs(pending.inputs())
                .setStage(Objects.requireNonNull(STAGES.get(target.stage().getClass())))
                .addAllSent(rows(target.stage().sent()))
                .setPresenceValue(PRESENCES.indexOf(target.presence()))
                .setInvitationValue(RETRY_PERMITS.indexOf(target.stage().retryPermit()))
                .setTurn(target.queuePosition());
        if (!target.sentKinds().equals(pending.kinds())) {
            row.setHasSentKinds(true).addAllSentKinds(target.sentKinds());
        }
        Failure failure = target.failure();
        if (failure != null) {
            row.getFailureBuilder()
                    .setCauseValue(FAILURE_CAUSES.indexOf(failure.cause()))
                    .setWeightValue(HANDLINGS.indexOf(failure.handling()))
                    .addAllChanges(rows(failure.changes()))
                    .setWave(failure.wave());
        }
        return row.build();
    }

    private List<Change> changes(List<ChangeRow> rows) {
        if (rows.isEmpty()) {
            return List.of();
        }
        var last = recent;
        if (!last.getKey().equals(rows)) {
            last = Map.entry(rows, rows.stream().map(RolloutRows::change).toList());
            recent = last;
        }
        return last.getValue();
    }

    private static Change change(ChangeRow row) {
        return new Change(
                row.getId(),
                Change.Kind.valueOf(row.getKind().name()),
                row.getPlace(),
                row.getSubject().isEmpty() ? row.getPlace() : row.getSubject(),
                row.getCommit(),
                row.getAuthor(),
                row.getBatch(),
                row.getIsRestored());
    }

    private static List<ChangeRow> rows(Collection<Change> changes) {
        List<ChangeRow> rows = new ArrayList<>(changes.size());
        for (Change change : changes) {
            rows.add(ChangeRow.newBuilder()
                    .setId(change.id())
                    .setKind(ChangeRow.Kind.valueOf(change.kind().name()))
                    .setPlace(change.place())
                    .setSubject(change.subject().equals(change.place()) ? "" : change.subject())
                    .setCommit(change.commit())
                    .setAuthor(change.author())
                    .setBatch(change.rollout())
                    .setIsRestored(change.isRestored())
                    .build());
        }
        return rows;
    }

    Halt halt(HaltRow row) {
        Map<Long, Change> changes = new LinkedHashMap<>();
        changes(row.getChangesList()).forEach(change -> changes.put(change.id(), change));
        return new Halt(
                HexFormat.fromHexDigitsToLong(row.getKey()),
                row.getWave(),
                HALT_CAUSES.get(row.getCauseValue()),
                row.getReason(),
                row.getError(),
                changes,
                new LinkedHashSet<>(row.getPlacesList()),
                new LinkedHashSet<>(row.getTargetsList()));
    }

    static HaltRow haltRow(String key, Halt halt) {
        return HaltRow.newBuilder()
                .setKey(key)
                .setWave(halt.wave())
                .setCauseValue(HALT_CAUSES.indexOf(halt.cause()))
                .setReason(halt.reason())
                .setError(halt.error())
                .addAllChanges(rows(halt.changes().values()))
                .addAllPlaces(halt.places())
                .addAllTargets(halt.targets())
                .build();
    }

    static RolloutRecord rollout(BatchRow row) {
        return new RolloutRecord(
                HexFormat.fromHexDigitsToLong(row.getKey()),
                new RolloutRecord.Start(row.getCommit(), row.getBegan()),
                row.getWavesList().stream()
                        .map(wave -> new RolloutRecord.Tally(
                                wave.getWave(), wave.getPassed(), wave.getFailed(), wave.getRing()))
                        .toList());
    }

    static BatchRow rolloutRow(String key, RolloutRecord rollout) {
        BatchRow.Builder row = BatchRow.newBuilder()
                .setKey(key)
                .setCommit(rollout.start().commit())
                .setBegan(rollout.start().time());
        rollout.waves()
                .forEach(wave -> row.addWavesBuilder()
                        .setWave(wave.wave())
                        .setPassed(wave.passed())
                        .setFailed(wave.failed())
                        .setRing(wave.ring()));
        return row.build();
    }

    static PassedTargets.Cohort cohort(ProofRow row) {
        return new PassedTargets.Cohort(
                row.getIdsList().stream().map(PendingChangeGroup::new).collect(Collectors.toUnmodifiableSet()),
                row.getTargetsList());
    }

    static ProofRow cohortRow(String key, PassedTargets.Cohort cohort) {
        return ProofRow.newBuilder()
                .setKey(key)
                .addAllIds(cohort.groups().stream()
                        .map(PendingChangeGroup::id)
                        .sorted()
                        .toList())
                .addAllTargets(cohort.targets())
                .build();
    }
}
