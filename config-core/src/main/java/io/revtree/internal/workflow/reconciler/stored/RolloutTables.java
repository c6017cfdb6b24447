package io.revtree.internal.workflow.reconciler.stored;

import com.google.protobuf.Message;
import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.PassedTargets;
import io.revtree.internal.workflow.reconciler.plan.RolloutRecord;
import io.revtree.internal.workflow.reconciler.plan.RolloutState;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.plan.WaveStage;
import io.revtree.internal.workflow.reconciler.state.CallPermit;
import io.revtree.ledger.LedgerProtos.BatchRow;
import io.revtree.ledger.LedgerProtos.CarrierRow;
import io.revtree.ledger.LedgerProtos.HaltRow;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Plan;
import io.revtree.ledger.LedgerProtos.ProofRow;
import io.revtree.ledger.LedgerProtos.Staging;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The mapping between a {@link RolloutState} and its four tables. {@link RolloutRows} translates their rows, and lists the older names that the
 * stored messages have. Only reads are thread-safe.
 *
 * <p>An ordinary member of a wave keeps the row of a waiting target, so that a large wave needs few writes. Its stage follows from its
 * {@link CallPermit} in the {@link TargetTable}: it is admitted or called as the permit says, and applied once it has no row there. So rows are
 * read with the permits from before this transaction, and written with those from after it.
 */
public final class RolloutTables {

    private final TargetTable permits;
    private final TableMap<String, RolloutTarget, CarrierRow> targets;
    private final TableMap<Long, Halt, HaltRow> halts;
    private final TableMap<Long, RolloutRecord, BatchRow> rollouts;
    private final TableMap<Long, PassedTargets.Cohort, ProofRow> cohorts;
    private final RolloutState state;
    private List<String> restaged = new ArrayList<>();

    /** @param permits the table that the same transaction edits */
    RolloutTables(Tree tree, Header header, TargetTable permits) {
        this.permits = permits;
        TargetTable unedited = new TargetTable(tree, header);
        RolloutRows rows = new RolloutRows();
        Plan plan = header.getStaging().getPlan();
        targets = new TableMap<>(
                new SideTable<>(tree, Header.CARRIERS_FIELD_NUMBER, CarrierRow.class),
                new TableMap.Codec<>(
                        TargetKeys::key, RolloutRows::path, rows::target, (path, target) -> rows.row(target)),
                stored -> plan.getMembers() == 0 ? stored : withStageFromPermit(stored, unedited, plan.getLastWave()),
                this::noteStage);
        halts = numbered(
                new SideTable<>(tree, Header.HALTS_FIELD_NUMBER, HaltRow.class),
                HaltRow::getKey,
                rows::halt,
                RolloutRows::haltRow);
        rollouts = numbered(
                new SideTable<>(tree, Header.BATCHES_FIELD_NUMBER, BatchRow.class),
                BatchRow::getKey,
                RolloutRows::rollout,
                RolloutRows::rolloutRow);
        cohorts = numbered(
                new SideTable<>(tree, Header.PROOFS_FIELD_NUMBER, ProofRow.class),
                ProofRow::getKey,
                RolloutRows::cohort,
                RolloutRows::cohortRow);
        state = new RolloutState(
                targets,
                halts,
                rollouts,
                cohorts,
                new RolloutState.Counters(
                        /* lastRollout= */ header.getStaging().getCount(),
                        plan.getLastWave(),
                        plan.getLastHalt(),
                        /* waveSize= */ plan.getMembers(),
                        /* openProbes= */ plan.getSummoned(),
                        /* retrySlots= */ plan.getSeats(),
                        /* isChoiceCurrent= */ plan.getIsChosen()));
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

    /** Returns the target that a row stands for while a wave is open. The row of an exposed, free or moving target always spells its stage. */
    private static RolloutTarget withStageFromPermit(RolloutTarget stored, TargetTable permits, long wave) {
        if (stored.isExposed() || stored.isFree() || stored.pending().isPartOfMove()) {
            return stored;
        }
        CallPermit permit = permits.permit(stored.path());
        if (permit == null) {
            return stored.inWave(wave, new WaveStage.Applied(stored.changes()));
        } else if (permit == CallPermit.CALLED) {
            return stored.inWave(wave, new WaveStage.Called(stored.changes()));
        }
        return permit == CallPermit.ADMITTED ? stored.inWave(wave, new WaveStage.Admitted()) : stored;
    }

    RolloutState state() {
        return state;
    }

    /** Takes the decoded targets of the transaction that has written these tables, so that the next {@code WaveChoice} need not decode them. */
    public void takeDecoded(RolloutTables writer) {
        targets.takeDecoded(writer.targets);
    }

    private void noteStage(@Nullable RolloutTarget old, RolloutTarget next) {
        // A new target begins as held, which is also the default permit, unless it is free at once.
        boolean hasOtherStage = old == null
                ? next.isFree()
                : old.stage().getClass() != next.stage().getClass()
                        || old.stage().retryPermit() != next.stage().retryPermit();
        if (hasOtherStage) {
            restaged.add(next.path());
        }
    }

    /** Returns the targets that have entered another stage or got another retry permit since the last call. */
    public List<String> takeRestaged() {
        List<String> taken = restaged;
        restaged = new ArrayList<>();
        return taken;
    }

    public boolean hasEditedHalts() {
        return halts.isEdited();
    }

    boolean isEdited() {
        return targets.isEdited() || halts.isEdited() || rollouts.isEdited() || cohorts.isEdited();
    }

    /** Deletes all rows, when the reconciler loses its waves. */
    void clear() {
        for (Map<?, ?> map : List.<Map<?, ?>>of(targets, halts, rollouts, cohorts)) {
            List.copyOf(map.keySet()).forEach(map::remove);
        }
    }

    void writeTo(Staging.Builder staging) {
        RolloutState.Counters counters = state.counters();
        staging.setCount(counters.lastRollout())
                .getPlanBuilder()
                .setLastWave(counters.lastWave())
                .setLastHalt(counters.lastHalt())
                .setMembers(counters.waveSize())
                .setSummoned(counters.openProbes())
                .setSeats(counters.retrySlots())
                .setIsChosen(counters.isChoiceCurrent());
    }

    /** Returns a tree with the edited rows. */
    Tree writeTo(Tree tree) {
        return targets.writeTo(
                halts.writeTo(rollouts.writeTo(cohorts.writeTo(tree))),
                stored -> state.hasOpenWave() ? withStageFromPermit(stored, permits, state.lastWave()) : stored);
    }
}
