package io.revtree.internal.workflow.reconciler.edit;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.FaultKind;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.commit.branch.DeadlineGuard;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.workflow.reconciler.device.MoveRecorder;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.MoveHistory;
import io.revtree.internal.workflow.reconciler.due.ResealedAncestors;
import io.revtree.internal.workflow.reconciler.due.Resealer;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.input.LedgerCursor;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.ReadableTargets;
import io.revtree.internal.workflow.reconciler.input.TargetInput;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.rollout.RollbackCheck;
import io.revtree.internal.workflow.reconciler.rollout.RolloutSync;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.ReaderIndex;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of a reconciler's records with the head of its branch, which decides what is due. For one use by one thread.
 *
 * <p>The records are true for one commit, the <em>cursor</em>: a target that is not pending has there the digests of its last
 * successful call. So only the difference from the cursor to the head needs a look. All targets are compared if the cursor is gone
 * or the schema has changed. Any process may do this, in a transaction or only in memory.
 */
final class HeadComparison {

    private final Repository repository;
    private final LedgerRecords records;
    private final Timeline timeline;
    private final CommitState head;
    private final LedgerCursor cursor;
    private final Resealer resealer;
    private final Optional<RolloutSync> rollouts;
    private final RollbackCheck rollbacks;
    private final TargetPattern pattern;
    private final MoveHistory moves;

    /** False if the head does not descend from the cursor, as after a reset of the branch, or before the first comparison. */
    private final boolean continues;

    /** The destinations of unfinished moves that the head no longer has. They count as deleted, unless the history shows a further move. */
    private final Map<String, String> lostArrivals = new TreeMap<>();

    /** The targets that count as added by the head: their nodes are back before their removals have succeeded, or are new after a reset. */
    private final List<String> appeared = new ArrayList<>();

    HeadComparison(
            Repository repository,
            LedgerRecords records,
            CommitState head,
            MoveHistory.Merges merges,
            DeadlineGuard deadlines) {
        this.repository = repository;
        this.records = records;
        this.timeline = new Timeline(repository, head);
        this.head = head;
        this.cursor = records.position().cursor();
        this.continues = head.continues(cursor);
        this.resealer = new Resealer(repository, timeline);
        ResealedAncestors ancestors = new ResealedAncestors(repository, head);
        this.rollbacks = new RollbackCheck(records, timeline, ancestors, deadlines);
        this.rollouts = records.hasWaves()
                ? Optional.of(new RolloutSync(records, timeline, ancestors, rollbacks, repository.now()))
                : Optional.empty();
        this.pattern = TargetPattern.parse(records.settings().pattern());
        this.moves = new MoveHistory(repository, pattern, head, merges);
    }

    CommitState head() {
        return head;
    }

    /** Returns the link to the roll-outs, which only a reconciler with waves has. */
    Optional<RolloutSync> rollouts() {
        return rollouts;
    }

    RollbackCheck rollbacks() {
        return rollbacks;
    }

    Resealer resealer() {
        return resealer;
    }

    /**
     * Moves the cursor to the head.
     *
     * @param known returns the state of a commit if it is in memory
     */
    void run(Function<BlobId, @Nullable CommitState> known) {
        CommitObject commit = head.commit();
        LedgerCursor next = new LedgerCursor(
                RecordIds.bytes(commit.id()),
                commit.sequence(),
                RecordIds.bytes(commit.schema()),
                head.birth(),
                head.era());
        if (records.results().size() > 0 || !records.targets().isEmpty()) {
            pattern.check(head.tree());
        } else { // without targets, it may name a field that its program has not stored yet
            pattern.checkNames(
                    repository.context(commit.schema()).rootType(),
                    head.tree().context().rootType());
        }
        boolean isRepaired = records.position().isIncomplete()
                && ReadableTargets.list(pattern, head.own().tree(), path -> {});
        if (next.equals(cursor) && !isRepaired) {
            return;
        }

        // 1. After a reset of the branch, the recorded sequences are those of other commits.
        if (!continues) {
            records.forgetSequences();
            rollouts.ifPresent(sync -> sync.planner().forgetCommits());
        }

        // 2. Compare the targets that may differ.
        boolean keepsSchema = next.schema().equals(cursor.schema());
        Set<String> affected = keepsSchema && !isRepaired ? affected(known) : null;
        if (affected == null) {
            compareAll(keepsSchema);
        } else {
            compareSome(List.copyOf(affected));
        }
        appeared.forEach(this::countAsAdded);

        // 3. Pair removals and additions into moves. Agents have none: the one of a new path must not wait for that of
        //    the old path, which may be gone.
        if (!records.hasAgents() && (affected == null || !affected.isEmpty())) {
            followMoves();
        }

        // 4. Note the rollbacks among the new commits, and translate the roll-outs to a new schema.
        if (continues && !records.targets().isEmpty()) {
            timeline.rollbackStepsAfter(cursor.sequence()).forEach(this::noteRollback);
        }
        if (!keepsSchema && cursor.exists()) {
            rollouts.ifPresent(sync -> sync.reseal(resealer, cursor));
        }
        records.position().moveTo(next);
    }

    private void followMoves() {
        Map<String, String> destinations = new TreeMap<>(lostArrivals);
        CommitObject start = find(cursor.commit());
        if (start != null) {
            destinations.putAll(moves.since(start));
        }
        if (!destinations.isEmpty()) {
            MoveRecorder recorder = new MoveRecorder(
                    records,
                    path -> TargetState.applied(path, firstUnseen(), repository.now(), TargetState.Existence.PRESENT));
            compareSome(recorder.record(destinations, path -> contentAt(cursor.commit(), path)));
            Stream.concat(destinations.keySet().stream(), destinations.values().stream())
                    .filter(path -> !path.equals(MoveHistory.GONE) && mayBeNew(records.pending(path)))
                    .forEach(this::countAsAdded);
        }
    }

    private void countAsAdded(String path) {
        records.additions().countAsAdded(path, Math.max(1, head.commit().sequence()));
    }

    /** Returns whether a node may have been added between two moves: no device moves to it, or one from a path that was left before the cursor. */
    private boolean mayBeNew(@Nullable TargetState row) {
        if (row == null || row.isRemoved()) {
            return false;
        }
        TargetState source =
                row.move().from().isEmpty() ? null : records.pending(row.move().from());
        return source == null || source.node().leftAt() <= cursor.sequence();
    }

    /** Returns the path at the head of a target of an earlier commit, or {@link MoveHistory#GONE}. */
    String whereIs(String path, CommitObject earlier) {
        return moves.since(earlier).getOrDefault(path, head.has(path) ? path : MoveHistory.GONE);
    }

    /** Returns the state of a target at an earlier commit, sealed as at the head; empty if it cannot be read. */
    ByteString contentAt(ByteString commit, String path) {
        try {
            CommitObject earlier = find(commit);
            CommitState state = earlier == null ? null : head.rewritten(head.ancestor(earlier), ConfigPath.parse(path));
            ByteString content = state == null || !state.has(path) ? ByteString.EMPTY : state.content(path);
            return content.size() > Assignment.BYTES_MAX
                    ? ByteString.EMPTY
                    : resealer.sealed(path, content, head.era());
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return ByteString.EMPTY;
        }
    }

    private @Nullable CommitObject find(ByteString commit) {
        try {
            return commit.isEmpty() ? null : repository.commits().read(RecordIds.id(commit));
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return null;
        }
    }

    /** Exempts the targets that a rollback has made due from the brakes. */
    private void noteRollback(CommitStep rollback) {
        try {
            rollback.madeDue(records, ReaderIndex.Filter.ALL).stream()
                    .flatMap(path -> Stream.ofNullable(records.pending(path)))
                    .forEach(row -> records.put(row.after(new TargetEvent.RolledBack(
                            rollback.sequence(), row.countsAsRemoval() && rollback.removes(row.path())))));
        } catch (CorruptObjectException | PrunedRevisionException e) {
            // The targets are due all the same.
        }
    }

    /** Returns the last rollback since a call that has changed its input, which is known only when the call has ended; 0 for none. */
    long rollbackSince(String path, TargetInput call, long firstAfter) {
        try {
            return firstAfter == 0
                    ? 0
                    : timeline.rollbackStepsAfter(firstAfter - 1).stream()
                            .filter(rollback -> rollback.changes(path, call))
                            .mapToLong(CommitStep::sequence)
                            .max()
                            .orElse(0);
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return 0; // the target is due all the same
        }
    }

    /** Returns the targets that the commits since the cursor may have changed; null if the cursor cannot be read any more. */
    private @Nullable Set<String> affected(Function<BlobId, @Nullable CommitState> known) {
        try {
            BlobId id = RecordIds.id(cursor.commit());
            CommitState before = known.apply(id);
            if (before == null || before.tree().context() != head.tree().context()) {
                before = head.ancestor(repository.commits().read(id));
            }
            return new CommitStep(before, head).affected(records);
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return null;
        }
    }

    private void compareSome(List<String> paths) {
        head.readingAhead(paths, records).forEach(path -> {
            ByteString digest = head.digest(path);
            CallResult last = records.result(path);
            TargetState row = compare(path, digest, last);
            rollouts.ifPresent(sync -> sync.compared(row, digest, last));
        });
    }

    /** Compares all targets. It reads the tree and the results each from end to end, so that the store can be read ahead. */
    private void compareAll(boolean keepsSchema) {
        Map<String, ByteString> digests = new LinkedHashMap<>();
        records.targets().all().forEach(row -> digests.put(row.path(), Read.ABSENT));
        boolean isComplete = listTargets(path -> digests.put(path, head.digest(path)));
        records.position().setIncomplete(!isComplete);
        records.results().all().forEach(stored -> {
            String path = stored.path();
            ByteString listed = digests.remove(path);
            if (listed == null || listed.isEmpty()) {
                checkIsGone(path);
            }
            ByteString digest = isComplete ? Objects.requireNonNullElse(listed, Read.ABSENT) : head.digest(path);
            CallResult result = keepsSchema
                    ? stored
                    : resealer.translated(path, stored, continues ? cursor.sequence() : -1, cursor.era());
            compare(path, digest, result);
            if (!keepsSchema) {
                records.results()
                        .replace(resealer.withCopySealed(path, result, cursor.era(), records.pending(path) == null));
            }
        });
        digests.forEach((path, digest) -> compare(path, isComplete ? digest : head.digest(path), null));
        if (!keepsSchema && cursor.exists()) {

            records.targets().all().forEach(row -> records.put(resealer.sealed(row, cursor)));
        }
    }

    /** Passes on the targets at the head, perhaps twice. Returns false if damage may hide further ones. */
    private boolean listTargets(Consumer<String> targets) {
        Supplier<Boolean> readingAhead = () -> {
            pattern.differing(head.tree().emptied(), head.own().tree(), targets);
            return true;
        };
        return head.unlessDamaged(readingAhead, false)
                || ReadableTargets.list(pattern, head.own().tree(), targets);
    }

    /** Refuses to treat a target as removed if only a field or an enum value in its path was renamed, since that would wipe its device. */
    private void checkIsGone(String path) {
        ConfigPath spelled = head.tree().spelled(ConfigPath.parse(path));
        if (!spelled.toString().equals(path)) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT,
                    "the target " + path + " is renamed to " + spelled
                            + "; stop the reconciler, forget it with revtree reconcile --forget, and start it again");
        }
    }

    private TargetState compare(String path, ByteString digest, @Nullable CallResult last) {
        TargetState old = records.state(path);
        if (!old.move().from().isEmpty() && digest.isEmpty()) {
            lostArrivals.put(path, MoveHistory.GONE);
        }
        boolean isReset = !continues && cursor.exists();
        if (!digest.isEmpty() && (old.isApplied() ? last == null && isReset : old.isRemoved())) {
            appeared.add(path);
        }
        TargetInput input = CallResult.inputOf(last);
        long lowest = old.isApplied() || old.isDrifted() ? firstUnseen() : 0;
        TargetState next = old.after(new TargetEvent.Compared(
                head.isSameFor(digest, input) ? null : difference(path, input, lowest, 0),
                digest.isEmpty(),
                firstUnseen()));
        records.put(next);
        return next;
    }

    private long firstUnseen() {
        return continues ? cursor.sequence() + 1 : 0;
    }

    /**
     * Finds the first commit that a target needs a call for.
     *
     * @param lowest the first sequence at which the target can differ from its last call; 0 if that is unknown, or not needed
     */
    TargetEvent.Difference difference(String path, TargetInput last, long lowest, long rollback) {
        Timeline.Point first = lowest == 0
                ? new Timeline.Point(0, repository.now())
                : timeline.firstWith(lowest, state -> !state.isSameFor(path, last));
        return new TargetEvent.Difference(first.sequence(), first.time(), rollback);
    }
}
