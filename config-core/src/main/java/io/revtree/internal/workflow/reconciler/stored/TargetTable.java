package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.state.CallNote;
import io.revtree.internal.workflow.reconciler.state.CallPermit;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.MoveState;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.state.TargetState.Existence;
import io.revtree.ledger.LedgerProtos.Fetched;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.OpenCall;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.Plan;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@link TargetState} of each target that is not applied, and the numbers of them in some states. Only reads are thread-safe. */
public final class TargetTable {

    /**
     * The numbers of pending targets that the brakes and the waves need in each round.
     *
     * @param failures those that count for the brake on failures
     * @param removals those that count for the brake on mass removals
     * @param urgent those that no brake holds
     * @param fetched those whose running call an agent has fetched
     * @param awaited those for whose calls the open wave waits
     */
    public record Counts(long failures, long removals, long disputed, long urgent, long fetched, long awaited) {

        private Counts plus(TargetState state, int sign) {
            return new Counts(
                    failures + (state.countsAsFailure() ? sign : 0),
                    removals + (state.countsAsRemoval() ? sign : 0),
                    disputed + (state.isDisputed() ? sign : 0),
                    urgent + (state.isUrgent() ? sign : 0),
                    fetched + (state.call() instanceof CallState.Running open && open.fetched() != null ? sign : 0),
                    awaited + (state.permit().isAwaited() ? sign : 0));
        }
    }

    /** The permits by their stored numbers. */
    private static final List<CallPermit> PERMITS = List.of(
            CallPermit.HELD,
            CallPermit.RETRY_WITH_SLOT,
            CallPermit.RETRY,
            CallPermit.ADMITTED,
            CallPermit.CALLED,
            CallPermit.FREE,
            CallPermit.REPEATED);

    private final SideTable<Pending> rows;
    private Counts counts;

    TargetTable(Tree tree, Header header) {
        this.rows = new SideTable<>(tree, Header.PENDING_FIELD_NUMBER, Pending.class);
        this.counts = new Counts(
                header.getFailures(),
                header.getRemovals(),
                header.getDisputed(),
                header.getUrgent(),
                header.getFetched(),
                header.getStaging().getPlan().getAwaited());
    }

    public Counts counts() {
        return counts;
    }

    public boolean isEmpty() {
        return rows.size() == 0;
    }

    @Nullable
    TargetState get(String path) {
        return decodeAny(rows.get(TargetKeys.key(path)));
    }

    TargetState state(String path) {
        TargetState state = get(path);
        return state == null ? TargetState.applied(path) : state;
    }

    /** Returns the permit of a target; null if it is applied. */
    public @Nullable CallPermit permit(String path) {
        Pending row = rows.get(TargetKeys.key(path));
        return row == null ? null : PERMITS.get(row.getPermitValue());
    }

    /** Returns the targets that are not applied, by path. Later edits do not show in this lazy stream. */
    public Stream<TargetState> all() {
        return rows.all().map(TargetTable::decode);
    }

    /** Returns the paths that begin with a prefix and follow a path, which may be empty. */
    public Stream<String> paths(String prefix, String after) {
        return rows.range(TargetKeys.beginning(prefix), TargetKeys.key(after))
                .map(row -> TargetKeys.path(row.getKey(), row.getPath()))
                .filter(path -> path.startsWith(prefix));
    }

    /** Passes on the targets that differ from those of an earlier table, as the old state and the new one. */
    public void changesSince(
            @Nullable TargetTable earlier, BiConsumer<@Nullable TargetState, @Nullable TargetState> changes) {
        rows.changesSince(
                earlier == null ? null : earlier.rows, (old, row) -> changes.accept(decodeAny(old), decodeAny(row)));
    }

    /** Stores a state, and returns the one that it replaces; null for an applied one. */
    @Nullable
    TargetState put(TargetState state, boolean hasResult) {
        String key = TargetKeys.key(state.path());
        Pending stored = rows.get(key);
        TargetState old = decodeAny(stored);
        if (old != null) {
            counts = counts.plus(old, -1);
        }
        if (state.isApplied()) {
            rows.putUnchecked(key, null);
            return old;
        }
        counts = counts.plus(state, 1);
        Pending.Builder row = encode(state).setKey(key).setHasResult(hasResult);
        // A row of release 0.4 can be edited before the takeover reads its stage.
        if (stored != null && stored.hasStage()) {
            row.setStage(stored.getStage());
        }
        rows.putUnchecked(key, row.build());
        return old;
    }

    /** Returns whether a roll-out of release 0.4 has a target, and has yet to call it. */
    public boolean isUncalledIn(long rollout, String path) {
        Pending row = rows.get(TargetKeys.key(path));
        return row != null
                && row.getStage().getRollout() == rollout
                && !row.getStage().getCalled();
    }

    /** Returns whether release 0.4 has freed a target from its waves. */
    public boolean isFreedByRelease04(String path) {
        Pending row = rows.get(TargetKeys.key(path));
        return row != null && row.getStage().getExempt();
    }

    SideTable<?> table() {
        return rows;
    }

    void writeTo(Header.Builder header) {
        header.setFailures(counts.failures)
                .setRemovals(counts.removals)
                .setDisputed(counts.disputed)
                .setUrgent(counts.urgent)
                .setFetched(counts.fetched);
    }

    void writeTo(Plan.Builder plan) {
        plan.setAwaited(counts.awaited);
    }

    private static @Nullable TargetState decodeAny(@Nullable Pending row) {
        return row == null ? null : decode(row);
    }

    private static TargetState decode(Pending row) {
        MoveState move = new MoveState.None().arriving(row.getMovedFrom());
        Existence existence = !row.getRemoved()
                ? Existence.PRESENT
                : row.getCountsAsRemoval() ? Existence.NEWLY_REMOVED : Existence.REMOVED;
        return new TargetState(
                TargetKeys.path(row.getKey(), row.getPath()),
                call(row),
                row.getVacates() ? move.leaving(row.getMovedTo()) : move,
                PERMITS.get(row.getPermitValue()),
                row.getSince(),
                row.getSinceTime(),
                row.getTakeBack(),
                new TargetState.TreeNode(existence, row.getLeft(), row.getAdded()),
                new TargetState.Device(
                        row.getHasResult(),
                        row.getUncertain(),
                        row.getWipes(),
                        row.getTried(),
                        row.getStraysList(),
                        note(row)),
                new TargetState.Trouble(
                        row.getAttempts(),
                        row.getError(),
                        row.getLastAttempt(),
                        row.getRefusedBefore(),
                        row.getCountsAsFailure(),
                        row.getAbsent()));
    }

    private static CallNote note(Pending row) {
        if (row.hasNote()) {
            return new CallNote.Text(row.getNote());
        }
        return row.getNoteMissing() ? new CallNote.Missing() : new CallNote.None();
    }

    private static CallState call(Pending row) {
        if (row.hasOpen()) {
            OpenCall open = row.getOpen();
            Fetched by = open.getFetched();
            return new CallState.Running(
                    open.getNumber(),
                    open.getLease(),
                    Duration.ofMillis(open.getTimeoutMillis()),
                    open.getCommit(),
                    open.hasFetched()
                            ? new CallState.Fetched(
                                    by.getCommit(), by.getBirth(), by.getReadList(), by.getRefs(), by.getSealed())
                            : null,
                    open.getAgain());
        } else if (row.getWaits() && row.getDrifted() && row.getDisputed()) {
            return new CallState.Disputed();
        } else if (row.getWaits()) {
            return row.getDrifted() ? new CallState.Drifted() : new CallState.Refused();
        }
        return row.getNextTry() == 0 ? new CallState.Due() : new CallState.BackingOff(row.getNextTry());
    }

    private static Pending.Builder encode(TargetState state) {
        TargetState.Device device = state.device();
        TargetState.Trouble trouble = state.trouble();
        Pending.Builder row = Pending.newBuilder()
                .setPath(TargetKeys.longPath(state.path()))
                .setWaits(state.isStuck())
                .setDrifted(state.isDrifted() || state.isDisputed())
                .setDisputed(state.isDisputed())
                .setNextTry(state.call() instanceof CallState.BackingOff pause ? pause.until() : 0)
                .setVacates(state.move().vacates())
                .setMovedTo(state.move().to())
                .setMovedFrom(state.move().from())
                .setPermitValue(PERMITS.indexOf(state.permit()))
                .setSince(state.since())
                .setSinceTime(state.sinceTime())
                .setTakeBack(state.rollback())
                .setRemoved(state.isRemoved())
                .setCountsAsRemoval(state.countsAsRemoval())
                .setLeft(state.node().leftAt())
                .setAdded(state.node().added())
                .setUncertain(device.isUncertain())
                .setWipes(device.mayBeWiped())
                .setTried(device.tried())
                .addAllStrays(device.strays())
                .setAttempts(trouble.attempts())
                .setError(trouble.error())
                .setLastAttempt(trouble.time())
                .setRefusedBefore(trouble.refusedBefore())
                .setCountsAsFailure(trouble.countsForBrake())
                .setAbsent(trouble.isAbsence());
        if (device.note() instanceof CallNote.Text note) {
            row.setNote(note.text());
        } else if (device.note() instanceof CallNote.Missing) {
            row.setNoteMissing(true);
        }
        return state.call() instanceof CallState.Running open ? row.setOpen(encode(open)) : row;
    }

    private static OpenCall.Builder encode(CallState.Running call) {
        OpenCall.Builder open = OpenCall.newBuilder()
                .setNumber(call.number())
                .setLease(call.lease())
                .setTimeoutMillis(call.timeout().toMillis())
                .setCommit(call.commit())
                .setAgain(call.isRepeated());
        CallState.Fetched by = call.fetched();
        return by == null
                ? open
                : open.setFetched(Fetched.newBuilder()
                        .setCommit(by.commit())
                        .setBirth(by.birth())
                        .addAllRead(by.reads())
                        .setRefs(by.readsReferences())
                        .setSealed(by.isSealed()));
    }
}
