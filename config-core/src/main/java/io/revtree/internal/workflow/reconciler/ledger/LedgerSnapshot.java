package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.reconciler.call.AwaitedRequest;
import io.revtree.internal.workflow.reconciler.device.Handovers;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.plan.RolloutState;
import io.revtree.internal.workflow.reconciler.report.LedgerReport;
import io.revtree.internal.workflow.reconciler.report.RolloutReport;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.WaveClock;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The due targets in one committed state of the records, from which the holder of the lease picks its calls. Immutable. */
public final class LedgerSnapshot {

    /** The kind of a target's next call. */
    public enum Kind {
        REMOVAL,
        /** The first call for a node. */
        ADDITION,
        /** The second call of a move. */
        ARRIVAL,
        UPDATE
    }

    /**
     * A due target.
     *
     * @param since the sequence of the first commit that it needs a call for; for an addition, of the one that added its node
     * @param hasFailed whether its last call failed, or did not reach the device
     * @param nextTry the end of its backoff; null for none, as after a change or a retry
     * @param openNumber the number of its open call; 0 for none
     * @param openLease the number of the lease under which that call has begun
     * @param openTimeout the time-out of that call
     * @param isUrgent whether it is due because a commit was rolled back, so that no brake holds it
     * @param isFree whether it needs no wave, as on the way back, so that it must not wait for the calls of one
     */
    public record Entry(
            Kind kind,
            long since,
            boolean hasFailed,
            @Nullable Instant nextTry,
            long openNumber,
            long openLease,
            Duration openTimeout,
            boolean isUrgent,
            boolean isFree) {}

    /**
     * A wave that waits for its check.
     *
     * @param members their number. A verdict may be about one that has left since
     * @param soakSince tells one soak of the wave from another, so that a late verdict passes nothing
     */
    public record SoakedWave(long number, long members, long soakSince) {
        static @Nullable SoakedWave of(LedgerRecords records, WaveClock clock) {
            var plan = records.header().getStagingOrBuilder().getPlan();
            RolloutState rolloutState = records.rolloutState();
            return records.policy().getHasCheck()
                            && rolloutState.members > 0
                            && plan.getAwaited() == 0
                            && clock.hasSoaked()
                    ? new SoakedWave(rolloutState.lastWave, rolloutState.members, plan.getSoakSince())
                    : null;
        }
    }

    private final LedgerRecords records;
    private final WaveClock clock;
    private final CommitState head;

    /** @param head the state with which the records were compared, which their cursor may lag behind */
    LedgerSnapshot(LedgerRecords records, CommitState head, WaveClock clock) {
        this.clock = clock;
        this.records = records;
        this.head = head;
    }

    LedgerRecords records() {
        return records;
    }

    CommitState head() {
        return head;
    }

    WaveClock clock() {
        return clock;
    }

    /** Returns the next moment at which the roll-outs need a transaction; {@link Instant#MAX} for none. */
    public Instant nextEvent() {
        return clock.nextEvent();
    }

    /** Returns the names of the halts and brakes that last, which cost less than their reasons. */
    public List<String> alarms() {
        return records.header().getRaisedList();
    }

    /** Returns why a roll-out is halted; null if none is. */
    public @Nullable String whyHalted(String name) {
        return records.hasWaves() ? new RolloutReport(name, records, clock).whyHalted() : null;
    }

    /** Returns the wave that waits for the check; null for none. */
    public @Nullable SoakedWave soakedWave() {
        return SoakedWave.of(records, clock);
    }

    /** Returns the input of that check. A removed or a failing device would fail any check. */
    public List<String> targetsToCheck() {
        return head.readingAhead(records.rolloutState().targetsToCheck(), records)
                .filter(path -> {
                    Result last = records.result(path);
                    return last != null && !last.getFailed();
                })
                .toList();
    }

    /** Returns whether {@link AgentEdit#missSilent} would find a target. */
    public boolean hasSilentAgents(Instant now) {
        return AgentEdit.silent(records, CommitObject.micros(now)).findAny().isPresent();
    }

    /** Passes on the targets whose agents are sought otherwise than in an earlier agenda, or all sought ones for null. */
    public void soughtSince(@Nullable LedgerSnapshot earlier, BiConsumer<String, AwaitedRequest> changes) {
        records.sightings().changesSince(earlier == null ? null : earlier.records.sightings(), changes);
    }

    public Duration waveTimeout() {
        return Duration.of(records.policy().getWaveTimeout(), ChronoUnit.MICROS);
    }

    public AgentSettings agentSettings() {
        return AgentSettings.of(records.header().getAgents());
    }

    /** Returns how many calls of agents, at any server, count for the rate since an earlier agenda. */
    public long ratedSince(LedgerSnapshot earlier) {
        return Math.max(
                0, records.header().getRated() - earlier.records.header().getRated());
    }

    public boolean isPaused() {
        return records.header().getPause() != Header.Pause.NONE;
    }

    /** Returns whether urgent targets may be called, as they may during the pause of a brake. */
    public boolean passesUrgent() {
        return records.passesUrgent();
    }

    /** Returns why the reconciler is paused; null if it is not. */
    public @Nullable String whyPaused(String name) {
        return LedgerReport.whyPaused(name, records);
    }

    /**
     * Passes on the targets that differ from an earlier agenda, or all for null. The entry is null for a target that needs no call, is held, or waits
     * for the removal of its old path.
     *
     * @throws io.revtree.CorruptObjectException if the earlier state has been collected
     */
    public void changesSince(@Nullable LedgerSnapshot earlier, BiConsumer<String, @Nullable Entry> changes) {
        records.targets().changesSince(earlier == null ? null : earlier.records.targets(), (old, row) -> {
            changes.accept((row == null ? Objects.requireNonNull(old) : row).path(), entry(row));
            if (old != null && !old.move().to().isEmpty()) {
                changes.accept(old.move().to(), entry(records.pending(old.move().to())));
            }
        });
        // The window and the seats hold targets without an edit of their records.
        if (earlier != null
                && (!Objects.equals(clock.windowOpens(), earlier.clock.windowOpens())
                        || hasSeats() != earlier.hasSeats()
                        || records.hasWaves() != earlier.records.hasWaves())) {
            records.pending()
                    .filter(row -> records.isHeld(row, clock) != earlier.records.isHeld(row, earlier.clock))
                    .forEach(row -> changes.accept(row.path(), entry(row)));
        }
    }

    private boolean hasSeats() {
        return records.rolloutState().seats > 0;
    }

    private static Kind kind(TargetState row) {
        if (row.isRemoved() || row.move().vacates()) {
            return Kind.REMOVAL;
        }
        return !row.move().from().isEmpty() ? Kind.ARRIVAL : row.hasResult() ? Kind.UPDATE : Kind.ADDITION;
    }

    private @Nullable Entry entry(@Nullable TargetState row) {
        if (row == null || row.waits() || records.isHeld(row, clock) || Handovers.isWaiting(records, row)) {
            return null;
        }
        CallState.Running open = row.call() instanceof CallState.Running running ? running : null;
        return new Entry(
                kind(row),
                kind(row) == Kind.ADDITION ? row.added() : row.since(),
                !row.trouble().error().isEmpty(),
                row.call() instanceof CallState.BackingOff pause ? CommitObject.instant(pause.until()) : null,
                open == null ? 0 : open.number(),
                open == null ? 0 : open.lease(),
                open == null ? Duration.ZERO : open.timeout(),
                row.isUrgent(),
                row.permit().isFree());
    }
}
