package io.revtree.internal.workflow.reconciler.rollout;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.ResealedAncestors;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.ReadResult;
import io.revtree.internal.workflow.reconciler.input.TargetInput;
import io.revtree.internal.workflow.reconciler.plan.Change;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The comparison of one target's input at the head with its earlier inputs, which finds the changes and the commit of each. Not thread-safe. */
final class InputChanges {

    private final String path;
    private final TargetInput wanted;
    private final Timeline timeline;
    private final CommitState head;
    private final ResealedAncestors ancestors;
    private final ReadChanges reads;
    private final Map<ByteString, List<Change>> fieldsByDigest = new HashMap<>();
    private final Map<Long, Optional<List<Change>>> bySequence = new HashMap<>();

    InputChanges(String path, TargetInput wanted, Timeline timeline, ResealedAncestors ancestors, ReadChanges reads) {
        this.reads = reads;
        this.path = path;
        this.wanted = wanted;
        this.timeline = timeline;
        this.head = timeline.head();
        this.ancestors = ancestors;
    }

    /** Returns the input that a target with some reads had in an ancestor of the head. */
    static TargetInput inputAt(CommitState state, String path, List<ReadResult> reads, ResealedAncestors ancestors) {
        ByteString digest = ancestors.digest(state, path);
        return digest.isEmpty()
                ? TargetInput.NONE
                : new TargetInput(
                        digest,
                        reads.stream()
                                .map(read -> new ReadResult(read.read(), ancestors.digest(state, read.read())))
                                .toList());
    }

    /**
     * Returns the changes since an input.
     *
     * @param sequence the sequence of a commit with this input; negative if none is known
     * @param content returns the node of that input; empty if it is unknown, so that all fields count as changed
     */
    List<Change> since(TargetInput earlier, long sequence, Supplier<ByteString> content) {
        boolean existed = !earlier.digest().isEmpty();
        List<Change> changes = new ArrayList<>();
        boolean exists = !wanted.digest().isEmpty();
        if (existed != exists) {
            changes.add(Change.ofTarget(existed ? Change.Kind.REMOVAL : Change.Kind.ADDITION, path));
        }
        if (exists && !wanted.digest().equals(earlier.digest())) {
            changes.addAll(fieldsByDigest.computeIfAbsent(
                    earlier.digest(),
                    first -> head.unlessUnreadable(
                            () -> fields(existed ? content.get() : ByteString.EMPTY),
                            List.of(PlaceDiff.unknown(wanted.digest())))));
        }
        Map<Read, ByteString> before = new HashMap<>();
        earlier.reads().forEach(read -> before.put(read.read(), read.digest()));
        for (ReadResult read : wanted.reads()) {
            if (!read.digest().equals(before.get(read.read()))) {
                changes.addAll(reads.since(before.containsKey(read.read()) ? sequence : -1, read));
            }
        }
        return changes;
    }

    private List<Change> fields(ByteString earlier) {
        NodeType type = head.typeAt(path);
        List<Change> all = new PlaceDiff(
                        type, type.parse(earlier.toByteArray()), head.tree().read(ConfigPath.parse(path), -1))
                .changes();
        List<Change> counted = all.stream()
                .filter(change -> !head.ignored().cover(change.place()))
                .toList();
        return counted.isEmpty() ? all : counted; // the digests differ, as after a change of the ignored fields
    }

    /**
     * Returns whether the tree of a commit has a change already, so that it is not among the changes from there to the head. Returns false if
     * that tree cannot be read, or a migration has converted it since.
     */
    boolean isMadeAt(long sequence, Change change) {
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
                            inputAt(state, path, wanted.reads(), ancestors),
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
     * @param likely the first commit after the last comparison, which is usually the one
     */
    long commitOf(Change change, long since, long likely) {
        long lowest = likely > since && !isMadeAt(likely - 1, change) ? likely : since;
        return lowest == 0 || isMadeAt(lowest, change)
                ? lowest
                : timeline.firstWith(lowest, state -> isMadeAt(state.commit().sequence(), change))
                        .sequence();
    }
}
