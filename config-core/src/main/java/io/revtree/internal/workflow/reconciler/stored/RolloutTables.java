package io.revtree.internal.workflow.reconciler.stored;

import com.google.protobuf.Message;
import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.ChangesCache;
import io.revtree.internal.workflow.reconciler.plan.Failure;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.PassedTargets;
import io.revtree.internal.workflow.reconciler.plan.Ring;
import io.revtree.internal.workflow.reconciler.plan.RolloutRecord;
import io.revtree.internal.workflow.reconciler.plan.RolloutState;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.state.CallPermit;
import io.revtree.ledger.LedgerProtos.BatchRow;
import io.revtree.ledger.LedgerProtos.CarrierRow;
import io.revtree.ledger.LedgerProtos.ChangeRow;
import io.revtree.ledger.LedgerProtos.FailureRow;
import io.revtree.ledger.LedgerProtos.HaltRow;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Plan;
import io.revtree.ledger.LedgerProtos.ProofRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The mapping between a {@link RolloutState} and its rows in one state of the records. Only reads are thread-safe.
 *
 * <p>An ordinary member of a wave keeps the row of a waiting carrier, so that a large wave needs few writes. Its stage
 * follows from the {@link CallPermit} in the pending row of its target: admitted, called, or applied once that row is gone.
 */
public final class RolloutTables {

    private final TargetTable targets;
    private final TableMap<String, RolloutTarget, CarrierRow> carriers;
    private final TableMap<Long, Halt, HaltRow> halts;
    private final TableMap<Long, RolloutRecord, BatchRow> batches;
    private final TableMap<Long, PassedTargets.Cohort, ProofRow> proofs;
    private final RolloutState state;
    private List<String> restaged = new ArrayList<>();
    private final ChangesCache<List<ChangeRow>> encoded = new ChangesCache<>(RolloutTables::rows);

    /** The last list of changes that was decoded. Neighbours mostly share it, which saves memory and comparisons. */
    private volatile Map.Entry<List<ChangeRow>, List<Change>> recent = Map.entry(List.of(), List.of());

    /** @param targets the table that the same transaction edits */
    public RolloutTables(Tree tree, Header.Builder header, TargetTable targets) {
        TargetTable unedited = new TargetTable(tree, header);
        this.targets = targets;
        Plan plan = header.getStaging().getPlan();
        carriers = new TableMap<>(
                new SideTable<>(tree, Header.CARRIERS_FIELD_NUMBER, CarrierRow.class),
                new TableMap.Codec<>(
                        TargetKeys::key, RolloutTables::path, this::carrier, (path, carrier) -> row(carrier)),
                stored -> plan.getMembers() == 0 ? stored : withStageFromPermit(stored, unedited, plan.getLastWave()),
                this::noteStage);
        halts = numbered(
                new SideTable<>(tree, Header.HALTS_FIELD_NUMBER, HaltRow.class),
                HaltRow::getKey,
                this::halt,
                RolloutTables::haltRow);
        batches = numbered(
                new SideTable<>(tree, Header.BATCHES_FIELD_NUMBER, BatchRow.class),
                BatchRow::getKey,
                RolloutTables::batch,
                RolloutTables::batchRow);
        proofs = numbered(
                new SideTable<>(tree, Header.PROOFS_FIELD_NUMBER, ProofRow.class),
                ProofRow::getKey,
                row -> new PassedTargets.Cohort(Set.copyOf(row.getIdsList()), row.getTargetsList()),
                (key, cohort) -> ProofRow.newBuilder()
                        .setKey(key)
                        .addAllIds(new TreeSet<>(cohort.keys()))
                        .addAllTargets(cohort.targets())
                        .build());
        state = new RolloutState(carriers, halts, batches, new PassedTargets(proofs));
        state.lastBatch = header.getStaging().getCount();
        state.lastWave = plan.getLastWave();
        state.lastHalt = plan.getLastHalt();
        state.members = plan.getMembers();
        state.summoned = plan.getSummoned();
        state.seats = plan.getSeats();
        state.isChoiceCurrent = plan.getIsChosen();
    }

    private static <V, M extends Message> TableMap<Long, V, M> numbered(
            SideTable<M> table, Function<M, String> key, Function<M, V> decode, BiFunction<String, V, M> encode) {
        Function<Long, String> hex = number -> HexFormat.of().toHexDigits((long) number);
        return new TableMap<>(
                table,
                new TableMap.Codec<>(
                        hex,
                        row -> HexFormat.fromHexDigitsToLong(key.apply(row)),
                        decode,
                        (number, value) -> encode.apply(hex.apply(number), value)),
                UnaryOperator.identity(),
                (old, value) -> {});
    }

    public RolloutState rolloutState() {
        return state;
    }

    /** Takes the decoded carriers of the transaction that has written this state, so that a choice need not read them again. */
    public void takeDecoded(RolloutTables writer) {
        carriers.takeDecoded(writer.carriers);
    }

    private void noteStage(@Nullable RolloutTarget old, RolloutTarget next) {
        if (old == null ? next.isFree() : old.stage() != next.stage() || old.invitation() != next.invitation()) {
            restaged.add(next.path());
        }
    }

    /** Returns the paths of the carriers that have got another stage or invitation since the last call. */
    public List<String> takeRestaged() {
        List<String> taken = restaged;
        restaged = new ArrayList<>();
        return taken;
    }

    public boolean hasEditedHalts() {
        return halts.isEdited();
    }

    public boolean isEdited() {
        return carriers.isEdited() || halts.isEdited() || batches.isEdited() || proofs.isEdited();
    }

    /** Deletes all rows. */
    public void clear() {
        for (Map<?, ?> map : List.<Map<?, ?>>of(carriers, halts, batches, proofs)) {
            List.copyOf(map.keySet()).forEach(map::remove);
        }
    }

    /** Copies the counters of the roll-outs into a header that has a plan. */
    public void writeTo(Header.Builder header) {
        header.getStagingBuilder()
                .setCount(state.lastBatch)
                .getPlanBuilder()
                .setLastWave(state.lastWave)
                .setLastHalt(state.lastHalt)
                .setMembers(state.members)
                .setSummoned(state.summoned)
                .setSeats(state.seats)
                .setIsChosen(state.isChoiceCurrent);
    }

    /** Returns a tree with the edited rows. */
    public Tree writeTo(Tree tree) {
        return carriers.writeTo(
                halts.writeTo(batches.writeTo(proofs.writeTo(tree))),
                stored -> state.members == 0 ? stored : withStageFromPermit(stored, targets, state.lastWave));
    }

    private static String path(CarrierRow row) {
        return TargetKeys.path(row.getKey(), row.getPath());
    }

    private RolloutTarget carrier(CarrierRow row) {
        FailureRow failure = row.getFailure();
        Ring ring = row.getRing().isEmpty() ? Ring.UNSET : new Ring(row.getRingNumber(), row.getRing());
        return new RolloutTarget(
                path(row),
                new RolloutTarget.Load(changes(row.getChangesList()), ring, row.getUnit(), row.getSince(), row.getInputs()),
                RolloutTarget.Stage.valueOf(row.getStage().name()),
                changes(row.getSentList()),
                row.hasFailure()
                        ? new Failure(
                                Failure.Cause.valueOf(failure.getCause().name()),
                                Failure.Weight.valueOf(failure.getWeight().name()),
                                changes(failure.getChangesList()),
                                failure.getWave())
                        : null,
                RolloutTarget.Presence.valueOf(row.getPresence().name()),
                RolloutTarget.Invitation.valueOf(row.getInvitation().name()),
                row.getTurn());
    }

    /**
     * Returns the carrier that a row stands for while a wave is open. The row alone counts for a carrier that is touched or free, and for a
     * part of a move, whose permit may be that of another path.
     */
    private static RolloutTarget withStageFromPermit(RolloutTarget stored, TargetTable permits, long wave) {
        CallPermit permit =
                stored.isTouched() || stored.isFree() || !stored.load().unit().isEmpty()
                        ? CallPermit.HELD
                        : permits.permit(stored.path());
        if (permit != null && !permit.isAwaited()) {
            return stored;
        }
        RolloutTarget member = stored.entering(wave);
        return permit == CallPermit.ADMITTED
                ? member
                : member.at(permit == null ? RolloutTarget.Stage.APPLIED : RolloutTarget.Stage.CALLED, stored.changes());
    }

    private CarrierRow row(RolloutTarget carrier) {
        CarrierRow.Builder row = CarrierRow.newBuilder()
                .setKey(TargetKeys.key(carrier.path()))
                .setPath(TargetKeys.longPath(carrier.path()))
                .addAllChanges(encoded.apply(carrier.changes()))
                .setRingNumber(carrier.ring().number())
                .setRing(carrier.ring().text())
                .setUnit(carrier.load().unit())
                .setSince(carrier.load().since())
                .setInputs(carrier.load().inputs())
                .setStage(CarrierRow.Stage.valueOf(carrier.stage().name()))
                .addAllSent(rows(carrier.sent()))
                .setPresence(CarrierRow.Presence.valueOf(carrier.presence().name()))
                .setInvitation(
                        CarrierRow.Invitation.valueOf(carrier.invitation().name()))
                .setTurn(carrier.turn());
        Failure failure = carrier.failure();
        if (failure != null) {
            row.getFailureBuilder()
                    .setCause(FailureRow.Cause.valueOf(failure.cause().name()))
                    .setWeight(FailureRow.Weight.valueOf(failure.weight().name()))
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
            last = Map.entry(rows, rows.stream().map(RolloutTables::change).toList());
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
                    .setBatch(change.batch())
                    .setIsRestored(change.isRestored())
                    .build());
        }
        return rows;
    }

    private Halt halt(HaltRow row) {
        Map<Long, Change> changes = new LinkedHashMap<>();
        changes(row.getChangesList()).forEach(change -> changes.put(change.id(), change));
        return new Halt(
                HexFormat.fromHexDigitsToLong(row.getKey()),
                row.getWave(),
                Failure.Cause.valueOf(row.getCause().name()),
                row.getReason(),
                row.getError(),
                changes,
                new LinkedHashSet<>(row.getPlacesList()),
                new LinkedHashSet<>(row.getTargetsList()));
    }

    private static HaltRow haltRow(String key, Halt halt) {
        return HaltRow.newBuilder()
                .setKey(key)
                .setWave(halt.wave())
                .setCause(FailureRow.Cause.valueOf(halt.cause().name()))
                .setReason(halt.reason())
                .setError(halt.error())
                .addAllChanges(rows(halt.changes().values()))
                .addAllPlaces(halt.places())
                .addAllTargets(halt.targets())
                .build();
    }

    private static RolloutRecord batch(BatchRow row) {
        return new RolloutRecord(
                HexFormat.fromHexDigitsToLong(row.getKey()),
                new RolloutRecord.Start(row.getCommit(), row.getBegan()),
                row.getWavesList().stream()
                        .map(wave ->
                                new RolloutRecord.Tally(wave.getWave(), wave.getPassed(), wave.getFailed(), wave.getRing()))
                        .toList());
    }

    private static BatchRow batchRow(String key, RolloutRecord batch) {
        BatchRow.Builder row = BatchRow.newBuilder()
                .setKey(key)
                .setCommit(batch.start().commit())
                .setBegan(batch.start().time());
        batch.waves()
                .forEach(wave -> row.addWavesBuilder()
                        .setWave(wave.wave())
                        .setPassed(wave.passed())
                        .setFailed(wave.failed())
                        .setRing(wave.ring()));
        return row.build();
    }
}
