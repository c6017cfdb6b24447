package io.revtree.internal.workflow.reconciler.plan;

import java.util.List;
import java.util.function.Predicate;

/**
 * The entry to the decisions of roll-outs, which are edits of a {@link RolloutState}. Not thread-safe.
 *
 * <p>An event changes only its own target, in constant time. {@link #updateHalts} then judges all events so far together, since a halt depends
 * on the whole wave. It may be called at any time, and does nothing if no event needs it. {@link #waves} opens and closes the waves.
 */
public final class Planner {

    /** Receiver of the targets whose last call has become their passed input. */
    @FunctionalInterface
    public interface PassListener {

        /** Takes a target as it was before its pass, and the changes that it has passed. Further ones stay pending. */
        void passed(RolloutTarget target, List<Change> changes);
    }

    private final RolloutState state;
    private final PassListener onPass;
    private final RolloutGrouping grouping;
    private final Halts halts;
    private final WaveCycle waves;

    /**
     * Creates the planner for one transaction.
     *
     * @param head the sequence of the commit from which the pending changes are computed
     * @param start that commit and the present time, for the roll-outs that begin
     */
    public Planner(RolloutState state, WaveRules rules, long head, RolloutRecord.Start start, PassListener onPass) {
        this.state = state;
        this.onPass = onPass;
        this.grouping = new RolloutGrouping(state, start);
        this.halts = new Halts(state, rules, grouping, head);
        this.waves = new WaveCycle(state, rules, grouping, halts, onPass);
    }

    public void handle(String path, RolloutEvent.External event) {
        if (event == RolloutEvent.OfDevice.FELL_BACK) {
            retractPass(path);
        }
        state.apply(path, event, onPass);
    }

    /** The open wave may owe its size to the pass of this target, so the targets that have had no call yet must be chosen again. */
    private void retractPass(String path) {
        state.passed().retract(path::equals);
        state.needingWave().stream()
                .filter(target -> !target.awaitsVerdict())
                .forEach(target -> state.apply(target.path(), RolloutEvent.OfWave.INTERRUPTED));
    }

    /** Begins and ends the halts that follow from the events so far. */
    public void updateHalts() {
        halts.update();
    }

    public WaveCycle waves() {
        return waves;
    }

    // The requests of operators

    /** Ends the halts that some targets have caused. These targets are then the next canaries. */
    public void retry(Predicate<String> paths) {
        state.endHaltsCausedBy(paths);
    }

    /** Ends all halts, also the stops of admins. */
    public void endHalts() {
        state.endHalts(halt -> true);
    }

    /** Begins the roll-outs of the present targets that still wait for a first wave, so that these can be stopped too. */
    public void beginWaitingRollouts() {
        grouping.begin(state.needingWave().stream()
                .filter(target -> !target.isAbsent())
                .flatMap(target -> target.changes().stream()));
    }

    public void stop(long rollout, String reason) {
        halts.stop(rollout, reason);
    }

    // Events of the whole tree

    /** Lets all changes begin anew with a first wave, since the calls so far prove nothing. Halts stay. */
    public void restart() {
        state.passed().retract(path -> true);
        for (RolloutTarget target : state.targets()) {
            state.apply(target.path(), RolloutEvent.OfWave.INTERRUPTED);
            // This frees a target again that only wants values which it has passed.
            state.apply(target.path(), new RolloutEvent.Changed(target.pending(), false));
        }
        state.discardChoice();
    }

    /** Forgets the sequences of commits, which mean nothing on a branch that was reset. */
    public void forgetCommits() {
        var forgetting = new RolloutEvent.Renumbered(
                changes -> changes.stream()
                        .map(change -> change.isDetached() ? change : change.madeBy(0, change.author(), false))
                        .toList(),
                0);
        state.targets().forEach(target -> state.apply(target.path(), forgetting));
    }

    /** Replaces the texts that may quote a value, since some values have become secrets. */
    public void redact(String replacement) {
        state.redact(replacement);
    }
}
