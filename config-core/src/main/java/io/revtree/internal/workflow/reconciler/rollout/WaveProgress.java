package io.revtree.internal.workflow.reconciler.rollout;

import io.revtree.internal.workflow.reconciler.call.SoakedWave;
import io.revtree.internal.workflow.reconciler.plan.RolloutState;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.plan.WaveCycle;
import io.revtree.internal.workflow.reconciler.plan.WaveStage;
import io.revtree.internal.workflow.reconciler.settings.WavePolicy;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.WaveClock;
import io.revtree.internal.workflow.reconciler.stored.WaveTimer;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a wave that depend on time. A wave waits for its calls, soaks, waits for its check or the health probes of its agents, and
 * closes; then the next one opens. Only the holder of the lease lets time count, so all stored times are of one clock. Not thread-safe.
 */
public final class WaveProgress {

    private final LedgerRecords records;
    private final RolloutSync sync;
    private final WaveCycle waves;
    private final RolloutState state;
    private final WaveTimer timer;
    private final WavePolicy policy;
    private final long now;
    private final boolean mayCall;

    /** Brings the roll-outs up to date with all edits so far, and prepares the steps. */
    public WaveProgress(LedgerRecords records, RolloutSync sync, long now) {
        sync.update();
        this.records = records;
        this.sync = sync;
        this.waves = sync.planner().waves();
        this.state = records.rollouts();
        this.timer = records.waveTimer();
        this.policy = records.settings().waves();
        this.now = now;
        this.mayCall = !records.pause().isPaused() && records.clock(now).isWindowOpen();
    }

    /** Returns the wave that waits for its check; null for none. */
    public static @Nullable SoakedWave soakedWave(LedgerRecords records, WaveClock clock) {
        RolloutState state = records.rollouts();
        return records.settings().waves().hasCheck()
                        && state.hasOpenWave()
                        && records.targets().counts().awaited() == 0
                        && clock.hasSoaked()
                ? new SoakedWave(
                        state.lastWave(),
                        state.counters().waveSize(),
                        records.waveTimer().soakSince())
                : null;
    }

    /** Takes every step that is due. */
    public void advance() {
        while (state.hasOpenWave() || openWave()) {
            countTime();
            if (!state.hasOpenWave()) {
                continue; // the time-out has emptied it
            }
            boolean isOver = soak() && probeAgents() && !policy.hasCheck();
            if (!isOver || !close(null)) {
                return;
            }
        }
    }

    /** Opens the next wave, if none is open and one may begin; returns whether it has. */
    public boolean openWave() {
        if (state.hasOpenWave()) {
            return false;
        }
        timer.reset();
        if (mayCall && !records.changeSearch().hasFieldProblem()) {
            sync.learnReads();
            // A target that gets a retry permit and needs no call returns at once, and is then the member of a second
            // choice.
            for (int choices = 0; choices < 2 && state.needsChoice(); choices++) {
                waves.open();
                sync.update();
            }
        }
        return state.hasOpenWave();
    }

    /** Counts the time in which the wave waits for calls or health probes, and ends that wait at the time-out. */
    private void countTime() {
        if (!mayCall || records.targets().counts().awaited() + state.counters().openProbes() <= 0) {
            timer.stop(now);
        } else if (timer.run(now, policy.timeoutMicros())) {
            waves.timeOut().forEach(this::noteSilence);
        } else {
            return;
        }
        sync.update();
    }

    /** An agent that has neither fetched its call nor answered its health probe is absent until it makes a new request. */
    private void noteSilence(RolloutTarget late) {
        if (records.hasAgents() && !(late.stage() instanceof WaveStage.Called)) {
            records.agents().markAbsent(late.path());
            records.agents().requestProbe(late.path());
        }
    }

    /** Lets the wave soak while it waits for no call, and returns whether the soak is over. */
    private boolean soak() {
        if (records.targets().counts().awaited() > 0) {
            timer.cancelSoak();
        } else {
            timer.beginSoak(now);
        }
        return records.clock(now).hasSoaked();
    }

    /**
     * Asks the agents of the wave for a new request, which shows that their hosts have survived the soak, and returns whether all have
     * answered. Without a soak, the report of a present agent has shown that already.
     */
    private boolean probeAgents() {
        if (records.hasAgents() && timer.beginProbes()) {
            waves.requestProbes(member ->
                            records.result(member.path()) != null && (policy.soakMicros() > 0 || member.isAbsent()))
                    .forEach(records.agents()::requestProbe);
            countTime();
        }
        return state.counters().openProbes() == 0;
    }

    /** Records the verdict of a check, unless the wave has other members now, or soaks again. */
    public void checked(SoakedWave wave, @Nullable String error) {
        if (wave.equals(soakedWave(records, records.clock(now)))) {
            close(error);
        }
    }

    private boolean close(@Nullable String error) {
        boolean hadApplied = waves.close(error);
        sync.update();
        return hadApplied;
    }
}
