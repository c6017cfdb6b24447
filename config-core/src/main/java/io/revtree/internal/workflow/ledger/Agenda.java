package io.revtree.internal.workflow.ledger;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Pending;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.BiConsumer;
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
     * @param openLease the number of the lease under which a call is open; 0 for none
     * @param openTimeout the time-out of that call
     * @param isUrgent whether it is due because a commit was rolled back, so that no brake holds it
     */
    public record Entry(
            Kind kind,
            long since,
            boolean hasFailed,
            @Nullable Instant nextTry,
            long openLease,
            Duration openTimeout,
            boolean isUrgent) {}

    private final Records records;
    private final CommitState head;

    /** @param head the state with which the records were compared, which their cursor may lag behind */
    Agenda(Records records, CommitState head) {
        this.records = records;
        this.head = head;
    }

    Records records() {
        return records;
    }

    CommitState head() {
        return head;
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
     * Passes on the targets that differ from an earlier agenda, or all for null. The entry is null for a target that needs no call, or waits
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
    }

    private static Kind kind(Pending row) {
        if (row.getRemoved() || row.getVacates()) {
            return Kind.REMOVAL;
        }
        return !row.getMovedFrom().isEmpty() ? Kind.ARRIVAL : row.getHasResult() ? Kind.UPDATE : Kind.ADDITION;
    }

    private @Nullable Entry entry(@Nullable Pending row) {
        if (row == null || row.getWaits() || Handovers.awaited(records, row) != null) {
            return null;
        }
        return new Entry(
                kind(row),
                kind(row) == Kind.ADDITION ? Records.added(row) : row.getSince(),
                !row.getError().isEmpty(),
                row.getNextTry() == 0 ? null : CommitObject.instant(row.getNextTry()),
                row.getOpen().getLease(),
                Duration.ofMillis(row.getOpen().getTimeoutMillis()),
                Records.isUrgent(row));
    }
}
