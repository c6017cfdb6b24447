package io.revtree.internal.workflow.reconciler.rollout;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.CorruptObjectException;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.ResealedAncestors;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.ledger.LedgerProtos.ReadDigest;
import io.revtree.ledger.LedgerProtos.Result;
import io.revtree.ledger.LedgerProtos.ResultOrBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The changes from an earlier input of one target to its input at the head. An input is a {@link Result} with only digests. Not thread-safe. */
public final class InputChanges {

    private final String path;
    private final Result wanted;
    private final Timeline timeline;
    private final CommitState head;
    private final ResealedAncestors ancestors;
    private final ReadChanges reads;
    private final Map<ByteString, List<Change>> fieldsByDigest = new HashMap<>();
    private final Map<Long, Optional<List<Change>>> bySequence = new HashMap<>();

    public InputChanges(String path, Result wanted, Timeline timeline, ResealedAncestors ancestors, ReadChanges reads) {
        this.reads = reads;
        this.path = path;
        this.wanted = wanted;
        this.timeline = timeline;
        this.head = timeline.head();
        this.ancestors = ancestors;
    }

    /** Returns the input that a target with some reads had in an ancestor of the head. */
    public static Result.Builder inputAt(
            CommitState state, String path, List<ReadDigest> reads, ResealedAncestors ancestors) {
        Result.Builder input = Result.newBuilder().setDigest(ancestors.digest(state, path));
        for (ReadDigest read : input.getDigest().isEmpty() ? List.<ReadDigest>of() : reads) {
            input.addReads(read.toBuilder().setDigest(ancestors.digest(state, new Read(read.getRead()))));
        }
        return input;
    }

    /**
     * Returns the changes since an input.
     *
     * @param sequence that of a commit with this input; negative if none is known
     * @param content returns the node of that input; empty if it is unknown, so that all fields count as changed
     */
    public List<Change> since(ResultOrBuilder earlier, long sequence, Supplier<ByteString> content) {
        boolean existed = !earlier.getDigest().isEmpty();
        List<Change> changes = new ArrayList<>();
        if (existed == wanted.getDigest().isEmpty()) {
            changes.add(Change.ofTarget(existed ? Change.Kind.REMOVAL : Change.Kind.ADDITION, path));
        }
        if (!wanted.getDigest().isEmpty() && !wanted.getDigest().equals(earlier.getDigest())) {
            changes.addAll(fieldsByDigest.computeIfAbsent(
                    earlier.getDigest(),
                    first -> head.unlessUnreadable(
                            () -> fields(existed ? content.get() : ByteString.EMPTY),
                            List.of(PlaceDiff.unknown(wanted.getDigest())))));
        }
        Map<String, ByteString> before = new HashMap<>();
        earlier.getReadsList().forEach(read -> before.put(read.getRead(), read.getDigest()));
        for (ReadDigest read : wanted.getReadsList()) {
            if (!read.getDigest().equals(before.get(read.getRead()))) {
                changes.addAll(reads.since(before.containsKey(read.getRead()) ? sequence : -1, read));
            }
        }
        return changes;
    }

    private List<Change> fields(ByteString earlier) {
        NodeType type = head.typeAt(path);
        return new PlaceDiff(
                        type, type.parse(earlier.toByteArray()), head.tree().read(ConfigPath.parse(path), -1))
                .changes();
    }

    /** Returns whether the state of a commit has a change already; false if that state cannot be read, or a migration has converted it. */
    public boolean isMadeAt(long sequence, Change change) {
        Predicate<Change> isSame = switch (change.kind()) {
            case FIELD, READ -> other -> other.id() == change.id();
            case ELEMENTS -> other -> other.place().equals(change.place());
            case ADDITION, REMOVAL, ARRIVAL, DEPARTURE, REPETITION -> Change::isOfTarget;
        };
        return sequence >= head.commit().sequence()
                || bySequence
                        .computeIfAbsent(sequence, this::sinceCommit)
                        .map(later -> later.stream().noneMatch(isSame))
                        .orElse(false);
    }

    private Optional<List<Change>> sinceCommit(long sequence) {
        try {
            return Optional.ofNullable(sequence < 0 ? null : timeline.at(sequence))
                    .filter(state -> state.era() == head.era())
                    .map(state -> since(
                            inputAt(state, path, wanted.getReadsList(), ancestors),
                            sequence,
                            () -> ancestors.stateAt(state, path).content(path)));
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the sequence of the commit that has made a change; 0 if it is unknown.
     *
     * @param since the first commit that the target lacks
     * @param likely the first commit after the last comparison
     */
    public long commitOf(Change change, long since, long likely) {
        long lowest = likely > since && !isMadeAt(likely - 1, change) ? likely : since;
        return lowest == 0 || isMadeAt(lowest, change)
                ? lowest
                : timeline.firstWith(lowest, state -> isMadeAt(state.commit().sequence(), change))
                        .sequence();
    }
}
