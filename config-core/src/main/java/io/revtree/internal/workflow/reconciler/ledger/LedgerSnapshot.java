package io.revtree.internal.workflow.reconciler.ledger;

import com.google.protobuf.ByteString;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.reconciler.call.AwaitedRequest;
import io.revtree.internal.workflow.reconciler.call.SoakedWave;
import io.revtree.internal.workflow.reconciler.device.CallGate;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.edit.AgentEdit;
import io.revtree.internal.workflow.reconciler.edit.Assignment;
import io.revtree.internal.workflow.reconciler.report.PauseText;
import io.revtree.internal.workflow.reconciler.report.RolloutReport;
import io.revtree.internal.workflow.reconciler.rollout.WaveProgress;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.WaveClock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** One committed state of a ledger, as an instance needs it to pick its next calls: the due targets, the pause, and the wave to check. Immutable. */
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
     * @param isFree whether it needs no wave, as after a revert, so that it must not wait for the calls of one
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

    private final LedgerRecords records;
    private final WaveClock clock;
    private final CallGate gate;
    private final CommitState head;

    /** @param head the state with which the records were compared, which their cursor may lag behind */
    LedgerSnapshot(LedgerRecords records, CommitState head, WaveClock clock) {
        this.clock = clock;
        this.records = records;
        this.head = head;
        this.gate = new CallGate(records, clock);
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

    /** Returns the names of the present halts and brakes, which are cheaper to get than their reasons. */
    public List<String> alarms() {
        return records.alarms().raised();
    }

    /** Returns why a roll-out is halted; null if none is. */
    public @Nullable String whyHalted(String name) {
        return records.hasWaves() ? new RolloutReport(name, records, clock).whyHalted() : null;
    }

    /** Returns the wave that waits for the check; null for none. */
    public @Nullable SoakedWave soakedWave() {
        return WaveProgress.soakedWave(records, clock);
    }

    /** Returns the input of that check. A removed or a failing device would fail any check. */
    public List<String> targetsToCheck() {
        return head.readingAhead(records.rollouts().targetsToCheck(), records)
                .filter(path -> {
                    CallResult last = records.result(path);
                    return last != null && !last.hasFailed();
                })
                .toList();
    }

    /** Returns whether {@link AgentEdit#markSilentAbsent} would find a target. */
    public boolean hasSilentAgents(Instant now) {
        return AgentEdit.silent(records, CommitObject.micros(now)).findAny().isPresent();
    }

    /** Passes on the targets whose awaited requests differ from an earlier snapshot, or all with such a request for null. */
    public void awaitedRequestsSince(@Nullable LedgerSnapshot earlier, BiConsumer<String, AwaitedRequest> changes) {
        records.agents().changesSince(earlier == null ? null : earlier.records.agents(), changes);
    }

    public Duration waveTimeout() {
        return Duration.of(records.settings().waves().timeoutMicros(), ChronoUnit.MICROS);
    }

    /** Returns whether a wave passes by the reports of its agents alone, without a further request of each. */
    public boolean hasWavesWithoutSoak() {
        return records.hasWaves() && records.settings().waves().soakMicros() == 0;
    }

    public AgentSettings agentSettings() {
        return records.settings().requireAgents().settings();
    }

    /** Returns how many calls of agents, at any server, count for the rate since an earlier snapshot. */
    public long ratedSince(LedgerSnapshot earlier) {
        return Math.max(
                0, records.counter().ratedCalls() - earlier.records.counter().ratedCalls());
    }

    public boolean isPaused() {
        return records.pause().isPaused();
    }

    /** Returns whether urgent targets may be called, as they may during the pause of a brake. */
    public boolean passesUrgent() {
        return records.pause().allowsUrgentCalls();
    }

    /** Returns why the reconciler is paused; null if it is not. */
    public @Nullable String whyPaused(String name) {
        return PauseText.forOperator(name, records);
    }

    /**
     * Passes on the targets that differ from an earlier snapshot, or all for null. The entry is null for a target that needs no call, is
     * held, or waits for the removal of its old path.
     *
     * @throws io.revtree.internal.fault.CorruptObjectException if the earlier state has been collected
     */
    public void changesSince(@Nullable LedgerSnapshot earlier, BiConsumer<String, @Nullable Entry> changes) {
        records.targets().changesSince(earlier == null ? null : earlier.records.targets(), (old, row) -> {
            changes.accept((row == null ? Objects.requireNonNull(old) : row).path(), entry(row));
            // The end of a removal lets the destination of its move go on, without an edit of that target.
            if (old != null && !old.move().to().isEmpty()) {
                changes.accept(old.move().to(), entry(records.pending(old.move().to())));
            }
        });
        // The window and the retry slots hold targets without an edit of their records.
        if (earlier != null
                && (!Objects.equals(clock.windowOpens(), earlier.clock.windowOpens())
                        || records.rollouts().hasRetrySlot()
                                != earlier.records.rollouts().hasRetrySlot()
                        || records.hasWaves() != earlier.records.hasWaves())) {
            records.targets()
                    .all()
                    .filter(row -> gate.isHeld(row) != earlier.gate.isHeld(row))
                    .forEach(row -> changes.accept(row.path(), entry(row)));
        }
    }

    private static Kind kind(TargetState row) {
        if (row.isRemoved() || row.move().vacates()) {
            return Kind.REMOVAL;
        }
        return !row.move().from().isEmpty() ? Kind.ARRIVAL : row.hasResult() ? Kind.UPDATE : Kind.ADDITION;
    }

    private @Nullable Entry entry(@Nullable TargetState row) {
        if (row == null || !gate.allows(row)) {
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

    /** Returns the digests that the input of a call has at the head. */
    public List<ByteString> digestsOf(Assignment call) {
        return call.digestsIn(head());
    }
}
