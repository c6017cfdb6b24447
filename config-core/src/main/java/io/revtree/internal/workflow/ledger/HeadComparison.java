package io.revtree.internal.workflow.ledger;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.CorruptObjectException;
import io.revtree.FaultKind;
import io.revtree.PrunedRevisionException;
import io.revtree.ReconcilerException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.workflow.due.CommitState;
import io.revtree.internal.workflow.due.Lineage;
import io.revtree.internal.workflow.due.PendingRows;
import io.revtree.internal.workflow.due.Read;
import io.revtree.internal.workflow.due.ReadableTargets;
import io.revtree.internal.workflow.due.Records;
import io.revtree.internal.workflow.due.ResealedDigests;
import io.revtree.internal.workflow.due.Resealer;
import io.revtree.internal.workflow.due.Step;
import io.revtree.internal.workflow.due.TargetPattern;
import io.revtree.internal.workflow.due.Timeline;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.ledger.LedgerProtos.Cursor;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.Result;
import io.revtree.ledger.LedgerProtos.ResultOrBuilder;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    private final Records records;
    private final Timeline timeline;
    private final CommitState head;
    private final Cursor cursor;
    private final Resealer resealer;
    private final Stages stages;
    private final StagedRollbacks rollbacks;
    private final TargetPattern pattern;
    private final Lineage lineage;

    private final boolean continues;

    /** The targets that were removed between the two calls of a move, unless they have moved on. */
    private final Map<String, String> lostArrivals = new TreeMap<>();

    /** The targets whose nodes are back before their removals have succeeded, or are new on a branch that was reset. */
    private final List<String> appeared = new ArrayList<>();

    HeadComparison(Repository repository, Records records, CommitState head, Lineage.Merges merges) {
        this.repository = repository;
        this.records = records;
        this.timeline = new Timeline(repository, head);
        this.head = head;
        this.cursor = records.header().getCursor();
        this.continues = head.continues(cursor);
        this.resealer = new Resealer(repository, timeline);
        this.stages = new Stages(records, head);
        this.rollbacks = new StagedRollbacks(records, timeline, new ResealedDigests(repository, head));
        this.pattern = TargetPattern.parse(records.header().getPattern());
        this.lineage = new Lineage(repository, pattern, head, merges);
    }

    CommitState head() {
        return head;
    }

    Stages stages() {
        return stages;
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
        boolean isRepaired = records.header().getIncomplete() && ReadableTargets.list(pattern, head.tree(), path -> {});
        if (next.equals(cursor) && !isRepaired) {
            return;
        }
        if (!continues) {
            records.forgetSequences();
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
            timeline.rollbackStepsAfter(cursor.getSequence()).forEach(this::hurry);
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
                    path -> Pending.newBuilder()
                            .setSince(continues ? cursor.getSequence() + 1 : 0)
                            .setSinceTime(repository.now()));
            compareSome(handovers.record(destinations, path -> contentAt(cursor.getCommit(), path)));
            Stream.concat(destinations.keySet().stream(), destinations.values().stream())
                    .filter(path -> !path.equals(Lineage.GONE) && mayBeNew(records.pending(path)))
                    .forEach(this::countAsAdded);
        }
    }

    private void countAsAdded(String path) {
        records.countAsAdded(path, Math.max(1, head.commit().sequence()));
    }

    /** Returns whether a node may have been added between moves: it gets no handover, or one from a path that was left earlier. */
    private boolean mayBeNew(@Nullable Pending row) {
        if (row == null || row.getRemoved()) {
            return false;
        }
        Pending source = row.getMovedFrom().isEmpty() ? null : records.pending(row.getMovedFrom());
        return source == null || source.getLeft() <= cursor.getSequence();
    }

    /** Returns the path at the head of a target of an earlier commit, or {@link Lineage#GONE}. */
    String whereIs(String path, CommitObject earlier) {
        return lineage.since(earlier).getOrDefault(path, head.has(path) ? path : Lineage.GONE);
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

    /** Frees the targets from the brakes and the waves that a commit made due by rolling another one back. */
    private void hurry(Step rollback) {
        try {
            List<String> changed = rollback.madeDue(records, reader -> true).stream()
                    .filter(path -> records.pending(path) != null)
                    .toList();
            (records.hasWaves() ? head.readingAhead(changed, records) : changed.stream()).forEach(path -> {
                Pending old = records.pending(path);
                if (old != null && !old.getDrifted()) {
                    Pending.Builder pending = old.hasOpen() ? old.toBuilder() : PendingRows.dueAtOnce(old.toBuilder());
                    rollbacks.follow(pending, path, rollback);
                    records.putPending(
                            path,
                            pending.setTakeBack(rollback.sequence())
                                    .setCountsAsRemoval(old.getCountsAsRemoval() && !rollback.removes(path)));
                }
            });
        } catch (CorruptObjectException | PrunedRevisionException e) {
            // The targets are due all the same.
        }
    }

    /** Does the same for a target whose call has ended, for only now are its reads known. */
    void hurry(Pending.Builder pending, String path, @Nullable ResultOrBuilder call, long firstAfter) {
        try {
            for (Step rollback : firstAfter == 0 ? List.<Step>of() : timeline.rollbackStepsAfter(firstAfter - 1)) {
                if (rollback.changes(path, call)) {
                    rollbacks.follow(pending.setTakeBack(rollback.sequence()), path, rollback);
                }
            }
        } catch (CorruptObjectException | PrunedRevisionException e) {
            // The target is due all the same.
        }
    }

    /** Returns whether rollbacks alone lead from the applied state of a target to its present one. */
    boolean isRollback(Pending row) {
        return row.getTakeBack() > 0 && rollbacks.areAllChanges(row);
    }

    /** Returns the targets that the commits since the cursor may have changed; null if the cursor cannot be read any more. */
    private @Nullable Set<String> affected(Function<BlobId, @Nullable CommitState> known) {
        try {
            BlobId id = RecordIds.id(cursor.getCommit());
            CommitState before = known.apply(id);
            if (before == null || before.tree().context() != head.tree().context()) {
                before = head.ancestor(repository.commits().read(id));
            }
            return new Step(before, head).affected(records);
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return null;
        }
    }

    private void compareSome(List<String> paths) {
        head.readingAhead(paths, records).forEach(path -> compare(path, head.digest(path), records.result(path)));
    }

    /** Reads each tree from end to end, which lets it read ahead. */
    private void compareAll(boolean keepsSchema) {
        Map<String, ByteString> digests = new LinkedHashMap<>();
        records.pending().forEach(row -> digests.put(Records.path(row), Read.ABSENT));
        boolean isComplete = listTargets(path -> digests.put(path, head.digest(path)));
        records.header().setIncomplete(!isComplete);
        records.results().forEach(stored -> {
            String path = Records.path(stored);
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

            records.pending().forEach(row -> records.putPending(Records.path(row), resealer.sealed(row, cursor)));
            stages.reseal(resealer, cursor, continues ? cursor.getSequence() : -1);
        }
    }

    /** Passes on the targets at the head, perhaps twice. Returns false if damage may hide further ones. */
    private boolean listTargets(Consumer<String> targets) {
        Supplier<Boolean> readingAhead = () -> {
            pattern.differing(head.tree().emptied(), head.tree(), targets);
            return true;
        };
        return head.unlessDamaged(readingAhead, false) || ReadableTargets.list(pattern, head.tree(), targets);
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

    private void compare(String path, ByteString digest, @Nullable ResultOrBuilder last) {
        boolean isSame = head.isSameFor(digest, last);
        Pending old = records.pending(path);
        if (old != null && !old.getMovedFrom().isEmpty() && digest.isEmpty()) {
            lostArrivals.put(path, Lineage.GONE);
        }
        boolean isReset = !continues && !cursor.getCommit().isEmpty();
        if (!digest.isEmpty() && (old == null ? last == null && isReset : old.getRemoved())) {
            appeared.add(path);
        }
        if (isSame && (old == null || !(old.getUncertain() || PendingRows.isInvolved(old)))) {
            records.putPending(path, null);
            return;
        }
        Pending.Builder pending = old == null ? Pending.newBuilder() : old.toBuilder();
        if (!isSame && (old == null || old.getDrifted())) {
            dueSince(pending, path, last, continues ? cursor.getSequence() + 1 : 0);
        }
        if (!isSame && !pending.hasOpen()) {
            PendingRows.dueAtOnce(pending);
        }
        if ((digest.isEmpty() || pending.getVacates()) && pending.getLeft() == 0) {
            pending.setLeft(continues ? Math.max(pending.getSince(), cursor.getSequence() + 1) : 1);
        }
        stages.compared(pending, digest, last);
        records.putPending(path, PendingRows.setRemoved(pending, digest.isEmpty()));
    }

    /**
     * Notes the first commit that a target needs a call for.
     *
     * @param lowest the first sequence at which the target can differ from its last call; 0 if that is unknown
     */
    void dueSince(Pending.Builder pending, String path, @Nullable ResultOrBuilder last, long lowest) {
        if (lowest == 0) {
            pending.setSince(0).setSinceTime(repository.now());
        } else {
            Timeline.Point first = timeline.firstWith(lowest, state -> !state.isSameFor(path, last));
            pending.setSince(first.sequence()).setSinceTime(first.time());
        }
    }
}
