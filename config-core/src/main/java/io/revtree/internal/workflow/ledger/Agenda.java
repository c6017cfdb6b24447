package io.revtree.internal.workflow.ledger;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.call.AgentSettings;
import io.revtree.internal.workflow.due.CommitState;
import io.revtree.internal.workflow.due.PendingRows;
import io.revtree.internal.workflow.due.Records;
import io.revtree.internal.workflow.report.LedgerReport;
import io.revtree.internal.workflow.rollout.Holds;
import io.revtree.internal.workflow.rollout.RolloutReport;
import io.revtree.internal.workflow.rollout.Roster;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Member;
import io.revtree.ledger.LedgerProtos.OpenRolloutOrBuilder;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The due targets in one committed state of the records, from which the holder of the lease picks its calls. Immutable. */
public final class Agenda {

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
     * @param hasFailed whether its last call failed
     * @param nextTry the end of its backoff; null for none, as after a change or a retry
     * @param openNumber the number of its open call; 0 for none
     * @param openLease the number of the lease under which that call has begun
     * @param openTimeout the time-out of that call
     * @param isUrgent whether it is due because a commit was rolled back, so that no brake holds it
     * @param isCanary whether it is in a first wave, for which all later changes wait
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
            boolean isCanary) {}

    /**
     * A wave that waits for its check.
     *
     * @param soakSince tells one soak of the wave from another, so that a late verdict passes nothing
     */
    public record SoakedWave(long rollout, int index, long soakSince) {

        static SoakedWave of(OpenRolloutOrBuilder rollout) {
            return new SoakedWave(rollout.getNumber(), rollout.getWave(), rollout.getSoakSince());
        }
    }

    private final Records records;
    private final Holds holds;
    private final CommitState head;

    /** @param head the state with which the records were compared, which their cursor may lag behind */
    Agenda(Records records, CommitState head, Holds holds) {
        this.holds = holds;
        this.records = records;
        this.head = head;
    }

    Records records() {
        return records;
    }

    CommitState head() {
        return head;
    }

    Holds holds() {
        return holds;
    }

    /** Returns the next moment at which the roll-outs need a transaction; {@link Instant#MAX} for none. */
    public Instant nextEvent() {
        return holds.nextEvent();
    }

    /** Returns why a roll-out is halted; null if none is. */
    public @Nullable String whyHalted(String name) {
        return new RolloutReport(name, holds, true).whyHalted(0);
    }

    /** Returns the waves that wait for the check, the oldest roll-out first. */
    public List<SoakedWave> soakedWaves() {
        return holds.staging().getRolloutsList().stream()
                .filter(rollout -> holds.staging().getPolicy().getHasCheck() && holds.hasSoaked(rollout))
                .map(SoakedWave::of)
                .toList();
    }

    /**
     * Returns the paths that a roll-out has applied up to a wave. A removed or a tolerated device would fail any check, and one of a passed
     * wave may be ill from the change of a newer roll-out.
     */
    public List<String> appliedUpTo(SoakedWave wave) {
        List<String> members = records.roster()
                .members(wave.rollout)
                .filter(member -> member.getWave() == wave.index
                        || (member.getWave() < wave.index && !isTriedAfter(wave.rollout, Roster.path(member))))
                .map(Roster::path)
                .toList();
        return head.readingAhead(members, records)
                .filter(path -> {
                    Pending row = records.pending(path);
                    Result last = records.result(path);
                    return last != null
                            && !last.getFailed()
                            && (row == null || row.getStage().getRollout() != wave.rollout);
                })
                .toList();
    }

    private boolean isTriedAfter(long rollout, String path) {
        return holds.staging().getRolloutsList().stream()
                .filter(newer -> newer.getNumber() > rollout)
                .anyMatch(newer -> {
                    Member member = records.roster().member(newer.getNumber(), path);
                    return member != null && member.getWave() == newer.getWave();
                });
    }

    public Duration waveTimeout() {
        return Duration.of(holds.staging().getPolicy().getWaveTimeout(), ChronoUnit.MICROS);
    }

    public AgentSettings agentSettings() {
        return AgentSettings.of(records.header().getAgents());
    }

    /** Returns how many calls of agents, at any server, count for the rate since an earlier agenda. */
    public long ratedSince(Agenda earlier) {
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
    public void changesSince(@Nullable Agenda earlier, BiConsumer<String, @Nullable Entry> changes) {
        records.pendingSince(earlier == null ? null : earlier.records, (old, row) -> {
            changes.accept(Records.path(row == null ? Objects.requireNonNull(old) : row), entry(row));
            if (old != null && !old.getMovedTo().isEmpty()) {
                changes.accept(old.getMovedTo(), entry(records.pending(old.getMovedTo())));
            }
        });
        if (earlier != null) {
            heldOtherwise(earlier).forEach(row -> changes.accept(Records.path(row), entry(row)));
        }
    }

    /** Returns the targets that a wave, a halt or the window has held or let go since an earlier agenda, without an edit of their records. */
    private Stream<Pending> heldOtherwise(Agenda earlier) {
        Stream<Pending> candidates = Objects.equals(holds.windowOpens(), earlier.holds.windowOpens())
                ? earlier.holds.staging().getRolloutsList().stream()
                        .flatMap(rollout -> {
                            IntPredicate waves = holds.wavesHeldOtherwise(rollout);
                            return waves == null
                                    ? Stream.empty()
                                    : earlier.records
                                            .roster()
                                            .members(rollout.getNumber())
                                            .filter(member -> waves.test(member.getWave()));
                        })
                        .flatMap(member -> Stream.ofNullable(records.pending(Roster.path(member))))
                : records.pending();
        return candidates.filter(row -> (holds.of(row) == null) != (earlier.holds.of(row) == null));
    }

    static Kind kind(Pending row) {
        if (row.getRemoved() || row.getVacates()) {
            return Kind.REMOVAL;
        }
        return !row.getMovedFrom().isEmpty() ? Kind.ARRIVAL : row.getHasResult() ? Kind.UPDATE : Kind.ADDITION;
    }

    private @Nullable Entry entry(@Nullable Pending row) {
        if (row == null || row.getWaits() || holds.of(row) != null || Handovers.awaited(records, row) != null) {
            return null;
        }
        return new Entry(
                kind(row),
                kind(row) == Kind.ADDITION ? Records.added(row) : row.getSince(),
                !row.getError().isEmpty(),
                row.getNextTry() == 0 ? null : CommitObject.instant(row.getNextTry()),
                row.getOpen().getNumber(),
                row.getOpen().getLease(),
                Duration.ofMillis(row.getOpen().getTimeoutMillis()),
                PendingRows.isUrgent(row),
                row.getStage().getAwaited() && row.getStage().getWave() == 0);
    }
}
