package io.revtree.internal.workflow.reconciler.rollout;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.revtree.ConfigPath;
import io.revtree.CorruptObjectException;
import io.revtree.InvalidPathException;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.ResealedAncestors;
import io.revtree.internal.workflow.reconciler.due.Resealer;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.due.WaveField;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.Ring;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget.Load;
import io.revtree.internal.workflow.reconciler.state.CallPermit;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.ledger.LedgerProtos.Applied;
import io.revtree.ledger.LedgerProtos.Cursor;
import io.revtree.ledger.LedgerProtos.Inputs;
import io.revtree.ledger.LedgerProtos.ReadDigest;
import io.revtree.ledger.LedgerProtos.Result;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes that targets carry, from their passed inputs and the head. The passed input is the applied one until a call is made; from then
 * on the carrier keeps its digests. A change that stays keeps its commit and its batch. Not thread-safe.
 */
public final class PendingChangeSearch {

    /** The passed input of a device that may lack any value. */
    static final Result UNKNOWN =
            Result.newBuilder().setDigest(ByteString.copyFromUtf8("?")).build();

    /** The digest of an applied state, after a failure has replaced the recorded one. */
    private static final ByteString REPLACED = ByteString.copyFromUtf8("~");

    private static final Load NONE = new Load(List.of(), Ring.UNSET, "", 0, ByteString.EMPTY);

    private record SharedLoad(Load load, Inputs inputs) {}

    private final LedgerRecords records;
    private final Timeline timeline;
    private final CommitState head;
    private final ResealedAncestors ancestors;
    private final RollbackCheck rollbacks;
    private final ExpectedReads expected;
    private final ReadChanges readChanges;
    private final long firstUnseen;
    private @Nullable WaveField field;
    private @Nullable SharedLoad reader;
    private List<Change> recent = List.of();

    public PendingChangeSearch(LedgerRecords records, Timeline timeline, ResealedAncestors ancestors, RollbackCheck rollbacks) {
        this.records = records;
        this.timeline = timeline;
        this.head = timeline.head();
        this.ancestors = ancestors;
        this.rollbacks = rollbacks;
        this.readChanges = new ReadChanges(timeline, ancestors);
        this.expected = new ExpectedReads(records, head);
        Cursor cursor = records.header().getCursor();
        this.firstUnseen = head.continues(cursor) ? cursor.getSequence() + 1 : 0;
    }

    ExpectedReads expected() {
        return expected;
    }

    /**
     * Returns the load of a target.
     *
     * @param unit see {@link Load#unit}
     * @param expectsAnew whether its reads have to be expected again, although its node is the same
     */
    Load of(TargetState row, @Nullable RolloutTarget old, String unit, boolean expectsAnew) {
        Inputs stored = inputs(old);
        boolean isTouched = old != null && old.isTouched();
        if (!isTouched && (row.isApplied() || row.isDrifted() || row.isDisputed() || isRepeated(row))) {
            unexpect(row.path(), stored);
            return NONE;
        }
        Result last = records.result(row.path());
        Result passed =
                isTouched || stored.getPassed().equals(UNKNOWN) ? stored.getPassed() : applied(row.path(), last);
        Inputs inputs = Inputs.newBuilder()
                .setPassed(passed)
                .setWanted(wanted(
                        row.path(), passed, last, expectsAnew && !isTouched ? Inputs.getDefaultInstance() : stored))
                .build();
        if (old != null
                && inputs.equals(stored)
                && (row.isApplied()
                        || row.isRunning()
                        || (!row.isInvolved() && old.load().unit().isEmpty()))) {
            return old.load();
        }
        return load(
                row,
                old,
                inputs,
                unit,
                old != null && stored.hasPassed() ? old.load().since() : row.since());
    }

    /** Returns the load of a target that was applied until this comparison. The readers of one changed node share all but their digests. */
    Load first(TargetState row, ByteString digest, Result last) {
        if (!digest.equals(last.getDigest()) || records.receipts().size() > 0) {
            return of(records.state(row.path()), null, "", false);
        }
        Result passed = applied(row.path(), last);
        if (reader == null
                || reader.load.since() != row.since()
                || !reader.inputs.getPassed().getReadsList().equals(passed.getReadsList())
                || reader.load.changes().get(0).isOfTarget()) {
            Load load = of(records.state(row.path()), null, "", false);
            reader = new SharedLoad(load, parse(load.inputs()));
        }
        Inputs inputs = Inputs.newBuilder()
                .setPassed(passed)
                .setWanted(reader.inputs.getWanted().toBuilder().setDigest(digest))
                .build();
        return new Load(reader.load.changes(), ring(row.path()), "", row.since(), encode(inputs));
    }

    /** Returns the load of a target whose passed input is not the applied one. */
    Load since(long since, Result passed, TargetState row) {
        RolloutTarget old = records.carrier(row.path());
        return load(
                row,
                old,
                Inputs.newBuilder()
                        .setPassed(passed)
                        .setWanted(wanted(row.path(), passed, records.result(row.path()), inputs(old)))
                        .build(),
                old == null ? "" : old.load().unit(),
                since);
    }

    /** Returns whether a target only needs the input of its last success again, and has the permit for that. */
    boolean isRepeated(TargetState row) {
        Result last = row.permit() == CallPermit.REPEATED ? records.result(row.path()) : null;
        return last != null
                && head.isSameFor(row.path(), last)
                && LedgerRecords.appliedReads(last).stream().allMatch(head::isSame);
    }

    private static Result applied(String path, @Nullable Result last) {
        if (last == null || !last.hasApplied()) {
            return last == null ? Result.getDefaultInstance() : UNKNOWN;
        }
        return Result.newBuilder()
                .setDigest(last.getFailed() ? REPLACED : last.getDigest())
                .setApplied(Applied.newBuilder().setCommit(mark(last)))
                .addAllReads(LedgerRecords.appliedReads(last).stream()
                        .filter(read -> isOutside(read.getRead(), path))
                        .toList())
                .build();
    }

    /** Returns enough of the commit of an applied state to tell it from the next one. */
    private static ByteString mark(Result last) {
        return last.getApplied().getCommit().substring(0, last.hasApplied() ? Long.BYTES : 0);
    }

    /** Returns the input of a target before a commit, if the history still has it. */
    Result before(long sequence, String path) {
        if (sequence == 0) {
            return Result.getDefaultInstance(); // the first call of a new reconciler
        }
        CommitState state = timeline.at(sequence - 1);
        List<ReadDigest> reads = Stream.ofNullable(records.result(path))
                .flatMap(last -> (last.hasApplied() ? LedgerRecords.appliedReads(last) : last.getReadsList()).stream())
                .filter(read -> isOutside(read.getRead(), path))
                .toList();
        return state == null
                ? UNKNOWN
                : InputChanges.inputAt(state, path, reads, ancestors).build();
    }

    /** The fields of a target stand for the reads within it. */
    private static boolean isOutside(String read, String path) {
        return !read.startsWith(path) || !new Read(read).path().startsWith(ConfigPath.parse(path));
    }

    private Result wanted(String path, Result passed, @Nullable Result last, Inputs stored) {
        ByteString digest = head.digest(path);
        Result.Builder wanted = Result.newBuilder().setDigest(digest);
        if (digest.isEmpty() || head.isSameFor(digest, passed)) {
            return wanted.addAllReads(digest.isEmpty() ? List.of() : passed.getReadsList())
                    .build();
        }
        Set<String> reads = new TreeSet<>();
        for (Result known : List.of(passed, stored.getWanted(), Objects.requireNonNullElse(last, passed))) {
            if (known.getDigest().equals(digest)) {
                known.getReadsList().forEach(read -> reads.add(read.getRead()));
            }
        }
        if (!digest.equals(passed.getDigest())
                && !digest.equals(stored.getWanted().getDigest())) {
            reads.addAll(head.unlessUnreadable(
                    () -> expected.of(path, last).map(Read::text).toList(), List.of()));
        }
        for (String read : reads) {
            if (isOutside(read, path)) {
                wanted.addReads(ReadDigest.newBuilder().setRead(read).setDigest(head.digest(new Read(read))));
            }
        }
        return wanted.build();
    }

    private Load load(TargetState row, @Nullable RolloutTarget old, Inputs inputs, String unit, long since) {
        String path = row.path();
        boolean isTouched = old != null && old.isTouched();
        unexpect(path, inputs(old));
        if (isTouched
                || !inputs.getWanted().getDigest().equals(inputs.getPassed().getDigest())) {
            inputs.getWanted().getReadsList().forEach(read -> records.readers().expect(read.getRead(), path, true));
        }
        InputChanges found = new InputChanges(path, inputs.getWanted(), timeline, ancestors, readChanges);
        List<Change> changes =
                found.since(inputs.getPassed(), since - 1, () -> passedContent(path, inputs.getPassed(), since));
        if (!isTouched || !changes.isEmpty()) {
            changes = asNextCall(row, changes, found);
        }
        Map<Long, Change> known = new HashMap<>();
        Map<Long, Long> batches = new HashMap<>();
        for (Change change : old == null ? List.<Change>of() : old.changes()) {
            known.put(change.id(), change);
            batches.putIfAbsent(change.commit(), change.batch());
        }
        List<Change> carried = changes.stream()
                .map(change -> known.computeIfAbsent(change.id(), id -> {
                    if (change.kind() == Change.Kind.REPETITION) {
                        return change;
                    }
                    long commit = found.commitOf(change, since, firstUnseen);
                    // A read that becomes known late has been a part of its commit's roll-out all along.
                    return change.madeBy(commit, author(commit), rollbacks.restores(commit, path, change, found))
                            .inBatch(change.kind() == Change.Kind.READ ? batches.getOrDefault(commit, 0L) : 0);
                }))
                .toList();
        recent = carried.equals(recent) ? recent : carried; // a fleet shares one list
        return new Load(recent, row.isApplied() && old != null ? old.ring() : ring(path), unit, since, encode(inputs));
    }

    private int author(long commit) {
        CommitState state = commit == 0 ? null : timeline.at(commit);
        return state == null ? 0 : state.commit().author().hashCode();
    }

    /** A device that comes to a path gets all fields, whatever the device before it had. */
    private List<Change> asNextCall(TargetState row, List<Change> changes, InputChanges found) {
        if (row.isRemoved() && !row.move().to().isEmpty()) {
            return List.of(Change.ofTarget(Change.Kind.DEPARTURE, row.path()));
        }
        if (row.isApplied() || row.isRemoved() || (row.hasResult() && !row.isInvolved())) {
            return changes.isEmpty() && !row.isApplied()
                    ? List.of(Change.ofTarget(Change.Kind.REPETITION, row.path()))
                    : changes;
        }
        return found.since(Result.getDefaultInstance(), -1, () -> ByteString.EMPTY).stream()
                .map(change -> change.isOfTarget() && !row.move().from().isEmpty()
                        ? Change.ofTarget(Change.Kind.ARRIVAL, row.path())
                        : change)
                .toList();
    }

    /**
     * Returns the node of a passed input; empty if it is unknown. The records have one copy of a target, so the history has to tell if a call on
     * trial has replaced that. It is also asked after a change of the schema, since a rekeying gives the copy other texts than the tree.
     */
    private ByteString passedContent(String path, Result passed, long since) {
        Result last = records.result(path);
        ByteString copy = last != null
                        && passed.hasApplied()
                        && mark(last).equals(passed.getApplied().getCommit())
                ? last.getApplied().getState()
                : ByteString.EMPTY;
        try {
            CommitState state = since == 0 || passed.equals(UNKNOWN) ? null : timeline.at(since - 1);
            return state != null
                            && (copy.isEmpty() || ancestors.mayBeResealed(state))
                            && state.era() == head.era()
                            && state.has(path)
                    ? ancestors.stateAt(state, path).content(path)
                    : copy;
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return copy;
        }
    }

    /** Returns the ids of the changes that the reads of a target's last call may have brought. */
    Set<Long> readByLastCall(String path) {
        return Stream.ofNullable(records.result(path))
                .flatMap(last -> last.getReadsList().stream())
                .map(read -> readChanges.of(read).id())
                .collect(Collectors.toSet());
    }

    /** Takes the reads that no call has made out of the index. Only an edited node has them, and its changes come before those of reads. */
    void unexpect(RolloutTarget carrier) {
        if (carrier.changes().isEmpty() || carrier.changes().get(0).kind() != Change.Kind.READ) {
            unexpect(carrier.path(), inputs(carrier));
        }
    }

    private void unexpect(String path, Inputs inputs) {
        inputs.getWanted().getReadsList().forEach(read -> records.readers().expect(read.getRead(), path, false));
    }

    /** Returns a load across a change of the schema. A rekeying gives other digests to the same inputs, and must end no halt. */
    Load resealed(RolloutTarget carrier, Resealer resealer, Cursor earlier) {
        Inputs.Builder inputs = inputs(carrier).toBuilder();
        Load old = carrier.load();
        resealer.translateDigests(carrier.path(), inputs.getWantedBuilder(), firstUnseen - 1, earlier.getEra());
        if (!inputs.getPassed().equals(UNKNOWN)) {
            resealer.translateDigests(carrier.path(), inputs.getPassedBuilder(), firstUnseen - 1, earlier.getEra());
        }
        // The tree has left the passed input, so the rekeying has not met it. A revert would reseal it.
        Result passed = inputs(carrier).getPassed();
        CommitState state = carrier.isTouched() && old.since() > 0 ? timeline.at(old.since() - 1) : null;
        if (state != null && state.era() == head.era() && state.isSameFor(carrier.path(), passed)) {
            inputs.setPassed(InputChanges.inputAt(state, carrier.path(), passed.getReadsList(), ancestors));
        }
        return new Load(old.changes(), old.ring(), old.unit(), old.since(), encode(inputs.build()));
    }

    Ring ring(String path) {
        return field().of(path, records);
    }

    /** A field that the schema has lost stops the waves. An exception would stop rollbacks too. */
    WaveField field() {
        if (field == null) {
            TargetPattern pattern = TargetPattern.parse(records.header().getPattern());
            var plan = records.header().getStagingBuilder().getPlanBuilder().clearProblem();
            try {
                field = new WaveField(records.policy().getWaveBy(), pattern, head);
            } catch (InvalidPathException e) {
                plan.setProblem(String.valueOf(e.getMessage()));
                field = new WaveField("", pattern, head);
            }
        }
        return field;
    }

    private static Inputs inputs(@Nullable RolloutTarget carrier) {
        return carrier == null
                ? Inputs.getDefaultInstance()
                : parse(carrier.load().inputs());
    }

    /** Omits the equal parts, since a row of up to 192 bytes needs no object of its own. */
    private static ByteString encode(Inputs inputs) {
        Result wanted = inputs.getWanted();
        boolean hasSameDigest = wanted.getDigest().equals(inputs.getPassed().getDigest());
        boolean hasSameReads = wanted.getReadsList().equals(inputs.getPassed().getReadsList());
        return inputs.toBuilder()
                .setHasSameDigest(hasSameDigest)
                .setHasSameReads(hasSameReads)
                .setWanted(Result.newBuilder()
                        .setDigest(hasSameDigest ? ByteString.EMPTY : wanted.getDigest())
                        .addAllReads(hasSameReads ? List.of() : wanted.getReadsList()))
                .build()
                .toByteString();
    }

    private static Inputs parse(ByteString inputs) {
        try {
            Inputs stored = Inputs.parseFrom(inputs);
            Result.Builder wanted = Result.newBuilder()
                    .setDigest((stored.getHasSameDigest() ? stored.getPassed() : stored.getWanted()).getDigest())
                    .addAllReads((stored.getHasSameReads() ? stored.getPassed() : stored.getWanted()).getReadsList());
            return stored.toBuilder()
                    .clearHasSameDigest()
                    .clearHasSameReads()
                    .setWanted(wanted)
                    .build();
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptObjectException("the inputs of a carrier are malformed: " + e.getMessage());
        }
    }
}
