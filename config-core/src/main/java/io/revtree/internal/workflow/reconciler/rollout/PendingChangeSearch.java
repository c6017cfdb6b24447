package io.revtree.internal.workflow.reconciler.rollout;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.KindField;
import io.revtree.internal.workflow.reconciler.due.ResealedAncestors;
import io.revtree.internal.workflow.reconciler.due.Resealer;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.due.WaveField;
import io.revtree.internal.workflow.reconciler.input.LedgerCursor;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.ReadResult;
import io.revtree.internal.workflow.reconciler.input.TargetInput;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.PendingChanges;
import io.revtree.internal.workflow.reconciler.plan.Ring;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.state.CallPermit;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.InputPair;
import io.revtree.internal.workflow.reconciler.stored.InputPair.Passed;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The search for the {@link PendingChanges} of targets, which are the difference between two inputs. Not thread-safe.
 *
 * <p>The <em>wanted</em> input is that of the head. The <em>passed</em> input is that of the target's last successful call, as long as no call
 * has brought it a pending change. Suppose a switch has passed with {@code mtu=1500}, and is then applied with {@code mtu=90} in a wave. Its
 * last call now has 90, so from then on its {@link InputPair} remembers the 1500.
 *
 * <p>A change that stays pending keeps its commit and its roll-out.
 */
final class PendingChangeSearch {

    /** The digest for an applied state whose own digest a later failure has replaced in the result. It equals no digest of the tree. */
    private static final ByteString REPLACED = ByteString.copyFromUtf8("~");

    /** The answer for the last target that only a read has made due. */
    private record LastReader(PendingChanges pending, InputPair inputs) {}

    private final LedgerRecords records;
    private final Timeline timeline;
    private final CommitState head;
    private final ResealedAncestors ancestors;
    private final RollbackCheck rollbacks;
    private final ExpectedReads expected;
    private final ReadChanges readChanges;

    /** The sequence of the first commit after the cursor; 0 if the head does not descend from that. */
    private final long firstUnseen;

    private @Nullable WaveField ringField;
    private @Nullable KindField kindField;
    private @Nullable LastReader lastReader;
    private List<Change> lastChanges = List.of();

    PendingChangeSearch(
            LedgerRecords records, Timeline timeline, ResealedAncestors ancestors, RollbackCheck rollbacks) {
        this.records = records;
        this.timeline = timeline;
        this.head = timeline.head();
        this.ancestors = ancestors;
        this.rollbacks = rollbacks;
        this.readChanges = new ReadChanges(timeline, ancestors);
        this.expected = new ExpectedReads(records, head);
        LedgerCursor cursor = records.position().cursor();
        this.firstUnseen = head.continues(cursor) ? cursor.sequence() + 1 : 0;
    }

    /**
     * Returns the pending changes of a target.
     *
     * @param old its state in the roll-outs so far; null for none
     * @param move see {@link PendingChanges#move}
     * @param predictsReadsAgain whether its reads have to be predicted again, although its node is the same
     */
    PendingChanges of(TargetState row, @Nullable RolloutTarget old, String move, boolean predictsReadsAgain) {
        InputPair stored = inputs(old);
        boolean isExposed = old != null && old.isExposed();
        if (!isExposed && (row.isApplied() || row.isDrifted() || row.isDisputed() || isRepetition(row))) {
            setExpected(row.path(), stored, false);
            return PendingChanges.NONE;
        }
        CallResult last = records.result(row.path());
        Passed passed =
                isExposed || stored.passed().equals(Passed.UNKNOWN) ? stored.passed() : applied(row.path(), last);
        TargetInput lastWanted = predictsReadsAgain && !isExposed ? TargetInput.NONE : stored.wanted();
        InputPair inputs = new InputPair(passed, wanted(row.path(), passed.input(), last, lastWanted));
        if (old == null || old.pending().inputs().isEmpty()) {
            return between(inputs, row, old, move, row.since());
        }
        boolean mayHaveOtherMove = !row.isApplied()
                && !row.isRunning()
                && (row.isPartOfMove() || old.pending().isPartOfMove());
        return inputs.equals(stored) && !mayHaveOtherMove
                ? old.pending()
                : between(inputs, row, old, move, old.pending().since());
    }

    /**
     * Returns the same for a target that was applied until this comparison. If an edited profile makes 10,000 switches due, all have the same
     * changes, which are computed once.
     */
    PendingChanges ofNewlyDue(TargetState row, ByteString digest, CallResult last) {
        if (!digest.equals(last.input().digest()) || !records.receipts().isEmpty()) {
            return of(records.state(row.path()), null, "", false);
        }
        Passed passed = applied(row.path(), last);
        if (lastReader == null
                || lastReader.pending.since() != row.since()
                || !lastReader
                        .inputs
                        .passed()
                        .input()
                        .reads()
                        .equals(passed.input().reads())
                || lastReader.pending.changes().get(0).isOfTarget()) {
            PendingChanges pending = of(records.state(row.path()), null, "", false);
            lastReader = new LastReader(pending, InputPair.decode(pending.inputs()));
        }
        InputPair inputs = new InputPair(
                passed, new TargetInput(digest, lastReader.inputs.wanted().reads()));
        return new PendingChanges(
                lastReader.pending.changes(), ring(row.path()), kinds(row.path()), "", row.since(), inputs.encode());
    }

    /** Returns the changes of a target since a given passed input, which it had before the commit with a sequence. */
    PendingChanges since(long sequence, Passed passed, TargetState row) {
        RolloutTarget old = records.rollouts().target(row.path());
        TargetInput wanted = wanted(
                row.path(),
                passed.input(),
                records.result(row.path()),
                inputs(old).wanted());
        return between(
                new InputPair(passed, wanted),
                row,
                old,
                old == null ? "" : old.pending().move(),
                sequence);
    }

    /** Returns whether a target only needs the input of its last success again, and has the permit for that. */
    boolean isRepetition(TargetState row) {
        CallResult last = row.permit() == CallPermit.REPEATED ? records.result(row.path()) : null;
        return last != null
                && head.isSameFor(row.path(), last.input())
                && last.appliedReads().stream().allMatch(head::isSame);
    }

    // The two inputs

    private static InputPair inputs(@Nullable RolloutTarget target) {
        return target == null
                ? InputPair.NONE
                : InputPair.decode(target.pending().inputs());
    }

    /** Returns the input of a target's last successful call. */
    private static Passed applied(String path, @Nullable CallResult last) {
        if (last == null || !last.hasApplied()) {
            return last == null ? Passed.NONE : Passed.UNKNOWN;
        }
        return new Passed(
                new TargetInput(
                        last.hasFailed() ? REPLACED : last.input().digest(), outside(last.appliedReads(), path)),
                shortAppliedCommit(last));
    }

    /** Returns enough of the commit of an applied state to tell it from the next one. */
    private static ByteString shortAppliedCommit(CallResult last) {
        return last.applied().commit().substring(0, last.hasApplied() ? Long.BYTES : 0);
    }

    /** Returns the input of a target before a commit, if the history still has it. */
    Passed inputBefore(long sequence, String path) {
        if (sequence == 0) {
            return Passed.NONE; // the first call of a new reconciler
        }
        CommitState state = timeline.at(sequence - 1);
        CallResult last = Objects.requireNonNullElse(records.result(path), CallResult.NONE);
        List<ReadResult> reads =
                outside(last.hasApplied() ? last.appliedReads() : last.input().reads(), path);
        return state == null ? Passed.UNKNOWN : new Passed(InputChanges.inputAt(state, path, reads, ancestors));
    }

    /** Reads within a target are left out, since the changes of its fields cover them. */
    private static List<ReadResult> outside(List<ReadResult> reads, String path) {
        return reads.stream().filter(read -> isOutside(read.read(), path)).toList();
    }

    private static boolean isOutside(Read read, String path) {
        return !read.text().startsWith(path) || !read.path().startsWith(ConfigPath.parse(path));
    }

    /** Returns the input at the head. Its reads are those of the known inputs with the same node; for a new node, they are predicted. */
    private TargetInput wanted(String path, TargetInput passed, @Nullable CallResult last, TargetInput lastWanted) {
        ByteString digest = head.digest(path);
        if (digest.isEmpty() || head.isSameFor(digest, passed)) {
            return digest.isEmpty() ? TargetInput.NONE : passed;
        }
        Set<Read> reads = new TreeSet<>(Comparator.comparing(Read::text));
        for (TargetInput known : List.of(passed, lastWanted, CallResult.inputOf(last))) {
            if (known.digest().equals(digest)) {
                known.reads().forEach(read -> reads.add(read.read()));
            }
        }
        if (!digest.equals(passed.digest()) && !digest.equals(lastWanted.digest())) {
            reads.addAll(head.unlessUnreadable(() -> expected.of(path, last).toList(), List.of()));
        }
        return new TargetInput(
                digest,
                reads.stream()
                        .filter(read -> isOutside(read, path))
                        .map(read -> new ReadResult(read, head.digest(read)))
                        .toList());
    }

    // Their difference

    private PendingChanges between(
            InputPair inputs, TargetState row, @Nullable RolloutTarget old, String move, long since) {
        // 1. An edit of a node that the next call will read must make this target due too.
        String path = row.path();
        boolean isExposed = old != null && old.isExposed();
        setExpected(path, inputs(old), false);
        if (isExposed
                || !inputs.wanted().digest().equals(inputs.passed().input().digest())) {
            setExpected(path, inputs, true);
        }

        // 2. Compare the inputs.
        InputChanges difference = new InputChanges(path, inputs.wanted(), timeline, ancestors, readChanges);
        List<Change> changes =
                difference.since(inputs.passed().input(), since - 1, () -> passedContent(path, inputs.passed(), since));
        if (!isExposed || !changes.isEmpty()) {
            changes = ofNextCall(row, changes, difference);
        }

        // 3. Find the commit of each new change.
        Map<Long, Change> known = new HashMap<>();
        Map<Long, Long> rolloutsByCommit = new HashMap<>();
        for (Change change : old == null ? List.<Change>of() : old.changes()) {
            known.put(change.id(), change);
            rolloutsByCommit.putIfAbsent(change.commit(), change.rollout());
        }
        List<Change> attributed = changes.stream()
                .map(change -> known.computeIfAbsent(change.id(), id -> {
                    if (change.kind() == Change.Kind.REPETITION) {
                        return change;
                    }
                    long commit = difference.commitOf(change, since, firstUnseen);
                    // A read that becomes known late has been a part of its commit's roll-out all along.
                    return change.madeBy(commit, author(commit), rollbacks.restores(commit, path, change, difference))
                            .inRollout(
                                    change.kind() == Change.Kind.READ ? rolloutsByCommit.getOrDefault(commit, 0L) : 0);
                }))
                .toList();
        lastChanges = attributed.equals(lastChanges) ? lastChanges : attributed; // a fleet shares one list
        return new PendingChanges(
                lastChanges,
                row.isApplied() && old != null ? old.ring() : ring(path),
                kinds(path),
                move,
                since,
                inputs.encode());
    }

    private int author(long commit) {
        CommitState state = commit == 0 ? null : timeline.at(commit);
        return state == null ? 0 : state.commit().author().hashCode();
    }

    /**
     * Returns the changes that the next call brings, given the difference of the inputs. A new or moved device gets all fields, whatever the
     * last device at its path had, and a call without any difference is a repetition.
     */
    private List<Change> ofNextCall(TargetState row, List<Change> changes, InputChanges difference) {
        if (row.isRemoved() && !row.move().to().isEmpty()) {
            return List.of(Change.ofTarget(Change.Kind.DEPARTURE, row.path()));
        }
        if (row.isApplied() || row.isRemoved() || (row.hasResult() && !row.isPartOfMove())) {
            return changes.isEmpty() && !row.isApplied()
                    ? List.of(Change.ofTarget(Change.Kind.REPETITION, row.path()))
                    : changes;
        }
        return difference.since(TargetInput.NONE, -1, () -> ByteString.EMPTY).stream()
                .map(change -> change.isOfTarget() && !row.move().from().isEmpty()
                        ? Change.ofTarget(Change.Kind.ARRIVAL, row.path())
                        : change)
                .toList();
    }

    /**
     * Returns the node of a passed input; empty if it is unknown. That is the ledger's copy of the applied state, unless a later call has
     * replaced the copy, or a rekeying may have sealed it otherwise than the tree. Then the node comes from the history.
     */
    private ByteString passedContent(String path, Passed passed, long since) {
        CallResult last = records.result(path);
        ByteString copy = last != null && shortAppliedCommit(last).equals(passed.appliedCommit())
                ? last.applied().content()
                : ByteString.EMPTY;
        try {
            CommitState state = since == 0 || passed.equals(Passed.UNKNOWN) ? null : timeline.at(since - 1);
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

    /** Returns the same changes with translated inputs, after a change of the schema. A rekeying changes digests, and must end no halt. */
    PendingChanges resealed(RolloutTarget target, Resealer resealer, LedgerCursor earlier) {
        String path = target.path();
        InputPair old = inputs(target);
        TargetInput wanted = resealer.translated(path, old.wanted(), firstUnseen - 1, earlier.era());
        Passed passed = old.passed().equals(Passed.UNKNOWN)
                ? Passed.UNKNOWN
                : new Passed(
                        resealer.translated(path, old.passed().input(), firstUnseen - 1, earlier.era()),
                        old.passed().appliedCommit());
        // The rekeying has not met a passed value that the tree no longer has. It gets the digest that a revert would
        // give it.
        long since = target.pending().since();
        CommitState before = target.isExposed() && since > 0 ? timeline.at(since - 1) : null;
        if (before != null
                && before.era() == head.era()
                && before.isSameFor(path, old.passed().input())) {
            passed = new Passed(
                    InputChanges.inputAt(before, path, old.passed().input().reads(), ancestors));
        }
        return target.pending().withInputs(new InputPair(passed, wanted).encode());
    }

    // Reads

    @Nullable
    CallResult exampleCall() {
        return expected.example();
    }

    /** Returns the ids of the changes that the reads of a target's last call may have brought. */
    Set<Long> readByLastCall(String path) {
        return CallResult.inputOf(records.result(path)).reads().stream()
                .map(read -> readChanges.of(read).id())
                .collect(Collectors.toSet());
    }

    /** Takes the predicted reads of a target that has passed out of the index. Only an edited node has any, and its first change is not a read. */
    void forgetExpectedReads(RolloutTarget target) {
        if (target.changes().isEmpty() || target.changes().get(0).kind() != Change.Kind.READ) {
            setExpected(target.path(), inputs(target), false);
        }
    }

    private void setExpected(String path, InputPair inputs, boolean isExpected) {
        inputs.wanted().reads().forEach(read -> records.readers().expect(read.read(), path, isExpected));
    }

    // Rings and kinds

    Ring ring(String path) {
        checkFields();
        return Objects.requireNonNull(ringField).of(path, records);
    }

    List<Long> kinds(String path) {
        checkFields();
        return Objects.requireNonNull(kindField).of(path, records);
    }

    /**
     * Notes it if the field of {@code --wave-by} or {@code --canary-per} is lost or has become a secret. That stops only the waves, whereas an
     * exception would stop rollbacks too.
     */
    void checkFields() {
        if (ringField != null) {
            return;
        }
        TargetPattern pattern = TargetPattern.parse(records.settings().pattern());
        String ringProblem = "";
        String kindProblem = "";
        try {
            ringField = new WaveField(records.settings().waves().waveBy(), pattern, head);
        } catch (InvalidPathException e) {
            ringField = new WaveField("", pattern, head);
            ringProblem = String.valueOf(e.getMessage());
        }
        try {
            kindField = new KindField(records.settings().waves().canaryPer(), pattern, head);
        } catch (InvalidPathException e) {
            kindField = new KindField("", pattern, head);
            kindProblem = String.valueOf(e.getMessage());
        }
        records.changeSearch().setFieldProblems(ringProblem, kindProblem);
    }
}
