package io.revtree.internal.workflow.reconciler.ledger;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.CorruptObjectException;
import io.revtree.FaultKind;
import io.revtree.PrunedRevisionException;
import io.revtree.ReconcilerException;
import io.revtree.internal.commit.branch.DeadlineGuard;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.workflow.reconciler.device.Handovers;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.MoveHistory;
import io.revtree.internal.workflow.reconciler.due.ResealedAncestors;
import io.revtree.internal.workflow.reconciler.due.Resealer;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.ReadableTargets;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.rollout.PendingChangeSearch;
import io.revtree.internal.workflow.reconciler.rollout.RollbackCheck;
import io.revtree.internal.workflow.reconciler.rollout.RolloutSync;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.ledger.LedgerProtos.Cursor;
import io.revtree.ledger.LedgerProtos.Result;
import io.revtree.ledger.LedgerProtos.ResultOrBuilder;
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
    private final Cursor cursor;
    private final Resealer resealer;
    private final Optional<RolloutSync> carriers;
    private final RollbackCheck rollbacks;
    private final TargetPattern pattern;
    private final MoveHistory lineage;

    private final boolean continues;

    /** The targets that were removed between the two calls of a move, unless they have moved on. */
    private final Map<String, String> lostArrivals = new TreeMap<>();

    /** The targets whose nodes are back before their removals have succeeded, or are new on a branch that was reset. */
    private final List<String> appeared = new ArrayList<>();

    HeadComparison(
            Repository repository, LedgerRecords records, CommitState head, MoveHistory.Merges merges, DeadlineGuard deadlines) {
        this.repository = repository;
        this.records = records;
        this.timeline = new Timeline(repository, head);
        this.head = head;
        this.cursor = records.header().getCursor();
        this.continues = head.continues(cursor);
        this.resealer = new Resealer(repository, timeline);
        ResealedAncestors ancestors = new ResealedAncestors(repository, head);
        this.rollbacks = new RollbackCheck(records, timeline, ancestors, deadlines);
        this.carriers = records.hasWaves()
                ? Optional.of(new RolloutSync(
                        records,
                        timeline,
                        new PendingChangeSearch(records, timeline, ancestors, rollbacks),
                        rollbacks,
                        repository.now()))
                : Optional.empty();
        this.pattern = TargetPattern.parse(records.header().getPattern());
        this.lineage = new MoveHistory(repository, pattern, head, merges);
    }

    CommitState head() {
        return head;
    }

    /** Returns the link to the roll-outs, which only a reconciler with waves has. */
    Optional<RolloutSync> carriers() {
        return carriers;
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
        Cursor next = Cursor.newBuilder()
                .setCommit(RecordIds.bytes(commit.id()))
                .setSequence(commit.sequence())
                .setSchema(RecordIds.bytes(commit.schema()))
                .setBirth(head.birth())
                .setEra(head.era())
                .build();
        if (records.resultCount() > 0 || records.pending().findAny().isPresent()) {
            pattern.check(head.tree());
        } else { // without targets, it may name a field that its program has not stored yet
            pattern.checkNames(
                    repository.context(commit.schema()).rootType(),
                    head.tree().context().rootType());
        }
        boolean isRepaired = records.header().getIncomplete()
                && ReadableTargets.list(pattern, head.own().tree(), path -> {});
        if (next.equals(cursor) && !isRepaired) {
            return;
        }
        if (!continues) {
            records.forgetSequences();
            carriers.ifPresent(all -> all.planner().forgetCommits());
        }
        boolean keepsSchema = next.getSchema().equals(cursor.getSchema());
        Set<String> affected = keepsSchema && !isRepaired ? affected(known) : null;
        if (affected == null) {
            compareAll(keepsSchema);
        } else {
            compareSome(List.copyOf(affected));
        }
        appeared.forEach(this::countAsAdded);
        // The agent of a new path must not wait for that of the old one, which may be gone.
        if (!records.hasAgents() && (affected == null || !affected.isEmpty())) {
            followMoves();
        }
        if (continues && records.pending().findAny().isPresent()) {
            timeline.rollbackStepsAfter(cursor.getSequence()).forEach(this::noteRollback);
        }
        if (!keepsSchema && !cursor.getSchema().isEmpty()) {
            carriers.ifPresent(all -> all.reseal(resealer, cursor));
        }
        records.header().setCursor(next);
    }

    private void followMoves() {
        Map<String, String> destinations = new TreeMap<>(lostArrivals);
        CommitObject start = find(cursor.getCommit());
        if (start != null) {
            destinations.putAll(lineage.since(start));
        }
        if (!destinations.isEmpty()) {
            Handovers handovers = new Handovers(
                    records,
                    path -> TargetState.applied(path, firstUnseen(), repository.now(), TargetState.Existence.PRESENT));
            compareSome(handovers.record(destinations, path -> contentAt(cursor.getCommit(), path)));
            Stream.concat(destinations.keySet().stream(), destinations.values().stream())
                    .filter(path -> !path.equals(MoveHistory.GONE) && mayBeNew(records.pending(path)))
                    .forEach(this::countAsAdded);
        }
    }

    private void countAsAdded(String path) {
        records.countAsAdded(path, Math.max(1, head.commit().sequence()));
    }

    /** Returns whether a node may have been added between moves: it gets no handover, or one from a path that was left earlier. */
    private boolean mayBeNew(@Nullable TargetState row) {
        if (row == null || row.isRemoved()) {
            return false;
        }
        TargetState source =
                row.move().from().isEmpty() ? null : records.pending(row.move().from());
        return source == null || source.node().left() <= cursor.getSequence();
    }

    /** Returns the path at the head of a target of an earlier commit, or {@link MoveHistory#GONE}. */
    String whereIs(String path, CommitObject earlier) {
        return lineage.since(earlier).getOrDefault(path, head.has(path) ? path : MoveHistory.GONE);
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

    /** Frees the targets from the brakes that a commit made due by rolling another one back. */
    private void noteRollback(CommitStep rollback) {
        try {
            rollback.madeDue(records, reader -> true).stream()
                    .flatMap(path -> Stream.ofNullable(records.pending(path)))
                    .forEach(row -> records.put(row.after(new TargetEvent.RolledBack(
                            rollback.sequence(), row.countsAsRemoval() && rollback.removes(row.path())))));
        } catch (CorruptObjectException | PrunedRevisionException e) {
            // The targets are due all the same.
        }
    }

    /** Returns the last rollback since a call that has changed its input, which is known only when the call has ended; 0 for none. */
    long rollbackSince(String path, @Nullable ResultOrBuilder call, long firstAfter) {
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
            BlobId id = RecordIds.id(cursor.getCommit());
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
            Result last = records.result(path);
            TargetState row = compare(path, digest, last);
            carriers.ifPresent(all -> all.compared(row, digest, last));
        });
    }

    /** Reads each tree from end to end, which lets it read ahead. */
    private void compareAll(boolean keepsSchema) {
        Map<String, ByteString> digests = new LinkedHashMap<>();
        records.pending().forEach(row -> digests.put(row.path(), Read.ABSENT));
        boolean isComplete = listTargets(path -> digests.put(path, head.digest(path)));
        records.header().setIncomplete(!isComplete);
        records.results().forEach(stored -> {
            String path = LedgerRecords.path(stored);
            ByteString listed = digests.remove(path);
            if (listed == null || listed.isEmpty()) {
                checkIsGone(path);
            }
            ByteString digest = isComplete ? Objects.requireNonNullElse(listed, Read.ABSENT) : head.digest(path);
            Result.Builder result = stored.toBuilder();
            if (!keepsSchema) {
                resealer.translateDigests(path, result, continues ? cursor.getSequence() : -1, cursor.getEra());
            }
            compare(path, digest, result);
            if (!keepsSchema) {
                resealer.rewriteCopy(path, result, cursor.getEra());
                resealer.sealCopy(path, result, records.pending(path) == null);
                records.replaceResult(result);
            }
        });
        digests.forEach((path, digest) -> compare(path, isComplete ? digest : head.digest(path), null));
        if (!keepsSchema && !cursor.getSchema().isEmpty()) {

            records.pending().forEach(row -> records.put(resealer.sealed(row, cursor)));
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

    /** A renamed field or enum value must not wipe a device. */
    private void checkIsGone(String path) {
        ConfigPath spelled = head.tree().spelled(ConfigPath.parse(path));
        if (!spelled.toString().equals(path)) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT,
                    "the target " + path + " is renamed to " + spelled
                            + "; stop the reconciler, forget it with revtree reconcile --forget, and start it again");
        }
    }

    private TargetState compare(String path, ByteString digest, @Nullable ResultOrBuilder last) {
        TargetState old = records.state(path);
        if (!old.move().from().isEmpty() && digest.isEmpty()) {
            lostArrivals.put(path, MoveHistory.GONE);
        }
        boolean isReset = !continues && !cursor.getCommit().isEmpty();
        if (!digest.isEmpty() && (old.isApplied() ? last == null && isReset : old.isRemoved())) {
            appeared.add(path);
        }
        long lowest = old.isApplied() || old.isDrifted() ? firstUnseen() : 0;
        TargetState next = old.after(new TargetEvent.Compared(
                head.isSameFor(digest, last) ? null : difference(path, last, lowest, 0),
                digest.isEmpty(),
                firstUnseen()));
        records.put(next);
        return next;
    }

    private long firstUnseen() {
        return continues ? cursor.getSequence() + 1 : 0;
    }

    /**
     * Finds the first commit that a target needs a call for.
     *
     * @param lowest the first sequence at which the target can differ from its last call; 0 if that is unknown, or not needed
     */
    TargetEvent.Difference difference(String path, @Nullable ResultOrBuilder last, long lowest, long rollback) {
        Timeline.Point first = lowest == 0
                ? new Timeline.Point(0, repository.now())
                : timeline.firstWith(lowest, state -> !state.isSameFor(path, last));
        return new TargetEvent.Difference(first.sequence(), first.time(), rollback);
    }
}
