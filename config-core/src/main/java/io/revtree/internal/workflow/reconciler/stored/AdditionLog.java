package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.ledger.LedgerProtos.Header;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * The knowledge of which nodes were added when. A node that is added during a pending removal may be the same device.
 *
 * <p>Suppose commit 5 removes {@code old}, and commit 6 adds {@code new} with the same address. The removal fails at first, {@code new} is
 * applied, and then the removal succeeds and wipes the device. So all targets that were added since commit 5 are called again. Only reads are
 * thread-safe.
 */
public final class AdditionLog {

    private final LedgerRecords records;

    /** The highest sequence of a commit whose added node has had a call. */
    private long lastBegun;

    AdditionLog(Header header, LedgerRecords records) {
        this.records = records;
        this.lastBegun = header.getAdded();
    }

    /** Notes that the first call of a target begins. */
    public void noteFirstCall(TargetState target) {
        lastBegun = Math.max(
                lastBegun,
                target.move().from().isEmpty() ? target.added() : target.node().added());
    }

    public boolean hasBegunSince(long sequence) {
        return lastBegun >= sequence;
    }

    /** Returns the targets whose nodes were added at or after a sequence; none if no call for any of them has begun. */
    public Stream<String> addedSince(long sequence) {
        if (!hasBegunSince(sequence)) {
            return Stream.empty();
        }
        return Stream.concat(
                records.results().all().filter(last -> last.added() >= sequence).map(CallResult::path),
                records.targets()
                        .all()
                        .filter(target -> !target.hasResult() && target.added() >= sequence)
                        .map(TargetState::path));
    }

    /** Counts a target as added by a commit although it has had calls before, as when its node comes back. */
    public void countAsAdded(String path, long sequence) {
        CallResult last = records.result(path);
        if (last != null) {
            records.results().replace(last.withAdded(sequence));
            lastBegun = Math.max(lastBegun, sequence);
        }
        TargetState target = records.pending(path);
        if (target != null) {
            records.put(target.after(new TargetEvent.Added(sequence)));
        }
    }

    void renumber(LongUnaryOperator sequences) {
        lastBegun = sequences.applyAsLong(lastBegun);
    }

    void writeTo(Header.Builder header) {
        header.setAdded(lastBegun);
    }
}
