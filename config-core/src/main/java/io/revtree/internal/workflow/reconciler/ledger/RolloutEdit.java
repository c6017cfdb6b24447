package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.internal.workflow.reconciler.plan.Planner;
import io.revtree.internal.workflow.reconciler.plan.RolloutState;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.rollout.RolloutSync;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Plan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The passing of time for the open wave: its calls, its soak, and the roll call of its agents or its check. Only the holder of the lease lets
 * time count, so all stored times are of one clock. Not thread-safe.
 */
final class RolloutEdit {

    private final LedgerRecords records;
    private final RolloutSync carriers;
    private final Planner planner;
    private final RolloutState rolloutState;
    private final Plan.Builder plan;
    private final long now;
    private final boolean makesCalls;

    RolloutEdit(LedgerRecords records, RolloutSync carriers, long now) {
        carriers.follow();
        this.records = records;
        this.carriers = carriers;
        this.planner = carriers.planner();
        this.rolloutState = records.rolloutState();
        this.plan = records.header().getStagingBuilder().getPlanBuilder();
        this.now = now;
        this.makesCalls = records.header().getPause() == Header.Pause.NONE
                && records.clock(now).windowOpens() == null;
    }

    /** Takes every step that is due. */
    void advance() {
        while (rolloutState.members > 0 || openWave()) {
            countTime();
            if (rolloutState.members > 0
                    && !(hasSoaked() && hasAllAnswers() && !records.policy().getHasCheck() && close(null))) {
                return;
            }
        }
    }

    /** Opens the next wave, if none is open and one may begin; returns whether it has. */
    boolean openWave() {
        if (rolloutState.members > 0) {
            return false;
        }
        plan.clearRan().clearRunningSince().clearSoakSince();
        if (makesCalls && plan.getProblem().isEmpty()) {
            carriers.learnReads();
            // An invited target that needs no call arrives at once, and is the member of a second choice.
            for (int choices = 0;
                    choices < 2 && rolloutState.members == 0 && !rolloutState.isChoiceCurrent;
                    choices++) {
                planner.openWave();
                carriers.follow();
            }
        }
        return rolloutState.members > 0;
    }

    /** Counts the time in which the wave waits for calls or agents, and ends the wait when that is over. */
    private void countTime() {
        long ran = plan.getRan() + (plan.getRunningSince() == 0 ? 0 : Math.max(0, now - plan.getRunningSince()));
        boolean runs = makesCalls && plan.getAwaited() + rolloutState.summoned > 0;
        if (runs && ran < records.policy().getWaveTimeout()) {
            plan.setRunningSince(plan.getRunningSince() == 0 ? now : plan.getRunningSince());
            return;
        }
        // A member that drifts or is retried after a time-out must not fail at once.
        plan.setRan(runs ? 0 : ran).clearRunningSince();
        for (RolloutTarget late : runs ? planner.timeOut() : List.<RolloutTarget>of()) {
            if (records.hasAgents() && late.stage() != RolloutTarget.Stage.CALLED) {
                records.sightings().miss(late.path());
                records.sightings().summon(late.path());
            }
        }
        carriers.follow();
    }

    private boolean hasSoaked() {
        if (plan.getAwaited() > 0) {
            plan.clearSoakSince();
        } else if (plan.getSoakSince() == 0) {
            plan.setSoakSince(now).clearHasSummoned();
        }
        return records.clock(now).hasSoaked();
    }

    /** An agent shows by a new request that its host has survived the soak. Without a soak, its report has shown that. */
    private boolean hasAllAnswers() {
        if (records.hasAgents() && !plan.getHasSummoned()) {
            planner.summon(member -> records.result(member.path()) != null
                            && (records.policy().getSoak() > 0 || member.isAbsent()))
                    .forEach(records.sightings()::summon);
            plan.setHasSummoned(true).clearRan();
            countTime();
        }
        return rolloutState.summoned == 0;
    }

    /** LedgerRecords the verdict of a check, unless the wave has other members now, or soaks again. */
    void checked(LedgerSnapshot.SoakedWave wave, @Nullable String error) {
        if (wave.equals(LedgerSnapshot.SoakedWave.of(records, records.clock(now)))) {
            close(error);
        }
    }

    private boolean close(@Nullable String error) {
        boolean hadApplied = planner.closeWave(error);
        carriers.follow();
        return hadApplied;
    }
}
